package org.tallystick.perf.shard;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.access.Shard;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Ending;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Router;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalShards;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.perf.cluster.ClusterTerms;
import org.tallystick.perf.rig.ThisMachine;

/** Two instruments on one shard or on two, and a router that trades them. The router exists only during a round. */
final class ShardedMarket implements AutoCloseable {
    private static final List<String> SYMBOLS = List.of("AAA", "BBB");
    private static final String FIRM = "FIRM";
    private static final long PRICE = 100_00;

    private final Path folder;
    private final List<LocalCluster> clusters;

    /** What a round took. */
    record Cost(long nodesNs, long clientNs, long elapsedNs) {
        long totalNs() {
            return nodesNs + clientNs;
        }
    }

    ShardedMarket(Path folder, int shards, ClusterTerms terms) {
        this.folder = folder;
        clusters =
                LocalShards.prepare(folder, shards, each -> terms.config(each).build());
        try {
            clusters.forEach(LocalCluster::startMissing);
            clusters.forEach(cluster -> cluster.awaitReady(LocalCluster.TIMEOUT));
            define();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private RemoteShards open() {
        return RemoteShards.open(ShardFile.read(folder), way -> way.timeout(LocalCluster.TIMEOUT));
    }

    private void define() {
        try (RemoteShards shards = open()) {
            for (Shard shard : shards.all()) {
                try (MarketSetup setup = MarketSetup.on(shard.exchange()).participant(FIRM, "buys", "sells")) {
                    for (int i = shard.number(); i < SYMBOLS.size(); i += clusters.size()) {
                        setup.instrument(SYMBOLS.get(i));
                    }
                }
            }
        }
    }

    LocalCluster first() {
        return clusters.get(0);
    }

    /** Sends a multiple of four orders, and waits until all are filled. */
    Cost trade(int orders, int inFlight) throws IOException {
        Load load = new Load(orders, inFlight);
        TraderConfig config = TraderConfig.of(SessionConfig.of(FIRM, "bench"));
        try (RemoteShards shards = open();
                Router router = Router.connect(shards.all(), config.timeout(LocalCluster.TIMEOUT), load)) {
            router.await(router::isReady);
            List<Long> nodes = processes();
            long nodesBeforeNs = ThisMachine.processorNs(nodes);
            long clientBeforeNs = ThisMachine.ownProcessorNs();
            long beganNs = System.nanoTime();
            load.run(router);
            return new Cost(
                    ThisMachine.processorNs(nodes) - nodesBeforeNs,
                    ThisMachine.ownProcessorNs() - clientBeforeNs,
                    System.nanoTime() - beganNs);
        }
    }

    /** The share of a core that all nodes take together while no client is connected. */
    double idleShare(Duration length) {
        List<Long> nodes = processes();
        long beforeNs = ThisMachine.processorNs(nodes);
        long beganNs = System.nanoTime();
        LockSupport.parkNanos(length.toNanos());
        return (double) (ThisMachine.processorNs(nodes) - beforeNs) / (System.nanoTime() - beganNs);
    }

    private List<Long> processes() {
        return clusters.stream()
                .flatMap(cluster -> cluster.glance().nodes().stream())
                .map(NodeStatus::pid)
                .toList();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(clusters);
    }

    /**
     * A buy in each instrument, then a sell in each, and so on; a new order goes when an earlier one is filled.
     * Only the CPU time of a {@link Router} is of interest, so the rig's sessions and histograms are not used.
     */
    private static final class Load implements TraderListener {
        private final int orders;
        private final int inFlight;
        private int sent;
        private int filled;
        private String failure;

        Load(int orders, int inFlight) {
            this.orders = orders;
            this.inFlight = inFlight;
        }

        void run(Router router) throws IOException {
            int[] accounts = {router.accountId("buys"), router.accountId("sells")};
            Runnable fill = () -> {
                for (; sent < orders && sent - filled < inFlight && failure == null; sent++) {
                    int side = sent / 2 % 2;
                    OrderBuilder order = router.order(SYMBOLS.get(sent % 2))
                            .account(accounts[side])
                            .limit(PRICE);
                    if ((side == 0 ? order.buy(1) : order.sell(1)).send() < 0) {
                        failure = "an order was not taken; unavailable shards: " + router.shardsAway();
                    }
                }
            };
            while (filled < orders && failure == null) {
                router.together(fill);
                int before = filled;
                router.await(() -> filled > before || failure != null);
            }
            if (failure != null) {
                throw new IOException(failure);
            }
        }

        @Override
        public void onEnded(Dialog order) {
            if (order.ending() == Ending.FILLED) {
                filled++;
            } else {
                failure = "an order was not filled: " + order;
            }
        }
    }
}
