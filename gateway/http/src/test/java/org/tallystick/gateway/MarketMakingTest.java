package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.market.ChannelKind;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.SavedMarket;
import org.tallystick.testing.WebClient;

/** Bad entries of mass quotes, and market maker protection. Each test has its own maker, and the instruments $A and $B. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MarketMakingTest {
    private static final String QUOTE = "/orders/massQuote";
    private static final String SET = "/mmp/set";
    private static final String LIST = "/mmp";
    private static final String OPEN = "/orders/open";
    private static final String MAKE = "/assets/$A/orders/makeOrder";
    private static final String NEW_A = entry("$A", 11);
    private static final String NEW_B = entry("$B", 21);

    private final GatewayFixture fixture = new GatewayFixture();
    private final Gateway gateway = fixture.start();
    private final WebClient operator = fixture.user(GatewayFixture.OPERATOR, gateway);
    private final WebClient taker = fixture.user("BOB", gateway);
    private int tests;
    private WebClient maker;

    @BeforeEach
    void define() {
        tests++;
        fixture.setUp(market -> market.instrument(own("$A"), 0, 1, 0, 1)
                .instrument(own("$B"), 0, 1, 0, 1)
                .participant(own("$M"), "main", "side"));
        maker = fixture.user(own("$M"), gateway);
        quoteOld();
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    private String own(String text) {
        return text.replace("$", "T" + tests);
    }

    private WebClient.Answer post(WebClient user, String path, String body) {
        return user.post(own(path), own(body));
    }

    private static String entry(String ticker, int bid) {
        return "{'assetID':'%s','bid':%d,'bidQty':5,'ask':%d,'askQty':5}".formatted(ticker, bid, bid + 5);
    }

    private WebClient.Answer quote(String... entries) {
        return post(maker, QUOTE, "{'quotes':[" + String.join(",", entries) + "]}");
    }

    private WebClient.Answer quoteOnce(String... entries) {
        return post(maker, QUOTE, "{'requestID':'once','quotes':[" + String.join(",", entries) + "]}");
    }

    private void quoteOld() {
        assertEquals(
                "ok ok ok ok", codes(quote(entry("$A", 10), entry("$B", 20)).ok()));
    }

    private static String codes(JsonNode answer) {
        return answer.get("sides")
                .valueStream()
                .map(side -> side.at("/error/code").asText("ok"))
                .collect(Collectors.joining(" "));
    }

    private String resting() {
        return maker.get(OPEN).ok().findValuesAsText("limit").stream().sorted().collect(Collectors.joining(" "));
    }

    @Test
    void shouldRejectOnlyTheBadSideAndWithdrawItsOldQuote() {
        """
        'bid':21.000000000000004,'bidQty':5 | PRICE_OFF_TICK
        'bid':21,'bidQty':5.5 | QUANTITY_OFF_LOT
        'bid':1e30,'bidQty':5 | BAD_VALUE
        'bid':-9223372036854775808,'bidQty':5 | BAD_VALUE
        'bid':'NaN','bidQty':5 | BAD_VALUE
        'bid':21,'bidQty':[5] | BAD_VALUE
        'bid':21,'bidQty':-5 | QUANTITY_NOT_POSITIVE
        'bid':21 | MISSING_FIELD
        'bid':null,'bidQty':5 | MISSING_FIELD
        """.lines().map(line -> line.split(" \\| ")).forEach(row -> {
            quoteOld();
            assertEquals(
                    row[1] + " ok ok ok",
                    codes(quote("{'assetID':'$B','ask':26,'askQty':5," + row[0] + "}", NEW_A)
                            .ok()),
                    row[0]);
            assertEquals("11 16 26", resting(), row[0]);
        });
    }

    @Test
    void shouldRejectOnlyTheBadEntry() {
        """
        {'assetID':'$B','bid':21,'bidQty':5,'size':1} | UNKNOWN_FIELD | 11 16
        {'assetID':'$B','asset':'$B','bid':21,'bidQty':5} | BAD_VALUE | 11 16
        {'assetID':'$B','bid':21,'bidQty':5},{'asset':'$B','ask':26,'askQty':5} | DUPLICATE_ID DUPLICATE_ID | 11 16
        {'assetID':'NONE'} | UNKNOWN_INSTRUMENT UNKNOWN_INSTRUMENT | 11 16 20 25
        {'assetID':[],'bid':1} | BAD_VALUE | 11 16 20 25
        {'bid':1} | MISSING_FIELD | 11 16 20 25
        null | BAD_VALUE BAD_VALUE | 11 16 20 25
        """.lines().map(line -> line.split(" \\| ")).forEach(row -> {
            quoteOld();
            assertEquals(row[1] + " ok ok", codes(quote(row[0], NEW_A).ok()), row[0]);
            assertEquals(row[2], resting(), row[0]);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldOutliveTheEndOfASymbol(boolean isRenamed) {
        quoteOnce(NEW_A, NEW_B).ok();
        quoteOld();
        if (isRenamed) {
            post(operator, "/assets/$B/admin/rename", "{'newSymbol':'$C'}").ok();
            post(operator, "/assets/$C/admin/rename", "{'newSymbol':'$D'}").ok();
        } else {
            post(operator, "/assets/$B/admin/delist", "").ok();
        }
        assertEquals("", codes(quoteOnce(NEW_A, NEW_B).ok()));
        assertEquals(isRenamed ? "10 15 20 25" : "10 15", resting());

        assertEquals(
                "ok ok UNKNOWN_INSTRUMENT UNKNOWN_INSTRUMENT",
                codes(quote(NEW_A, NEW_B).ok()));
        assertEquals("11 16", resting());
        assertEquals("404 UNKNOWN_INSTRUMENT quotes.0.assetID", quote(NEW_B).error());
    }

    @Test
    void shouldWithdrawOnceAndKeepTheIdFreeIfAllEntriesAreBad() {
        String bad = "{'assetID':'$A','bid':10.5,'bidQty':5},{'assetID':'NONE','bid':1}";
        WebClient.Answer answer = quoteOnce(bad);
        assertEquals("400 PRICE_OFF_TICK quotes.0.bid", answer.error());
        assertEquals("PRICE_OFF_TICK UNKNOWN_INSTRUMENT", codes(answer.json()));
        assertEquals("20 25", resting());

        quoteOnce(NEW_A).ok();
        assertEquals(answer.json(), quoteOnce(bad).json());
        assertEquals("11 16 20 25", resting());
    }

    @Test
    void shouldNotTakeACorrectionForARetry() {
        String bad = NEW_B.replace("}", ",'size':1}");
        quoteOnce(NEW_A, bad).ok();
        quoteOld();
        assertEquals("", codes(quoteOnce(NEW_A, bad).ok()));
        assertEquals("409 REQUEST_KEY_REUSED requestID", quoteOnce(NEW_A, NEW_B).error());
        assertEquals("10 15 20 25", resting());
    }

    @Test
    void shouldCancelBesideABadEntry() {
        List<String> ids = maker.get(OPEN).ok().findValuesAsText("orderID");
        assertEquals(
                "requests.0 CANCELED",
                maker.post("/orders/batch", "{'requests':[7,{'op':'cancelOrder','orderID':" + ids.get(0) + "}]}")
                        .text("results/0/error/field", "results/1/order/status"));
        assertEquals(
                "1 BAD_VALUE",
                maker.post("/orders/massCancel", "{'orderIDs':[null," + ids.get(1) + "]}")
                        .text("cancelled", "rejected/0/code"));
        assertEquals(
                "400 BAD_VALUE orderIDs",
                maker.post("/orders/massCancel", "{'orderIDs':[null]}").error());
        assertEquals("20 25", resting());
    }

    @Test
    void shouldPullTheQuotesOfAGroupAndTellOnlyTheirOwner() {
        assertEquals(
                "main",
                maker.post(SET, "{'group':'g','quantityLimit':3,'windowMs':600000}")
                        .text("account"));
        post(maker, "/mmp/group", "{'assetID':'$A','group':'g'}").ok();
        assertEquals(
                "true",
                post(maker, MAKE, "{'side':'buy','type':'limit','qty':1,'limit':8,'mmp':true}")
                        .text("mmp"));
        post(maker, MAKE, "{'side':'buy','type':'limit','qty':1,'limit':7}").ok();
        String buy = "{'side':'buy','type':'market','qty':2}";
        post(taker, MAKE, buy).ok();
        assertEquals(
                own("$A 2 false"),
                maker.get(own("/mmp?asset=$A"))
                        .text("protections/0/tickers/0", "protections/0/sold", "protections/0/frozen"));
        assertEquals(0, maker.get(own("/mmp?asset=$B")).ok().get("protections").size());

        String subscribe = "{'op':'subscribe','channel':'mmp'}";
        try (SocketClient socket = new SocketClient(maker);
                SocketClient other = new SocketClient(taker)) {
            socket.send(subscribe);
            socket.await("type=snapshot");
            post(taker, MAKE, buy).ok();
            socket.await("type=update triggers/0/group=g triggers/0/limit=QUANTITY triggers/0/sold=4");
            other.send(subscribe);
            assertEquals(0, other.await("type=snapshot").get("triggers").size());
        }
        assertEquals("20 25 7", resting());
        assertEquals("true", maker.get(LIST).text("protections/0/frozen"));
        assertEquals("MMP_FROZEN MMP_FROZEN ok ok", codes(quote(NEW_A, NEW_B).ok()));
        maker.post("/mmp/reset", "").ok();
        quoteOld();
        maker.post(SET, "{'group':'g'}").ok();
        assertEquals(404, maker.post(SET, "{'group':'g'}").status());
    }

    @Test
    @Tag("slow")
    void shouldKeepTriggersAndFormerTickersInTheSavedMarket() {
        post(maker, SET, "{'assetID':'$A','netLimit':1,'windowMs':1,'freezeMs':1}")
                .ok();
        post(taker, MAKE, "{'side':'sell','type':'market','qty':1}").ok();
        post(operator, "/assets/$B/admin/rename", "{'newSymbol':'$C'}").ok();
        post(operator, "/assets/$C/admin/rename", "{'newSymbol':'$D'}").ok();
        fixture.start().close();
        MarketState saved = new SavedMarket(fixture.folder(), Assertions::fail).load(MarketState.WINDOW);
        assertEquals(own("$D"), saved.listings().renamedFrom(own("$B")).ticker());
        ObjectNode message = ApiJson.object();
        ChannelKind.MMP.of(saved, null, null, saved.participant(own("$M")).id()).snapshot(message);
        assertEquals(List.of(own("$A")), message.findValuesAsText("ticker"));
    }

    @Test
    void shouldRejectBadSettingsAndTheAccountsOfOthers() {
        assertEquals(
                "400 BAD_VALUE netLimit",
                maker.post(SET, "{'netLimit':-1,'windowMs':1}").error());
        assertEquals(
                "400 BAD_VALUE windowMs",
                maker.post(SET, "{'netLimit':1,'windowMs':0}").error());
        String side = "{'account':'$M/side','netLimit':1,'windowMs':1}";
        WebClient tradingOperator = operator.bearing(
                new TokenStore(fixture.folder()).create(GatewayFixture.OPERATOR, List.of("trade"), ""));
        assertEquals("404 UNKNOWN_ACCOUNT account", post(taker, SET, side).error());
        assertEquals(
                "403 MISSING_ROLE account", post(tradingOperator, SET, side).error());
        assertEquals(0, maker.get(LIST).ok().get("protections").size());

        post(operator, SET, side).ok();
        String id = maker.get("/mmp?account=side").text("protections/0/accountID");
        assertEquals("side", maker.post("/mmp/reset", "{'account':" + id + "}").text("account"));
        assertEquals(404, taker.post("/mmp/reset", "{'accountID':" + id + "}").status());
        assertEquals(id, operator.get(own("/mmp?participant=$M")).text("protections/0/accountID"));
        assertEquals(0, taker.get(LIST).ok().get("protections").size());
        assertEquals(0, tradingOperator.get(LIST).ok().get("protections").size());
    }

    @Test
    @Tag("slow")
    void shouldKeepMarkedOrdersThroughCancelAfter() {
        post(maker, QUOTE, "{'keepOnDisconnect':true,'mmp':true,'quotes':[" + NEW_B + "]}")
                .ok();
        assertEquals(
                "true",
                post(
                                maker,
                                MAKE,
                                "{'side':'sell','type':'limit','qty':1,'limit':30,'oco':{'stopPrice':5,'limit':4,'keepOnDisconnect':true}}")
                        .text("linked/0/keepOnDisconnect"));
        maker.post("/orders/cancelAfter", "{'timeout':1}").ok();
        maker.await(OPEN, answer -> answer.ok().size() <= 3);
        assertEquals("21 26 4", resting());

        post(maker, MAKE, "{'side':'sell','type':'limit','qty':1,'limit':30}").ok();
        maker.post("/orders/cancelAfter", "{'timeout':3600,'now':true}").ok();
        assertEquals("21 26 4", resting());
    }

    @Test
    @Tag("slow")
    void shouldSeparateEntriesButHaveNoProtectionUnderOlderRules() {
        try (GatewayFixture old = new GatewayFixture(4)) {
            WebClient user = old.user("ALICE", old.start());
            assertEquals(
                    "ok ok UNKNOWN_INSTRUMENT UNKNOWN_INSTRUMENT",
                    codes(user.post(QUOTE, "{'quotes':[" + entry("ABC", 9) + "," + NEW_A + "]}")
                            .ok()));
            assertEquals(
                    "400 DUPLICATE_ID quotes.1.assetID",
                    user.post(QUOTE, "{'quotes':[{'assetID':'ABC'},{'assetID':'ABC'}]}")
                            .error());
            assertEquals(0, user.get(OPEN).ok().size());
            assertEquals(
                    "400 UNSUPPORTED_RULES",
                    user.post(SET, "{'netLimit':1,'windowMs':1}").error());
            assertEquals(
                    "400 UNSUPPORTED_RULES mmp",
                    user.post("/assets/ABC/orders/makeOrder", "{'side':'buy','type':'market','qty':1,'mmp':true}")
                            .error());
            assertEquals(0, user.get(LIST).ok().get("protections").size());
        }
    }
}
