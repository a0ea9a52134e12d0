package org.tallystick.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.tallystick.client.access.Shard;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.WebClient;

/**
 * Two shards with the users ALICE, BOB and OPERATOR. Shard 0 has ABC and shard 5 has XYZ, both with the id 1. The ids of
 * shard 5's orders are above 2^53.
 */
public final class ShardFixture implements AutoCloseable {
    public static final int FAR = 5;
    public static final String OPERATOR = "OPERATOR";

    public final List<String> log = new CopyOnWriteArrayList<>();

    private final Path folder;
    private final Map<Integer, StoppableExchange> exchanges = new TreeMap<>();
    private final Map<String, String> tokens = new HashMap<>();
    private final List<Gateway> gateways = new ArrayList<>();

    public ShardFixture(Path folder) throws IOException {
        this.folder = folder;
        for (int number : List.of(0, FAR)) {
            exchanges.put(number, new StoppableExchange(Files.createDirectories(folder.resolve("exchange-" + number))));
            restart(number, "node");
            setUp(
                    number,
                    market -> market.instrument(number == 0 ? "ABC" : "XYZ")
                            .participant("ALICE", "main")
                            .participant("BOB")
                            .participant(OPERATOR, "main"));
        }
    }

    public StoppableExchange exchange(int number) {
        return exchanges.get(number);
    }

    public Shard shard(int number) {
        return new Shard(number, exchange(number));
    }

    public void setUp(int number, Consumer<MarketSetup> work) {
        try (MarketSetup market = MarketSetup.on(shard(number).exchange())) {
            work.accept(market);
        }
    }

    public void restart(int number, String from) throws IOException {
        exchange(number).start(from);
    }

    public Gateway start() {
        return start(List.of(shard(0), shard(FAR)), config -> config);
    }

    /** All its gateways have one folder. */
    public Gateway start(List<Shard> shards, UnaryOperator<GatewayConfig.Builder> changes) {
        UnaryOperator<GatewayConfig.Builder> options =
                config -> changes.apply(config.timeout(Duration.ofSeconds(30)).log(log::add));
        GatewayConfig whole = options.apply(GatewayConfig.ofShards(gatewayFolder()))
                .port(TestPorts.free())
                .build();
        Gateway gateway = Gateway.listen(whole)
                .start(
                        whole,
                        shards,
                        shard -> options.apply(GatewayConfig.of(shard.exchange(), OPERATOR, gatewayFolder())));
        gateways.add(gateway);
        return gateway;
    }

    Path gatewayFolder() {
        return folder.resolve("gateway");
    }

    public String token(String participant) {
        return tokens.computeIfAbsent(
                participant,
                name -> new TokenStore(gatewayFolder())
                        .create(name, OPERATOR.equals(name) ? TokenStore.ROLES : List.of("view", "trade"), ""));
    }

    /** {@return a user of a gateway, once that serves these shards, as in "SERVING AWAY"} */
    public WebClient user(String participant, Gateway gateway, String states) {
        WebClient user = new WebClient(gateway.address()).bearing(token(participant));
        user.await("/shards", answer -> states.equals(column(answer.ok(), "state")));
        return user;
    }

    /** {@return a field of each row, with blanks between them} */
    public static String column(JsonNode rows, String field) {
        return rows.valueStream().map(row -> row.path(field).asText()).collect(Collectors.joining(" "));
    }

    public static WebClient.Answer order(WebClient user, String ticker, String side, String price) {
        return user.post(
                "/assets/" + ticker + "/orders/makeOrder",
                "{'side':'" + side + "','type':'limit','qty':1,'limit':" + price + "}");
    }

    @Override
    public void close() {
        CloseHelper.closeAll(
                Stream.concat(gateways.stream(), exchanges.values().stream()).toList());
    }
}
