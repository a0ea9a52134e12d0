package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.testing.Seeded;
import org.tallystick.testing.WebClient;

/** Previews, the summed statement and the ranking of customers, against what the exchange then does. */
class AccountFiguresTest extends MoneyFixture {
    private static final String RISK = "equity maintenanceMargin leverage marginRatio";
    private static final String PERPETUAL = "'kind':'perpetual'";
    private static final String ENTRIES = "entries";

    private static String market(String side, String size) {
        return "{'side':'%s','type':'market',%s}".formatted(side, size);
    }

    private WebClient.Answer sized(String side, Object size, String unit) {
        return ann.post(asset + PREVIEW, market(side, "'size':%s,'sizeIn':'%s'".formatted(size, unit)));
    }

    private void assertForetold(JsonNode preview, String order) {
        List<JsonNode> after = List.of(preview.get("after"));
        assertEquals(Watcher.fields(after, RISK), list(ann, "/balances", BALANCES, RISK), order);
        assertEquals(
                Watcher.fields(after, "qty liquidationPrice"),
                list(ann, "/positions?asset=" + ticker, POSITIONS, "qty liquidationPrice"),
                order);
        assertEquals(
                preview.at("/after/qty").asText().replace("-", ""),
                anybody.get(asset).text("openInterest"),
                order);
    }

    @Test
    void shouldForetellRandomOrdersBesideAnotherPosition() {
        openDerivative(PERPETUAL, 3_000);
        annBuys(20, 103).ok();
        ticker += "B";
        asset += "B";
        defineAsset(
                        "0.1",
                        PERPETUAL + ",'multiplier':'2.5','makerFeePpm':-170,'takerFeePpm':730,'tiers':[" + TIER
                                + ",{'fromValue':4000,'initialPpm':200000,'maintenancePpm':80000}]")
                .ok();
        admin("phase", "{'phase':'continuous'}");
        Random random = new Random(Seeded.seed(1));
        for (int round = 0; round < Integer.getInteger("tallystick.previews", 24); round++) {
            mark(99 + random.nextInt(3));
            boolean buys = random.nextBoolean();
            String side = buys ? BUY : SELL;
            for (int quantity : List.of(1 + random.nextInt(9), 1 + random.nextInt(9), 400)) {
                bob.post(
                                asset + MAKE,
                                limit(buys ? SELL : BUY, quantity, BigDecimal.valueOf(990 + random.nextInt(21), 1)))
                        .ok();
            }
            JsonNode preview = sized(side, random.nextInt(3) == 0 ? 100 : 5 + random.nextInt(70), "percent")
                    .ok();
            if (preview.has("qty")) {
                String order = market(side, "'qty':" + preview.get("qty"));
                assertEquals("FILLED", ann.post(asset + MAKE, order).text("status"), order);
                assertForetold(preview, "round " + round + ": " + order);
            } else {
                assertEquals(
                        buys,
                        !ann.get("/positions?asset=" + ticker)
                                .text("positions/0/qty")
                                .startsWith("-"),
                        "a position can always be reduced");
            }
            bob.post("/orders/cancelAll", "{}").ok();
        }
    }

    @Test
    void shouldForetellRestingAndPartlyFilledOrders() {
        openDerivative(PERPETUAL + ",'makerFeePpm':-170,'takerFeePpm':730", 300);
        bob.post(asset + MAKE, limit(SELL, 3, 100)).ok();
        for (int price : List.of(101, 90)) {
            String order = limit(BUY, 7, price);
            JsonNode preview = ann.post(asset + PREVIEW, order).ok();
            ann.post(asset + MAKE, order).ok();
            mark(Math.min(100, price));
            bob.post(asset + MAKE, market(SELL, "'qty':7")).ok();
            assertForetold(preview, order);
        }
        bob.post(asset + MAKE, limit(SELL, 2, 90)).ok();
        bob.post(asset + MAKE, limit(SELL, 9, 150)).ok();
        assertEquals(
                "14",
                ann.post(asset + PREVIEW, limit(BUY, 3, "90,'timeInForce':'fok'"))
                        .text("after/qty"));
        assertEquals("-14", bob.post(asset + PREVIEW, market(BUY, "'qty':1")).text("after/qty"), "his own offer");
        String beyondFunds = market(BUY, "'qty':5");
        JsonNode preview = ann.post(asset + PREVIEW, beyondFunds).ok();
        WebClient.Answer made = ann.post(asset + MAKE, beyondFunds);
        assertEquals("2", made.text("filledQty"));
        assertForetold(preview, beyondFunds);
        String why = ann.await("/orders/" + made.text("orderID") + "/why", answer -> answer.status() == 200)
                .text("steps/2/text");
        assertTrue(why.contains("within its limit of funds or price"), why);
        assertEquals("18", ann.post(asset + PREVIEW, limit(BUY, 2, 90)).text("after/qty"));
        admin("amend", "{'lotSize':2,'minQty':2,'maxQty':1000}");
        assertEquals("16", anybody.get(asset).text("openInterest"));
        admin("final", "{'price':90}");
        assertEquals("0", anybody.get(asset).text("openInterest"));
    }

