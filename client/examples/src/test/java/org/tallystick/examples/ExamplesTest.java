package org.tallystick.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.Side;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.testing.Seeded;

/** The examples on three node processes, whose leader is killed again and again. */
@Tag("process")
class ExamplesTest {
    private static final int KILLS = Integer.getInteger("tallystick.maker.kills", 1);
    private static final int FILLS_PER_LEADER = 100;

    private final AtomicLong takerFills = new AtomicLong();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile boolean isTakerDone;
    private volatile boolean isMakerDone;

    @TempDir
    private Path folder;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldCountWhatTheEventStreamCountsThroughLeaderKills() throws Exception {
        try (LocalCluster cluster = LocalCluster.start(LocalClusterConfig.builder(folder)
                        .durability(Durability.MEMORY)
                        .setting("heartbeatTimeout", "1s")
                        .jvmFlag("-XX:TieredStopAtLevel=1")
                        .build());
                RemoteExchange exchange = RemoteExchange.at(cluster).open()) {
            cluster.awaitReady(LocalCluster.TIMEOUT);
            assertEquals(
                    "OwnCount[orders=0, fills=0, ends=0, position=0]",
                    run(MarketMaker::main, "0").get(2));
            assertEquals(List.of("nobody sells ABC now"), run(Taker::main, "1"));

            assertLinesMatch(
                    List.of(
                            "100 at 10.00 need a margin of 100.00 and a fee of 0.50",
                            "100 ABC-PERP: unrealised 20.00, liquidation price 8.42",
                            "closed 100",
                            "DEPOSIT 200.00, cash 200.00",
                            ">> fee and gain >>",
                            "FEE -0.51, cash 218.99"),
                    run(MarginTrader::main));

            MarketMaker.OwnCount own = quoteThroughKills(cluster, exchange);

            MarketMaker.OwnCount stream = countEvents(exchange);
            System.out.println(KILLS + " leader kills\nmarket maker: " + own + "\nevent stream: " + stream);
            assertEquals(stream, own);
            assertEquals(own.orders(), own.ends());
            assertEquals(
                    own.fills(),
                    run(DropCopyReader::main, "MAKER", "0").stream()
                            .filter(line -> line.matches("\\d+ .*quotes \\d+ TRADE (BUY|SELL) \\d+ ABC at [\\d.]+"))
                            .count());
        }
    }

    private MarketMaker.OwnCount quoteThroughKills(LocalCluster cluster, RemoteExchange exchange) throws Exception {
        Future<MarketMaker.OwnCount> count = threads.submit(() -> {
            try (MarketMaker maker = new MarketMaker(exchange)) {
                return maker.quoteUntil(() -> isMakerDone);
            }
        });
        try {
            Future<?> taking = threads.submit(() -> take(exchange));
            awaitFills(exchange);
            for (int kill = 0; kill < KILLS; kill++) {
                cluster.kill(cluster.awaitLeader(LocalCluster.TIMEOUT));
                awaitFills(exchange);
                cluster.startMissing();
                cluster.awaitReady(LocalCluster.TIMEOUT);
            }
            isTakerDone = true;
            taking.get();
            assertTrue(
                    run(Taker::main, "20").stream().anyMatch(line -> line.matches("bought \\d+ at [\\d.]+, sold .*")));
        } finally {
            isTakerDone = true;
            isMakerDone = true;
            threads.shutdown();
            assertTrue(threads.awaitTermination(1, TimeUnit.MINUTES));
        }
        return count.get();
    }

    /** Keeps orders under way, so that each kill meets some. */
    private void take(RemoteExchange exchange) {
        Random random = new Random(Seeded.seed(1));
        TraderListener counter = new TraderListener() {
            @Override
            public void onFill(Dialog order, long price, long quantity) {
                takerFills.incrementAndGet();
            }
        };
        try (Trader trader = Trader.connect(exchange, TraderConfig.of("TAKER", "load"), counter)) {
            while (!isTakerDone) {
                if (trader.pendingRequests() < 3) {
                    OrderBuilder order = trader.order("ABC").market();
                    long quantity = 1 + random.nextInt(80);
                    (random.nextBoolean() ? order.buy(quantity) : order.sell(quantity)).send();
                }
                trader.idle(trader.poll());
            }
        }
    }

    private void awaitFills(RemoteExchange exchange) {
        long wanted = takerFills.get() + FILLS_PER_LEADER;
        long deadlineNs = System.nanoTime() + LocalCluster.TIMEOUT.toNanos();
        for (IdleStrategy idle = exchange.idleStrategy(); takerFills.get() < wanted; idle.idle()) {
            assertTrue(System.nanoTime() - deadlineNs < 0, "the market maker does not quote");
        }
    }

    private static MarketMaker.OwnCount countEvents(RemoteExchange exchange) {
        try (MarketSetup market = MarketSetup.on(exchange)) {
            market.instrument("END");
        }
        long[] sums = new long[4];
        try (MarketFeed feed = new MarketFeed().connect(exchange.eventStreamConfig())) {
            feed.dropCopy().subscribe("MAKER", (participantId, report) -> {
                sums[0] += report.execType() == ExecType.NEW ? 1 : 0;
                sums[2] += report.execType() != ExecType.REJECTED && report.leavesQty() == 0 ? 1 : 0;
                if (report.execType() == ExecType.TRADE) {
                    sums[1]++;
                    sums[3] += report.side() == Side.BUY ? report.lastQty() : -report.lastQty();
                }
            });
            assertTrue(feed.pollUntil(() -> feed.book("END") != null, LocalCluster.TIMEOUT));
        }
        return new MarketMaker.OwnCount(sums[0], sums[1], sums[2], sums[3]);
    }

    /** What an example prints. */
    private List<String> run(Consumer<String[]> main, String... arguments) {
        PrintStream out = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            main.accept(Stream.concat(Stream.of(folder.toString()), Stream.of(arguments))
                    .toArray(String[]::new));
        } finally {
            System.setOut(out);
        }
        return printed.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.contains("leads now"))
                .toList();
    }
}
