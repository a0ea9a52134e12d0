package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/**
 * Limits, blocks, bands, calendars, mass actions and busts over HTTP. Each test has its own instrument and two traders.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProtectionTest {
    private static final String LIMITS = "/limits";
    private static final String KILL = "/admin/kill";
    private static final String MASS_CANCEL = "/orders/massCancel";
    private static final String ORDER_ID = "orderID";

    private static final String REMOVE = "/admin/removeSession";
    private static final String BUY = "buy";
    private static final String SELL = "sell";

    private final GatewayFixture fixture = new GatewayFixture();
    private final Gateway gateway = fixture.start();
    private final WebClient operator = fixture.user(GatewayFixture.OPERATOR, gateway);
    private int tests;
    private String ticker;
    private String asset;
    private String name;
    private String own;
    private WebClient trader;
    private WebClient other;

    @BeforeEach
    void define() {
        tests++;
        ticker = "P" + tests;
        asset = "/assets/" + ticker;
        name = "T" + tests;
        own = "{'participant':'" + name + "'";
        fixture.setUp(market -> market.instrument(ticker, 2, 1, 0, 1)
                .participant(name, "main", "side")
                .participant("O" + tests, "main"));
        trader = fixture.user(name, gateway);
        other = fixture.user("O" + tests, gateway);
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    private WebClient.Answer order(WebClient user, String side, int quantity, String rest) {
        return user.post(
                asset + "/orders/makeOrder",
                "{'side':'%s','type':'limit','qty':%d,'limit':%s}".formatted(side, quantity, rest));
    }

    private String buy(int quantity, String price) {
        order(other, SELL, quantity, price).ok();
        return order(trader, BUY, quantity, price).text("fills/0/tradeID");
    }

    private WebClient withRoles(String participant, String... roles) {
        return new WebClient(gateway.address())
                .bearing(new TokenStore(fixture.folder()).create(participant, List.of(roles), ""));
    }

    private static String refusal(WebClient.Answer answer) {
        return answer.error() + " "
                + answer.json()
                        .get("refusal")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList();
    }

    @Test
    void shouldNameTheLimitAndShowItsUseOnlyToItsOwner() {
        assertEquals(
                "1000.5",
                operator.post("/admin/limit", own + ",'account':'main','limit':'open_value','value':'1000.50'}")
                        .text("value"));
        order(trader, BUY, 60, "10").ok();

        String tooMuch = "10,'clientOrderID':'more'";
        String expected = "409 LIMIT_EXCEEDED qty [OPEN_VALUE, ACCOUNT, 1000.5, 1100]";
        assertEquals(expected, refusal(order(trader, BUY, 50, tooMuch)));
        assertEquals(expected, refusal(order(trader, BUY, 50, tooMuch)), "repeated");
        assertEquals("1100", trader.get("/orders/by-client-id/more").text("refusal/asked"), "from the store");
        assertEquals(
                "main OPEN_VALUE 600 0",
                trader.get(LIMITS).text("limits/0/account", "limits/0/limit", "limits/0/used", "limits/0/usedBySells"));

        assertTrue(operator.get(LIMITS).ok().findValuesAsText("participant").contains(name));
        assertEquals(
                trader.get(LIMITS).ok(),
                operator.get(LIMITS + "?participant=" + name).ok());
        assertEquals(0, other.get(LIMITS).ok().get("limits").size());
        assertEquals(
                "404 UNKNOWN_PARTICIPANT participant",
                other.get(LIMITS + "?participant=" + name).error());
        assertEquals(
                0,
                withRoles(GatewayFixture.OPERATOR, "view")
                        .get(LIMITS)
                        .ok()
                        .get("limits")
                        .size());
    }

    @Test
    void shouldAnswerTheMessageRateWith429AndLetCancelsAndOthersPass() {
        String resting = order(trader, BUY, 1, "10").text(ORDER_ID);
        operator.post("/admin/limit", own + ",'limit':'message_rate','value':1}")
                .ok();
        WebClient.Answer refused = Polling.until(() -> order(trader, BUY, 1, "9"), answer -> answer.status() != 200);
        assertEquals("429 LIMIT_EXCEEDED", refused.error());
        assertEquals("1", refused.header("Retry-After"));
        trader.post(asset + "/orders/cancelOrder/" + resting, "").ok();
        order(other, BUY, 1, "9").ok();
    }

    @Test
    void shouldLetATraderKillItselfAndOnlyAnOperatorReleaseIt() {
        String resting = order(trader, BUY, 1, "10").text(ORDER_ID);
        assertEquals(
                "404 UNKNOWN_PARTICIPANT participant",
                other.post(KILL, own + "}").error());
        assertEquals(
                "403 MISSING_ROLE participant",
                withRoles(GatewayFixture.OPERATOR, "trade")
                        .post(KILL, own + "}")
                        .error());

        trader.post(KILL, own + "}").ok();
        assertEquals("CANCELED KILLED", trader.get("/orders/" + resting).text("status", "reason"));
        assertEquals("403 BLOCKED [PARTICIPANT]", refusal(order(trader, BUY, 1, "10")));
        assertEquals("KILLED", trader.get(LIMITS).text("blocks/0/status"));
        order(other, BUY, 1, "10").ok();

        for (String path : List.of("/admin/release", "/admin/limit")) {
            String body = own + (path.endsWith("limit") ? ",'limit':'open_orders','value':9}" : "}");
            assertEquals("403 MISSING_ROLE", trader.post(path, body).error());
            assertEquals(
                    "403 NOT_AUTHORIZED",
                    withRoles(name, "risk").post(path, body).error());
        }
        operator.post("/admin/release", own + "}").ok();
        order(trader, BUY, 1, "10").ok();
    }

    @Test
    void shouldGoOnServingWhileItsOwnParticipantIsKilled() {
        operator.post(KILL, "{'participant':'OPERATOR'}").ok();
        order(trader, BUY, 1, "10").ok();
        assertEquals("10.00", other.get(asset).text("bid"));
        operator.post("/admin/release", "{'participant':'OPERATOR'}").ok();
    }

    @Test
    void shouldBlockAndRemoveSessions() {
        order(trader, BUY, 1, "10").ok();
        String timer = own + ",'session':'cancel-after'}";
        trader.post("/orders/cancelAfter", "{'timeout':0}").ok();
        operator.post("/admin/block", timer).ok();
        WebClient.Answer listed = trader.get(LIMITS);
        assertEquals("cancel-after BLOCKED", listed.text("blocks/0/session", "blocks/0/status"));
        operator.post("/admin/release", timer).ok();
        operator.post(REMOVE, timer).ok();
        trader.post("/orders/cancelAfter", "{'timeout':0}").ok();
        operator.post(REMOVE, timer).ok();

        // The gateway opened its own session for the trader just before that of the timer.
        String gateways =
                own + ",'session':" + (listed.ok().at("/blocks/0/sessionID").asInt() - 1) + "}";
        assertEquals("409 SESSION_IN_USE", operator.post(REMOVE, gateways).error());
        operator.post("/admin/block", gateways).ok();
        assertEquals("403 BLOCKED [SESSION]", refusal(order(trader, BUY, 1, "10")));
        assertEquals("1", trader.post(MASS_CANCEL, "").text("cancelled"));
    }

    @Test
    void shouldSayThatOlderRulesLackAllThis() {
        try (GatewayFixture old = new GatewayFixture(2)) {
            WebClient user = old.user(GatewayFixture.OPERATOR, old.start());
            assertEquals("2", user.get("/session").text("rulesVersion"));
            assertFalse(user.get("/session").ok().findValuesAsText("path").contains(KILL));
            assertEquals(0, user.get(LIMITS).ok().get("limits").size());
            Map.of(
                            KILL,
                            "{'participant':'BOB'}",
                            MASS_CANCEL,
                            "",
                            "/orders/massQuote",
                            "{'quotes':[{'assetID':'ABC'}]}",
                            "/assets/ABC/orders/makeOrder",
                            "{'side':'buy','type':'market','qty':1,'stopLoss':{'stopPrice':9}}")
                    .forEach((path, body) -> assertEquals(
                            "400 UNSUPPORTED_RULES", user.post(path, body).error(), path));
        }
    }

    @Test
    void shouldNameTheFieldOfABadCommand() {
        assertAll("""
            /admin/limit | OWN,'limit':'order_value','value':'1.00001'} | 400 BAD_VALUE value
            /admin/limit | OWN,'limit':'open_orders','value':1.5} | 400 BAD_VALUE value
            /admin/limit | OWN,'limit':'market','permission':'allowed','value':1} | 400 FIELD_NOT_ALLOWED value
            /admin/limit | OWN,'limit':'open_orders','value':1,'account':'none'} | 404 UNKNOWN_ACCOUNT account
            /admin/limit | OWN,'limit':'open_orders','value':1,'assetID':'NONE'} | 404 UNKNOWN_INSTRUMENT assetID
            /admin/block | OWN,'session':1} | 404 UNKNOWN_SESSION session
            ASSET/admin/protection | {'dynamicBand':0} | 400 BAD_VALUE dynamicBand
            ASSET/admin/endAuction | {} | 409 NOT_ALLOWED_IN_PHASE
            ASSET/admin/bust | {'tradeID':'987654'} | 404 UNKNOWN_TRADE tradeID
            ASSET/admin/schedule | {'calendar':'none'} | 404 UNKNOWN_CALENDAR calendar
            ASSET/admin/step | {'action':'skip'} | 409 NO_NEXT_STEP
            /admin/calendar | {'calendar':'c','text':'zone: Europe/Nowhere'} | 400 BAD_CALENDAR text
            /orders/massCancel | {'orderIDs':[]} | 400 BAD_VALUE orderIDs
            /orders/massQuote | {'quotes':[{'assetID':'ABC','bid':1}]} | 400 MISSING_FIELD quotes.0.bidQty
            ASSET/orders/makeOrder | {'side':'buy','type':'market','qty':1,'stopLoss':{'limit':9}} | 400 BAD_BRACKET stopLoss.type
            """.replace("OWN,", own + ",").replace("ASSET", asset).lines().map(line -> line.split(" \\| ")).map(
                row -> () -> assertEquals(row[2], operator.post(row[0], row[1]).error(), row[1])));
    }

    @Test
    void shouldPublishBandsAndLeaveAVolatilityAuctionInOneStep() {
        buy(1, "10");
        operator.post(
                        asset + "/admin/protection",
                        "{'collar':10,'dynamicBand':2.5,'auctionSeconds':600,'randomEndSeconds':30}")
                .ok();
        WebClient anybody = new WebClient(gateway.address());
        assertEquals(
                "9.75 10.25 11.00",
                anybody.get(asset).text("protection/lowerBand", "protection/upperBand", "protection/upperCollar"));
        assertEquals("409 PRICE_COLLAR limit [11.00]", refusal(order(trader, BUY, 1, "11.01")));

        buy(5, "10.50");
        WebClient.Answer called = anybody.get(asset);
        assertEquals("VOLATILITY_AUCTION CONTINUOUS", called.text("phase", "nextPhase/phase"));
        assertEquals(
                Duration.ofSeconds(30),
                Duration.between(
                        Instant.parse(called.text("nextPhase/time")),
                        Instant.parse(called.text("nextPhase/latestTime"))));

        operator.post(asset + "/admin/endAuction", "").ok();
        assertEquals(
                "CONTINUOUS 10.50 10.76 ",
                anybody.get(asset).text("phase", "last", "protection/upperBand", "nextPhase/phase"));
    }

    @Test
    void shouldLoadAndReadACalendar() {
        String file =
                "{'calendar':'days','text':'zone: UTC\\nweekdays: Mon-Sun\\nahead: 60 days\\nday:\\n08:00-09:00 opening-auction random 30s\\n09:00-17:00 continuous'}";
        assertEquals("403 MISSING_ROLE", trader.post("/admin/calendar", file).error());
        WebClient.Answer loaded = operator.post("/admin/calendar", file);
        assertTrue(loaded.ok().get("loadedSteps").asInt() > MessageLimits.MAX_STEPS_PER_MESSAGE);
        assertEquals("days " + loaded.text("lastStep"), trader.get("/calendars").text("0/calendar", "0/lastStep"));

        String after = Instant.now()
                .plus(2, ChronoUnit.DAYS)
                .truncatedTo(ChronoUnit.DAYS)
                .toString();
        WebClient.Answer page = trader.get("/calendars/days?limit=2&after=" + after);
        assertEquals(
                "OPENING_AUCTION CONTINUOUS 30",
                page.text("steps/0/phase", "steps/1/phase", "steps/1/randomEndSeconds"));
        assertEquals(
                "CLOSED",
                trader.get("/calendars/days?after=" + page.text("next")).text("steps/0/phase"));

        operator.post(asset + "/admin/schedule", "{'calendar':'days'}").ok();
        assertEquals("days SCHEDULE", trader.get(asset).text("calendar", "nextPhase/reason"));

        operator.post(asset + "/admin/phase", "{'phase':'continuous'}");
        String date = after.substring(0, 10);
        String order = "{'side':'buy','type':'limit','qty':1,'limit':9,'expireTime':'%s'}";
        String make = asset + "/orders/makeOrder";
        assertEquals(
                Instant.parse(date + "T17:00:00Z"),
                Instant.parse(trader.post(make, order.formatted(date))
                        .ok()
                        .get("expireTime")
                        .asText()));
        assertEquals(
                Instant.parse("2200-01-02T00:00:00Z"),
                Instant.parse(trader.post(make, order.formatted("2200-01-01")).text("expireTime")));
    }

    @Test
    void shouldReplaceQuotesAndCancelByConditions() {
        String quote = "{'quotes':[{'assetID':'" + ticker + "','bid':9,'bidQty':5,'ask':%s,'askQty':5}]}";
        String bid = trader.post("/orders/massQuote", quote.formatted("11")).text("sides/0/orderID");
        assertEquals(
                bid, trader.post("/orders/massQuote", quote.formatted("12")).text("sides/0/orderID"));
        assertEquals("9.00 12.00", trader.get(asset).text("bid", "ask"));
        operator.post("/admin/limit", own + ",'limit':'order_value','value':70}")
                .ok();
        assertEquals(
                "quotes.0.askQty 75",
                trader.post("/orders/massQuote", quote.formatted("15"))
                        .text("sides/1/error/field", "sides/1/error/refusal/asked"));

        order(trader, BUY, 1, "8,'account':'side'").ok();
        order(trader, SELL, 1, "20,'account':'side'").ok();
        order(other, BUY, 1, "7").ok();
        assertEquals(
                "1", trader.post(MASS_CANCEL, "{'account':'side','side':'buy'}").text("cancelled"));
        assertEquals(
                "2 1 1",
                trader.post(MASS_CANCEL, "{'orderIDs':['" + bid + "',987654]}").text("found", "cancelled", "tooLate"));
        String ofAll = "{'allParticipants':true,'assetID':'" + ticker + "'}";
        assertEquals(
                "403 MISSING_ROLE allParticipants",
                trader.post(MASS_CANCEL, ofAll).error());
        assertEquals("2", operator.post(MASS_CANCEL, ofAll).text("cancelled"));
    }

    @Test
    void shouldLinkBracketsAsTheirBodiesSay() {
        String legs = "10,'takeProfit':{'limit':11},'stopLoss':{'stopPrice':9}";
        assertEquals(
                "",
                order(trader, BUY, 1, "9.5,'takeProfit':{'limit':12},'stopLoss':{'stopPrice':8}")
                        .text("contingencyType"));
        assertEquals(
                "ONE_TRIGGERS_OTHER STOP SELL",
                order(trader, BUY, 1, "9.5,'stopLoss':{'stopPrice':8}")
                        .text("contingencyType", "linked/0/type", "linked/0/side"));
        assertEquals(
                "ONE_REDUCES_OTHER TRAILING_STOP",
                order(trader, BUY, 1, "9.5,'takeProfit':{'limit':12},'stopLoss':{'trailOffset':5}")
                        .text("contingencyType", "linked/1/type"));

        order(other, SELL, 100, "10").ok();
        String stop = order(trader, BUY, 100, legs + ",'contingencyType':'one_reduces_other'")
                .text("linked/1/orderID");
        order(other, BUY, 1, "11").ok();
        assertEquals("99", trader.get("/orders/" + stop).text("openQty"));
    }

    @Test
    void shouldNotCountABustedTradeAlsoAfterARestart() {
        buy(100, "10");
        String wrong = buy(100, "20");
        order(other, BUY, 50, "12").ok();
        order(trader, SELL, 50, "12").ok();
        try (Gateway stopped = fixture.start()) {
            assertEquals(
                    3,
                    trader.at(stopped.address()).get("/fills").ok().get("fills").size());
        }
        operator.post(asset + "/admin/bust", "{'tradeID':'" + wrong + "'}").ok();
        assertEquals(
                409,
                operator.post(asset + "/admin/bust", "{'tradeID':'" + wrong + "'}")
                        .status());

        try (Gateway again = fixture.start()) {
            for (WebClient user : List.of(trader, trader.at(again.address()))) {
                assertEquals(
                        "50 10.00 100.00",
                        user.get("/positions")
                                .text("positions/0/qty", "positions/0/averagePrice", "positions/0/realizedProfit"));
                assertEquals("12.00", user.get(asset).text("high"));
                assertFalse(user.get(asset + "/data/priceHistory")
                        .ok()
                        .findValuesAsText("high")
                        .contains("20.00"));
                assertEquals(
                        List.of("10.00", "12.00"),
                        user.get(asset + "/data/trades").ok().findValuesAsText("price"));
                assertEquals(List.of("10.00", "12.00"), user.get("/fills").ok().findValuesAsText("price"));
                WebClient.Answer all = user.get("/fills?busted=true");
                assertEquals(wrong + " true", all.text("fills/1/tradeID", "fills/1/busted"));
                assertEquals(
                        "FILLED true",
                        user.get("/orders/" + all.text("fills/1/orderID")).text("status", "fills/0/busted"));
            }
        }
    }
}
