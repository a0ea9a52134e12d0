package org.tallystick.node.throttle;

/** Tokens that grow at a rate, up to a burst. It starts full. */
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

    boolean hasToken(long nowNs) {
        if (nowNs != filledNs) {
            tokens = Math.min(burst, tokens + (nowNs - filledNs) * tokensPerNs);
            filledNs = nowNs;
        }
        return tokens >= 1;
    }

    /** May leave a debt, so that a costly message does not wait for ever behind cheap ones. */
    void take(int count) {
        tokens -= count;
    }
}
