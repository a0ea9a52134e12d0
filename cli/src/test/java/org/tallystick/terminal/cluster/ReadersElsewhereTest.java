package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.tallystick.terminal.console.ExitCodes.DONE;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.seal.SealMirror;
import org.tallystick.client.seal.InclusionProof;
import org.tallystick.client.seal.Proven;
import org.tallystick.client.seal.SealKey;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** A sealer, a gateway and exports that share no directory, and know only the address of a node that requires keys. */
@Timeout(300)
@Tag("process")
final class ReadersElsewhereTest {
    private static final String HOST = "127.0.0.1";
    private static final String ORDER = "/assets/ABC/orders/makeOrder";

    @TempDir
    private static Path dir;

    private static FolderOfNodes nodes;
    private static String access;
    private static int sealerPort;

    @BeforeAll
    static void start() throws IOException {
        nodes = new FolderOfNodes(
                dir,
                LocalClusterConfig.builder(TestPorts.clusterFolder(dir))
                        .nodes(1)
                        .durability(Durability.MEMORY)
                        .setting("warmUp", "off"));
        access = " --members " + nodes.members() + " --key "
                + nodes.cluster.folder().resolve("development.key");
        sealerPort = TestPorts.free();
        launch("node", "node run " + nodes.cluster.nodes().get(0).settings());
        launch("sealer", "seal run --follow --seal @/seal --listen " + HOST + ":" + sealerPort + access);
        nodes.cluster.awaitLeader(Polling.TIMEOUT);
        admin("instrument add ABC --lot 1");
        admin("participant add ALICE");
        admin("participant add BOB");
        Polling.await(() -> said("sealer"), () -> SealFolder.exists(dir.resolve("seal")), Polling::pause);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        nodes.stopLaunched();
    }

    @Test
    void shouldGiveTheSealOnlyToAKeyThatMayView() throws IOException {
        assertRefused(null, "KEY_REQUIRED");
        assertRefused(SigningKey.generate(), "UNKNOWN_KEY");
        assertRefused(register("trader", "trade"), "MISSING_ROLE");
        SigningKey viewer = register("viewer", "view");
        try (SealMirror mirror = mirror("admitted", viewer, new CopyOnWriteArrayList<>())) {
            Polling.await(() -> SealFolder.exists(mirror.folder()));
        }
        admin("keys revoke @/viewer.key --as BOB");
        assertRefused(viewer, "REVOKED");
    }

    private static SigningKey register(String name, String role) {
        nodes.expect(DONE, "keys new @/" + name + ".key --participant BOB");
        admin("keys register @/" + name + ".key --as BOB --roles " + role);
        return SigningKey.read(dir.resolve(name + ".key"));
    }

    private static void assertRefused(SigningKey key, String reason) throws IOException {
        List<String> logged = new CopyOnWriteArrayList<>();
        try (SealMirror mirror = mirror("refused", key, logged)) {
            Polling.await(() -> !logged.isEmpty() || SealFolder.exists(mirror.folder()));
            assertFalse(SealFolder.exists(mirror.folder()), reason);
            assertTrue(logged.get(0).matches(".*needs a key with the role view.*" + reason + ".*"), logged::toString);
        }
    }

    private static SealMirror mirror(String name, SigningKey key, List<String> logged) throws IOException {
        return new SealMirror(
                dir.resolve(name),
                List.of(InetSocketAddress.createUnresolved(HOST, sealerPort)),
                challenge -> RemoteCluster.prove(challenge, key),
                logged::add);
    }

