package org.tallystick.engine.market;

import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.OrderBook;
import org.tallystick.engine.index.DueHeap;
import org.tallystick.engine.index.IdSet;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.ContractRules;
import org.tallystick.engine.ledger.Funding;
import org.tallystick.engine.ledger.Liquidations;
import org.tallystick.engine.ledger.PriceGuard;
import org.tallystick.engine.ledger.Settlement;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Problem;

/**
 * The settlement cycles of derivatives: mark prices, funding and expiry. A method that can reject returns the problem,
 * or null on success.
 */
public final class SettlementCycles {
    private static final String PRICE = "price";

    /** The price guard takes a funding rate above this, with nine decimals, for a typing error, unless one step pays it. */
    private static final long HIGHEST_USUAL_RATE = 7_500_000;

    private static final long MOST_FUNDING_PARTS = 8;
    private static final Problem NO_PRICE = Problem.of(RejectReason.NO_REFERENCE_PRICE);
    private static final Problem WRONG_PHASE = Problem.of(RejectReason.NOT_ALLOWED_IN_PHASE);
    private static final Problem NO_PERPETUAL = new Problem(RejectReason.UNSUPPORTED, "instrumentId");

    private final LiveOrders live;
    private final Settlement settlement;
    private final Liquidations liquidations;
    private final LinkedOrders links;
    private final DistressedOrders distressed;
    private final LiquidationOrders liquidationOrders;
    private final ReferencePrices references;
    private final TradingPhases phases;
    private final Calendars calendars;
    private final Cascades cascades;
    private final MarketEvents events;
    private final IntArrayList due = new IntArrayList();
    private final IdSet dueById = new IdSet();
    private final WorkBudget budget;
    private final ExactNumber scratch = new ExactNumber();
    private long count;
    private long liquidatedAccounts;
    private long deleveragings;

    SettlementCycles(
            LiveOrders live,
            DistressedOrders distressed,
            FrequentRequests frequent,
            TradingPhases phases,
            Calendars calendars,
            Cascades cascades,
            PostTradeEffects effects,
            WorkBudget budget,
            MarketEvents events) {
        this.budget = budget;
        links = effects.links();
        this.live = live;
        this.distressed = distressed;
        this.phases = phases;
        this.calendars = calendars;
        this.cascades = cascades;
        this.events = events;
        settlement = new Settlement(live.ledger(), events, effects.recent(), live::reportSession);
        liquidations = new Liquidations(live.ledger(), events, live.clock(), live::reportSession);
        liquidationOrders = new LiquidationOrders(live, frequent, liquidations, budget);
        references = new ReferencePrices(live.ledger(), events);
    }

    ReferencePrices references() {
        return references;
    }

    /** Settlement cycles since the engine was created. Like {@link #liquidatedAccounts}, the count is not part of the state. */
    public long count() {
        return count;
    }

    public long liquidatedAccounts() {
        return liquidatedAccounts;
    }

    public long deleveragings() {
        return deleveragings;
    }

    /** Marks a derivative at a price, or at a computed one where that is absent. */
    public Problem mark(Instrument instrument, long price) {
        ClearedInstrument cleared = instrument.cleared();
        if (price == NewOrder.ABSENT) {
            return computeMark(instrument);
        }
        return cleared.hasMark() && barsCycles(instrument) ? WRONG_PHASE : give(instrument, OutsidePrice.MARK, price);
    }

    private static boolean barsCycles(Instrument instrument) {
        return instrument.isCall() && !instrument.cleared().keepsCover();
    }

    private Problem give(Instrument instrument, OutsidePrice kind, long price) {
        Problem problem = guard(instrument, kind, price);
        if (problem == null) {
            accept(instrument, kind, price);
        }
        return problem;
    }

    /** The one rejection that changes the state: a price that jumps may be true, so the last one is no longer trusted. */
    Problem guard(Instrument instrument, OutsidePrice kind, long price) {
        Problem problem = checkPrice(instrument, price);
        if (problem != null || kind == OutsidePrice.FINAL && !live.ledger().isFair()) {
            return problem;
        }
        ClearedInstrument cleared = instrument.cleared();
        long ticks = cleared.ticks(price);
        problem = checkJump(
                cleared, cleared.guard().anchor, kind == OutsidePrice.INDEX ? cleared.withBasis(ticks) : ticks);
        // Without an index, trading can carry the mark price far from the last price that was given.
        if (kind == OutsidePrice.FINAL
                && live.ledger().measuresGuards()
                && checkJump(cleared, cleared.prices().mark, ticks) == null) {
            return null;
        }
        if (problem != null) {
            cleared.holdPrice(kind, ticks);
            events.priceHeld(cleared);
        }
        return problem;
    }

