package org.tallystick.engine.randomflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.Permission;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.StepAction;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedLink;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/** Flows that chance draws too seldom, through the whole engine and the reference, mostly with one order of work in a step. */
class RareFlowsTest extends ScriptedFlows {
    private static final StatedTerms DATED = StatedTerms.NONE.with(StatedTerm.EXPIRE_TIME, 5);

    private static final StatedTerms AT_THE_BID = StatedTerms.NONE.with(StatedTerm.PEG_TYPE, PegType.BID.value());
    private static final Fields OPERATOR = Fields.of("").with("participantId", VenueAccess.OPERATOR);

    /** Session 1 terminates, session 2 loses its connection. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldExpireDueOrdersBeforeASessionThatEndsMovesAPeg(int goes) {
        int stays = 3 - goes;
        StatedTerms pegged =
                StatedTerms.NONE.with(StatedTerm.PEG_TYPE, PegType.MID.value()).with(StatedTerm.PEG_OFFSET, -5);
        assertAlike(
                new Request.ChangePhase(1, TradingPhase.CONTINUOUS),
                order(goes, Side.BUY, OrdType.LIMIT, 10L, StatedTerms.NONE),
                order(stays, Side.BUY, OrdType.LIMIT, 8L, DATED),
                order(stays, Side.SELL, OrdType.LIMIT, 30L, StatedTerms.NONE),
                order(stays, Side.SELL, OrdType.PEGGED, null, pegged),
                new Request.Wait(5),
                new Request.StayAway(goes));
    }

    @Test
    void shouldResumeWithAnAuctionAfterAStepWasSkipped() {
        Fields instrument = Fields.of("").with("instrumentId", 1);
        List<Fields> steps = List.of(step(1, TradingPhase.CONTINUOUS), step(100, TradingPhase.CLOSED));
        List<Event> events = assertAlikeUnderNewestRules(
                command("CalendarRequest", Fields.of("").with("calendar", "A").with("steps", steps)),
                new Request.Wait(2),
                command("ScheduleRequest", instrument.with("calendar", "A")),
                command("StepRequest", instrument.with("stepAction", StepAction.SKIP)),
                command("HaltRequest", instrument),
                command("ResumeRequest", instrument));

        assertEquals(new Event.PhaseChanged(1, TradingPhase.REOPENING_AUCTION, TradingPhase.HALTED), events.get(0));
    }

    @Test
    void shouldCancelThePegOfAKilledOwnerAtThePriceThatItHad() {
        List<Event> events = assertAlikeUnderNewestRules(
                OPEN,
                order(2, Side.BUY, OrdType.LIMIT, 5L, StatedTerms.NONE),
                order(1, Side.BUY, OrdType.LIMIT, 8L, StatedTerms.NONE),
                order(1, Side.BUY, OrdType.PEGGED, null, AT_THE_BID),
                command("KillRequest", OPERATOR));

        assertEquals(
                8, ((Event.Cancelled) events.get(events.size() - 1)).order().price());
    }

    /** The limit is for another instrument than the peg's, so that no limit counts the peg when the snapshot is loaded. */
    @Test
    void shouldKnowTheLastPriceOfAParkedPegAfterASnapshot() {
        Fields limit = OPERATOR.with("limitKind", LimitKind.OPEN_VALUE).with("limitValue", 1_000_000);
        List<Event> events = assertAlikeUnderNewestRules(
                OPEN,
                command("LimitRequest", limit.with("instrumentId", 2)),
                order(2, Side.BUY, OrdType.LIMIT, 8L, StatedTerms.NONE),
                order(1, Side.BUY, OrdType.PEGGED, null, AT_THE_BID),
                new Request.Restore(1),
                new Request.ChangePhase(1, TradingPhase.PRE_OPEN),
                command("LimitRequest", limit.with("instrumentId", 1)),
                command("ListRequest", Fields.of("").with("list", ListKind.LIMITS)));

        assertEquals(80_000, ((Event.Reported) events.get(0)).fields().number("used"));
    }

    @Test
    void shouldExpireATrailingStopThatTheClosingAuctionMoves() {
        StatedTerms trailing = StatedTerms.NONE
                .with(StatedTerm.TRAIL_UNIT, TrailUnit.TICKS.value())
                .with(StatedTerm.TRAIL_OFFSET, 2)
                .with(StatedTerm.STOP_PRICE, 20);
        List<Event> events = assertAlikeUnderNewestRules(
                new Request.ChangePhase(1, TradingPhase.CLOSING_AUCTION),
                order(1, Side.BUY, OrdType.LIMIT, 5L, StatedTerms.NONE),
                order(2, Side.SELL, OrdType.LIMIT, 5L, StatedTerms.NONE),
                order(2, Side.SELL, OrdType.LIMIT, 30L, StatedTerms.NONE),
                order(1, Side.BUY, OrdType.STOP, null, StatedTerms.NONE.with(StatedTerm.STOP_PRICE, 10)),
                new Request.New(1, 1, 1, 99, Side.BUY, OrdType.TRAILING_STOP, TimeInForce.DAY, null, 1, 0, trailing),
                command("AuctionEndRequest", Fields.of("").with("instrumentId", 1)),
                new Request.Timer());

        assertEquals(99, ((Event.Expired) events.get(0)).order().clOrdId());
    }

