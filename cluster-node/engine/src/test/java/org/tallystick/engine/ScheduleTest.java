package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.codecs.types.TradingPhase.CLOSED;
import static org.tallystick.codecs.types.TradingPhase.CLOSING_AUCTION;
import static org.tallystick.codecs.types.TradingPhase.CONTINUOUS;
import static org.tallystick.codecs.types.TradingPhase.OPENING_AUCTION;
import static org.tallystick.engine.EngineFixture.INSTRUMENT;
import static org.tallystick.engine.EngineScenario.values;
import static org.tallystick.engine.request.NewOrder.ABSENT;
import static org.tallystick.engine.request.Step.SECOND_NS;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Step;

/** Schedules under the clock of the log: catching up, the budget of a step, and random ends. */
class ScheduleTest {
    private static final long HOUR_NS = 3_600 * SECOND_NS;
    private static final long MIDNIGHT_NS = EngineFixture.START_NS + HOUR_NS;
    private static final String CALENDAR = "day";

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;

    private static Step at(int hour, TradingPhase phase) {
        return new Step(MIDNIGHT_NS + hour * HOUR_NS, Owner.NO_ID, phase);
    }

    private void open(List<Step> steps) {
        log.rulesVersion = 3;
        log.open().calendar(CALENDAR, ABSENT, steps);
        follow(INSTRUMENT);
    }

    private void follow(int instrumentId) {
        log.command("ScheduleRequest", "instrumentId", instrumentId, "calendar", CALENDAR);
        scenario.skip();
    }

    private List<String> events() {
        return scenario.events().stream()
                .filter(event -> !event.startsWith("NextPhaseSet")
                        && !event.startsWith("Block")
                        && !event.startsWith("AuctionIndicative"))
                .toList();
    }

