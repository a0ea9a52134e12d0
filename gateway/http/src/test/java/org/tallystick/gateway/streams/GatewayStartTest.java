package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.CRC32;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.internal.NodeEvents;
import org.tallystick.client.internal.WholeRecord;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.GatewayFixture;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.feed.FeedConfig;
import org.tallystick.gateway.feed.FeedServer;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.market.ChannelKind;
import org.tallystick.gateway.market.MarketKeeper;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.SavedMarket;
import org.tallystick.gateway.market.StreamProbe;
import org.tallystick.gateway.socket.SocketLimits;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** Whole gateways that start from their folder or from a feed process, at one exchange. */
@Tag("slow")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class GatewayStartTest {
    private static final String MAKE = "/assets/ABC/orders/makeOrder";
    private static final String ALICE = "ALICE";
    private static final String BOB = "BOB";
    private static final String STATE = "market.state";
    private static final List<String> PATHS = List.of(
            "/assets/all",
            "/assets/ABC/data/LOBSnapshot",
            "/assets/ABC/data/trades",
            "/assets/ABC/data/priceHistory",
            "/assets/ABC/data/LOBHistory",
            "/orders/open",
            "/orders/ended",
            "/orders/by-client-id/iceberg",
            "/fills",
            "/positions");

    private final GatewayFixture fixture = new GatewayFixture();
    private final Gateway steady = fixture.start();
    private final WebClient alice = fixture.user(ALICE, steady);
    private final WebClient bob = fixture.user(BOB, steady);
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final List<String> hiddenIds = new ArrayList<>();
    private final String revoked = fixture.token(ALICE);

    /** Every hidden number has the digits 777. */
    @BeforeAll
    void trade() throws IOException {
        for (String order : List.of(
                "'side':'sell','type':'limit','qty':777009,'limit':11,'displayQty':5,'clientOrderID':'iceberg'",
                "'side':'buy','type':'stop','qty':7771,'stopPrice':777",
                "'side':'buy','type':'dark','qty':7772,'triggerPrice':7.77")) {
            hiddenIds.add(
                    alice.post(MAKE, "{" + order + "}").ok().get("orderID").asText());
            buy();
        }
        alice.post("/assets/ABC/alerts/makeAlert", "{'triggerPrice':777,'note':'secret'}")
                .ok();
        TokenStore tokens = new TokenStore(fixture.folder());
        Polling.await(() -> tokens.list().stream().allMatch(token -> tokens.isMoved(token.id())));
        tokens.revoke(TokenStore.idOf(revoked));
        Path other = fixture.folder().resolve("other");
        try (Gateway gateway = start(fixture.admin(), other)) {
            alice.at(gateway.address()).bearing(revoked).await("/positions", answer -> answer.status() != 200);
        }
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    private void buy() {
        bob.post(MAKE, "{'side':'buy','type':'limit','qty':2,'limit':11}").ok();
    }

    private Gateway start(ExchangeEndpoint exchange, Path folder) {
        log.clear();
        return Gateway.launch(GatewayConfig.of(exchange, GatewayFixture.OPERATOR, folder)
                .port(TestPorts.free())
                .timeout(Duration.ofSeconds(30))
                .window(8)
                .log(log::add)
                .build());
    }

    private void assertAnswersAsTheSteadyOne(Gateway gateway, Path folder, String logged) {
        assertTrue(log.toString().contains(logged), log::toString);
        WebClient user =
                new WebClient(gateway.address()).bearing(new TokenStore(folder).create(ALICE, List.of("view"), ""));
        WebClient.Answer health = user.await("/health", answer -> "false".equals(answer.text("history/filling")));
        assertEquals("0", health.header("Tally-History"), log::toString);
        PATHS.forEach(path -> assertEquals(alice.get(path).ok(), user.get(path).ok(), path));
        // Its folder has neither token.
        alice.at(gateway.address()).get("/positions").ok();
        assertEquals(401, user.bearing(revoked).get("/positions").status());
    }

    @Test
    void shouldGoOnFromItsStateAndRefuseAnyOther(@TempDir Path folder) throws Exception {
        try (Gateway first = start(fixture.admin(), folder)) {
            assertAnswersAsTheSteadyOne(first, folder, "");
        }
        buy();
        try (Gateway second = start(fixture.admin(), folder)) {
            assertAnswersAsTheSteadyOne(second, folder, "continuing from its snapshot");
            assertFalse(log.toString().contains("rebuilt"), log::toString);
        }

        byte[] bytes = Files.readAllBytes(folder.resolve(STATE));
        bytes[bytes.length / 2]++;
        Files.write(folder.resolve(STATE), bytes);
        assertNull(new SavedMarket(folder, log::add).load(8));
        assertTrue(log.toString().contains("does not match its checksum"), log::toString);

        try (StreamServer other = new StreamServer(EngineDay.empty(), 8, SocketLimits.DEFAULT)) {
            new SavedMarket(folder, log::add).save(other.market);
        }
        try (Gateway third = start(fixture.admin(), folder)) {
            assertAnswersAsTheSteadyOne(third, folder, "is rejected and rebuilt");
        }
    }

    @Test
    void shouldRecoverThePaymentsThatAnOlderStateLacks(@TempDir Path folder) throws IOException {
        WebClient operator = fixture.user(GatewayFixture.OPERATOR, steady);
        operator.post("/admin/currency", "{'symbol':'USD','decimals':0}").ok();
        operator.post(
                        "/admin/asset",
                        "{'ticker':'P','tickSize':1,'lotSize':1,'clearing':{'kind':'perpetual','currency':'USD','takerFeePpm':20000,'maxPriceAgeMs':null,'fundingIntervalMs':null,'tiers':[%s]}}"
                                .formatted(MoneyFixture.TIER))
                .ok();
        operator.post("/assets/P/admin/phase", "{'phase':'continuous'}").ok();
        operator.post("/assets/P/admin/mark", "{'price':100}").ok();
        for (String user : List.of(ALICE, BOB)) {
            operator.post("/admin/deposit", "{'currency':'USD','account':'%s/main','amount':99}".formatted(user))
                    .ok();
        }
        bob.post("/assets/P/orders/makeOrder", MoneyFixture.limit("sell", 1, 100))
                .ok();
        alice.post("/assets/P/orders/makeOrder", MoneyFixture.limit("buy", 1, 100))
                .ok();
        operator.post("/assets/P/admin/funding", "{'rate':0.01}").ok();
        start(fixture.admin(), folder).close();

        // The payments are a flag, and 18 bytes for each of these two positions. Only empty lists follow them.
        byte[] saved = Files.readAllBytes(folder.resolve(STATE));
        int zeros = 0;
        while (saved[saved.length - Long.BYTES - 1 - zeros] == 0) {
            zeros++;
        }
        // Those are two zeros, and three for each participant.
        int end = saved.length - Long.BYTES - (2 + (zeros - 2) / 3 * 3) - 1 - 2 * 18;
        CRC32 crc = new CRC32();
        crc.update(saved, 0, end);
        Files.write(
                folder.resolve(STATE),
                ByteBuffer.allocate(end + Long.BYTES)
                        .put(saved, 0, end)
                        .putLong(crc.getValue())
                        .array());
        try (Gateway upgraded = start(fixture.admin(), folder)) {
            alice.at(upgraded.address())
                    .await(
                            "/positions?asset=P",
                            answer -> "2 -1 -3 -"
                                    .equals(Watcher.fields(
                                            answer.ok().get("positions"), "fees funding netProfit costsSince")));
            assertAnswersAsTheSteadyOne(upgraded, folder, "continuing from its snapshot");
        }
    }

    @Test
    void shouldStartFromAFeedProcessAndFillItsPast(@TempDir Path folder) {
        String address = "127.0.0.1:" + TestPorts.free();
        ExchangeEndpoint admin = fixture.admin();
        try (FeedServer feed = FeedServer.launch(FeedConfig.of(admin, folder.resolve("feed"), address)
                .trust(fixture.exchange().developmentKey().publicKey())
                .log(line -> {})
                .build())) {
            feed.ready().join();
            try (Gateway late = start(new WithFeed(admin, address), folder)) {
                buy();
                assertAnswersAsTheSteadyOne(late, folder, "starting from a feed process's snapshot");
            }
            assertServesWithoutItsPastInASmallHeap(new WithFeed(admin, address), folder.resolve("feed"));
        }
        assertTrue(new SavedMarket(folder, log::add).load(8).start().isWhole());
    }

    private void assertServesWithoutItsPastInASmallHeap(ExchangeEndpoint exchange, Path folder) {
        MarketState market = new MarketState(8);
        WholeRecord record = new WholeRecord(new NodeEvents(exchange), null, log::add);
        StreamProbe probe = new StreamProbe(exchange, record, () -> false);
        try (MarketKeeper keeper = new MarketKeeper(market, new SavedMarket(folder, log::add), probe, log::add, e -> {})
                .mostOrderBytes(1_000)) {
            keeper.restore(() -> Integer.MAX_VALUE);
            keeper.start();
            keeper.filled().join();
        }
        assertTrue(log.toString().contains("the heap does not hold a second copy"), log::toString);
        assertFalse(market.start().isWhole());
        assertTrue(market.order(Long.parseLong(hiddenIds.get(0))).isLive());
    }

    private record WithFeed(ExchangeEndpoint exchange, String feed) implements ExchangeEndpoint {
        @Override
        public ConnectionConfig connectionConfig(String principal) {
            return exchange.connectionConfig(principal);
        }

        @Override
        public EventStreamConfig eventStreamConfig() {
            return exchange.eventStreamConfig().feeds(List.of(feed));
        }

        @Override
        public IdleStrategy idleStrategy() {
            return exchange.idleStrategy();
        }
    }

    @Test
    void shouldShowNothingHiddenInAnyRouteOrChannel() {
        List<JsonNode> seen = new ArrayList<>();
        bob.get("/openapi.json").ok().get("paths").properties().stream()
                .filter(path -> path.getValue().has("get") && !path.getKey().matches(".*/(ws|openapi.json)"))
                .map(path -> path.getKey()
                        .substring(Routes.PREFIX.length())
                        .replace("{assetID}", "ABC")
                        .replace("{clientOrderID}", "iceberg")
                        .replace("{calendar}", "none"))
                .flatMap(path -> hiddenIds.stream()
                        .map(id -> path.replaceAll("\\{\\w+}", id))
                        .distinct())
                .forEach(path -> seen.add(bob.get(path).json()));
        Watcher watcher = new Watcher(steady.address(), fixture.token(BOB));
        for (ChannelKind kind : ChannelKind.values()) {
            watcher.subscribe(
                    kind.text() + (kind.isOfAsset() ? " ABC" : "") + (kind == ChannelKind.CANDLES ? " 1m" : ""));
        }
        buy();
        seen.addAll(watcher.sync().messages);

        assertTrue(shown(alice.get("/orders/open").ok()).contains("777"));
        assertEquals(1, watcher.list("orders ABC").size(), "only the iceberg's slice is displayed");
        seen.forEach(answer ->
                assertFalse(shown(answer).matches(".*(77[67]|7\\.77|ALICE|secret|STOP|DARK).*"), answer::toString));
    }

    /** Without the numbers that may have any digits. */
    private static String shown(JsonNode answer) {
        return answer.toString()
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "")
                .replaceAll(
                        "\"(time|created|checksum|clusterID|clOrdId|credential|expires|peers|gateways?|address|session|\\w*[sS]eq)\":(\"[^\"]*\"|\\d+|\\[[^]]*])",
                        "");
    }
}
