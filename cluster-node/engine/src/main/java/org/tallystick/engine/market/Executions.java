package org.tallystick.engine.market;

import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.OrderBook;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.risk.OrderCandidate;

/** Carries out fills: continuous matching within the work budget. An {@link Allocation} makes those of an auction. */
final class Executions {
    private final LiveOrders live;
    private final Orders orders;
    private final OrderTerms terms;
    private final Cancellations cancellations;
    private final LinkedOrders links;
    private final SelfTrades selfTrades;
    private final FillForecast forecast;
    private final MarketEvents events;
    private final PreTradeChecks checks;
    private final PostTradeEffects effects;
    private final PriceBands bands;
    private final MakerCancels makerCancels;
    private final WorkBudget budget;
    private long work;

    /** The most orders or levels that a forecast has visited for the present aggressor. */
    private long searched;

    Executions(
            LiveOrders live,
            Cancellations cancellations,
            SelfTrades selfTrades,
            PreTradeChecks checks,
            PostTradeEffects effects,
            Timetable timetable,
            WorkBudget budget,
            MarketEvents events) {
        this.budget = budget;
        bands = new PriceBands(live, checks, timetable, events);
        makerCancels = new MakerCancels(live, cancellations, budget, events);
        this.checks = checks;
        this.effects = effects;
        this.live = live;
        this.orders = live.orders();
        this.terms = orders.terms();
        this.cancellations = cancellations;
        this.links = cancellations.links();
        this.selfTrades = selfTrades;
        this.events = events;
        forecast = new FillForecast(live, selfTrades, links);
    }

    PriceBands bands() {
        return bands;
    }

    MakerCancels makerCancels() {
        return makerCancels;
    }

    /** Rises with every order that is met or moved; only differences mean anything. */
    long work() {
        return work;
    }

    /** Lets the reduce-only orders follow their positions, as part of that work. */
    void followPositions() {
        work += links.followPositions();
    }

    /** The exchange moves an order that has left its place: says why, and places it. A check may cancel it instead. */
    void move(Instrument instrument, int order, Standing standing, RestateReason reason) {
        move(instrument, order, standing, orders.price(order), reason);
    }

    /** Executes a triggered order that has left its queue. */
    void activate(Instrument instrument, int order) {
        move(instrument, order, Standing.ACTIVE, bands.triggeredLimit(instrument, order), RestateReason.ACTIVATED);
    }

    /** The same to another price. An order that is cancelled instead shows the price that it had. */
    void move(Instrument instrument, int order, Standing standing, long price, RestateReason reason) {
        work++;
        long open = orders.leavesQty(order);
        if (standing == Standing.ACTIVE || standing == Standing.IN_AUCTION) {
            OrderCandidate.Way way =
                    reason == RestateReason.REPEGGED ? OrderCandidate.Way.REPEGGED : OrderCandidate.Way.ACTIVATED;
            CancelReason refused = checks.move(way, order, standing, price, open);
            if (refused != null) {
                refuse(instrument, order, refused);
                return;
            }
            checks.reprice(order);
        } else {
            orders.reprice(order, price, open);
        }
        restate(instrument, order, standing, open, reason);
        place(instrument, order);
        instrument.touched();
    }

    void restate(Instrument instrument, int order, Standing standing, long previousOpen, RestateReason reason) {
        terms.standing(order, standing);
        live.limits().changed(order, previousOpen);
        events.orderRestated(order, previousOpen, reason);
        live.recount(instrument, order);
    }

    /** Lets an admitted order without a place trade, rest or wait, as its standing and the phase say. */
    void place(Instrument instrument, int order) {
        if (terms.standing(order) != Standing.ACTIVE) {
            live.rest(instrument, order);
        } else if (links.followPosition(order) && !execute(instrument, order)) {
            live.retire(order);
        }
        finish(instrument);
    }

    /** Lets a new order without terms trade and rest. It is admitted only if it rests. */
    void enter(Instrument instrument, int order) {
        if (execute(instrument, order)) {
            live.admit(order);
        } else {
            live.discard(order);
        }
        finish(instrument);
    }

