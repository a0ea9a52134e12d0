package org.tallystick.engine.reference;

import java.math.BigInteger;
import org.tallystick.codecs.types.OrdType;

/**
 * The prices that pegs follow: section 12 of the matching rules.
 *
 * @param bid best of the unpegged orders, in ticks; null where there is none, and in a call phase
 * @param ask likewise
 */
record ReferencePegs(ReferenceInstrument instrument, BigInteger bid, BigInteger ask) {
    static ReferencePegs of(ReferenceInstrument instrument) {
        return instrument.isCall() ? new ReferencePegs(instrument, null, null) : inAnyPhase(instrument);
    }

    static ReferencePegs inAnyPhase(ReferenceInstrument instrument) {
        return new ReferencePegs(instrument, best(instrument, true), best(instrument, false));
    }

    private static BigInteger best(ReferenceInstrument instrument, boolean buy) {
        for (ReferenceOrder order : ReferenceInstrument.inOrder(buy ? instrument.buys : instrument.sells)) {
            if (!order.is(OrdType.PEGGED)) {
                return instrument.ticksOf(order.price);
            }
        }
        return null;
    }

    /** Null where it is to be parked. */
    Long priceOf(ReferenceOrder peg) {
        BigInteger followed = switch (peg.terms.pegType()) {
            case BID -> bid;
            case ASK -> ask;
            default ->
                bid == null || ask == null
                        ? null
                        : bid.add(ask)
                                .add(peg.isBuy() ? BigInteger.ZERO : BigInteger.ONE)
                                .shiftRight(1);
        };
        if (followed == null) {
            return null;
        }
        long offset = peg.terms.has(StatedTerm.PEG_OFFSET) ? peg.terms.get(StatedTerm.PEG_OFFSET) : 0;
        Long price = instrument.priceOf(followed.add(BigInteger.valueOf(offset)));
        Long limit = peg.terms.get(StatedTerm.PEG_LIMIT);
        if (price == null || limit == null) {
            return price;
        }
        return peg.isBuy() ? Math.min(price, limit) : Math.max(price, limit);
    }
}
