package org.tallystick.perf.mix;

import org.tallystick.client.ExchangeCommands;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;

/** New orders that rest on many prices; once the book has its depth, every second message cancels the oldest order. */
public final class RestingOrders extends OneBook {
    /** Orders that rest. */
    public static final int DEPTH = 1_000;

    public static final int PRICES = 100;
    private static final long BEST_BID = 100_000;
    private static final long SPREAD = 10;

    /** Prime to the number of prices, so that neighbours in time are no neighbours in price. */
    public static final long STRIDE = 37;

    private static final long QUANTITY = 100;

    @Override
    public String describe() {
        return "new orders that rest, on " + PRICES + " prices a side, and, once " + DEPTH
                + " rest, cancels of the oldest in turn with them";
    }

    @Override
    public boolean hasOneReportEach() {
        return true;
    }

    @Override
    public Sender sender(ExchangeCommands to) {
        return number -> {
            long behindDepth = number - DEPTH;
            if (behindDepth < 0) {
                return order(to, number);
            }
            return behindDepth % 2 == 0
                    ? order(to, DEPTH + behindDepth / 2)
                    : to.cancel(ACCOUNT, 1 + behindDepth / 2, ExchangeCommands.ABSENT, INSTRUMENT);
        };
    }

    static long order(ExchangeCommands to, long number) {
        boolean isBid = number % 2 == 0;
        long away = number / 2 * STRIDE % PRICES;
        return to.newOrder(
                ACCOUNT,
                1 + number,
                INSTRUMENT,
                isBid ? Side.BUY : Side.SELL,
                OrdType.LIMIT,
                TimeInForce.GTC,
                isBid ? BEST_BID - away : BEST_BID + SPREAD + away,
                QUANTITY,
                0);
    }
}
