package org.tallystick.engine.request;

import org.tallystick.codecs.types.TradingPhase;

/** A step of a calendar. Without a random end, that is {@link Owner#NO_ID}. */
public record Step(long timeNs, int randomEndSeconds, TradingPhase phase) {
    public static final long SECOND_NS = 1_000_000_000L;

    /** So many seconds later, or the same time where they are absent. It saturates. */
    public static long after(long timeNs, int seconds) {
        long spanNs = Math.max(0, seconds) * SECOND_NS;
        return Math.min(timeNs, Long.MAX_VALUE - spanNs) + spanNs;
    }
}
