package org.tallystick.engine.market;

import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.ledger.CountedOrders;
import org.tallystick.engine.request.NewOrder;

/** Decides which orders survive a new tick size, and rounds the prices of stops to it. */
final class TickChange {
    private final LiveOrders live;
    private final Orders orders;
    private final OrderTerms terms;
    private final Instrument instrument;
    private final long oldTick;
    private final long tick;

    /** The instrument still has its old tick, which may be the same. */
    TickChange(LiveOrders live, Instrument instrument, long tick) {
        this.live = live;
        this.instrument = instrument;
        this.tick = tick;
        orders = live.orders();
        terms = orders.terms();
        oldTick = instrument.definition().tickSize();
    }

    boolean keeps(int order) {
        if (tick == oldTick || isRounded(order)) {
            return true;
        }
        // A peg's offset is counted in ticks, and would change its meaning.
        return orders.ordType(order) != OrdType.PEGGED
                && !trailsByTicks(order)
                && isOnTick(orders.price(order))
                && (isOnTick(terms.get(order, Term.STOP_PRICE)) || live.ledger().keepsStops());
    }

    /** Orders outside the book that hold no money for a limit, if a price on the tick honours that limit. */
    private boolean isRounded(int order) {
        Standing standing = terms.standing(order);
        long limit = orders.price(order);
        return live.ledger().keepsStops()
                && (!CountedOrders.counts(standing) || standing == Standing.IN_AUCTION)
                && (orders.isBuy(order) ? round(limit, false) <= limit : round(limit, true) >= limit);
    }

    private boolean trailsByTicks(int order) {
        return orders.ordType(order) == OrdType.TRAILING_STOP
                && terms.get(order, Term.TRAIL_UNIT) != TrailUnit.BASIS_POINTS.value();
    }

    private boolean isOnTick(long price) {
        return price == NewOrder.ABSENT || price % tick == 0;
    }

    /**
     * Rounds an order that is kept, and has left its place. The same prices on the new tick trigger it and fill it as before.
     * Returns whether it has changed.
     */
    boolean round(int order) {
        long stop = terms.get(order, Term.STOP_PRICE);
        long offset = terms.get(order, Term.TRAIL_OFFSET);
        long nextOffset = trailsByTicks(order)
                ? new ExactNumber().set(offset).multiply(oldTick).divideUp(tick).saturated()
                : offset;
        if (isOnTick(stop) && isOnTick(orders.price(order)) && nextOffset == offset) {
            return false;
        }
        terms.set(
                order, Term.STOP_PRICE, round(stop, instrument.special().waiting.awaitsRise(order)));
        terms.set(order, Term.TRAIL_OFFSET, nextOffset);
        orders.reprice(order, round(orders.price(order), !orders.isBuy(order)), orders.leavesQty(order));
        return true;
    }

    /** As far as the instrument has such a price. */
    private long round(long price, boolean isUp) {
        if (isOnTick(price)) {
            return price;
        }
        long most = Long.MAX_VALUE / tick;
        long ticks = Math.floorDiv(price, tick) + (isUp ? 1 : 0);
        return Math.max(instrument.allowsSignOf(-1) ? -most : 1, Math.min(ticks, most)) * tick;
    }
}
