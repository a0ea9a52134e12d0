package org.tallystick.perf;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.perf.rig.Spread;

/** What operations cost the calling thread in each round, and the least that they allocated. */
final class ThreadCost {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Processor time of an operation in each round, ns. */
    final List<Double> cpuNs = new ArrayList<>();

    private final List<Double> wallNs = new ArrayList<>();
    private double bytes = Double.MAX_VALUE;
    private long cpu;
    private long wall;
    private long allocated;

    /** Runs a part of the round's operations. */
    void measure(Runnable work) {
        long thread = Thread.currentThread().getId();
        long bytesBefore = THREADS.getThreadAllocatedBytes(thread);
        long began = System.nanoTime();
        long cpuBefore = THREADS.getCurrentThreadCpuTime();
        work.run();
        cpu += THREADS.getCurrentThreadCpuTime() - cpuBefore;
        wall += System.nanoTime() - began;
        allocated += THREADS.getThreadAllocatedBytes(thread) - bytesBefore;
    }

    /** Ends a round of so many operations; what a warm-up costs is not kept. */
    void endRound(int operations, boolean isWarmUp) {
        if (!isWarmUp) {
            cpuNs.add((double) cpu / operations);
            wallNs.add((double) wall / operations);
            bytes = Math.min(bytes, (double) allocated / operations);
        }
        cpu = 0;
        wall = 0;
        allocated = 0;
    }

    double medianNs() {
        return Spread.of(cpuNs).median();
    }

    double medianWallNs() {
        return Spread.of(wallNs).median();
    }

    double bytes() {
        return bytes;
    }
}
