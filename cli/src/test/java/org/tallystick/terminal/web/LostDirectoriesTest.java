package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;
import org.tallystick.testing.WebClient;

/** Gateway, feed and export lose their directories after a purge, and answer as before. */
@Tag("process")
@Timeout(550)
final class LostDirectoriesTest {
    private static final int SWEEPS = 12;
    private static final int FILLS_A_SWEEP = 500;
    private static final String STATEMENT = "account statement --csv";
    private static final String FIRST_FILLS = "/fills?after=0&limit=1000";
    private static final String KEPT_FROM = "keptFrom";

    private final List<Process> processes = new ArrayList<>();
    private LocalCluster cluster;
    private Process gateway;
    private WebClient alice;
    private WebClient bob;
    private List<JsonNode> answers;
    private String statement;

    @TempDir
    private Path dir;

    @BeforeEach
    void tradeAndPurge() throws IOException {
        alone("cluster start --dir @/c --nodes 1 --durability memory --set segmentLength=128k --set logTermLength=128k")
                .done();
        cluster = LocalCluster.open(dir.resolve("c"));
        // With the default, sweeps between two timer events use up the allowance, and get fewer and larger fills.
        tally("cluster genesis --max-work-per-step 200000 --skip-memory-check").done();
        Stream.of(
                        "money asset USD 2",
                        "money asset ORE 0",
                        "instrument add ABC --base ORE --quote USD --maker-fee 1 --taker-fee 1",
                        "participant add ALICE",
                        "participant add BOB",
                        "money deposit ORE ALICE 100000",
                        "money deposit USD BOB 10000000",
                        "order sell 100000 ABC at 10 display 1 gtc --as ALICE")
                .forEach(line -> tally(line).done());
        WebClient web = new WebClient(URI.create("http://127.0.0.1:" + TestPorts.free()));
        alice = web.bearing(tally("gateway token new ALICE").done().strip());
        bob = web.bearing(tally("gateway token new BOB").done().strip());
        startGateway("");
        IntStream.range(0, SWEEPS).forEach(sweep -> sweep());
        answers = answers();
        statement = tally(STATEMENT).done();
        kill(gateway);

        tally("cluster snapshot").done();
        tally("cluster snapshot").done();
        // Events stay from the feed's oldest snapshot on, and it saves one when it stops.
        cluster.feed().stop();
        Files.deleteIfExists(cluster.feed().folder().resolve("state.before"));
        tally("cluster start").done();
        tally("seal run").done();
        tally("backup create --to @/b").done();
        String purged = tally("cluster purge --backup @/b").done();
        assertTrue(NodeFolder.open(dir.resolve("c/node-0")).events().startPosition() > 0, purged);
        delete("c/gateway");
    }

    @AfterEach
    void stop() {
        processes.forEach(LostDirectoriesTest::kill);
        CloseHelper.close(cluster);
    }

