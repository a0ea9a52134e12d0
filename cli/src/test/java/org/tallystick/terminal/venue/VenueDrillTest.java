package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.Member;
import org.tallystick.node.driver.SharedMemory;
import org.tallystick.node.local.DetachedJvm;
import org.tallystick.node.local.LocalShards;
import org.tallystick.node.local.Waiting;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Polling;
import org.tallystick.venue.PartProcess;
import org.tallystick.venue.VenueFile;

/** The drill of {@code docs/operating/backup.md}: a venue under load loses everything but its backup and its keys. */
@Tag("process")
@Timeout(1500)
final class VenueDrillTest {
    /** Their events fill more than one file, which is then purged. */
    private static final int EARLY_ORDERS = 30_000;

    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @TempDir
    private Path dir;

    /** When each order of the load was acknowledged, in ms, by its id. */
    private final NavigableMap<Long, Long> acknowledged = new TreeMap<>();

    private int ports;
    private Path home;

    @AfterEach
    void killAll() throws IOException {
        if (Files.exists(dir.resolve("v/venue.conf"))) {
            List<PartProcess> all = PartProcess.all(dir.resolve("v").toRealPath());
            all.forEach(part -> part.handle().destroyForcibly());
            Polling.await(() -> all.stream().noneMatch(part -> part.handle().isAlive()));
            SharedMemory.removeOrphans();
        }
    }

    @Test
    void shouldTradeAgainWithOneShard() throws Exception {
        drill(1);
    }

    @Test
    @Tag("campaign")
    void shouldTradeAgainWithTwoShards() throws Exception {
        drill(2);
    }

    private void drill(int shards) throws Exception {
        String shard = shards > 1 ? "/shard-0" : "";
        home = dir.resolve("v" + shard);
        open(shards);
        String alice = tally("venue customer ALICE --dir @/v").done().strip();
        String bob = tally("venue customer BOB --dir @/v").done().strip();
        tally("keys new @/alice.key --participant ALICE").done();
        ask("keys register @/alice.key --roles trade");
        if (shards > 1) {
            sendAfterABackupOfTheReceiver();
        }
        tradeAndPurge("@/b" + shard);
        Files.copy(home.resolve("seal/checkpoint"), dir.resolve("kept"));
        Files.copy(dir.resolve("v/gateway/development-tls.pem"), dir.resolve("trusted.pem"));
        byte[] sealKey = Files.readAllBytes(home.resolve("seal/signing.key"));
        loseUnderLoad(dir.resolve("b" + shard));
        if (shards > 1) {
            IoUtil.delete(dir.resolve("b/shard-1").toFile(), false);
            Files.move(dir.resolve("older"), dir.resolve("b/shard-1"));
        }
        long lastKept = lastOrderIn(dir.resolve("b" + shard));

        long beganNs = System.nanoTime();
        System.out.print(process("venue restore --from @/b --keys @/keys --dir @/v --keep 1M", ""));
        String up = process("venue up --dir @/v --timeout 400", "");
        if (shards > 1) {
            System.out.print(process("shards reconcile --cluster @/v", ""));
        }
        process("venue open --dir @/v --keep-orders", "");
        tradeOverAllGateways(alice, bob);
        System.out.printf(
                Locale.ROOT,
                "drill with %d shard(s): trading again after %.1f s; lost %.1f s of trading, %d of %d orders%n",
                shards,
                (System.nanoTime() - beganNs) / 1e9,
                (acknowledged.lastEntry().getValue()
                                - acknowledged.floorEntry(lastKept).getValue())
                        / 1e3,
                acknowledged.tailMap(lastKept, false).size(),
                acknowledged.size());

        assertFalse(up.contains("registered"), up);
        if (shards > 1) {
            ask("money withdraw USD ALICE 900 --shard 1");
            tally("money withdraw USD ALICE 100.01 --shard 0 --cluster @/v").fails(1);
        }
        assertArrayEquals(sealKey, Files.readAllBytes(home.resolve("seal/signing.key")));
        assertTrue(NodeFolder.open(home.resolve("node-0")).events().startPosition() > 0);
        assertTrue(
                Waiting.until(PATIENCE, () -> tally("venue status --dir @/v").exitCode() == 0),
                () -> tally("venue status --dir @/v").toString());
        tally("venue down --dir @/v").says("is complete");
        assertEquals(
                2, Backup.open(dir.resolve("b" + shard)).attachments().seals().size());
        tally("log verify --dir @/b" + shard + " --checkpoint @/kept " + home.resolve("seal/checkpoint"))
                .says("2 of 2 checkpoints match");
    }

    private void open(int shards) {
        ports = LocalShards.freePorts(dir, shards * VenueFile.PORTS_PER_SHARD);
        tally("venue init --dir @/v --set durability=disk --set backup=@/b --set instruments=off --set shards=" + shards
                        + " --set ports=" + ports + " --set http=" + (ports + 90) + " --set fix=" + (ports + 91)
                        + " --set node.segmentLength=128k --set node.logTermLength=128k")
                .done();
        tally("venue up --dir @/v --timeout 400").says("to a safe place");
        ask("instrument add ABC" + (shards > 1 ? " --shard 0" : ""));
    }

    /** The reconciliation will find this transfer only among the sender's purged events. */
    private void sendAfterABackupOfTheReceiver() {
        ask("money asset USD 2");
        ask("money deposit USD ALICE 1000 --shard 0");
        tally("backup create --cluster @/v/shard-1 --to @/older").done();
        ask("money send USD ALICE 900 --shard 0 --to-shard 1");
    }

