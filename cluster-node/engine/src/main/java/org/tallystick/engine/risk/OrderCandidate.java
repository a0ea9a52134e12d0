package org.tallystick.engine.risk;

import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.LimitBreach;

/** An order on its way into the book, as it would rest there. The instance is reused for each check. */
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
        GROWN;

        /** Whether a client asks for it. Otherwise the exchange moves the order. */
        public boolean isRequest() {
            return ordinal() <= REPLACED.ordinal();
        }
    }

    public Way way;

    /** Handle of the live order; {@link Orders#NONE} for a new one. */
    public int order;

    /** Its place in a pair or bracket that is being entered, from 0; otherwise 0. */
    public int leg;

    public int instrumentId;
    public int participantId;
    public int accountId;
    public int sessionId;
    public long clOrdId;

    /** The session that asks. It differs from the order's own only in a replace. */
    public int senderId;

    /** 0 for a buy, 1 for a sell. */
    public int side;

    public OrdType ordType;
    public TimeInForce timeInForce;
    public int flags;

    /** Where it goes. An order that waits outside the book is checked again when it comes in. */
    public Standing standing;

    /** Its limit price, computed for a pegged, limit-if-touched or market-to-limit order; {@link Orders#NO_PRICE} without one. */
    public long price;

    /** The same, but of a pegged order its own limit. */
    public long limit;

    /** Its open quantity. */
    public long quantity;

    /** Of a request: the price at which limits value it in their check, 0 or more. */
    public long checkedPrice;

    /** Of a linked order: the price at which limits count it once it is live, 0 or more. */
    public long countedPrice;

    /** Filled by the limit, trading block or collar that rejects it. */
    public final LimitBreach breach = new LimitBreach();
}
