package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.testing.MonitoringFiles;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;
import org.tallystick.testing.WebClient;
import picocli.CommandLine;

/** Metrics and log of every command that has {@code --metrics}. Shard 0 is one node, and shard 1 is down. */
@Tag("process")
@Timeout(200)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class MonitoringTest {
    private static final Map<String, Integer> PORTS = new LinkedHashMap<>();
    private static final Map<String, String> LAGS = Map.of(
            "gateway",
            "gateway_lag_seconds{shard=\"0\"}",
            "feed",
            "feed_lag_seconds",
            "seal",
            "seal_lag_seconds",
            "log",
            "export_lag_seconds");

    private static Path folder;
    private static LocalCluster cluster;
    private static Process servers;
    private static int httpPort;
    private static int fixPort;

    /** Runs each argument as a command. One JVM starts much faster than eight. */
    static final class Servers {
        private Servers() {}

        public static void main(String[] lines) {
            for (String line : lines) {
                List<String> words = new ArrayList<>(List.of(line.split(" ")));
                CommandLine command = Tally.COMMANDS.take(words);
                new Thread(() -> command.execute(words.toArray(String[]::new))).start();
            }
        }
    }

    @BeforeAll
    static void start(@TempDir Path temporary) throws IOException {
        folder = TestPorts.clusterFolder(temporary);
        httpPort = TestPorts.next();
        fixPort = httpPort + 1;
        PORTS.put("node", httpPort + 10);
        cluster = LocalCluster.start(LocalClusterConfig.builder(folder)
                .nodes(1)
                .durability(Durability.MEMORY)
                .setting("metrics", "127.0.0.1:" + PORTS.get("node"))
                .build());
        try (RemoteExchange exchange = RemoteExchange.at(cluster).open();
                MarketSetup market = MarketSetup.on(exchange)) {
            market.participant("ALICE");
        }
        Files.writeString(
                folder.resolve("shards"),
                "shard.0.members=" + cluster.members().get(0) + "\nshard.1.members=127.0.0.1:" + (httpPort + 30));
        String shards = " --shard-file shards --key " + LocalCluster.DEVELOPMENT_KEY;
        String[] lines = Stream.of(
                        "gateway --data gateway --listen 127.0.0.1:" + httpPort + shards,
                        "fix --cluster . --timeout 60 --data fix --listen 127.0.0.1:" + fixPort,
                        "binary --shard-file shards --data binary --listen 127.0.0.1:" + (httpPort + 3),
                        "feed --cluster . --data feed --listen 127.0.0.1:" + (httpPort + 2),
                        "seal run --follow --cluster .",
                        "backup create --follow --cluster . --to backup",
                        "log export --follow --to duckdb:export.duckdb --connect "
                                + cluster.members().get(0).archive() + " --key " + LocalCluster.DEVELOPMENT_KEY,
                        "shards relay" + shards)
                .map(line -> line + " --metrics 127.0.0.1:"
                        + PORTS.computeIfAbsent(line.split(" ")[0], name -> httpPort + 10 + PORTS.size()))
                .toArray(String[]::new);
        List<String> flags = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + folder);
        ProcessBuilder process = TestJvm.of(flags, Servers.class, lines)
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(folder.resolve("err").toFile());
        process.environment().put("TALLY_LOG_LEVEL", "debug");
        servers = process.start();
        await("gateway", "gateway_exchange_connected{shard=\"0\"}", value -> value == 1);
        await("fix", "fix_exchange_connected", value -> value == 1);
        await(
                "binary",
                "binary_certificate_expiry_timestamp_seconds",
                value -> value > System.currentTimeMillis() / 1e3);
        await("feed", "feed_event_sequence", value -> value > 0);
        await("seal", "seal_checkpoint_event_sequence", value -> value > 0);
        await("backup", "backup_runs", value -> value > 0);
        await("log", "export_event_sequence", value -> value > 0);
        await("shards", "relay_shard_up{shard=\"0\"}", value -> value == 1);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (servers != null) {
            servers.destroy();
            servers.waitFor(1, TimeUnit.MINUTES);
            servers.destroyForcibly().waitFor();
        }
        CloseHelper.close(cluster);
    }

    @Test
    void shouldPassPromtool() throws IOException, InterruptedException {
        Path installed = Path.of(System.getProperty("tallystick.root"), "target/kubernetes/lint-tools/bin/promtool");
        String named = System.getenv("TALLYSTICK_PROMTOOL");
        assumeTrue(named != null || Files.exists(installed), "run scripts/kubernetes/tools.sh lint first");
        try (Socket session = connect(fixPort)) {
            logOn(session, "ALICE", newToken());
            await("fix", "fix_session_next_in{session=\"ALICE/fix\"}", value -> value == 2);
            for (String name : PORTS.keySet()) {
                String page = Polling.until(() -> page(name), text -> !text.isEmpty());
                Process promtool = new ProcessBuilder(named == null ? installed.toString() : named, "check", "metrics")
                        .redirectInput(
                                Files.writeString(folder.resolve("page"), page).toFile())
                        .redirectErrorStream(true)
                        .start();
                assertEquals(List.of(), promtool.inputReader().lines().toList(), name);
                assertEquals(0, promtool.waitFor(), name);
            }
        }
    }

    @Test
    void shouldCoverEveryCommandThatServesMetrics() {
        Set<String> names = new TreeSet<>(Set.of("node"));
        Tally.commandLine().getSubcommands().values().stream()
                .filter(MonitoringTest::hasMetrics)
                .forEach(command -> names.add(command.getCommandName()));

        assertEquals(names, PORTS.keySet());
    }

    private static boolean hasMetrics(CommandLine command) {
        return command.getCommandSpec().findOption("--metrics") != null
                || command.getSubcommands().values().stream().anyMatch(MonitoringTest::hasMetrics);
    }

    @Test
    void shouldServeTheMetricsThatRulesAndPanelsName() throws IOException {
        for (String name : List.of("gateway", "fix", "binary", "feed", "seal", "backup")) {
            // Only the binary gateway has TLS.
            assertEquals(
                    name.matches("fix|gateway") ? Set.of(name + "_certificate_expiry_timestamp_seconds") : Set.of(),
                    MonitoringFiles.missingFrom(page(name), "(" + name + "|process)_.*"));
        }
        assertEquals(Set.of(), MonitoringFiles.missingFrom(page("log"), "export_.*"));
    }

    @Test
    void shouldReportFreeSpaceAtEveryProcess() throws IOException {
        for (String name : PORTS.keySet()) {
            assertEquals(Set.of(), MonitoringFiles.missingFrom(page(name), "disk_.*"), name);
        }
    }

    @Test
    void shouldCountFailedLogins() throws IOException {
        WebClient stranger = new WebClient(URI.create("http://127.0.0.1:" + httpPort)).bearing("wrong");
        stranger.await("/orders/open?shard=0", answer -> answer.status() == 401);
        await("gateway", "gateway_login_failures_total", value -> value > 0);
        await("gateway", "gateway_requests_total{status=\"4xx\"}", value -> value > 0);
        try (Socket session = connect(fixPort)) {
            logOn(session, "ALICE", "wrong");
            await("fix", "fix_login_failures_total", value -> value == 1);
        }
    }

    @Test
    void shouldCountGoodbyesByTheReasonsThatRulesName() throws IOException {
        try (Socket plain = connect(httpPort + 3)) {
            write(plain, "GET / HTTP/1.0\r\n\r\n");
            await("binary", "binary_goodbyes_total{reason=\"not_tls\"}", value -> value == 1);
        }
        String page = page("binary");
        for (String reason : String.join(
                        "|", MonitoringFiles.find("goodbyes_total\\{reason=~?\"([\\w|]+)", MonitoringFiles.alerts()))
                .split("\\|")) {
            assertTrue(page.contains("{reason=\"" + reason + "\"} 0"), reason);
        }
    }

    @Test
    void shouldLogTheWarningsOfLibrariesWithoutSecrets() throws IOException {
        String token = newToken();
        try (Socket http = connect(httpPort);
                Socket fix = connect(fixPort)) {
            write(http, "GET / HTTP/1.1\r\nHost: localhost:" + token + "\r\n\r\n");
            logOn(fix, "ALICE.log", token);
            await("fix", "fix_session_next_in{session=\"ALICE/fix.log\"}", value -> value == 2);
            send(fix, "ALICE.log", "0", "34=2|554=hush|112=x\nforged|");
            Polling.until(
                    () -> read("err"),
                    log -> log.contains(" WARN org.eclipse.jetty.") && log.contains(" WARN quickfixj.errorEvent: "));
        }
        String log = read("err");
        assertTrue(log.contains(" INFO org.eclipse.jetty."), log);
        assertTrue(Stream.of(token.substring(40), "hush", "\nforged").noneMatch(log::contains), log);
        assertFalse(read("out").contains("jetty"));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void shouldLagWhileNoEventArrives() {
        await("gateway", "gateway_exchange_connected{shard=\"1\"}", value -> value == 0);
        await("gateway", "gateway_lag_seconds{shard=\"1\"}", value -> value > 2);
        cluster.pause(0);
        try {
            LAGS.forEach((name, metric) -> await(name, metric, value -> value > 2));
        } finally {
            cluster.resume(0);
        }
        LAGS.forEach((name, metric) -> await(name, metric, value -> value < 2));
    }

    private static String newToken() {
        return new TokenStore(folder.resolve("fix")).create("ALICE", List.of("trade"), "");
    }

    private static Socket connect(int port) throws IOException {
        return new Socket("127.0.0.1", port);
    }

    private static void logOn(Socket socket, String sender, String token) throws IOException {
        send(socket, sender, "A", "34=1|98=0|108=0|554=" + token + "|");
    }

    private static void send(Socket socket, String sender, String type, String fields) throws IOException {
        String now = LocalDateTime.now(ZoneOffset.UTC).format(DateTimeFormatter.ofPattern("uuuuMMdd-HH:mm:ss"));
        String body = "35=" + type + "|49=" + sender + "|56=TALLYSTICK|52=" + now + "|" + fields;
        String text = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace('|', '\u0001');
        write(socket, text + "10=%03d\u0001".formatted(text.chars().sum() % 256));
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static void await(String server, String metric, Predicate<Double> isWanted) {
        String sample = "(?m)^tallystick_" + Pattern.quote(metric) + " (.*)";
        Polling.await(
                () -> metric + " in " + page(server) + read("err"),
                () -> MonitoringFiles.find(sample, page(server)).stream()
                        .map(Double::valueOf)
                        .anyMatch(isWanted),
                () -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50)));
    }

    /** Empty while the server does not respond. */
    private static String page(String server) {
        URI address = URI.create("http://127.0.0.1:" + PORTS.get(server) + "/metrics");
        try (InputStream in = address.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    private static String read(String file) {
        return assertDoesNotThrow(() -> Files.readString(folder.resolve(file)));
    }
}
