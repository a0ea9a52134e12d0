package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;
import org.tallystick.testing.WebClient;

/** Each long-running command beside a cluster that comes late, and goes. */
@Tag("process")
class ProbesTest {
    private static final String HOST = "node.test";

    private final List<Process> processes = new ArrayList<>();
    private final Map<String, Integer> ports = new LinkedHashMap<>();

    @TempDir
    private Path folder;

    @AfterEach
    void killAll() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    @Timeout(500)
    void shouldBeLiveAlwaysAndReadyWhileTheClusterRuns() throws IOException {
        // The processes know only the names in this file.
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
        try (LocalCluster cluster = LocalCluster.prepare(LocalClusterConfig.builder(folder.resolve("c"))
                .nodes(1)
                .durability(Durability.MEMORY)
                .build())) {
            int port = TestPorts.free();
            start(cluster, hosts, port, "gateway --wait --port " + port + " --data gateway");
            for (String command : List.of(
                    "fix --port " + TestPorts.free(),
                    "feed --folder feed --listen 127.0.0.1:" + TestPorts.free(),
                    "backup create --follow --interval 1s --to backup --retention 1G",
                    "seal run --follow --seal seal")) {
                port = TestPorts.free();
                start(cluster, hosts, port, command + " --metrics 127.0.0.1:" + port);
            }
            awaitAll("/ready", answer -> answer.startsWith("503 ") && answer.contains(HOST));
            assertAllLive();

            Files.writeString(hosts, "127.0.0.1 localhost " + HOST + "\n");
            cluster.startMissing();
            awaitAll("/ready", "200 ok\n"::equals);
            assertTrue(get(ports.get("seal"), "/metrics").contains("tallystick_process_ready 1"));
            Polling.until(() -> get(ports.get("backup"), "/purge"), page -> page.matches("200 (-?\\d+\\s){4}"));

            cluster.kill(0);
            awaitAll("/ready", answer -> answer.startsWith("503 "));
            assertAllLive();

            cluster.startMissing();
            awaitAll("/ready", "200 ok\n"::equals);
        }
    }

    private void assertAllLive() {
        ports.forEach((name, port) -> assertEquals("200 ok\n", get(port, "/live"), name));
    }

    private void awaitAll(String path, Predicate<String> isWanted) {
        ports.forEach((name, port) -> Polling.await(
                () -> name + ": " + get(port, path) + output(name),
                () -> isWanted.test(get(port, path)),
                Polling::pause));
    }

    private String output(String name) {
        try {
            return Files.readString(folder.resolve(name + ".log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String get(int port, String path) {
        return WebClient.HTTP
                .sendAsync(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .handle((answer, failure) ->
                        failure == null ? answer.statusCode() + " " + answer.body() : failure.toString())
                .join();
    }

    private void start(LocalCluster cluster, Path hosts, int port, String command) throws IOException {
        String name = command.substring(0, command.indexOf(' '));
        String line = command + " --members " + HOST + ":"
                + cluster.members().get(0).basePort() + " --key c/" + LocalCluster.DEVELOPMENT_KEY;
        List<String> flags = List.of(
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + folder,
                "-Djdk.net.hosts.file=" + hosts,
                "-Dsun.net.inetaddr.negative.ttl=0");
        ports.put(name, port);
        processes.add(TestJvm.of(flags, Tally.class, line.split(" "))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile())
                .start());
    }
}
