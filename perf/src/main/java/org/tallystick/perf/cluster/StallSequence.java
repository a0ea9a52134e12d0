package org.tallystick.perf.cluster;

import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Trader;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.SelfTradePrevention;

/** A few commands of one trader that ask for millions of trades. It trades with itself, and pays nothing. */
public enum StallSequence {
    /** One bid reprices 60 pegs into an iceberg that shows one lot. */
    PEGS {
        @Override
        void send(Trader trader, String symbol) {
            trader.order(symbol).sell(PEG_COUNT * LOTS).limit(PRICE).display(1).send();
            for (int i = 0; i < PEG_COUNT; i++) {
                buy(trader, symbol).pegged(PegType.BID, 1).limit(PRICE).send();
            }
            trader.order(symbol).buy(1).limit(PRICE - 1).send();
        }
    },

    /** A bundle of orders, each for 100,000 slices of such an iceberg. */
    ICEBERG {
        @Override
        void send(Trader trader, String symbol) {
            trader.order(symbol).sell(BUNDLE * LOTS).limit(PRICE).display(1).send();
            trader.together(() -> {
                for (int i = 0; i < BUNDLE; i++) {
                    buy(trader, symbol).limit(PRICE).immediateOrCancel().send();
                }
            });
        }
    },

    /** The most bytes that the search for stalls has found: both sides are entries of brackets, and pegs take their turn too. */
    BRACKETS {
        @Override
        void send(Trader trader, String symbol) {
            trader.order(symbol)
                    .sell(BUNDLE * LOTS)
                    .limit(PRICE)
                    .display(1)
                    .takeProfit(PRICE / 2)
                    .stopLoss(2 * PRICE)
                    .send();
            buy(trader, symbol).pegged(PegType.BID, 1).limit(PRICE).send();
            trader.together(() -> {
                trader.order(symbol).buy(1).limit(PRICE - 1).send();
                for (int i = 1; i < BUNDLE; i++) {
                    buy(trader, symbol)
                            .limit(PRICE)
                            .takeProfit(2 * PRICE)
                            .stopLoss(PRICE / 2)
                            .send();
                }
            });
        }
    };

    private static final long PRICE = 1_000;
    private static final long LOTS = 100_000;
    private static final int PEG_COUNT = 60;
    private static final int BUNDLE = MessageLimits.MAX_BUNDLE_COUNT;

    /** The book is empty. */
    abstract void send(Trader trader, String symbol);

    private static OrderBuilder buy(Trader trader, String symbol) {
        return trader.order(symbol).buy(LOTS).selfTrade(SelfTradePrevention.NONE);
    }
}
