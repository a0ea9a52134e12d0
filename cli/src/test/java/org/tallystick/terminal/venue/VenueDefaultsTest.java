package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.SettingsNote;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;
import org.tallystick.venue.PartProcess;

/** What protects a venue that is set up without any option. The last test stops it. */
@Tag("process")
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class VenueDefaultsTest {
    private static final String ORDERS = "/assets/XYZ/orders/makeOrder";

    private static Path dir;
    private static int ports;
    private static WebClient stranger;
    private static WebClient alice;

    @BeforeAll
    static void followTheShortestPath(@TempDir Path folder) throws IOException {
        dir = folder.toRealPath().resolve("venue");
        tally("venue init").done();
        moveTheUsualPorts();
        tally("venue up").says("7 parts ready");
        tally("instrument add XYZ").done();
        JsonNode customer = tally("venue customer ALICE --json").json();
        stranger = new WebClient(URI.create(customer.at("/http/0").asText()));
        alice = stranger.bearing(customer.path("token").asText());
    }

    /** Another program of this machine may have 8080 or 9878. */
    private static void moveTheUsualPorts() throws IOException {
        Path file = dir.resolve("venue.conf");
        String text = Files.readString(file);
        Matcher first = Pattern.compile("\nports = (\\d+)").matcher(text);
        assertTrue(first.find(), text);
        ports = Integer.parseInt(first.group(1));
        Files.writeString(file, text.replace(":8080", ":" + (ports + 98)).replace(":9878", ":" + (ports + 99)));
    }

    @AfterAll
    static void stop() {
        tally("venue down").done();
    }

    private static Typed tally(String command) {
        return Typed.alone(command + " --dir " + dir);
    }

    private static String mode(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(dir.resolve(name)));
    }

    @Test
    void shouldAdmitNobodyWithoutAKey() {
        Typed.alone("money asset USD 2 --members 127.0.0.1:" + ports).fails(1, "key");
        Typed.alone("log dump events --connect 127.0.0.1:" + (ports + 4)).fails(1, "key");
        assertEquals(401, stranger.get("/orders/ended").status());
    }

    @Test
    void shouldGiveACustomerNoRightsOfAnOperator() {
        assertEquals(403, alice.get("/admin/participants").status());
        tally("keys list --json").json().path("keys").forEach(key -> {
            boolean isOperator = "OPERATOR".equals(key.path("participant").asText());
            assertEquals(isOperator, key.path("roles").toString().matches(".*(admin|money).*"), key::toString);
        });
    }

    @Test
    void shouldKeepItsFilesFromOtherUsers() throws IOException {
        for (String name : List.of("", "node-0", "keys", "feed", "gateway", "backup")) {
            assertEquals("rwx------", mode(name), name);
        }
        Polling.await(() -> Files.exists(dir.resolve("export.duckdb")));
        for (String name : List.of("development.key", "seal/salt", "export.duckdb")) {
            assertEquals("rw-------", mode(name), name);
        }
    }

    @Test
    void shouldListenOnLoopbackAlone() throws IOException {
        Path ss = Path.of("/usr/bin/ss");
        assumeTrue(Files.isExecutable(ss), "needs ss, of iproute2");
        byte[] output = new ProcessBuilder(ss.toString(), "-Hltunp")
                .start()
                .getInputStream()
                .readAllBytes();
        for (PartProcess part : PartProcess.all(dir)) {
            List<String> addresses = new String(output, StandardCharsets.UTF_8)
                    .lines()
                    .filter(socket -> socket.contains("pid=" + part.handle().pid() + ","))
                    .map(socket -> socket.split("\\s+")[4])
                    .toList();
            assertFalse(addresses.isEmpty(), part.name());
            addresses.forEach(address -> assertTrue(address.contains("127.0.0.1"), part.name() + ": " + address));
        }
    }

    @Test
    void shouldLetAnAnalystQueryItWhileItRuns() throws SQLException {
        tally("venue down export").says("can be queried while the venue runs");
        Polling.await(() -> Files.exists(dir.resolve("export.duckdb")));
        try (Connection analyst = DriverManager.getConnection("jdbc:duckdb:" + dir.resolve("export.duckdb"));
                Statement statement = analyst.createStatement()) {
            tally("participant add LATECOMER").done();
            Polling.await(() -> assertDoesNotThrow(() -> {
                try (ResultSet row = statement.executeQuery("FROM participants WHERE name = 'LATECOMER'")) {
                    return row.next();
                }
            }));
        }
    }

    @Test
    void shouldSyncAnOrderBeforeItsAcknowledgement() throws IOException {
        assertEquals("disk", SettingsNote.read(dir.resolve("node-0")).get("durability"));
    }

    @Test
    void shouldRejectAMistypedPrice() {
        tally("instrument protections --missing").says("no instrument lacks a protection");
        tally("instrument reference XYZ 70").done();
        String buy = "{\"side\":\"buy\",\"type\":\"limit\",\"qty\":1,\"limit\":\"%s\"}";
        assertEquals(
                "409 PRICE_COLLAR limit",
                alice.post(ORDERS, buy.formatted("7005")).error());
        alice.post(ORDERS, buy.formatted("70.05")).ok();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void shouldNeitherStartEmptyNorOpenAfterARestore() throws IOException {
        tally("venue down").says("backup is complete");
        Path backup = dir.resolve("backup");
        Typed.alone("log verify --dir " + backup + " --public-key " + dir.resolve("seal/public-key"))
                .says("(yours)", "checkpoints match, events 1 to", "verdict: clean");
        Typed.alone("log export check --no-replay --dir " + backup + " --to duckdb:" + dir.resolve("export.duckdb"))
                .says("clean");

        Path unmounted = Files.move(backup, dir.resolveSibling("unmounted"));
        tally("venue up").fails(1, "is missing", "Mount its disk");
        Files.move(unmounted, backup);
        Files.move(dir.resolve("node-0"), unmounted);
        tally("venue up").fails(1, "tally venue restore");

        tally("venue restore --from " + backup).done();
        tally("venue up").done();
        tally("order buy 1 XYZ at 70 --as ALICE").fails(1, "closed after a restore");
    }
}
