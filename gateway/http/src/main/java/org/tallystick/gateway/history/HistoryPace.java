package org.tallystick.gateway.history;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Makes the history yield the CPU while a busy market leaves none idle. The history shares a process with order entry and
 * the live market, so the priority of a process cannot do this. A twentieth of the time always remains for the history.
 */
final class HistoryPace {
    private static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(25);

    /** Far below the timeouts of a reader, which does not poll during a pause. */
    private static final long PAUSE_NS = 19 * TURN_NS;

    /** The kernel counts idle time in steps of 10 ms. */
    private static final long SAMPLE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Below 20,000 events a second, other programs are what saturates a machine, and a pause would not help trading. */
    private static final long BUSY_NS_PER_EVENT = 50_000;

    private static final double SATURATED_LOAD = 0.9;

    private final LongSupplier liveSeq;
    private final DoubleSupplier cpuLoad;
    private long sampledNs;
    private long sampledSeq;
    private long turnBeganNs;
    private boolean isYielding;

    /** {@code cpuLoad} returns the busy share of the CPUs since the last call, or a negative number if that is unknown. */
    HistoryPace(LongSupplier liveSeq, DoubleSupplier cpuLoad, long nowNs) {
        this.liveSeq = liveSeq;
        this.cpuLoad = cpuLoad;
        sampledNs = nowNs;
        sampledSeq = liveSeq.getAsLong();
        turnBeganNs = nowNs;
    }

    /** The load of this machine, or of the container if that has a CPU limit. */
    static double machineLoad() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getCpuLoad()
                : -1;
    }

    /** How long the history must pause now; 0 if the history may continue. */
    long pauseNs(long nowNs) {
        if (nowNs - sampledNs >= SAMPLE_NS) {
            long seq = liveSeq.getAsLong();
            isYielding = seq - sampledSeq >= (nowNs - sampledNs) / BUSY_NS_PER_EVENT
                    && cpuLoad.getAsDouble() >= SATURATED_LOAD;
            sampledNs = nowNs;
            sampledSeq = seq;
        }
        if (!isYielding || nowNs - turnBeganNs < TURN_NS) {
            return 0;
        }
        turnBeganNs = nowNs + PAUSE_NS;
        return PAUSE_NS;
    }
}
