package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.web.StockFixClient.Report;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;
import quickfix.ConfigError;
import quickfix.field.Side;

/** Two FIX clients trade with each other, and a third reads a drop copy, while gateways and leaders are killed. */
@Tag("process")
class FixKillsTest {
    /** Orders without a response. Their reports fit into a session's ring. */
    private static final int WINDOW = 200;

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Map<Integer, Process> gateways = new HashMap<>();
    private final List<StockFixClient> clients = new ArrayList<>();
    private LocalCluster cluster;
    private StockFixClient alice;
    private StockFixClient bob;
    private StockFixClient drop;
    private int sent;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @AfterEach
    void stop() {
        gateways.values().forEach(process -> process.destroyForcibly().onExit().join());
        CloseHelper.closeAll(clients);
        CloseHelper.close(cluster);
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldLoseAndDoubleNothingWhenAGatewayAndTheLeaderDie() throws Exception {
        run(2_000, 1, "1s");
    }

    @Test
    @Tag("campaign")
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void shouldLoseAndDoubleNothingThroughManyKills() throws Exception {
        run(Integer.getInteger("tallystick.orders", 100_000), Integer.getInteger("tallystick.fix.kills", 10), "3s");
    }

    private void run(int orders, int killsOfEach, String heartbeatTimeout) throws Exception {
        start(heartbeatTimeout);
        long beganNs = System.nanoTime();
        int stretch = orders / (2 * killsOfEach + 1);
        List<Integer> unanswered = new ArrayList<>();
        for (int kill = 1; kill <= 2 * killsOfEach; kill++) {
            sendUntil(kill * stretch - WINDOW);
            awaitAllBack();
            int leader = cluster.awaitLeader(PATIENCE);
            int port = Polling.until(clients.get(kill / 2 % clients.size())::port, each -> each > 0);
            sendUntil(kill * stretch);
            unanswered.add(unanswered());
            if (kill % 2 == 0) {
                cluster.kill(leader);
                cluster.startMissing();
            } else {
                gateways.get(port).destroyForcibly().onExit().join();
                startGateway(port);
            }
        }
        sendUntil(orders);
        await("all fills", () -> alice.filled.get() + bob.filled.get() >= sent);
        await("the drop copy", () -> drop.reports.size() >= alice.reports.size());
        System.out.printf(
                "%d orders in %d s; unanswered at the kills: %s%n",
                sent, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs), unanswered);
        clients.forEach(System.out::println);

        Map<Character, List<Report>> recorded = readRecord();
        assertAsRecorded(alice, 'a', recorded.get('a'));
        assertAsRecorded(bob, 'b', recorded.get('b'));
        assertAsRecorded(drop, 'a', recorded.get('a'));
        assertIterableEquals(alice.execIds, drop.execIds);
        assertTrue(clients.stream().mapToInt(client -> client.logons.get() - 1).sum() >= killsOfEach);
    }

    private void assertAsRecorded(StockFixClient client, char prefix, List<Report> recorded) {
        assertIterableEquals(
                IntStream.range(0, sent / 2)
                        .mapToObj(i -> prefix + "" + i + " 0")
                        .toList(),
                recorded.stream()
                        .filter(report -> report.execType() != 'F')
                        .map(report -> report.clOrdId() + " " + report.execType())
                        .toList(),
                "the exchange has accepted each order once, in its turn");
        assertIterableEquals(recorded, client.reports, client.toString());
        assertEquals(recorded.size(), new HashSet<>(client.execIds).size());
        assertEquals(List.of(), client.surprises);
    }

