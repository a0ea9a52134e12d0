package org.tallystick.engine.market;

import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.OrderBook;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.index.ReduceOnlyOrders;

/** Walks the book as an aggressor would and changes nothing: for fill-or-kill and for a minimum quantity. */
final class FillForecast {
    private final LiveOrders live;
    private final Orders orders;
    private final OrderTerms terms;
    private final SelfTrades selfTrades;
    private final LinkedOrders links;
    private final ReduceOnlyOrders reduceOnly;

    /** The icebergs of a level whose first slice was used up. */
    private final IntArrayList icebergs = new IntArrayList();

    private long search;
    private long open;
    private long missing;
    private long fillsLeft;
    private long slicesLeft;
    private long visited;

    FillForecast(LiveOrders live, SelfTrades selfTrades, LinkedOrders links) {
        this.live = live;
        this.reduceOnly = live.reduceOnly();
        this.orders = live.orders();
        this.terms = orders.terms();
        this.selfTrades = selfTrades;
        this.links = links;
    }

    /** Null where enough would trade; else why the order is cancelled whole. */
    CancelReason whyNotFillable(OrderBook book, int taker, long limit, long maxFills, long maxLevels, long slices) {
        boolean isWhole = orders.timeInForce(taker) == TimeInForce.FOK;
        BookSide side = book.side(!orders.isBuy(taker));
        search++;
        fillsLeft = maxFills;
        slicesLeft = slices;
        open = orders.leavesQty(taker);
        missing = isWhole ? open : Math.min(open, terms.get(taker, Term.MIN_QTY));
        visited = 0;
        boolean holdsEnough = limit != Instrument.NO_PRICE && holds(book, side, limit, maxLevels);
        int level = holdsEnough ? side.best() : Levels.NONE;
        for (; goesOn() && level != Levels.NONE && side.isWithin(limit, side.price(level)); level = side.worse(level)) {
            icebergs.clear();
            for (int maker = book.levels().head(level); goesOn() && maker != Orders.NONE; maker = orders.next(maker)) {
                if (left(maker) > 0) {
                    meet(taker, maker);
                }
            }
            meetSlices(taker);
        }
        if (holdsEnough) {
            visited = maxFills - Math.max(0, fillsLeft);
        }
        if (fillsLeft < 0) {
            return CancelReason.FILL_LIMIT;
        }
        return missing <= 0 ? null : isWhole ? CancelReason.FOK_NOT_FILLABLE : CancelReason.MIN_QTY_NOT_FILLABLE;
    }

    /** The orders that the last forecast has met, or the levels that it has added up if they held too little. */
    long visited() {
        return visited;
    }

    private boolean holds(OrderBook book, BookSide side, long limit, long maxLevels) {
        long needed = missing;
        int level = side.best();
        for (;
                needed > 0 && level != Levels.NONE && side.isWithin(limit, side.price(level));
                level = side.worse(level)) {
            if (visited == maxLevels) {
                fillsLeft = -1;
                return false;
            }
            visited++;
            needed -= book.levels().quantity(level);
        }
        return needed <= 0;
    }

    private boolean goesOn() {
        return missing > 0 && open > 0 && fillsLeft >= 0;
    }

    /** What would be open of a resting order by now. */
    private long left(int order) {
        return orders.leavesQty(order) - terms.taken(order, search);
    }

    private void meet(int taker, int maker) {
        fillsLeft--;
        if (live.isOverdue(maker)) {
            takeOffPartner(maker, Long.MAX_VALUE);
            return;
        }
        if (!followsPosition(maker)) {
            return;
        }
        SelfTradePrevention mode =
                selfTrades.haveOneOwner(taker, maker) ? selfTrades.modeOf(taker) : SelfTradePrevention.NONE;
        switch (mode) {
            case NONE -> {
                if (fill(taker, maker, terms.displayedQty(maker))) {
                    icebergs.addInt(maker);
                }
            }
            case CANCEL_RESTING -> takeOffPartner(maker, Long.MAX_VALUE);
            case DECREMENT -> {
                open -= Math.min(open, left(maker));
                takeOffPartner(maker, Long.MAX_VALUE);
            }
            default -> open = 0;
        }
    }

    /** Shrinks a reduce-only order to what would be left of its position; false where that ends it. */
    private boolean followsPosition(int maker) {
        if (!reduceOnly.includes(maker)) {
            return true;
        }
        long most = links.reducible(maker, reduceOnly.foresee(maker, search, 0));
        takeOff(maker, Math.max(0, left(maker) - most));
        if (most == 0) {
            takeOffPartner(maker, Long.MAX_VALUE);
        }
        return most > 0;
    }

    /** Answers whether something is left of the resting order. */
    private boolean fill(int taker, int maker, long slice) {
        long quantity = Math.min(open, slicesLeft > 0 ? Math.min(slice, left(maker)) : left(maker));
        open -= quantity;
        missing -= quantity;
        reduceOnly.foresee(maker, search, quantity);
        reduceOnly.foresee(taker, search, -quantity);
        if (!orders.hasTerms(maker)) {
            return false;
        }
        takeOff(maker, quantity);
        takeOffPartner(maker, links.reduces(maker) ? quantity : Long.MAX_VALUE);
        slicesLeft -= left(maker) > 0 ? 1 : 0;
        return left(maker) > 0;
    }

    private void takeOffPartner(int maker, long quantity) {
        int partner = links.partner(maker);
        if (partner != Orders.NONE && terms.standing(partner) == Standing.ACTIVE) {
            takeOff(partner, quantity);
        }
    }

    private void takeOff(int order, long quantity) {
        terms.taken(order, search, terms.taken(order, search) + Math.min(quantity, left(order)));
    }

    /** The icebergs take turns, a slice each. */
    private void meetSlices(int taker) {
        for (int count = icebergs.size(); count > 0 && goesOn(); ) {
            int kept = 0;
            for (int i = 0; i < count && goesOn(); i++) {
                int maker = icebergs.getInt(i);
                if (left(maker) > 0) {
                    fillsLeft--;
                    if (followsPosition(maker) && fill(taker, maker, terms.get(maker, Term.DISPLAY_QTY))) {
                        icebergs.setInt(kept++, maker);
                    }
                }
            }
            count = kept;
        }
    }
}
