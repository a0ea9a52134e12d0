package org.tallystick.terminal.shard;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.tallystick.client.relay.ShardRelay;
import org.tallystick.metrics.Metrics;

/** A relay at one moment, for the threads that serve its pages. */
record RelayStatus(long timeNs, List<Integer> shards, Map<Integer, String> away, List<ShardRelay.Route> routes) {
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(10);

    static RelayStatus of(ShardRelay relay, List<Integer> shards) {
        return new RelayStatus(System.nanoTime(), shards, relay.away(), relay.routes());
    }

    /** A sentence for each unavailable shard and each stalled route. */
    Set<String> troubles() {
        Set<String> all = new LinkedHashSet<>(away.values());
        routes.stream().map(ShardRelay.Route::problem).filter(Objects::nonNull).forEach(all::add);
        return all;
    }

    /**
     * Null while it can move money between any two shards, or the only shard responds. A restored venue must start
     * before it is reconciled, so a hold does not count.
     */
    String obstacle() {
        if (System.nanoTime() - timeNs > STALE_NS) {
            return "the relay's thread has stalled";
        }
        if (routes.stream().anyMatch(route -> route.isOpen() || route.isHeld())
                || shards.size() == 1 && away.isEmpty()) {
            return null;
        }
        return troubles().isEmpty() ? "it is linking the shards" : String.join(" ", troubles());
    }

    String metrics() {
        Metrics metrics = new Metrics("relay");
        shards.forEach(shard -> metrics.add(
                "shard_up", "1 while the shard answers.", away.containsKey(shard) ? 0 : 1, "shard", shard.toString()));
        add(metrics, "transfers_under_way", "Transfers in flight.", ShardRelay.Route::underWay);
        add(metrics, "oldest_transfer_age_seconds", "Age of the oldest, or 0.", route -> route.oldestAgeNs() / 1e9);
        add(
                metrics,
                "route_stuck",
                "1 while no transfer can move, although both shards answer.",
                route -> route.problem() == null ? 0 : 1);
        add(metrics, "transfers_total", "Transfers that this relay has completed.", ShardRelay.Route::relayed);
        return metrics.text();
    }

    private void add(Metrics metrics, String name, String help, ToDoubleFunction<ShardRelay.Route> value) {
        Function<ShardRelay.Route, List<String>> labels = route ->
                List.of("from_shard", String.valueOf(route.fromShard()), "to_shard", String.valueOf(route.toShard()));
        metrics.addEach(name, help, routes, value, labels);
    }
}