    @Test
    void shouldCountASaleToABidAtTheGreatestPriceAtTheEdgeOfTheBand() {
        Fields instrument = Fields.of("").with("instrumentId", 1);
        List<Event> events = assertAlikeUnderNewestRules(
                OPEN,
                order(1, Side.BUY, OrdType.LIMIT, 5L, StatedTerms.NONE),
                order(2, Side.SELL, OrdType.LIMIT, 5L, StatedTerms.NONE),
                command("ProtectionRequest", instrument.with("dynamicBand", 100_000)),
                order(1, Side.BUY, OrdType.LIMIT, Long.MAX_VALUE, StatedTerms.NONE),
                order(2, Side.SELL, OrdType.LIMIT, 5L, StatedTerms.NONE));

        assertEquals(Long.MAX_VALUE, ((Event.Trade) events.get(1)).price());
        assertEquals(6, ((Event.Told) events.get(2)).fields().number("price"));
    }

    /** A replace gives the instrument its first order with terms. Then the call fills, and its orders are counted. */
    @Test
    void shouldCountTheSharesOfACallWithAnOrderThatGotItsTextLater() {
        List<Request> requests = new ArrayList<>();
        requests.add(new Request.ChangePhase(1, TradingPhase.OPENING_AUCTION));
        requests.add(order(1, Side.BUY, OrdType.LIMIT, 5L, StatedTerms.NONE));
        requests.add(new Request.Change(
                ChangeKind.REPLACE, 1, 1, 1, 1L, null, null, null, null, null, QuantityMeaning.OPEN, null, "", "A"));
        for (int i = 0; i < 90; i++) {
            requests.add(order(1, Side.BUY, OrdType.LIMIT, 5L, StatedTerms.NONE));
        }
        List<Event> events = assertAlikeUnderNewestRules(requests.toArray(Request[]::new));

        assertEquals(RejectReason.BOUND_REACHED, ((Event.Rejected) events.get(0)).reason());
    }

    @Test
    void shouldNotLetAShortSaleMoveOnceShortSalesAreForbidden() {
        List<Event> events = assertAlikeUnderNewestRules(
                OPEN,
                new Request.New(
                        1,
                        1,
                        1,
                        1,
                        Side.SELL,
                        OrdType.LIMIT,
                        TimeInForce.DAY,
                        9L,
                        1,
                        Request.New.SHORT,
                        StatedTerms.NONE),
                command(
                        "LimitRequest",
                        OPERATOR.with("limitKind", LimitKind.SHORT_SALES).with("permission", Permission.FORBIDDEN)),
                new Request.Change(
                        ChangeKind.REPLACE,
                        1,
                        1,
                        1,
                        1L,
                        null,
                        null,
                        8L,
                        null,
                        null,
                        QuantityMeaning.OPEN,
                        null,
                        "",
                        ""));

        assertEquals(RejectReason.LIMIT_EXCEEDED, ((Event.ChangeRejected) events.get(0)).reason());
    }

    /** Older orders use up the expiries of each transaction, so that the pair's buy is overdue. */
    @Test
    void shouldKeepAnAmendedOrderThatMeetsItsOverduePartner() {
        int link = StatedLink.ONE_CANCELS_OTHER.value();
        List<Request> requests = new ArrayList<>(List.of(OPEN));
        for (int i = 0; i < 8; i++) {
            requests.add(order(2, Side.BUY, OrdType.LIMIT, 1L, DATED));
        }
        requests.add(new Request.Linked(List.of(
                order(1, Side.BUY, OrdType.LIMIT, 9L, DATED.with(StatedTerm.CONTINGENCY_TYPE, link)),
                order(1, Side.SELL, OrdType.LIMIT, 11L, StatedTerms.NONE.with(StatedTerm.CONTINGENCY_TYPE, link)))));
        requests.add(new Request.Wait(5));
        requests.add(new Request.Change(
                ChangeKind.REPLACE,
                1,
                1,
                1,
                lastName,
                null,
                ++lastName,
                9L,
                null,
                null,
                QuantityMeaning.OPEN,
                null,
                "",
                ""));

        List<Event> events = assertAlikeUnderNewestRules(2, requests.toArray(Request[]::new));

        Event.Cancelled last = (Event.Cancelled) events.get(events.size() - 1);
        assertEquals(List.of(9L, CancelReason.OCO), List.of(last.order().price(), last.reason()));
        assertEquals(Side.BUY, last.order().side());
    }

