package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.trading.Trader;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** What bots and researchers write into requests, and the lists that they get. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QueriesTest {
    private static final String MAKE = "/orders/makeOrder";
    private final GatewayFixture fixture = new GatewayFixture();
    private final Gateway gateway = fixture.start();
    private final WebClient alice = fixture.user("ALICE", gateway);
    private final WebClient bob = fixture.user("BOB", gateway);
    private final WebClient operator = fixture.user("OPERATOR", gateway);

    /** In ABC and in XYZ, ALICE has sold one to BOB, and has an open order, an ended one, an alert and a limit. */
    @BeforeAll
    void trade() {
        fixture.setUp(market -> market.instrument("XYZ").instrument("TINY", 8, 1, 0, 1));
        for (String ticker : List.of("ABC", "XYZ")) {
            String asset = "/assets/" + ticker;
            Stream.of(
                            alice.post(asset + MAKE, "{'side':'sell','type':'limit','qty':2,'limit':10}"),
                            bob.post(asset + MAKE, "{'side':'buy','type':'limit','qty':1,'limit':10}"),
                            alice.post(
                                    asset + MAKE,
                                    "{'side':'sell','type':'limit','qty':1,'limit':11,'timeInForce':'ioc'}"),
                            alice.post(asset + "/alerts/makeAlert", "{'triggerPrice':20,'note':'=1+1,\\\"'}"),
                            operator.post(
                                    "/admin/limit",
                                    "{'participant':'ALICE','limit':'open_orders','value':'1e2','assetID':'" + ticker
                                            + "'}"))
                    .forEach(WebClient.Answer::ok);
        }
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    private String csv(String path) {
        return alice.text("GET", path + "&format=csv").body();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/fills", "/orders/open", "/orders/ended", "/positions", "/alerts/open", "/limits", "/assets/all"
            })
    void shouldFilterByAssetOrRefuse(String path) {
        assertTrue(alice.get(path).ok().findValuesAsText("ticker").contains("XYZ"));
        for (String query : List.of("?asset=ABC", "?assetID=1&_=1706702400123")) {
            assertEquals(List.of("ABC"), alice.get(path + query).ok().findValuesAsText("ticker"));
        }
        assertEquals(
                "404 UNKNOWN_INSTRUMENT asset", alice.get(path + "?asset=NONE").error());
        assertEquals(400, alice.get(path + "?asset=ABC&assetID=2").status());
        WebClient.Answer refusal = alice.get(path + "?symbol=ABC");
        assertEquals("400 UNKNOWN_FIELD symbol", refusal.error());
        assertTrue(
                refusal.json().get("message").asText().matches(".* takes .*\\basset\\b.*"), refusal.json()::toString);
    }

    @Test
    void shouldRejectEveryUnknownParameter() {
        for (String path : List.of("/fills", "/positions", "/assets/all", "/health", "/session")) {
            assertEquals("400 UNKNOWN_FIELD t", alice.get(path + "?t=1").error());
            alice.get(path + "?_=1").ok();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/fills", "/orders/ended"})
    void shouldFilterHistoryByAccount(String path) {
        String name = "FUND" + path.length();
        fixture.setUp(market -> market.instrument(name).participant(name, "a", "b", "c"));
        WebClient fund = fixture.user(name, gateway);
        // Four trades between own accounts, of which a has the first and the last.
        String accounts = "abbcbcba";
        for (int i = 0; i < accounts.length(); i++) {
            String order = "{'side':'%s','type':'limit','qty':1,'limit':5,'account':'%s','clientOrderID':'n%d'}";
            fund.post("/assets/" + name + MAKE, order.formatted(i % 2 == 0 ? "buy" : "sell", accounts.charAt(i), i))
                    .ok();
        }

        WebClient.Answer first = fund.get(path + "?account=a&order=asc&limit=1");
        String id = first.ok().findValue("accountID").asText();
        WebClient.Answer last = fund.get(path + "?accountID=" + id + "&limit=1&after=" + first.text("next"));
        assertEquals(List.of("n0"), first.ok().findValuesAsText("clientOrderID"));
        assertEquals(List.of("n7"), last.ok().findValuesAsText("clientOrderID"));
        assertFalse(last.ok().has("next"));
        assertEquals(
                1 + 4,
                fund.text("GET", path + "?account=b&format=csv").body().lines().count());
        for (String foreign : List.of("a", id, "999")) {
            WebClient.Answer answer = operator.get(path + "?account=" + foreign);
            assertEquals("404 UNKNOWN_ACCOUNT account", answer.error());
            assertEquals(
                    "OPERATOR has no account " + ApiException.quote(foreign),
                    answer.json().get("message").asText());
        }
        assertEquals(
                "400 UNKNOWN_FIELD participant",
                operator.get(path + "?participant=" + name).error());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2200-01-01T00:00:00.123456789Z", "2200-01-01T00:00:00.120000Z"})
    void shouldWriteNineDecimalsOnlyWhereSixWouldLoseData(String time) {
        WebClient.Answer order = bob.post(
                "/assets/XYZ" + MAKE, "{'side':'buy','type':'limit','qty':1,'limit':1,'expireTime':'" + time + "'}");

        assertEquals(time, order.text("expireTime"));
        assertTrue(bob.text("GET", "/orders/open?format=csv").body().contains(time));
    }

    @Test
    void shouldListEachCommandOfAJoinedFrame() {
        fixture.setUp(market -> {
            Trader trader = market.instrument("ROWS").participant("CAROL").trader("CAROL");
            trader.together(() -> {
                for (int quantity = 1; quantity <= 6; quantity++) {
                    trader.order("ROWS").buy(quantity).limit(500).send();
                }
            });
            trader.await(() -> trader.pendingRequests() == 0);
        });
        Polling.await(() -> bob.get("/orders/open?asset=ROWS").status() == 200);
        bob.post("/assets/ROWS" + MAKE, "{'side':'sell','type':'limit','qty':21,'limit':5}")
                .ok();

        assertEquals(
                List.of("1", "2", "3", "4", "5", "6"),
                fixture.user("CAROL", gateway).get("/fills?order=asc").ok().findValuesAsText("qty"));
    }

    @Test
    void shouldRefuseAnUnknownFilterOfHistory() {
        String candles = "/assets/ABC/data/priceHistory";
        assertEquals(
                "400 UNKNOWN_FIELD since",
                alice.get(candles + "?since=2200-01-01").error());
        assertEquals(
                "400 UNKNOWN_FIELD since",
                alice.post(candles, "{'since':'2200-01-01'}").error());
        assertEquals(
                0,
                alice.post(candles, "{'from':7258118400,'limit':100.0,'interval':'1m'}")
                        .ok()
                        .get("candles")
                        .size());
    }

    @Test
    void shouldCancelAllOfOneAssetOnly() {
        Stream.of("ABC", "XYZ")
                .forEach(ticker -> operator.post(
                                "/assets/" + ticker + MAKE, "{'side':'buy','type':'limit','qty':1,'limit':1}")
                        .ok());
        assertEquals(
                "400 UNKNOWN_FIELD symbol",
                operator.post("/orders/cancelAll?symbol=ABC", "").error());
        assertEquals(
                "400 BAD_VALUE asset",
                operator.post("/assets/XYZ/orders/cancelAll?asset=ABC", "").error());
        assertEquals("1", operator.post("/orders/cancelAll?asset=ABC", "").text("cancelled"));
        assertEquals(List.of("XYZ"), operator.get("/orders/open").ok().findValuesAsText("ticker"));
        operator.post("/orders/cancelAll", "").ok();
    }

    @Test
    void shouldReadAnExponentInEveryNumber() {
        Map.of("8.8e-06", "0.00000880", "1.0E-8", "0.00000001", "'8.8e-06'", "0.00000880", "'8.8E-7'", "0.00000088")
                .forEach((written, price) -> assertEquals(
                        price + " 1000",
                        bob.post(
                                        "/assets/TINY" + MAKE,
                                        "{'side':'buy','type':'limit','qty':1000.0,'limit':" + written + "}")
                                .text("limit", "qty")));
        assertEquals(
                "400 PRICE_OFF_TICK limit",
                bob.post("/assets/TINY" + MAKE, "{'side':'buy','type':'limit','qty':'1e3','limit':'1e-9'}")
                        .error());
        assertEquals(2, bob.get("/orders/open?limit=2e0").ok().size());
        assertEquals(
                "0.00001",
                operator.post("/admin/asset", "{'ticker':'NEW','tickSize':'1e-05','lotSize':1}")
                        .text("tickSize"));
    }

    @Test
    void shouldAcceptABracketWithOneLegOrATrailingOne() {
        for (String legs : List.of(
                "'stopLoss':{'stopPrice':'9.50'}",
                "'takeProfit':{'limit':'11'},'stopLoss':{'type':'trailing_stop','trailOffset':20}")) {
            WebClient.Answer entry = bob.post(
                    "/assets/XYZ" + MAKE, "{'side':'buy','type':'limit','qty':10,'limit':'9.90'," + legs + "}");
            assertEquals("NEW SELL", entry.text("status", "linked/0/side"));
        }
    }

    @Test
    void shouldWriteRowsThatAreSafeInASpreadsheet() {
        assertTrue(csv("/alerts/open?asset=ABC").contains(",\"'=1+1,\"\"\","), () -> csv("/alerts/open?asset=ABC"));
        assertTrue(
                csv("/positions?asset=ABC").matches("assetID,ticker,accountID,qty,.*\n1,ABC,1,-1,.*\n"),
                () -> csv("/positions?asset=ABC"));
        assertTrue(csv("/assets/ABC/data/LOBSnapshot?depth=1")
                .matches(".*,side,price,orders,volume\n1,ABC,.*,SELL,10.00,1,1\n"));
        assertEquals(
                "time,open,high,low,close,volume,trades,seq\n", csv("/assets/ABC/data/priceHistory?from=2200-01-01"));
        assertEquals("400 BAD_VALUE format", alice.get("/fills?format=xml").error());
    }

    @Test
    void shouldPageCsvByAHeader() {
        HttpResponse<String> first = alice.text("GET", "/fills?format=csv&order=asc&limit=1");
        assertEquals(
                "text/csv; charset=utf-8",
                first.headers().firstValue("Content-Type").orElseThrow());
        String second =
                csv("/fills?after=" + first.headers().firstValue("Tally-Next").orElseThrow());
        assertEquals(csv("/fills?limit=2"), first.body() + second.substring(second.indexOf('\n') + 1));
    }

    @Test
    void shouldAnswerAWeakTagWithNotModified() throws IOException, InterruptedException {
        HttpRequest.Builder page = HttpRequest.newBuilder(gateway.address().resolve("/"));
        String tag = WebClient.HTTP
                .send(page.build(), HttpResponse.BodyHandlers.discarding())
                .headers()
                .firstValue("ETag")
                .orElseThrow();
        for (String known : List.of(tag, "W/" + tag, "\"other\", W/" + tag, "*", "W/\"other\"")) {
            assertEquals(
                    "W/\"other\"".equals(known) ? 200 : 304,
                    WebClient.HTTP
                            .send(
                                    page.setHeader("If-None-Match", known).build(),
                                    HttpResponse.BodyHandlers.discarding())
                            .statusCode(),
                    known);
        }
    }
}
