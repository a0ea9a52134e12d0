package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ListedLedger;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.testing.Polling;
import org.tallystick.testing.Seeded;
import org.tallystick.testing.TestFiles;
import org.tallystick.testing.TestJvm;

/** The example market makers in Java and C++ are killed at random moments while a taker trades against them. */
@Tag("process")
class MakerKillsTest {
    private static final int KILLS = Integer.getInteger("tallystick.maker.crashes", 4);
    private static final int KILLS_PER_LEADER = Math.min(KILLS, 5);
    private static final Path JAVA_SOURCE =
            Path.of("../client/examples/src/main/java/org/tallystick/examples/GatewayMarketMaker.java");

    /** The manual's limit for a hang. A killed program's quotes end sooner, unless the leader dies too. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    /** For a busy machine. A timeout takes longer, so this still shows that a kill is noticed at once. */
    private static final Duration SLACK = Duration.ofSeconds(7);

    private static final String COIN = "COIN";
    private static final BigDecimal DEPOSIT = BigDecimal.valueOf(100_000_000);

    private final Random random = new Random(Seeded.seed(1));
    private final Random orders = new Random(Seeded.seed(2));
    private final List<Maker> makers = new ArrayList<>();
    private final MarketFeed events = new MarketFeed();
    private SellersVenue venue;
    private Trader taker;
    private boolean isTaking = true;
    private long nextOrderNs = System.nanoTime();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private enum Fault {
        KILL,
        HANG,
        KILL_WITHOUT_LEADER
    }

    /** The end of one process. The deadline of its quotes counts from {@code limitFromMs}. */
    private record Death(Fault fault, long timeMs, long limitFromMs) {}

    private record Life(long placedMs, long endedMs) {}

    /** A participant, its instrument of the same name, and the runs of its program. */
    private final class Maker {
        private final String name;
        private final int accountId;
        private final Path state;
        private final Path log;
        private final ProcessBuilder program;

        /** By the time at which the process started. */
        private final NavigableMap<Long, Death> deaths = new TreeMap<>();

        /** By the id of each live order. */
        private final Map<Long, Long> placedMs = new HashMap<>();

        private final List<Life> ended = new ArrayList<>();
        private final Map<Fault, Long> longestMs = new TreeMap<>();
        private Process process;
        private long startMs;
        private long fills;
        private long missedFills;

        Maker(String name, MarketSetup market, Asset usd) {
            this.name = name;
            market.instrument(
                    name, ClearingTerms.spot(market.asset(name + COIN, 0).id(), usd.id(), 130, 270));
            accountId = market.trader(name).accountId("main");
            for (int account : new int[] {accountId, market.trader("TAKER").accountId("main")}) {
                market.treasury().deposit(name + COIN, account, DEPOSIT, Treasury.NO_REFERENCE);
                market.treasury().deposit("USD", account, DEPOSIT, Treasury.NO_REFERENCE);
            }
            state = folder.resolve(name + ".state");
            log = folder.resolve(name + ".log");
            program = program(CppPrograms.newKey(venue.withFeed.exchange(), name, folder))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
        }

        private ProcessBuilder program(Path key) {
            String url = venue.withFeed.gateway().url();
            String trusted = folder.resolve("tls")
                    .resolve(ServerCertificate.DEVELOPMENT_PEM)
                    .toString();
            return name.equals("JAVA")
                    ? TestJvm.bare(
                            List.of(
                                    "-XX:TieredStopAtLevel=1",
                                    "-XX:+UseSerialGC",
                                    "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED"),
                            folder.resolve("classes") + File.pathSeparator + TestJvm.CLASS_PATH,
                            "org.tallystick.examples.GatewayMarketMaker",
                            url,
                            trusted,
                            key.toString(),
                            name,
                            state.toString(),
                            "100.00")
                    : new ProcessBuilder(
                            CppPrograms.EXAMPLE,
                            "--gateway=" + url,
                            "--tls-ca=" + trusted,
                            "--key=" + key,
                            "--symbol=" + name,
                            "--state=" + state,
                            "--price=100.00",
                            "--max-position=1000");
        }

        void start() {
            startMs = System.currentTimeMillis();
            TestFiles.io(this::launch);
        }

        private void launch() throws IOException {
            process = program.start();
        }

        boolean isQuoting() {
            assertTrue(process.isAlive(), () -> name + " has ended: " + read(log));
            return read(log).contains("quoting");
        }

        void signal(String signal) {
            TestFiles.io(() -> new ProcessBuilder("kill", signal, Long.toString(process.pid()))
                    .start()
                    .onExit()
                    .join());
        }