    @Test
    void shouldServeProofsAtAGatewayWithoutASealer() throws IOException {
        int port = TestPorts.free();
        String sealers = HOST + ":" + TestPorts.free() + "," + HOST + ":" + sealerPort;
        Process gateway =
                launch("gateway", "gateway --data @/gateway --port " + port + " --sealer " + sealers + access);
        WebClient visitor = new WebClient(URI.create("http://" + HOST + ":" + port));
        SealKey key = SealKey.parse(await(visitor, "/seal/key"));
        assertEquals(SealFolder.open(dir.resolve("seal")).key().text(), key.text());
        key.verify(SignedCheckpoint.parse(await(visitor, "/seal/checkpoint")));

        admin("order sell 1 ABC at 10 --as BOB");
        WebClient alice = visitor.bearing(nodes.expect(DONE, "gateway token new ALICE --data @/gateway ALL ADMIN")
                .lines()
                .filter(line -> !line.contains(" "))
                .findFirst()
                .orElseThrow());
        String seq = alice.post(ORDER, "{'side':'buy','type':'market','qty':1,'clientOrderID':'mine'}")
                .text("fills/0/seq");

        Proven proven = InclusionProof.parse(await(alice, "/fills/" + seq + "/proof?side=buy"))
                .verify(key);
        assertEquals("mine", ((Proven.Fill) proven).clOrdText());
        gateway.destroy();
    }

    private static String await(WebClient user, String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(user.address() + "/api/v1" + path));
        user.headers().forEach(request::header);
        return Polling.until(
                        () -> WebClient.HTTP
                                .sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                                .handle((answer, failure) ->
                                        failure == null ? answer.statusCode() + answer.body() : said("gateway"))
                                .join(),
                        answer -> answer.startsWith("200"))
                .substring("200".length());
    }

    @Test
    void shouldWaitThroughAnOutageAndLetAStandbyTakeOver() throws IOException, InterruptedException, SQLException {
        try (EmbeddedPostgres postgres = startPostgres()) {
            String store = " --to postgres://postgres@" + HOST + ":" + postgres.getPort() + "/postgres?schema=day";
            String export = "log export --follow --connect "
                    + nodes.cluster.members().get(0).archive() + store + access.replaceFirst(" --members \\S+", "");
            Process first = launch("first", export);
            admin("order sell 71 ABC at 20 --as BOB");
            awaitOrder(postgres, 71);

            try (Connection connection = postgres.getPostgresDatabase().getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("ALTER ROLE postgres SET default_transaction_read_only TO on");
                endSessions(statement);
                admin("order sell 73 ABC at 20 --as BOB");
                Polling.until(() -> said("first"), said -> said.contains("the server is a replica, or read-only"));
                statement.execute("ALTER ROLE postgres RESET default_transaction_read_only");
            }
            awaitOrder(postgres, 73);

            Process second = launch("second", export + " --standby");
            Polling.until(() -> said("second"), said -> said.contains("standby: the store is fed through backend"));

            first.destroyForcibly().waitFor();
            admin("order sell 72 ABC at 20 --as BOB");
            awaitOrder(postgres, 72);

            second.destroy();
            second.waitFor();
            Typed.alone("log export check --dir " + nodes.cluster.nodes().get(0).folder() + store)
                    .says("clean: the store holds what the stream says");
        }
    }

    private static void endSessions(Statement statement) throws SQLException {
        statement.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                + " WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()");
    }

    private static EmbeddedPostgres startPostgres() {
        try {
            return EmbeddedPostgres.builder()
                    .setPort(TestPorts.free())
                    .setOverrideWorkingDirectory(dir.resolve("postgres").toFile())
                    .setDataDirectory(dir.resolve("postgres-data"))
                    .setServerConfig("listen_addresses", "localhost")
                    .start();
        } catch (IOException | IllegalStateException e) {
            return abort("a PostgreSQL server cannot run here: " + e);
        }
    }

    private static void awaitOrder(EmbeddedPostgres postgres, int quantity) {
        Polling.until(
                () -> {
                    try (Connection connection = postgres.getPostgresDatabase().getConnection();
                            Statement statement = connection.createStatement();
                            ResultSet row = statement.executeQuery(
                                    "SELECT count(*) FROM day.orders WHERE qty_units = " + quantity)) {
                        if (row.next()) {
                            return row.getString(1);
                        }
                        return "";
                    } catch (SQLException e) {
                        return e + said("first");
                    }
                },
                "1"::equals);
    }

    private static void admin(String line) {
        nodes.expect(DONE, line + " ALL ADMIN --timeout 60");
    }

    private static Process launch(String name, String line) throws IOException {
        return nodes.launch(line.replace(" @/", " " + dir + "/"), dir.resolve(name + ".log"));
    }

    private static String said(String name) {
        try {
            return Files.readString(dir.resolve(name + ".log"));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
