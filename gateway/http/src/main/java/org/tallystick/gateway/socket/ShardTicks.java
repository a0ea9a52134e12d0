package org.tallystick.gateway.socket;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.archive.table.ExportCheckpoint;

/** The shards in one round over all sockets. Only the hub's thread uses it. */
final class ShardTicks {
    /** The status of a shard that a client receives, at first and on each change. */
    record State(int shard, boolean isServing, long clusterId, long historyMs) {
        ObjectNode addTo(ObjectNode json) {
            return json.put("shard", shard)
                    .put("state", isServing ? "SERVING" : "AWAY")
                    .put("clusterID", clusterId == 0 ? null : ExportCheckpoint.hex(clusterId))
                    .put("history", historyMs);
        }
    }

    final ShardFeeds source;

    /** By rising number. It is another list only after a change. */
    List<State> states = List.of();

    long beats;

    private final SocketLimits limits;
    private final Map<Integer, ShardFeeds.Feed> feeds = new LinkedHashMap<>();
    private final Map<Integer, Tick> ticks = new HashMap<>();
    private final Map<Integer, Long> clusterIds = new HashMap<>();
    private final long startNs = System.nanoTime();

    ShardTicks(ShardFeeds source, SocketLimits limits) {
        this.source = source;
        this.limits = limits;
    }

    /** Checks the shards again, and returns the ticks of those that serve. */
    List<Tick> begin(long nowNs) {
        beats = (nowNs - startNs) / Tick.HEARTBEAT_NS;
        List<Tick> serving = new ArrayList<>();
        List<State> present = new ArrayList<>();
        for (ShardFeeds.Feed feed : source.feeds()) {
            feeds.put(feed.shard(), feed);
            Tick tick = ticks.compute(feed.shard(), (shard, known) -> tickOf(feed, known));
            if (feed.isServing()) {
                serving.add(tick);
            }
            present.add(new State(
                    feed.shard(),
                    feed.isServing(),
                    clusterIds.getOrDefault(feed.shard(), 0L),
                    feed.loss().timeMs()));
        }
        states = present.equals(states) ? states : present;
        return serving;
    }

    private Tick tickOf(ShardFeeds.Feed feed, Tick known) {
        if (feed.market() == null) {
            return null;
        }
        if (known != null && known.market.equals(feed.market())) {
            return known;
        }
        clusterIds.put(feed.shard(), feed.market().clusterId());
        return new Tick(feed.market(), null, feed.loss(), limits, feed.shard());
    }

    /** Null while the gateway has no market of the shard. */
    Tick tick(int shard) {
        return ticks.get(shard);
    }

    ShardFeeds.Feed feed(int shard) {
        return feeds.get(shard);
    }

    Collection<ShardFeeds.Feed> feeds() {
        return feeds.values();
    }

    /** The latest engine time of all. */
    long timeNs() {
        return ticks.values().stream().mapToLong(tick -> tick.timeNs).max().orElse(0);
    }
}
