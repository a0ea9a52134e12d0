package org.tallystick.simulator;

import io.aeron.cluster.ElectionState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** How often runs have reached each state of an election, each fault, and each thing that faults cause. */
final class Coverage {
    enum Event {
        MESSAGE_DELAYED,
        MESSAGE_DROPPED,
        MESSAGE_REPEATED,
        MESSAGE_REORDERED,
        REPLICATION_BROKEN_OFF,
        CATCH_UP_BROKEN_OFF,
        LOG_CUT,
        CUT_REFUSED_FOR_A_REPLAY
    }

    private final long[] states = new long[ElectionState.values().length];
    private final long[] faults = new long[Fault.Kind.values().length];
    private final long[] events = new long[Event.values().length];
    private long runs;
    private long committed;
    private long longestRecovery;

    long handovers;
    long failedHandovers;

    void count(ElectionState state) {
        states[state.ordinal()]++;
    }

    void count(Fault.Kind fault) {
        faults[fault.ordinal()]++;
    }

    void count(Event event) {
        events[event.ordinal()]++;
    }

    void countRun(long entries, long recoveryTicks) {
        runs++;
        committed += entries;
        longestRecovery = Math.max(longestRecovery, recoveryTicks);
    }

    void add(Coverage other) {
        Arrays.setAll(states, i -> states[i] + other.states[i]);
        Arrays.setAll(faults, i -> faults[i] + other.faults[i]);
        Arrays.setAll(events, i -> events[i] + other.events[i]);
        runs += other.runs;
        handovers += other.handovers;
        failedHandovers += other.failedHandovers;
        committed += other.committed;
        longestRecovery = Math.max(longestRecovery, other.longestRecovery);
    }

    List<Enum<?>> neverReached() {
        List<Enum<?>> missing = new ArrayList<>();
        Arrays.stream(ElectionState.values())
                .filter(state -> states[state.ordinal()] == 0)
                .forEach(missing::add);
        Arrays.stream(Fault.Kind.values())
                .filter(fault -> faults[fault.ordinal()] == 0)
                .forEach(missing::add);
        Arrays.stream(Event.values())
                .filter(event -> events[event.ordinal()] == 0)
                .forEach(missing::add);
        return missing;
    }

    @Override
    public String toString() {
        return String.format(
                        Locale.ROOT,
                        "%,d runs committed %,d entries; the longest recovery took %.1f heartbeat timeouts%n",
                        runs,
                        committed,
                        (double) longestRecovery / Member.HEARTBEAT_TICKS)
                + table("states", ElectionState.values(), states)
                + table("faults", Fault.Kind.values(), faults)
                + table("effects", Event.values(), events);
    }

    private static String table(String title, Enum<?>[] names, long[] counts) {
        StringBuilder text = new StringBuilder(title).append(System.lineSeparator());
        for (Enum<?> name : names) {
            text.append(String.format(Locale.ROOT, "  %-26s %,14d%n", name, counts[name.ordinal()]));
        }
        return text.toString();
    }
}
