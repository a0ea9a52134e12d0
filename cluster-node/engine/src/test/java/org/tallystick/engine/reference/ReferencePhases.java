package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;

/** Phases, auctions and the orders for one of them: sections 3, 6 and 13 of the matching rules. */
record ReferencePhases(ReferenceMarket market) {
    /** What is left of an uncross, and how many slices it may still refresh. The phase and the reason may be null. */
    record Rest(Long price, long slices, TradingPhase next, PhaseReason reason) {}

    void change(Request.ChangePhase request) {
        TradingPhase phase = request.phase();
        refuseIf(market.rulesVersion < 3 && phase.value() > TradingPhase.CLOSED.value(), RejectReason.BAD_ENUM);
        ReferenceInstrument instrument = ReferenceChecks.instrument(market, request.instrumentId());
        refuseIf(instrument.expiring || instrument.uncross != null, RejectReason.WORK_PENDING);
        refuseIf(phase == TradingPhase.CONTINUOUS && instrument.isCrossedOrLocked(), RejectReason.BOOK_CROSSED);
        enter(instrument, phase, null, null);
        market.schedules.tellNext(instrument);
    }

    /** Sets a phase; the reason is null where an operator does. */
    void enter(ReferenceInstrument instrument, TradingPhase phase, PhaseReason reason, Long triggerPrice) {
        boolean wouldHaveClosed = market.noteIf(instrument.uncross != null, RareCase.UNCROSS_ABANDONED)
                && instrument.uncross.next() == TradingPhase.CLOSED;
        abandonUncross(instrument);
        instrument.timetable.auctionEnd = null;
        instrument.timetable.haltedByOperator = phase == TradingPhase.HALTED && reason == null;
        if (!instrument.isCall()) {
            instrument.published = ReferenceAuction.NOTHING;
        }
        market.events.add(new Event.PhaseChanged(instrument.id, phase, instrument.phase));
        if (reason != null) {
            market.tell(Fields.of("cause").with("phaseReason", reason).with("triggerPrice", triggerPrice));
        }
        instrument.phase = phase;
        if (instrument.contract != null) {
            instrument.contract.changedNs = market.nowNs;
        }
        instrument.touch();
        for (ReferenceOrder order : those(instrument.live, ReferenceOrder::isForOneAuction)) {
            if (order.open == 0 || order.standing == order.standingIn(phase)) {
                continue;
            }
            if (order.standing == Standing.AWAITING_AUCTION) {
                if (!market.massCancels.cancelIfKilled(order, RareCase.KILLED_WHEN_JOINING)) {
                    market.move(order, order.standingIn(phase), RestateReason.ACTIVATED);
                }
            } else if (phase != TradingPhase.HALTED) {
                leaveAuction(order);
            }
        }
        if (reason != PhaseReason.PRICE_BAND) {
            parkPegs(instrument);
        }
        if (phase == TradingPhase.CLOSED || wouldHaveClosed) {
            expireDayOrders(instrument);
        }
    }

    private void abandonUncross(ReferenceInstrument instrument) {
        instrument.uncross = null;
        for (boolean buy : List.of(true, false)) {
            for (ReferenceOrder order : those(instrument.queue(Standing.IN_AUCTION, buy), each -> each.price != null)) {
                market.note(RareCase.HALT_DROPS_LIMIT);
                order.price(null);
                market.tell(order, new Event.Restated(order.state(), RestateReason.ACTIVATED));
            }
        }
    }

    private void leaveAuction(ReferenceOrder order) {
        if (!market.noteIf(market.trading.waitAtBand(order), RareCase.STOP_WAITS_AFTER_AUCTION)) {
            market.cancel(order, CancelReason.AUCTION_REMAINDER);
        }
    }

    private void parkPegs(ReferenceInstrument instrument) {
        for (ReferenceOrder peg : instrument.ofType(OrdType.PEGGED)) {
            if (instrument.isCall() && peg.standing == Standing.ACTIVE) {
                instrument.takeOut(peg);
                peg.price(null);
                market.move(peg, Standing.PARKED, RestateReason.PARKED);
            }
        }
    }

