package org.tallystick.engine.request;

import org.tallystick.codecs.types.InstrumentKind;

/** An instrument as an operator defines it, in its smallest units; see {@code order-entry.xml}. */
public record InstrumentDefinition(
        int id,
        String symbol,
        String description,
        InstrumentKind kind,
        int priceDecimals,
        int qtyDecimals,
        long tickSize,
        long lotSize,
        long minQty,
        long maxQty) {
    /** The nearest price that it can have; halfway between two, the one further from 0. An absent price stays absent. */
    public long nearestPrice(long price) {
        if (price == NewOrder.ABSENT) {
            return price;
        }
        long rest = Math.abs(price) % tickSize;
        long ticks =
                Math.min(Math.abs(price) / tickSize + (rest >= tickSize - rest ? 1 : 0), Long.MAX_VALUE / tickSize);
        return (kind == InstrumentKind.SPREAD ? Long.signum(price) * ticks : Math.max(1, ticks)) * tickSize;
    }
}
