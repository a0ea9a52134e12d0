package org.tallystick.node.driver;

import io.aeron.driver.MediaDriver;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.AgentInvoker;

/**
 * Keeps the media driver of a node that stops running for a moment, so that others learn of the stop. Followers elect at
 * once when the log's stream ends, and readers go to another node when their replay does. Aeron tells the end of a stream
 * with its next heartbeat, 100 ms after the last data.
 */
public final class LastDatagrams {
    private static final long SENT_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long ONE_HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(120);
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(500);

    /** Others may go on sending, so a driver need never run out of work. */
    private static final int MOST_ROUNDS = 1_000;

    /** Null where the driver has threads. */
    private final AgentInvoker invoker;

    public LastDatagrams(MediaDriver driver) {
        invoker = driver.sharedAgentInvoker();
    }

    /** Sends what is written. The end of a stream that is closed with data unsent is told up to a second later. */
    public void sendData() {
        run(SENT_NS);
    }

    /** Tells the ends of the streams that are closed. */
    public void sendEnds() {
        run(ONE_HEARTBEAT_NS);
    }

    private void run(long durationNs) {
        long beganNs = System.nanoTime();
        boolean isOver = false;
        while (!isOver) {
            // The rounds come after the look at the clock, so that a thread that was held up still makes them.
            isOver = System.nanoTime() - beganNs >= durationNs;
            int rounds = 0;
            while (invoker != null && rounds < MOST_ROUNDS && invoker.invoke() > 0) {
                rounds++;
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }
}
