package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestFiles;
import org.tallystick.testing.TestJvm;

/** A C++ and a Java client trade with each other over TLS, while their gateway and the leader are killed in turn. */
@Tag("process")
class BinaryKillsTest {

    /** Neither client runs further ahead, so that the other's fills fit its ring while it is disconnected. */
    private static final int STEP = 250;

    private static final int BURST = 100;
    private static final Duration CANCEL_WINDOW = Duration.ofSeconds(20);
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Map<Integer, Process> gateways = new HashMap<>();
    private final JavaClient bob = new JavaClient();
    private final MarketFeed events = new MarketFeed();
    private final List<String> ofAlice = new ArrayList<>();
    private final List<String> ofBob = new ArrayList<>();
    private LocalCluster cluster;
    private RemoteExchange admin;
    private Process alice;
    private int total;
    private int sent;
    private int disconnectCancels;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private static final class JavaClient implements SessionListener {
        private final List<String> reports = new ArrayList<>();
        private final MarketFeed feed = new MarketFeed();
        private RemoteExchange exchange;
        private ExchangeConnection connection;
        private ExchangeSession session;
        private int accountId;
        private int instrumentId;
        private int orders;
        private int reconnections;

        @Override
        public void onExecutionReport(ExecutionReportDecoder report) {
            reports.add(lineOf(report));
        }

        @Override
        public void onReattached(ExchangeSession attached) {
            reconnections++;
        }

        boolean sendUpTo(int last) {
            for (; orders < last; orders++) {
                OrderBuilder order =
                        session.order(instrumentId).account(accountId).id(orders + 1L);
                if (orders % 2 == 0) {
                    order.sell(1 + orders % 3).limit(10_008 - orders % 13);
                } else {
                    order.buy(1 + orders % 3).limit(9_992 + orders % 11);
                }
                if (order.send() < 0) {
                    return false;
                }
            }
            return true;
        }

        void work() {
            if (connection.poll() + feed.poll() == 0) {
                Polling.pause();
            }
        }
    }

    @AfterEach
    void stop() {
        gateways.values().forEach(BinaryKillsTest::kill);
        if (alice != null) {
            kill(alice);
        }
        CloseHelper.closeAll(bob.feed, bob.connection, bob.exchange, events, admin, cluster);
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldLoseAndRepeatNothing() throws IOException, InterruptedException {
        run(1_500, 1);
    }

    @Test
    @Tag("campaign")
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void shouldLoseAndRepeatNothingThroughManyKills() throws IOException, InterruptedException {
        run(Integer.getInteger("tallystick.orders", 100_000), Integer.getInteger("tallystick.binary.kills", 10));
    }

    private void run(int orders, int killsOfEach) throws IOException, InterruptedException {
        total = orders;
        CppPrograms.build();
        start();
        for (int kill = 1; kill <= 2 * killsOfEach; kill++) {
            tradeAndKill(kill * (total / (2 * killsOfEach + 1)), kill % 2 == 0);
        }
        tradeUntil(total);

        readEvents();
        String book = textOf(events.book("ABC"));
        await("the Java client's book", () -> book.equals(textOf(bob.feed.book("ABC"))));
        await("the C++ client's book", () -> book.equals(ask("book 0")));
        await(
                "all reports",
                () -> bob.reports.size() >= ofBob.size() && reportsOfAlice().size() >= ofAlice.size());
        assertAsRecorded(ofAlice, reportsOfAlice());
        assertAsRecorded(ofBob, bob.reports);
        int reconnections = Integer.parseInt(ask("flush 0")) - 1;
        System.out.printf(
                "%d orders each, %d trades; C++: %d reports, %d reconnections; Java: %d, %d%n",
                total, events.book("ABC").trades(), ofAlice.size(), reconnections, ofBob.size(), bob.reconnections);
        assertTrue(reconnections >= killsOfEach && bob.reconnections >= killsOfEach);
        assertCancelOnDisconnect();
    }

    private void tradeAndKill(int orders, boolean killsLeader) throws IOException {
        int leader = meanwhile(this::awaitAllBack);
        String gateway = tradeUntil(orders);
        int port = Integer.parseInt(gateway.substring(gateway.indexOf(':') + 1));
        burst();
        if (killsLeader) {
            cluster.kill(leader);
        } else {
            kill(gateways.get(port));
        }
        // The first burst may have been applied. This one is certainly lost.
        burst();
        long killedNs = System.nanoTime();
        tradeUntil(sent);
        System.out.printf(
                "killed %s at order %d; all answered after %d ms%n",
                killsLeader ? "the leader" : gateway,
                sent,
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killedNs));
        if (killsLeader) {
            meanwhile(cluster::startMissing);
        } else {
            startGateway(port);
        }
    }

