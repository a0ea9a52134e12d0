package org.tallystick.node.driver;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.agrona.LangUtil;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.codecs.internal.Doorbell;

/**
 * Lets the node's thread borrow the archive while the archive's own thread sleeps, which saves a sync two context switches. If the
 * disk then stalls, the archive's thread stands in and runs the node's rounds, so heartbeats continue. The archive and the rest
 * of the node each have one owner at a time, which changes only between their rounds.
 */
public final class ArchiveLoan {
    /** The result of {@link #borrow} while the archive is in use. */
    public static final int BUSY = -1;

    private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long NAP_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final int NAPS_A_ROUND = 10;

    private final IntSupplier archiveRound;
    private final Runnable nodeRound;
    private final Doorbell archiveThread;
    private final AtomicBoolean isArchiveFree = new AtomicBoolean();
    private final AtomicBoolean isNodeFree = new AtomicBoolean();
    private volatile long stalledAtNs;
    private volatile boolean isRecalled;

    /** Of a round of the stand-in. The node's owner has it. */
    private Throwable failure;

    /** For the node's thread. */
    private boolean isBorrowed;

    /** {@code archiveRound} handles its own errors. {@code nodeRound} includes a short sleep if there was no work. */
    public ArchiveLoan(IntSupplier archiveRound, Runnable nodeRound, Doorbell archiveThread) {
        this.archiveRound = archiveRound;
        this.nodeRound = nodeRound;
        this.archiveThread = archiveThread;
    }

    /** Runs the archive once, between two rounds of the node. Returns the work count, and throws what a stand-in caught. */
    public int borrow() {
        if (!isArchiveFree.compareAndSet(true, false)) {
            return BUSY;
        }
        isBorrowed = true;
        stalledAtNs = System.nanoTime() + STALL_NS;
        isNodeFree.set(true);
        int work = archiveRound.getAsInt();
        if (!isNodeFree.compareAndSet(true, false)) {
            recall();
            work++;
        }
        isBorrowed = false;
        isArchiveFree.set(true);
        if (failure != null) {
            LangUtil.rethrowUnchecked(failure);
        }
        return work;
    }

    /** The stand-in's round may be waiting for the archive, which therefore keeps running, and may stall again. */
    private void recall() {
        for (int naps = 1; !isNodeFree.compareAndSet(true, false); naps++) {
            stalledAtNs = System.nanoTime() + STALL_NS;
            isRecalled = naps % NAPS_A_ROUND != 0;
            if (isRecalled) {
                archiveThread.ring();
                LockSupport.parkNanos(NAP_NS);
            } else {
                archiveRound.getAsInt();
            }
        }
        isRecalled = false;
    }

    /** The idle strategy of the archive's thread. It lends the archive while {@code sleeping} sleeps. */
    public IdleStrategy betweenRounds(IdleStrategy sleeping) {
        return new Idle(work -> {
            if (work > 0) {
                sleeping.idle(work);
            } else {
                isArchiveFree.set(true);
                sleeping.idle(0);
                reclaim();
            }
        });
    }

    private void reclaim() {
        while (!isArchiveFree.compareAndSet(true, false)) {
            if (System.nanoTime() - stalledAtNs >= 0 && isNodeFree.compareAndSet(true, false)) {
                standIn();
            }
            archiveThread.listen().sleep(CHECK_NS);
        }
    }

    private void standIn() {
        try {
            while (!isRecalled && failure == null) {
                nodeRound.run();
            }
        } catch (Throwable e) {
            failure = e;
        } finally {
            isNodeFree.set(true);
        }
    }

    /**
     * How the archive waits for the media driver on the node's thread. During its launch, that is {@code launching}. A borrower has
     * let go of the driver, so it calls the stand-in.
     */
    public IdleStrategy withinRound(IdleStrategy launching) {
        return new Idle(work -> {
            if (isBorrowed) {
                stalledAtNs = System.nanoTime();
                archiveThread.ring();
                LockSupport.parkNanos(NAP_NS);
            } else {
                launching.idle(work);
            }
        });
    }

    private record Idle(IntConsumer action) implements IdleStrategy {
        @Override
        public void idle(int workCount) {
            action.accept(workCount);
        }

        @Override
        public void idle() {
            action.accept(0);
        }

        @Override
        public void reset() {}
    }
}
