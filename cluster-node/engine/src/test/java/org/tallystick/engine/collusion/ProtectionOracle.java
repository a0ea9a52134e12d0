package org.tallystick.engine.collusion;

import java.util.BitSet;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.VenueAccess;

/** The part of the {@link Oracle} for what protects a position from version 5 on: bands around the anchor, and orders that stay. */
final class ProtectionOracle {
    private final Oracle oracle;
    private final Books books;

    /** The accounts that deleveraging has left without cover in this transaction. */
    private final BitSet uncovered = new BitSet();

    ProtectionOracle(Oracle oracle) {
        this.oracle = oracle;
        books = oracle.books;
    }

    /** A liquidation order may trade beyond the band on its winning side. */
    void onContinuousTrade(Derivative of, int buyer, int seller, long price) {
        if (books.isFair && of.index > 0 && of.priceBandPpm > 0) {
            oracle.require(
                    of.isWithinBands(price) || (price > of.bandCentre() ? seller : buyer) == VenueAccess.HOUSE,
                    "trade outside the price band around the anchor");
        }
    }

    void onPhase(Derivative of, TradingPhase phase) {
        oracle.require(
                !books.isFair || books.ordersOf(VenueAccess.HOUSE, of.id).isEmpty(),
                "a liquidation order has started an auction");
        of.phase = phase;
    }

    /** Comes while the order is still in the books. */
    void onCancel(Books.Order order, CancelReason reason, boolean isLastingStop) {
        if (!books.isFair || !order.isReduceOnly() || books.opposed(order) <= 0) {
            return;
        }
        if (reason == CancelReason.DELEVERAGED && books.cover(order.account()) < 0) {
            uncovered.set(order.account());
        }
        boolean mayEnd = switch (reason) {
            case CLOSE_OUT -> order.counts();
            case DELEVERAGED -> order.counts() && uncovered.get(order.account());
            case PRICE_BAND, MARKET_REMAINDER ->
                !isLastingStop || books.derivative(order.instrument()).priceBandPpm <= 0;
            default -> true;
        };
        oracle.require(mayEnd, "a position has lost its protection: " + reason);
    }

    void endTransaction() {
        uncovered.clear();
    }
}