    private void burst() throws IOException {
        sent = Math.min(total, sent + BURST);
        tell("burst " + sent);
        bob.sendUpTo(sent);
        assertTrue(
                Integer.parseInt(alice.inputReader().readLine()) > 0 && bob.session.unacknowledged() > 0,
                "both have orders in flight");
    }

    /** Returns the gateway in use. */
    private String tradeUntil(int orders) {
        String gateway;
        do {
            sent = Math.max(sent, Math.min(orders, sent + STEP));
            tell("send " + sent);
            await("the Java client's answers", () -> bob.sendUpTo(sent) && bob.session.unacknowledged() == 0);
            gateway = answer();
        } while (sent < orders);
        return gateway;
    }

    /** The replica's hash proves that its book is the engine's. */
    private void readEvents() {
        meanwhile(this::awaitAllBack);
        long hash = meanwhile(() -> {
            admin = RemoteExchange.at(cluster).open();
            return CppPrograms.operate(admin, ExchangeSession::hash)
                    .first(HashReportDecoder::new)
                    .marketHash();
        });
        events.dropCopy().subscribeAll((participantId, report) -> {
            (report.accountId() == bob.accountId ? ofBob : ofAlice).add(lineOf(report));
            disconnectCancels += report.cancelReason() == CancelReason.DISCONNECT ? 1 : 0;
        });
        events.connect(admin.eventStreamConfig());
        assertTrue(meanwhile(() -> events.awaitCaughtUp(PATIENCE)
                && events.pollUntil(() -> events.market().marketHash() == hash, PATIENCE)));
    }

    private void assertAsRecorded(List<String> recorded, List<String> received) {
        assertIterableEquals(
                IntStream.rangeClosed(1, total).mapToObj(id -> id + " NEW").toList(),
                recorded.stream()
                        .filter(line -> line.contains("NEW") || line.contains("REJECTED"))
                        .map(line -> line.replaceAll("( \\d+)+$", ""))
                        .toList(),
                "the exchange has accepted each order once, in its turn");
        assertTrue(recorded.stream().anyMatch(line -> line.contains("TRADE")), "some have traded");
        assertIterableEquals(recorded, received);
    }

    private void assertCancelOnDisconnect() {
        long bobs = resting(true);
        long alices = resting(false);
        assertTrue(bobs > 0 && alices > 0);
        assertEquals(0, disconnectCancels, "coming back in time cancels nothing");
        kill(alice);
        await("the end of the killed client's orders", () -> events.poll() == 0 && disconnectCancels >= alices);
        assertEquals(List.of(0L, bobs), List.of(resting(false), resting(true)));
        gateways.values().forEach(BinaryKillsTest::kill);
        assertTrue(events.pollUntil(() -> disconnectCancels == alices + bobs, PATIENCE));
    }

    private long resting(boolean isBobs) {
        ReplicaBook book = events.book("ABC");
        return Stream.concat(entries(book.bestBid()), entries(book.bestAsk()))
                .filter(order -> order.accountId() == bob.accountId == isBobs)
                .count();
    }

    private static Stream<ReplicaOrder> entries(ReplicaLevel best) {
        return Stream.iterate(best, Objects::nonNull, ReplicaLevel::next)
                .flatMap(level -> Stream.iterate(level.first(), Objects::nonNull, ReplicaOrder::next));
    }

    private static String textOf(ReplicaBook book) {
        return Stream.of(book.bestBid(), book.bestAsk())
                .map(best -> entries(best)
                        .map(order -> order.price() + ":" + order.entryId() + ":" + order.displayedQty() + " ")
                        .collect(Collectors.joining("", "", "|")))
                .collect(Collectors.joining());
    }

    private static String lineOf(ExecutionReportDecoder report) {
        return report.clOrdId() + " " + report.execType() + " " + report.cumQty() + " " + report.leavesQty();
    }

