package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.tallystick.client.trading.Trader;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.testing.WebClient;

/** Orders over HTTP, through two gateways. Each test has an asset of its own, with a tick of 0.05 and a lot of 10. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OrderEntryTest {
    private static final String BID = "'side':'buy','type':'limit','qty':100,'limit':'9.00'";

    private final GatewayFixture fixture = new GatewayFixture();
    private final Gateway one = fixture.start();
    private final Gateway two = fixture.start();
    private final WebClient alice = fixture.user("ALICE", one);
    private final WebClient aliceAtTwo = alice.at(two.address());
    private final WebClient bob = fixture.user("BOB", two);
    private int assets;
    private String asset;
    private String make;

    @BeforeEach
    void defineAsset() {
        String ticker = "T" + ++assets;
        fixture.setUp(market -> market.instrument(ticker, 2, 5, 0, 10));
        asset = "/assets/" + ticker;
        make = asset + "/orders/makeOrder";
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    private String limit(WebClient user, String side, int quantity, String price) {
        return user.post(make, "{'side':'%s','type':'limit','qty':%d,'limit':%s}".formatted(side, quantity, price))
                .text("orderID");
    }

    private void tradeAtTen() {
        limit(bob, "sell", 1000, "10");
        limit(alice, "buy", 10, "10");
        limit(bob, "buy", 1000, "9.5");
    }

    @Test
    void shouldAnswerASimpleClientWithAllFills() {
        WebClient plain = new WebClient(one.address());
        String body = "{'qty':50,'type':'market','side':'buy','limit':1,'time_in_force':'day','api_key':'"
                + fixture.token("ALICE") + "'}";
        assertEquals("409 EMPTY_BOOK", plain.post(make, body).error());
        limit(bob, "sell", 10, "10");
        limit(bob, "sell", 20, "10.05");
        assertEquals(
                "CANCELED MARKET_REMAINDER 30 10.00 10.05",
                plain.post(make, body).text("status", "reason", "filledQty", "fills/0/price", "fills/1/price"));
    }

    @Test
    void shouldAnswerWithMoreFillsThanTheRingOfReportsHolds() {
        String offer =
                "{'op':'makeOrder','assetID':'T" + assets + "','side':'sell','type':'limit','qty':10,'limit':10}";
        for (int i = 0; i < 40; i++) {
            bob.post("/orders/batch", "{'requests':[" + String.join(",", Collections.nCopies(50, offer)) + "]}")
                    .ok();
        }
        assertEquals(
                2000,
                alice.post(make, "{'side':'buy','type':'market','qty':20000,'clientOrderID':'sweep'}")
                        .ok()
                        .get("fills")
                        .size());
        String download = "/fills?format=csv&asset=T" + assets;
        alice.await("/fills?limit=1", answer -> answer.status() == 200);
        assertEquals("400 TOO_MANY_ROWS", alice.get(download).error());
        assertEquals(
                1 + 1000,
                alice.text("GET", download + "&partial=true").body().lines().count());
        assertEquals(
                1 + 7, alice.text("GET", download + "&limit=7").body().lines().count());
    }

    @Test
    void shouldTakeEveryType() {
        tradeAtTen();
        assertAll("""
                'market','worstPrice':9.9 | status filledQty | CANCELED 0
                'market_to_limit' | status averagePrice | FILLED 10.00
                'limit','price':9,'postOnly':true,'displayQty':10,'timeInForce':'GTC' | postOnly displayQty timeInForce | true 10 GTC
                'limit','limit':9,'minQty':10 | timeInForce reason | IOC MIN_QTY_NOT_FILLABLE
                'limit','limit':9,'expireTime':'2200-01-01T01:00:00+01:00' | timeInForce expireTime | GTD 2200-01-01T00:00:00.000000Z
                'limit','limit':9,'time_in_force':'at_the_close' | standing | AWAITING_AUCTION
                'limit','limit':9,'selfTradePrevention':'decrement','selfTradeGroup':7 | selfTradePrevention selfTradeGroup | DECREMENT 7
                'stop','stopPrice':11 | type standing | STOP SLEEPING
                'stop_limit','stopPrice':11,'limit':11.5 | stopPrice limit | 11.00 11.50
                'trailing_stop','trailOffset':4 | stopPrice | 10.20
                'pegged','pegType':'bid','pegOffset':-1 | limit | 9.45
                'dark','triggerPrice':9,'priceOffset':2 | type limit | DARK_BELOW 9.10
                'dark','triggerPrice':9,'direction':'at_or_above','limit':10 | type status | DARK_ABOVE FILLED
                'limit','limit':9,'oco':{'stopPrice':11} | linked/0/type linked/0/side linked/0/qty | STOP BUY 20
                'market','takeProfit':{'limit':12},'stopLoss':{'stopPrice':8} | status linked/0/side linked/1/standing | FILLED SELL SLEEPING
                """.lines().map(line -> line.split(" \\| ")).map(row -> () -> assertEquals(
                row[2],
                alice.post(make, "{'side':'buy','qty':20,'type':" + row[0] + "}")
                        .text(row[1].split(" ")),
                row[0])));
    }

    @Test
    void shouldNameTheFieldOfEveryRefusal() {
        tradeAtTen();
        assertAll("""
                'limit':9.01 | 400 PRICE_OFF_TICK limit | 0.05
                'limit':null,'price':'9.001' | 400 PRICE_OFF_TICK price | 9.001
                'limit':null | 400 PRICE_MISSING limit | needs a price
                'limit':'ten' | 400 BAD_VALUE limit | ten
                'limit':1e999999 | 400 BAD_VALUE limit | 999999
                'price':9 | 400 BAD_VALUE price | one of them
                'qty':15 | 400 QUANTITY_OFF_LOT qty | 15
                'qty':-10 | 400 QUANTITY_NOT_POSITIVE qty | -10
                'qty':99999999999999999999 | 400 BAD_VALUE qty | too large
                'qty':[10] | 400 BAD_VALUE qty | number
                'qty':null | 400 MISSING_FIELD qty | missing
                'side':'null_val' | 400 BAD_ENUM side | buy, sell
                'postonly':true | 400 UNKNOWN_FIELD postonly | postOnly
                'postOnly':'no' | 400 BAD_VALUE postOnly | true or false
                'postOnly':true,'limit':10 | 409 WOULD_TRADE limit | at 10
                'clientOrderID':'ü' | 400 BAD_TEXT clientOrderID | ASCII
                'account':'2' | 404 UNKNOWN_ACCOUNT account | ALICE
                'expireTime':'2001-01-01T00:00:00Z' | 400 EXPIRY_IN_PAST expireTime | 2001
                'expireTime':'9999-01-01T00:00:00Z' | 400 BAD_VALUE expireTime | 9999
                'stopPrice':11 | 400 FIELD_NOT_ALLOWED stopPrice | stopPrice
                'displayQty':200 | 400 DISPLAY_ABOVE_QUANTITY displayQty | 200
                'type':'market','limit':null,'price':9 | 400 FIELD_NOT_ALLOWED price | worstPrice
                'oco':{'stopPrice':11.01} | 400 PRICE_OFF_TICK oco.stopPrice | 11.01
                'takeProfit':{'limit':12},'contingencyType':'one_cancels_other' | 400 MISSING_FIELD stopLoss | missing
                """.lines().map(line -> line.split(" \\| ")).map(row -> () -> {
            WebClient.Answer answer =
                    alice.post(make, json(BID).setAll(json(row[0])).toString());
            assertEquals(row[1], answer.error(), row[0]);
            assertTrue(answer.json().get("message").asText().contains(row[2]), answer.json()::toString);
        }));
        for (String body : List.of("{", "[]", "{'qty':1,'qty':2}", "{} {}", "qty=1", "[".repeat(5000))) {
            assertEquals("400 INVALID_BODY", alice.post(make, body).error());
        }
        assertEquals(
                "404 UNKNOWN_INSTRUMENT assetID",
                alice.post("/assets/NONE/orders/makeOrder", "{" + BID + "}").error());
        assertEquals(0, alice.get(asset + "/orders/open").ok().size());
    }

    private static ObjectNode json(String fields) {
        return ApiJson.parse(("{" + fields + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void shouldGiveEveryRepetitionTheFirstOutcome() {
        limit(bob, "sell", 30, "9");
        String body = "{" + BID + ",'clientOrderID':'a/b %<i>'}";
        List<WebClient.Answer> answers = IntStream.range(0, 20)
                .mapToObj(i -> (i % 2 == 0 ? alice : aliceAtTwo).send("POST", make, body))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
        JsonNode first = answers.get(0).ok();
        answers.forEach(answer -> assertEquals(first, answer.ok()));
        assertEquals(
                1,
                answers.stream()
                        .filter(answer -> answer.header("Tally-Repeated") == null)
                        .count());
        String offTick = "{'side':'buy','type':'limit','qty':10,'limit':9.01,'clientOrderID':'off'}";
        JsonNode refusal = alice.post(make, offTick).json();
        for (int i = 0; i < 40; i++) {
            limit(bob, "sell", 10, "9");
        }

        try (Gateway forgetful = fixture.start(config -> config.window(4))) {
            WebClient later = alice.at(forgetful.address());
            assertEquals(
                    first,
                    later.post(make, body.replace("'limit':'9.00'", "'price': 9"))
                            .ok());
            assertEquals(refusal, later.post(make, offTick).json());
            assertEquals(
                    "409 DUPLICATE_CL_ORD_ID clientOrderID",
                    later.post(make, body.replace("100", "110")).error());
            assertEquals(
                    "FILLED 10",
                    later.get("/orders/by-client-id/a%2Fb%20%25%3Ci%3E").text("status", "fills/7/qty"));
        }
        assertNotEquals(first.get("orderID").asText(), bob.post(make, body).text("orderID"));
    }

    @Test
    void shouldTradeAndFindOwnOrdersAfterAFloodWithoutTheHistory() throws IOException {
        String body = "{" + BID + ",'clientOrderID':'kept'}";
        // The third gateway cannot create the directory for its newest rows.
        Path blocked = Files.createSymbolicLink(fixture.folder().resolve("history-unfinished/2"), Path.of("nowhere"));
        try (Gateway behind = fixture.start(config -> config.window(100))) {
            WebClient user = alice.at(behind.address());
            JsonNode first = user.post(make, body).ok();
            String busy = limit(user, "buy", 1300, "9.05");
            fixture.setUp(market -> {
                Trader seller = market.participant("FLOODER").trader("FLOODER");
                for (int i = 0; i < 130; i++) {
                    seller.order("T" + assets).sell(10).limit(9_05).send();
                }
                seller.await(() -> seller.pendingRequests() == 0);
            });

            fixture.setUp(market -> {
                Trader flooder = market.trader("FLOODER");
                for (int i = 0; i < 150; i++) {
                    flooder.order("T" + assets).sell(10).limit(9_00).send();
                    if (i >= 10) {
                        flooder.order("T" + assets).buy(10).limit(9_00).send();
                    }
                }
                flooder.await(() -> flooder.pendingRequests() == 0);
            });

            assertEquals("503 HISTORY_UNAVAILABLE", user.get("/orders/ended").error());
            assertEquals(
                    "FILLED 10",
                    user.get("/orders/" + first.get("orderID").asText()).text("status", "fills/9/qty"));
            assertEquals("FILLED", user.get("/orders/by-client-id/kept").text("status"));
            assertEquals(first, user.post(make, body).ok());
            String live = limit(user, "buy", 10, "9.5");
            assertEquals("9.50", user.get(asset + "/data/LOBSnapshot").text("bids/0/price"));
            assertCountsMissingFillsAndCancels(user, busy, live);
        } finally {
            Files.delete(blocked);
        }
    }

    private static void assertCountsMissingFillsAndCancels(WebClient user, String busy, String live) {
        JsonNode order = user.get("/orders/" + busy).ok();
        assertEquals("1300 true", order.get("filledQty").asText() + " " + order.get("historyBehind"));
        assertEquals(
                "104 26",
                order.get("fills").size() + " " + order.get("missingFills"),
                "its first 64, and 40 of its owner's last 50");
        WebClient.Answer late = user.post("/orders/cancelOrder/" + busy, "");
        assertEquals("404 UNKNOWN_ORDER orderID", late.error());
        assertEquals(order, late.json().get("order"));
        assertEquals(
                "503 HISTORY_UNAVAILABLE",
                user.post("/orders/cancelOrder/999999", "").error());
        try (SocketClient socket = new SocketClient(user)) {
            int unknown = socket.send("{'op':'cancelOrder','orderID':'999999'}");
            JsonNode cancelled = socket.ask("{'op':'cancelOrder','orderID':'" + live + "'}");
            assertEquals("CANCELED", cancelled.at("/order/status").asText());
            assertTrue(socket.answer(unknown).get("message").asText().startsWith("no live order has this id"));
        }
    }

    @Test
    void shouldAnswerTheChangeOfAForgottenOrderOutOfTurn() {
        try (Gateway forgetful = fixture.start(config -> config.window(20))) {
            WebClient user = alice.at(forgetful.address());
            user.post(make, "{" + BID + ",'clientOrderID':'old'}").ok();
            String cancel = "{'op':'cancelOrder','clientOrderID':'old'";
            user.post("/orders/batch", "{'requests':[" + cancel + ",'requestID':'once'}]}")
                    .ok();
            for (int i = 0; i < 20; i++) {
                user.post("/orders/cancelOrder/" + limit(user, "buy", 10, "8"), "")
                        .ok();
            }
            user.post(make, "{" + BID.replace("9.00", "9.01") + ",'clientOrderID':'off'}");
            String live = limit(user, "buy", 10, "8");
            user.await("/orders/ended", answer -> answer.status() == 200);

            String requests = String.join(
                    ",",
                    cancel + ",'requestID':'once'}",
                    cancel + "}",
                    "{'op':'cancelOrder','clientOrderID':'off'}",
                    "{'op':'cancelOrder','orderID':'" + live + "'}");

            assertEquals(
                    "true CANCELED REJECTED CANCELED",
                    user.post("/orders/batch", "{'requests':[" + requests + "]}")
                            .text(
                                    "results/0/repeated",
                                    "results/1/error/order/status",
                                    "results/2/error/order/status",
                                    "results/3/order/status"));
        }
    }

    @Test
    void shouldRejectAFlagThatItCannotHonour() {
        String offer = "{'side':'sell_short','type':'limit','qty':10,'limit':10,'shortSale':%s}";
        assertEquals(
                "400 BAD_VALUE shortSale",
                alice.post(make, offer.formatted(false)).error());
        assertEquals("true", alice.post(make, offer.formatted(true)).text("shortSale"));
        String quotes = "{'quotes':[{'assetID':'T" + assets + "'}],'mmp':%s}";
        assertEquals(
                "400 BAD_VALUE mmp",
                alice.post("/orders/massQuote", quotes.formatted(false)).error());
        alice.post("/orders/massQuote", quotes.formatted(true)).ok();
        try (SocketClient socket = new SocketClient(alice)) {
            assertEquals(
                    "interval",
                    socket.ask("{'op':'subscribe','channel':'ticker','interval':'1h'}")
                            .get("field")
                            .asText());
            assertEquals(
                    "seek",
                    socket.ask("{'op':'subscribe','channel':'ticker','seek':'2026-01-01'}")
                            .get("field")
                            .asText());
        }
    }

    @Test
    void shouldChangeAnOrderOnceAtAnyGateway() {
        String id = limit(alice, "buy", 100, "9");
        String reduce = asset + "/orders/reduceOrder/" + id;
        String replace = asset + "/orders/replaceOrder/" + id;
        String cancel = asset + "/orders/cancelOrder/" + id;
        limit(bob, "sell", 20, "9.5");
        assertEquals(
                "400 PRICE_OFF_TICK limit",
                aliceAtTwo.post(replace, "{'limit':9.01}").error());
        assertEquals(
                "409 STALE_FILLED_QUANTITY filledQty",
                alice.post(replace, "{'openQty':10,'filledQty':10}").error());
        assertEquals("400 MISSING_FIELD limit", alice.post(replace, "{}").error());
        for (WebClient user : List.of(aliceAtTwo, alice)) {
            assertEquals("70", user.post(reduce, "{'qty':30,'requestID':'r1'}").text("openQty"));
            assertEquals(
                    "50 20",
                    user.post(replace, "{'limit':9.5,'requestID':'r2'}").text("openQty", "fills/0/qty"));
            assertEquals(
                    "60 renamed",
                    user.post(replace, "{'qty':80,'clientOrderID':'renamed'}").text("openQty", "clientOrderID"));
            assertEquals("CANCELED", user.post(cancel, "{'requestID':'r3'}").text("status"));
        }
        assertEquals(
                "409 REQUEST_KEY_REUSED requestID",
                alice.post(reduce, "{'qty':10,'requestID':'r1'}").error());
        assertEquals("404 UNKNOWN_ORDER orderID", alice.post(cancel, "").error());
    }

    @Test
    void shouldShowAtOneGatewayWhatAnotherHasAnswered() {
        for (int i = 1; i <= 50; i++) {
            limit(alice, "buy", 10, "9");
            assertEquals(i, aliceAtTwo.get(asset + "/orders/open").ok().size());
        }
        String next = alice.get(asset + "/orders/open?limit=30").header("Tally-Next");
        assertEquals(20, alice.get(asset + "/orders/open?after=" + next).ok().size());
    }

    @Test
    void shouldHideOrdersFromOthers() {
        String id = alice.post(make, "{" + BID + ",'clientOrderID':'secret'}").text("orderID");
        for (String action : List.of("cancelOrder/", "reduceOrder/", "replaceOrder/")) {
            assertEquals(
                    "404 UNKNOWN_ORDER orderID",
                    bob.post(asset + "/orders/" + action + id, "{'qty':10}").error());
        }
        assertEquals(404, bob.get("/orders/" + id).status());
        assertEquals(404, bob.get("/orders/by-client-id/secret").status());
        assertEquals(0, bob.get(asset + "/orders/open").ok().size());
        assertEquals("0", bob.post(asset + "/orders/cancelAll", "").text("cancelled"));
        assertEquals("NEW 100", alice.get("/orders/" + id).text("status", "openQty"));
    }

    @Test
    void shouldCancelAllInEveryAccountOnce() {
        WebClient carol = fixture.user("CAROL", one);
        assertEquals("403 UNKNOWN_PARTICIPANT", carol.get("/orders/open").error());
        fixture.setUp(market -> market.participant("CAROL", "a", "b"));
        limit(carol, "sell", 10, "12");
        for (String cancelled : List.of("2", "0")) {
            carol.post(make, "{" + BID + "}").ok();
            carol.post(make, "{" + BID + ",'account':'b'}").ok();
            assertEquals(
                    cancelled,
                    carol.post("/orders/cancelAll", "{'side':'buy','requestID':'all'}")
                            .text("cancelled"));
        }
        assertEquals("1", carol.post("/orders/cancelAll?account=b", "").text("cancelled"));
        assertEquals(2, carol.get("/orders/open").ok().size());
    }

    @Test
    void shouldCancelAfterTheLastTimeoutThatAnyGatewayHasSet() {
        String kept = limit(bob, "sell", 10, "12");
        String id = limit(alice, "buy", 10, "9");
        IntStream.range(0, 6)
                .mapToObj(
                        i -> (i % 2 == 0 ? alice : aliceAtTwo).send("POST", "/orders/cancelAfter", "{'timeout':3600}"))
                .toList()
                .forEach(answer -> answer.join().ok());
        bob.post("/orders/cancelAfter", "{'timeout':3600}").ok();
        bob.post("/orders/cancelAfter", "{'timeout':0}").ok();
        assertEquals("NEW", alice.get("/orders/" + id).text("status"));
        aliceAtTwo.post("/orders/cancelAfter", "{'timeout':1}").ok();
        alice.await("/orders/" + id, order -> order.text("reason").equals("DISCONNECT"));
        assertEquals("NEW", bob.get("/orders/" + kept).text("status"));
    }

    @Test
    void shouldSetAndCancelAlerts() {
        String set = asset + "/alerts/makeAlert";
        assertEquals(
                "409 NO_REFERENCE_PRICE", alice.post(set, "{'triggerPrice':11}").error());
        tradeAtTen();
        assertEquals(
                "400 PRICE_OFF_TICK triggerPrice",
                alice.post(set, "{'triggerPrice':11.01}").error());
        assertEquals(
                "TRIGGERED",
                alice.post(set, "{'triggerPrice':11,'direction':'at_or_below'}").text("status"));
        String id = alice.post(set, "{'triggerPrice':11,'note':'<b>'}").text("alertID");
        assertEquals("AT_OR_ABOVE <b>", aliceAtTwo.get("/alerts/open").text("0/direction", "0/note"));
        assertEquals(
                "404 UNKNOWN_ALERT alertID",
                bob.post("/alerts/cancelAlert/" + id, "").error());
        assertEquals(
                "CANCELLED", aliceAtTwo.post("/alerts/cancelAlert/" + id, "").text("status"));
    }

    @Test
    void shouldApplyACommandOfTheDictionaryOnce() {
        WebClient operator = fixture.user("OPERATOR", one);
        String route = "/admin/selfTradeDefault";
        String body = "{'participant':'BOB','selfTradePrevention':'cancel-resting','requestID':'stp'}";
        assertEquals("BOB CANCEL_RESTING", operator.post(route, body).text("participant", "selfTradePrevention"));
        assertEquals("true", operator.post(route, body).header("Tally-Repeated"));
        assertTrue(operator.post(route, body.replace("BOB", "ALICE")).error().startsWith("409 REQUEST_KEY_REUSED"));
    }

    @Test
    void shouldRefuseBadInputToACommandOfTheDictionary() {
        WebClient operator = fixture.user("OPERATOR", one);
        String route = "/admin/selfTradeDefault";
        String body = "{'participant':'BOB','selfTradePrevention':'cancel_resting'}";
        assertEquals("403 MISSING_ROLE", bob.post(route, body).error());
        WebClient risk = new WebClient(one.address())
                .bearing(new TokenStore(fixture.folder()).create("ALICE", List.of("risk"), ""));
        assertEquals(
                "404 UNKNOWN_PARTICIPANT participant", risk.post(route, body).error());
        assertEquals("ALICE", risk.post(route, body.replace("BOB", "ALICE")).text("participant"));
        assertEquals(
                "400 BAD_ENUM selfTradePrevention",
                operator.post(route, body.replace("cancel", "x")).error());
        assertEquals("400 MISSING_FIELD participant", operator.post(route, "{}").error());
        assertEquals(
                "404 UNKNOWN_INSTRUMENT assetID",
                operator.post("/assets/NONE/admin/uncross", "").error());
        assertEquals(
                "400 PRICE_OFF_TICK price",
                operator.post(asset + "/admin/uncross", "{'price':1.001}").error());
    }

    @Test
    void shouldLetOnlyAnOperatorRunAnAuction() {
        WebClient operator = fixture.user("OPERATOR", one);
        assertEquals("403 MISSING_ROLE", alice.post(asset + "/admin/halt", "").error());
        String boastful = new TokenStore(fixture.folder()).create("ALICE", TokenStore.ROLES, "");
        assertEquals(
                "403 NOT_AUTHORIZED",
                alice.bearing(boastful).post(asset + "/admin/halt", "").error());
        assertEquals("HALTED", operator.post(asset + "/admin/halt", "").text("phase"));
        assertEquals(
                "409 NOT_ALLOWED_IN_PHASE", alice.post(make, "{" + BID + "}").error());
        operator.post(asset + "/admin/phase", "{'phase':'opening_auction'}").ok();
        assertEquals("0", operator.post(asset + "/admin/uncross", "").text("volume"));
        limit(operator, "buy", 30, "10");
        limit(bob, "sell", 20, "10");
        assertEquals(
                "409 BOOK_CROSSED",
                operator.post(asset + "/admin/phase", "{'phase':'continuous'}").error());
        assertEquals("10.00 20", operator.post(asset + "/admin/uncross", "").text("price", "volume"));
    }
}
