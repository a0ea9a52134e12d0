package org.tallystick.terminal.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.transport.ClientCredentials;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Polling;

/** {@code tally keys} on three nodes that require keys, with a trader who lives through a failover and a revocation. */
final class KeysCommandTest {
    @TempDir
    private Path dir;

    private LocalCluster cluster;

    @AfterEach
    void stop() {
        CloseHelper.close(cluster);
    }

    /** Runs a command line, in which {@code ~} is the folder. */
    private String tally(int exitCode, String says, String line) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        String[] words = Stream.of(line.split(" "))
                .map(word -> word.replace("~", dir.toString()))
                .toArray(String[]::new);
        assertEquals(exitCode, Typed.execute(out, out, words), text::toString);
        assertTrue(text.toString().contains(says), text::toString);
        return text.toString();
    }

    @Test
    void shouldSayWhatIsWrongWithoutAnExchange() {
        String made = tally(0, "publicKey", "keys new ~/a.key --json");
        assertEquals(made, tally(0, "", "keys show ~/a.key --json"));
        tally(1, "never overwrites", "keys new ~/a.key");
        tally(1, "no such file", "keys show ~/b.key");
        tally(2, "--participant", "keys register ~/a.key --dir ~");
        tally(2, "--roles", "keys register ~/a.key --participant A --roles boss --dir ~");
        tally(1, "no cluster was started here", "keys list --dir ~");
        LocalCluster.prepare(LocalClusterConfig.builder(dir).nodes(1).build());
        tally(1, "is stopped", "keys list --dir ~");
    }

    @Test
    @Timeout(280)
    @Tag("process")
    void shouldAdmitKeysAloneThroughAFailover() throws IOException {
        cluster = LocalCluster.prepare(LocalClusterConfig.builder(dir)
                .durability(Durability.MEMORY)
                .setting("heartbeatTimeout", "1s")
                .setting("connectionTimeout", "2m")
                .setting("requireKeys", "false")
                .jvmFlag("-XX:TieredStopAtLevel=1")
                .build());
        tally(0, "every client needs a key", "cluster start --no-feed --dir ~");
        tally(0, "ALICE", "keys new ~/a.key --participant ALICE");
        tally(1, "OPERATOR", "keys register ~/a.key --participant OPERATR --dir ~");
        tally(1, "UNKNOWN_KEY", "keys list --key ~/a.key --dir ~");
        try (RemoteExchange exchange =
                RemoteExchange.at(dir).timeout(LocalCluster.TIMEOUT).open()) {
            MarketSetup.on(exchange).instrument("ABC").participant("ALICE", "a").close();
            tally(0, "ALICE/main: view,trade", "keys register ~/a.key --roles view,trade --dir ~");
            tally(1, "MISSING_ROLE", "keys revoke ~/a.key --key ~/a.key --dir ~");
            refuseNamesAndWriters(exchange);
            tradeUntilRevoked(exchange.withKey(ClientKey.read(dir.resolve("a.key"))));
        }
        tally(1, "LAST_ADMIN_KEY", "keys revoke ~/development.key --dir ~");
        tally(0, "", "keys new ~/boss.key");
        tally(0, "", "keys register ~/boss.key --participant OPERATOR --roles admin --dir ~");
        tally(0, "is revoked", "keys revoke ~/development.key --dir ~");
        cluster.snapshot(LocalCluster.TIMEOUT);
        tally(0, "take part", "cluster restart --dir ~");
        tally(1, "\"code\":\"KEY_REVOKED", "keys list --json --dir ~");
        tally(0, "revoked  view,trade", "keys list --key ~/boss.key --dir ~");
        cluster.close();

        tally(0, "verdict: clean", "log verify --dir ~/node-0 --dir ~/node-1 --dir ~/node-2");
        String key = VerifyingKey.read(dir.resolve("a.key")).hex();
        tally(0, "", "log dump commands --dir ~/node-0 --out ~/log.txt");
        String log = Files.readString(dir.resolve("log.txt"));
        assertTrue(log.contains("principal=ALICE key=" + key) && log.contains("BLOCK_HASH"), log);
        assertFalse(log.contains("token"), log);
        tally(0, "", "log export --dir ~/node-0 --to ~/out --format csv --tables controls");
        assertTrue(Files.readString(dir.resolve("out/controls.csv")).contains(key));
    }

    private void refuseNamesAndWriters(RemoteExchange exchange) {
        ExchangeEndpoint byName = exchange.withKey(null);
        assertEquals(
                RejectReason.KEY_REQUIRED,
                assertThrows(
                                AccessRefusedException.class,
                                () -> byName.connect("OPERATOR", new ConnectionListener() {}))
                        .reason());
        try (EventStreamReader reader = byName.events(new KeyTable())) {
            assertThrows(AccessRefusedException.class, () -> reader.pollUntil(1, LocalCluster.TIMEOUT));
        }
        try (AeronArchive archive = AeronArchive.connect(new AeronArchive.Context()
                .aeronDirectoryName(exchange.aeronFolder())
                .controlRequestChannel(exchange.eventStreamConfig().archives().get(0))
                .controlResponseChannel(exchange.eventStreamConfig().responseChannel())
                .credentialsSupplier(ClientCredentials.ofReader(exchange.key())))) {
            assertEquals(0, archive.getStartPosition(0));
            assertEquals(
                    ArchiveException.UNAUTHORISED_ACTION,
                    assertThrows(ArchiveException.class, () -> archive.purgeRecording(0))
                            .errorCode());
        }
    }

    private void tradeUntilRevoked(ExchangeEndpoint exchange) {
        try (Trader alice = Trader.connect(exchange, TraderConfig.of("ALICE", "desk"))) {
            cluster.kill(cluster.awaitLeader(LocalCluster.TIMEOUT));
            assertTrue(
                    alice.place(alice.order("ABC").buy(1).limit(10_00)).join().isPlaced());
        }
        KeyTable keys = new KeyTable();

        try (EventStreamReader reader = exchange.events(keys);
                ExchangeConnection live = exchange.connect("ALICE", new ConnectionListener() {})) {
            await(() -> reader.poll() + live.poll(), () -> !keys.all().isEmpty(), reader::lastFailure);
            tally(
                    0,
                    "of ALICE/main is revoked",
                    "keys revoke " + keys.all().get(0).publicKey().fingerprint() + " --dir ~");
            await(live::poll, () -> !live.isOpen(), live::isConnected);
            assertEquals(RejectReason.KEY_REVOKED, live.refusal().reason());
        }
        tally(0, "every node takes part", "cluster start --no-feed --dir ~");
    }

    private static void await(IntSupplier poll, BooleanSupplier condition, Supplier<Object> state) {
        IdleStrategy idle = Threading.QUIET.newIdleStrategy();
        Polling.await(() -> "saw " + state.get(), condition, () -> idle.idle(poll.getAsInt()));
    }
}
