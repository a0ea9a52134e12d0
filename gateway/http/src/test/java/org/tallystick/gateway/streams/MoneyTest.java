package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.GatewayFixture;
import org.tallystick.testing.WebClient;

/** Money over HTTP and WebSocket. */
final class MoneyTest extends MoneyFixture {
    @Test
    void shouldPreviewHoldAndChargeSpotOrders() {
        operator.post("/admin/currency", "{'symbol':'GOLD','decimals':0}").ok();
        assertEquals(
                "SPOT SPOT GOLD CLOSED",
                defineAsset("0.01", "'kind':'spot','baseCurrency':'GOLD','makerFeePpm':1000,'takerFeePpm':2500")
                        .text("kind", "clearing/kind", "clearing/baseCurrency", "phase"));
        admin("phase", "{'phase':'continuous'}");
        operator.post(DEPOSIT, money(annName, 1_000)).ok();
        operator.post(DEPOSIT, money(bobName, 4).replace(usd, "GOLD")).ok();
        final Watcher watcher = watch(annName, BALANCES);

        assertEquals(
                "true 4 GOLD 0 ",
                bob.post(asset + PREVIEW, limit(SELL, 4, 10))
                        .text("passes", "hold", "fundsCurrency", "availableAfter", "margin"));
        assertEquals(
                "409 INSUFFICIENT_FUNDS qty 1 GOLD",
                refusal(bob.post(asset + MAKE, limit(SELL, 5, 10)), "refusal/shortfall refusal/currency"));
        assertEquals(
                "EMPTY_BOOK",
                ann.post(asset + PREVIEW, "{'side':'buy','type':'market','qty':1}")
                        .text("error/code"));
        assertEquals(
                "400 PRICE_NOT_POSITIVE limit",
                ann.post(asset + PREVIEW, limit(BUY, 1, 0)).error());
        bob.post(asset + MAKE, limit(SELL, 4, 10)).ok();
        String bid = limit(BUY, 10, "10.01");
        assertEquals(
                "true 100.10 0.26 100.36 1000.00 899.64",
                ann.post(asset + PREVIEW, bid).text("passes", "value", "fee", "hold", "available", "availableAfter"));
        assertEquals("0.10 " + usd, ann.post(asset + MAKE, bid).text("fills/0/fee", "fills/0/feeCurrency"));

        assertEquals("4 0 0 4, 959.90 60.22 0.00 899.68", balances(ann));
        assertEquals("0 0 0 0, 39.96 0.00 0.00 39.96", balances(bob));
        await(watcher, BALANCES, MONEY, "959.90 60.22 0.00 899.68, 4 0 0 4");
        assertEquals("0.04", list(bob, "/fills", "fills", "fee"));
        assertEquals(
                "DEPOSIT 1000.00 1000.00, HOLD -100.36 899.64, RELEASE 40.14 939.78, TRADE -40.00 899.78, FEE -0.10 899.68",
                list(ann, "/statement?currency=" + usd, "entries", "kind amount cash"));
        JsonNode newest = ann.get("/statement?holds=false&limit=3&account=main").ok();
        assertEquals(
                "TRADE 4 -, TRADE -40.00 -, FEE -0.10 -",
                Watcher.fields(newest.get("entries"), "kind amount otherAccountID"));
        assertEquals("DEPOSIT", list(ann, "/statement?holds=false&before=" + newest.get("next"), "entries", "kind"));
        assertEquals("", list(ann, "/statement?account=side", "entries", "kind"));
        assertEquals(
                "FEE, TRADE, TRADE", list(ann, "/statement?holds=false&order=desc&asset=" + ticker, "entries", "kind"));
        assertEquals("", list(ann, "/statement?asset=ABC", "entries", "kind"));
        assertEquals("959.90", list(ann, "/balances?currency=" + usd, BALANCES, "balance"));

        String tooMuch = limit(BUY, 90, "10,'clientOrderID':'much'");
        JsonNode foreseen = ann.post(asset + PREVIEW, tooMuch).ok().get("error");
        assertEquals(foreseen, ((ObjectNode) ann.post(asset + MAKE, tooMuch).json()).without("seq"));
        assertEquals(
                "The account lacks 2.57 " + usd + ".", foreseen.get("message").asText());
        assertEquals("2.57", ann.get("/orders/by-client-id/much").text("refusal/shortfall"), "from the store");
    }

