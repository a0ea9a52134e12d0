package org.tallystick.perf.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
import org.tallystick.gateway.door.ApiTokens;
import org.tallystick.gateway.market.Worker;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.perf.mix.ExpiringOrders;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.OpenLoop;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;
import org.tallystick.perf.rig.WallClock;
import org.tallystick.perf.web.Audience;
import org.tallystick.perf.web.GatewayProcess;
import org.tallystick.perf.web.TallyProcess;

/** How long after its entry in the leader's log a trade reaches its trader, a reader of the public feed, and a WebSocket. */
public record FeedBenchmark(ClusterTerms terms, Duration warmUp, Duration steady, String mainClass)
        implements Benchmark {
    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final List<String> FEED_FLAGS = List.of("-Xmx512m", "-XX:+UseSerialGC");

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        Path data = folder.resolve("gateway");
        String token = new ApiTokens(data).create(MarketClient.PARTICIPANT, List.of("view"), "benchmark");
        // Five processes that spin would take the cores from each other.
        try (LocalCluster cluster = LocalCluster.start(terms.config(folder.resolve("cluster"))
                        .threading(Threading.QUIET)
                        .build());
                ExpiringOrders mix = new ExpiringOrders();
                ExchangeClient trader = ExchangeClient.open(ClusterAccess.quiet(cluster), mix)) {
            terms.describe(notes, cluster, Threading.QUIET);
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
        OpenLoop.run(trader, trader.idle, round.lasting(Duration.ZERO, warmUp));
        reader.losses.set(0);
        for (int i = 1; i <= terms.rounds(); i++) {
            listener.onProgress("trading", "rounds", i - 1L, terms.rounds());
            socket.takeTradeAges();
            reader.ages.reset();
            RoundResult result = OpenLoop.run(trader, trader.idle, round);
            notes.round(BenchRun.EXCHANGE, i, result);
            note(notes, "to the order's own report", result.fromLog());
            note(notes, "to a reader of the public feed", reader.ages.getIntervalHistogram());
            note(notes, "to a reader of the WebSocket", socket.takeTradeAges());
            notes.sample();
        }
    }

    private static void note(BenchNotes notes, String name, Histogram times) throws IOException {
        if (times == null || times.getTotalCount() == 0) {
            throw new IOException("nothing came " + name);
        }
        notes.figure(name + ", p50", "ns").add(times.getValueAtPercentile(50));
        notes.figure(name + ", p99", "ns").add(times.getValueAtPercentile(99));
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
