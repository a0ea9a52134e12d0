package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.GatewayFixture;
import org.tallystick.testing.WebClient;

/** Partial liquidation, deleveraging and the safeguards of derivatives, over HTTP and WebSocket. */
final class SolvencyTest extends MoneyFixture {
    private static final String FUTURE = "'kind':'future'";
    private static final String MARGIN = "margin";
    private static final String TERMS = "terms";
    private static final String BUDGET = "budget";
    private static final String INDEX = "index";
    private static final String CONFIRM = "confirmPrice";
    private static final String BOUND = "bound";
    private static final String CLOSED = "event price qty remainingQty charge mark";

    private String listed(String names) {
        return Watcher.fields(anybody.get("/assets/all?asset=" + ticker).ok(), names);
    }

    /** The order is rejected, as its preview has said. */
    private void assertRejected(String error, String order) {
        JsonNode foreseen = ann.post(asset + PREVIEW, order).ok().get("error");
        WebClient.Answer answer = ann.post(asset + MAKE, order);
        assertEquals(error, answer.error());
        assertEquals(((ObjectNode) answer.json()).without("seq"), foreseen);
    }

    @Test
    void shouldReportLiquidationAndDeleveragingOnlyToTheirOwners() {
        openDerivative(FUTURE + ",'houseRangePpm':20000", 100);
        final Watcher anns = watch(annName, POSITIONS, MARGIN);
        final Watcher bobs = watch(bobName, POSITIONS, MARGIN);
        final Watcher outsider = watch("ALICE", MARGIN, "marks " + ticker, "trades " + ticker, "ticker");
        annBuys(10, 100).ok();
        bob.post(asset + MAKE, limit(BUY, 4, 94)).ok();
        bob.post(asset + MAKE, limit(BUY, 1, "50,'clientOrderID':'far'")).ok();
        mark(94);

        String liquidated = "CLOSE_OUT 94 7 3 7.00 -";
        String deleveraged = "DELEVERAGING 93 -3 -3 - 94";
        await(anns, MARGIN, CLOSED, liquidated);
        await(bobs, MARGIN, CLOSED, deleveraged);
        await(anns, POSITIONS, "qty realizedProfit", "3 -42.00");
        await(bobs, POSITIONS, "qty realizedProfit unsettled", "-3 45.00 3.00");
        assertEquals(liquidated, list(ann, "/margin/events", "events", CLOSED));
        assertEquals(deleveraged, list(bob, "/margin/events", "events", CLOSED));
        assertEquals("DELEVERAGED", bob.get("/orders/by-client-id/far").text("reason"));
        assertEquals(
                "DEPOSIT 100.00, SETTLEMENT -60.00, CLOSE_OUT -7.00, REFUND 0.71",
                list(ann, "/statement", "entries", "kind amount"));
        await(outsider, "trades " + ticker, "qty", "10, 4");
        assertFalse(
                outsider.sync().messages.toString().matches(".*(account|CLOSE_OUT|DELEVERAG).*"),
                outsider.messages::toString);
    }

    @Test
    void shouldSpendABudgetBeforeItDeleverages() {
        openDerivative(FUTURE + ",'houseRangePpm':20000", 100);
        operator.post("/admin/insure", "{'assetID':'" + ticker + "','amount':50}")
                .ok();
        assertEquals("400 BAD_VALUE amount 0.00", refusal(command(BUDGET, "{'amount':-1}"), BOUND));
        admin(BUDGET, "{'amount':30}");
        annBuys(10, 100).ok();
        bob.post(asset + MAKE, limit(BUY, 7, 90)).ok();
        mark(94);

        assertEquals(
                "30.00 21.00 true",
                list(operator, "/admin/books?asset=" + ticker, "derivatives", "budget spentToday unprotected"));
        assertEquals("", list(bob, "/margin/events", "events", CLOSED));
        admin(BUDGET, "{'amount':0}");
        assertEquals("0.00", listed(BUDGET));
    }

    @Test
    void shouldHoldAPriceThatJumpsUntilItIsConfirmed() {
        String guard = "unprotected stale anchor heldPrice heldKind maxJump mark markKind";
        openDerivative(FUTURE, 1_000);
        annBuys(2, 100).ok();
        assertEquals("true false 100 - - - 100 GIVEN", listed(guard));
        admin(INDEX, "{'price':100}");
        admin("priceGuard", "{'maxJump':10}");
        assertEquals("409 NO_HELD_PRICE", command(CONFIRM, "{'price':60}").error());
        final Watcher watcher = watch(null, "marks " + ticker);

        WebClient.Answer jump = command(INDEX, "{'price':60}");
        assertEquals("409 PRICE_JUMP price 90", refusal(jump, BOUND));
        assertTrue(jump.json().get("message").asText().matches("The price 60 .* is 90\\..*"), jump::toString);
        assertEquals("false true 100 60 INDEX 10 100 GIVEN", listed(guard));
        watcher.until(message -> "true 60".equals(Watcher.fields(List.of(message), "stale heldPrice")));
        assertRejected("409 STALE_PRICE", limit(BUY, 1, 90));
        ann.post(asset + MAKE, limit(SELL, 2, 110)).ok();

        assertEquals("409 PRICE_JUMP price 54", refusal(command(CONFIRM, "{'price':6}"), BOUND));
        assertEquals(
                "403 MISSING_ROLE",
                ann.post(asset + "/admin/" + CONFIRM, "{'price':60}").error());
        admin(CONFIRM, "{'price':61}");
        assertEquals("400 MISSING_FIELD maxJump", command("priceGuard", "{}").error());
        admin("priceGuard", "{'maxJump':null}");
        assertEquals("false false 61 - - - 62 INDEX", listed(guard));
    }