    @Test
    void shouldSayWhatIsMissingUntilASoundBackupCompletesIt() throws IOException {
        startGateway("");
        JsonNode held = get(FIRST_FILLS);
        assertTrue(held.has(KEPT_FROM) && !held.get("fills").isEmpty(), "it has what the node holds");
        assertEquals(answers.get(1).get("fills"), get("/fills").get("fills"));
        JsonNode order = get("/orders/1");
        assertEquals(
                SWEEPS * FILLS_A_SWEEP,
                order.get("fills").size() + order.get("missingFills").asInt());
        Stream.of("/orders/1", "/orders/1/why", "/assets/ABC", "/statement", "/assets/ABC/data/LOBHistory")
                .forEach(path -> assertTrue(get(path).has(KEPT_FROM), path));
        assertEquals(410, proofOfFirstFill());

        Path events = Backup.open(dir.resolve("b")).events().segment(0);
        flip(events);
        gateway.destroy();
        gateway.onExit().join();
        startGateway(" --backup @/b");
        assertEquals(held, get(FIRST_FILLS));
        awaitLog(events.getFileName().toString());
        assertEquals(
                1,
                log().lines()
                        .filter(line -> line.contains("the history begins"))
                        .count(),
                "it keeps its store");
        flip(events);
        kill(gateway);
        startGateway(" --backup @/b");
        assertEquals(answers, answers());

        String address = "127.0.0.1:" + TestPorts.free();
        String feed = "feed --cluster @/c --data @/second --listen " + address;
        String there = " --feed " + address;
        Process second = start(feed);
        awaitLog("serving at");
        tally(STATEMENT + there).fails(1, "incomplete", "--backup");
        flip(events);
        tally(STATEMENT + there + " --backup @/b").fails(1, events.getFileName().toString());
        flip(events);
        tally(STATEMENT + there + " --allow-incomplete").fails(0, "incomplete");
        assertEquals("", tally(STATEMENT + there + " --last 5").fails(0).err());
        assertTrue(tally("account statement --json" + there).fails(1).json().has("keptFromSeq"));
        tally("order status 2 --as BOB" + there).fails(1, "--backup");
        assertEquals(
                tally("order status 2 --as BOB").done(),
                tally("order status 2 --as BOB --backup @/b" + there).done());
        kill(second);
        start(feed + " --backup @/b");
        awaitLog("the history is complete now");
        assertEquals(
                statement,
                Polling.until(() -> tally(STATEMENT + there), typed -> typed.exitCode() == 0)
                        .out());

        assertAnswersAsBeforeFromBackupAndNodes();
    }

    private void assertAnswersAsBeforeFromBackupAndNodes() throws IOException {
        processes.forEach(LostDirectoriesTest::kill);
        Files.delete(dir.resolve("log"));
        delete("c/gateway");
        cluster.feed().leaveOut();
        delete("c/feed");
        start("feed --cluster @/c --backup @/b");
        startGateway(" --backup @/b");

        assertEquals(answers, answers());
        assertEquals(SWEEPS * FILLS_A_SWEEP, get("/orders/1").get("fills").size());
        assertEquals(200, proofOfFirstFill());
        awaitLog("serving at");
        assertEquals(statement, tally(STATEMENT).done(), "from the feed");
        assertEquals(statement, tally(STATEMENT + " --backup @/b").done());
    }

    @Test
    void shouldFollowARestoreAndRejectOtherBackups() throws IOException {
        String export = "log export --follow --books 1s --backup @/b --to duckdb:@/s.duckdb --connect "
                + cluster.members().get(0).archive() + " --key @/c/development.key";
        String check = "log export check --dir @/c/node-0 --backup @/b --to duckdb:@/s.duckdb";
        startGateway(" --backup @/b");
        buy(3);
        alone(export + " --until " + Instant.now()).done();
        alone(check).says("clean");
        tally("backup create --new --to @/lost").done();

        restore("b");
        String generation = generation();
        assertNotEquals("0", generation);
        assertEquals(answers, answers());
        assertEquals(409, alice.with("Tally-History", "0").get(FIRST_FILLS).status());
        String orderId = buy(2).get("orderID").asText();
        alone(export).fails(1, "restored", "generation " + generation);
        alone(export + " --rebuild-after-restore --until " + Instant.now()).done();
        assertTrue(Files.exists(dir.resolve("s_before_" + generation + ".duckdb")));
        alone(check).says("clean");
        kill(gateway);
        delete("c/gateway");
        assertRejected("lost", "diverged history");
        alone("cluster start --dir @/other --nodes 1").done();
        try (LocalCluster other = LocalCluster.open(dir.resolve("other"))) {
            alone("instrument add X --cluster " + other.folder()).done();
        }
        alone("backup create --cluster @/other --to @/foreign").done();
        assertRejected("foreign", "another exchange");
        assertRejected("none", "expected a backup");

        startGateway(" --backup @/b");
        assertEquals(generation, generation());
        assertEquals(
                2,
                bob.await("/orders/" + orderId, answer -> answer.status() < 500)
                        .ok()
                        .get("fills")
                        .size());
        tally("cluster stop").done();
        tally("backup create --to @/b").done();
        restore("b");
        assertTrue(Long.parseLong(generation()) > Long.parseLong(generation), "a restore that loses nothing counts");
    }

