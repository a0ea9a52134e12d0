package org.tallystick.node.machine;

import java.util.concurrent.TimeUnit;

/**
 * Decides from successive samples whether a node's thread has a core to itself. It is slow to claim one and quick to
 * give it up. Each loss doubles the wait for the next claim, so neighbours that saw the same idle cores do not oscillate.
 */
public final class OwnCoreRule {
    /** For archives, compilers, collectors and the kernel. */
    private static final int SPARE_CORES = 2;

    private static final double NEARLY_NO_CORE = 0.5;
    private static final long FIRST_WAIT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long LONGEST_WAIT_NS = TimeUnit.SECONDS.toNanos(256);
    private static final long HALVING_NS = TimeUnit.MINUTES.toNanos(1);

    private final int coresNeeded;
    private long waitNs = FIRST_WAIT_NS;
    private long calmNs;
    private boolean owned;

    OwnCoreRule(int nodesOnHost) {
        coresNeeded = coresNeeded(nodesOnHost);
    }

    /** The usable cores below which none of that many nodes on one host ever has a core to itself. */
    public static int coresNeeded(int nodesOnHost) {
        return nodesOnHost + SPARE_CORES;
    }

    /** Returns whether the thread has its own core after this sample. */
    boolean update(CpuSample sample) {
        boolean calm = sample.known()
                && sample.usableCores() >= coresNeeded
                && sample.idleCores() > (owned ? NEARLY_NO_CORE : SPARE_CORES)
                && !sample.isWithheld()
                && !sample.isContended();
        calmNs = calm ? calmNs + sample.elapsedNs() : 0;
        if (owned && !calm) {
            owned = false;
            waitNs = Math.min(LONGEST_WAIT_NS, 2 * waitNs);
        } else if (owned && calmNs >= HALVING_NS) {
            waitNs = Math.max(FIRST_WAIT_NS, waitNs / 2);
            calmNs = 0;
        } else if (!owned && calmNs >= waitNs) {
            owned = true;
            calmNs = 0;
        }
        return owned;
    }
}
