package org.tallystick.node.driver;

import io.aeron.driver.MediaDriver;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.AgentInvoker;

/**
 * Runs the media driver of a stopping node a moment longer, so that peers learn of the stop. Followers start an
 * election as soon as the log's stream ends, and readers switch nodes when a replay ends. Aeron signals the end of a
 * stream with the next heartbeat, 100 ms after the last data. For the thread that closes the node.
 */
public final class LastDatagrams {
    private static final long SENT_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long ONE_HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(120);
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(500);

    /** Limits each burst of duty cycles: peers may keep sending, so the driver might never run out of work. */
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
            // Read the clock first, so that a thread that has stalled still runs the driver once more.
            isOver = System.nanoTime() - beganNs >= durationNs;
            int rounds = 0;
            while (invoker != null && rounds < MOST_ROUNDS && invoker.invoke() > 0) {
                rounds++;
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }
}
