package org.tallystick.client.transport;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.Sleeper;
import org.tallystick.codecs.InternalApi;

/**
 * An idle strategy that sleeps until a socket that this thread reads has data. Each sleep is limited to between 1 and 4
 * ms, so that the caller's timers still run.
 */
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
