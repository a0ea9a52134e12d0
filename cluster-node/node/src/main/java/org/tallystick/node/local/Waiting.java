package org.tallystick.node.local;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits for other processes, which cannot wake this one: looks again and again until a deadline. */
public final class Waiting {
    private static final long SHORTEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** On a slow or busy machine, frequent checks would take CPU time from the processes that they wait for. */
    private static final int PAUSE_PER_CHECK = 15;

    private Waiting() {}

    /** A condition whose check may throw. */
    @FunctionalInterface
    public interface Condition<E extends Exception> {
        /** {@return whether the wait is over} */
        boolean holds() throws E;
    }

    /**
     * Waits until a condition holds.
     *
     * @param timeout   after which it is given up
     * @param condition checked every 20 ms, or up to every 100 ms if that takes long
     * @return false where the condition did not hold in time
     * @throws LocalClusterException where the thread is interrupted
     */
    public static <E extends Exception> boolean until(Duration timeout, Condition<E> condition) throws E {
        long beganNs = System.nanoTime();
        long checkedNs = beganNs;
        while (!condition.holds()) {
            if (System.nanoTime() - beganNs > timeout.toNanos()) {
                return false;
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new LocalClusterException("interrupted while waiting for the cluster");
            }
            long pauseNs = PAUSE_PER_CHECK * (System.nanoTime() - checkedNs);
            LockSupport.parkNanos(Math.max(SHORTEST_PAUSE_NS, Math.min(LONGEST_PAUSE_NS, pauseNs)));
            checkedNs = System.nanoTime();
        }
        return true;
    }
}