    @Test
    void shouldGiveAHeldTrailingLegItsFirstStopPriceByAReplace() {
        StatedTerms link = StatedTerms.NONE.with(StatedTerm.CONTINGENCY_TYPE, StatedLink.ONE_TRIGGERS_OTHER.value());
        StatedTerms trailing = StatedTerms.NONE
                .with(StatedTerm.TRAIL_UNIT, TrailUnit.TICKS.value())
                .with(StatedTerm.TRAIL_OFFSET, 3);
        List<Event> events = assertAlikeUnderNewestRules(
                2,
                OPEN,
                new Request.Linked(List.of(
                        order(1, Side.BUY, OrdType.LIMIT, 10L, link),
                        order(1, Side.SELL, OrdType.TRAILING_STOP, null, trailing))),
                new Request.Change(
                        ChangeKind.REPLACE,
                        1,
                        1,
                        1,
                        2L,
                        null,
                        null,
                        null,
                        null,
                        null,
                        QuantityMeaning.OPEN,
                        8L,
                        "",
                        ""));

        assertEquals(8, ((Event.Replaced) events.get(0)).order().terms().get(StatedTerm.STOP_PRICE));
    }

    /** Under version 5, each uncross counts on the large buy of the best pair, which the fill of the small one cancels. */
    @Test
    void shouldUncrossAtTheBestAskFromTheNinthTimeOn() {
        List<Request> requests = new ArrayList<>(
                List.of(new Request.ChangePhase(1, TradingPhase.OPENING_AUCTION), limit(2, Side.SELL, 1, 50)));
        for (long price = 11; price <= 22; price++) {
            requests.add(new Request.Linked(List.of(limit(1, Side.BUY, price, 1), limit(1, Side.BUY, price, 50))));
        }
        requests.add(command("AuctionEndRequest", Fields.of("").with("instrumentId", 1)));

        List<Long> prices = assertAlike(underNewestRules(2, 100, 1).withRules(5), requests).stream()
                .filter(Event.Uncrossed.class::isInstance)
                .map(event -> ((Event.Uncrossed) event).price())
                .toList();

        assertEquals(List.of(22L, 21L, 20L, 19L, 18L, 17L, 16L, 15L, 1L), prices);
    }

    @Test
    void shouldKeepThe32DerivativesThatExpiredLast() {
        List<Request> requests = new ArrayList<>(List.of(DOLLAR));
        for (int id = 50; id > 16; id--) {
            requests.addAll(List.of(
                    new Request.Wait(100 - id),
                    future(id),
                    command(
                            "FinalPriceRequest",
                            Fields.of("").with("instrumentId", id).with("price", 10))));
        }
        requests.addAll(List.of(
                command("DelistRequest", Fields.of("").with("instrumentId", 1)), new Request.Restore(1), future(51)));

        List<String> events = assertAlikeUnderNewestRules(requests.toArray(Request[]::new)).stream()
                .map(event -> ((Event.Told) event).fields())
                .map(event -> event.message() + " " + event.id("instrumentId"))
                .toList();

        assertEquals(
                List.of(
                        "InstrumentDelisted 50",
                        "InstrumentDelisted 49",
                        "InstrumentDefined 51",
                        "ClearingSet 51",
                        "SettlementTermsSet 51"),
                events);
    }

    @Test
    void shouldRejectANewTickThatIsWorthAFractionOfTheAsset() {
        List<Event> events = assertAlikeUnderNewestRules(
                DOLLAR,
                future(3),
                command("AmendRequest", Fields.of("").with("instrumentId", 3).with("tickSize", 5)));

        assertEquals(new Event.Refused(RejectReason.FRACTIONAL_VALUE), events.get(0));
    }

    @Test
    void shouldNotCloseAnAccountWithOrdersOrWhileItsParticipantIsBeingKilled() {
        Request closure = command("AccountClosureRequest", Fields.of("").with("accountId", 2));
        List<Event> events = assertAlikeUnderNewestRules(OPEN, limit(2, Side.BUY, 5, 1), closure);
        assertEquals(new Event.Refused(RejectReason.OPEN_ORDERS), events.get(0));

        events = assertAlikeUnderNewestRules(
                OPEN,
                limit(2, Side.BUY, 5, 1),
                command("ParticipantClosureRequest", Fields.of("").with("participantId", VenueAccess.TRADER)));
        assertEquals(new Event.Refused(RejectReason.OPEN_ORDERS), events.get(0));

        events = assertAlikeUnderNewestRules(
                OPEN,
                command(
                        "AccountDefinition",
                        Fields.of("")
                                .with("accountId", 4)
                                .with("participantId", VenueAccess.TRADER)
                                .with("name", "SECOND")),
                limit(2, Side.BUY, 5, 1),
                limit(2, Side.BUY, 5, 1),
                limit(2, Side.BUY, 5, 1),
                command("KillRequest", Fields.of("").with("participantId", VenueAccess.TRADER)),
                command("AccountClosureRequest", Fields.of("").with("accountId", 4)));
        assertEquals(new Event.Refused(RejectReason.WORK_PENDING), events.get(0));
    }