        void kill() {
            assertTrue(process.isAlive(), () -> name + " has ended: " + read(log));
            process.destroyForcibly().onExit().join();
            missedFills += Files.exists(state) ? Math.max(0, fills - stored().get("fills")) : 0;
        }

        Map<String, Long> stored() {
            return read(state)
                    .lines()
                    .map(line -> line.split("="))
                    .filter(pair -> List.of("position", "cash", "fills").contains(pair[0]))
                    .collect(Collectors.toMap(pair -> pair[0], pair -> Long.parseLong(pair[1])));
        }

        void onReport(ExecutionReportDecoder report) {
            long timeMs = TimeUnit.NANOSECONDS.toMillis(report.header().transactTime());
            fills += report.execType() == ExecType.TRADE ? 1 : 0;
            if (report.execType() == ExecType.NEW) {
                placedMs.put(report.orderId(), timeMs);
            } else if (report.execType() != ExecType.REJECTED && report.leavesQty() == 0) {
                ended.add(new Life(placedMs.remove(report.orderId()), timeMs));
            }
        }

        void assertNoQuoteOutlivedItsLimit() {
            for (Life order : ended) {
                Death death = deaths.floorEntry(order.placedMs).getValue();
                longestMs.merge(death.fault, order.endedMs - death.timeMs, Math::max);
                Duration limit = death.fault == Fault.KILL ? SLACK : SILENCE.plus(SLACK);
                assertTrue(
                        order.endedMs - death.limitFromMs <= limit.toMillis(),
                        () -> name + ": a quote ended " + (order.endedMs - death.timeMs) + " ms after " + death);
            }
        }
    }

    @AfterEach
    void stop() {
        makers.stream().filter(maker -> maker.process != null).forEach(maker -> maker.process.destroyForcibly());
        CloseHelper.closeAll(taker, events, venue);
    }

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void shouldCountEachFillOnceAndLeaveNoQuote() throws IOException, InterruptedException {
        setUp();
        for (int kill = 1; kill <= KILLS; kill++) {
            makers.forEach(Maker::start);
            if (kill % KILLS_PER_LEADER == 0) {
                killWithTheLeader(kill % (2 * KILLS_PER_LEADER) == 0);
            } else if (kill % 16 == 1) {
                hang();
            } else {
                killAtRandom(kill % 4 == 2);
            }
        }
        awaitNoQuotes();
        isTaking = false;
        makers.forEach(Maker::start);
        awaitQuoting();
        makers.forEach(maker -> killNow(maker, Fault.KILL));
        awaitNoQuotes();

        ListedLedger ledger = meanwhile(() -> {
            try (MarketSetup market = MarketSetup.on(venue.withFeed.exchange())) {
                return market.treasury().ledger();
            }
        });
        for (Maker maker : makers) {
            maker.assertNoQuoteOutlivedItsLimit();
            System.out.printf(
                    "%s: %d kills, %s, %d fills missed at a kill; quotes outlived their process by at most %s ms%n",
                    maker.name, KILLS, maker.stored(), maker.missedFills, maker.longestMs);
            assertEquals(
                    Map.of(
                            "position", change(ledger, maker, maker.name + COIN),
                            "cash", change(ledger, maker, "USD"),
                            "fills", maker.fills),
                    maker.stored(),
                    maker.name);
            assertTrue(maker.missedFills > 0, maker.name + " never missed a fill");
        }
    }

    private static long change(ListedLedger ledger, Maker maker, String symbol) {
        Asset asset = ledger.asset(symbol);
        return ledger.balance(maker.accountId, asset.id())
                .balance()
                .subtract(DEPOSIT)
                .movePointRight(asset.decimals())
                .longValueExact();
    }

    /** A paused process reads no more fills, although its quotes still trade. */
    private void killAtRandom(boolean mayBeStarting) {
        if (!mayBeStarting) {
            awaitFills();
        }
        for (Maker maker : makers) {
            pass(random.nextInt(mayBeStarting ? 1_000 : 500));
            if (random.nextBoolean()) {
                maker.signal("-STOP");
                pass(random.nextInt(300));
            }
            killNow(maker, Fault.KILL);
        }
        if (random.nextBoolean()) {
            awaitNoQuotes();
        }
    }

    private void killNow(Maker maker, Fault fault) {
        maker.kill();
        long nowMs = System.currentTimeMillis();
        maker.deaths.put(maker.startMs, new Death(fault, nowMs, nowMs));
    }

    /** Each maker misses one fill. The taker then stops, so that only the exchange can end the quotes. */
    private void hang() {
        awaitFills();
        isTaking = false;
        for (Maker maker : makers) {
            pauseWhileQuoting(maker);
            taker.order(maker.name).buy(1).market().send();
        }
        awaitNoQuotes();
        isTaking = true;
        makers.forEach(Maker::kill);
    }

