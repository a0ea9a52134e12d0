package org.tallystick.perf.cluster;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Files;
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
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.common.Worker;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.perf.mix.ExpiringOrders;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;
import org.tallystick.perf.rig.WallClock;
import org.tallystick.perf.web.Audience;
import org.tallystick.perf.web.GatewayProcess;
import org.tallystick.perf.web.TallyProcess;

/**
 * How long after its entry in the leader's log a trade reaches its trader, a reader of the public feed, and a WebSocket.
 *
 * @param baseline null for none
 */
public record FeedBenchmark(ClusterTerms terms, Duration warmUp, Duration steady, String mainClass, Baseline baseline)
        implements Benchmark {
    private static final String OWN_REPORT = "to the order's own report";
    private static final Duration GRACE = Duration.ofSeconds(30);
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
        Path log = folder.resolve("baseline.log");
        List<String> flags = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> flag.matches("--add-opens.*|-Xm.*|-XX:(\\+Use.*GC|FreqInlineSize.*)"))
                .toList();
        Process process =
                TallyProcess.ofJar(baseline.jar(), flags, arguments(out), log).start();
        Thread hook = new Thread(process::destroy, "end of the baseline");
        Runtime.getRuntime().addShutdownHook(hook);
        int exitCode = process.onExit().join().exitValue();
        Runtime.getRuntime().removeShutdownHook(hook);
        if (exitCode != 0) {
            throw new IOException("the baseline's 'bench feed' failed: " + Files.readString(log));
        }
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
                "--nodes=" + terms.topology(),
                "--durability=" + terms.durability().name().toLowerCase(Locale.ROOT),
                "--rate=" + terms.ratePerSecond(),
                "--rounds=" + terms.rounds(),
                "--seconds=" + steady.toSeconds(),
                "--warm-up=" + warmUp.toSeconds()));
        if (!terms.heartbeatTimeout().isEmpty()) {
            arguments.add("--heartbeat=" + terms.heartbeatTimeout());
        }
        return arguments;
    }

    private void runOwn(Path folder, BenchNotes notes, Listener listener) throws IOException {
        Path data = folder.resolve("gateway");
        String token = new TokenStore(data).create(MarketClient.PARTICIPANT, List.of("view"), "benchmark");
        // Five processes that spin would take the cores from each other.
        try (LocalCluster cluster = LocalCluster.start(
                        terms.config(folder.resolve("cluster")).build());
                ExpiringOrders mix = new ExpiringOrders();
                ExchangeClient trader = ExchangeClient.open(ClusterAccess.quiet(cluster), mix)) {
            terms.describe(notes, cluster);
            notes.remark(mix.describe());
            notes.remark(
                    "times begin with the order's time in the leader's log, so they include its commit; all readers sleep when idle");
            trader.begin(null, 0);
            listener.onProgress("starting the feed and the gateway", "", 0, 0);
            Process feed = TallyProcess.of(
                            mainClass,
                            FEED_FLAGS,
                            List.of("feed", "--cluster=" + cluster.folder(), "--folder=" + folder.resolve("feed")),
                            folder.resolve("feed.log"))
                    .start();
            Thread hook = new Thread(feed::destroy, "end of the feed");
            Runtime.getRuntime().addShutdownHook(hook);
            try (GatewayProcess gateway = new GatewayProcess(mainClass, cluster.folder(), data);
                    Audience socket = new Audience(
                            new InetSocketAddress(
                                    gateway.address().getHost(),
                                    gateway.address().getPort()),
                            token,
                            1);
                    FeedReader reader = new FeedReader(cluster)) {
                measure(trader, socket, reader, notes, listener);
                notes.doubt(reader.losses.get() == 0 ? List.of() : List.of("the reader of the feed lost its place"));
            } finally {
                feed.destroyForcibly().onExit().join();
                Runtime.getRuntime().removeShutdownHook(hook);
            }
        }
    }

    private void measure(ExchangeClient trader, Audience socket, FeedReader reader, BenchNotes notes, Listener listener)
            throws IOException {
        listener.onProgress("warming up", "", 0, 0);
        Round round = new Round(terms.ratePerSecond(), Duration.ZERO, steady, GRACE, 1);
        LoadDriver.atRate(trader, trader.idle, round.lasting(Duration.ZERO, warmUp));
        reader.losses.set(0);
        for (int i = 1; i <= terms.rounds(); i++) {
            listener.onProgress("trading", "rounds", i - 1L, terms.rounds());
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
        notes.figure(name + ", p50", "ns").add(times.getValueAtPercentile(50));
        notes.figure(name + ", p99", "ns").add(times.getValueAtPercentile(99));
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
