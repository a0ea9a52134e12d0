package org.tallystick.node.throttle;

import java.util.concurrent.TimeUnit;

/** Tells when the log has grown faster than a rate. */
final class LogPace {
    private static final long BURST_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Light participants pass anyway, and may exceed the rate by themselves. They must not starve the others. */
    private static final long LONGEST_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final double bytesPerNs;
    private long limit;
    private long openNs = -LONGEST_WAIT_NS;

    LogPace(long bytesPerSecond) {
        bytesPerNs = bytesPerSecond / 1e9;
    }

    boolean isExceeded(long position, long nowNs) {
        long burstEnd = position + (long) (BURST_NS * bytesPerNs);
        long earned = nowNs - openNs >= LONGEST_WAIT_NS ? burstEnd : limit + (long) ((nowNs - openNs) * bytesPerNs);
        if (position > earned) {
            return true;
        }
        limit = Math.min(earned, burstEnd);
        openNs = nowNs;
        return false;
    }
}
