package org.tallystick.node.driver;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.agrona.LangUtil;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.Doorbell;

/**
 * Lets the node's thread borrow the archive while the archive's thread sleeps, which saves two context switches for
 * each sync. If the disk then stalls, the archive's thread <em>stands in</em>: it runs the node's duty cycles, so that
 * heartbeats continue.
 *
 * <p>The archive and the rest of the node each have one owner at a time, which changes only between duty cycles. An
 * owner releases by setting a flag, and the next owner acquires by a compare-and-set of that flag. This pair orders all
 * plain fields of the archive or the node. See {@code docs/internals/threads.md}.
 */
public final class ArchiveLoan {
    /** The result of {@link #borrow} if the archive is in use, or the caller is the stand-in. */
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

    /** Written only by the archive's thread, while that thread owns the node. */
    private boolean isStandingIn;

    /** What a duty cycle of the stand-in threw. Only the node's owner accesses this field. */
    private Throwable failure;

    /**
     * {@code archiveRound} runs on the node's thread, must handle its own errors, and must not touch the rest of the
     * node. {@code nodeRound} runs on the archive's thread, and must sleep briefly if there was no work.
     */
    public ArchiveLoan(IntSupplier archiveRound, Runnable nodeRound, Doorbell archiveThread) {
        this.archiveRound = archiveRound;
        this.nodeRound = nodeRound;
        this.archiveThread = archiveThread;
    }

    /**
     * Runs the archive once on the node's thread, which must be between two duty cycles. Returns the work count or
     * {@link #BUSY}, with the caller owning the node again. Rethrows what a stand-in's duty cycle threw.
     */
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

    /** Takes the node back. A stand-in first finishes the current duty cycle, and is woken in case it sleeps there. */
    private void recall() {
        while (!isNodeFree.compareAndSet(true, false)) {
            archiveThread.ring();
            LockSupport.parkNanos(NAP_NS);
        }
    }

    /**
     * Whether the caller is a stand-in and the stalled sync has returned. The node's thread then waits for the node, so
     * a duty cycle that waits for the archive must run the archive too. For the node's owner.
     */
    public boolean ownsBoth() {
        return isStandingIn && isArchiveFree.get();
    }

    /** Wraps the idle strategy of the archive's thread, so that the archive can be borrowed during each sleep. */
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

    /** Takes the archive back, on the archive's thread, and stands in if the loan lasts too long. */
    private void reclaim() {
        while (!isArchiveFree.compareAndSet(true, false)) {
            if (System.nanoTime() - stalledAtNs >= 0 && isNodeFree.compareAndSet(true, false)) {
                standIn();
            }
            archiveThread.listen().sleep(CHECK_NS);
        }
    }

    @SuppressWarnings("PMD.AvoidCatchingThrowable") // The node's thread rethrows the failure.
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

    /**
     * Returns the idle strategy for waits within the archive's duty cycle: {@code usual}, but {@code driving} during a
     * stand-in, when no other thread runs the media driver.
     */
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
