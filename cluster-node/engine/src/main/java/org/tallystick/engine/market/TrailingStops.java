package org.tallystick.engine.market;

import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.book.EntryList;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.SpecialTerms;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.request.NewOrder;

/** Moves the stop prices of trailing stops behind the best trade price. */
final class TrailingStops {
    static final long BASIS_POINTS = 10_000;

    /** Marks a leg that its entry has just activated. The number of no search is negative. */
    private static final long FRESH = -1;

    /** Marks a stop that had no budget to follow a trade. It keeps that trade's price where a search keeps a quantity. */
    private static final long DEFERRED = -2;

    private final LiveOrders live;
    private final Orders orders;
    private final OrderTerms terms;
    private final Executions executions;
    private final WorkBudget budget;

    TrailingStops(LiveOrders live, Executions executions, WorkBudget budget) {
        this.budget = budget;
        this.live = live;
        this.orders = live.orders();
        this.terms = orders.terms();
        this.executions = executions;
    }

    /** The stop price with which a new order starts, or {@link Instrument#NO_PRICE}. */
    static long firstStop(Instrument instrument, NewOrder request) {
        SpecialTerms of = request.terms;
        long stated = of.get(Term.STOP_PRICE);
        boolean buy = request.side == Side.BUY;
        return instrument.lastPrice() == Instrument.NO_PRICE
                ? stated
                : tighter(
                        buy,
                        stated,
                        behind(
                                instrument,
                                buy,
                                instrument.lastPriceOnTick(),
                                of.get(Term.TRAIL_OFFSET),
                                of.get(Term.TRAIL_UNIT)));
    }

    /** Gives a held leg its stop price at the entry's first fill, which is the last trade. */
    static void start(Instrument instrument, Orders orders, int leg) {
        OrderTerms terms = orders.terms();
        boolean buy = orders.isBuy(leg);
        long offset = terms.get(leg, Term.TRAIL_OFFSET);
        long behind = behind(instrument, buy, instrument.lastPrice(), offset, terms.get(leg, Term.TRAIL_UNIT));
        long stop = tighter(buy, terms.get(leg, Term.STOP_PRICE), behind);
        terms.set(leg, Term.STOP_PRICE, stop == Instrument.NO_PRICE ? instrument.furthestPrice(buy) : stop);
        terms.mark(leg, FRESH);
        instrument.special().trailAnew();
    }

    /** Lets the stops see the trades since the last call; answers whether one has moved. */
    boolean trail(Instrument instrument) {
        SpecialOrders special = instrument.special();
        long high = special.high;
        long low = special.low;
        special.high = Long.MIN_VALUE;
        special.low = Long.MAX_VALUE;
        if (high <= special.trailedHigh && low >= special.trailedLow && !special.hasDeferredTrails) {
            return false;
        }
        special.trailedHigh = Math.max(special.trailedHigh, high);
        special.trailedLow = Math.min(special.trailedLow, low);
        special.hasDeferredTrails = false;
        boolean hasMoved = false;
        EntryList stops = special.trailingStops;
        for (int order = stops.first(); order != Orders.NONE; order = stops.next(order)) {
            boolean buy = orders.isBuy(order);
            long stop = terms.get(order, Term.STOP_PRICE);
            long offset = terms.get(order, Term.TRAIL_OFFSET);
            long best = buy ? low : high;
            if (terms.isMarked(order, FRESH)) {
                // The range has trades from before the leg began.
                best = instrument.lastPrice();
                terms.mark(order, 0);
                special.trailAnew();
            } else if (terms.isMarked(order, DEFERRED)) {
                best = buy ? Math.min(best, deferredPrice(terms, order)) : Math.max(best, deferredPrice(terms, order));
                terms.mark(order, 0);
            } else if (high < low) {
                continue;
            }
            long next = tighter(buy, stop, behind(instrument, buy, best, offset, terms.get(order, Term.TRAIL_UNIT)));
            if (next != stop && terms.standing(order) == Standing.SLEEPING) {
                hasMoved |= move(instrument, order, next, best);
            }
        }
        return hasMoved;
    }

    /** False where it must wait. While day orders expire, it could pass their walk. */
    private boolean move(Instrument instrument, int order, long stop, long best) {
        int participantId = live.participantOf(order);
        if (!budget.mayMove(participantId) || budget.isInForce() && instrument.isExpiring()) {
            defer(instrument, terms, order, best);
            return false;
        }
        live.leave(instrument, order);
        terms.set(order, Term.STOP_PRICE, stop);
        budget.beginTurn(participantId);
        executions.move(instrument, order, Standing.SLEEPING, RestateReason.TRAILED);
        budget.endTurn();
        return true;
    }

    static void defer(Instrument instrument, OrderTerms terms, int order, long best) {
        terms.taken(order, DEFERRED, best);
        instrument.special().hasDeferredTrails = true;
    }

    /** The price of the trade that an order has yet to follow, or {@link Instrument#NO_PRICE}. */
    static long deferredPrice(OrderTerms terms, int order) {
        return terms.isMarked(order, DEFERRED) ? terms.taken(order, DEFERRED) : Instrument.NO_PRICE;
    }

    /** A replace has given an order a new stop price, which follows only later trades. */
    static void onNewStop(Instrument instrument, OrderTerms terms, int order) {
        if (terms.isMarked(order, DEFERRED)) {
            terms.mark(order, 0);
        }
        instrument.special().trailAnew();
    }

    private static long behind(Instrument instrument, boolean buy, long price, long offset, long unit) {
        long ticks = instrument.ticks(price);
        long distance = offset;
        if (unit == TrailUnit.BASIS_POINTS.value()) {
            long size = Math.abs(ticks);
            distance = size / BASIS_POINTS * offset + (size % BASIS_POINTS * offset + BASIS_POINTS - 1) / BASIS_POINTS;
        }
        return instrument.priceAt(ticks, buy ? distance : -distance);
    }

    private static long tighter(boolean buy, long stop, long other) {
        if (stop == Instrument.NO_PRICE || other == Instrument.NO_PRICE) {
            return stop == Instrument.NO_PRICE ? other : stop;
        }
        return buy ? Math.min(stop, other) : Math.max(stop, other);
    }
}
