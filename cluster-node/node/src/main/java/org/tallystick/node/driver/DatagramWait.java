package org.tallystick.node.driver;

import io.aeron.driver.MediaDriver;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.codecs.internal.Sleeper;
import org.tallystick.node.internal.DriverSelectors;

/**
 * Waits for a datagram on the sockets from which a media driver receives streams, and leaves it there. It uses the driver's
 * own selector, since a second one would keep closed sockets bound. For the thread that drives the driver.
 */
public final class DatagramWait implements IdleStrategy {
    /** What the driver's timers, and status messages on its sending sockets, wait for at most while it is in use. */
    static final long LONGEST_SLEEP_MS = 4;

    private final Selector selector;
    private long sleepMs = 1;

    public DatagramWait(MediaDriver.Context driver) {
        selector = DriverSelectors.ofReceiver(driver);
    }

    /** Returns at once if a datagram is waiting or the thread was woken. Returns false on timeout. */
    public boolean await(long timeoutMs) {
        return Sleeper.current().sleepIn(selector, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }

    /** The timeout doubles while nothing happens. */
    void idle(int workCount, long longestMs) {
        if (workCount > 0) {
            reset();
        } else if (!await(sleepMs)) {
            sleepMs = Math.min(longestMs, 2 * sleepMs);
        }
    }

    @Override
    public void idle(int workCount) {
        idle(workCount, LONGEST_SLEEP_MS);
    }

    @Override
    public void idle() {
        idle(0);
    }

    @Override
    public void reset() {
        sleepMs = 1;
    }
}