    @Test
    void shouldDefineWithAPriceAgeOnceOrNotAtAll() {
        String path = "/admin/asset";
        String body =
                "{'ticker':'%s','tickSize':1,'lotSize':1,'requestID':'aged','clearing':{%s,'currency':'%s','maxPriceAgeMs':5000,'houseRangePpm':9,'tiers':[%s]}}"
                        .formatted(ticker, FUTURE, usd, TIER);
        assertEquals(
                "403 MISSING_ROLE clearing.maxPriceAgeMs",
                withRoles(GatewayFixture.OPERATOR, "market").post(path, body).error());
        assertEquals(
                "400 BAD_VALUE clearing.maxPriceAgeMs",
                operator.post(path, body.replace(":5000,", ":-1,")).error());
        assertEquals(
                "400 FIELD_NOT_ALLOWED clearing.maxPriceAgeMs",
                operator.post(path, body.replace("future", "spot")).error());
        assertEquals(404, anybody.get(asset).status());

        WebClient.Answer first = operator.post(path, body);
        assertEquals("5000 9", first.text("clearing/maxPriceAgeMs", "clearing/houseRangePpm"));
        assertEquals(first.ok(), operator.post(path, body).ok());
    }

    @Test
    void shouldReplaceTheMarginTerms() {
        openDerivative(FUTURE + ",'houseRangePpm':20000", 1_000);
        annBuys(10, 100).ok();
        String higher = "{'maxPriceAgeMs':3600000,'tiers':[" + TIER
                + ",{'fromValue':500,'initialPpm':200000,'maintenancePpm':100000}]}";
        assertEquals(
                "400 BAD_TIERS tiers 500.00", refusal(command(TERMS, higher.replace("]", "," + TIER + "]")), BOUND));
        assertEquals("400 MISSING_FIELD tiers", command(TERMS, "{}").error());
        assertEquals(
                "400 UNSUPPORTED assetID",
                operator.post("/assets/ABC/admin/terms", higher).error());
        assertEquals(
                "403 NOT_AUTHORIZED",
                withRoles(annName, "money").post(asset + "/admin/terms", higher).error());
        assertEquals("100.00", positions(ann, "initialMargin"));

        assertEquals(
                "TERMS 500.00 20000 3600000",
                command(TERMS, higher)
                        .text(
                                "markKind",
                                "clearing/tiers/1/fromValue",
                                "clearing/houseRangePpm",
                                "clearing/maxPriceAgeMs"));
        assertEquals("150.00", positions(ann, "initialMargin"));
        assertEquals("20.00", ann.post(asset + PREVIEW, limit(BUY, 1, 100)).text(MARGIN));

        assertEquals(
                "500.00  3600000",
                command(TERMS, "{'houseRangePpm':null}")
                        .text("clearing/tiers/1/fromValue", "clearing/houseRangePpm", "clearing/maxPriceAgeMs"));
    }

    @Test
    void shouldProtectANewDerivativeAndAskForWhatHasNoDefault() {
        String start = "{'ticker':'%s','tickSize':2,'lotSize':1".formatted(ticker);
        String body = start + ",%s'clearing':{'kind':'perpetual','currency':'" + usd + "','tiers':[" + TIER + "]%s}}";
        String stated = ",'maxPriceAgeMs':null,'fundingIntervalMs':null,'markIntervalMs':60000";
        String complete = stated + ",'index':100";
        Map.of(
                        start + "}",
                        "MISSING_FIELD clearing",
                        body.formatted("", ""),
                        "MISSING_FIELD clearing.maxPriceAgeMs",
                        body.formatted("", ",'maxPriceAgeMs':null"),
                        "MISSING_FIELD clearing.fundingIntervalMs",
                        body.formatted("", stated),
                        "MISSING_FIELD clearing.index",
                        body.formatted("", stated + ",'index':101"),
                        "PRICE_OFF_TICK clearing.index",
                        body.formatted("", complete + ",'maxJump':0"),
                        "BAD_VALUE clearing.maxJump",
                        body.formatted("'protection':{'collar':101},", complete),
                        "BAD_VALUE protection.collar",
                        body.formatted("'protection':{'colar':1},", complete),
                        "UNKNOWN_FIELD protection.colar")
                .forEach((request, error) -> assertEquals(
                        "400 " + error, operator.post("/admin/asset", request).error(), request));
        assertEquals(404, anybody.get(asset).status());

        WebClient.Answer added =
                operator.post("/admin/asset", body.formatted("'protection':{'staticBand':null},", complete));

        assertEquals(
                "CLOSED 20 5  10 100 100",
                added.text(
                        "phase",
                        "protection/collar",
                        "protection/dynamicBand",
                        "protection/staticBand",
                        "maxJump",
                        "mark",
                        INDEX));
    }

