package org.tallystick.node.driver;

import java.util.concurrent.TimeUnit;

/**
 * Spaces the batches of a leader's log, each of which costs every member a sync. Orders are appended as they arrive, but neither
 * sent nor recorded until their batch is released. The interval is a mean: a short burst after a pause does not wait. For the
 * node's thread.
 */
public final class BatchPacer {
    /** Unused intervals that are saved up. */
    private static final int BURST = 8;

    /** A held batch leaves at most so long after it is due, because a sleep's timeout is in whole milliseconds. */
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

    /** Whether the log may be sent up to its end. */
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

    /** After each round. A commit's time says something about the disk only while {@code isSteady}. */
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

    /** The bytes of the last batch. */
    public long lastLength() {
        return lastLength;
    }

    /** The time until the next batch may leave; 0 or less if it may leave now. */
    public long remainingNs(long nowNs) {
        return nextNs - nowNs;
    }

    /** How far the archive may record the log. The limit expires by itself, so it cannot outlive a term. For any thread. */
    public long recordingLimit(long nowNs) {
        return nowNs - nextNs < LATEST_NS ? releasedEnd : Long.MAX_VALUE;
    }
}
