package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tallystick.engine.EngineScenario.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.session.Participant;
import org.tallystick.testing.Seeded;

/** Alerts, as section 20 of the matching rules has them. */
class AlertsTest {
    private static final PriceCondition ABOVE = PriceCondition.AT_OR_ABOVE;
    private static final PriceCondition BELOW = PriceCondition.AT_OR_BELOW;
    private static final int ANY = Integer.MIN_VALUE;

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;
    private EngineFixture.Sender second;
    private EngineFixture.Sender firm;

    /** Sessions 1 and 2 are the operator's, with accounts 1 and 3. Session 3 and account 2 are of another participant. */
    @BeforeEach
    void open() {
        log.rulesVersion = 2;
        log.maxWorkPerStep = 2;
        log.open().participant(2, "FIRM", Participant.TRADER).account(2, 2, "").account(3, "other");
        log.cancelOnDisconnect = CancelOnDisconnect.BOTH;
        second = log.attach(8, "OPS", "second");
        firm = log.attach(9, "FIRM", "desk");
        log.as(log.operator);
        scenario.skip();
    }

    @Test
    void shouldTriggerOnceWithNobodyAttached() {
        log.as(second).alert(1, 1, ABOVE, 105).disconnect(8).as(log.operator).massCancel(1);
        log.phase(1, TradingPhase.CLOSED).phase(1, TradingPhase.CONTINUOUS);
        trade(104);
        assertEquals(List.of("AlertReport SET"), scenario.reports(2));
        trade(105);
        trade(106);
        assertEquals(List.of("AlertReport TRIGGERED"), scenario.reports(2));
        assertEquals(List.of("105"), triggered("lastPx"));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldChooseTheDirectionFromTheLastPrice() {
        trade(100);
        for (int price = 99; price <= 101; price++) {
            log.alert(1, 1, PriceCondition.FROM_LAST_PRICE, price);
        }
        List<String> events = scenario.fullEvents();
        assertEquals(List.of("AT_OR_BELOW", "AT_OR_ABOVE", "AT_OR_ABOVE"), values(events, "AlertSet", "condition"));
        assertEquals(List.of("100"), values(events, "AlertTriggered", "price"));
    }

    @Test
    void shouldSeeTradesWithinASweepAndInAnAuction() {
        log.alert(1, 1, BELOW, 100).alert(1, 1, ABOVE, 120);
        log.order(1, Side.SELL, 100, 1, TimeInForce.DAY).order(2, Side.SELL, 110, 1, TimeInForce.DAY);
        log.order(3, Side.BUY, 110, 2, TimeInForce.DAY).phase(1, TradingPhase.CLOSING_AUCTION);
        trade(125);
        log.uncross(1, 125);
        assertEquals(List.of("100", "125"), triggered("lastPx"));
    }

    @Test
    void shouldGoOnInStepsWhenThePriceHasTurnedBack() {
        for (int i = 0; i < 9; i++) {
            log.alert(1, 1, ABOVE, 110 - i);
        }
        trade(110);
        assertEquals(List.of("1", "2"), triggered("alertId"));
        trade(90);
        log.cancelAlert(1, 9);
        assertEquals(List.of("3", "4", "5", "6", "7", "8"), triggered("alertId"));
        log.timer().timer();
        assertEquals(List.of("110"), triggered("lastPx"));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldBeCancelledByItsParticipantOnly() {
        log.alert(1, 1, ABOVE, 105).as(firm).cancelAlert(ANY, 1).cancelAlert(1, 1);
        log.as(second).cancelAlert(3, 1).cancelAlert(ANY, 1);
        assertEquals(List.of("UNKNOWN_ALERT", "NOT_OWNER"), values(scenario.fullReports(3), "Business", "reason"));
        assertEquals(List.of("BusinessMessageReject UNKNOWN_ALERT", "AlertReport CANCELLED"), scenario.reports(2));
        assertEquals(List.of("AlertReport SET", "AlertReport CANCELLED"), scenario.reports(1));
        trade(105);
        assertEquals(List.of(), triggered("alertId"));
    }

    @Test
    void shouldRefuseWithAReason() {
        log.instrument(2, "XYZ", xyz -> xyz.tickSize(5));
        log.alert(9, 1, ABOVE, 1)
                .alert(2, 1, ABOVE, 1)
                .alert(1, 9, ABOVE, 1)
                .alert(1, 1, ABOVE, 0)
                .alert(1, 2, ABOVE, 7)
                .alert(1, 1, PriceCondition.FROM_LAST_PRICE, 1);
        assertEquals(
                "UNKNOWN_ACCOUNT NOT_OWNER UNKNOWN_INSTRUMENT PRICE_NOT_POSITIVE PRICE_OFF_TICK NO_REFERENCE_PRICE",
                String.join(" ", values(scenario.fullReports(1), "Business", "reason")));
        assertEquals(0, scenario.engine.venue().alerts().lastId());
    }

    @Test
    void shouldBoundEachParticipant() {
        for (int i = 0; i < MessageLimits.MAX_ALERTS_PER_PARTICIPANT; i++) {
            log.alert(1, 1, ABOVE, 105);
        }
        scenario.skip();
        log.alert(3, 1, ABOVE, 105)
                .cancelAlert(1, 7)
                .alert(3, 1, ABOVE, 105)
                .as(firm)
                .alert(2, 1, ABOVE, 105);
        assertEquals(
                List.of("CommandRejected BOUND_REACHED", "AlertCancelled", "AlertSet", "AlertSet"), scenario.events());
    }

    @Test
    void shouldTriggerWhatAPlainSearchFinds() {
        Random random = new Random(Seeded.seed(1));
        Map<Long, LongPredicate> waiting = new TreeMap<>();
        List<String> expected = new ArrayList<>();
        long last = 100;
        trade(last);
        for (long id = 1; id <= 1_000; id++) {
            long price = 70 + random.nextInt(60);
            boolean isAbove = random.nextBoolean();
            long cancelled = 1 + random.nextLong(id);
            log.cancelAlert(1, cancelled).alert(1, 1, isAbove ? ABOVE : BELOW, price);
            waiting.remove(cancelled);
            waiting.put(id, traded -> isAbove ? traded >= price : traded <= price);
            long next = Math.max(60, Math.min(140, last + random.nextInt(7) - 3));
            trade(next);
            for (long traded : new long[] {last, next}) {
                waiting.entrySet()
                        .removeIf(alert -> alert.getValue().test(traded)
                                && expected.add(alert.getKey().toString()));
            }
            last = next;
        }
        log.block();
        assertEquals(
                expected.stream().sorted().toList(),
                triggered("alertId").stream().sorted().toList());
        assertEquals(waiting.size(), scenario.engine.venue().alerts().of(1).size());
    }

    private void trade(long price) {
        log.order(91, Side.BUY, price, 1, TimeInForce.DAY).order(92, Side.SELL, price, 1, TimeInForce.DAY);
    }

    private List<String> triggered(String field) {
        return values(scenario.fullEvents(), "AlertTriggered", field);
    }
}