    /** What follows once an incoming order has rested or ended. */
    private void finish(Instrument instrument) {
        if (instrument.protection() != null) {
            bands.endAggressor(instrument);
        }
        makerCancels.run();
    }

    /** Lets an active order trade and rest; false where it has ended, and its record is the caller's to free. */
    private boolean execute(Instrument instrument, int order) {
        OrderBook book = instrument.book();
        long price = orders.price(order);
        boolean justRests = !orders.isImmediate(order) && !book.isMarketable(orders.isBuy(order), price);
        boolean rests = justRests || instrument.phase() != TradingPhase.CONTINUOUS || aggress(instrument, order);
        if (rests) {
            live.rest(instrument, order);
        }
        return rests;
    }

    /** Whether something is left that may rest. */
    private boolean aggress(Instrument instrument, int taker) {
        if (live.isOverdue(taker)) {
            cancellations.endExpired(taker);
            return false;
        }
        boolean buy = orders.isBuy(taker);
        long price = orders.price(taker);
        long limit = price != Instrument.NO_PRICE ? price : buy ? Long.MAX_VALUE : -Long.MAX_VALUE;
        int accountId = orders.accountId(taker);
        long workBefore = work;
        long seqBefore = events.eventSeq();
        boolean isWhole = isAllOrNothing(taker);
        long mostFills = isWhole ? budget.wholeFillLimit(accountId) : budget.fillLimit(accountId);
        long mostUnits = isWhole ? Long.MAX_VALUE : budget.unitLimit(accountId);
        long slices = instrument.special() == null ? 0 : budget.sliceLimit(accountId, mostFills);
        long furthest = limit;
        CancelReason ended = null;
        boolean hasCleared = false;
        if (instrument.protection() != null) {
            ended = clearBand(instrument, taker, limit, mostFills, mostUnits);
            hasCleared = work != workBefore;
            mostFills -= work - workBefore;
            mostUnits -= WorkBudget.units(events.eventSeq() - seqBefore, work - workBefore);
            furthest = bands.furthestPrice(instrument, taker, limit);
            bands.beginAggressor(instrument, buy);
        }
        if (ended != null) {
            searched = 0;
        } else if (isWhole) {
            ended = matchWhole(instrument, taker, furthest, limit, mostFills, slices);
        } else if (furthest != Instrument.NO_PRICE) {
            ended = match(instrument, taker, furthest, mostFills, mostUnits, slices);
        }
        budget.onMatched(accountId, work - workBefore, events.eventSeq() - seqBefore, isWhole ? searched : 0);
        if (orders.leavesQty(taker) == 0) {
            return false;
        }
        if (ended == CancelReason.FILL_LIMIT && !isWhole && defer(instrument, taker)) {
            return true;
        }
        if (furthest != limit && ended == null && instrument.book().isMarketable(buy, limit)) {
            ended = bands.stop(instrument, taker, budget.isInTurn());
        } else if (ended == null && orders.isImmediate(taker)) {
            ended = OrderRules.hasLimit(orders.ordType(taker))
                    ? CancelReason.IOC_REMAINDER
                    : bands.onMarketRemainder(instrument, taker);
        } else if (ended == null && hasCleared) {
            bands.keepBeyondBand(instrument, taker);
        }
        if (ended != null) {
            cancellations.end(taker, ended);
        }
        return ended == null;
    }

    boolean isAllOrNothing(int order) {
        return orders.timeInForce(order) == TimeInForce.FOK || terms.has(order, Term.MIN_QTY);
    }

    /** Cancels the orders beyond a band that would keep an aggressor from those behind. Returns why that stopped early, or null. */
    private CancelReason clearBand(Instrument instrument, int taker, long limit, long mostOrders, long mostUnits) {
        long seqBefore = events.eventSeq();
        for (long met = 0; bands.isBlocked(instrument, taker, limit); met++) {
            if (met == mostOrders || WorkBudget.units(events.eventSeq() - seqBefore, met) >= mostUnits) {
                return CancelReason.FILL_LIMIT;
            }
            work++;
            int maker = instrument.book().side(!orders.isBuy(taker)).firstOrder();
            if (links.keepApart(maker, taker) || expireIfOverdue(maker)) {
                continue;
            }
            if (bands.keep(instrument, maker)) {
                live.rest(instrument, maker);
                instrument.touched();
            } else {
                links.withdrawKeepingStop(maker, CancelReason.PRICE_BAND);
            }
        }
        return null;
    }