    @Test
    void shouldCountTheMultiplierAndCloseAPositionOnce() {
        openDerivative("'kind':'perpetual','multiplier':'0.5','makerFeePpm':-1000,'takerFeePpm':2000", 1_000);
        assertEquals("409 NOT_REDUCING", ann.post(asset + CLOSE, "{}").error());
        assertEquals(
                "500.00 1.00 50.00",
                ann.post(asset + PREVIEW, limit(BUY, 10, 100)).text("value", "fee", "margin"));
        String stop = "{'side':'buy','type':'stop','qty':1000,'stopPrice':100}";
        assertEquals(
                "true true -4000.00", ann.post(asset + PREVIEW, stop).text("passes", "deferred", "availableAfter"));
        String busted = annBuys(2, 100).text("fills/0/tradeID");
        admin("bust", "{'tradeID':'" + busted + "'}");
        annBuys(10, 100).ok();
        annBuys(5, 103).ok();
        assertEquals("-0.50, -0.25", list(bob, "/fills", "fills", "fee"));
        assertEquals("15 101 -7.50 -7.50", positions(ann, "qty averagePrice unrealizedProfit unsettled"));

        admin("index", "{'price':99}");
        admin("funding", "{'rate':'-0.001'}");
        assertEquals("99 -0.001 -0.05", anybody.get(asset).text("index", "funding/rate", "funding/fundingPerLot"));
        assertEquals("GIVEN, PRE_FUNDING, FUNDING", list(anybody, asset + "/data/marks", "marks", "kind"));
        assertEquals("FUNDING", list(anybody, asset + "/data/funding", "marks", "kind"));

        assertEquals("409 EMPTY_BOOK", ann.post(asset + CLOSE, "{}").error());
        bob.post(asset + MAKE, limit(BUY, 50, 105)).ok();
        assertEquals("5 true", ann.post(asset + CLOSE, "{'qty':5}").text("filledQty", "reduceOnly"));
        JsonNode closed = ann.post(asset + CLOSE, "{'clientOrderID':'out'}").ok();
        assertEquals("SELL 10 FILLED", Watcher.fields(List.of(closed), "side qty status"));
        assertEquals(closed, ann.post(asset + CLOSE, "{'clientOrderID':'out'}").ok(), "although it is flat now");
        assertEquals("0 30.00 37.50", positions(ann, "qty realizedProfit unsettled"));
    }

    @Test
    void shouldLetLegsLastAsLongAsThePositionUnlessTheyStateOtherwise() {
        openDerivative("'kind':'future'", 1_000);
        String entry = "{'side':'buy','type':'limit','qty':1,'limit':100,%s}";
        String legs = "'takeProfit':{'limit':110%s},'stopLoss':{'stopPrice':90}";
        for (String[] each : new String[][] {
            {legs.formatted(""), "GTC true, GTC true"},
            {"'timeInForce':'day','stopLoss':{'stopPrice':90}", "GTC true"},
            {legs.formatted(",'timeInForce':'day','reduceOnly':false"), "DAY -, GTC true"}
        }) {
            JsonNode made = ann.post(asset + MAKE, entry.formatted(each[0])).ok();
            assertEquals(each[1], Watcher.fields(made.get("linked"), "timeInForce reduceOnly"));
        }
        assertEquals(
                "400 BAD_BRACKET takeProfit.reduceOnly",
                ann.post(asset + MAKE, entry.formatted("'reduceOnly':true," + legs.formatted("")))
                        .error());
    }

    @Test
    void shouldKeepTheDerivedLimitOfAMarketOrderFromOthers() {
        openDerivative("'kind':'future'", 7_787);
        final Watcher other =
                watch(bobName, "reports", "fills", "book " + ticker, "orders " + ticker, "trades " + ticker);
        bob.post(asset + MAKE, limit(SELL, 1, 100)).ok();
        String limit =
                ann.post(asset + MAKE, "{'side':'buy','type':'market','qty':2}").text("limit");
        assertEquals("3983", limit);
        await(other, "fills", "qty", "1");
        assertFalse(other.sync().messages.toString().contains('"' + limit + '"'));
    }

