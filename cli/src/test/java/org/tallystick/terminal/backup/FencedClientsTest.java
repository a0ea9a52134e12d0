package org.tallystick.terminal.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.GatewayEndpoint;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.binary.BinaryConfig;
import org.tallystick.gateway.binary.BinaryGateway;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.feed.FeedConfig;
import org.tallystick.gateway.feed.FeedServer;
import org.tallystick.gateway.fix.FixConfig;
import org.tallystick.gateway.fix.FixGateway;
import org.tallystick.gateway.fix.session.ScheduleOptions;
import org.tallystick.node.access.TakeoverMark;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Polling;

/** Clients and gateways at an address where first the new site runs, and then the old one. */
@Timeout(550)
@Tag("process")
final class FencedClientsTest {
    private static final String OLD = "old site";
    private static final String RETIRED = "is retired";
    private static final String OPERATOR = "OPERATOR";
    private static final String HEADER = "Tally-Takeover";

    @TempDir
    private Path dir;

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final Map<String, String> tokens = new HashMap<>();
    private RemoteExchange exchange;
    private FeedServer feed;
    private Gateway http;
    private FixGateway fix;
    private BinaryGateway binary;

    @AfterEach
    void stop() {
        closeParts();
        tally("cluster stop --dir @/c");
    }

    @Test
    void shouldServeTheClosedSiteAndRefuseTheOldOne() throws Exception {
        start(" --nodes 1");
        List.of(
                        "instrument add ABC",
                        "money asset USD 2",
                        "instrument add GOLD --future --quote USD --tick 1 --margin 10/5 --max-price-age off --index 100",
                        "participant add BOB",
                        "backup create --to @/b")
                .forEach(line -> tally(line + " --cluster @/c").done());
        Instant backedUp = Instant.now();
        setAside("old");
        tally("backup restore --take-over --from @/b --cluster @/c --keys @/old")
                .done();
        start("");
        Files.writeString(dir.resolve("prices"), "GOLD,102\nGOLD,101\n");
        CompletableFuture<Typed> prices =
                CompletableFuture.supplyAsync(() -> tally("money feed @/prices --cluster @/c"));
        launchParts("first");
        Polling.await(() -> feed.obstacle() == null && http.obstacle() == null && fix.obstacle() == null);
        GatewayEndpoint remote = GatewayEndpoint.at(binary.url()).withKey(exchange.key());
        assertOrdersRejected("first", remote, RejectReason.SITE_CLOSED, "is closed");
        for (MarketFeed reader : readers(exchange, remote)) {
            assertTrue(reader.awaitCaughtUp(Polling.TIMEOUT), reader::obstacle);
            assertEquals(SiteState.CLOSED, reader.siteState());
            reader.close();
        }
        Map<Long, Long> seen = remote.takeovers().all();
        assertEquals(1, seen.size());
        String header = send(request("/session")).headers().firstValue(HEADER).orElseThrow();
        exportUntil(backedUp);
        assertFalse(prices.isDone(), () -> prices.join().toString());
        tally("cluster open --dir @/c").done();
        prices.join().says("1 price sent", "0 bad lines");

        setAside("new");
        Files.move(dir.resolve("old"), dir.resolve("c"));
        start("");
        awaitObstacles(OLD);
        assertThrows(OutdatedSiteException.class, () -> trader(exchange));
        try (ExchangeConnection plain = exchange.open("BOB", new ConnectionListener() {})) {
            ExchangeSession session = plain.openSession(SessionConfig.of("BOB", "plain"), new SessionListener() {});
            Polling.await(() -> plain.outdatedSite() != null, plain::poll);
            assertFalse(session.isEstablished());
        }
        try (ExchangeConnection stranger =
                GatewayEndpoint.at(binary.url()).withKey(exchange.key()).open("", new ConnectionListener() {})) {
            Polling.await(() -> String.valueOf(stranger.lastFailure()).contains(OLD), stranger::poll);
            // The gateway refuses the client first, and then notes the site.
            Polling.await(() -> String.valueOf(binary.obstacle()).contains(OLD), stranger::poll);
        }
        assertEquals(503, order("first").statusCode());
        assertFalse(log.toString().contains("drops"), log::toString);
        tally("log export --follow --rebuild-after-restore --to duckdb:@/store --connect " + archive())
                .fails(1, "belongs to the site of takeover");
        closeParts();
        assertThrows(OutdatedSiteException.class, () -> launchParts("first"));
        Polling.await(() -> String.valueOf(feed.obstacle()).contains(OLD));
        closeParts();

        assertRefusedByClientsAlone(seen, header);
        TakeoverMark.readAll(dir.resolve("b"), log::add)
                .values()
                .iterator()
                .next()
                .write(dir.resolve("c/node-0"));
        awaitObstacles(RETIRED);
        assertOrdersRejected(
                "second",
                GatewayEndpoint.at(binary.url()).withKey(exchange.key()),
                RejectReason.SITE_RETIRED,
                "has taken over");
        assertTrue(binary.obstacle().contains(RETIRED));
    }

