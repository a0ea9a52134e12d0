package org.tallystick.terminal.shard;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.tallystick.client.relay.ShardRelay;
import org.tallystick.node.metrics.PrometheusText;

/** A relay at one moment, for the threads that serve its pages. */
record RelayStatus(long timeNs, List<Integer> shards, Map<Integer, String> away, List<ShardRelay.Route> routes) {
    private static final int NANOS_DECIMALS = 9;

    static RelayStatus of(ShardRelay relay, List<Integer> shards) {
        return new RelayStatus(System.nanoTime(), shards, relay.away(), relay.routes());
    }

    /** A sentence for each shard that is away, and each route that is held up. */
    Set<String> troubles() {
        Set<String> all = new LinkedHashSet<>(away.values());
        routes.stream().map(ShardRelay.Route::problem).filter(Objects::nonNull).forEach(all::add);
        return all;
    }

    /** Null while it can move money between any two shards, or the only shard answers. */
    String obstacle() {
        if (routes.stream().anyMatch(ShardRelay.Route::isOpen) || shards.size() == 1 && away.isEmpty()) {
            return null;
        }
        return troubles().isEmpty() ? "it is linking the shards" : String.join(" ", troubles());
    }

    String metrics() {
        PrometheusText text =
                new PrometheusText().family("relay_shard_up", "gauge", "1 while the shard answers the relay.");
        shards.forEach(shard -> text.labelled(away.containsKey(shard) ? 0 : 1, 0, "shard", shard.toString()));
        add(
                text.family("relay_transfers_under_way", "gauge", "Transfers that have neither arrived nor come back."),
                ShardRelay.Route::underWay,
                0);
        add(
                text.family("relay_oldest_transfer_age_seconds", "gauge", "Age of the oldest of them; 0 without any."),
                ShardRelay.Route::oldestAgeNs,
                NANOS_DECIMALS);
        add(
                text.family("relay_route_stuck", "gauge", "1 while no transfer can move, although both shards answer."),
                route -> route.problem() == null ? 0 : 1,
                0);
        add(
                text.family("relay_transfers_total", "counter", "Transfers that this relay has ended."),
                ShardRelay.Route::relayed,
                0);
        return text.toString();
    }

    private void add(PrometheusText text, ToLongFunction<ShardRelay.Route> value, int decimals) {
        routes.forEach(route -> text.labelled(
                value.applyAsLong(route),
                decimals,
                "from_shard",
                Integer.toString(route.fromShard()),
                "to_shard",
                Integer.toString(route.toShard())));
    }
}
