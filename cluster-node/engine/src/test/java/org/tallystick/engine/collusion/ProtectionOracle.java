package org.tallystick.engine.collusion;

import java.util.BitSet;
import org.tallystick.codecs.Rules;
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

    /** A liquidation order may trade beyond the band on its winning side, and from version 7 on any aggressor may. */
    void onContinuousTrade(Derivative of, Books.Order taker, long price) {
        if (books.isFair && of.index > 0 && !of.isWithinBands(price)) {
            boolean mayWin = taker.account() == VenueAccess.HOUSE || books.rules.has(Rules.Feature.ONE_SIDED_BANDS);
            oracle.count(
                    "trades beyond a band in the aggressor's favour", taker.account() == VenueAccess.HOUSE ? 0 : 1);
            oracle.require(
                    mayWin && !of.isBeyondBands(taker.side(), price), "trade outside the price band around the anchor");
        }
    }

    void onPhase(Derivative of, TradingPhase phase) {
        oracle.require(
                !books.isFair || books.ordersOf(VenueAccess.HOUSE, of.id).isEmpty(),
                "a liquidation order has started an auction");
        if (phase == TradingPhase.VOLATILITY_AUCTION) {
            oracle.prices.onVolatilityAuction(of);
        }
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