    @Test
    void shouldCatchUpInOrderOnceAndNeverTradeADayOrderLater() {
        log.maxWorkPerStep = 4;
        open(List.of(at(17, CLOSING_AUCTION), at(18, CLOSED), at(32, OPENING_AUCTION), at(33, CONTINUOUS)));
        for (int id = 1; id <= 6; id++) {
            log.order(id, Side.BUY, 1_000, 1, TimeInForce.DAY);
        }
        scenario.skip();

        log.timeNs = MIDNIGHT_NS + 34 * HOUR_NS;
        log.order(7, Side.SELL, 1_000, 1, TimeInForce.DAY);
        for (int i = 0; i < 5; i++) {
            log.timer();
        }
        log.order(7, Side.SELL, 1_000, 1, TimeInForce.DAY);

        String expired = "OrderExpired";
        assertEquals(
                List.of(
                        "PhaseChanged CLOSING_AUCTION",
                        "AuctionUncrossed",
                        "PhaseChanged CLOSED",
                        expired,
                        expired,
                        expired,
                        expired,
                        "OrderRejected NOT_ALLOWED_IN_PHASE",
                        expired,
                        expired,
                        "PhaseChanged OPENING_AUCTION",
                        "AuctionUncrossed",
                        "PhaseChanged CONTINUOUS",
                        "OrderAccepted"),
                events());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldUncrossBeforeABreakAndBeginADayOnceTheOrdersOfTheLastHaveExpired() {
        log.maxWorkPerStep = 4;
        log.rulesVersion = 4;
        Step close = new Step(MIDNIGHT_NS + 3 * HOUR_NS, 30, CLOSED);
        Step opening = new Step(close.timeNs() + 30 * SECOND_NS + 1, Owner.NO_ID, CONTINUOUS);
        log.open()
                .calendar(
                        CALENDAR, ABSENT, List.of(at(1, CLOSING_AUCTION), at(2, TradingPhase.HALTED), close, opening));
        follow(INSTRUMENT);
        log.timeNs = MIDNIGHT_NS + HOUR_NS;
        for (int id = 1; id <= 6; id++) {
            log.order(id, Side.BUY, 1_000, 1, TimeInForce.DAY);
        }
        scenario.skip();

        log.timeNs += HOUR_NS;
        log.timer();
        assertEquals(List.of("AuctionUncrossed", "PhaseChanged HALTED"), events());

        log.timeNs = close.timeNs();
        log.timer().timer().timer().order(7, Side.SELL, 1_000, 1, TimeInForce.DAY);
        assertEquals(
                "PhaseChanged CLOSED, " + "OrderExpired, ".repeat(6) + "PhaseChanged CONTINUOUS, OrderAccepted",
                String.join(", ", events()));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldNotTradeInAnInstrumentWhoseCloseWaitsForTheNextStep() {
        log.maxWorkPerStep = 2;
        open(List.of(at(18, CLOSED)));
        log.instrument(2, "XYZ").phase(2, CONTINUOUS).order(1, 2, 1, Side.BUY, 1_000, 1, TimeInForce.GTC);
        follow(2);

        log.timeNs = MIDNIGHT_NS + 18 * HOUR_NS;
        log.order(1, 2, 2, Side.SELL, 1_000, 1, TimeInForce.GTC).timer();

        assertEquals(List.of("PhaseChanged CLOSED", "OrderRejected WORK_PENDING", "PhaseChanged CLOSED"), events());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldSpreadRandomEndsOverTheirWindow() {
        int days = 30;
        List<Step> steps = new ArrayList<>();
        for (int day = 0; day < days; day++) {
            steps.add(at(24 * day, OPENING_AUCTION));
            steps.add(new Step(MIDNIGHT_NS + (24 * day + 1) * HOUR_NS, 3, CONTINUOUS));
        }
        open(steps);

        NavigableSet<Integer> firings = new TreeSet<>();
        for (int day = 0; day < days; day++) {
            log.timeNs = MIDNIGHT_NS + (24 * day + 1) * HOUR_NS - SECOND_NS;
            int firing = -10;
            do {
                log.timer();
                firing++;
            } while (!events().contains("PhaseChanged CONTINUOUS") && firing <= 30);
            firings.add(firing);
        }

        assertTrue(firings.first() >= 0 && firings.first() < 10, firings::toString);
        assertTrue(firings.last() > 20 && firings.last() <= 30, firings::toString);
        assertTrue(firings.size() > 10, firings::toString);
    }

    @Test
    void shouldListTheStepsAheadOverSeveralPages() {
        open(IntStream.range(0, 60)
                .mapToObj(hour -> at(hour, hour % 2 == 0 ? CLOSED : CONTINUOUS))
                .toList());
        log.command("StepRequest", "instrumentId", INSTRUMENT, "stepAction", "skip");
        scenario.skip();

        List<String> times = values(ListedPages.all(scenario, ListKind.SCHEDULE, 1), "ListedStep", "stepTime");

        assertEquals(
                IntStream.range(1, 60)
                        .mapToObj(hour -> String.valueOf(MIDNIGHT_NS + hour * HOUR_NS))
                        .toList(),
                times);
    }

    @Test
    void shouldListACalendarsZoneOnceAndDropItWithTheSteps() {
        List<Step> steps = IntStream.range(0, 60)
                .mapToObj(hour -> at(hour, hour % 2 == 0 ? CLOSED : CONTINUOUS))
                .toList();
        log.rulesVersion = 7;
        log.open().calendar(CALENDAR, ABSENT, steps);
        follow(INSTRUMENT);
        log.command("CalendarZoneRequest", "calendar", CALENDAR, "zone", "Pacific/Auckland");
        log.calendar(CALENDAR, ABSENT, steps);
        assertEquals(List.of("Pacific/Auckland"), listedZones());

        log.calendar(CALENDAR, ABSENT, List.of());
        log.command("CalendarZoneRequest", "calendar", CALENDAR, "zone", "UTC");
        assertEquals(List.of("UNKNOWN_CALENDAR"), values(scenario.fullEvents(), "CommandRejected", "reason"));
        log.calendar(CALENDAR, ABSENT, steps);
        assertEquals(List.of(), listedZones());
        scenario.assertSameFromAnySnapshot();
    }

    private List<String> listedZones() {
        scenario.skip();
        return values(ListedPages.all(scenario, ListKind.SCHEDULE, 1), "ListedZone", "zone");
    }

    @Test
    void shouldForgetPastStepsSoThatRenewingCostsTheSameForEver() {
        open(List.of(at(0, CONTINUOUS)));
        for (int hour = 1; hour <= 100; hour++) {
            log.calendar(CALENDAR, at(hour, CLOSED).timeNs(), List.of(at(hour, hour % 2 == 0 ? CLOSED : CONTINUOUS)));
            log.timeNs = MIDNIGHT_NS + hour * HOUR_NS;
        }

        assertEquals(
                2,
                scenario.apply()
                        .engine
                        .venue()
                        .exchange()
                        .instruments()
                        .get(INSTRUMENT)
                        .calendar()
                        .steps()
                        .size());
    }
}
