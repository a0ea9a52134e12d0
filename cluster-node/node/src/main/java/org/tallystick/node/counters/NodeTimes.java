package org.tallystick.node.counters;

import java.util.function.IntSupplier;
import org.agrona.CloseHelper;
import org.tallystick.node.machine.CoreWatch;

/** Collects from a node's threads where its latency comes from. The service publishes it with the other counters. */
public final class NodeTimes implements AutoCloseable {
    private final TimeHistogram syncs = new TimeHistogram(TimeMetric.SYNC);
    private final CommitTimes commits = new CommitTimes(System::nanoTime);
    private final RecentMaximum rounds = new RecentMaximum(System.nanoTime());
    private final int nodesOnHost;
    private volatile CoreWatch cores;
    private volatile boolean isSpinning;
    private volatile long batchIntervalNs;

    public NodeTimes(int nodesOnHost, boolean isSpinning) {
        this.nodesOnHost = nodesOnHost;
        this.isSpinning = isSpinning;
    }

    /** For the archive's thread. */
    public TimeHistogram syncs() {
        return syncs;
    }

    /** For the consensus module's thread. */
    public CommitTimes commits() {
        return commits;
    }

    /** Call it once, on the node's thread, before the service starts. */
    public void watchThisThread() {
        cores = CoreWatch.start(nodesOnHost);
    }

    /** Null until a thread is watched. */
    public CoreWatch cores() {
        return cores;
    }

    /** Notes a round's duration, without any sleep before or after it. For any thread. */
    public void onRound(long durationNs) {
        rounds.record(durationNs);
    }

    /** Wraps the step that a service's own thread, which never sleeps, runs once a round, to watch and time that thread. */
    public IntSupplier watching(IntSupplier step) {
        return new IntSupplier() {
            private boolean hasBegun;
            private long lastNs;

            @Override
            public int getAsInt() {
                long nowNs = System.nanoTime();
                if (hasBegun) {
                    onRound(nowNs - lastNs);
                } else {
                    cores.moveToThisThread();
                    hasBegun = true;
                }
                lastNs = nowNs;
                return step.getAsInt();
            }
        };
    }

    /** Sets {@link NodeCounter#SPINNING}. An unchanged value costs no fence, so it may be set in every round. */
    public void spinning(boolean spins) {
        if (isSpinning != spins) {
            isSpinning = spins;
        }
    }

    /** Sets {@link NodeCounter#BATCH_INTERVAL} in the same way. */
    public void batchIntervalNs(long intervalNs) {
        if (batchIntervalNs != intervalNs) {
            batchIntervalNs = intervalNs;
        }
    }

    /** For the service's thread. */
    public void publish(NodeCounters counters) {
        counters.publish(syncs);
        counters.publish(commits);
        counters.set(NodeCounter.LONGEST_ROUND, rounds.poll(System.nanoTime()));
        counters.set(NodeCounter.SPINNING, isSpinning ? 1 : 0);
        counters.set(NodeCounter.BATCH_INTERVAL, batchIntervalNs);
        counters.set(NodeCounter.CPU_STOLEN, cores.stolenNs());
        counters.set(NodeCounter.CPU_THROTTLED, cores.throttledNs());
        counters.set(NodeCounter.CPU_RUN_QUEUE, cores.runQueueNs());
    }

    @Override
    public void close() {
        CloseHelper.close(cores);
    }
}