    void closeForGood(ReferenceInstrument instrument) {
        instrument.uncross = null;
        market.schedules.leaveCalendar(instrument);
        if (instrument.phase != TradingPhase.CLOSED) {
            enter(instrument, TradingPhase.CLOSED, null, null);
            market.schedules.tellNext(instrument);
        }
    }

    void expireDayOrders(ReferenceInstrument instrument) {
        if (instrument.expiring) {
            return;
        }
        instrument.expiring = true;
        market.works.begin(ReferenceWork.expiry(instrument, instrument.placed()));
    }

    /** Uncrosses until the book is not crossed, and sets the next phase. */
    void leaveCall(ReferenceInstrument instrument, TradingPhase next, PhaseReason reason) {
        uncross(instrument, new Rest(null, 0, next, reason), true);
    }

    boolean isUnfinished(ReferenceInstrument instrument) {
        return instrument.uncross != null || !market.waits.in(instrument).isEmpty();
    }

    /** The part of a timer event. Returns whether any instrument had an uncross, or changes that waited for one. */
    boolean continueUncrosses() {
        List<ReferenceInstrument> unfinished =
                market.instruments.values().stream().filter(this::isUnfinished).toList();
        long before = market.budget.events();
        for (ReferenceInstrument instrument : unfinished) {
            boolean isBehind = market.isBehind(instrument);
            market.noteIf(isBehind && market.isFirm(), RareCase.EXPIRY_WAITS_FOR_UNCROSS);
            if (isBehind && !market.isFirm() || !market.budget.isWithinStep(before)) {
                instrument.dueOrdersLeft = true;
            } else if (instrument.uncross == null) {
                market.note(RareCase.APPLIED_AFTER_HALT);
                instrument.dueOrdersLeft = !applyWaiting(instrument, newPart());
            } else {
                Rest rest = instrument.uncross;
                instrument.uncross = null;
                uncross(instrument, rest, false);
                market.noteIf(instrument.uncross == null && rest.next() != null, RareCase.CONTINUED_UNCROSS_ENDS_CALL);
                market.schedules.tellNext(instrument);
            }
        }
        return !unfinished.isEmpty();
    }

    /** Begins a part of an uncross. The result says whether the part has reached a limit. */
    private BooleanSupplier newPart() {
        long eventsBefore = market.budget.events();
        long fillsBefore = market.budget.fills;
        return () -> market.budget.fillsLeft() == 0
                || market.budget.unitsSince(eventsBefore, market.budget.fills - fillsBefore)
                        >= market.budget.exchangeUnits();
    }

    /** The next phase is null where the phase stays. Answers what decided the first price. */
    private ReferenceAuction.Rule uncross(ReferenceInstrument instrument, Rest rest, boolean isNew) {
        TradingPhase next = rest.next();
        BooleanSupplier isSpent = newPart();
        parkPegs(instrument);
        ReferenceAuction.Rule rule = null;
        if (market.isFirm() && !isNew) {
            finishPart(instrument, rest.price(), rest.slices(), false, isSpent);
        } else {
            rule = uncrossOnce(instrument, rest.price(), isNew, isSpent);
        }
        for (int count = 2; instrument.uncross == null && next != null && instrument.isCrossedOrLocked(); count++) {
            market.note(RareCase.SECOND_UNCROSS);
            uncrossOnce(instrument, count < 9 || market.isFirm() ? null : instrument.sells.firstKey(), isNew, isSpent);
        }
        if (instrument.uncross != null || next == TradingPhase.CLOSED) {
            new ReferenceSettling(market, false).trail(instrument);
        }
        if (instrument.uncross != null) {
            instrument.uncross = new Rest(instrument.uncross.price(), instrument.uncross.slices(), next, rest.reason());
            instrument.dueOrdersLeft = true;
        } else if (next != null) {
            enter(instrument, next, rest.reason(), null);
        }
        return rule;
    }