    /** A step above the new mark price, each order loses 12, and the 3 lots that are left gain 15. The account has 160. */
    @ParameterizedTest
    @ValueSource(ints = {14, 15})
    void shouldCancelTheExitsOfADeleveragedAccountOnlyIfItLacksCover(int exits) {
        Fields future = Fields.of("").with("instrumentId", 3);
        Fields deposit =
                Fields.of("").with("assetId", MarketTerms.MAX_INSTRUMENTS).with("amount", 100);
        List<Request> requests = new ArrayList<>(List.of(
                DOLLAR,
                future(3),
                command("MarginTermsRequest", future.with("tiers", USUAL_TIERS).with("houseRangePpm", 0)),
                command("MarkRequest", future.with("price", 1_000)),
                command("DepositRequest", deposit.with("accountId", 1)),
                command("DepositRequest", deposit.with("accountId", 2)),
                new Request.ChangePhase(3, TradingPhase.CONTINUOUS),
                limit(3, 1, Side.BUY, 1_000, 10),
                limit(3, 2, Side.SELL, 1_000, 10)));
        for (int i = 0; i < exits; i++) {
            requests.add(limit(3, 1, Side.SELL, 1_070, 3).flagged(Request.New.REDUCE_ONLY));
        }
        requests.add(command("MarkRequest", future.with("price", 1_060)));

        long cancels = assertAlikeUnderNewestRules(requests.toArray(Request[]::new)).stream()
                .filter(event ->
                        event instanceof Event.Cancelled cancelled && cancelled.reason() == CancelReason.DELEVERAGED)
                .count();

        assertEquals(12 * exits - 15 > 160 ? exits : 0, cancels);
    }

    /** The first payment has the premium for half of its period, and the next for all of it. */
    @Test
    void shouldListTheNextRateInTheTransactionThatPaysFunding() {
        Fields perpetual = Fields.of("").with("instrumentId", 3);
        List<Event> events = assertAlikeUnderNewestRules(
                100,
                DOLLAR,
                derivative(3, ClearingKind.PERPETUAL),
                command("MarginTermsRequest", perpetual.with("tiers", USUAL_TIERS)),
                command(
                        "FundingTermsRequest",
                        perpetual.with("fundingPeriodMs", 1_000).with("fundingIntervalMs", 1_000)),
                command("MarkRequest", perpetual.with("price", 1_000)),
                command("IndexRequest", perpetual.with("price", 1_000)),
                new Request.ChangePhase(3, TradingPhase.CONTINUOUS),
                new Request.Wait(500_000_000),
                command("MarkRequest", perpetual.with("price", 1_000)),
                command("IndexRequest", perpetual.with("price", 990)),
                new Request.Wait(1_000_000_000),
                command("ListRequest", Fields.of("").with("list", ListKind.CLEARING)));

        Fields listed = ((Event.Reported) events.get(events.size() - 1)).fields();
        assertEquals(2_000_000_000, listed.number("nextFundingTime"));
        assertEquals(10_000_000, listed.number("nextFundingRate"));
    }

    private static Fields step(long timeNs, TradingPhase phase) {
        return Fields.of("steps").with("stepTime", timeNs).with("phase", phase);
    }

    @Test
    void shouldEndAProtectionThatABustLeavesEmpty() {
        Fields instrument = Fields.of("").with("instrumentId", 1);
        List<Request> requests = new ArrayList<>(List.of(
                new Request.Upgrade(4),
                command("ReferencePriceRequest", instrument.with("price", 5)),
                new Request.Upgrade(5),
                new Request.ChangePhase(1, TradingPhase.OPENING_AUCTION)));
        for (int tradeId = 1; tradeId <= 2; tradeId++) {
            requests.add(order(1, Side.BUY, OrdType.LIMIT, 7L, StatedTerms.NONE));
            requests.add(order(2, Side.SELL, OrdType.LIMIT, 7L, StatedTerms.NONE));
            requests.add(new Request.Uncross(1, null));
            requests.add(command("TradeBustRequest", instrument.with("tradeId", tradeId)));
        }
        assertAlike(requests.toArray(Request[]::new));
    }
}