    private CancelReason matchWhole(
            Instrument instrument, int taker, long furthest, long limit, long mostFills, long slices) {
        CancelReason ended = whyNotFillable(instrument.book(), taker, furthest, limit, mostFills, slices);
        if (ended != null) {
            return ended;
        }
        searched = 0;
        return match(instrument, taker, furthest, mostFills, Long.MAX_VALUE, slices);
    }

    /** Lets the remainder of a peg, or of a triggered order, wait outside the book. False for any other order. */
    private boolean defer(Instrument instrument, int taker) {
        boolean isPeg = orders.ordType(taker) == OrdType.PEGGED;
        if (!budget.isInForce() || !isPeg && !budget.isInTurn()) {
            return false;
        }
        // The funds check gives a market order a limit, and must do so again.
        long price = isPeg || !OrderRules.hasLimit(orders.ordType(taker)) ? Instrument.NO_PRICE : orders.price(taker);
        orders.reprice(taker, price, orders.leavesQty(taker));
        restate(
                instrument,
                taker,
                isPeg ? Standing.PARKED : Standing.ELECTED,
                orders.leavesQty(taker),
                RestateReason.DEFERRED);
        return true;
    }

    private CancelReason whyNotFillable(
            OrderBook book, int taker, long furthest, long limit, long mostFills, long slices) {
        long mostLevels = budget.isInForce() ? mostFills : Long.MAX_VALUE;
        CancelReason reason = forecast.whyNotFillable(book, taker, furthest, mostFills, mostLevels, slices);
        searched = forecast.visited();
        if (reason == null || furthest == limit) {
            return reason;
        }
        boolean isForBand = forecast.whyNotFillable(book, taker, limit, mostFills, mostLevels, slices) == null;
        searched = Math.max(searched, forecast.visited());
        return isForBand ? CancelReason.PRICE_BAND : reason;
    }

    /** Answers why the rest of the taker ends although more could trade, or null. */
    private CancelReason match(
            Instrument instrument, int taker, long limit, long mostFills, long mostUnits, long slices) {
        long seqBefore = events.eventSeq();
        long slicesLeft = slices;
        boolean buy = orders.isBuy(taker);
        OrderBook book = instrument.book();
        BookSide opposite = book.side(!buy);
        for (long fills = 0; orders.leavesQty(taker) > 0 && opposite.isReachedBy(limit); fills++) {
            boolean isSpent = WorkBudget.units(events.eventSeq() - seqBefore, fills) >= mostUnits;
            // A liquidation that stopped would deleverage traders, so it takes icebergs whole instead.
            if (fills == mostFills || isSpent && orders.accountId(taker) != Contract.HOUSE) {
                return CancelReason.FILL_LIMIT;
            }
            work++;
            int maker = book.levels().head(opposite.best());
            if (areOrdinary(taker, maker)) {
                fillOrdinary(instrument, taker, maker, opposite.bestPrice(), buy);
                continue;
            }
            if (orders.hasTerms(maker) && dropsOut(maker, taker)) {
                continue;
            }
            boolean isSelfTrade = selfTrades.haveOneOwner(taker, maker);
            if (isSelfTrade && selfTrades.modeOf(taker) != SelfTradePrevention.NONE) {
                if (preventSelfTrade(book, taker, maker)) {
                    return CancelReason.SELF_TRADE;
                }
                continue;
            }
            long price = opposite.bestPrice();
            long offered = isSpent || slicesLeft <= 0 ? orders.leavesQty(maker) : terms.displayedQty(maker);
            long quantity = Math.min(orders.leavesQty(taker), offered);
            fillResting(instrument, maker, quantity);
            orders.fill(taker, quantity);
            AggressorSide aggressor = buy ? AggressorSide.BUY : AggressorSide.SELL;
            effects.trade(
                    instrument, price, quantity, buy ? taker : maker, buy ? maker : taker, aggressor, isSelfTrade);
            slicesLeft -= afterFill(book, maker);
        }
        return null;
    }