    @Test
    void shouldBookARepeatedCommandOnce() {
        String referenced = money(annName, "10,'reference':" + tests);
        assertEquals("10.00 ", operator.post(DEPOSIT, referenced).text("amount", "repeated"));
        WebClient.Answer again = operator.post(DEPOSIT, referenced);
        assertEquals("true true", again.text("repeated") + " " + again.header("Tally-Repeated"));
        assertEquals(
                "409 REQUEST_KEY_REUSED reference",
                operator.post(WITHDRAW, referenced).error());

        WebClient keyed = operator.with("Idempotency-Key", "payment " + tests);
        assertEquals("", keyed.post(WITHDRAW, money(annName, 3)).text("repeated"));
        assertEquals("true", keyed.post(WITHDRAW, money(annName, "'3.00'")).text("repeated"));
        assertEquals(
                "409 REQUEST_KEY_REUSED Idempotency-Key",
                keyed.post(WITHDRAW, money(annName, 4)).error());
        String body = money(annName, 1);
        assertEquals(
                "400 FIELD_NOT_ALLOWED Idempotency-Key",
                anybody.with("Idempotency-Key", "unsigned")
                        .signing(fixture.exchange().developmentKey(), System.currentTimeMillis(), "POST", DEPOSIT, body)
                        .post(DEPOSIT, body)
                        .error());
        assertEquals("10.00 " + tests + ", -3.00 -", list(ann, "/statement", "entries", "amount reference"));
    }

    @Test
    void shouldRefuseBadInputWithItsFigures() {
        String bound = "bound";
        String future = "'kind':'future','tiers':[" + TIER;
        operator.post(DEPOSIT, money(annName, 10)).ok();
        assertEquals(
                "400 TOO_MANY_DECIMALS amount 0.01", refusal(operator.post(DEPOSIT, money(annName, "1.001")), bound));
        assertEquals(
                "400 BOUND_REACHED amount 92233720368547758.07",
                refusal(operator.post(DEPOSIT, money(annName, "1e30")), bound));
        assertEquals(
                "409 BOUND_REACHED amount 92233720368547748.07",
                refusal(operator.post(DEPOSIT, money(annName, "92233720368547758.07")), bound));
        assertEquals(
                "409 INSUFFICIENT_FUNDS amount 10.00",
                refusal(operator.post(WITHDRAW, money(annName, "10.01")), bound));
        assertEquals(
                "400 BAD_VALUE amount",
                operator.post(WITHDRAW, money(annName, -1)).error());
        assertEquals(
                "404 UNKNOWN_ASSET currency",
                operator.post(DEPOSIT, money(annName, 1).replace(usd, "ABC")).error());
        assertEquals(
                "400 UNSUPPORTED assetID",
                operator.post("/admin/insure", "{'assetID':'ABC','amount':1}").error());
        assertEquals(
                "400 BAD_TIERS clearing.tiers 50.00",
                refusal(
                        defineAsset(
                                "5",
                                future + "," + TIER.replace(":0,", ":50,") + "," + TIER.replace(":0,", ":20,") + "]"),
                        bound));
        assertEquals(
                "400 BAD_TIERS clearing.tiers 99999",
                refusal(defineAsset("5", future.replace("50000", "200000") + "]"), bound));
        assertEquals(
                "400 BAD_VALUE clearing.makerFeePpm 0", refusal(defineAsset("5", future + "],'makerFeePpm':1"), bound));
        assertEquals(
                "400 FRACTIONAL_VALUE tickSize A lot at one tick is worth 0.005 " + usd
                        + ", which is not a multiple of 0.01.",
                refusal(defineAsset("0.005", future + "]"), "message"));
        defineAsset("5", future + "]").ok();
        assertEquals("409 DUPLICATE_ID ticker", defineAsset("5", future + "]").error());
        assertEquals(
                "400 PRICE_OFF_TICK price 5", refusal(operator.post(asset + "/admin/mark", "{'price':101}"), bound));
        assertEquals(
                "400 BAD_VALUE rate",
                operator.post(asset + "/admin/funding", "{'rate':'0.0000000001'}")
                        .error());
        assertEquals("10.00 0.00 0.00 10.00", balances(ann));
    }

