package org.tallystick.gateway.fix.session;

import java.util.concurrent.TimeUnit;

/** Detects that a counter has not advanced for too long while something waited for it. */
final class StallDetector {
    private final long limitNs;
    private long lastCount;
    private long movedNs = System.nanoTime();

    StallDetector(long limitSeconds) {
        limitNs = TimeUnit.SECONDS.toNanos(limitSeconds);
    }

    boolean isStalled(boolean isAwaited, long count, long nowNs) {
        if (!isAwaited || count != lastCount) {
            lastCount = count;
            movedNs = nowNs;
        }
        return nowNs - movedNs >= limitNs;
    }
}
