package org.tallystick.perf.cluster;

import java.util.function.Supplier;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Trader;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.TrailUnit;

/** Commands of one trader that ask for millions of trades or moves. It trades with itself, and pays nothing. */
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

    /** The same with the longest events: both sides are entries of brackets, and pegs take their turn too. */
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
                    bracket(trader, symbol).send();
                }
            });
        }
    },

    /** A bundle of market orders hits an iceberg, and triggers 9,000 more orders. */
    TRIGGERS {
        @Override
        void send(Trader trader, String symbol) {
            tradeBelowTriggers(trader, symbol);
            trader.order(symbol)
                    .buy(100 * LOTS)
                    .limit(PRICE)
                    .display(1)
                    .or()
                    .buy(100 * LOTS)
                    .limit(PRICE / 2)
                    .send();
            trigger(trader, symbol);
        }
    },

    /** All the pegs and trailing stops that its quotas allow. Then each order raises the bid and the trade price. */
    FOLLOWERS {
        @Override
        void send(Trader trader, String symbol) {
            place(trader, QUOTA, () -> buy(trader, symbol).pegged(PegType.BID).limit(PRICE / 2));
            place(trader, QUOTA, () -> trader.order(symbol).sell(1).stop(1).trailingStop(BURST, TrailUnit.TICKS));
            for (int i = 0; i < BURST / 2; i++) {
                trader.order(symbol).sell(1).limit(2L * BURST + i).send();
                buy(trader, symbol).limit(2L * BURST + i).send();
            }
        }
    },

    /** A burst of orders against such an iceberg. Once the allowance is used up, each takes the slices that are free. */
    SLICES {
        @Override
        void send(Trader trader, String symbol) {
            trader.order(symbol).sell(BUNDLE * LOTS).limit(PRICE).display(1).send();
            for (int i = 0; i < BURST; i++) {
                buy(trader, symbol).limit(PRICE).immediateOrCancel().send();
            }
        }
    },

    /** One order fills 100,000 resting orders. */
    SWEEP {
        @Override
        void send(Trader trader, String symbol) {
            place(trader, LOTS, () -> trader.order(symbol).sell(1).limit(PRICE));
            buy(trader, symbol).limit(PRICE).send();
        }
    },

    /** A bundle of mass cancels, each of which could end 10,000 brackets in its first step. */
    CANCELS {
        @Override
        void send(Trader trader, String symbol) {
            place(trader, LOTS / 2, () -> bracket(trader, symbol));
            trader.together(() -> {
                for (int i = 1; i < MessageLimits.MAX_PENDING_MASS_CANCELS; i++) {
                    trader.cancel(trader.cancelWhere());
                }
            });
        }
    },

    /** The most events known for one entry of the log: the orders of {@link #TRIGGERS} meet 200,000 bids of one lot. */
    CASCADE {
        @Override
        void send(Trader trader, String symbol) {
            tradeBelowTriggers(trader, symbol);
            place(
                    trader,
                    2 * LOTS,
                    () -> trader.order(symbol).buy(1).limit(PRICE).selfTrade(SelfTradePrevention.NONE));
            trigger(trader, symbol);
        }
    };

    /** Orders that the trader sends without waiting for a report. */
    static final int BURST = 8_192;

    private static final int QUOTA = 9_000;
    private static final long PRICE = 1_000;
    private static final long LOTS = 100_000;
    private static final int PEG_COUNT = 60;
    private static final int BUNDLE = MessageLimits.MAX_BUNDLE_COUNT;

    /** The book is empty. */
    abstract void send(Trader trader, String symbol);

    private static void place(Trader trader, long count, Supplier<OrderBuilder> order) {
        for (long i = 0; i < count; i++) {
            trader.await(() -> trader.pendingRequests() < BURST / 8);
            order.get().send();
        }
        trader.catchUp();
    }

    private static void tradeBelowTriggers(Trader trader, String symbol) {
        trader.order(symbol).buy(1).limit(PRICE - 1).send();
        sell(trader, symbol).market().send();
    }

    private static void trigger(Trader trader, String symbol) {
        place(trader, QUOTA, () -> sell(trader, symbol).whenAtOrAbove(PRICE).display(1));
        trader.together(() -> {
            for (int i = 0; i < BUNDLE; i++) {
                sell(trader, symbol).market().send();
            }
        });
    }

    private static OrderBuilder bracket(Trader trader, String symbol) {
        return buy(trader, symbol).limit(PRICE).takeProfit(2 * PRICE).stopLoss(PRICE / 2);
    }

    private static OrderBuilder sell(Trader trader, String symbol) {
        return trader.order(symbol).sell(LOTS).selfTrade(SelfTradePrevention.NONE);
    }

    private static OrderBuilder buy(Trader trader, String symbol) {
        return trader.order(symbol).buy(LOTS).selfTrade(SelfTradePrevention.NONE);
    }
}
