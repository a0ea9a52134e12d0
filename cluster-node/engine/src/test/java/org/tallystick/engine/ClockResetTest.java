package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.engine.EngineFixture.INSTRUMENT;
import static org.tallystick.engine.EngineFixture.START_NS;
import static org.tallystick.engine.EngineScenario.values;
import static org.tallystick.engine.request.Step.SECOND_NS;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Step;
import org.tallystick.engine.session.Participant;

/** A leader with a clock a year ahead, and the way back. Each case also runs from a snapshot after each of its inputs. */
class ClockResetTest {
    private static final long HOUR_NS = 3_600 * SECOND_NS;
    private static final long YEAR_NS = 365 * 24 * HOUR_NS;
    private static final int USD = 10;
    private static final int PERP = 2;
    private static final String RESET = "ClockReset";
    private static final String ID = "instrumentId";
    private static final String CALENDAR = "day";
    private static final String ACCEPTED = "OrderAccepted";
    private static final String EXCEEDED = "OrderRejected LIMIT_EXCEEDED";

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;
    private long lastId;

    @AfterEach
    void compareSnapshots() {
        scenario.assertSameFromAnySnapshot();
    }

    private EngineFixture open() {
        log.rulesVersion = 4;
        return log.open();
    }

    private void leadWrongly(long aheadNs, Runnable meanwhile) {
        log.timeNs += aheadNs;
        log.newTerm().timer();
        meanwhile.run();
        log.timeNs -= aheadNs;
        log.newTerm();
        scenario.skip();
    }

    private void jump() {
        leadWrongly(YEAR_NS, log::timer);
    }

    private static void reset(EngineFixture log, long operatorNs) {
        log.command(OperatorCommand.of("ClockResetRequest").set("operatorTime", operatorNs));
    }

    private void reset() {
        reset(log, log.timeNs);
    }

    private void pass(long timeNs) {
        log.timeNs += timeNs;
        log.timer();
    }

    private void expect(String... events) {
        assertEquals(
                List.of(events),
                scenario.events().stream()
                        .filter(event -> !event.matches("(NextPhaseSet|Block|Auction|RunSettled).*"))
                        .toList());
    }

    private void order(int account, int instrument, Side side, long price, long quantity) {
        lastId++;
        log.order(account, instrument, lastId, side, price, quantity, TimeInForce.GTC);
    }

    private void bid() {
        order(1, INSTRUMENT, Side.BUY, 1, 1);
    }

    private void loadCalendar() {
        log.calendar(
                CALENDAR,
                NewOrder.ABSENT,
                IntStream.range(0, 6)
                        .mapToObj(i -> new Step(
                                START_NS + (2 * i - 1) * HOUR_NS,
                                Owner.NO_ID,
                                i % 2 == 0 ? TradingPhase.CONTINUOUS : TradingPhase.CLOSED))
                        .toList());
        log.command("ScheduleRequest", ID, INSTRUMENT, "calendar", CALENDAR);
    }

    /** Account 1 is long ten lots at 1,000. A mark price is due each minute. */
    private ClearedInstrument perpetual() {
        open().asset(USD, "USD")
                .participant(2, "BOB", Participant.TRADER)
                .account(2, 2, "main")
                .deposit(USD, 1, 1_100)
                .deposit(USD, 2, 100_000);
        log.cleared(
                        PERP,
                        "PERP",
                        new ClearingTerms(
                                ClearingKind.PERPETUAL,
                                USD,
                                ClearingTerms.ABSENT,
                                BigDecimal.ONE,
                                0,
                                0,
                                ClearingTest.PERPETUAL.tiers(),
                                60_000,
                                20_000,
                                100))
                .mark(PERP, 1_000);
        order(1, PERP, Side.BUY, 1_000, 10);
        log.attach(20, "BOB", "desk");
        order(2, PERP, Side.SELL, 1_000, 10);
        order(2, PERP, Side.BUY, 880, 10);
        log.as(log.operator);
        return scenario.apply()
                .engine
                .venue()
                .exchange()
                .instruments()
                .get(PERP)
                .cleared();
    }

    @Test
    void shouldSetTimeBackOnceAndOnlyToATimeThatTheOperatorConfirms() {
        open().participant(2, "ANN", Participant.TRADER).attach(20, "ANN", "desk");
        jump();
        reset();
        log.as(log.operator);
        reset(log, log.timeNs + HOUR_NS);
        reset(log, log.timeNs - HOUR_NS);
        expect("CommandRejected NOT_AUTHORIZED", "CommandRejected BAD_VALUE", "CommandRejected BAD_VALUE");
        assertTrue(scenario.engine.engineTimeNs() > START_NS + YEAR_NS);

        reset();
        reset();
        expect(RESET, "CommandRejected CLOCK_NOT_AHEAD");
        assertEquals(log.timeNs, scenario.engine.engineTimeNs());

        log.timeNs -= 30 * SECOND_NS;
        reset(log, log.timeNs + 30 * SECOND_NS);
        expect("CommandRejected CLOCK_NOT_AHEAD");
    }

    @Test
    void shouldLeaveTheTimeOfAFlowAlone() {
        EngineScenario flow = new EngineScenario(ClockMode.FLOW);
        flow.log.rulesVersion = 4;
        flow.log.open();
        flow.skip();
        reset(flow.log, flow.log.timeNs);
        assertEquals(List.of("CommandRejected UNSUPPORTED"), flow.events());
    }

    @Test
    void shouldFollowAUsedUpCalendarAgain() {
        open();
        loadCalendar();
        jump();
        reset();
        expect(RESET, "PhaseChanged CONTINUOUS");
        pass(HOUR_NS);
        expect("PhaseChanged CLOSED");
    }

