package org.tallystick.engine.randomflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderIdKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/** Scripted flows that reach the limits of slices, triggers, uncrosses in parts and locks, which random flows hardly do. */
class RareLimitsTest extends ScriptedFlows {
    /** A turn has 120 units. Activating a stop-limit that rests costs 2, and so does each trigger after the 32nd. */
    @ParameterizedTest
    @CsvSource({"32,32", "46,46", "47,45", "60,32"})
    void shouldChargeManyTriggersToTheTurn(int stops, long activated) {
        List<Request> requests =
                new ArrayList<>(List.of(OPEN, order(2, Side.SELL, OrdType.LIMIT, 9L, StatedTerms.NONE)));
        for (int i = 0; i < stops; i++) {
            requests.add(order(1, Side.BUY, OrdType.STOP_LIMIT, 5L, StatedTerms.NONE.with(StatedTerm.STOP_PRICE, 9)));
        }
        requests.add(order(1, Side.BUY, OrdType.LIMIT, 9L, StatedTerms.NONE));

        List<Event> events = assertAlikeUnderNewestRules(60, requests.toArray(Request[]::new));

        assertEquals(
                activated,
                events.stream()
                        .filter(event ->
                                event instanceof Event.Restated each && each.reason() == RestateReason.ACTIVATED)
                        .count());
    }

    @Test
    void shouldTakeAnIcebergWholeAfter256Slices() {
        List<Event> events = assertAlike(
                underNewestRules(2, 1_000, 10_000),
                List.of(
                        OPEN,
                        limit(1, Side.SELL, 7, 300).with(StatedTerms.NONE.with(StatedTerm.DISPLAY_QTY, 1)),
                        limit(2, Side.BUY, 7, 300)));

        assertEquals(257, events.stream().filter(Event.Trade.class::isInstance).count());
    }

    /** The orders that still cross each other must not use up the only fill of each part. */
    @Test
    void shouldApplyAWaitingCancelAfterAGivenPriceThatLeavesTheBookCrossed() {
        List<Event> events = assertAlike(
                underNewestRules(2, 1, 10),
                List.of(
                        new Request.ChangePhase(1, TradingPhase.OPENING_AUCTION),
                        limit(1, Side.BUY, 9, 5),
                        limit(2, Side.SELL, 5, 1),
                        limit(2, Side.SELL, 5, 1),
                        limit(2, Side.SELL, 8, 1),
                        new Request.Uncross(1, 5L),
                        command(
                                "MassCancelRequest",
                                Fields.of("")
                                        .with("idKind", OrderIdKind.ORDER_ID)
                                        .with("ids", List.of(Fields.of("ids").with("listedId", 1)))),
                        new Request.Timer(),
                        new Request.Timer()));

        assertEquals(CancelReason.MASS_CANCEL, ((Event.Cancelled) events.get(0)).reason());
    }

    /** The first part leaves 4 of the bid. Each message withdraws the ask, which the uncross does not need. */
    @ParameterizedTest
    @CsvSource({"4,0,false", "3,0,true", "0,0,true", "0,2,false"})
    void shouldRejectOnlyAQuoteThatTakesANeededSideFromAnUncross(long bidQty, int timers, boolean isRejected) {
        List<Request> requests = new ArrayList<>(List.of(
                new Request.ChangePhase(1, TradingPhase.OPENING_AUCTION),
                quote(1_000, 5, 1),
                limit(2, Side.SELL, 9, 1),
                limit(2, Side.SELL, 9, 1),
                new Request.Uncross(1, null)));
        requests.addAll(Collections.nCopies(timers, new Request.Timer()));
        requests.add(quote(2_000, bidQty, 0));

        List<Event> events = assertAlike(underNewestRules(2, 1, 10), requests);

        assertEquals(isRejected, events.contains(new Event.Refused(RejectReason.WORK_PENDING)));
        assertEquals(!isRejected, events.stream().anyMatch(Event.Cancelled.class::isInstance));
    }

    private static Request quote(long quoteId, long bidQty, long askQty) {
        Fields sides = Fields.of("quotes")
                .with("instrumentId", 1)
                .with("bidPx", 9)
                .with("bidQty", bidQty)
                .with("askPx", 20)
                .with("askQty", askQty);
        return command(
                "MassQuote",
                Fields.of("")
                        .with("accountId", 1)
                        .with("quoteId", quoteId)
                        .with("flags", 0)
                        .with("quotes", List.of(sides)));
    }

    /** The protection triggers after both parts, the second time with no trade left that needs its order. */
    @Test
    void shouldCancelAProtectedOrderThatAnEarlierTriggerHadToLeave() {
        Fields protection =
                Fields.of("").with("accountId", 1).with("quantityLimit", 1).with("windowMs", 250);
        List<Event> events = assertAlike(
                underNewestRules(2, 1, 10),
                List.of(
                        new Request.ChangePhase(1, TradingPhase.OPENING_AUCTION),
                        command("MmpRequest", protection),
                        limit(1, Side.BUY, 5, 5).flagged(Request.New.MMP),
                        limit(2, Side.SELL, 5, 1),
                        limit(2, Side.SELL, 5, 1),
                        new Request.Uncross(1, null),
                        new Request.Timer()));

        assertEquals(
                1, events.stream().filter(Event.Cancelled.class::isInstance).count());
    }

