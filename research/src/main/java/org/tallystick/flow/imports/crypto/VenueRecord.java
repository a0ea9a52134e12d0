package org.tallystick.flow.imports.crypto;

import java.math.BigDecimal;
import org.tallystick.codecs.types.Side;

/** One recorded price level, or one change of an order. A source fills the same record again and again. */
final class VenueRecord {
    static final long NO_NUMBER = -1;

    /** What a record says. The first letter of each is its label in the counts. */
    enum Kind {
        /** A level of a whole book, which replaces the book before. */
        SNAPSHOT,
        /** The new total of a level. */
        UPDATE,
        /** A trade beside price levels. Its side is that of the resting order, or null. */
        TRADE,
        /** The trades of one aggressor at one price. */
        AGGREGATE,
        NEW,
        CHANGED,
        DELETED;

        boolean isTrade() {
            return this == TRADE || this == AGGREGATE;
        }

        char letter() {
            return Character.toLowerCase(name().charAt(0));
        }
    }

    Kind kind;
    String symbol;
    long timeNs;
    Side side;
    BigDecimal price;

    /** Of the level, or what is left of the order. */
    BigDecimal qty;

    /** Id of the order, or number of the update or of the last trade; {@link #NO_NUMBER} if the venue has none. */
    long id = NO_NUMBER;

    /** Number of the update or trade before; {@link #NO_NUMBER} if the venue does not say it. */
    long previousId = NO_NUMBER;

    /** The venue's id of a trade; {@link #NO_NUMBER} if it has none, and a hash below that for a text. */
    long tradeId = NO_NUMBER;

    /** Of a trade in a side file. */
    long row;

    /** The same for all levels of one snapshot. */
    long message;

    /** Whether the time is that of the recorder's clock, which cannot be compared with the venue's. */
    boolean hasLocalTime;
}
