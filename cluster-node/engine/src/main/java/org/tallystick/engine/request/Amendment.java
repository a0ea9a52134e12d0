package org.tallystick.engine.request;

/** New attributes of an instrument. An absent or empty one stays unchanged. */
public record Amendment(
        String symbol,
        String description,
        long tickSize,
        long lotSize,
        long minQty,
        long maxQty,
        int makerFeePpm,
        int takerFeePpm) {
    private static final long ABSENT = NewOrder.ABSENT;
    private static final int NO_FEE = Integer.MIN_VALUE;

    public static Amendment ofSymbol(String symbol) {
        return new Amendment(symbol, "", ABSENT, ABSENT, ABSENT, ABSENT, NO_FEE, NO_FEE);
    }

    /** A minimum of one lot stays one lot. Other limits that are not stated are rounded inward. */
    public InstrumentDefinition applyTo(InstrumentDefinition old) {
        long lot = or(lotSize, old.lotSize());
        long step = Math.max(1, lot);
        long leastLots = old.minQty() == old.lotSize() ? 1 : (old.minQty() - 1) / step + 1;
        return new InstrumentDefinition(
                old.id(),
                symbol.isEmpty() ? old.symbol() : symbol,
                description.isEmpty() ? old.description() : description,
                old.kind(),
                old.priceDecimals(),
                old.qtyDecimals(),
                or(tickSize, old.tickSize()),
                lot,
                or(minQty, leastLots * step),
                or(maxQty, old.maxQty() / step * step));
    }

    /** The name of a fee that it states, or null. */
    public String statedFee() {
        if (makerFeePpm != NO_FEE) {
            return "makerFeePpm";
        }
        return takerFeePpm == NO_FEE ? null : "takerFeePpm";
    }

    private static long or(long stated, long otherwise) {
        return stated == ABSENT ? otherwise : stated;
    }
}