    /**
     * Each market buy fills a sell whose partner is a higher bid than the next one's. So each search leaves out one market
     * order, and the next finds a higher price. Only version 6 repeats the search.
     */
    @ParameterizedTest
    @ValueSource(ints = {7, 8})
    void shouldLeaveOutAllMarketOrdersInTheEighthSearch(int shorts) {
        Fields future = Fields.of("").with("instrumentId", 3);
        int maker = 9;
        List<Request> requests = new ArrayList<>(List.of(
                DOLLAR,
                future(3),
                command("MarkRequest", future.with("price", 1_000)),
                new Request.ChangePhase(3, TradingPhase.CONTINUOUS),
                deposit(maker, 1_000_000),
                limit(3, maker, Side.BUY, 1_000, shorts)));
        for (int account = 1; account <= shorts; account++) {
            // The first account can pay every price.
            requests.add(deposit(account, account == 1 ? 1_000 : 175 - 10 * account));
            requests.add(limit(3, account, Side.SELL, 1_000, 1));
        }
        requests.add(new Request.ChangePhase(3, TradingPhase.OPENING_AUCTION));
        for (int account = 1; account <= shorts; account++) {
            requests.add(marketExit(account));
        }
        for (int pair = 0; pair <= shorts; pair++) {
            requests.add(new Request.Linked(
                    List.of(limit(3, maker, Side.SELL, 1_000, 1), limit(3, maker, Side.BUY, 2_800 - 100 * pair, 50))));
        }
        requests.add(limit(3, maker, Side.SELL, 1_000, 1));
        requests.add(new Request.Uncross(3, null));

        long funded = assertAlike(underNewestRules(maker, 100, 100).withRules(6), requests).stream()
                .filter(event ->
                        event instanceof Event.Restated restated && restated.reason() == RestateReason.ACTIVATED)
                .count();

        assertEquals(shorts == 8 ? 0 : 1, funded);
    }

    /**
     * The short has 10,000 lots and 20,000,000 available. Bids of one lot lie 2,000 ticks and more above the mark price, and a
     * last bid 1,990 ticks. Each lot counts with 1,000, which is a tenth of the mark price.
     */
    @ParameterizedTest
    @CsvSource({
        "6,255,500,755000", // Under version 6, the last bid is the 256th level, and counts with its size.
        "6,256,500,1539640", // Small bids do not hide it. The result is the bidder's order loss.
        "6,256,1,546630", // Small bids alone lock no more than the bidder has at stake.
        "6,256,6000,10000000", // No more than the whole position counts.
        "7,1024,100,2770776" // Under version 7, the last bid is the 1,025th order.
    })
    void shouldLockByTheQuotesBeyondThoseThatCountWithTheirSize(int rules, int smallBids, long lastLots, long locked) {
        Fields future = Fields.of("").with("instrumentId", 3);
        Request index = command("IndexRequest", future.with("price", 100_000));
        List<Request> requests = new ArrayList<>(List.of(
                DOLLAR,
                future(3),
                command("MarginTermsRequest", future.with("tiers", USUAL_TIERS)),
                command("MarkRequest", future.with("price", 100_000)),
                index,
                new Request.ChangePhase(3, TradingPhase.CONTINUOUS),
                deposit(1, 30_000_000),
                deposit(2, 100_000_000)));
        for (int i = 0; i < 100; i++) {
            requests.add(limit(3, 1, Side.SELL, 100_000, 100));
            requests.add(limit(3, 2, Side.BUY, 100_000, 100));
        }
        for (int i = 0; i < smallBids; i++) {
            requests.add(limit(3, 2, Side.BUY, 120_000 + 10 * i, 1));
        }
        for (long left = lastLots; left > 0; left -= 100) {
            requests.add(limit(3, 2, Side.BUY, 119_900, Math.min(left, 100)));
        }
        requests.addAll(List.of(command("MarkRequest", future.with("price", 100_000)), new Request.Restore(1)));

        // The second withdrawal can pass only if the first is rejected.
        requests.add(payment("WithdrawalRequest", 1, 20_000_000 - locked + 1));
        requests.add(payment("WithdrawalRequest", 1, 20_000_000 - locked));

        MarketTerms terms =
                new MarketTerms(underNewestRules(2, 100, 100).listings(), 2, 0, rules, false, 2_000, 2_000, 100, 100);
        List<Event> events = assertAlike(terms, requests);

        assertEquals(
                "TransferBooked",
                assertInstanceOf(Event.Told.class, events.get(0)).fields().message());
    }

    private Request marketExit(int account) {
        return new Request.New(
                VenueAccess.sessionOf(account),
                account,
                3,
                ++lastName,
                Side.BUY,
                OrdType.MARKET,
                TimeInForce.DAY,
                null,
                1,
                Request.New.REDUCE_ONLY,
                StatedTerms.NONE);
    }

    private static Request deposit(int account, long dollars) {
        return payment("DepositRequest", account, dollars);
    }

    private static Request payment(String message, int account, long dollars) {
        return new Request.Command(
                VenueAccess.OPERATOR,
                MoneyMaker.payment(message, MarketTerms.MAX_INSTRUMENTS, account, BigInteger.valueOf(dollars)));
    }
}
