package org.tallystick.gateway.socket;

import java.util.List;
import java.util.function.UnaryOperator;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.market.HistoryLoss;
import org.tallystick.gateway.market.MarketState;

/** The shards of an exchange, as the sockets need them. */
public interface ShardFeeds {
    /**
     * One shard at one moment.
     *
     * @param market  null while the gateway has none of it
     * @param callers gives a caller as this shard knows him, or null
     */
    record Feed(int shard, boolean isServing, MarketState market, HistoryLoss loss, UnaryOperator<Caller> callers) {}

    /** An instrument and its shard. */
    record Listing(int shard, int id, String ticker) {}

    /** {@return all shards, by rising number} */
    List<Feed> feeds();

    /** {@return the number of the shard that a user names; an {@code ApiException} where there is none} */
    int number(String shard);

    /** {@return the one instrument with a ticker or id, on a shard or with null on any; else an {@code ApiException}} */
    Listing listing(String asset, Integer shard);
}
