package org.tallystick.gateway.history;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Makes the history yield the CPU while a busy market leaves none idle. The history shares a process with order entry and
 * the live market, so the priority of a process cannot do this. A twentieth of the time always remains for the history.
 */
final class HistoryPace {
    private static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(25);

    private static final int PAUSE_TO_WORK = 19;

    /** Far below the timeouts of a reader, which does not poll during a pause. */
    private static final long PAUSE_NS = PAUSE_TO_WORK * TURN_NS;

    /** The kernel counts idle time in steps of 10 ms. */
    private static final long SAMPLE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Below 20,000 events a second, other programs are what saturates a machine, and a pause would not help trading. */
    private static final long BUSY_NS_PER_EVENT = 50_000;

    private static final double SATURATED_LOAD = 0.9;

    private final LongSupplier liveSeq;
    private final DoubleSupplier cpuLoad;
    /** The writer's CPU time that no pause has made up for yet. */
    private final AtomicLong writtenNs = new AtomicLong();

    private long sampledNs;
    private long sampledSeq;
    private long turnBeganNs;
    private long owedNs;
    private volatile boolean isYielding;
    private boolean isWriterLowered;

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
        if (!isYielding) {
            writtenNs.set(0);
            owedNs = 0;
            turnBeganNs = nowNs;
        } else if (nowNs - turnBeganNs >= TURN_NS) {
            owedNs += PAUSE_TO_WORK * (TURN_NS + writtenNs.getAndSet(0));
            turnBeganNs = nowNs;
        }
        long pauseNs = Math.min(owedNs, PAUSE_NS);
        owedNs -= pauseNs;
        turnBeganNs += pauseNs;
        return pauseNs;
    }

    /** Counts the CPU time of the writer's thread, which is several times that of reading the same events. */
    void onWritten(long cpuNs) {
        writtenNs.addAndGet(cpuNs);
    }

    /** Runs a write on the writer's thread. A checkpoint of DuckDB cannot pause, so the thread must yield to the market's. */
    void write(Runnable writing) {
        if (isYielding && !isWriterLowered) {
            isWriterLowered = true;
            lowerThisThread();
        }
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long beforeNs = threads.getCurrentThreadCpuTime();
        writing.run();
        onWritten(threads.getCurrentThreadCpuTime() - beforeNs);
    }

    /** Java's own priorities have no effect on Linux. */
    private static void lowerThisThread() {
        try {
            Path task = Files.readSymbolicLink(Path.of("/proc/thread-self"));
            new ProcessBuilder("renice", "10", "-p", task.getFileName().toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException ignored) {
            // On another system, or without the program, the pauses remain.
        }
    }
}
