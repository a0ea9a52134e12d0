package org.tallystick.flow.imports.crypto;

import java.time.Instant;

/** The earliest and the latest time of some rows, in nanoseconds since the epoch. */
final class TimeSpan {
    long firstNs = Long.MAX_VALUE;
    long lastNs;

    /** Takes the time of a row, unless that is 0: a book of Binance may have none. */
    void add(long timeNs) {
        if (timeNs > 0) {
            firstNs = Math.min(firstNs, timeNs);
            lastNs = Math.max(lastNs, timeNs);
        }
    }

    boolean isEmpty() {
        return lastNs == 0;
    }

    /** Whether a time is known to lie before the first one by more than a margin. */
    boolean beginsAfter(long timeNs, long marginNs) {
        return !isEmpty() && timeNs > 0 && firstNs - timeNs > marginNs;
    }

    /** Whether a time is known to lie after the last one by more than a margin. */
    boolean endsBefore(long timeNs, long marginNs) {
        return !isEmpty() && timeNs - lastNs > marginNs;
    }

    static Instant time(long timeNs) {
        return Instant.ofEpochSecond(0, timeNs);
    }

    @Override
    public String toString() {
        return "from " + time(firstNs) + " to " + time(lastNs);
    }
}