    private void assertRejected(String backup, String why) {
        tally("gateway --data @/new --port " + TestPorts.free() + " --backup @/" + backup)
                .fails(1, why);
        tally("feed --data @/new --backup @/" + backup).fails(1, why);
        alone("log export --dir @/c/node-0 --to duckdb:@/new --backup @/" + backup)
                .fails(1, why);
        assertEquals(
                "", tally(STATEMENT + " --backup @/" + backup).fails(1, why).out());
        assertFalse(Files.exists(dir.resolve("new")));
    }

    private void restore(String backup) {
        tally("cluster stop").done();
        delete("c/node-0");
        tally("backup restore --from @/" + backup).done();
        tally("cluster start").done();
        tally("cluster open --keep-orders --timeout 60").done();
    }

    private String generation() {
        return alice.await("/health", answer -> answer.status() == 200).header("Tally-History");
    }

    private int proofOfFirstFill() {
        return alice.text("GET", "/fills/" + answers.get(0).at("/fills/0/seq") + "/proof?side=sell")
                .statusCode();
    }

    /** Small orders get every slice of the iceberg. */
    private void sweep() {
        String buy = "{'op':'makeOrder','assetID':'ABC','side':'buy','type':'limit','limit':10,'qty':20}";
        String orders = String.join(",", Collections.nCopies(FILLS_A_SWEEP / 20, buy));
        bob.post("/orders/batch", "{'requests':[" + orders + "]}").ok();
    }

    private JsonNode buy(int quantity) {
        return bob.post(
                        "/assets/ABC/orders/makeOrder",
                        "{'side':'buy','type':'limit','limit':10,'qty':" + quantity + "}")
                .ok();
    }

    private List<JsonNode> answers() {
        return Stream.concat(
                        Stream.of(
                                        FIRST_FILLS,
                                        "/fills",
                                        "/orders/1",
                                        "/orders/1/why?after=0",
                                        "/statement?after=0",
                                        "/statement",
                                        "/margin/events",
                                        "/assets/ABC",
                                        "/assets/ABC/data/priceHistory?timescale=1m",
                                        "/assets/ABC/data/LOBHistory")
                                .map(this::get),
                        Stream.of(bob.await("/orders/ended", answer -> answer.status() < 500)
                                .ok()))
                .toList();
    }

    private JsonNode get(String path) {
        return alice.await(path, answer -> answer.status() < 500).ok();
    }

    private void startGateway(String options) throws IOException {
        gateway = start("gateway --cluster @/c --answer-timeout 30s --port "
                + alice.address().getPort() + options);
        BooleanSupplier isReady = () -> alice.send("GET", "/health", "")
                .handle((answer, down) -> down == null && answer.status() == 200)
                .join();
        Polling.within(
                Polling.TIMEOUT.multipliedBy(4),
                () -> !gateway.isAlive() || isReady.getAsBoolean(),
                () -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100)));
        assertTrue(gateway.isAlive(), this::log);
    }

    private Process start(String line) throws IOException {
        Process process = TestJvm.of(
                        List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + dir),
                        Tally.class,
                        line.replace("@", dir.toString()).split(" "))
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(dir.resolve("log").toFile()))
                .start();
        processes.add(process);
        return process;
    }

    private void awaitLog(String text) {
        Polling.await(this::log, () -> log().contains(text), Polling::pause);
    }

    private String log() {
        try {
            return Files.readString(dir.resolve("log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void kill(Process process) {
        process.destroyForcibly().onExit().join();
    }

    private static void flip(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[1 << 20] ^= 1;
        bytes[(1 << 20) + 64] ^= 1;
        Files.write(file, bytes);
    }

    private void delete(String folder) {
        IoUtil.delete(dir.resolve(folder).toFile(), false);
    }

    private Typed tally(String line) {
        return alone(line + (line.startsWith("cluster") ? " --dir @/c" : " --cluster @/c"));
    }

    private Typed alone(String line) {
        return Typed.alone(line.replace("@", dir.toString()));
    }
}
