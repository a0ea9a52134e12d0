package org.tallystick.engine.market;

import java.util.List;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Orders;

/** Ends orders that are not filled: on request, with their time, or because what was left of them may not rest. */
final class Cancellations {
    private final LiveOrders live;
    private final Orders orders;
    private final MarketEvents events;
    private final LinkedOrders links;

    Cancellations(LiveOrders live, PreTradeChecks checks, MarketEvents events) {
        this.live = live;
        this.orders = live.orders();
        this.events = events;
        links = new LinkedOrders(live, this, checks, events);
    }

    LinkedOrders links() {
        return links;
    }

    void withdraw(int order, CancelReason reason) {
        leave(order);
        end(order, reason);
        live.retire(order);
    }

    /** Lets a cancel wait if an unfinished uncross needs the order. Returns false if the caller may cancel now. */
    boolean postpone(int order, CancelReason reason) {
        boolean waits = links.isInUncross(order);
        if (waits) {
            live.uncrosses().waitingOf(order).cancel(reason);
        }
        return waits;
    }

    /** Cancels at most so many orders, by instrument and priority. Returns whether none is left. */
    boolean withdrawAll(CancelReason reason, long most) {
        long left = most;
        ListedInstruments instruments = live.instruments();
        for (int id = instruments.next(0); id != 0 && left > 0; id = instruments.next(id)) {
            for (BookSide side : List.copyOf(instruments.get(id).sides())) {
                for (; !side.isEmpty() && left > 0; left--) {
                    withdraw(side.firstOrder(), reason);
                }
            }
        }
        return orders.liveCount() == 0;
    }

    void expire(int order) {
        leave(order);
        endExpired(order);
        live.retire(order);
    }

    /** The same for an order that has no place; its record is the caller's to free. */
    void endExpired(int order) {
        events.orderExpired(order, close(order));
        live.uncount(live.instruments().of(order), order);
        links.ended(order);
    }

    /** Ends an order that has no place; its record is the caller's to free. */
    void end(int order, CancelReason reason) {
        events.orderCancelled(order, close(order), reason);
        live.uncount(live.instruments().of(order), order);
        if (orders.hasTerms(order)) {
            links.ended(order);
        }
    }

    private void leave(int order) {
        Instrument instrument = live.instruments().of(order);
        live.leave(instrument, order);
        instrument.touched();
    }

    private long close(int order) {
        long open = orders.leavesQty(order);
        orders.lowerLeaves(order, open);
        live.limits().ended(order, open);
        return open;
    }
}
