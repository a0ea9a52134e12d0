package org.tallystick.flow.imports.mbo;

import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowRow;

/** A checked record of market by order about one order or trade, in the units of the flow. */
public final class OrderMessage {
    /** A add, M modify, C cancel, T trade or F fill. */
    final char type;

    final long timeNs;
    final long id;
    /** Null where the record has none. In a trade it is the aggressor's. */
    final Side side;
    /** {@link FlowRow#ABSENT} where the record has none. */
    final long price;

    long size;
    /** Whether it states the order's whole state, so that the order may be in the book already. */
    boolean isState;
    /** Whether it has been mapped, which may happen before its turn. */
    boolean isDone;
    /** The next message of the same order in the event, if {@link VenueEvent} has linked them. */
    OrderMessage nextOfOrder;

    public OrderMessage(char type, long timeNs, long id, Side side, long price, long size) {
        this.type = type;
        this.timeNs = timeNs;
        this.id = id;
        this.side = side;
        this.price = price;
        this.size = size;
        this.isState = type == 'M';
    }

    /** Says that an add may concern an order that is in the book, as in a snapshot or for a price level. */
    public void mayBeInBook() {
        isState = true;
    }

    boolean isTradeOrFill() {
        return type == 'T' || type == 'F';
    }

    /** Whether it gives an order a price and a size. */
    boolean isEntry() {
        return type == 'A' || type == 'M';
    }
}
