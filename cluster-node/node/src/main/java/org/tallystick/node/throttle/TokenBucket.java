package org.tallystick.node.throttle;

/** A rate limiter whose tokens refill at a fixed rate, up to a burst size. It starts full. */
final class TokenBucket {
    private static final double SECOND_NS = 1e9;

    private final double tokensPerNs;
    private final double burst;
    private double tokens;
    private long filledNs;

    TokenBucket(long perSecond, long burst, long nowNs) {
        this.tokensPerNs = perSecond / SECOND_NS;
        this.burst = burst;
        this.tokens = burst;
        this.filledNs = nowNs;
    }

    /** Whole tokens; 0 while it is in debt. */
    long tokens(long nowNs) {
        if (nowNs != filledNs) {
            tokens = Math.min(burst, tokens + (nowNs - filledNs) * tokensPerNs);
            filledNs = nowNs;
        }
        return Math.max(0, (long) tokens);
    }

    /** May leave a debt, so that a costly message does not wait forever behind cheap ones. */
    void take(int count) {
        tokens -= count;
    }
}
