package org.tallystick.base;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * How a client of a sleeping media driver waits: until the driver has something, and for 0.5 to 4 ms at most, so that
 * the timers of its loop still run. Connections and readers that are configured with it wake the driver in turn.
 */
public final class WakingIdle implements IdleStrategy {
    private static final long LEAST_SLEEP_NS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final long LONGEST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(4);
    /** After this many messages the driver is woken, to notify their sender that there is free space again. */
    private static final int WORK_A_RING = 32;

    private final Doorbell arrivals;
    private final Doorbell driver;
    private long sleepNs = LEAST_SLEEP_NS;
    private long untoldWork;

    /**
     * A strategy for one thread at a time.
     *
     * @param arrivals which the driver rings
     * @param driver   to which the driver listens
     */
    public WakingIdle(Doorbell arrivals, Doorbell driver) {
        this.arrivals = arrivals;
        this.driver = driver;
    }

    /**
     * Notifies the driver that it has something to do, such as a message to send.
     *
     * @param idle of the driver's client; nothing happens for any other kind than this
     */
    public static void wakeDriver(IdleStrategy idle) {
        if (idle instanceof WakingIdle waking) {
            waking.driver.ring();
        }
    }

    /**
     * Sleeps until the driver has something, for a loop that knows its own timers. {@link LockSupport#unpark} ends the
     * sleep too, unless the thread watches a socket.
     *
     * @param idle      of the driver's client
     * @param timeoutNs the longest sleep
     * @param pollNs    a shorter one for any other kind of strategy, whose driver wakes nobody
     */
    public static void awaitDriver(IdleStrategy idle, long timeoutNs, long pollNs) {
        if (idle instanceof WakingIdle waking) {
            waking.arrivals.listen().sleep(timeoutNs);
        } else {
            Sleeper.current().sleep(Math.min(timeoutNs, pollNs));
        }
    }

    @Override
    public void idle(int workCount) {
        // Also after work: a client of several shards sleeps in the strategy of only one.
        Sleeper sleeper = arrivals.listen();
        if (workCount > 0) {
            reset();
            untoldWork += workCount;
            if (untoldWork >= WORK_A_RING) {
                untoldWork = 0;
                driver.ring();
            }
        } else if (!sleeper.sleep(sleepNs)) {
            sleepNs = Math.min(LONGEST_SLEEP_NS, 2 * sleepNs);
        }
    }

    /** Wakes the driver first, because Aeron waits so for the response to a request. */
    @Override
    public void idle() {
        driver.ring();
        idle(0);
    }

    @Override
    public void reset() {
        sleepNs = LEAST_SLEEP_NS;
    }
}