    /** Answers what decided the price. */
    ReferenceAuction.Rule uncross(Request.Uncross request) {
        ReferenceInstrument instrument = ReferenceChecks.instrument(market, request.instrumentId());
        refuseIf(
                market.isBehind(instrument) || instrument.expiring && market.rulesVersion > 1,
                RejectReason.WORK_PENDING);
        ReferenceChecks.checkPrice(instrument, request.price(), null);
        return uncross(instrument, new Rest(request.price(), 0, null, null), true);
    }

    private ReferenceAuction.Rule uncrossOnce(
            ReferenceInstrument instrument, Long given, boolean isNew, BooleanSupplier isSpent) {
        ReferenceSearch search = new ReferenceSearch(market, instrument);
        if (!instrument.needsUncross()) {
            market.events.add(new Event.Uncrossed(instrument.id, null, 0, 0));
            leaveAuction(instrument);
            return ReferenceAuction.Rule.NOT_CROSSED;
        }
        Long price = given == null ? search.auction.price() : given;
        instrument.queue(Standing.IN_AUCTION).forEach(order -> order.worstPrice = null);
        if (price != null) {
            search.marketOrders.fund(
                    price,
                    order -> given == null && !market.isVersion7()
                            ? !search.leftOut.contains(order)
                            : search.marketOrders.pays(order, price));
        }
        finishPart(instrument, price, market.isFirm() ? market.budget.slicesOfUncross() : 0, isNew, isSpent);
        return given == null ? search.auction.rule() : ReferenceAuction.Rule.GIVEN;
    }

    private void finishPart(
            ReferenceInstrument instrument, Long price, long slices, boolean isNew, BooleanSupplier isSpent) {
        allocate(instrument, price, slices, isNew, isSpent);
        market.makers.cancelTriggered(
                instrument.uncross == null ? RareCase.MMP_BY_UNCROSS : RareCase.MMP_BY_PART_OF_UNCROSS);
        if (instrument.uncross == null) {
            leaveAuction(instrument);
        }
    }

    private void leaveAuction(ReferenceInstrument instrument) {
        for (ReferenceOrder order : those(instrument.live, ReferenceOrder::isForOneAuction)) {
            if (order.open > 0 && order.standing != Standing.AWAITING_AUCTION) {
                leaveAuction(order);
            }
        }
    }

    /** The price is null if nothing can trade. Before version 6, only a new uncross trades slices. */
    private void allocate(
            ReferenceInstrument instrument, Long price, long slices, boolean isNew, BooleanSupplier isSpent) {
        instrument.touch();
        long wholeFrom = market.trading.refreshes + slices;
        long trades = 0;
        BigInteger volume = BigInteger.ZERO;
        boolean isComplete = true;
        while (market.isFirm() ? instrument.firstOrdersCross() : instrument.tradesAt(price)) {
            if (isSpent.getAsBoolean()) {
                isComplete = false;
                break;
            }
            if (price != null && instrument.tradesAt(price)) {
                boolean bySlices = market.isFirm()
                        ? market.trading.refreshes < wholeFrom
                        : isNew && trades < market.terms.maxFillsPerCommand();
                market.noteIf(bySlices && !isNew, RareCase.SLICES_IN_LATER_PART);
                long quantity = meet(instrument, price, bySlices);
                volume = volume.add(BigInteger.valueOf(quantity));
                trades += Long.signum(quantity);
            } else if (!market.noteIf(
                    removesOne(instrument),
                    price == null ? RareCase.REMOVED_WITHOUT_PRICE : RareCase.REMOVED_AFTER_LAST_TRADE)) {
                break;
            }
            market.budget.fills++;
        }
        if (market.noteIf(!isComplete || !applyWaiting(instrument, isSpent), RareCase.UNCROSS_WAITS)) {
            instrument.uncross = new Rest(price, Math.max(0, wholeFrom - market.trading.refreshes), null, null);
        }
        if (instrument.uncross == null || trades > 0) {
            market.events.add(new Event.Uncrossed(instrument.id, price, ReferenceAuction.said(volume), trades));
        }
    }

