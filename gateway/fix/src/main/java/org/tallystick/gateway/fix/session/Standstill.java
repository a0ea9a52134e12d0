package org.tallystick.gateway.fix.session;

import java.util.concurrent.TimeUnit;

/** Tells when a count has not moved for too long while something waited for it. */
final class Standstill {
    private final long limitNs;
    private long lastCount;
    private long movedNs = System.nanoTime();

    Standstill(long limitSeconds) {
        limitNs = TimeUnit.SECONDS.toNanos(limitSeconds);
    }

    boolean isTooLong(boolean isAwaited, long count, long nowNs) {
        if (!isAwaited || count != lastCount) {
            lastCount = count;
            movedNs = nowNs;
        }
        return nowNs - movedNs >= limitNs;
    }
}
