package org.tallystick.perf.cluster;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.JvmFlags;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.common.Worker;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.perf.mix.ExpiringOrders;
import org.tallystick.perf.mix.Mix;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.ChildProcess;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;
import org.tallystick.perf.rig.WallClock;
import org.tallystick.perf.web.Audience;
import org.tallystick.perf.web.GatewayProcess;

/**
 * How long after its entry in the leader's log a trade reaches its trader, a reader of the public feed, and a WebSocket.
 *
 * @param baseline null for none
 */
public record FeedBenchmark(LoadTerms terms, Baseline baseline) implements Benchmark {
    private static final String OWN_REPORT = "to the order's own report";

    private static final List<String> FEED_FLAGS = List.of("-Xmx512m", "-XX:+UseSerialGC");

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        if (baseline == null) {
            runOwn(folder, notes, listener);
            return;
        }
        listener.onProgress("running the baseline's own benchmark", "", 0, 0);
        double bestNs = runBaseline(folder).spread().min();
        runOwn(folder, notes, listener);
        notes.remark(
                "the baseline, %s, ran first, with its own client; each round is compared with its best",
                baseline.jar());
        notes.figure("baseline: " + OWN_REPORT + ", p50 of its best round", "ns")
                .add(bestNs);
        for (double ownNs : notes.figure(OWN_REPORT + ", p50", "ns").readings()) {
            notes.cost("p50 of the own report to baseline", "ratio").add(ownNs / bestNs);
        }
    }

    /** Much of a report's time is spent in the client, so the other build runs the whole benchmark by itself. */
    private BenchRun.Value runBaseline(Path folder) throws IOException {
        Path out = folder.resolve("baseline");
        List<String> command = new ArrayList<>(List.of(ChildProcess.JAVA));
        command.addAll(JvmFlags.REQUIRED);
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> flag.matches("--add-opens.*|-Xm.*|-XX:(\\+Use.*GC|FreqInlineSize.*)"))
                .forEach(command::add);
        command.addAll(List.of("-jar", baseline.jar().toString()));
        command.addAll(arguments(out));
        ChildProcess.start(command, folder.resolve("baseline.log"))
                .endWithParent()
                .finish("the baseline's 'bench feed'", Duration.ofDays(1));
        return BenchRun.read(out).values().stream()
                .filter(value -> value.name().equals(OWN_REPORT + ", p50"))
                .findFirst()
                .orElseThrow(() -> new IOException("the baseline has not timed the own report"));
    }

    private List<String> arguments(Path out) {
        List<String> arguments = new ArrayList<>(List.of(
                "bench",
                "feed",
                "--out=" + out,
                "--nodes=" + terms.cluster().topology(),
                "--durability=" + terms.cluster().durability().name().toLowerCase(Locale.ROOT),
                "--rate=" + terms.cluster().ratePerSecond(),
                "--rounds=" + terms.cluster().rounds(),
                "--seconds=" + terms.steady().toSeconds(),
                "--warm-up=" + terms.warmUp().toSeconds()));
        if (!terms.cluster().heartbeatTimeout().isEmpty()) {
            arguments.add("--heartbeat=" + terms.cluster().heartbeatTimeout());
        }
        return arguments;
    }

    private void runOwn(Path folder, BenchNotes notes, Listener listener) throws IOException {
        Mix mix = new ExpiringOrders();
        try (Testbed bed = new Testbed(terms.cluster(), folder, mix, 1, notes)) {
            notes.remark(mix.describe());
            notes.remark(
                    "times begin with the order's time in the leader's log, so they include its commit; all readers sleep when idle");
            listener.onProgress("starting the feed and the gateway", "", 0, 0);
            String token = bed.token("view");
            List<String> feed =
                    List.of("feed", "--cluster=" + bed.cluster.folder(), "--folder=" + folder.resolve("feed"));
            bed.own(ChildProcess.start(terms.mainClass(), FEED_FLAGS, feed, folder.resolve("feed.log"))
                    .endWithParent());
            GatewayProcess gateway = bed.own(new GatewayProcess(terms.mainClass(), bed.cluster.folder(), bed.data));
            Audience socket = bed.own(new Audience(gateway.socketAddress(), token, 1));
            FeedReader reader = bed.own(new FeedReader(bed.cluster));
            measure(bed.direct, socket, reader, notes, listener);
            notes.doubt(reader.losses.get() == 0 ? List.of() : List.of("the reader of the feed lost its place"));
        }
    }

    private void measure(ExchangeClient trader, Audience socket, FeedReader reader, BenchNotes notes, Listener listener)
            throws IOException {
        listener.onProgress("warming up", "", 0, 0);
        Round round = terms.round().lasting(Duration.ZERO, terms.steady());
        LoadDriver.atRate(trader, trader.idle, round.lasting(Duration.ZERO, terms.warmUp()));
        reader.losses.set(0);
        for (int i = 1; i <= terms.cluster().rounds(); i++) {
            listener.onProgress("trading", "rounds", i - 1L, terms.cluster().rounds());
            socket.takeTradeAges();
            reader.ages.reset();
            RoundResult result = LoadDriver.atRate(trader, trader.idle, round);
            notes.round(BenchRun.EXCHANGE, i, result);
            double ownNs = note(notes, OWN_REPORT, result.fromLog());
            double feedNs = note(notes, "to a reader of the public feed", reader.ages.getIntervalHistogram());
            double socketNs = note(notes, "to a reader of the WebSocket", socket.takeTradeAges());
            notes.cost("p50 of the public feed to the own report", "ratio").add(feedNs / ownNs);
            notes.cost("p50 of the WebSocket to the own report", "ratio").add(socketNs / ownNs);
            notes.sample();
        }
    }

    /** Returns the median. */
    private static long note(BenchNotes notes, String name, Histogram times) throws IOException {
        if (times == null || times.getTotalCount() == 0) {
            throw new IOException("nothing came " + name);
        }
        notes.times(name, times);
        return times.getValueAtPercentile(50);
    }

    /** Reads the public feed on a thread of its own, and notes the age of each trade. */
    private static final class FeedReader implements MarketListener, AutoCloseable {
        private final Recorder ages = new Recorder(3);
        private final AtomicInteger losses = new AtomicInteger();
        private final WallClock clock = WallClock.now();
        private final MarketFeed feed = new MarketFeed();
        private final RemoteExchange exchange;
        private final Worker worker = new Worker("feed-reader", this::read, failure -> losses.incrementAndGet());

        FeedReader(LocalCluster cluster) {
            exchange = RemoteExchange.at(cluster).open();
            feed.subscribe(this).connect(exchange.publicFeedConfig());
            worker.start();
        }

        private void read() {
            IdleStrategy idle = exchange.idleStrategy();
            while (!worker.isClosed()) {
                idle.idle(feed.poll());
            }
        }

        @Override
        public void onTrade(ReplicaBook book, long tradeId, long price, long quantity, AggressorSide aggressor) {
            ages.recordValue(Math.max(0, clock.epochNs(System.nanoTime()) - feed.timeNs()));
        }

        @Override
        public void onStale() {
            losses.incrementAndGet();
        }

        @Override
        public void close() {
            CloseHelper.closeAll(worker, feed, exchange);
        }
    }
}
