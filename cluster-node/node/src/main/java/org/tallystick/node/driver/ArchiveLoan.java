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

    private final IntSupplier archiveRound;
    private final Runnable nodeRound;
    private final Doorbell archiveThread;
    private final AtomicBoolean isArchiveFree = new AtomicBoolean();
    private final AtomicBoolean isNodeFree = new AtomicBoolean();
    private volatile long stalledAtNs;

    /** The node's owner has it. */
    private boolean isStandingIn;

    /** Of a round of the stand-in. The node's owner has it. */
    private Throwable failure;

    /** {@code archiveRound} handles its own errors. {@code nodeRound} includes a short sleep if there was no work. */
    public ArchiveLoan(IntSupplier archiveRound, Runnable nodeRound, Doorbell archiveThread) {
        this.archiveRound = archiveRound;
        this.nodeRound = nodeRound;
        this.archiveThread = archiveThread;
    }

    /** Runs the archive once, between two rounds of the node. Returns the work count, and throws what a stand-in caught. */
    public int borrow() {
        if (isStandingIn || !isArchiveFree.compareAndSet(true, false)) {
            return BUSY;
        }

        stalledAtNs = System.nanoTime() + STALL_NS;
        isNodeFree.set(true);
        int work;
        try {
            work = archiveRound.getAsInt();
        } finally {
            isArchiveFree.set(true);
            recall();
        }
        if (failure != null) {
            LangUtil.rethrowUnchecked(failure);
        }
        return work;
    }

    private void recall() {
        while (!isNodeFree.compareAndSet(true, false)) {
            archiveThread.ring();
            LockSupport.parkNanos(NAP_NS);
        }
    }

    /** Whether a stand-in runs the node although the disk is back. If its round waits for the archive, it must run that too. */
    public boolean ownsBoth() {
        return isStandingIn && isArchiveFree.get();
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

    @SuppressWarnings("PMD.AvoidCatchingThrowable") // The node's thread throws it.
    private void standIn() {
        isStandingIn = true;
        try {
            while (!isArchiveFree.get() && failure == null) {
                nodeRound.run();
            }
        } catch (Throwable e) {
            failure = e;
        } finally {
            isStandingIn = false;
            isNodeFree.set(true);
        }
    }

    /** How the archive waits within a round: as {@code driving} does, if its thread has the node too. */
    public IdleStrategy withinRound(IdleStrategy usual, IdleStrategy driving) {
        return new Idle(work -> {
            IdleStrategy present = isStandingIn ? driving : usual;
            present.idle(work);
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
