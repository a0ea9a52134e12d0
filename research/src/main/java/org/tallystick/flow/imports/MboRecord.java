package org.tallystick.flow.imports;

import org.tallystick.codecs.types.TradingPhase;

/**
 * A record of Databento's {@code mbo} schema, or of another kind in the same file. A source fills the same one again and
 * again. The flags say how the record is to be taken.
 */
final class MboRecord {
    /** The record is the last of the venue's event for its instrument. */
    static final int LAST = 1 << 7;

    /** The record is the whole best price of its side, not one order. */
    static final int TOP_OF_BOOK = 1 << 6;

    /** The record tells of an order that was there before. */
    static final int SNAPSHOT = 1 << 5;

    /** The record is a whole price level, not one order. */
    static final int PRICE_LEVEL = 1 << 4;

    /** In place of a price that is not defined. */
    static final long NO_PRICE = Long.MAX_VALUE;

    /** In place of a time that is not there. */
    static final long NO_TIME = -1;

    /** In place of a size that is not defined; the greatest that there can be. */
    static final long NO_SIZE = (1L << Integer.SIZE) - 1;

    /** The action's letter; of records that are no orders, the number of their type, which is no letter. */
    int type;

    /** Nanoseconds since the epoch. */
    long timeNs;

    String symbol;
    /** The venue's number of the instrument; 0 where the source has none. */
    long instrumentId;
    /** Venue and dataset, empty where the source does not say. */
    String publisher;
    /** A, B or N. */
    char side;
    /** In units of 10^-9. */
    long price;

    long size;
    /** All 64 bits are an id. */
    long orderId;

    int flags;
    /** What a trading status makes of the instrument, null in all other records. */
    TradingPhase phase;

    boolean is(int flag) {
        return (flags & flag) != 0;
    }

    /**
     * Takes the venue's time, or else that of the receipt. A snapshot is the other way round: its orders have the times of
     * their entry, long ago and in no order, and were received when the book was as it says.
     *
     * @return false if both are {@link #NO_TIME}
     */
    boolean setTime(long eventNs, long receivedNs) {
        long first = is(SNAPSHOT) ? receivedNs : eventNs;
        timeNs = first == NO_TIME ? is(SNAPSHOT) ? eventNs : receivedNs : first;
        return timeNs != NO_TIME;
    }
}