    private static Problem checkJump(ClearedInstrument cleared, long fromTicks, long ticks) {
        long furthest = cleared.guard().furthest(fromTicks, ticks);
        return furthest == ticks ? null : new Problem(RejectReason.PRICE_JUMP, PRICE, cleared.price(furthest));
    }

    /** Applies a price near the one that the guard holds. */
    public Problem confirm(Instrument instrument, long price) {
        ClearedInstrument cleared = instrument.cleared();
        PriceGuard guard = cleared.guard();
        Problem problem = guard.isHolding() ? checkPrice(instrument, price) : Problem.of(RejectReason.NO_HELD_PRICE);
        if (problem == null) {
            problem = checkJump(cleared, guard.held, cleared.ticks(price));
        }
        if (problem == null) {
            accept(instrument, guard.heldKind, price);
        }
        return problem;
    }

    private void accept(Instrument instrument, OutsidePrice kind, long price) {
        ClearedInstrument cleared = instrument.cleared();
        long ticks = cleared.ticks(price);
        if (kind == OutsidePrice.FINAL) {
            expireAt(instrument, price);
            return;
        }
        long distance = references.distance(instrument, kind == OutsidePrice.INDEX);
        boolean wasMarkGiven = cleared.guard().isMarkGiven;
        cleared.guard().isMarkGiven = kind == OutsidePrice.MARK && live.ledger().keepsPricesLive();
        if (kind == OutsidePrice.MARK) {
            cleared.anchor(ticks);
            references.onAnchor(instrument, distance);
            runCycle(instrument, ticks, MarkKind.GIVEN);
        } else {
            cleared.index(ticks);
            events.indexSet(cleared);
            references.onAnchor(instrument, distance);
            long mark = !wasMarkGiven && isMarkedByIndex(instrument)
                    ? median(instrument)
                    : cleared.withinBand(cleared.prices().mark);
            if (mark != cleared.prices().mark) {
                runCycle(instrument, mark, MarkKind.INDEX);
            }
        }
    }

    /** Whether a mark price that nobody updates would count as a premium in scheduled funding. */
    private boolean needsLiveMark(ClearedInstrument cleared) {
        return live.ledger().keepsPricesLive()
                && cleared.isProtected()
                && cleared.settlementTerms().fundingIntervalMs() > 0;
    }

    private boolean isMarkedByIndex(Instrument instrument) {
        return needsLiveMark(instrument.cleared())
                && instrument.cleared().contract().terms().markIntervalMs() == ClearingTerms.ABSENT
                && instrument.phase() == TradingPhase.CONTINUOUS
                && !live.isBehind(instrument);
    }

    public Problem replaceTerms(Instrument instrument, MarginTerms terms) {
        ClearedInstrument cleared = instrument.cleared();
        Problem problem =
                ContractRules.checkDerivative(terms.applyTo(cleared.contract().terms()));
        if (problem != null) {
            return problem;
        }
        cleared.replaceTerms(terms);
        events.marginTermsSet(cleared);
        applyTerms(instrument);
        return null;
    }

    /** Brings margins and stresses up to date with a new contract. */
    void applyTerms(Instrument instrument) {
        ClearedInstrument cleared = instrument.cleared();
        if (cleared.hasMark()) {
            runCycle(instrument, cleared.withinBand(cleared.prices().mark), MarkKind.TERMS);
        }
    }

    /** The first step of the upgrade that brings cover. All derivatives take it before any order or balance changes. */
    void countStresses(Instrument instrument) {
        if (isMarked(instrument)) {
            Settlement.recount(instrument.cleared());
            distressed.countLosses(instrument);
            instrument
                    .sides()
                    .forEach(side -> side.forEachOrder(order -> links.positionChanged(
                            instrument.cleared(), live.orders().accountId(order))));
        }
    }

    /** The last step of that upgrade. */
    void restoreCover(Instrument instrument) {
        if (isMarked(instrument)) {
            long mark = instrument.cleared().prices().mark;
            instrument.cleared().anchor(mark);
            runCycle(instrument, mark, MarkKind.UPGRADE);
        }
    }

