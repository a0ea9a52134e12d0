package org.tallystick.node.machine;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Watches, from a daemon thread, how much CPU time a node's thread gets. Each accessor is one volatile read. The totals
 * count from the start, and stay 0 where the kernel does not report them.
 */
public final class CoreWatch implements AutoCloseable {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final CpuSampler sampler;
    private final Thread thread;
    private volatile boolean ownCore;
    private volatile long withheldNs;
    private volatile long stolenNs;
    private volatile long throttledNs;
    private volatile long runQueueNs;

    CoreWatch(CpuSampler sampler, int nodesOnHost) {
        this.sampler = sampler;
        thread = new Thread(() -> watch(new OwnCoreRule(nodesOnHost)), "core-watch");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Starts to watch the calling thread.
     *
     * @param nodesOnHost nodes that share this machine, including the caller
     */
    public static CoreWatch start(int nodesOnHost) {
        return new CoreWatch(new CpuSampler(), nodesOnHost);
    }

    /** Watches the caller instead. A pinned thread must not start a watch, whose thread would inherit its core. */
    public void moveToThisThread() {
        sampler.observeThisThread();
    }

    private void watch(OwnCoreRule rule) {
        try (sampler) {
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(INTERVAL_NS);
                CpuSample sample = sampler.sample(System.nanoTime());
                ownCore = rule.update(sample);
                stolenNs += sample.stolenNs();
                throttledNs += sample.throttledNs();
                runQueueNs += sample.runQueueNs();
                withheldNs = stolenNs + throttledNs;
            }
        } finally {
            ownCore = false;
        }
    }

    /** Whether the thread may spin, by the {@link OwnCoreRule}; false where that is unknown. */
    public boolean hasOwnCore() {
        return ownCore;
    }

    /** Stolen plus throttled time. */
    public long withheldNs() {
        return withheldNs;
    }

    /** The total of {@link CpuSample#stolenNs}. */
    public long stolenNs() {
        return stolenNs;
    }

    /** The total of {@link CpuSample#throttledNs}. */
    public long throttledNs() {
        return throttledNs;
    }

    /** The total of {@link CpuSample#runQueueNs}. */
    public long runQueueNs() {
        return runQueueNs;
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
