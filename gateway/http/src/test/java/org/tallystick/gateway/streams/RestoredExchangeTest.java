package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.FrameReader;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.trading.DialogListener;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.connector.ConnectorConfig;
import org.tallystick.connector.HttpCredentials;
import org.tallystick.connector.HttpVenue;
import org.tallystick.connector.PolledExchange;
import org.tallystick.connector.PollingConnector;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.GatewayFixture;
import org.tallystick.gateway.door.ApiTokens;
import org.tallystick.node.Durability;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.WebClient;

/** A gateway whose exchange is started again at the same address, from its own folder or from a backup. */
@Timeout(300)
@Tag("slow")
class RestoredExchangeTest implements ExchangeEndpoint {
    private static final String BOOK = "/assets/ABC/data/LOBSnapshot";
    private static final String MAKE = "/assets/ABC/orders/makeOrder";
    private static final String HISTORY = "Tally-History";

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final AtomicInteger streamIds = new AtomicInteger(200_000);
    private volatile EmbeddedExchange exchange;
    private volatile ClientKey key;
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
        startExchange("node");
        try (MarketSetup market = MarketSetup.on(this)) {
            market.instrument("ABC").participant("ALICE").participant("BOB");
        }
        token = new ApiTokens(folder.resolve("gateway")).create("ALICE", List.of("view", "trade"), "");
        WebClient alice = startGateway();
        alice.post(MAKE, order("buy", 9)).ok();
        Watcher watcher = new Watcher(gateway.address(), token).subscribe("book ABC");

        exchange.close();
        copy(folder.resolve("node"), folder.resolve("backup"));
        startExchange("node");
        assertEquals(
                "0",
                alice.await("/health", answer -> answer.status() == 200).header(HISTORY),
                "a restart loses nothing");
        WebClient bob = alice.bearing(new ApiTokens(folder.resolve("gateway")).create("BOB", List.of("trade"), ""));
        for (int i = 0; i < 10; i++) {
            alice.post(MAKE, order("buy", 11)).ok();
            bob.post(MAKE, order("sell", 11)).ok();
        }
        alice.post(MAKE, order("buy", 10)).ok();
        assertEquals(10, alice.get("/fills?limit=10").ok().get("fills").size());
        assertEquals(List.of("bids 1000 1 1", "bids 900 1 1"), watcher.sync().book("book ABC"));
        assertFalse(log.toString().contains("history"), log::toString);

        try (HttpVenue venue = HttpVenue.connect(List.of(gateway.address()), HttpCredentials.token(token));
                PollingConnector connector =
                        new PollingConnector(venue, ConnectorConfig.defaults(), new DialogListener() {})) {
            exchange.close();
            startExchange("backup");
            assertEquals("9.00", bids(alice), "the first answer is of the backup");
            connector.watch("ABC", 1, book -> {});
            assertThrows(PolledExchange.OtherHistory.class, () -> {
                while (!Thread.currentThread().isInterrupted()) {
                    idleStrategy().idle(connector.poll());
                }
            });
        }
        assertEquals("OTHER_HISTORY", watcher.await("notice").get("code").asText());
        assertEquals("4009 OTHER_HISTORY", watcher.closed());
        assertTrue(log.toString().contains("another history"), log::toString);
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
        startExchange("node");
        alice = startGateway();
        assertTrue(log.toString().contains("another history than the one that was served"), log::toString);
        assertEquals("10.00, 9.00", bids(alice));
        assertEquals(10, alice.get("/fills?limit=10").ok().get("fills").size());
        assertEquals(409, alice.with(HISTORY, history).get("/health").status());
        resumeWithSnapshot(watcher, "bids 1000 1 1", "bids 900 1 1");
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
        gateway = Gateway.launch(GatewayConfig.of(this, GatewayFixture.OPERATOR, folder.resolve("gateway"))
                .port(TestPorts.free())
                .timeout(Duration.ofSeconds(30))
                .log(log::add)
                .build());
        return new WebClient(gateway.address()).bearing(token);
    }

    /** Clients find its media driver through a link, which keeps its name. */
    private void startExchange(String name) throws IOException {
        exchange = EmbeddedExchange.launch(
                EmbeddedConfig.defaults().folder(folder.resolve(name)).durability(Durability.MEMORY));
        key = exchange.developmentKey();
        Files.deleteIfExists(driver());
        Files.createSymbolicLink(driver(), Path.of(exchange.eventStreamConfig().aeronFolder()));
    }

    private Path driver() {
        return folder.resolve("driver");
    }

    @Override
    public ConnectionConfig connectionConfig(String principal) {
        return new ConnectionConfig(
                        driver().toString(),
                        "aeron:ipc",
                        null,
                        "aeron:ipc?term-length=8m",
                        streamIds.incrementAndGet(),
                        principal,
                        Duration.ofSeconds(30),
                        idleStrategy())
                .key(key);
    }

    @Override
    public EventStreamConfig eventStreamConfig() {
        EventStreamConfig own = exchange.eventStreamConfig();
        return new EventStreamConfig(
                        driver().toString(),
                        own.archives().get(0),
                        own.requestStreamId(),
                        own.responseChannel(),
                        streamIds.incrementAndGet(),
                        own.replayChannel(),
                        streamIds.incrementAndGet(),
                        own.checkpoint(),
                        1,
                        FrameReader.ALL_TOPICS,
                        Duration.ofSeconds(3),
                        idleStrategy())
                .key(key);
    }

    @Override
    public IdleStrategy idleStrategy() {
        return new SleepingMillisIdleStrategy(1);
    }

    /** Leaves out the zeros, of which a node's files mostly consist. */
    private static void copy(Path from, Path to) throws IOException {
        byte[] zeros = new byte[1 << 16];
        byte[] block = new byte[zeros.length];
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file));
                Files.createDirectories(copy.getParent());
                try (InputStream in = Files.newInputStream(file);
                        RandomAccessFile out = new RandomAccessFile(copy.toFile(), "rw")) {
                    out.setLength(Files.size(file));
                    for (long at = 0, length; (length = in.readNBytes(block, 0, block.length)) > 0; at += length) {
                        if (!Arrays.equals(block, zeros)) {
                            out.seek(at);
                            out.write(block, 0, (int) length);
                        }
                    }
                }
                Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(file));
            }
        }
    }
}
