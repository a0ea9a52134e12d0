package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.tallystick.codecs.types.Side;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.mix.MixSizes;
import org.tallystick.perf.mix.TradedBook;
import org.tallystick.perf.rig.Access;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.SteadyLoad;

/** Time that a single node takes to start, with rising numbers of commands in its log, and of orders in a snapshot. */
public record RecoveryBenchmark(ClusterTerms terms, List<Long> commands, List<Long> orders) implements Benchmark {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final MixChoice MIX = MixChoice.of("equity");

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        notes.messageBytes(MixSizes.of(MIX).messageBytes())
                .remark("times from the launch of the node's process until it takes part")
                .remark("the log is of the mix '" + MIX + "', without a snapshot");
        LocalClusterConfig ofLogs = config(folder.resolve("log"));
        try (LocalCluster cluster = LocalCluster.start(ofLogs)) {
            terms.describe(notes, cluster);
        }
        start("nothing to recover", ofLogs, 0, notes, listener);
        Market market = new Market(MIX.create(), 1);
        for (long count : commands) {
            write(ofLogs, market, count - market.sent, listener);
            start(String.format(Locale.ROOT, "log of %,d commands", count), ofLogs, 0, notes, listener);
        }
        for (long count : orders) {
            LocalClusterConfig ofSnapshot = config(folder.resolve("snapshot-" + count));
            snapshot(ofSnapshot, count, listener);
            start(String.format(Locale.ROOT, "snapshot of %,d orders", count), ofSnapshot, count, notes, listener);
        }
    }

    private LocalClusterConfig config(Path folder) {
        return terms.config(folder)
                .heap("2g")
                .setting(NodeSettings.Key.WARM_UP.text, "off")
                .build();
    }

    private static void write(LocalClusterConfig config, Market market, long commands, Listener listener)
            throws IOException {
        try (ClusterDeployment deployment = new ClusterDeployment(config, Threading.AUTO)) {
            Access access = deployment.enter();
            try (ExchangeClient client = new ExchangeClient(access, market, 1)) {
                SteadyLoad.send(client, access.idle(), commands, listener);
            }
        }
    }

    private static void snapshot(LocalClusterConfig config, long orders, Listener listener) throws IOException {
        try (LocalCluster cluster = LocalCluster.start(config)) {
            try (ExchangeClient client = ExchangeClient.open(cluster, new TradedBook(orders, Side.BUY))) {
                SteadyLoad.send(client, client.idle, orders, listener);
            }
            cluster.snapshot(TIMEOUT);
        }
    }

    /** Starts a node again and again; it must have so many orders then, 0 for any number. */
    private void start(String name, LocalClusterConfig config, long expected, BenchNotes notes, Listener listener)
            throws IOException {
        for (int i = 0; i < terms.rounds(); i++) {
            listener.onProgress("starting, " + name, "starts", i, terms.rounds());
            long beganNs = System.nanoTime();
            try (LocalCluster cluster = LocalCluster.start(config)) {
                notes.figure(name, "ms").add((System.nanoTime() - beganNs) / 1e6);
                long found = NodeReadings.leastOrders(cluster, TIMEOUT);
                if (expected != 0 && found != expected) {
                    throw new IOException(String.format(
                            Locale.ROOT, "started from a snapshot of %,d orders the node has %,d", expected, found));
                }
            }
        }
        notes.sample();
    }
}
