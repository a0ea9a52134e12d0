package org.tallystick.perf.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.perf.mix.TradedBook;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.RoundResult;
import org.tallystick.perf.rig.Spread;
import org.tallystick.perf.rig.SteadyLoad;

/** Round trips of a client while another one, which hears of each of its orders, reads its reports, and while it does not. */
public record SlowClientBenchmark(ClusterTerms terms, long roundNs) implements Benchmark {
    private static final String READING = BenchRun.EXCHANGE + ", the other client reads";
    private static final String STOPPED = BenchRun.EXCHANGE + ", the other client does not";
    private static final List<String> PERCENTILES = List.of("50", "90", "99", "99.9", "100");
    private static final long WARM_UP_NS = TimeUnit.SECONDS.toNanos(5);

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        notes.remark(
                "two clients, each with a connection and a media driver; every order of the first fills an order of the"
                        + " second, which does not read in every other round");
        List<String> doubts = new ArrayList<>();
        long orders;
        long lost;
        try (LocalCluster cluster = LocalCluster.start(
                        terms.config(folder.resolve("cluster")).build());
                ExchangeClient client = ExchangeClient.open(cluster, new TradedBook(0, Side.BUY));
                MarketClient slow = new MarketClient(cluster)) {
            terms.describe(notes, cluster);
            client.begin(null, 0);
            FilledTrader filled = new FilledTrader(slow);
            slow.attach("slow", filled);
            filled.offer();
            try (AgentRunner reader = new AgentRunner(
                    new SleepingMillisIdleStrategy(), e -> doubts.add("slow client: " + e), null, filled)) {
                AgentRunner.startOnThread(reader);
                orders = trade(client, WARM_UP_NS, doubts).getTotalCount();
                for (int i = 1; i <= terms.rounds(); i++) {
                    listener.onProgress("trading", "rounds", i - 1L, terms.rounds());
                    Histogram reading = trade(client, roundNs, doubts);
                    filled.read(false);
                    Histogram stopped = trade(client, roundNs, doubts);
                    filled.read(true);
                    notes.round(READING, i, RoundResult.ofTimes(terms.ratePerSecond(), roundNs, reading));
                    notes.round(STOPPED, i, RoundResult.ofTimes(terms.ratePerSecond(), roundNs, stopped));
                    long all = orders += reading.getTotalCount() + stopped.getTotalCount();
                    client.connection().await("the slow client has received every trade", () -> filled.trades() == all);
                }
            }
            doubts.addAll(filled.doubts());
            lost = filled.lost();
        }
        RttBenchmark.PERCENTILES.forEach(each -> notes.percentileRatio(STOPPED, READING, each));
        notes.figure("reports that were lost and told as lost", "reports").add(lost);
        ObjectNode details = notes.details().put("orders", orders).put("reports_lost", lost);
        noteTimes(notes, READING, details.putObject("reading"));
        noteTimes(notes, STOPPED, details.putObject("stopped"));
        notes.doubt(doubts);
    }

    /** Every round begins and ends with nothing unanswered: a delay stays in its round. */
    private Histogram trade(ExchangeClient client, long durationNs, List<String> doubts) {
        return SteadyLoad.round(client, client.idle, terms.ratePerSecond(), durationNs, doubts);
    }

    private static void noteTimes(BenchNotes notes, String series, ObjectNode details) {
        for (String percentile : PERCENTILES) {
            double[] timesNs = notes.series().stream()
                    .filter(each -> each.name().equals(series))
                    .mapToDouble(each -> each.percentilesNs().getOrDefault(percentile, 0L))
                    .toArray();
            Spread spread = Spread.of(timesNs);
            boolean isGreatest = percentile.equals("100");
            details.put(
                    isGreatest ? "greatest_ns" : "p" + percentile + "_ns",
                    Math.round(isGreatest ? spread.max() : spread.median()));
        }
    }

    /** Rests one great order that others fill, reads on a thread of its own, or not, and checks the order of its reports. */
    static final class FilledTrader implements SessionListener, Agent {
        private static final long NAME = 1L << 41;
        private static final long QUANTITY = 1_000_000_000_000L;

        private final List<String> doubts = new ArrayList<>();
        private final MarketClient client;
        private long lastReportSeq;
        private volatile long filled;
        private volatile long lost;
        private volatile boolean isReading = true;

        FilledTrader(MarketClient client) {
            this.client = client;
        }

        /** Offers the great order and waits until it rests. */
        void offer() throws IOException {
            ExchangeSession session = client.session();
            client.send(() -> session.newOrder(
                    MarketClient.ACCOUNT,
                    NAME,
                    1,
                    Side.SELL,
                    OrdType.LIMIT,
                    TimeInForce.GTC,
                    TradedBook.PRICE,
                    QUANTITY,
                    0));
            client.awaitAnswers();
        }

        @Override
        public int doWork() {
            return isReading ? client.pollOnly() : 0;
        }

        @Override
        public String roleName() {
            return "slow client";
        }

        void read(boolean does) {
            isReading = does;
        }

        @Override
        public void onExecutionReport(ExecutionReportDecoder report) {
            long reportSeq = report.header().reportSeq();
            if (lastReportSeq != 0 && reportSeq != lastReportSeq + 1) {
                doubts.add("report " + reportSeq + " came after report " + lastReportSeq);
            }
            lastReportSeq = reportSeq;
            if (report.execType() == ExecType.TRADE) {
                filled = report.cumQty();
            }
        }

        @Override
        public void onReportsLost(long fromReportSeq, long nextReportSeq) {
            lost += nextReportSeq - fromReportSeq;
            lastReportSeq = nextReportSeq - 1;
        }

        @Override
        public void onRefused(RejectReason reason) {
            doubts.add("the slow session was rejected: " + reason);
        }

        @Override
        public void onTerminated(TerminationReason reason) {
            doubts.add("the slow session has ended: " + reason);
        }

        /** Trades so far, as the last report says. */
        long trades() {
            return filled / TradedBook.QUANTITY;
        }

        /** Reports that the exchange did not hold any more, and said so. */
        long lost() {
            return lost;
        }

        List<String> doubts() {
            return List.copyOf(doubts.subList(0, Math.min(10, doubts.size())));
        }
    }
}
