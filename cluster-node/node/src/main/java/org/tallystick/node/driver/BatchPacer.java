package org.tallystick.node.driver;

import java.util.concurrent.TimeUnit;

/**
 * Spaces the batches of a leader's log, each of which costs every member a sync. Orders are appended on arrival, but
 * neither sent nor recorded until their batch is released. The interval is a mean, so a short burst after a pause does
 * not wait. Only for the thread that owns the node, except for {@link #recordingLimit}.
 */
public final class BatchPacer {
    /** How many unused intervals can be saved up for a burst. */
    private static final int BURST = 8;

    /** How late a held batch can leave, because a selector's timeout is in whole milliseconds. */
    private static final long LATEST_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final BatchInterval interval;
    private volatile long releasedEnd;
    private volatile long nextNs;
    private long lastLength;
    private boolean isTiming;
    private long timedEnd;
    private long timedNs;

    public BatchPacer(BatchInterval interval, long nowNs) {
        this.interval = interval;
        nextNs = nowNs - LATEST_NS;
    }

    /** Releases the log up to {@code logEnd} if a batch is due. Returns whether the log may be sent that far. */
    public boolean release(long logEnd, long nowNs) {
        if (logEnd == releasedEnd) {
            return true;
        }
        if (nowNs - nextNs < 0) {
            return false;
        }
        long intervalNs = interval.nanos();
        nextNs = nowNs + intervalNs - Math.min(nowNs - nextNs, BURST * intervalNs);
        lastLength = logEnd - releasedEnd;
        releasedEnd = logEnd;
        if (!isTiming) {
            isTiming = true;
            timedEnd = logEnd;
            timedNs = nowNs;
        }
        return true;
    }

    /** Call after each duty cycle. Times a commit only while {@code isSteady}: otherwise the time misleads. */
    public void onRound(long commitPosition, boolean isSteady, long nowNs) {
        isTiming &= isSteady;
        if (isTiming && commitPosition >= timedEnd) {
            isTiming = false;
            interval.onCommit(nowNs - timedNs, nowNs);
        }
    }

    public long releasedEnd() {
        return releasedEnd;
    }

    /** The length of the last released batch, in bytes. */
    public long lastLength() {
        return lastLength;
    }

    /** The time until the next batch is due; 0 or less if a batch may leave now. */
    public long remainingNs(long nowNs) {
        return nextNs - nowNs;
    }

    /**
     * The position up to which the archive may record the log. The limit expires soon after the next batch is due, so a
     * former leader's limit cannot block recording in a later term. For any thread.
     */
    public long recordingLimit(long nowNs) {
        return nowNs - nextNs < LATEST_NS ? releasedEnd : Long.MAX_VALUE;
    }
}
