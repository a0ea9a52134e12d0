package org.tallystick.engine.risk;

import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.book.Orders;

/** An order on its way into the book, as it would stand there. Filled anew for each check. */
public final class OrderCandidate {
    /** The ways into the book. */
    public enum Way {
        NEW,
        /** An order of a pair or a bracket; the earlier ones of its message have passed, and are not live yet. */
        LINKED,
        /** A replace, unless it ends the order. */
        REPLACED,
        /** An elected order runs, or an order joins its auction. */
        ACTIVATED,
        REPEGGED,
        /** A leg of a bracket takes on a fill of its entry. */
        GROWN
    }

    public Way way;

    /** Handle of the live order; {@link Orders#NONE} for a new one. */
    public int order;

    /** Its place in a pair or bracket that is being entered, from 0; otherwise 0. */
    public int leg;

    public int instrumentId;
    public int accountId;
    public int sessionId;
    public long clOrdId;
    public Side side;
    public OrdType ordType;
    public TimeInForce timeInForce;
    public int flags;

    /** Where it goes. An order that waits outside the book is checked again when it comes in. */
    public Standing standing;

    /** Its limit, that of a pegged, dark or market-to-limit order worked out; {@link Orders#NO_PRICE} without one. */
    public long price;

    /** Its open quantity. */
    public long quantity;
}
