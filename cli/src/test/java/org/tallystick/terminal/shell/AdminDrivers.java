package org.tallystick.terminal.shell;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.tallystick.admin.ShardAdmin;
import org.tallystick.admin.ShardException;
import org.tallystick.admin.ShardResults;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.embedded.ShardFile;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.Durability;
import org.tallystick.node.ExchangeNode;
import org.tallystick.node.Member;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.testing.NodeThread;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** Two shards in this process, and the three ways to administer them. */
final class AdminDrivers implements AutoCloseable {
    static final String UNCLEARED = ",'clearing':null";

    static final String DONE = "DONE";
    static final String OPERATOR = "OPERATOR";

    final Path file;
    ShardAdmin admin;
    WebClient web;

    private final Path dir;
    private final List<String> members = List.of("127.0.0.1:" + TestPorts.next(), "127.0.0.1:" + TestPorts.next());
    private final NodeThread[] nodes = new NodeThread[2];
    private final RemoteShards shards;
    private final StringWriter out = new StringWriter();
    private final TradingShell shell;
    private int timeoutS;
    private Gateway gateway;
    private CompletableFuture<?> gatewayStart;

    /** Each command returns DONE, "MISSED [shards]", or the code of its rejection. */
    enum Driver {
        TERMINAL,
        HTTP,
        JAVA
    }

    AdminDrivers(Path dir) throws IOException {
        this.dir = dir;
        file = Files.writeString(
                dir.resolve("shards.properties"),
                "shard.0.members=" + members.get(0) + "\nshard.1.members=" + members.get(1));
        startShard(0);
        startShard(1);
        shards = RemoteShards.open(ShardFile.read(file), way -> way);
        shell = new TradingShell(
                Tally.COMMANDS,
                Map.of("--shard-file", file.toString()),
                false,
                null,
                new PrintWriter(out),
                new PrintWriter(Writer.nullWriter()));
        timeout(60);
    }

    void startShard(int shard) {
        NodeConfig config = NodeConfig.builder(dir.resolve("node-" + shard))
                .member(0, Member.parse(members.get(shard)))
                .durability(Durability.MEMORY)
                .logFile(dir.resolve("node-" + shard + ".log"))
                .build();
        nodes[shard] = new NodeThread(new ExchangeNode(config)).start();
        Polling.await(nodes[shard]::isLeader);
    }

    void stopShard(int shard) {
        nodes[shard].stop();
    }

    /** For terminal and Java. */
    void timeout(int seconds) {
        timeoutS = seconds;
        CloseHelper.close(admin);
        admin = new ShardAdmin(shards.all(), OPERATOR, Duration.ofSeconds(seconds));
    }

    /** It serves before its start returns, which waits for a shard that is down. */
    void startGateway(String... states) {
        Path data = dir.resolve("gateway");
        UnaryOperator<GatewayConfig.Builder> options =
                config -> config.timeout(Polling.TIMEOUT).log(line -> {});
        GatewayConfig whole = options.apply(GatewayConfig.ofShards(data))
                .port(TestPorts.free())
                .build();
        gateway = Gateway.listen(whole);
        web = web == null
                ? new WebClient(gateway.address()).bearing(new TokenStore(data).create(OPERATOR, TokenStore.ROLES, ""))
                : web.at(gateway.address());
        gatewayStart = CompletableFuture.runAsync(
                () -> gateway.start(
                        whole, shards.all(), it -> options.apply(GatewayConfig.of(it.exchange(), OPERATOR, data))),
                task -> new Thread(task).start());
        awaitGateway(states);
    }

    void awaitGateway(String... states) {
        web.await("/shards", answer -> answer.json().findValuesAsText("state").equals(List.of(states)));
    }

    void stopGateway() {
        gatewayStart.join();
        Polling.await(() -> Files.exists(dir.resolve("gateway/shard-1/instruments.json")));
        gateway.close();
    }

    JsonNode type(String line) {
        out.getBuffer().setLength(0);
        return new Typed(shell.runScript(line + " --json --timeout " + timeoutS), out.toString(), "").json();
    }

    String addInstrument(Driver driver, String symbol, Integer shard) {
        return switch (driver) {
            case TERMINAL ->
                typed("instrument add " + symbol + " --uncleared" + (shard == null ? "" : " --shard " + shard));
            case HTTP -> posted("/admin/asset?shard=" + Objects.toString(shard, "auto"), instrument(symbol, UNCLEARED));
            case JAVA -> called(() -> admin.addInstrument(symbol, shard));
        };
    }

    /** Without naming a shard. */
    String addSpotMarket(Driver driver, String symbol, String base, String quote) {
        return switch (driver) {
            case TERMINAL -> typed("instrument add " + symbol + " --base " + base + " --quote " + quote);
            case HTTP ->
                posted(
                        "/admin/asset?shard=auto",
                        instrument(
                                symbol,
                                ",'clearing':{'kind':'spot','baseCurrency':'" + base + "','currency':'" + quote
                                        + "'}"));
            case JAVA -> {
                ClearingTerms terms = ClearingTerms.spot(
                        admin.addAsset(base, 2).orThrow(),
                        admin.addAsset(quote, 2).orThrow(),
                        0,
                        0);
                yield called(() -> admin.addInstrument(
                        symbol,
                        null,
                        quote,
                        (session, id) -> session.defineClearedInstrument(id, symbol, "", 0, 1, 0, 1, 1, 9, terms)));
            }
        };
    }

    String addAsset(Driver driver, String symbol, int decimals) {
        return switch (driver) {
            case TERMINAL -> typed("money asset " + symbol + " " + decimals);
            case HTTP -> posted("/admin/currency", "{'symbol':'" + symbol + "','decimals':" + decimals + "}");
            case JAVA -> outcome(admin.addAsset(symbol, decimals));
        };
    }

    String block(Driver driver, String participant, int id) {
        return switch (driver) {
            case TERMINAL -> typed("participant block " + participant);
            case HTTP -> posted("/admin/block", "{'participant':'" + participant + "'}");
            case JAVA ->
                outcome(admin.sendToAll(session ->
                        session.command(OperatorCommand.of("BlockRequest").set("participantId", id))));
        };
    }

    static String instrument(String symbol, String more) {
        return "{'ticker':'" + symbol + "','tickSize':1,'lotSize':1" + more + "}";
    }

    private String typed(String line) {
        JsonNode answer = type(line);
        List<JsonNode> failed = answer.path("shards")
                .valueStream()
                .filter(it -> it.has("error"))
                .map(it -> it.get("shard"))
                .toList();
        return failed.size() == 1
                ? "MISSED " + failed
                : answer.at("/error/code").asText(DONE);
    }

    String posted(String path, String body) {
        JsonNode answer = web.post(path, body).json();
        String code = answer.path("code").asText(DONE);
        return code.equals("SHARD_MISSED")
                ? "MISSED " + answer.get("missingShards")
                : code.replace("SHARD_AWAY", ShardException.UNAVAILABLE);
    }

    private static String outcome(ShardResults<?> results) {
        return results.isComplete() || results.done().isEmpty()
                ? called(results::orThrow)
                : "MISSED " + results.missed();
    }

    private static String called(Runnable command) {
        try {
            command.run();
            return DONE;
        } catch (ShardException e) {
            return e.code();
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(gateway, shell, admin, shards, nodes[0]::stop, nodes[1]::stop);
    }
}
