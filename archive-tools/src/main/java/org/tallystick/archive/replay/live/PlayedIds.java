package org.tallystick.archive.replay.live;

import org.agrona.collections.Long2LongHashMap;

/** Ids of live orders: by those of the original, those in the exchange that the log is played into. */
final class PlayedIds {
    /** An id that no exchange gives. */
    static final long NO_ORDER = Long.MAX_VALUE;

    private final Long2LongHashMap played = new Long2LongHashMap(NO_ORDER);
    private final Long2LongHashMap originals = new Long2LongHashMap(NO_ORDER);

    private final Long2LongHashMap quotes = new Long2LongHashMap(NO_ORDER);

    /** A side of a quote stands; true if it is a new order. The side that it replaces has ended without a report. */
    boolean quoted(int accountId, int instrumentId, boolean isBid, long other) {
        long before = quotes.put((long) accountId << Integer.SIZE | (long) instrumentId << 1 | (isBid ? 1 : 0), other);
        if (before != other) {
            ended(before);
        }
        return before != other;
    }

    void accepted(long original, long other) {
        played.put(original, other);
        originals.put(other, original);
    }

    /** An order of the exchange that is played into has ended. */
    void ended(long other) {
        played.remove(originals.remove(other));
    }

    /** {@link #NO_ORDER} if the order is not live. */
    long of(long original) {
        return played.get(original);
    }
}
