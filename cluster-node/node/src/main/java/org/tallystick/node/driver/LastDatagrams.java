package org.tallystick.node.driver;

import io.aeron.driver.MediaDriver;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.AgentInvoker;

/**
 * Runs the media driver of a stopping node a moment longer, so that others learn of the stop. Followers elect at once
 * when the log's stream ends, and readers switch to another node when their replay does. Aeron signals the end of a
 * stream with its next heartbeat, 100 ms after the last data.
 */
public final class LastDatagrams {
    private static final long SENT_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long ONE_HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(120);
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(500);

    /** Others may keep sending, so a driver might never run out of work. */
    private static final int MOST_ROUNDS = 1_000;

    /** Null if the driver has its own threads. */
    private final AgentInvoker invoker;

    public LastDatagrams(MediaDriver driver) {
        invoker = driver.sharedAgentInvoker();
    }

    /** Flushes written data. If a stream is closed with data unsent, its end is signalled up to a second later. */
    public void sendData() {
        run(SENT_NS);
    }

    /** Signals the end of each closed stream. */
    public void sendEnds() {
        run(ONE_HEARTBEAT_NS);
    }

    private void run(long durationNs) {
        long beganNs = System.nanoTime();
        boolean isOver = false;
        while (!isOver) {
            // The clock is read before the rounds, so that a thread that stalled still runs them.
            isOver = System.nanoTime() - beganNs >= durationNs;
            int rounds = 0;
            while (invoker != null && rounds < MOST_ROUNDS && invoker.invoke() > 0) {
                rounds++;
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }
}
