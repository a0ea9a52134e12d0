package org.tallystick.engine.market;

import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.MassCancel;

/** A piece of {@link PendingWork}: which orders it visits, in which order, and what it does to them. */
abstract class LongWork {
    final LiveOrders live;
    final Orders orders;
    final Cancellations cancellations;
    final WorkState.Kind kind;

    /** The orders that it means. */
    final MassCancel scope;

    /** Orders from this id on came later and are not reached. */
    long endOrderId;

    /** Orders ended so far. */
    long affected;

    boolean started;

    LongWork(LiveOrders live, Cancellations cancellations, WorkState.Kind kind, MassCancel scope) {
        this.cancellations = cancellations;
        this.kind = kind;
        this.scope = scope;
        this.live = live;
        this.orders = live.orders();
        this.endOrderId = live.ids().next();
    }

    /** The order to visit first, or {@link Orders#NONE}. */
    abstract int first();

    /** The order to visit after this one, which is still in its place, or {@link Orders#NONE}. */
    abstract int after(int order);

    abstract boolean reaches(int order);

    abstract void end(int order);

    /** All orders were visited. */
    abstract void finish();

    final int withinReach(int order) {
        return order != Orders.NONE && orders.orderId(order) < endOrderId ? order : Orders.NONE;
    }
}