    /** Returns false if the budget ends first. */
    private boolean applyWaiting(ReferenceInstrument instrument, BooleanSupplier isSpent) {
        while (!market.waits.in(instrument).isEmpty() && !isSpent.getAsBoolean()) {
            market.note(RareCase.WAITING_CHANGE_APPLIED);
            market.waits.apply(market.waits.in(instrument).get(0));
        }
        return market.waits.in(instrument).isEmpty();
    }

    /** Checks the first buy and the first sell before their fill, and returns whether one of them has ended. */
    private boolean removesOne(ReferenceInstrument instrument) {
        ReferenceOrder buy = instrument.ranked(true).get(0);
        ReferenceOrder sell = instrument.ranked(false).get(0);
        return market.links.keepApart(sell, buy)
                || market.reduceOnly.ends(buy, RareCase.FOLLOWS_IN_AUCTION)
                || market.reduceOnly.ends(sell, RareCase.FOLLOWS_IN_AUCTION);
    }

    /** Returns what the first buy and the first sell have traded. */
    private long meet(ReferenceInstrument instrument, long price, boolean bySlices) {
        if (removesOne(instrument)) {
            return 0;
        }
        ReferenceOrder buy = instrument.ranked(true).get(0);
        ReferenceOrder sell = instrument.ranked(false).get(0);
        long quantity = bySlices ? Math.min(buy.displayed(), sell.displayed()) : Math.min(buy.open, sell.open);
        if (market.funds.cancelIfUnfunded(buy, price, quantity)
                || market.funds.cancelIfUnfunded(sell, price, quantity)) {
            return 0;
        }
        market.noteIf(
                buy != instrument.inAuction(true).get(0)
                        || sell != instrument.inAuction(false).get(0),
                RareCase.LIMIT_RANKS_BEFORE_MARKET_ORDER);
        market.trading.trade(buy, sell, price, quantity, AggressorSide.NONE);
        return quantity;
    }

    void askIndicative(Request.AskIndicative request) {
        ReferenceInstrument instrument = ReferenceChecks.instrument(market, request.instrumentId());
        ReferenceAuction auction = new ReferenceSearch(market, instrument).auction;
        market.events.add(new Event.Indicative(
                instrument.id,
                auction.price(),
                ReferenceAuction.said(auction.volume()),
                ReferenceAuction.said(auction.surplus())));
    }

    void publishIndicatives(long firings) {
        List<ReferenceInstrument> turns = new ArrayList<>(market.instruments.values());
        int greatestId = turns.isEmpty() ? 1 : turns.get(turns.size() - 1).id;
        long firstId = turns.isEmpty() || market.listings.retired.isEmpty()
                ? firings % greatestId + 1
                : turns.get((int) (firings % turns.size())).id;
        turns.sort(Comparator.comparing(instrument -> instrument.id < firstId));
        long cost = 0;
        for (ReferenceInstrument instrument : turns) {
            if (instrument.isCall() && instrument.touched && cost < market.terms.maxWorkPerStep()) {
                ReferenceSearch search = new ReferenceSearch(market, instrument);
                cost += 1 + search.work();
                publishIndicative(instrument, search.auction);
            }
        }
    }

    private void publishIndicative(ReferenceInstrument instrument, ReferenceAuction auction) {
        instrument.touched = false;
        if (!instrument.published.saysTheSameAs(auction)) {
            instrument.published = auction;
            market.events.add(new Event.IndicativeChanged(
                    instrument.id,
                    auction.price(),
                    ReferenceAuction.said(auction.volume()),
                    ReferenceAuction.said(auction.surplus())));
        }
    }
}
