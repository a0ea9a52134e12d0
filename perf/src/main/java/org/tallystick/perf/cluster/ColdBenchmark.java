package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.SteadyLoad;

/**
 * Round trips in the first seconds of new nodes, and of a new leader, against those of the same nodes later. Each round has
 * a new cluster. The client has warmed up on a node of its own, so that only the nodes are cold.
 *
 * @param window how long each of the four measurements takes
 * @param settle how long the load runs between the first seconds and the later ones
 */
public record ColdBenchmark(ClusterTerms terms, Duration window, Duration settle) implements Benchmark {
    private static final long CLIENT_WARM_UP_RATE = 20_000;
    private static final double MS = 1e6;

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        notes.remark("the first %d s against as many after another %d s", window.toSeconds(), settle.toSeconds());
        notes.row("round|after|ms: first p50|later p50|first p99|later p99");
        listener.onProgress("warming up the client", "rounds", 0, terms.rounds());
        warmClient(folder.resolve("client"));
        List<String> doubts = new ArrayList<>();
        for (int round = 1; round <= terms.rounds(); round++) {
            listener.onProgress("starting new nodes", "rounds", round - 1L, terms.rounds());
            doubts.addAll(measure(folder.resolve("cluster-" + round), round, notes));
        }
        notes.doubt(doubts);
    }

    private void warmClient(Path folder) throws IOException {
        try (LocalCluster cluster = LocalCluster.start(terms.config(folder)
                        .nodes(1)
                        .setting(NodeSettings.Key.WARM_UP.text, "off")
                        .build());
                ExchangeClient client = connect(cluster)) {
            new SteadyLoad(client, client.idle, CLIENT_WARM_UP_RATE).run(window.toNanos() / 2);
        }
    }

    private static ExchangeClient connect(LocalCluster cluster) throws IOException {
        return ExchangeClient.open(cluster, MixChoice.of("orders").create());
    }

    private List<String> measure(Path folder, int round, BenchNotes notes) throws IOException {
        long beganNs = System.nanoTime();
        try (LocalCluster cluster = LocalCluster.start(
                        terms.config(folder).setting("snapshotLogLength", "").build());
                ExchangeClient client = connect(cluster)) {
            notes.figure("start, until a session is attached", "ms").add((System.nanoTime() - beganNs) / MS);
            if (round == 1) {
                terms.describe(notes, cluster);
            }
            SteadyLoad load = new SteadyLoad(client, client.idle, terms.ratePerSecond());
            compare(load, "a start", round, notes);
            if (cluster.nodes().size() > 1) {
                killLeader(cluster, load);
                compare(load, "a failover", round, notes);
            }
            load.awaitAnswers(LocalCluster.TIMEOUT.toNanos());
            return load.doubts();
        }
    }

    /** Returns at the new leader's first response. The orders that waited for it count among its first. */
    private static void killLeader(LocalCluster cluster, SteadyLoad load) throws IOException {
        cluster.kill(cluster.awaitLeader(LocalCluster.TIMEOUT));
        load.mark(System.nanoTime());
        while (load.afterMarkNs() == 0) {
            load.step();
            if (load.longestGapNs() > LocalCluster.TIMEOUT.toNanos()) {
                throw new IOException("no order was answered after the leader was killed");
            }
        }
    }

    private void compare(SteadyLoad load, String occasion, int round, BenchNotes notes) throws IOException {
        Histogram first = times(load, window);
        times(load, settle);
        Histogram later = times(load, window);
        if (first.getTotalCount() == 0 || later.getTotalCount() == 0) {
            throw new IOException("no order was answered for " + window.toSeconds() + " s after " + occasion);
        }
        double firstNs = first.getValueAtPercentile(50);
        double laterNs = later.getValueAtPercentile(50);
        notes.figure("first p50 after " + occasion, "ns").add(firstNs);
        notes.figure("later p50 after " + occasion, "ns").add(laterNs);
        notes.cost("first to later p50 after " + occasion, "ratio").add(firstNs / laterNs);
        notes.row(
                "%d|%s|%.2f|%.2f|%,.1f|%,.1f",
                round,
                occasion,
                firstNs / MS,
                laterNs / MS,
                first.getValueAtPercentile(99) / MS,
                later.getValueAtPercentile(99) / MS);
    }

    private static Histogram times(SteadyLoad load, Duration duration) {
        load.takeTimes();
        load.run(duration.toNanos());
        return load.takeTimes();
    }
}