    /** The old site's own gateways know of no takeover. */
    private void assertRefusedByClientsAlone(Map<Long, Long> seen, String header) throws Exception {
        launchParts("second");
        GatewayEndpoint remote = GatewayEndpoint.at(binary.url()).withKey(exchange.key());
        RemoteExchange direct = own(RemoteExchange.at(dir.resolve("c"))
                .driver(exchange.aeronFolder(), null)
                .open());
        direct.takeovers().add(1, Long.MAX_VALUE);
        trader(direct).close();
        seen.forEach(remote.takeovers()::add);
        seen.forEach(direct.takeovers()::add);
        assertThrows(OutdatedSiteException.class, () -> trader(remote));
        for (MarketFeed reader : readers(direct, remote)) {
            assertTrue(reader.pollUntil(() -> reader.outdatedSite() != null, Polling.TIMEOUT), reader::obstacle);
            assertEquals(0, reader.seq());
            reader.close();
        }
        assertTrue(send(request("/session").header(HEADER, header)).body().contains("OUTDATED_SITE"));
        assertEquals(400, send(request("/session").header(HEADER, "7")).statusCode());
        assertNull(http.obstacle());
    }

    private List<MarketFeed> readers(ExchangeEndpoint... ways) {
        return Stream.of(ways)
                .flatMap(way -> Stream.of(
                        new MarketFeed().takeovers(way.takeovers()).connect(way.eventStreamConfig()),
                        new MarketFeed().takeovers(way.takeovers()).viewOf(2).connect(way.eventStreamConfig()),
                        new MarketFeed().takeovers(way.takeovers()).connect(way.publicFeedConfig())))
                .map(this::own)
                .toList();
    }

    private void assertOrdersRejected(String name, ExchangeEndpoint way, RejectReason reason, String words)
            throws Exception {
        tally("order buy 1 ABC at 10 --as BOB --cluster @/c").fails(1, words);
        String body = order(name).body();
        assertTrue(body.contains(reason.name()) && body.contains(words), body);
        assertEquals(200, send(request("/assets/ABC")).statusCode());
        try (Trader trader = trader(way)) {
            TradingException failure = assertThrows(
                    TradingException.class,
                    () -> trader.await(trader.execute(trader.order("ABC").buy(1).market())));
            assertEquals(reason, failure.reason());
            assertTrue(failure.getMessage().contains(words), failure::getMessage);
        }
    }

    /** The store gets only events that both sites have, so its history cannot tell them apart. */
    private void exportUntil(Instant backedUp) {
        tally("log export --follow --to duckdb:@/store --connect " + archive() + " --until " + backedUp)
                .done();
    }

    private String archive() {
        return exchange.members().get(0).archive() + " --key @/c/development.key";
    }

    private void awaitObstacles(String words) {
        Supplier<List<String>> all = () -> Arrays.asList(feed.obstacle(), http.obstacle(), fix.obstacle());
        Polling.await(
                () -> all.get().toString(),
                () -> all.get().stream().allMatch(why -> String.valueOf(why).contains(words)),
                Polling::pause);
    }

    private void launchParts(String name) throws IOException {
        exchange =
                own(RemoteExchange.at(dir.resolve("c")).timeout(Polling.TIMEOUT).open());
        Path folder = Files.createDirectories(dir.resolve(name));
        InetSocketAddress anyPort = new InetSocketAddress("127.0.0.1", 0);
        feed = own(FeedServer.launch(FeedConfig.of(
                        exchange,
                        folder.resolve("feed"),
                        exchange.members().get(0).feed())
                .trust(exchange.key().publicKey())
                .log(log::add)
                .build()));
        fix = own(FixGateway.launch(new FixConfig(
                exchange,
                OPERATOR,
                folder,
                anyPort,
                null,
                false,
                1,
                null,
                log::add,
                ScheduleOptions.parse(List.of()))));
        http = own(Gateway.launch(GatewayConfig.of(exchange, OPERATOR, folder)
                .port(0)
                .log(log::add)
                .build()));
        binary = own(BinaryGateway.launch(
                new BinaryConfig(List.of(exchange), anyPort, null, 20, BinaryConfig.TIMEOUT, log::add)));
    }

    private static Trader trader(ExchangeEndpoint way) {
        return Trader.connect(way, TraderConfig.of("BOB", "test"));
    }

    private HttpResponse<String> order(String name) throws Exception {
        String token = tokens.computeIfAbsent(
                name, any -> new TokenStore(dir.resolve(name)).create("BOB", List.of("view", "trade"), ""));
        return send(request("/assets/ABC/orders/makeOrder")
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"type\":\"limit\",\"side\":\"buy\",\"qty\":\"1\",\"limit\":\"10\"}")));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(http.address().resolve("/api/v1" + path));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private <T extends AutoCloseable> T own(T part) {
        parts.push(part);
        return part;
    }

    private void closeParts() {
        CloseHelper.quietCloseAll(parts);
        parts.clear();
    }

    private void start(String options) {
        tally("cluster start --timeout 240 --jvm=-XX:TieredStopAtLevel=1 --set warmUp=0 --no-feed --dir @/c" + options)
                .done();
    }

    private void setAside(String name) throws IOException {
        tally("cluster stop --dir @/c").done();
        Files.move(dir.resolve("c"), dir.resolve(name));
    }

    private Typed tally(String line) {
        return Typed.alone(line.replace("@", dir.toString()));
    }
}
