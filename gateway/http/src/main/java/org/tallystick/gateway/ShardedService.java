package org.tallystick.gateway;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.tallystick.client.access.Shard;
import org.tallystick.gateway.door.Allowances;
import org.tallystick.gateway.door.Sites;
import org.tallystick.gateway.shard.ShardRoutes;
import org.tallystick.metrics.Metrics;

/** All that a gateway makes of an exchange of shards: a {@link ShardKeeper} for each, and the routes over them. */
final class ShardedService implements AutoCloseable {
    final ShardRoutes routes;

    private final List<ShardKeeper> keepers = new ArrayList<>();

    /** Starts to reach all shards. {@code onFailure} receives any failure that ends the whole gateway. */
    ShardedService(
            GatewayConfig config,
            Sites sites,
            Allowances allowances,
            List<Shard> shards,
            Function<Shard, GatewayConfig.Builder> configs,
            Consumer<RuntimeException> onFailure)
            throws IOException {
        for (Shard shard :
                shards.stream().sorted(Comparator.comparingInt(Shard::number)).toList()) {
            keepers.add(new ShardKeeper(shard, config));
        }
        routes = new ShardRoutes(
                config, sites, keepers.stream().map(keeper -> keeper.slot).toList(), onFailure);
        ShardKeeper.Shared shared = new ShardKeeper.Shared(configs, sites, allowances, routes);
        keepers.forEach(keeper -> keeper.start(shared, onFailure));
    }

    /**
     * Waits until each shard serves or is known to be unavailable. If all reject the gateway, waiting would not help.
     */
    void awaitFirstTries(CompletableFuture<Void> ended) {
        CompletableFuture.anyOf(
                        ended,
                        CompletableFuture.allOf(
                                keepers.stream().map(keeper -> keeper.firstTry).toArray(CompletableFuture<?>[]::new)))
                .join();
        if (keepers.stream().allMatch(keeper -> keeper.firstTry.getNow(null) != null)) {
            throw keepers.get(0).firstTry.join();
        }
    }

    Stream<MarketService> services() {
        return keepers.stream().map(ShardKeeper::service).filter(Objects::nonNull);
    }

    void addTo(Metrics metrics) {
        keepers.forEach(keeper -> keeper.addTo(metrics));
    }

    @Override
    public void close() {
        try (routes) {
            keepers.forEach(ShardKeeper::stop);
        } finally {
            CloseHelper.closeAll(keepers);
        }
    }
}
