package org.tallystick.base;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * How a thread that no order depends on waits for its media driver. It sleeps until the driver has something, and for a
 * millisecond at least, so that it takes a busy stream in batches.
 */
public final class BackgroundIdle implements IdleStrategy {
    private static final long BATCH_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LONGEST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final IdleStrategy driversIdle;

    /**
     * A strategy for one thread at a time.
     *
     * @param driversIdle that of a client of the driver, which must have a thread of its own
     */
    public BackgroundIdle(IdleStrategy driversIdle) {
        this.driversIdle = driversIdle;
    }

    @Override
    public void idle(int workCount) {
        if (workCount > 0) {
            driversIdle.idle(workCount);
        } else {
            idle();
        }
    }

    @Override
    public void idle() {
        long earliestNs = System.nanoTime() + BATCH_NS;
        WakingIdle.awaitDriver(driversIdle, LONGEST_SLEEP_NS, BATCH_NS);
        LockSupport.parkNanos(earliestNs - System.nanoTime());
    }

    @Override
    public void reset() {
        driversIdle.reset();
    }
}
