package org.tallystick.node.machine;

import java.nio.file.Path;
import org.agrona.CloseHelper;

/** Takes {@link CpuSample}s for this process and the thread that created the sampler. */
public final class CpuSampler implements AutoCloseable {
    private final int jdkCpus = Runtime.getRuntime().availableProcessors();
    private final AllowedCpus cpus;
    private final ControlGroup[] groups;
    private final Path root;
    private KernelFile schedstat;
    private Increase runQueue;
    private long lastNs;

    /** Begins the first interval now, by {@link System#nanoTime}. */
    public CpuSampler() {
        this(Path.of("/"), System.nanoTime());
    }

    CpuSampler(Path root, long nowNs) {
        cpus = new AllowedCpus(root);
        groups = ControlGroup.ofProcess(root);
        this.root = root;
        observeThisThread();
        sample(nowNs);
    }

    /** Makes the caller the observed thread. */
    synchronized void observeThisThread() {
        CloseHelper.close(schedstat);
        // The link is resolved on opening, so the file describes this thread whoever reads it.
        schedstat = new KernelFile(root.resolve("proc/thread-self/schedstat"));
        runQueue = new Increase();
    }

    /** Ends an interval and begins the next. */
    public synchronized CpuSample sample(long nowNs) {
        long elapsedNs = Math.max(1, nowNs - lastNs);
        lastNs = nowNs;
        cpus.sample();
        double quotaCores = Double.POSITIVE_INFINITY;
        double idleCores = (double) cpus.idleNs() / elapsedNs;
        long throttledNs = 0;
        for (ControlGroup group : groups) {
            group.sample(elapsedNs);
            quotaCores = Math.min(quotaCores, group.quotaCores());
            idleCores = Math.min(idleCores, group.spareCores());
            throttledNs = Math.max(throttledNs, group.throttledNs());
        }
        // Time on a CPU, time in a run queue, and time slices. A kernel that does not count them reports zeros.
        schedstat.read().number();
        long runQueueNs = runQueue.to(schedstat.number());
        boolean known = schedstat.number() > 0 && cpus.count() > 0;
        int count = cpus.count() > 0 ? cpus.count() : jdkCpus;
        return new CpuSample(elapsedNs, known, count, quotaCores, idleCores, cpus.stolenNs(), throttledNs, runQueueNs);
    }

    @Override
    public synchronized void close() {
        CloseHelper.closeAll(cpus, schedstat);
        CloseHelper.closeAll(groups);
    }
}
