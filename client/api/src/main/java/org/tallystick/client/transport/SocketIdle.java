package org.tallystick.client.transport;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.internal.Sleeper;

/** Sleeps until a socket that this thread reads has bytes, and for 1 to 4 ms at most, so that the timers of its loop still run. */
@InternalApi
public final class SocketIdle implements IdleStrategy {
    private static final long LEAST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LONGEST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(4);

    private long sleepNs = LEAST_SLEEP_NS;

    @Override
    public void idle(int workCount) {
        if (workCount > 0) {
            reset();
        } else {
            idle();
        }
    }

    @Override
    public void idle() {
        if (!Sleeper.current().sleep(sleepNs)) {
            sleepNs = Math.min(LONGEST_SLEEP_NS, 2 * sleepNs);
        }
    }

    @Override
    public void reset() {
        sleepNs = LEAST_SLEEP_NS;
    }
}
