package org.tallystick.perf.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.types.Side;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.SnapshotTaken;
import org.tallystick.perf.mix.TradedBook;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.SteadyLoad;

/** Pause of a market with so many resting orders during snapshots, and the time that they add to a start. */
public record SnapshotBenchmark(ClusterTerms terms, long orders) implements Benchmark {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final long CALM_NS = TimeUnit.SECONDS.toNanos(3);
    private static final double MS = 1e6;

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        notes.remark("%,d resting orders", orders);
        notes.remark(
                "the pause is what a snapshot added to the longest wait for an acknowledgement; the restore, what it"
                        + " added to a start, from the launch of the processes until all take part");
        LocalClusterConfig config = terms.config(folder.resolve("cluster"))
                .heap("2g")
                .setting(NodeSettings.Key.WARM_UP.text, "off")
                .build();
        LocalCluster.start(config).close();
        long[] emptyNs = new long[terms.rounds()];
        for (int i = 0; i < emptyNs.length; i++) {
            listener.onProgress("starting without orders", "starts", i, emptyNs.length);
            long beganNs = System.nanoTime();
            LocalCluster cluster = LocalCluster.start(config);
            emptyNs[i] = System.nanoTime() - beganNs;
            notes.figure("start without orders", "ms").add(emptyNs[i] / MS);
            cluster.close();
        }
        List<String> doubts = new ArrayList<>();
        takeAll(config, notes, listener, doubts);
        restartAll(config, emptyNs, notes, listener, doubts);
        notes.doubt(doubts);
    }

    private void note(BenchNotes notes, String figure, long timeNs) {
        notes.figure(of(figure), "ms").add(timeNs / MS);
    }

    private String of(String figure) {
        return String.format(Locale.ROOT, "%s, %,d orders", figure, orders);
    }

    private void takeAll(LocalClusterConfig config, BenchNotes notes, Listener listener, List<String> doubts)
            throws IOException {
        try (LocalCluster cluster = LocalCluster.start(config)) {
            terms.describe(notes, cluster);
            try (ExchangeClient client = ExchangeClient.open(cluster, new TradedBook(orders, Side.BUY, Side.SELL))) {
                SteadyLoad.send(client, client.idle, orders, listener);
                SteadyLoad load = new SteadyLoad(client, client.idle, terms.ratePerSecond());
                load.run(CALM_NS);
                for (int i = 1; i <= terms.rounds(); i++) {
                    listener.onProgress("taking snapshots", "snapshots", i - 1L, terms.rounds());
                    take(
                            cluster,
                            load,
                            notes,
                            notes.details().withObjectProperty("snapshots").putObject(Integer.toString(i)),
                            doubts);
                }
                load.awaitAnswers(TIMEOUT.toNanos());
                doubts.addAll(load.doubts());
            }
            cluster.snapshot(TIMEOUT);
            long bytes = NodeReadings.greatest(cluster, NodeCounter.SNAPSHOT_BYTES);
            long idleNs = NodeReadings.greatest(cluster, NodeCounter.SNAPSHOT_DURATION);
            note(notes, "engine held up without load", idleNs);
            notes.figure(of("size"), "bytes").add(bytes);
            notes.figure(of("size of an order"), "bytes").add((double) bytes / orders);
            notes.details().put("bytes", bytes).put("idle_held_up_ns", idleNs);
        }
    }

    private void take(LocalCluster cluster, SteadyLoad load, BenchNotes notes, ObjectNode details, List<String> doubts)
            throws IOException {
        load.forgetGap();
        load.run(CALM_NS);
        long calmGapNs = load.longestGapNs();
        long term = NodeReadings.term(cluster);
        load.forgetGap();
        Aside<SnapshotTaken> taking = Aside.begin("the snapshot", () -> cluster.snapshot(TIMEOUT));
        while (!taking.isDone()) {
            load.step();
        }
        load.run(CALM_NS / 3);
        long gapNs = load.longestGapNs();
        long pauseNs = Math.max(0, gapNs - calmGapNs);
        long heldUpNs = NodeReadings.greatest(cluster, NodeCounter.SNAPSHOT_DURATION);
        long takenNs = taking.get().duration().toNanos();
        long elections = NodeReadings.term(cluster) - term;
        if (elections > 0) {
            doubts.add(elections + " elections while a snapshot was taken");
        }
        note(notes, "pause", pauseNs);
        note(notes, "taken", takenNs);
        note(notes, "engine held up", heldUpNs);
        details.put("calm_gap_ns", calmGapNs)
                .put("gap_ns", gapNs)
                .put("pause_ns", pauseNs)
                .put("held_up_ns", heldUpNs)
                .put("taken_ns", takenNs)
                .put("terms", elections);
    }

    private void restartAll(
            LocalClusterConfig config, long[] emptyNs, BenchNotes notes, Listener listener, List<String> doubts)
            throws IOException {
        double emptyMs = notes.figure("start without orders", "ms").spread().median();
        for (int i = 0; i < terms.rounds(); i++) {
            listener.onProgress("starting from the snapshot", "starts", i, terms.rounds());
            long beganNs = System.nanoTime();
            try (LocalCluster cluster = LocalCluster.start(config)) {
                long readyNs = System.nanoTime() - beganNs;
                long loadNs = NodeReadings.greatest(cluster, NodeCounter.SNAPSHOT_LOAD_DURATION);
                notes.figure(of("restore"), "ms").add(readyNs / MS - emptyMs);
                note(notes, "start", readyNs);
                note(notes, "snapshot read", loadNs);
                notes.details()
                        .withObjectProperty("starts")
                        .putObject(Integer.toString(i + 1))
                        .put("ready_ns", readyNs)
                        .put("load_ns", loadNs)
                        .put("empty_ready_ns", emptyNs[i]);
                long least = NodeReadings.leastOrders(cluster, TIMEOUT);
                if (least < orders) {
                    doubts.add("after start " + (i + 1) + " a node has " + least + " orders");
                }
            }
        }
        double restoreMs = notes.figure(of("restore"), "ms").spread().median();
        notes.details().put("restore_ns", Math.round(restoreMs * MS));
    }
}