    /** The reports as the nodes' events have them, by the first letter of their orders' ids. */
    private Map<Character, List<Report>> readRecord() {
        Map<Character, List<Report>> recorded = Map.of('a', new ArrayList<>(), 'b', new ArrayList<>());
        try (RemoteExchange exchange = RemoteExchange.at(cluster).open();
                MarketFeed feed = new MarketFeed()) {
            feed.dropCopy().subscribeAll((participantId, report) -> {
                String id = report.terms().clOrdText();
                recorded.get(id.charAt(0))
                        .add(new Report(id, (char) report.execType().value(), report.cumQty(), report.leavesQty()));
            });
            feed.connect(exchange.eventStreamConfig());
            assertTrue(feed.awaitCaughtUp(PATIENCE));
            // The node that it reads may be the one that was killed last.
            feed.pollUntil(
                    () -> recorded.get('a').size() >= alice.reports.size()
                            && recorded.get('b').size() >= bob.reports.size(),
                    PATIENCE);
        }
        return recorded;
    }

    /** Some orders are filled in parts. Any four in a row buy as much as they sell, so all are filled in the end. */
    private void sendUntil(int orders) {
        for (; sent < orders || sent % 4 != 0; sent += 2) {
            await("answers", () -> unanswered() < WINDOW);
            int pair = sent / 2;
            alice.order("a" + pair, Side.BUY, 1 + pair % 2);
            bob.order("b" + pair, Side.SELL, 2 - pair % 2);
        }
    }

    private int unanswered() {
        return sent - alice.accepted.get() - bob.accepted.get();
    }

    private void await(String what, BooleanSupplier condition) {
        assertTrue(
                Polling.within(PATIENCE, condition, Polling::pause),
                () -> "waited in vain for " + what + " after " + sent + " orders in " + folder + ": " + clients);
    }

    private void awaitAllBack() {
        cluster.awaitReady(PATIENCE);
        gateways.forEach((port, process) ->
                await("the gateway", () -> output(port).contains("Ctrl-C stops") || !process.isAlive()));
        gateways.forEach((port, process) -> assertTrue(process.isAlive(), () -> output(port)));
    }

    private void start(String heartbeatTimeout) throws IOException, ConfigError {
        cluster = LocalCluster.start(LocalClusterConfig.builder(folder)
                .nodes(3)
                .durability(Durability.MEMORY)
                .heap("1g")
                .setting("heartbeatTimeout", heartbeatTimeout)
                .build());
        cluster.feed().want(null, null);
        cluster.feed().startMissing(Tally.class.getName());
        int first = TestPorts.free();
        int second = Polling.until(TestPorts::free, port -> port != first);
        startGateway(first);
        startGateway(second);
        try (RemoteExchange exchange = RemoteExchange.at(cluster).open();
                MarketSetup market = MarketSetup.on(exchange)) {
            market.instrument("ABC").participant("ALICE").participant("BOB");
        }
        awaitAllBack();
        alice = logOn("ALICE", first, second);
        bob = logOn("BOB", second, first);
        drop = logOn("ALICE.drop", first, second);
        await("the logons", () -> clients.stream().allMatch(client -> client.port() > 0));
    }

    private StockFixClient logOn(String compId, int port, int otherPort) throws ConfigError {
        StringWriter token = new StringWriter();
        assertEquals(
                0,
                Tally.COMMANDS
                        .build(TokenCommand.class, "token")
                        .setOut(new PrintWriter(token))
                        .execute("new", compId.split("\\.")[0], "--cluster", folder.toString()));
        StockFixClient client = new StockFixClient(compId, token.toString().strip(), port, otherPort);
        clients.add(client);
        return client;
    }

    private void startGateway(int port) throws IOException {
        gateways.put(
                port,
                TestJvm.of(
                                List.of("-XX:+UseSerialGC", "-Xmx1g", "-Djava.io.tmpdir=" + folder),
                                Tally.class,
                                "fix",
                                "--cluster",
                                folder.toString(),
                                "--port",
                                Integer.toString(port))
                        .redirectErrorStream(true)
                        .redirectOutput(outputFile(port).toFile())
                        .start());
    }

    private Path outputFile(int port) {
        return folder.resolve("fix-" + port + ".log");
    }

    private String output(int port) {
        try {
            return Files.readString(outputFile(port));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