    private void pauseWhileQuoting(Maker maker) {
        do {
            maker.signal("-CONT");
            await("a quote of " + maker.name, () -> maker.placedMs.size() == 2);
            maker.signal("-STOP");
            long nowMs = System.currentTimeMillis();
            maker.deaths.put(maker.startMs, new Death(Fault.HANG, nowMs, nowMs));
            readAllEvents();
        } while (maker.placedMs.size() < 2);
    }

    /** The makers either trade through the election, or die during it. */
    private void killWithTheLeader(boolean diesInElection) {
        awaitFills();
        venue.cluster.kill(meanwhile(() -> venue.cluster.awaitLeader(Seller.PATIENCE)));
        if (diesInElection) {
            makers.forEach(maker -> killNow(maker, Fault.KILL_WITHOUT_LEADER));
        }
        meanwhile(() -> venue.cluster.awaitLeader(Seller.PATIENCE));
        long electedMs = System.currentTimeMillis();
        if (diesInElection) {
            makers.forEach(maker -> maker.deaths.compute(
                    maker.startMs, (start, death) -> new Death(death.fault, death.timeMs, electedMs)));
            awaitNoQuotes();
        } else {
            killAtRandom(false);
        }
        if (KILLS > KILLS_PER_LEADER) {
            meanwhile(() -> {
                venue.cluster.startMissing();
                venue.cluster.awaitReady(Seller.PATIENCE);
                return null;
            });
        }
    }

    private void awaitQuoting() {
        makers.forEach(maker -> await(maker.name + " to quote", maker::isQuoting));
    }

    private void awaitFills() {
        awaitQuoting();
        for (Maker maker : makers) {
            long before = maker.fills;
            await("fills of " + maker.name, () -> maker.isQuoting() && maker.fills > before + 2);
        }
    }

    private void awaitNoQuotes() {
        readAllEvents();
        await("the end of all quotes", () -> makers.stream().allMatch(maker -> maker.placedMs.isEmpty()));
    }

    private void readAllEvents() {
        await("the taker", () -> taker.isReady() && taker.pendingRequests() == 0);
        long eventSeq = meanwhile(() -> CppPrograms.operate(
                        venue.withFeed.exchange(), session -> session.listing().requestPage())
                .first(ListEndDecoder::new)
                .eventSeq());
        await("the events", () -> events.seq() >= eventSeq);
    }

    private void pass(int millis) {
        Polling.within(Duration.ofMillis(millis), () -> false, this::work);
    }

    private <T> T meanwhile(Supplier<T> slow) {
        CompletableFuture<T> result = CompletableFuture.supplyAsync(slow);
        await("the cluster", result::isDone);
        return result.join();
    }

    private void await(String what, BooleanSupplier condition) {
        assertTrue(
                Polling.within(Seller.PATIENCE, condition, this::work),
                () -> "timed out waiting for " + what + " in " + folder);
    }

    /** The taker's pace is near the makers' protection limit, so that the protection sometimes triggers. */
    private void work() {
        if (isTaking && taker.isReady() && taker.pendingRequests() == 0 && System.nanoTime() - nextOrderNs >= 0) {
            nextOrderNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(50);
            for (Maker maker : makers) {
                OrderBuilder order = taker.order(maker.name).market();
                long quantity = 1 + orders.nextInt(4);
                (orders.nextBoolean() ? order.buy(quantity) : order.sell(quantity)).send();
            }
        }
        if (taker.poll() + events.poll() == 0) {
            Polling.pause();
        }
    }

    private void setUp() throws IOException, InterruptedException {
        venue = new SellersVenue(folder, 3, "0", SILENCE);
        String classes = Files.createDirectories(folder.resolve("classes")).toString();
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                TestJvm.CLASS_PATH,
                                "-d",
                                classes,
                                JAVA_SOURCE.toString()));
        try (MarketSetup market = MarketSetup.on(venue.withFeed.exchange())) {
            Asset usd = market.asset("USD", 2);
            makers.add(new Maker("JAVA", market, usd));
            makers.add(new Maker("CPP", market, usd));
        }
        events.dropCopy()
                .subscribeAll((participantId, report) -> makers.stream()
                        .filter(maker -> maker.accountId == report.accountId())
                        .forEach(maker -> maker.onReport(report)));
        events.connect(venue.withFeed.exchange().eventStreamConfig());
        taker = Trader.connect(venue.withFeed.exchange(), TraderConfig.of("TAKER", "taker"));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