    private static boolean isMarked(Instrument instrument) {
        return instrument.isDerivative()
                && instrument.cleared().hasMark()
                && !instrument.cleared().prices().isExpired;
    }

    private Problem computeMark(Instrument instrument) {
        if (instrument.phase() != TradingPhase.CONTINUOUS) {
            return WRONG_PHASE;
        }
        if (!instrument.cleared().hasMark()) {
            return NO_PRICE;
        }
        if (live.isBehind(instrument)) {
            return Problem.of(RejectReason.WORK_PENDING);
        }
        runCycle(instrument, median(instrument), MarkKind.COMPUTED);
        return null;
    }

    private static Problem checkPrice(Instrument instrument, long price) {
        RejectReason reason = instrument.checkPrice(price);
        if (reason == RejectReason.PRICE_OFF_TICK) {
            return new Problem(reason, PRICE, instrument.definition().tickSize());
        }
        return reason == RejectReason.NONE ? null : new Problem(reason, PRICE);
    }

    private long median(Instrument instrument) {
        ClearedInstrument cleared = instrument.cleared();
        ClearedInstrument.Prices prices = cleared.prices();
        OrderBook book = instrument.book();
        long missing = needsLiveMark(cleared) ? cleared.guard().anchor : prices.mark;
        long bid = book.bids().isEmpty() ? missing : cleared.ticks(book.bids().bestPrice());
        long ask = book.asks().isEmpty() ? missing : cleared.ticks(book.asks().bestPrice());
        long last = prices.lastTrade == ClearedInstrument.NO_TICKS ? missing : prices.lastTrade;
        return cleared.withinBand(Math.max(Math.min(bid, ask), Math.min(Math.max(bid, ask), last)));
    }

    /** Scheduled funding first, then timed mark prices. */
    void takeDue(long nowNs) {
        if (budget.mayTakeDue()) {
            long begin = events.eventSeq();
            takeFundings(nowNs, begin);
            takeTimedMarks(nowNs, begin);
        }
    }

    private void takeFundings(long nowNs, long begin) {
        findDue(live.ledger().scheduledFundings(), nowNs);
        for (int i = 0; i < due.size(); i++) {
            Instrument instrument = live.instruments().get(due.getInt(i));
            Funding funding = instrument.cleared().funding();
            if (mustWait(instrument, begin)) {
                funding.enqueue();
            } else {
                long before = events.eventSeq();
                settlement.beginFunding(instrument.cleared(), NewOrder.ABSENT, funding.nextNs());
                finishCycle(instrument);
                budget.onDue(before);
            }
        }
    }

    private boolean mustWait(Instrument instrument, long begin) {
        return !budget.mayTakeDue()
                || !budget.isWithinStep(begin)
                || live.isMoneyHeld(instrument)
                || instrument.hasDueOrders();
    }

    private void takeTimedMarks(long nowNs, long begin) {
        findDue(live.ledger().timedMarks(), nowNs);
        for (int i = 0; i < due.size(); i++) {
            Instrument instrument = live.instruments().get(due.getInt(i));
            if (mustWait(instrument, begin)
                    || live.isBehind(instrument)
                    || instrument.phase() != TradingPhase.CONTINUOUS) {
                instrument.cleared().scheduleMark();
                continue;
            }
            long before = events.eventSeq();
            runCycle(instrument, median(instrument), MarkKind.TIMED);
            budget.onDue(before);
            // If the liquidation order has hit a price band, the orders must follow the new phase before a command sees
            // them.
            if (instrument.isCall()) {
                cascades.afterCommand();
            }
        }
    }

    /** By id. With a budget some may have to wait, so then those that have waited longest come first. */
    private void findDue(DueHeap schedule, long nowNs) {
        due.clear();
        while (schedule.isDue(nowNs)) {
            if (budget.isInForce()) {
                due.addInt(schedule.first());
            } else {
                dueById.add(schedule.first());
            }
            schedule.remove(schedule.first());
        }
        for (int id = dueById.next(0); id != 0; id = dueById.next(id)) {
            due.addInt(id);
        }
        dueById.clear();
    }

    public Problem index(Instrument instrument, long price) {
        ClearedInstrument cleared = instrument.cleared();
        if (!cleared.isPerpetual() && !cleared.keepsCover()) {
            return NO_PERPETUAL;
        }
        return cleared.hasMark() ? give(instrument, OutsidePrice.INDEX, price) : NO_PRICE;
    }

