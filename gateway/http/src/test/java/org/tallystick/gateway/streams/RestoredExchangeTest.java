package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.purge.Bound;
import org.tallystick.archive.restore.RecordSpan;
import org.tallystick.archive.restore.Restore;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.trading.DialogListener;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.entry.OpenAckDecoder;
import org.tallystick.connector.ConnectorConfig;
import org.tallystick.connector.HttpCredentials;
import org.tallystick.connector.HttpVenue;
import org.tallystick.connector.PolledExchange;
import org.tallystick.connector.PollingConnector;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.GatewayFixture;
import org.tallystick.gateway.StoppableExchange;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** A gateway whose exchange is started again at the same address, from its own folder or from a backup. */
@Timeout(300)
@Tag("slow")
class RestoredExchangeTest {
    private static final String BOOK = "/assets/ABC/data/LOBSnapshot";
    private static final String MAKE = "/assets/ABC/orders/makeOrder";
    private static final String HISTORY = "Tally-History";

    private final List<String> log = new CopyOnWriteArrayList<>();
    private StoppableExchange exchange;
    private Gateway gateway;
    private String token;

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        CloseHelper.closeAll(gateway, exchange);
    }

    @Test
    void shouldServeOnlyThePresentHistory() throws IOException {
        exchange = new StoppableExchange(folder);
        exchange.start("node");
        try (MarketSetup market = MarketSetup.on(exchange)) {
            market.instrument("ABC").participant("ALICE").participant("BOB");
        }
        token = new TokenStore(folder.resolve("gateway")).create("ALICE", List.of("view", "trade"), "");
        WebClient alice = startGateway();
        alice.post(MAKE, order("buy", 9)).ok();
        Watcher watcher = new Watcher(gateway.address(), token).subscribe("book ABC");

        exchange.close();
        exchange.copy("node", "backup");
        exchange.start("node");
        assertEquals(
                "0",
                alice.await("/health", answer -> answer.status() == 200).header(HISTORY),
                "a restart loses nothing");
        WebClient bob = alice.bearing(new TokenStore(folder.resolve("gateway")).create("BOB", List.of("trade"), ""));
        for (int i = 0; i < 10; i++) {
            alice.post(MAKE, order("buy", 11)).ok();
            bob.post(MAKE, order("sell", 11)).ok();
        }
        alice.post(MAKE, order("buy", 10)).ok();
        assertEquals(10, alice.get("/fills?limit=10").ok().get("fills").size());
        assertEquals(List.of("bids 1000 1 1", "bids 900 1 1"), watcher.sync().book("book ABC"));
        assertFalse(log.toString().contains("diverged"), log::toString);

        try (HttpVenue venue = HttpVenue.connect(List.of(gateway.address()), HttpCredentials.token(token));
                PollingConnector connector =
                        new PollingConnector(venue, ConnectorConfig.defaults(), new DialogListener() {})) {
            exchange.close();
            exchange.start("backup");
            assertEquals("9.00", bids(alice), "the first answer is of the backup");
            connector.watch("ABC", 1, book -> {});
            assertThrows(PolledExchange.OtherHistory.class, () -> {
                while (!Thread.currentThread().isInterrupted()) {
                    exchange.idleStrategy().idle(connector.poll());
                }
            });
        }
        assertEquals("OTHER_HISTORY", watcher.await("notice").get("code").asText());
        assertEquals("4009 OTHER_HISTORY", watcher.closed());
        assertTrue(log.toString().contains("diverged"), log::toString);
        assertEquals(0, alice.get("/fills").ok().get("fills").size());
        assertEquals(
                "409 OTHER_HISTORY " + HISTORY,
                alice.with(HISTORY, "0").post(MAKE, order("buy", 7)).error());
        alice.post(MAKE, order("buy", 8)).ok();
        assertEquals("9.00, 8.00", bids(alice));
        watcher = resumeWithSnapshot(watcher, "bids 900 1 1", "bids 800 1 1");
        String history = alice.get("/health").header(HISTORY);
        Watcher informed = new Watcher(gateway.address(), token);
        informed.seqs.putAll(watcher.seqs);
        informed.items.putAll(watcher.items);
        informed.send("{'op':'subscribe','channel':'book','asset':'ABC','history':" + history + ",'resume':"
                        + watcher.seqs.get("book ABC") + "}")
                .await("update");

        // A stopped gateway meets a history that is longer than the one it has served.
        gateway.close();
        exchange.close();
        log.clear();
        exchange.start("node");
        alice = startGateway();
        assertTrue(log.toString().contains("has diverged from the one that was served"), log::toString);
        assertEquals("10.00, 9.00", bids(alice));
        assertEquals(10, alice.get("/fills?limit=10").ok().get("fills").size());
        assertEquals(409, alice.with(HISTORY, history).get("/health").status());
        resumeWithSnapshot(watcher, "bids 1000 1 1", "bids 900 1 1");

        // A gateway with a new folder, as in a new pod, is told of the restore.
        String latest = alice.get("/health").header(HISTORY);
        gateway.close();
        alice = startGateway("new", Instant.ofEpochMilli(Long.parseLong(latest)));
        assertEquals(
                409, alice.with(HISTORY, history).post(MAKE, order("buy", 7)).status());
        assertEquals(latest, alice.get("/health").header(HISTORY));
        assertEquals("10.00, 9.00", bids(alice.with(HISTORY, latest)));
        resumeWithSnapshot(watcher, "bids 1000 1 1", "bids 900 1 1");
    }

    @Test
    void shouldListTheLastEventThatARestoreHasKept() throws IOException {
        exchange = new StoppableExchange(folder);
        exchange.start("node");
        try (MarketSetup market = MarketSetup.on(exchange)) {
            market.instrument("ABC").participant("ALICE");
        }
        token = new TokenStore(folder.resolve("gateway")).create("ALICE", List.of("view", "trade"), "");
        WebClient alice = startGateway();
        long orderSeq = alice.post(MAKE, order("buy", 9)).ok().get("seq").asLong();
        assertEquals(0, alice.get("/restores").ok().get("restores").size());
        // A copy of a node's data leaves out the last command, whose events may be incomplete.
        alice.post(MAKE, order("buy", 7)).ok();
        CloseHelper.closeAll(exchange, gateway);

        RecordSpan span = RecordSpan.of(
                NodeFolder.open(folder.resolve("node")), Long.MAX_VALUE, new Bound("all", 0, 0), JobProgress.NONE);
        Restore.run(List.of(NodeConfig.builder(folder.resolve("restored")).build()), span, false, JobProgress.NONE);
        exchange.start("restored");
        alice = startGateway();

        WebClient.Answer listed = alice.await("/restores", answer -> answer.status() == 200);
        assertEquals(listed.header(HISTORY) + " 0", listed.text("restores/0/history", "restores/0/previousHistory"));
        long restoredSeq = Long.parseLong(listed.text("restores/0/restoredSeq"));
        assertTrue(restoredSeq >= orderSeq);
        assertEquals(409, alice.post(MAKE, order("buy", 8)).status(), "it starts closed");
        open();
        assertTrue(
                restoredSeq < alice.post(MAKE, order("buy", 8)).ok().get("seq").asLong());
    }

    private void open() {
        AtomicBoolean isOpen = new AtomicBoolean();
        ConnectionListener listener = new ConnectionListener() {
            @Override
            public void onOpenAck(OpenAckDecoder ack) {
                isOpen.set(true);
            }
        };
        try (ExchangeConnection operator = exchange.connect("OPERATOR", listener)) {
            Polling.await(() -> operator.sendOpenRequest(true) > 0, operator::poll);
            Polling.await(isOpen::get, operator::poll);
        }
    }

    private Watcher resumeWithSnapshot(Watcher lost, String... book) {
        Watcher watcher = new Watcher(gateway.address(), token).resume(lost);
        assertEquals("OTHER_HISTORY", watcher.await("snapshot").get("gap").asText());
        assertEquals(List.of(book), watcher.book("book ABC"));
        return watcher;
    }

    private static String bids(WebClient user) {
        return Watcher.fields(
                user.await(BOOK, answer -> answer.status() == 200).json().get("bids"), "price");
    }

    private static String order(String side, int price) {
        return "{'side':'" + side + "','type':'limit','qty':1,'limit':" + price + "}";
    }

    private WebClient startGateway() {
        return startGateway("gateway", Instant.EPOCH);
    }

    private WebClient startGateway(String data, Instant restoredAt) {
        GatewayConfig config = GatewayConfig.of(exchange, GatewayFixture.OPERATOR, folder.resolve(data))
                .port(TestPorts.free())
                .timeout(Duration.ofSeconds(10))
                .log(log::add)
                .build();
        gateway = Gateway.listen(config);
        gateway.restoredAt(restoredAt);
        gateway.start(config);
        return new WebClient(gateway.address()).bearing(token);
    }
}