    @Test
    void shouldKeepTheSettingsThatARequestLeavesOut() {
        openDerivative(FUTURE + ",'makerFeePpm':9000,'takerFeePpm':9000", 1_000);
        admin("protection", "{'collar':20,'dynamicBand':5,'staticBand':10}");
        admin("protection", "{'collar':30,'staticBand':null}");
        assertEquals("400 MISSING_FIELD collar", command("protection", "{}").error());
        assertEquals(
                "30 5 ",
                anybody.get(asset).text("protection/collar", "protection/dynamicBand", "protection/staticBand"));

        String rates = "{'participant':'" + annName + "',%s}";
        operator.post("/admin/feeRates", rates.formatted("'takerFeePpm':1000")).ok();
        operator.post("/admin/feeRates", rates.formatted("'makerFeePpm':0")).ok();
        annBuys(1, 100).ok();
        assertEquals("0.10", positions(ann, "fees"));
    }

    @Test
    void shouldComputeAMarkOnlyWithAnIndex() {
        openDerivative(FUTURE, 1_000);
        assertEquals("409 NO_REFERENCE_PRICE price", command("mark", "{}").error());
        admin(INDEX, "{'price':100}");
        admin("mark", "{}");
    }

    @Test
    void shouldShrinkAndEndRestingReduceOnlyOrdersWithThePosition() {
        openDerivative(FUTURE, 1_000);
        String resting = limit(SELL, 9, "110,'reduceOnly':true");
        assertRejected("409 NOT_REDUCING", resting);

        assertEquals(
                "400 UNSUPPORTED reduceOnly",
                ann.post("/assets/ABC" + MAKE, resting).error());
        annBuys(5, 100).ok();
        assertEquals("true 5", ann.post(asset + PREVIEW, resting).text("passes", "qty"));
        WebClient.Answer placed = ann.post(asset + MAKE, resting);
        String order = "/orders/" + placed.text("orderID");
        bob.post(asset + MAKE, limit(BUY, 5, 100)).ok();

        ann.post(asset + CLOSE, "{'qty':2}").ok();
        assertEquals("3 " + placed.text("entryID"), ann.get(order).text("openQty", "entryID"), "it keeps its place");
        assertEquals(
                "409 NOT_REDUCING",
                ann.post("/orders/replaceOrder/" + placed.text("orderID"), "{'qty':4}")
                        .error());
        ann.post(asset + CLOSE, "{}").ok();
        assertEquals("CANCELED NOT_REDUCING", ann.get(order).text("status", "reason"));
        assertEquals("ACCEPTED, POSITION_REDUCED, CANCELLED", list(ann, order + "/why", "steps", "event"));
        assertTrue(ann.get(order + "/why").text("steps/1/text").contains("from 5 to 3"));
    }

    @Test
    void shouldTriggerAStopOnTheMarkAndLimitAPosition() {
        openDerivative(FUTURE, 1_000);
        limitAnnsPosition(3).ok();
        assertRejected("400 UNSUPPORTED onMark", limit(BUY, 1, "100,'onMark':true"));
        String stop = "/orders/"
                + ann.post(
                                asset + MAKE,
                                "{'side':'buy','type':'stop_limit','qty':2,'stopPrice':102,'limit':102,'onMark':true}")
                        .text("orderID");
        annBuys(2, 103).ok();
        assertEquals("true SLEEPING", ann.get(stop).text("onMark", "standing"));
        assertEquals(
                "409 LIMIT_EXCEEDED qty POSITION 3 4",
                refusal(ann.post(asset + MAKE, limit(BUY, 2, 100)), "refusal/limit refusal/value refusal/asked"));
        assertEquals("POSITION 3 2", list(ann, "/limits?asset=" + ticker, "limits", "limit value used"));

        mark(102);
        assertEquals("POSITION_LIMIT", ann.get(stop).text("reason"));
    }

    @Test
    void shouldPutNewColumnsAfterTheReleasedOnes() {
        Map.of(
                        "/orders/open", ",contingencyType,onMark,queueAhead,mmp,keepOnDisconnect",
                        "/margin/events", ",paid,remainingQty,charge,mark,refund",
                        "/assets/all",
                                ",funding.fundingPerLot,clearing.maxPriceAgeMs,unprotected,stale,anchor,anchorTime,heldPrice,heldKind,maxJump,budget,keptFrom.seq,keptFrom.time,openInterest,clearing.liquidationFeePpm,clearing.fundingPeriodMs,clearing.fundingIntervalMs,clearing.basisPpm,funding.scheduledTime,nextFundingTime,nextFundingRate")
                .forEach((path, end) -> {
                    String csv = ann.text("GET", path + "?format=csv").body();
                    assertTrue(csv.contains(end + "\n"), csv);
                });
    }
}
