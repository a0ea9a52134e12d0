package org.tallystick.perf.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.storage.RecordsComparison;
import org.tallystick.perf.mix.TradedBook;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.SteadyLoad;

/** Time from the kill of a leader under a steady load until orders are acknowledged again. */
public record FailoverBenchmark(ClusterTerms terms) implements Benchmark {
    /** Answers are counted in steps, from before a kill until after it. */
    private static final int BEFORE_MS = 1_000;

    private static final int AFTER_MS = 3_000;
    private static final int STEP_MS = 10;
    private static final double MS = 1e6;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long CALM_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long STEADY_GAP_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int STEADY_ATTEMPTS = 60;

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        notes.remark("the leader is killed (kill -9) after a second without a pause of 200 ms");
        notes.row("kill|node|elections|ms: leader|told|answer|silence|back");
        List<String> doubts;
        LocalCluster cluster =
                LocalCluster.start(terms.config(folder.resolve("cluster")).build());
        try (ExchangeClient client = ExchangeClient.open(cluster, new TradedBook(0, Side.BUY, Side.SELL))) {
            terms.describe(notes, cluster);
            long firstTerm = NodeReadings.term(cluster);
            SteadyLoad load = new SteadyLoad(client, client.idle, terms.ratePerSecond());
            load.run(CALM_NS);
            Histogram calm = load.takeTimes();
            long elections = 0;
            for (int i = 1; i <= terms.rounds(); i++) {
                listener.onProgress("killing the leader", "kills", i - 1L, terms.rounds());
                elections += new Kill(cluster, client.connection(), load, terms.ratePerSecond(), notes).run(i);
                load.takeTimes();
                load.run(CALM_NS);
                calm.add(load.takeTimes());
            }
            load.awaitAnswers(TIMEOUT.toNanos());
            long otherElections = NodeReadings.term(cluster) - firstTerm - elections;
            notes.figure("elections that no kill caused", "elections").add(otherElections);
            notes.details().put("other_elections", otherElections);
            noteSummary(notes, calm, load.answered());
            doubts = load.doubts();
        } finally {
            cluster.close();
        }
        doubts.addAll(RecordsComparison.compare(
                        cluster.nodes().stream().map(LocalNode::folder).toList())
                .doubts());
        notes.doubt(doubts);
    }

    private static void noteSummary(BenchNotes notes, Histogram calm, long orders) {
        notes.times("round trips between the kills", calm);
        notes.details()
                .put("orders", orders)
                .put("answer_median_ns", medianNs(notes, Kill.ANSWER))
                .put("silence_median_ns", medianNs(notes, Kill.SILENCE))
                .put("calm_p50_ns", calm.getValueAtPercentile(50))
                .put("calm_p99_ns", calm.getValueAtPercentile(99));
    }

    private static long medianNs(BenchNotes notes, String figure) {
        return Math.round(notes.figure(figure, "ms").spread().median() * MS);
    }

    /** One kill and the return of the node. */
    private record Kill(
            LocalCluster cluster, MarketClient client, SteadyLoad load, long ratePerSecond, BenchNotes notes) {
        private static final String ANSWER = "first answer after the kill";
        private static final String SILENCE = "silence";

        /** Returns the elections that it took, one where nothing else disturbed the cluster. */
        long run(int number) throws IOException {
            awaitSteady();
            int leader = cluster.awaitLeader(TIMEOUT);
            NodeStatus before = cluster.glance().nodes().get(leader);
            ProcessHandle process = ProcessHandle.of(before.pid())
                    .orElseThrow(() -> new IOException("node " + leader + " ended before it was killed"));
            load.forgetGap();
            client.forgetLeader();
            long killNs = System.nanoTime();
            process.destroyForcibly();
            // Due before the process was dead, an order may still have been acknowledged.
            load.mark(System.nanoTime());
            Aside<Long> electing = Aside.begin("the election", () -> {
                cluster.kill(leader);
                cluster.awaitLeader(TIMEOUT);
                return System.nanoTime();
            });
            awaitWhileTrading(() -> electing.isDone() && load.afterMarkNs() != 0, "an order is acknowledged again");
            long silenceNs = load.longestGapNs();
            long elections = NodeReadings.term(cluster) - before.term();
            Aside<Long> starting = Aside.begin("the restart", () -> {
                cluster.start(List.of(leader));
                cluster.awaitReady(TIMEOUT);
                return System.nanoTime();
            });
            awaitWhileTrading(starting::isDone, "the killed node is back");
            long countedNs = killNs + TimeUnit.MILLISECONDS.toNanos(AFTER_MS);
            awaitWhileTrading(() -> System.nanoTime() - countedNs > 0, "the time after the kill is over");
            noteAnswers(number, killNs);
            ObjectNode kill = notes.details().withObjectProperty("runs").putObject(Integer.toString(number));
            kill.put("node", leader).put("terms", elections);
            double answerMs = note(kill, ANSWER, "answer_ns", load.afterMarkNs() - killNs);
            double leaderMs = note(kill, "another node leads", "leader_ns", electing.get() - killNs);
            long toldNs = client.newLeaderNs() == 0 ? -1 : client.newLeaderNs() - killNs;
            double toldMs = note(kill, "the client is told", "told_ns", toldNs);
            double silenceMs = note(kill, SILENCE, "silence_ns", silenceNs);
            double backMs = note(kill, "the killed node is back", "back_ns", starting.get() - killNs);
            notes.row(
                    "%d|%d|%d|%,.0f|%,.0f|%,.0f|%,.0f|%,.0f",
                    number, leader, elections, leaderMs, toldMs, answerMs, silenceMs, backMs);
            return elections;
        }

        /** A negative time is not known. */
        private double note(ObjectNode kill, String figure, String key, long timeNs) {
            kill.put(key, timeNs);
            double ms = timeNs < 0 ? Double.NaN : timeNs / MS;
            notes.figure(figure, "ms").add(ms);
            return ms;
        }

        private void noteAnswers(int number, long killNs) throws IOException {
            int[] answered = new int[(BEFORE_MS + AFTER_MS) / STEP_MS];
            long beginNs = killNs - TimeUnit.MILLISECONDS.toNanos(BEFORE_MS);
            load.answersNs().forEachLong(answerNs -> {
                long step = (answerNs - beginNs) / TimeUnit.MILLISECONDS.toNanos(STEP_MS);
                if (answerNs >= beginNs && step < answered.length) {
                    answered[(int) step]++;
                }
            });
            StringBuilder csv = new StringBuilder("ms_from_kill,answered,silence\n");
            int silenceMs = 0;
            for (int i = 0; i < answered.length; i++) {
                silenceMs = answered[i] > 0 ? 0 : silenceMs + STEP_MS;
                csv.append(i * STEP_MS - BEFORE_MS)
                        .append(',')
                        .append(answered[i])
                        .append(',')
                        .append(silenceMs)
                        .append('\n');
            }
            double seconds = (BEFORE_MS + AFTER_MS) / 1e3;
            long count = Arrays.stream(answered).sum();
            notes.round(number, ratePerSecond, count, seconds, "kill-" + number + ".csv", csv.toString());
        }

        /** What an earlier disturbance still costs is no part of the next failover. */
        private void awaitSteady() throws IOException {
            for (int i = 0; i < STEADY_ATTEMPTS; i++) {
                load.forgetGap();
                load.run(TimeUnit.SECONDS.toNanos(1));
                if (load.longestGapNs() < STEADY_GAP_NS) {
                    return;
                }
            }
            throw new IOException("for " + STEADY_ATTEMPTS + " s there was no second without a pause of "
                    + TimeUnit.NANOSECONDS.toMillis(STEADY_GAP_NS) + " ms: the machine is too busy");
        }

        private void awaitWhileTrading(BooleanSupplier condition, String what) throws IOException {
            long beganNs = System.nanoTime();
            while (!condition.getAsBoolean()) {
                load.step();
                if (System.nanoTime() - beganNs > 2 * TIMEOUT.toNanos()) {
                    throw new IOException("timed out waiting until " + what);
                }
            }
        }
    }
}