    @Test
    void shouldLetOnlyOwnersAndTheRoleMoneySeeAndMoveMoney() {
        operator.post(DEPOSIT, money(annName, 10)).ok();
        String move = money(annName, "4,'toAccount':'side'");
        WebClient risk = withRoles(GatewayFixture.OPERATOR, "view", "trade", "risk", "market");
        WebClient boastful = withRoles(annName, "money");
        assertEquals("403 MISSING_ROLE", ann.post(DEPOSIT, money(annName, 1)).error());
        assertEquals(
                "403 NOT_AUTHORIZED", boastful.post(DEPOSIT, money(annName, 1)).error());
        assertEquals("403 MISSING_ROLE", risk.post(WITHDRAW, money(annName, 1)).error());
        assertEquals("403 MISSING_ROLE account", risk.post(TRANSFER, move).error());
        assertEquals("404 UNKNOWN_ACCOUNT account", bob.post(TRANSFER, move).error());
        assertEquals(
                "404 UNKNOWN_ACCOUNT toAccount",
                ann.post(TRANSFER, move.replace("side", bobName + "/main")).error());
        ann.post(TRANSFER, move).ok();
        operator.post(TRANSFER, move).ok();
        assertEquals("2.00 0.00 0.00 2.00, 8.00 0.00 0.00 8.00", balances(ann));
        assertEquals("10.00, -4.00, 4.00, -4.00, 4.00", list(ann, "/statement", "entries", "amount"));

        String annsAccount = ann.get("/balances").text("balances/0/accountID");
        for (String path : List.of("/balances", "/positions", "/statement", "/margin/events")) {
            String anns = path + "?participant=" + annName;
            assertEquals(
                    ann.get(path).ok(),
                    withRoles(GatewayFixture.OPERATOR, "money").get(anns).ok());
            assertEquals("401 UNAUTHENTICATED", anybody.get(anns).error());
            assertEquals("403 MISSING_ROLE participant", risk.get(anns).error());
            assertEquals(
                    "403 NOT_AUTHORIZED participant",
                    withRoles(bobName, "money").get(anns).error());
            assertEquals(
                    "404 UNKNOWN_ACCOUNT account",
                    bob.get(path + "?account=" + annsAccount).error());
        }
        assertEquals("", balances(bob));
        assertEquals(
                "404 UNKNOWN_ACCOUNT account",
                bob.post("/assets/ABC" + PREVIEW, limit(BUY, 1, "1,'account':" + annsAccount))
                        .error());
        assertEquals("403 NOT_AUTHORIZED", boastful.get("/admin/books").error());
        String subscribe = "{'op':'subscribe','channel':'balances','account':" + annsAccount + "}";
        assertEquals(
                "UNKNOWN_ACCOUNT",
                watch(bobName).send(subscribe).await("error").get("code").asText());
        assertEquals(
                "UNAUTHENTICATED",
                watch(null).send(subscribe).await("error").get("code").asText());
    }

    @Test
    void shouldShowOperatorsTheExchangesOwnMoney() {
        openDerivative("'kind':'future','takerFeePpm':1000", 200);
        operator.post("/admin/feeRates", "{'participant':'" + annName + "','takerFeePpm':500}")
                .ok();
        assertEquals("0.50", ann.post(asset + PREVIEW, limit(BUY, 10, 100)).text("fee"));
        annBuys(10, 100).ok();
        final Watcher outsider = watch(null, "marks " + ticker);
        operator.post("/admin/insure", "{'assetID':'" + ticker + "','amount':30}")
                .ok();
        operator.post("/admin/insure", "{'currency':'" + usd + "','amount':7}").ok();
        operator.post("/admin/payout", "{'currency':'" + usd + "','source':'fees','amount':0.2}")
                .ok();
        assertEquals("30.00", outsider.await("update").get("pool").asText());
        String books = list(operator, "/admin/books", "currencies", "currency total accounts fees commonPool pools");
        assertTrue(books.contains(usd + " 100236.80 100199.50 0.30 7.00 30.00"), books);
    }

    @Test
    void shouldHaveNoMoneyUnderOlderRules() {
        try (GatewayFixture older = new GatewayFixture(2)) {
            WebClient user = older.user(GatewayFixture.OPERATOR, older.start());
            assertEquals(
                    "[] [] []",
                    user.get("/currencies").ok() + " "
                            + user.get("/balances").ok().get(BALANCES) + " "
                            + user.get("/statement").ok().get("entries"));
            assertEquals(
                    "400 UNSUPPORTED_RULES",
                    user.post("/admin/currency", "{'symbol':'USD','decimals':2}")
                            .error());
            assertEquals(
                    "0.05 1000000000",
                    user.post("/admin/asset", "{'ticker':'XYZ','tickSize':'0.05','lotSize':1,'protection':null}")
                            .text("tickSize", "maxQty"));
            assertEquals(
                    "true", user.post("/assets/XYZ" + PREVIEW, limit(BUY, 1, 1)).text("passes"));
        }
    }
}
