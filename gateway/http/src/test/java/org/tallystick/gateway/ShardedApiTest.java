package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.ShardFixture.FAR;
import static org.tallystick.gateway.ShardFixture.column;
import static org.tallystick.gateway.ShardFixture.order;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.trading.Dialog;
import org.tallystick.codecs.types.Side;
import org.tallystick.connector.HttpCredentials;
import org.tallystick.connector.HttpVenue;
import org.tallystick.connector.OrderTicket;
import org.tallystick.connector.PolledOrder;
import org.tallystick.testing.WebClient;

/** One gateway over two shards that both run. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
@Tag("slow")
class ShardedApiTest {
    private static final String BOTH = "SERVING SERVING";
    private static final String SHARD = "shard";
    private static final String ORDER_ID = "orderID";
    private static final String BID = "'side':'buy','type':'limit','qty':1,'limit':9";

    private ShardFixture fixture;
    private Gateway gateway;
    private WebClient alice;
    private WebClient bob;
    private WebClient operator;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        fixture = new ShardFixture(folder);
        gateway = fixture.start();
        alice = fixture.user("ALICE", gateway, BOTH);
        bob = fixture.user("BOB", gateway, BOTH);
        operator = fixture.user("OPERATOR", gateway, BOTH);
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    @BeforeEach
    void emptyBooks() {
        operator.post("/orders/massCancel", "{'allParticipants':true}").ok();
    }

    @Test
    void shouldFilterByAccountAndWarnOfIgnoredParameters() {
        fixture.setUp(0, market -> market.participant("FUND", "a", "b"));
        fixture.setUp(FAR, market -> market.participant("FUND", "b", "a", "far"));
        WebClient fund = fixture.user("FUND", gateway, BOTH);
        for (String order : List.of("ABC a", "XYZ b", "XYZ a", "ABC b", "XYZ far")) {
            String[] words = order.split(" ");
            String names = "{'clientOrderID':'" + order + "','account':'" + words[1] + "',";
            fund.post("/assets/" + words[0] + "/orders/makeOrder", names + BID + ",'timeInForce':'ioc'}")
                    .ok();
        }

        WebClient.Answer first = fund.get("/orders/ended?account=a&order=asc&limit=1");
        JsonNode rest =
                fund.get("/orders/ended?account=a&after=" + first.text("next")).ok();
        assertEquals(
                List.of("ABC a", "XYZ a"),
                Stream.of(first.ok(), rest)
                        .flatMap(page -> page.findValuesAsText("clientOrderID").stream())
                        .sorted()
                        .toList());
        assertEquals(
                List.of("XYZ far"), fund.get("/orders/ended?account=far").ok().findValuesAsText("clientOrderID"));
        assertEquals(
                "404 UNKNOWN_ACCOUNT account", alice.get("/fills?account=far").error());
        assertEquals("400 UNKNOWN_FIELD t", fund.get("/assets/XYZ?t=1").error());
        assertEquals("400 UNKNOWN_FIELD shards", fund.get("/fills?shards=5").error());
    }

    /** {@code scripts/lint-openapi.sh} reads the file. */
    @Test
    void shouldDescribeItsRoutesAndErrors() throws IOException {
        JsonNode api = alice.get("/openapi.json").ok();
        Files.writeString(
                Files.createDirectories(Path.of("target")).resolve("openapi-shards.json"), api.toPrettyString());
        gateway.routes()
                .all()
                .forEach(route -> assertTrue(
                        api.get("paths")
                                .path(route.path())
                                .path(route.method().toLowerCase(Locale.ROOT))
                                .has("security"),
                        route::path));
        api.findValuesAsText("$ref")
                .forEach(reference -> assertTrue(api.at(reference.substring(1)).isObject(), reference));
        String codes = api.at("/components/schemas/ErrorCode/enum").toString();
        Pattern made = Pattern.compile("new ApiException\\(\\s*\\d{3},\\s*(\"\\w+\"),");
        try (Stream<Path> files = Files.list(Path.of("src/main/java/org/tallystick/gateway/shard"))) {
            for (Path file : files.toList()) {
                made.matcher(Files.readString(file))
                        .results()
                        .forEach(code -> assertTrue(codes.contains(code.group(1)), code::group));
            }
        }
    }

    @Test
    void shouldFindTheShardBySymbolAndByEitherId() {
        assertEquals("0 ABC 5 XYZ", alice.get("/shards").text("0/shard", "0/symbols/0", "1/shard", "1/symbols/0"));
        WebClient.Answer made = alice.post("/assets/XYZ/orders/makeOrder", "{'clientOrderID':'far'," + BID + "}");
        String id = made.text(ORDER_ID);
        assertEquals("5", made.text(SHARD));
        assertTrue(made.json().get(ORDER_ID).isTextual() && Long.parseLong(id) > 1L << 53, id);
        assertEquals("XYZ 5", alice.get("/orders/" + id).text("ticker", SHARD));
        assertEquals("ACCEPTED", alice.get("/orders/" + id + "/why").text("steps/0/event"));
        assertEquals("404 UNKNOWN_ORDER orderID", bob.get("/orders/" + id).error());
        assertEquals(
                "404 UNKNOWN_ORDER orderID",
                alice.get("/assets/ABC/orders/" + id).error());
        assertEquals(
                "404 UNKNOWN_ORDER orderID",
                alice.get("/orders/" + (3L << 51 | 1)).error());
        assertEquals(
                "400 BAD_VALUE shard", alice.get("/orders/" + id + "?shard=0").error());
        assertEquals("9.00", alice.get("/assets/XYZ/data/LOBSnapshot").text("bids/0/price"));
        assertEquals(
                "8.00",
                alice.post("/orders/replaceOrder/by-client-id/far", "{'limit':8}")
                        .text("limit"));

        alice.post("/assets/ABC/orders/makeOrder", "{'clientOrderID':'far'," + BID + "}")
                .ok();
        assertEquals(
                "409 ON_SEVERAL_SHARDS clientOrderID",
                alice.post("/orders/cancelOrder/by-client-id/far", "").error());
        assertEquals("CANCELED", alice.post("/orders/cancelOrder/" + id, "").text("status"));
        assertEquals("ABC", alice.get("/orders/by-client-id/far").text("ticker"));
        assertEquals(
                "404 UNKNOWN_ORDER clientOrderID",
                alice.get("/orders/by-client-id/never").error());
        assertEquals(
                "401 UNAUTHENTICATED",
                new WebClient(gateway.address()).get("/orders/by-client-id/far").error());

        assertEquals("404 UNKNOWN_INSTRUMENT assetID", alice.get("/assets/NONE").error());
        assertEquals(
                "404 UNKNOWN_INSTRUMENT assetID",
                alice.get("/assets/ABC?shard=5").error());
        assertEquals("404 UNKNOWN_SHARD shard", alice.get("/assets/ABC?shard=1").error());
        assertEquals("409 ON_SEVERAL_SHARDS assetID", alice.get("/assets/1").error());
        assertEquals("XYZ", alice.get("/assets/1?shard=5").text("ticker"));
        assertEquals("400 MISSING_FIELD shard", alice.get("/seal/key").error());
        assertEquals("404 NO_SEAL", alice.get("/seal/key?shard=5").error());
        String alert = alice.post("/assets/XYZ/alerts/makeAlert", "{'triggerPrice':90,'direction':'at_or_above'}")
                .text("alertID");
        assertEquals("5", column(alice.get("/alerts/open").ok(), SHARD));
        assertEquals(
                "400 MISSING_FIELD shard",
                alice.post("/alerts/cancelAlert/" + alert, "").error());
        assertEquals(
                "CANCELLED",
                alice.post("/alerts/cancelAlert/" + alert, "{'shard':5}").text("status"));
    }

    @Test
    void shouldRefuseASymbolOfTwoShardsButCancelItsOrders() {
        fixture.setUp(0, market -> market.instrument("TWICE"));
        String id = order(alice, "TWICE", "buy", "9").text(ORDER_ID);
        fixture.setUp(FAR, market -> market.instrument("TWICE"));
        WebClient.Answer refusal = alice.await("/assets/TWICE", answer -> answer.status() != 200);
        assertEquals("409 ON_SEVERAL_SHARDS assetID", refusal.error());
        assertTrue(refusal.json().get("message").asText().contains("shards 0, 5"), refusal.json()::toString);
        assertEquals(409, order(alice, "TWICE", "buy", "9").status());
        assertEquals(
                "CANCELED",
                alice.post("/assets/TWICE/orders/cancelOrder/" + id, "").text("status"));
        assertEquals(
                "5", operator.post("/assets/TWICE/admin/halt", "{'shard':5}").text(SHARD));
    }

    /** On a busy machine, a shard's database may take longer than a query waits. The response then says so. */
    private static WebClient.Answer history(WebClient user, String path) {
        return user.await(
                path, answer -> answer.status() == 200 && !answer.json().has("missingShards"));
    }

    @Test
    void shouldPageThroughTheRowsOfAllShards() {
        fixture.setUp(0, market -> market.participant("PAGER"));
        fixture.setUp(FAR, market -> market.participant("PAGER"));
        WebClient user = fixture.user("PAGER", gateway, BOTH);
        List<String> open = new ArrayList<>();
        List<String> trades = new ArrayList<>();
        for (String ticker : "ABC XYZ XYZ XYZ ABC ABC XYZ".split(" ")) {
            open.add(order(user, ticker, "buy", "1").text(ORDER_ID));
            order(bob, ticker, "sell", "10").ok();
            trades.add(order(user, ticker, "buy", "10").text("fills/0/tradeID"));
        }
        open.sort(Comparator.comparing(Long::valueOf));
        history(user, "/fills");
        for (int limit : new int[] {1, 2, 3, 7}) {
            assertEquals(trades, pages(user, "/fills?order=asc&limit=" + limit, "after", false), "limit " + limit);
            assertEquals(trades, pages(user, "/fills?limit=" + limit, "before", true), "limit " + limit);
            List<String> listed = new ArrayList<>();
            for (String after = "0"; after != null; ) {
                WebClient.Answer page = user.get("/orders/open?limit=" + limit + "&after=" + after);
                listed.addAll(page.ok().findValuesAsText(ORDER_ID));
                after = page.header("Tally-Next");
            }
            assertEquals(open, listed);
        }
        assertEquals(
                "5 0 0 5 5 5 0",
                column(user.get("/orders/ended?order=desc").ok().get("orders"), SHARD));
        assertEquals("5 5 5 5", column(user.get("/fills?asset=XYZ").ok().get("fills"), SHARD));
        assertEquals("400 BAD_VALUE before", user.get("/fills?before=9").error());
        assertEquals(
                "0 ABC 3 5 XYZ 4",
                user.get("/positions")
                        .text(
                                "positions/0/shard",
                                "positions/0/ticker",
                                "positions/0/qty",
                                "positions/1/shard",
                                "positions/1/ticker",
                                "positions/1/qty"));
        assertEquals("XYZ", column(user.get("/positions?after=5:0").ok().get("positions"), "ticker"));
        assertTrue(user.get("/orders/open").header("Tally-Seq").matches("0:\\d+,5:\\d+"));

        assertTrue(user.text("GET", "/assets/all?format=csv")
                .body()
                .matches("(?s)assetID,[^\n]*,funding.fundingPerLot,shard,[^\n]*\n1,ABC,.*"));
        HttpResponse<String> csv = user.text("GET", "/fills?format=csv&limit=2");
        assertTrue(csv.body().matches("seq,.*,shard\\n.*,0\\n.*,5\\n"), csv.body());
        assertTrue(csv.headers().firstValue("Tally-Next").orElseThrow().matches("0:\\d+,5:\\d+"));
        for (String list : List.of("/statement", "/margin/events", "/balances", "/limits", "/health", "/admin/books")) {
            assertEquals("0 5", column(operator.get(list).ok().get("shards"), SHARD), list);
        }
    }

    private static List<String> pages(WebClient user, String path, String cursor, boolean isBackwards) {
        List<String> ids = new ArrayList<>();
        for (String next = ""; next != null; ) {
            JsonNode page = user.get(path + next).ok();
            ids.addAll(isBackwards ? 0 : ids.size(), page.get("fills").findValuesAsText("tradeID"));
            next = page.has("next") ? "&" + cursor + "=" + page.get("next").asText() : null;
        }
        return ids;
    }

    @Test
    void shouldLogOutOnAllShards() {
        String cookie = alice.post("/session", "").header("Set-Cookie").split(";")[0];
        WebClient browser = new WebClient(gateway.address()).with("Cookie", cookie);
        browser.get("/assets/XYZ/orders/open").ok();
        browser.send("DELETE", "/session", "").join().ok();
        // Now only the logs know of it, as at a gateway with another folder.
        IoUtil.delete(fixture.gatewayFolder().resolve("logged-out").toFile(), false);
        for (String ticker : List.of("ABC", "XYZ")) {
            assertEquals(
                    401,
                    browser.await("/assets/" + ticker + "/orders/open", answer -> answer.status() != 200)
                            .status());
        }
    }

    @Test
    void shouldServeThePollingConnector() throws IOException {
        try (HttpVenue venue =
                HttpVenue.connect(List.of(gateway.address()), HttpCredentials.token(fixture.token("ALICE")))) {
            order(bob, "XYZ", "sell", "10").ok();
            assertEquals(1000, venue.book("XYZ", 1).join().asks().get(0).price());
            PolledOrder far = venue.place("polled", OrderTicket.limit("XYZ", Side.BUY, 3, 1000))
                    .join();
            venue.place("near", OrderTicket.limit("ABC", Side.BUY, 1, 900)).join();
            assertEquals(2, venue.openOrders().join().size());
            venue.cancel("XYZ", far.orderId()).join();
            assertEquals(
                    1, venue.orderInfo("polled", Dialog.ABSENT).join().fills().size());
        }
    }

    @Test
    void shouldRouteABatchOrderByOrder() {
        String batch = ("{'requestID':'batch','requests':[{'op':'makeOrder','assetID':'XYZ','clientOrderID':'b1',BID},"
                        + "{'op':'makeOrder','assetID':'ABC',BID},{'op':'replaceOrder','origClientOrderID':'b1','limit':8},"
                        + "{'op':'makeOrder','assetID':'NONE',BID},{'op':'cancelOrder','clientOrderID':'b1'}]}")
                .replace("BID", BID);
        WebClient.Answer answer = alice.post("/orders/batch", batch);
        assertEquals("200 200 200 404 200", column(answer.ok().get("results"), "status"), answer.json()::toString);
        assertEquals(
                "5 0 8.00 CANCELED",
                answer.text(
                        "results/0/order/shard",
                        "results/1/order/shard",
                        "results/2/order/limit",
                        "results/4/order/status"));
        assertEquals(
                "true true true  true",
                column(alice.post("/orders/batch", batch).ok().get("results"), "repeated"));
        assertEquals("ABC", column(alice.get("/orders/open").ok(), "ticker"));
    }

    @Test
    void shouldRefuseOneTransactionAcrossShards() {
        String quotes = "{'quotes':[{'assetID':'XYZ','bid':9,'bidQty':1}%s]}";
        assertEquals(
                "400 ACROSS_SHARDS quotes",
                alice.post("/orders/massQuote", quotes.formatted(",{'assetID':'ABC'}"))
                        .error());
        assertEquals(
                "400 UNKNOWN_FIELD oco.assetID",
                alice.post("/assets/ABC/orders/makeOrder", "{" + BID + ",'oco':{'assetID':'XYZ','limit':8}}")
                        .error());
        assertEquals(0, alice.get("/orders/open").ok().size());
        assertEquals(
                "5 XYZ", alice.post("/orders/massQuote", quotes.formatted("")).text(SHARD, "sides/0/ticker"));
    }

    @Test
    void shouldStopTradingOnAllShards() {
        Runnable bids = () -> Stream.of("ABC", "XYZ", "XYZ")
                .forEach(ticker -> order(alice, ticker, "buy", "9").ok());
        bids.run();
        assertEquals(
                "3 1 2",
                alice.post("/orders/cancelAll", "").text("cancelled", "shards/0/cancelled", "shards/1/cancelled"));
        bids.run();
        JsonNode open = alice.get("/orders/open").ok();
        assertEquals(
                "2 0",
                alice.post(
                                "/orders/massCancel",
                                "{'orderIDs':[" + open.at("/0/orderID") + "," + open.at("/2/orderID") + "]}")
                        .text("cancelled", "tooLate"));
        bids.run();
        alice.post("/orders/cancelAfter", "{'timeout':1}").ok();
        alice.await("/orders/open", answer -> answer.ok().isEmpty());

        alice.post("/admin/kill", "{'participant':'ALICE'}").ok();
        assertEquals(
                "403 403",
                order(alice, "ABC", "buy", "9").status() + " "
                        + order(alice, "XYZ", "buy", "9").status());
        assertEquals("0 5", column(alice.get("/limits").ok().get("blocks"), SHARD));
        assertEquals(
                "403 MISSING_ROLE",
                alice.post("/admin/release", "{'participant':'ALICE'}").error());
        operator.post("/admin/release", "{'participant':'ALICE','shard':0}").ok();
        operator.post("/admin/release", "{'participant':'ALICE'}").ok();
        bids.run();
        assertEquals(
                "400 MISSING_FIELD shard",
                operator.post("/admin/block", "{'participant':'ALICE','session':1}")
                        .error());
    }

    @Test
    void shouldDefineACurrencyEverywhereAndKeepMoneyOnItsShard() {
        String usd = "{'symbol':'USD','decimals':2}";
        JsonNode defined = operator.post("/admin/currency", usd).ok();
        assertEquals(defined.at("/shards/0/decimals"), defined.at("/shards/1/decimals"));
        assertEquals("403 MISSING_ROLE", alice.post("/admin/currency", usd).error());

        String deposit = "{'currency':'USD','account':'OPERATOR/main','amount':7}";
        assertEquals(
                "400 MISSING_FIELD shard",
                operator.post("/admin/deposit", deposit).error());
        assertEquals(
                "404 UNKNOWN_INSTRUMENT assetID",
                operator.post("/admin/insure", "{'assetID':'USD','amount':1}").error());
        operator.post("/admin/deposit?shard=5", deposit).ok();
        assertEquals("5", column(operator.get("/balances").ok().get("balances"), SHARD));
        assertEquals("5 7.00", history(operator, "/statement").text("entries/0/shard", "entries/0/amount"));

        String asset = "{'ticker':'NEW','tickSize':1,'lotSize':1,'clearing':null,'requestID':'new'}";
        assertEquals(
                "400 MISSING_FIELD shard", operator.post("/admin/asset", asset).error());
        String id = operator.post("/admin/asset?shard=5", asset).text("assetID");
        assertEquals(id, operator.post("/admin/asset?shard=5", asset).text("assetID"));
        assertEquals("NEW 5", alice.get("/assets/" + id).text("ticker", SHARD));
    }

    @Test
    void shouldPageTheCustomersOfAllShards() {
        JsonNode whole = operator.get("/admin/customers").ok().get("customers");
        assertTrue(column(whole, SHARD).startsWith("0 5 0 5"), whole::toString);
        List<JsonNode> paged = new ArrayList<>();
        String query = "";
        while (query != null) {
            JsonNode page = operator.get("/admin/customers?limit=1" + query).ok();
            page.get("customers").forEach(paged::add);
            query = page.has("next") ? "&after=" + page.get("next").asText() : null;
        }
        assertEquals(whole.valueStream().toList(), paged);
        assertEquals("403 MISSING_ROLE", alice.get("/admin/customers").error());
    }

    @Test
    void shouldCountARequestOnceAndTakeASignatureOnce() {
        Gateway limited = fixture.start(
                List.of(fixture.shard(0), fixture.shard(FAR)),
                config -> config.rateLimit(2).clock(Clock.fixed(Instant.now(), ZoneOffset.UTC)));
        WebClient user = fixture.user("BOB", limited, BOTH);
        assertEquals(
                List.of(200, 200, 200, 200, 429, 429),
                Stream.of("/orders/open", "/assets/ABC", "/assets/XYZ", "/balances", "/assets/XYZ", "/fills")
                        .map(path -> user.get(path).status())
                        .toList());

        ClientKey key = fixture.exchange(0).connectionConfig("").key();
        long nowMs = new WebClient(limited.address())
                .get("/session")
                .ok()
                .get("timeMs")
                .asLong();
        WebClient signed = new WebClient(limited.address()).signing(key, nowMs, "POST", "/session", "");
        assertEquals("OPERATOR", signed.post("/session", "").text("user/participant"));
        assertEquals("401 REPLAYED", signed.post("/session", "").error());
    }

    @Test
    void shouldServeTheChannelsAndOrdersOfAllShardsOnOneSocket() {
        try (SocketClient socket = new SocketClient(alice)) {
            assertEquals(BOTH, column(socket.await("type=hello").get("shards"), "state"));
            socket.send("{'op':'subscribe','channel':'book','asset':'XYZ'}");
            socket.await("type=snapshot channel=book shard=5");
            assertTrue(socket.await("type=heartbeat shard=5").has("seq"));
            assertEquals(
                    "resume",
                    socket.ask("{'op':'subscribe','channel':'reports','resume':5}")
                            .get("field")
                            .asText());
            socket.send("{'op':'subscribe','channel':'reports'}");
            JsonNode beat = socket.await("type=heartbeat shards/0/shard=0 shards/1/shard=5");
            assertFalse(beat.has("seq"));

            socket.send("{'op':'makeOrder','assetID':'XYZ','clientOrderID':'s1'," + BID + "}");
            JsonNode reduced = socket.ask("{'op':'replaceOrder','origClientOrderID':'s1','limit':7}");
            assertEquals(
                    "5 7.00",
                    reduced.at("/order/shard") + " "
                            + reduced.at("/order/limit").asText());
            assertEquals(
                    0,
                    socket.ask("{'op':'makeOrder','assetID':'ABC'," + BID + "}")
                            .at("/order/shard")
                            .asInt(-1));

            socket.ask("{'op':'unsubscribe','channel':'reports'}");
            socket.messages.clear();
            socket.send("{'op':'subscribe','channel':'reports','resume':{'0':" + beat.at("/shards/0/seq") + ",'5':"
                    + beat.at("/shards/1/seq") + "}}");
            socket.await("type=update shard=0 reports/0/order/ticker=ABC prevSeq=" + beat.at("/shards/0/seq"));
            socket.send("{'op':'subscribe','channel':'reports','shard':5,'resume':" + beat.at("/shards/1/seq") + "}");
            socket.await("type=update shard=5 reports/1/event=REPLACED");
        }
    }
}
