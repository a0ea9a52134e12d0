package org.tallystick.client.trading;

import java.util.SortedMap;

/**
 * The result of a mass cancel on several shards. The keys of both maps are shard numbers.
 *
 * @param done   the counts of each shard that carried out the mass cancel
 * @param missed the cause for each shard that rejected the request or is unavailable; orders may still be live there
 */
public record ShardCancels(SortedMap<Integer, CancelCounts> done, SortedMap<Integer, TradingException> missed) {
    /** Returns whether every addressed shard carried out the mass cancel. */
    public boolean isComplete() {
        return missed.isEmpty();
    }

    /** Returns the number of cancelled orders, summed over the shards in {@link #done}. */
    public long cancelled() {
        return done.values().stream().mapToLong(CancelCounts::cancelled).sum();
    }
}
