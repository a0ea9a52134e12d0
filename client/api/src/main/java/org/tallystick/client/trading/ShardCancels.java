package org.tallystick.client.trading;

import java.util.SortedMap;

/**
 * What a mass cancel did on several shards, by their numbers.
 *
 * @param done   the counts of each shard that carried it out
 * @param missed why each of the others did not: it rejected the request, or is unavailable. Orders may be live there
 */
public record ShardCancels(SortedMap<Integer, CancelCounts> done, SortedMap<Integer, TradingException> missed) {
    /** Whether no shard has missed it. */
    public boolean isComplete() {
        return missed.isEmpty();
    }

    /** The orders that were cancelled, on all shards. */
    public long cancelled() {
        return done.values().stream().mapToLong(CancelCounts::cancelled).sum();
    }
}
