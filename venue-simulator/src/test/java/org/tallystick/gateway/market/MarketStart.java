package org.tallystick.gateway.market;

import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.internal.WholeRecord;
import org.tallystick.client.market.MarketFeed;

/** Reaches the steps of {@link MarketKeeper} that a gateway runs on its threads. */
public final class MarketStart {
    private final MarketKeeper keeper;

    /** Gives an empty market its first state, from the file or from a feed process. */
    public MarketStart(
            MarketState market, SavedMarket file, WholeRecord record, long newestSeq, Supplier<byte[]> feed) {
        keeper = new MarketKeeper(
                market, file, new StreamProbe(new Nowhere(), record, () -> false), news -> {}, failure -> {});
        keeper.restore(() -> newestSeq, feed);
    }

    public void readPast() {
        keeper.readPast();
    }

    public static MarketFeed feedOf(MarketState market) {
        return market.model().state.feed();
    }

    private static final class Nowhere implements ExchangeEndpoint {
        @Override
        public ConnectionConfig connectionConfig(String principal) {
            throw new UnsupportedOperationException("a market only reads");
        }

        @Override
        public EventStreamConfig eventStreamConfig() {
            throw new UnsupportedOperationException("the record has the events");
        }

        @Override
        public IdleStrategy idleStrategy() {
            return NoOpIdleStrategy.INSTANCE;
        }
    }
}
