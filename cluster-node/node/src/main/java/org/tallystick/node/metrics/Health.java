package org.tallystick.node.metrics;

import io.aeron.AeronCounters;
import io.aeron.cluster.ElectionState;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.NodeCounter;

/** Whether a node lives, so that its thread makes rounds and nothing has failed, and whether it takes part. */
public final class Health {
    /** Time without a round after which the node counts as stuck. */
    static final long STUCK_NS = TimeUnit.SECONDS.toNanos(10);

    /** Most log that may be committed and not applied: some 20,000 orders. */
    static final long MAX_LAG_BYTES = 4 << 20;

    /** Longest time between two firings of the timer, of which there are ten a second. */
    static final long MAX_SILENCE_NS = TimeUnit.SECONDS.toNanos(2);

    private final Supplier<? extends Throwable> failure;
    private final LongSupplier rounds;
    private final LongSupplier ticks;
    private long seenRounds = -1;
    private long seenNs;

    /** {@code failure} is null while nothing has stopped the node. */
    public Health(Supplier<? extends Throwable> failure, LongSupplier rounds) {
        this(failure, rounds, System::nanoTime);
    }

    Health(Supplier<? extends Throwable> failure, LongSupplier rounds, LongSupplier ticks) {
        this.failure = failure;
        this.rounds = rounds;
        this.ticks = ticks;
    }

    /** What is wrong in one line, null where nothing is. */
    synchronized String problem() {
        Throwable failed = failure.get();
        if (failed != null) {
            return String.valueOf(failed.getMessage()).replaceAll("\\s+", " ");
        }
        long now = ticks.getAsLong();
        long made = rounds.getAsLong();
        if (made != seenRounds) {
            seenRounds = made;
            seenNs = now;
        }
        return now - seenNs > STUCK_NS
                ? "the node's thread has stalled for " + TimeUnit.NANOSECONDS.toSeconds(now - seenNs) + " s"
                : null;
    }

    /** What keeps a node from taking part, null for nothing. Values are null where its parts have not started. */
    static String obstacle(CounterValues values, long nowNs) {
        if (values == null) {
            return "starting";
        }
        long state = values.ofAeron(AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID);
        if (state == NodeCounter.UNKNOWN) {
            return "starting";
        }
        if (state != ElectionState.CLOSED.code()) {
            return "in election, " + stateName(state);
        }
        long firedNs = values.get(NodeCounter.TIMER_FIRED);
        if (firedNs == NodeCounter.UNKNOWN) {
            return "nothing of the log is applied yet";
        }
        if (nowNs - firedNs > MAX_SILENCE_NS) {
            return "nothing of the log was applied for " + TimeUnit.NANOSECONDS.toMillis(nowNs - firedNs) + " ms";
        }
        long lag = values.get(NodeCounter.LOG_LAG);
        if (lag > MAX_LAG_BYTES) {
            return "behind: " + lag + " bytes of log are committed and not applied, more than " + MAX_LAG_BYTES;
        }
        return null;
    }

    private static String stateName(long code) {
        for (ElectionState state : ElectionState.values()) {
            if (state.code() == code) {
                return state.name();
            }
        }
        return "state " + code;
    }
}