    private List<String> reportsOfAlice() {
        ask("flush 0");
        return read("reports.txt").lines().toList();
    }

    private String ask(String command) {
        tell(command);
        return answer();
    }

    private void tell(String command) {
        TestFiles.io(() -> alice.outputWriter().append(command).append('\n').flush());
    }

    private String answer() {
        String line = meanwhile(() -> alice.inputReader().lines().findFirst().orElse("FAILED without a word"));
        assertFalse(line.contains("FAILED"), line);
        return line;
    }

    /** The Java client must be polled during every wait, or its gateway drops it. */
    private <T> T meanwhile(Supplier<T> slow) {
        CompletableFuture<T> result = CompletableFuture.supplyAsync(slow);
        await("another process", result::isDone);
        return result.join();
    }

    private void await(String what, BooleanSupplier condition) {
        assertTrue(
                Polling.within(PATIENCE, condition, bob::work),
                () -> "timed out waiting for " + what + " after " + sent + " orders in " + folder);
    }

    private int awaitAllBack() {
        cluster.awaitReady(PATIENCE);
        gateways.keySet()
                .forEach(port -> Polling.until(() -> read(port + ".log"), log -> log.contains("Ctrl-C stops")));
        return cluster.awaitLeader(PATIENCE);
    }

    private void start() throws IOException {
        cluster = LocalCluster.start(LocalClusterConfig.builder(folder)
                .nodes(3)
                .durability(Durability.MEMORY)
                .heap("1g")
                .setting("heartbeatTimeout", "3s")
                .build());
        cluster.feed().want(null, null);
        cluster.feed().startMissing(Tally.class.getName());
        Path aliceKey;
        Path bobKey;
        try (RemoteExchange exchange = RemoteExchange.at(cluster).open();
                MarketSetup market = MarketSetup.on(exchange)) {
            market.instrument("ABC").participant("ALICE").participant("BOB");
            try (Trader trader = market.trader("BOB")) {
                bob.accountId = trader.accountId("main");
                bob.instrumentId = trader.instrument("ABC").id();
            }
            aliceKey = CppPrograms.newKey(exchange, "ALICE", folder);
            bobKey = CppPrograms.newKey(exchange, "BOB", folder);
        }
        int first = TestPorts.free();
        int second = Polling.until(TestPorts::free, port -> port != first);
        startGateway(first);
        startGateway(second);
        awaitAllBack();

        String url = "tls://127.0.0.1:" + first + ",127.0.0.1:" + second;
        Path trusted = folder.resolve("gateway").resolve(ServerCertificate.DEVELOPMENT_PEM);
        alice = CppPrograms.start(
                Map.of(
                        "TALLY_GATEWAY",
                        url,
                        "TALLY_TLS_CA",
                        trusted.toString(),
                        "TALLY_KEY",
                        aliceKey.toString(),
                        "REPORTS",
                        folder.resolve("reports.txt").toString(),
                        "CANCEL_WINDOW",
                        Long.toString(CANCEL_WINDOW.toSeconds())),
                CppPrograms.TESTS,
                "liveLoad");
        bob.exchange = RemoteExchange.at(url)
                .trust(trusted)
                .key(ClientKey.read(bobKey))
                .open();
        bob.connection = bob.exchange.connect("BOB", new ConnectionListener() {});
        SessionConfig usual = SessionConfig.of("BOB", "load");
        bob.session = bob.connection.openSession(
                new SessionConfig(
                        usual.participant(),
                        usual.session(),
                        0,
                        CancelOnDisconnect.DISCONNECT,
                        CANCEL_WINDOW,
                        usual.maxUnacknowledged(),
                        usual.bufferLength(),
                        usual.retryAfter(),
                        usual.idleInterval(),
                        usual.maxAge()),
                bob);
        bob.feed.connect(bob.exchange.publicFeedConfig());
    }

    private void startGateway(int port) throws IOException {
        gateways.put(
                port,
                TestJvm.of(
                                List.of("-XX:+UseSerialGC", "-Xmx512m", "-Djava.io.tmpdir=" + folder),
                                Tally.class,
                                "binary",
                                "--cluster=" + folder,
                                "--listen=127.0.0.1:" + port)
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve(port + ".log").toFile())
                        .start());
    }

    private static void kill(Process process) {
        process.destroyForcibly().onExit().join();
    }

    private String read(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