    /** Pays funding at a rate. An absent rate is derived from the mark and index prices. */
    public Problem fund(Instrument instrument, long rate) {
        ClearedInstrument cleared = instrument.cleared();
        if (!cleared.isPerpetual()) {
            return NO_PERPETUAL;
        }
        if (barsCycles(instrument)) {
            return WRONG_PHASE;
        }
        if (!cleared.hasMark() || rate == NewOrder.ABSENT && cleared.prices().index == ClearedInstrument.NO_TICKS) {
            return NO_PRICE;
        }
        boolean isGuarded = rate != NewOrder.ABSENT
                && cleared.guard().maxJump != NewOrder.ABSENT
                && live.ledger().isFair();
        long parts = 1;
        if (isGuarded) {
            long ofPart = cleared.funding().highestRate();
            long highest = live.ledger().measuresGuards()
                    ? Math.max(ofPart, Math.min(HIGHEST_USUAL_RATE, MOST_FUNDING_PARTS * ofPart))
                    : ofPart;
            if (Math.abs(rate) > highest) {
                return new Problem(RejectReason.PRICE_JUMP, "rate", Long.signum(rate) * highest);
            }
            parts = rate == 0 || !live.ledger().splitsFunding() ? 1 : (Math.abs(rate) - 1) / ofPart + 1;
        }
        // Version 6 pays in parts of a step, between which it liquidates.
        for (long left = rate; parts > 0; parts--) {
            long part = left / parts;
            settlement.beginFunding(cleared, part, NewOrder.ABSENT);
            finishCycle(instrument);
            left -= part;
        }
        return null;
    }

    private void runCycle(Instrument instrument, long ticks, MarkKind kind) {
        settlement.begin(instrument.cleared(), ticks, kind);
        finishCycle(instrument);
    }

    private void finishCycle(Instrument instrument) {
        ClearedInstrument cleared = instrument.cleared();
        settlement.settle(cleared);
        distressed.countLosses(instrument);
        liquidations.closeOut(cleared, distressed.closed, distressed.called);
        count++;
        liquidatedAccounts += distressed.cancelClosed(instrument, CancelReason.CLOSE_OUT);
        distressed.callForMargin(instrument);
        if (cleared.house().lots(scratch).signum() != 0) {
            closeTakenOverPosition(instrument);
        }
        if (cleared.keepsCover()) {
            liquidations.refund(cleared);
            links.followPositions();
            live.ledger().collectDebts();
            instrument.touched();
        }
    }

    private void closeTakenOverPosition(Instrument instrument) {
        ClearedInstrument cleared = instrument.cleared();
        long limitTicks = liquidations.houseLimit(cleared);
        if (instrument.phase() == TradingPhase.CONTINUOUS && !instrument.hasDueOrders()) {
            liquidationOrders.trade(instrument, limitTicks);
        }
        if (cleared.keepsCover()) {
            liquidations.deleverage(cleared, distressed.closed);
            deleveragings += distressed.cancelClosed(instrument, CancelReason.DELEVERAGED);
            liquidations.end(cleared);
        }
    }

    /** Settles a derivative at its final price, and closes it permanently. */
    public Problem expire(Instrument instrument, long price) {
        return give(instrument, OutsidePrice.FINAL, price);
    }

    /** The same for a price that has passed {@link #guard}. */
    void expireAt(Instrument instrument, long price) {
        ClearedInstrument cleared = instrument.cleared();
        distressed.cancelAll(instrument);
        settlement.begin(cleared, cleared.ticks(price), MarkKind.FINAL);
        settlement.settle(cleared);
        settlement.expire(cleared);
        if (live.ledger().isFair()) {
            cleared.holdPrice(OutsidePrice.NULL_VAL, ClearedInstrument.NO_TICKS);
        }
        count++;
        live.instruments().expired().add(instrument);
        close(instrument);
    }

    /** Closes an instrument without orders, so that no schedule opens it again. */
    void close(Instrument instrument) {
        phases.uncrosses().remove(instrument);
        if (instrument.calendar() != null) {
            calendars.follow(instrument, "");
        }
        if (instrument.phase() != TradingPhase.CLOSED) {
            phases.override(instrument, TradingPhase.CLOSED);
        }
    }
}
