package org.tallystick.flow.imports.china;

import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;

/** One row of an exchange's tick-by-tick data: what happened to one instrument. Prices have four decimals. */
final class RecordedTick {
    static final int PRICE_DECIMALS = 4;

    /** In place of the price of an order that trades at any. */
    static final long ANY_PRICE = 0;

    /** In place of the price of an order that joins the best one of its side. */
    static final long OWN_BEST_PRICE = -1;

    /** In place of the type of an order that the exchange does not publish. */
    static final char NOT_PUBLISHED = 0;

    enum Kind {
        ORDER,
        CANCEL,
        TRADE,
        PHASE
    }

    final Kind kind;

    /** Type as the exchange calls it. */
    char type;

    /** Place among all rows of the instrument, those of other files included. */
    long index;

    /** The row in a separate table of trades; 0 for the rows of the first table. */
    int tradesRow;

    long timeNs;

    /** Side of an order or cancel. Of a trade, that of the aggressor, or null if there is none or it is not said. */
    Side side;

    /** Id of the buy order; 0 for an order or cancel of the other side. */
    long buyId;

    long sellId;
    long price;
    long qty;

    /** The phase that begins. */
    TradingPhase phase;

    RecordedTick(Kind kind, char type) {
        this.kind = kind;
        this.type = type;
    }

    /** Id of an order, of a cancelled one, or of the aggressor of a trade, which must have a side. */
    long orderId() {
        return side == Side.BUY ? buyId : sellId;
    }

    void setOrder(Side of, long id) {
        side = of;
        buyId = of == Side.BUY ? id : 0;
        sellId = of == Side.BUY ? 0 : id;
    }

    /** Whether this is the same row once more, as some vendors' files have it. */
    boolean repeats(RecordedTick other) {
        return index == other.index
                && kind == other.kind
                && buyId == other.buyId
                && sellId == other.sellId
                && qty == other.qty;
    }

    /** Whether both are orders with one number at different times; the numbers begin anew each day. */
    boolean isOfOtherDayThan(RecordedTick other) {
        return index == other.index && index > 0 && kind == Kind.ORDER && other.kind == kind && timeNs != other.timeNs;
    }

    /** Whether an order may have caused this trade. */
    boolean isTradeOf(RecordedTick order) {
        return kind == Kind.TRADE
                && (side == null || side == order.side)
                && (order.side == Side.BUY ? buyId : sellId) == order.orderId();
    }

    /** Whether this is the order with what is left of another one. */
    boolean isRestOf(RecordedTick order) {
        return kind == Kind.ORDER && side == order.side && orderId() == order.orderId();
    }

    /** The last of some decimals of a price, in units of {@link #PRICE_DECIMALS}. */
    static long unit(int decimals) {
        long unit = 1;
        for (int i = decimals; i < PRICE_DECIMALS; i++) {
            unit *= 10;
        }
        return unit;
    }
}