    @Test
    void shouldForetellAMarketOrderThatStopsAtTheCollar() {
        openDerivative(PERPETUAL, 3_000);
        admin("protection", "{'collar':2}");
        mark(100);
        bob.post(asset + MAKE, limit(SELL, 2, 102)).ok();
        bob.post(asset + MAKE, limit(SELL, 3, 103)).ok();
        String order = market(BUY, "'qty':5");
        JsonNode preview = ann.post(asset + PREVIEW, order).ok();

        assertEquals("2", ann.post(asset + MAKE, order).text("filledQty"));
        assertForetold(preview, order);
    }

    @Test
    void shouldRejectASizeThatMakesNoOrder() {
        openDerivative(PERPETUAL, 100);
        assertEquals("EMPTY_BOOK", sized(BUY, 500, "value").text("error/code"));
        bob.post(asset + MAKE, limit(SELL, 50, 100)).ok();
        assertEquals("false size", sized(BUY, "99.99", "value").text("passes", "error/field"));
        for (String size : List.of("0", "-1", "100.01", "'much'", "0.001")) {
            assertEquals("400 BAD_VALUE size", sized(BUY, size, "percent").error(), size);
        }
        assertEquals(400, sized(BUY, "5,'qty':1", "percent").status());
        assertEquals(
                "400 MISSING_FIELD sizeIn",
                ann.post(asset + PREVIEW, market(BUY, "'size':5")).error());
        assertEquals(
                "NOT_REDUCING", sized(BUY, "5,'reduceOnly':true", "percent").text("error/code"));
        assertEquals("20 INSUFFICIENT_FUNDS", sized(BUY, 20, "leverage").text("qty", "error/code"));
    }

    @Test
    void shouldSummarizeAStatementTheSameOnPagesOfAnyLength() {
        openDerivative(PERPETUAL, 1_000);
        annBuys(2, 100).ok();
        List.of(103, 101, 104).forEach(this::mark);
        admin("funding", "{'rate':'0.01'}");
        List.of(105, 102).forEach(this::mark);
        ticker += "S";
        asset += "S";
        operator.post("/admin/currency", "{'symbol':'COIN','decimals':0}").ok();
        operator.post(DEPOSIT, money(bobName, 100).replace(usd, "COIN")).ok();
        defineAsset("1", "'kind':'spot','baseCurrency':'COIN'").ok();
        admin("phase", "{'phase':'continuous'}");
        for (int price : List.of(10, 11, 12)) {
            bob.post(asset + MAKE, limit(SELL, 1, price)).ok();
        }
        ann.post(asset + MAKE, market(BUY, "'qty':2")).ok();
        ann.post(asset + MAKE, limit(BUY, 3, 20)).ok();
        ann.post("/orders/cancelAll", "{}").ok();
        assertEquals(
                "97",
                bob.post(asset + PREVIEW, "{'side':'sell','type':'limit','limit':9,'size':100,'sizeIn':'percent'}")
                        .text("qty"));

        String path = "/statement?summary=true&currency=" + usd;
        List<JsonNode> whole = ann.await(path, answer -> answer.status() == 200)
                .ok()
                .get(ENTRIES)
                .valueStream()
                .toList();
        assertEquals(
                List.of(
                        "DEPOSIT 1000.00 1000.00",
                        "SETTLEMENT 8.00 1008.00",
                        "FUNDING -2.08 1005.92",
                        "SETTLEMENT -4.00 1001.92",
                        "TRADE -10.00 991.92",
                        "TRADE -11.00 980.92",
                        "HOLD -40.00 940.92",
                        "TRADE -12.00 928.92",
                        "RELEASE 40.00 968.92"),
                whole.stream()
                        .map(entry -> Watcher.fields(List.of(entry), "kind amount cash"))
                        .toList());
        for (String cursor : List.of("after", "before")) {
            List<JsonNode> paged = new ArrayList<>();
            String next = "after".equals(cursor) ? "0" : "999999999";
            while (next != null) {
                JsonNode page =
                        ann.get(path + "&limit=2&" + cursor + "=" + next).ok();
                paged.addAll(
                        "after".equals(cursor) ? paged.size() : 0,
                        page.get(ENTRIES).valueStream().toList());
                next = page.path("next").asText(null);
            }
            assertEquals(whole, paged, cursor);
        }
    }

    @Test
    void shouldRankCustomersOnlyForAnOperatorWithTheRoleMoney() {
        openDerivative(PERPETUAL, 200_000);
        annBuys(1_000, 100).ok();
        String path = "/admin/customers?limit=2&search=" + tests;
        WebClient.Answer first = operator.get(path);
        assertEquals(
                bobName + " 5.00 -1000 " + annName + " 2.50",
                first.text(
                        "customers/0/participant",
                        "customers/0/marginRatio",
                        "customers/0/positions/0/qty",
                        "customers/1/participant",
                        "customers/1/marginRatio"));
        assertEquals("side", list(operator, path + "&after=" + first.text("next"), "customers", "account"));
        assertEquals("400 BAD_VALUE after", operator.get(path + "&after=1e9:1").error());
        assertEquals(
                List.of(401, 403, 403, 403),
                Stream.of(anybody, ann, withRoles(annName, "money"), withRoles("OPERATOR", "view", "market"))
                        .map(user -> user.get(path).status())
                        .toList());
    }
}