    private void tradeAndPurge(String backup) {
        try (RemoteExchange exchange = exchange(PATIENCE);
                Trader alice = Trader.connect(exchange, TraderConfig.of("ALICE", "early"))) {
            for (int i = 1; i <= EARLY_ORDERS; i++) {
                CompletableFuture<Dialog> placed =
                        alice.place(alice.order("ABC").buy(1).limit(100));
                if (i % 500 == 0) {
                    placed.join();
                    alice.cancel(alice.cancelWhere("ABC")).join();
                }
            }
        }
        tally("cluster snapshot --dir " + home).done();
        tally("cluster snapshot --dir " + home).done();
        // A feed process saves its state when it stops.
        tally("venue up --dir @/v --timeout 400 --restart feed").done();
        assertTrue(Waiting.until(
                PATIENCE,
                () -> tally("cluster purge --dir " + home + " --backup " + backup)
                                        .exitCode()
                                == 0
                        && NodeFolder.open(home.resolve("node-0")).events().startPosition() > 0));
    }

    /** The loss comes late in the backup's interval of 10 s. */
    private void loseUnderLoad(Path backup) throws IOException {
        try (RemoteExchange exchange = exchange(Duration.ofSeconds(30));
                Trader alice = Trader.connect(exchange, TraderConfig.of("ALICE", "load"))) {
            long firstRun = Backup.open(backup).manifest().run();
            Backup now;
            do {
                for (int i = 0; i < 10; i++) {
                    OrderBuilder order = i % 2 == 0
                            ? alice.order("ABC").buy(1)
                            : alice.order("ABC").sell(1);
                    acknowledged.put(alice.place(order.limit(10_00)).join().orderId(), System.currentTimeMillis());
                }
                now = Backup.open(backup);
            } while (now.manifest().run() < firstRun + 2
                    || now.createdAt().plusSeconds(8).isAfter(Instant.now()));
            killAll();
        }
        Files.move(dir.resolve("v/keys"), dir.resolve("keys"));
        IoUtil.delete(dir.resolve("v").toFile(), false);
    }

    private static long lastOrderIn(Path backup) {
        long[] last = {0};
        try (EventReader reader =
                new EventReader(Backup.open(backup), (seq, topic, templateId, buffer, offset, length) -> {
                    if (templateId == OrderAcceptedDecoder.TEMPLATE_ID) {
                        last[0] = new OrderAcceptedDecoder()
                                .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                                .order()
                                .orderId();
                    }
                })) {
            while (reader.next()) {
                assertNull(reader.damage());
            }
        }
        return last[0];
    }

    /** Alice sells over HTTP and over TLS with the certificate from before the loss, and Bob buys both over FIX. */
    private void tradeOverAllGateways(String aliceToken, String bobToken) throws IOException, InterruptedException {
        try (RemoteExchange exchange = RemoteExchange.at("tls://127.0.0.1:" + (ports + VenueFile.BINARY_OFFSET))
                        .trust(dir.resolve("trusted.pem"))
                        .shard(0)
                        .key(ClientKey.read(dir.resolve("alice.key")))
                        .timeout(PATIENCE)
                        .open();
                Trader alice = Trader.connect(exchange, TraderConfig.of("ALICE", "load"))) {
            alice.cancel(alice.cancelWhere("ABC")).join();
            assertTrue(
                    alice.place(alice.order("ABC").sell(30).limit(10_04)).join().orderId() > acknowledged.lastKey());
            HttpResponse<String> sold = HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create(
                                            "http://127.0.0.1:" + (ports + 90) + "/api/v1/assets/ABC/orders/makeOrder"))
                                    .header("Authorization", "Bearer " + aliceToken)
                                    .POST(HttpRequest.BodyPublishers.ofString(
                                            "{\"side\":\"sell\",\"type\":\"limit\",\"qty\":70,\"limit\":\"10.05\"}"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            assertEquals(2, sold.statusCode() / 100, sold.body());
            String bought =
                    process("fix order buy 100 ABC at 10.05 --as BOB --connect 127.0.0.1:" + (ports + 91), bobToken);
            assertTrue(bought.contains("traded 30 at 10.04") && bought.contains("traded 70 at 10.05"), bought);
        }
    }

    private RemoteExchange exchange(Duration timeout) {
        return RemoteExchange.at(Member.parse("127.0.0.1:" + ports))
                .key(ClientKey.read(dir.resolve("alice.key")))
                .timeout(timeout)
                .open();
    }

    /** Runs a command as the operator does, in a process of its own. */
    private String process(String line, String token) throws IOException, InterruptedException {
        Path log = Files.createTempFile(dir, "command", ".log");
        int exitCode = new DetachedJvm(dir, log)
                .start(
                        Tally.class.getName(),
                        "512m",
                        List.of(),
                        List.of(line.replace("@", dir.toString()).split(" ")),
                        Map.of("TALLY_TOKEN", token, "TALLYSTICK_WARM_UP", "off"))
                .waitFor();
        assertEquals(0, exitCode, line + ": " + Files.readString(log));
        return Files.readString(log);
    }

    private void ask(String line) {
        tally(line + " --cluster @/v --timeout 60").done();
    }

    private Typed tally(String line) {
        return Typed.alone(line.replace("@", dir.toString()));
    }
}
