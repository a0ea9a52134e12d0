package org.tallystick.node.access;

import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.keys.StatedRole;

/**
 * Whether this node leads, and how late it applies the log. The delay is that of the log's timer, so it includes the
 * network, the disk and the engine. A clock that is ahead of the leader's adds to it, and readers then use other nodes.
 */
public final class OwnRole {
    /** The timer fires ten times a second. Only a longer silence counts as a delay. */
    private static final long USUAL_SILENCE_MS = 100;

    private volatile boolean isLeader;
    private volatile long timerMs;
    private volatile long delayMs;

    /** On the engine's thread. {@code logTimeNs} is the leader's clock at the timer's entry in the log. */
    public void onTimer(boolean leads, long logTimeNs, long nowMs) {
        isLeader = leads;
        timerMs = TimeUnit.NANOSECONDS.toMillis(logTimeNs);
        delayMs = Math.max(0, nowMs - timerMs);
    }

    /** For any thread. */
    StatedRole stated(long nowMs) {
        return new StatedRole(isLeader, Math.max(delayMs, nowMs - timerMs - USUAL_SILENCE_MS));
    }
}
