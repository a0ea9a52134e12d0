package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.door.Sites;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.testing.TestJvm;
import org.tallystick.testing.WebClient;

/** Gateways as processes before three nodes, which die and stall under a stream of orders. */
@Tag("process")
class GatewayProcessesTest {
    private static final String MAKE = "/assets/ABC/orders/makeOrder";
    private static final int BATCH = 40;

    private record Running(Process process, BufferedReader out, URI address) {}

    private final List<Process> processes = new ArrayList<>();
    private final Map<String, JsonNode> outcomes = new HashMap<>();
    private WebClient alice;

    @TempDir
    private Path folder;

    @AfterEach
    void killGateways() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    @Timeout(280)
    void shouldLoseAndDoubleNothing() throws Exception {
        try (LocalCluster cluster = LocalCluster.start(LocalClusterConfig.builder(folder)
                .nodes(3)
                .durability(Durability.MEMORY)
                .setting("heartbeatTimeout", "1s")
                .build())) {
            Running first = start();
            Running second = start();
            try (RemoteExchange exchange = RemoteExchange.at(cluster).open();
                    MarketSetup market = MarketSetup.on(exchange)) {
                market.instrument("ABC").participant("ALICE");
            }
            String token = tally("new", "ALICE").strip();
            alice = new WebClient(second.address()).bearing(token);

            sendThrough(first, () -> first.process().destroyForcibly());
            int leader = cluster.awaitLeader(LocalCluster.TIMEOUT);
            sendThrough(second, () -> cluster.kill(leader));
            stall(cluster);

            Running third = start();
            outcomes.forEach((body, outcome) -> assertEquals(outcome, insist(alice.at(third.address()), MAKE, body)));
            assertEquals(
                    outcomes.size(),
                    alice.await("/orders/open", answer -> answer.status() == 200)
                            .ok()
                            .size());

            insist(alice.at(third.address()), "/orders/cancelAfter", "{'timeout':1}");
            third.process().destroyForcibly();
            alice.await(
                    "/orders/open",
                    answer -> answer.status() == 200 && answer.json().isEmpty());

            assertTrue(tally("list").contains(TokenStore.idOf(token) + "  ALICE"));
            tally("revoke", token);
            assertEquals(401, alice.get("/orders/open").status());
            second.process().toHandle().destroy();
            assertTrue(second.out().lines().anyMatch(line -> line.startsWith("The gateway has stopped")));
        }
    }

    /** The fault strikes after the first answer of a batch. Then all its orders are repeated. */
    private void sendThrough(Running gateway, Runnable fault) {
        Map<String, CompletableFuture<WebClient.Answer>> sent = new HashMap<>();
        for (int i = 0; i < BATCH; i++) {
            String body = order(outcomes.size() + i);
            sent.put(body, alice.at(gateway.address()).send("POST", MAKE, body).exceptionally(lost -> null));
            if (i == BATCH * 3 / 4) {
                CompletableFuture.anyOf(sent.values().toArray(CompletableFuture<?>[]::new))
                        .join();
                fault.run();
            }
        }
        sent.forEach((body, answer) -> {
            outcomes.put(body, insist(alice, MAKE, body));
            if (answer.join() != null && answer.join().status() < 500) {
                assertEquals(answer.join().ok(), outcomes.get(body));
            }
        });
    }

    /** What a look-up says after a time-out stays true: the count of open orders shows that later. */
    private void stall(LocalCluster cluster) {
        int leader = cluster.awaitLeader(LocalCluster.TIMEOUT);
        int id = outcomes.size();
        cluster.pause(leader);
        CompletableFuture<WebClient.Answer> health = alice.send("GET", "/health", "");
        String error = alice.post(MAKE, order(id)).error();
        assertEquals("503 UNAVAILABLE", health.join().error());
        cluster.resume(leader);
        if (alice.await("/orders/by-client-id/o" + id, answer -> answer.status() < 500)
                        .status()
                == 200) {
            assertEquals("504 TIMEOUT", error);
            outcomes.put(order(id), insist(alice, MAKE, order(id)));
        } else {
            assertTrue(error.equals("504 TIMEOUT") || error.equals("503 UNAVAILABLE"), error);
        }
    }

    private static String order(int id) {
        return "{'side':'buy','type':'limit','qty':1,'limit':9,'clientOrderID':'o" + id + "'}";
    }

    private static JsonNode insist(WebClient client, String path, String body) {
        return Stream.generate(() -> client.post(path, body))
                .limit(30)
                .filter(answer -> answer.status() < 503)
                .findFirst()
                .orElseThrow()
                .ok();
    }

    private String tally(String... words) {
        StringWriter out = new StringWriter();
        String[] line = Stream.concat(Stream.of(words), Stream.of("--cluster", folder.toString()))
                .toArray(String[]::new);
        assertEquals(
                0,
                Tally.COMMANDS
                        .build(TokenCommand.class, "token")
                        .setOut(new PrintWriter(out))
                        .execute(line));
        return out.toString();
    }

    private Running start() throws IOException {
        Process process = TestJvm.of(
                        List.of("-XX:+UseSerialGC", "-Djava.io.tmpdir=" + folder),
                        Tally.class,
                        "gateway",
                        "--cluster",
                        folder.toString(),
                        "--port",
                        Integer.toString(TestPorts.free()),
                        "--answer-timeout",
                        "2s")
                .redirectErrorStream(true)
                .start();
        processes.add(process);
        List<String> said = new ArrayList<>();
        String line = process.inputReader()
                .lines()
                .peek(said::add)
                .filter(text -> text.startsWith("Trading page"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(said));
        return new Running(process, process.inputReader(), Sites.origin(line.substring(line.indexOf("http"))));
    }
}