    @Test
    void shouldOpenWhenACalendarThatWasLoadedInVainIsLoadedAgain() {
        open();
        loadCalendar();
        jump();
        loadCalendar();
        reset();
        scenario.skip();
        loadCalendar();
        assertTrue(scenario.events().contains("PhaseChanged CONTINUOUS"));
    }

    @Test
    void shouldKeepAHalt() {
        open();
        loadCalendar();
        log.phase(INSTRUMENT, TradingPhase.HALTED);
        jump();
        reset();
        expect(RESET);
    }

    @Test
    void shouldKeepASkippedStepThatTheJumpDidNotReach() {
        open();
        loadCalendar();
        log.command("StepRequest", ID, INSTRUMENT, "stepAction", "skip");
        leadWrongly(HOUR_NS / 2, log::timer);
        reset();
        pass(HOUR_NS);
        expect(RESET);
    }

    @Test
    void shouldGiveAnAuctionTheTimeThatItHadLeft() {
        open().phase(INSTRUMENT, TradingPhase.HALTED);
        jump();
        log.command("ResumeRequest", ID, INSTRUMENT, "auctionSeconds", 5);
        pass(HOUR_NS);
        reset();
        pass(4 * SECOND_NS);
        expect("PhaseChanged REOPENING_AUCTION", RESET);
        pass(SECOND_NS);
        expect("PhaseChanged CONTINUOUS");
    }

    @Test
    void shouldRefillAMessageRate() {
        open().command("LimitRequest", "participantId", 1, "limitKind", "message-rate", "limitValue", 1);
        jump();
        bid();
        reset();
        bid();
        pass(SECOND_NS);
        bid();
        expect(ACCEPTED, RESET, EXCEEDED, ACCEPTED);
    }

    @Test
    void shouldCountTheUsageOfTheWrongDayUntilTodayEnds() {
        open().command("LimitRequest", "participantId", 1, "limitKind", "day-quantity", "limitValue", 1);
        log.participant(2, "BOB", Participant.TRADER).account(2, 2, "main").attach(20, "BOB", "desk");
        order(2, INSTRUMENT, Side.SELL, 1, 1);
        log.as(log.operator);
        leadWrongly(YEAR_NS, this::bid);
        reset();
        bid();
        pass(2 * HOUR_NS);
        bid();
        expect(RESET, EXCEEDED, ACCEPTED);
    }

    private void deposit(int reference) {
        log.command("DepositRequest", "assetId", USD, "accountId", 1, "amount", 5, "reference", reference);
    }

    @Test
    void shouldBookNoReferenceTwiceAndLetRequestKeysExpire() {
        open().asset(USD, "USD");
        deposit(1);
        leadWrongly(YEAR_NS, () -> deposit(3));
        deposit(1);
        log.keyed(7, 7);
        reset();
        deposit(1);
        deposit(3);
        deposit(5);
        expect(
                "CommandRejected REFERENCE_TOO_OLD",
                RESET,
                "CommandRejected REFERENCE_TOO_OLD",
                "CommandRejected DUPLICATE_REQUEST",
                "TransferBooked");
        pass(MessageLimits.REQUEST_KEY_WINDOW_NS);
        assertEquals(0, scenario.apply().engine.venue().requests().count());
    }

    @Test
    void shouldEndARunningCancelWindow() {
        open();
        log.cancelOnDisconnect = CancelOnDisconnect.DISCONNECT;
        log.cancelWindowNs = SECOND_NS;
        log.attach(20, "OPS", "other");
        jump();
        log.disconnect(20).as(log.operator);
        reset();
        pass(SECOND_NS / 2);
        scenario.skip();
        pass(SECOND_NS / 2);
        expect("CancelWindowEnded");
    }

    @Test
    void shouldTakeTimedMarksAgainAndKeepTheAgeOfAPrice() {
        ClearedInstrument perpetual = perpetual();
        leadWrongly(YEAR_NS, () -> {
            log.mark(PERP, 1_000);
            pass(10 * SECOND_NS);
        });
        long ageNs = scenario.engine.engineTimeNs() - perpetual.guard().anchorNs;
        reset();
        expect(RESET);
        assertEquals(ageNs, log.timeNs - perpetual.guard().anchorNs);
        pass(60 * SECOND_NS);
        assertEquals(List.of("TIMED"), values(scenario.fullEvents(), "MarkSet", "markKind"));
    }

    private long fundingPaid() {
        scenario.skip();
        log.command("FundingRequest", ID, PERP);
        return values(scenario.fullEvents(), "TransferBooked", "amount").stream()
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElse(0);
    }

    @Test
    void shouldChargeOnePeriodOfFundingForAYearThatNeverPassed() {
        perpetual();
        log.command("IndexRequest", ID, PERP, "price", 998);
        jump();
        assertEquals(20, fundingPaid());
        assertEquals(0, fundingPaid());
        reset();
        pass(HOUR_NS);
        assertEquals(20, fundingPaid());
    }

    @Test
    void shouldNotLetThatYearOutweighTheRestOfAFundingPeriod() {
        perpetual();
        log.command("IndexRequest", ID, PERP, "price", 996);
        pass(HOUR_NS);
        jump();
        reset();
        log.command("IndexRequest", ID, PERP, "price", 1_000);
        pass(HOUR_NS);
        assertEquals(20, fundingPaid());
    }

    @Test
    void shouldNotRenewALiquidationBudget() {
        ClearedInstrument perpetual = perpetual();
        log.command("InsuranceRequest", ID, PERP, "amount", 1_000)
                .command("LiquidationBudgetRequest", ID, PERP, "amount", 500);
        leadWrongly(YEAR_NS, () -> log.mark(PERP, 890));
        reset();
        expect(RESET);
        assertEquals(100, perpetual.budget().spentToday(log.timeNs));
    }
}
