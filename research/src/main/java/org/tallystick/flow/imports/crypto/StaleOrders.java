package org.tallystick.flow.imports.crypto;

import org.tallystick.codecs.types.Side;
import org.tallystick.flow.imports.ImportedMarket;

/** Finds orders whose end was not recorded. An order that rests did not trade, so those that it crosses are gone. */
public final class StaleOrders {
    private StaleOrders() {}

    /** Whether an order of this side and price would trade. */
    static boolean isCrossing(ImportedMarket market, int instrument, Side side, long price) {
        long best = market.bestPrice(instrument, other(side));
        return best != ImportedMarket.NO_LEVEL && (side == Side.BUY ? best <= price : best >= price);
    }

    /** Cancels the orders with which an order of this side and price would trade. */
    public static void cancelCrossed(ImportedMarket market, int instrument, Side side, long price) {
        while (isCrossing(market, instrument, side, price)) {
            market.cancelStale(instrument, market.firstOrder(instrument, other(side)));
        }
    }

    private static Side other(Side side) {
        return side == Side.BUY ? Side.SELL : Side.BUY;
    }
}
