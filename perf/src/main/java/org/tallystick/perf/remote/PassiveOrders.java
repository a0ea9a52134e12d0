package org.tallystick.perf.remote;

import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.perf.mix.Mix;
import org.tallystick.perf.mix.RestingOrders;

/** The mix {@code orders}, fitted to an existing instrument. All orders are post-only, so none takes liquidity. */
record PassiveOrders(int accountId, Tradable instrument, long bestBidTicks) {
    private static final long DEFAULT_TICKS = 1_000;

    /** Bids stay at or below the reference price and asks above it, where no collar rejects them. */
    static PassiveOrders around(long referencePrice, int accountId, Tradable instrument) {
        long ticks = referencePrice == ExchangeCommands.ABSENT
                ? DEFAULT_TICKS
                : Math.floorDiv(referencePrice, instrument.tickSize());
        return new PassiveOrders(accountId, instrument, ticks);
    }

    String describe() {
        return "post-only orders in " + instrument.symbol() + " on " + prices() + " prices a side; once "
                + RestingOrders.DEPTH + " rest, every second message cancels the oldest";
    }

    private long prices() {
        return bestBidTicks > 0 ? Math.min(RestingOrders.PRICES, bestBidTicks) : RestingOrders.PRICES;
    }

    /** Each session cancels its own orders, because a failover may reorder the messages of different sessions. */
    Mix.Sender sender(ExchangeSession session, int sessions) {
        int depth = RestingOrders.DEPTH / sessions;
        long firstId = OrderBuilder.givenId(session.sessionId(), 1);
        long quantity = -Math.floorDiv(-instrument.minQty(), instrument.lotSize()) * instrument.lotSize();
        return number -> {
            long beyondDepth = number - depth;
            if (beyondDepth > 0 && beyondDepth % 2 != 0) {
                return session.cancel(accountId, firstId + beyondDepth / 2, ExchangeCommands.ABSENT, instrument.id());
            }
            long order = beyondDepth < 0 ? number : depth + beyondDepth / 2;
            boolean isBid = order % 2 == 0;
            long away = order / 2 * RestingOrders.STRIDE % prices();
            return session.newOrder(
                    accountId,
                    firstId + order,
                    instrument.id(),
                    isBid ? Side.BUY : Side.SELL,
                    OrdType.LIMIT,
                    TimeInForce.GTC,
                    (isBid ? bestBidTicks - away : bestBidTicks + 1 + away) * instrument.tickSize(),
                    quantity,
                    ExchangeCommands.POST_ONLY);
        };
    }
}
