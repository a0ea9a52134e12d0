package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.engine.EngineFixture.INSTRUMENT;
import static org.tallystick.engine.EngineScenario.values;
import static org.tallystick.engine.SessionStory.ALICE;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.EngineFixture.Sender;
import org.tallystick.engine.request.Step;

/** What a participant can see of its limits, and others cannot. */
class LimitsTest {
    private final SessionStory story = new SessionStory(3, bounds -> {});
    private final EngineFixture log = story.log;
    private final EngineScenario scenario = story.scenario;
    private final Sender bob = story.attach("BOB", "b");
    private final Sender alice = story.attach("ALICE", "a");

    private void limit(String kind, Object value, Object... more) {
        Object[] fields = Stream.concat(
                        Stream.of("participantId", ALICE, "limitKind", kind, "limitValue", value), Stream.of(more))
                .toArray();
        log.as(log.operator).command("LimitRequest", fields).as(alice);
        scenario.skip();
        scenario.reports(alice.sessionId);
    }

    private void bid(long clOrdId, long price, long quantity) {
        log.order(ALICE, INSTRUMENT, clOrdId, Side.BUY, price, quantity, TimeInForce.GTC);
    }

    @Test
    void shouldNameLimitValueAndAskedInEventAndReport() {
        bid(1, 1_000, 10);
        limit("open-value", "150.5", "accountId", ALICE);

        bid(2, 1_000, 6);
        log.replace(ALICE, INSTRUMENT, 1, Long.MIN_VALUE, 1_600, 10).quote(ALICE, 10, 5_051, 6_000);

        String refusal =
                "limitValue=1505000|limitAsked=1600000|collarPrice=-|shortfall=-|assetId=-|limitKind=OPEN_VALUE|limitScope=ACCOUNT";
        List<String> events = scenario.fullEvents();
        List<String> reports = scenario.fullReports(alice.sessionId);
        assertEquals(3, reports.size(), "the quote has one report");
        for (String text : List.of(events.get(0), events.get(1), reports.get(0), reports.get(1))) {
            assertTrue(text.contains(refusal), text);
        }
        assertTrue(
                reports.get(2).matches(".*limitAsked=1505100.*side=BUY.reason=LIMIT_EXCEEDED.*side=SELL.reason=NONE.*"),
                reports.get(2));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldRefillTokensWithEngineTimeAndAlwaysPassCancels() {
        limit("message-rate", 2);
        bid(1, 1_000, 5);
        log.quote(ALICE, 10, 900, 1_100);
        bid(2, 1_000, 5);
        log.reduce(ALICE, INSTRUMENT, 1, 1)
                .replace(ALICE, INSTRUMENT, 1, 3, 1_000, 2)
                .cancel(ALICE, INSTRUMENT, 3);
        assertEquals(
                "OrderAccepted,OrderAccepted,OrderAccepted,OrderRejected LIMIT_EXCEEDED,OrderReduced,OrderReplaced,OrderCancelled REQUESTED",
                String.join(",", scenario.events()));

        log.timeNs += Step.SECOND_NS / 2;
        bid(4, 1_000, 5);
        bid(5, 1_000, 5);
        assertEquals(List.of("OrderAccepted", "OrderRejected LIMIT_EXCEEDED"), scenario.events());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldNotLetHugeOrdersFromBeforeWrapASum() {
        for (int id = 1; id <= 16; id++) {
            bid(id, 1L << 40, 1L << 40);
        }
        limit("open-value", 1_000);

        bid(100, 1, 1);
        assertEquals(
                List.of(String.valueOf(Long.MAX_VALUE)), values(scenario.fullEvents(), "OrderRejected", "limitAsked"));
        log.massCancel(ALICE);
        scenario.skip();
        bid(100, 100, 1_000);
        bid(101, 1, 1);
        assertEquals(List.of("OrderAccepted", "OrderRejected LIMIT_EXCEEDED"), scenario.events());
    }

    @Test
    void shouldListLimitsAndBlocksToTheirOwnerAndOperatorsOnly() {
        for (int id = 2; id <= 20; id++) {
            log.as(log.operator).instrument(id, "I" + id);
            limit("open-orders", id, "instrumentId", id);
            limit("order-value", id, "instrumentId", id);
        }
        limit("open-quantity", 100);
        bid(1, 1_000, 7);
        log.command("BlockRequest", "participantId", ALICE, "accountId", ALICE);
        scenario.skip();

        for (Sender reader : List.of(alice, log.operator, bob)) {
            log.as(reader);
            List<String> limits = ListedPages.all(scenario, ListKind.LIMITS, reader.sessionId);
            List<String> blocks = ListedPages.all(scenario, ListKind.BLOCKS, reader.sessionId);
            List<String> used = values(limits, "ListedLimit", "used");
            boolean maySee = !reader.equals(bob);
            assertEquals(maySee ? 39 : 0, used.size());
            assertEquals(maySee, used.contains("70000"));
            assertEquals(maySee ? List.of("BLOCKED") : List.of(), values(blocks, "ListedBlock", "status"));
        }
    }

    @Test
    void shouldRefuseALimitFromATraderOrOnAnUnknownAccount() {
        log.command("LimitRequest", "participantId", ALICE, "limitKind", "open-orders");
        assertEquals(List.of("CommandRejected NOT_AUTHORIZED"), scenario.events());
        scenario.skip();

        log.as(log.operator)
                .command(
                        "LimitRequest",
                        "participantId",
                        ALICE,
                        "accountId",
                        77,
                        "limitKind",
                        "open-orders",
                        "limitValue",
                        1);

        assertTrue(
                scenario.fullReports(1).get(0).endsWith("reason=UNKNOWN_ACCOUNT|badField=accountId|badFieldBound=-"));
        assertTrue(scenario.engine.venue().exchange().limits().isEmpty());
    }
}
