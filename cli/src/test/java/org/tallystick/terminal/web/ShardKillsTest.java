package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalShards;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;
import org.tallystick.testing.WebClient;
import quickfix.field.Side;

/** Gateways as processes before two shards, of which one is killed. */
@Tag("process")
@Timeout(900)
class ShardKillsTest {
    private static final String BOTH = "SERVING SERVING";
    private static final String FIRST_AWAY = "AWAY SERVING";
    private static final int NODES = Integer.getInteger("tallystick.nodes", 1);

    private final List<Process> processes = new ArrayList<>();
    private final List<LocalCluster> shards = new ArrayList<>();

    /** The client ids of the orders that a gateway has confirmed. */
    private final Set<String> confirmed = new TreeSet<>();

    private String token;

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        CloseHelper.closeAll(shards);
    }

    @Test
    void shouldTradeOnOneShardWhileTheOtherIsKilled() throws Exception {
        shards.addAll(LocalShards.prepare(
                folder,
                2,
                shard -> LocalClusterConfig.builder(shard)
                        .nodes(NODES)
                        .durability(Durability.MEMORY)
                        .build()));
        token = new TokenStore(folder.resolve("gateway")).create("ALICE", List.of("view", "trade"), "");

        // The gateway starts before shard 0, and gives both their genesis.
        startShard(1);
        WebClient alice = startGateway();
        awaitStates(alice, FIRST_AWAY);
        startShard(0);
        awaitStates(alice, BOTH);
        setUp(0, "ABC");
        setUp(1, "XYZ");
        trade(alice, "ABC");
        trade(alice, "XYZ");

        shards.get(0).kill(IntStream.range(0, NODES).boxed().toList());
        long killedNs = System.nanoTime();
        do {
            trade(alice, "XYZ");
        } while (!FIRST_AWAY.equals(states(alice)));
        System.out.printf(
                "shard 0 was away after %d ms; orders confirmed so far: %d%n",
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killedNs), confirmed.size());
        assertEquals("503 SHARD_AWAY", order(alice, "ABC", "refused").error());
        assertEquals("0", alice.get("/fills?partial=true").text("missingShards/0"));

        processes.get(0).destroyForcibly().onExit().join();
        alice = startGateway();
        awaitStates(alice, FIRST_AWAY);
        assertEquals("ABC AWAY", alice.get("/assets/all").text("0/ticker", "0/phase"), "it remembers the instruments");
        trade(alice, "XYZ");
        startShard(0);
        awaitStates(alice, BOTH);
        trade(alice, "ABC");

        shards.get(1).kill(IntStream.range(0, NODES).boxed().toList());
        awaitStates(alice, "SERVING AWAY");
        trade(alice, "ABC");
        startShard(1);
        awaitStates(alice, BOTH);
        trade(alice, "XYZ");
        JsonNode open =
                alice.await("/orders/open", answer -> answer.status() == 200).ok();
        assertEquals(
                List.copyOf(confirmed),
                open.findValuesAsText("clientOrderID").stream().sorted().toList());
        assertFixServesOneShard();
    }

    private void assertFixServesOneShard() throws Exception {
        Process refused = tally("fix-0.log", "fix");
        assertEquals(2, refused.waitFor());
        assertTrue(said("fix-0.log").contains("give --shard, one of"), said("fix-0.log"));

        int port = TestPorts.free();
        tally("fix-1.log", "fix", "--shard=1", "--port=" + port, "--data=" + folder.resolve("gateway"));
        try (StockFixClient client = new StockFixClient("ALICE", token, port, port)) {
            Polling.until(client::port, connected -> connected != 0);
            client.order("elsewhere", Side.BUY, 1);
            String text = Polling.until(() -> List.copyOf(client.texts), texts -> !texts.isEmpty())
                    .get(0);
            assertTrue(text.contains("ABC on shard 1, the only one that this gateway serves"), text);
            assertEquals(0, client.accepted.get());
        }
    }

    private void startShard(int number) {
        shards.get(number).startMissing();
        shards.get(number).awaitLeader(LocalCluster.TIMEOUT);
    }

    private void setUp(int shard, String symbol) {
        try (RemoteExchange exchange =
                        RemoteExchange.at(shards.get(shard)).shard(shard).open();
                MarketSetup market = MarketSetup.on(exchange)) {
            market.instrument(symbol).participant("ALICE");
        }
    }

    /** A busy machine may make a response late. The client's id makes it safe to ask again. */
    private void trade(WebClient user, String ticker) {
        String id = ticker + confirmed.size();
        Polling.until(() -> order(user, ticker, id), answer -> answer.status() < 500)
                .ok();
        confirmed.add(id);
    }

    private static WebClient.Answer order(WebClient user, String ticker, String id) {
        return user.post(
                "/assets/" + ticker + "/orders/makeOrder",
                "{'side':'buy','type':'limit','qty':1,'limit':9,'clientOrderID':'" + id + "'}");
    }

    private static String states(WebClient user) {
        return user.get("/shards").text("0/state", "1/state");
    }

    private static void awaitStates(WebClient user, String wanted) {
        Polling.until(() -> states(user), wanted::equals);
    }

    private WebClient startGateway() throws IOException {
        int port = TestPorts.free();
        String log = "gateway-" + port + ".log";
        tally(log, "gateway", "--port=" + port);
        Polling.until(() -> said(log), text -> text.contains("Trading page"));
        return new WebClient(URI.create("http://127.0.0.1:" + port)).bearing(token);
    }

    private String said(String log) {
        try {
            return Files.readString(folder.resolve(log));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Process tally(String log, String... words) throws IOException {
        String[] line = Stream.concat(Stream.of(words), Stream.of("--cluster=" + folder))
                .toArray(String[]::new);
        Process process = TestJvm.of(List.of("-XX:+UseSerialGC", "-Djava.io.tmpdir=" + folder), Tally.class, line)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(log).toFile())
                .start();
        processes.add(process);
        return process;
    }
}
