package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.testing.WebClient;

/** Settlement terms, funding, refunds, debts and the ways in which a position ends, over HTTP and WebSocket. */
final class FairClearingTest extends MoneyFixture {
    private static final String PERPETUAL = "'kind':'perpetual'";
    private static final String COSTS = "fees funding lossSharing netProfit";
    private static final String MARGIN = "margin";

    private String statement() {
        return list(ann, "/statement", "entries", "kind amount");
    }

    private static String marginEvents(WebClient user, String names) {
        return list(user, "/margin/events", "events", names);
    }

    private static void assertSays(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @ParameterizedTest
    @CsvSource({
        "perpetual, liquidationFeePpm, 50001, BAD_VALUE, 50000",
        "perpetual, fundingPeriodMs, 0, BAD_VALUE, 1000",
        "perpetual, fundingIntervalMs, 999, BAD_VALUE, 1000",
        "future, basisPpm, -100001, BAD_VALUE, -100000",
        "future, fundingIntervalMs, 1000, FIELD_NOT_ALLOWED, -",
        "perpetual, basisPpm, 1, FIELD_NOT_ALLOWED, -"
    })
    void shouldDefineNothingWithABadTerm(String kind, String key, int value, String code, String bound) {
        assertEquals(
                "400 %s clearing.%s %s".formatted(code, key, bound),
                refusal(
                        defineAsset("1", "'kind':'%s','%s':%d,'tiers':[%s]".formatted(kind, key, value, TIER)),
                        "bound"));
        assertEquals(404, anybody.get(asset).status());
    }

    @Test
    void shouldStateTheFiguresOfARejectedCommand() {
        openDerivative(PERPETUAL, 1_000);
        annBuys(1, 100).ok();
        admin("priceGuard", "{'maxJump':10}");
        assertEquals(
                "400 BAD_VALUE liquidationFeePpm 50000",
                refusal(command("liquidationFee", "{'liquidationFeePpm':50001}"), "bound"));
        assertEquals(
                "400 BAD_VALUE fundingPeriodMs 1000",
                refusal(command("fundingTerms", "{'fundingPeriodMs':0}"), "bound"));
        assertSays("future", refusal(command("basis", "{'basisPpm':1}"), "message"));
        WebClient.Answer rate = command("funding", "{'rate':1}");
        assertEquals("409 PRICE_JUMP rate 0.05", refusal(rate, "bound"));
        assertTrue(rate.json().get("message").asText().matches(".*rate.* 0\\.05.*"), rate::toString);
        assertEquals("409 PRICE_JUMP price 90", refusal(command("delist", "{'price':1}"), "bound"));
        assertEquals("1 FINAL", anybody.get(asset).text("heldPrice", "heldKind"));
        String locked = refusal(operator.post(WITHDRAW, money(annName, 900)), "message");
        assertTrue(locked.matches("409 STALE_PRICE.*may have lost cannot leave.*"), locked);
        assertEquals("DEPOSIT 1000.00", statement());
    }

    @Test
    @Tag("slow")
    void shouldAnnounceAndReportScheduledFunding() {
        openDerivative(PERPETUAL + ",'liquidationFeePpm':100,'fundingPeriodMs':2000,'fundingIntervalMs':1000", 1_000);
        assertEquals(
                "100 2000 1000",
                anybody.get(asset)
                        .text("clearing/liquidationFeePpm", "clearing/fundingPeriodMs", "clearing/fundingIntervalMs"));
        Watcher watcher = watch(null, "marks " + ticker);
        admin("index", "{'price':99}");
        watcher.until(message -> message.at("/funding/scheduledTime").isTextual());
        JsonNode paid = anybody.get(asset).ok();
        assertTrue(Instant.parse(paid.get("nextFundingTime").asText())
                .isAfter(Instant.parse(paid.at("/funding/scheduledTime").asText())));
        double rate = paid.get("nextFundingRate").asDouble();
        assertTrue(rate > 0 && rate <= 0.005, "up to half a period of a premium of 1%, but is " + rate);
        assertEquals(ticker + " 1000", list(anybody, "/session", "fundingSchedules", "ticker intervalMs"));
        admin("fundingTerms", "{'fundingIntervalMs':0}");
        assertEquals(
                "- -", Watcher.fields(List.of(anybody.get(asset).ok()), "nextFundingTime clearing/fundingIntervalMs"));
    }

    @Test
    void shouldKeepFundingAndFeesApartFromTradingProfit() {
        openDerivative(PERPETUAL + ",'makerFeePpm':-100,'takerFeePpm':1000", 10_000);
        annBuys(100, 98).ok();
        admin("funding", "{'rate':'0.0000125'}");
        assertEquals("DEPOSIT 10000.00, FEE -9.80, SETTLEMENT 200.00, FUNDING -0.13", statement());
        assertEquals("0.00125", list(anybody, asset + "/data/funding", "marks", "fundingPerLot"));
        String busted = annBuys(7, 101).text("fills/0/tradeID");
        mark(102);
        admin("bust", "{'tradeID':'" + busted + "'}");
        assertEquals("9.80 -0.13 0.00 390.07", positions(ann, COSTS));
        assertEquals("10390.07", list(ann, "/balances", BALANCES, "equity"));
        assertEquals("-0.98 0.12 0.00 -398.90", positions(bob, COSTS));
    }

    @Test
    void shouldShowEachLiquidationWithItsRefund() {
        openDerivative(PERPETUAL + ",'houseRangePpm':20000", 100);
        final Watcher watcher = watch(annName, MARGIN);
        annBuys(10, 100).ok();
        bob.post(asset + MAKE, limit(BUY, 7, 94)).ok();
        mark(94);
        assertEquals("3.29 0.00 0.00 -63.29", positions(ann, COSTS));
        mark(85);
        String both = "94 7.00 3.71, 85 3.00 0.00";
        await(watcher, MARGIN, "price charge refund", both);
        assertEquals(both, marginEvents(ann, "price charge refund"));
    }

    @Test
    void shouldShowADebtUntilItIsRepaid() {
        openDerivative(PERPETUAL, 110);
        annBuys(10, 100).ok();
        final String first = asset;
        ticker += "B";
        asset += "B";
        openDerivative(PERPETUAL, 10);
        annBuys(1, 100).ok();
        Watcher watcher = watch(annName, BALANCES);
        operator.post(first + "/admin/mark", "{'price':80}").ok();
        await(watcher, BALANCES, "equity debt", "5.00 85.00");
        assertEquals("85.00 -115.00, 0.00 0.00", positions(ann, "lossSharing netProfit"));
        assertEquals("0.00 0.00 -85.00 115.00, 0.00 0.00 0.00 0.00", positions(bob, COSTS));
        // The repayment then goes to the common fund, and names no instrument.
        operator.post(first + "/admin/final", "{'price':80}").ok();
        operator.post(DEPOSIT, money(annName, 100)).ok();
        await(watcher, BALANCES, "equity debt", "20.00 0.00");
        assertSays("DEPOSIT 100.00, DEBT -85.00", statement());
        assertEquals("0.00 0.00 0.00 -200.00, 0.00 0.00 0.00 0.00", positions(ann, COSTS));
    }

    @ParameterizedTest
    @CsvSource({"final", "delist"})
    void shouldReportTheEndOfAPosition(String command) {
        openDerivative(PERPETUAL, 1_000);
        Watcher watcher = watch(annName, MARGIN);
        annBuys(10, 100).ok();
        admin(command, "{'price':110}");
        String names = "ticker event price qty remainingQty";
        await(watcher, MARGIN, names, ticker + " EXPIRY 110 10 0");
        assertEquals(ticker + " EXPIRY 110 10 0", marginEvents(ann, names));
        assertEquals(ticker + " EXPIRY 110 -10 0", marginEvents(bob, names));
    }

    @ParameterizedTest
    @CsvSource({"opening_auction, 97, LIMIT", "closing_auction, null, MARKET", "continuous, 97, MARKET"})
    void shouldCloseAPositionOfAnySizeInAnyTradingPhase(String phase, String worstPrice, String type) {
        openDerivative(PERPETUAL, 1_000);
        annBuys(11, 100).ok();
        admin("amend", "{'minQty':4,'maxQty':5}");
        admin("phase", "{'phase':'" + phase + "'}");
        for (int i = 0; i < 3; i++) {
            bob.post(asset + MAKE, limit(BUY, 5, 99)).ok();
        }
        assertEquals(
                "true 1",
                ann.post(
                                asset + PREVIEW,
                                "{'side':'sell','type':'market','reduceOnly':true,'size':10,'sizeIn':'percent'}")
                        .text("passes", "qty"));
        String body = "{'clientOrderID':'out','worstPrice':" + worstPrice + "}";
        WebClient.Answer closed = ann.post(asset + CLOSE, body);
        assertEquals(type + " 5", closed.text("type", "qty"));
        for (int qty : List.of(5, 1)) {
            ann.post(asset + CLOSE, "{'qty':" + qty + ",'worstPrice':" + worstPrice + "}")
                    .ok();
        }
        assertEquals(closed.text("orderID"), ann.post(asset + CLOSE, body).text("orderID"));
        if (!"continuous".equals(phase)) {
            assertEquals(3, ann.get("/orders/open").ok().size());
            admin("uncross", "{}");
        }
        assertEquals("0 -11.00", positions(ann, "qty netProfit"));
    }

    @Test
    void shouldKeepAStopFromBeforeItsEntryThroughANewTickAndAnAnchoredBand() {
        openDerivative(PERPETUAL, 1_000);
        admin("index", "{'price':100}");
        admin("protection", "{'dynamicBand':4,'minTicks':1}");
        String stop = "{'side':'sell','type':'stop','qty':2,'stopPrice':99,'reduceOnly':true}";
        assertEquals("true 2", ann.post(asset + PREVIEW, stop).text("passes", "qty"));
        final String order = "/orders/" + ann.post(asset + MAKE, stop).text("orderID");
        admin("amend", "{'tickSize':2}");
        bob.post(asset + MAKE, limit(BUY, 2, 90)).ok();
        annBuys(2, 98).ok();
        assertEquals("100 96", anybody.get(asset).text("protection/referencePrice", "protection/lowerBand"));
        assertEquals("AT_BAND 98", ann.get(order).text("standing", "stopPrice"));
        String steps = list(ann, order + "/why", "steps", "event text");
        assertTrue(steps.matches("ACCEPTED.*AMENDED.* 98.*PRICE_BAND.* 2 .*"), steps);
    }
}