    /** Ends a resting order that must not trade with the taker. An expiry would also cancel its partner, so the taker's partner never expires here. */
    private boolean dropsOut(int maker, int taker) {
        return live.isOverdue(maker) && links.partner(maker) != taker && expireIfOverdue(maker)
                || links.keepApart(maker, taker)
                || !links.followPosition(maker);
    }

    boolean expireIfOverdue(int order) {
        boolean isOverdue = live.isOverdue(order);
        if (isOverdue) {
            cancellations.expire(order);
        }
        return isOverdue;
    }

    /** Whether two orders just trade: neither has terms, and they have two owners. */
    private boolean areOrdinary(int taker, int maker) {
        return !orders.hasTerms(taker) && !orders.hasTerms(maker) && !selfTrades.haveOneAccount(taker, maker);
    }

    private void fillOrdinary(Instrument instrument, int taker, int maker, long price, boolean buy) {
        long open = orders.leavesQty(maker);
        long quantity = Math.min(orders.leavesQty(taker), open);
        if (quantity == open) {
            live.leaveBook(instrument, maker);
        } else {
            instrument.book().levels().subtract(orders.level(maker), quantity);
        }
        orders.fill(maker, quantity);
        orders.fill(taker, quantity);
        AggressorSide aggressor = buy ? AggressorSide.BUY : AggressorSide.SELL;
        effects.trade(instrument, price, quantity, buy ? taker : maker, buy ? maker : taker, aggressor, false);
        if (quantity == open) {
            live.retire(maker);
        }
    }

    /** Answers whether the taker ends. */
    private boolean preventSelfTrade(OrderBook book, int taker, int maker) {
        SelfTradePrevention mode = selfTrades.modeOf(taker);
        if (mode != SelfTradePrevention.DECREMENT) {
            if (mode != SelfTradePrevention.CANCEL_AGGRESSOR) {
                cancellations.withdraw(maker, CancelReason.SELF_TRADE);
            }
            return mode != SelfTradePrevention.CANCEL_RESTING;
        }
        long quantity = Math.min(orders.leavesQty(taker), orders.leavesQty(maker));
        if (quantity == orders.leavesQty(maker)) {
            cancellations.withdraw(maker, CancelReason.SELF_TRADE);
        } else {
            book.reduce(maker, quantity);
            decremented(maker, quantity);
        }
        if (quantity == orders.leavesQty(taker)) {
            return true;
        }
        orders.lowerLeaves(taker, quantity);
        decremented(taker, quantity);
        return false;
    }

    /** The event has terms, so the order has them from now on: readers of the events see the same market. */
    private void decremented(int order, long quantity) {
        terms.open(order);
        live.limits().changed(order, orders.leavesQty(order) + quantity);
        events.orderRestated(order, orders.leavesQty(order) + quantity, RestateReason.DECREMENTED);
        live.recount(live.instruments().of(order), order);
    }

    /** Cancels an order that has failed a check, unless it is a stop that waits at a band instead. */
    void refuse(Instrument instrument, int order, CancelReason reason) {
        if (bands.keepUnfunded(instrument, order, reason)) {
            instrument.touched();
        } else {
            cancellations.withdraw(order, reason);
        }
    }

    void fillResting(Instrument instrument, int order, long quantity) {
        if (terms.has(order, Term.DISPLAY_QTY)) {
            terms.set(order, Term.DISPLAYED_QTY, Math.max(0, terms.displayedQty(order) - quantity));
        }
        if (quantity == orders.leavesQty(order)) {
            live.leave(instrument, order);
        } else {
            instrument.book().levels().subtract(orders.level(order), quantity);
        }
        orders.fill(order, quantity);
    }

    /** A resting order ends, or shows its next slice, or stays as it is. Returns the number of new slices, 0 or 1. */
    int afterFill(OrderBook book, int order) {
        if (orders.leavesQty(order) == 0) {
            live.retire(order);
        } else if (terms.displayedQty(order) == 0) {
            book.remove(order);
            book.rest(order);
            terms.standing(order, Standing.ACTIVE);
            events.orderRestated(order, orders.leavesQty(order), RestateReason.REFRESHED);
            return 1;
        }
        return 0;
    }
}
