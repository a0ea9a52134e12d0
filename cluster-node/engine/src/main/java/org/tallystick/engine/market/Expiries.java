package org.tallystick.engine.market;

import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.index.DueHeap;

/** Good-till-date orders by expiry time: each instrument has a heap of its own, and stands in one heap for its first. */
final class Expiries {
    private final Orders orders;
    private final ListedInstruments instruments;

    /** Instruments whose due orders wait for the timer are not in it. */
    private final DueHeap next = new DueHeap(new DueHeap.Places());

    private final IntArrayList postponed = new IntArrayList();

    Expiries(Orders orders, ListedInstruments instruments) {
        this.orders = orders;
        this.instruments = instruments;
    }

    void add(int order) {
        if (orders.timeInForce(order) == TimeInForce.GTD) {
            Instrument instrument = instruments.of(order);
            instrument
                    .special()
                    .expiries
                    .add(order, orders.terms().get(order, Term.EXPIRE_TIME), orders.orderId(order));
            update(instrument);
        }
    }

    void remove(int order) {
        if (orders.timeInForce(order) == TimeInForce.GTD) {
            Instrument instrument = instruments.of(order);
            instrument.special().expiries.remove(order);
            update(instrument);
        }
    }

    private void update(Instrument instrument) {
        next.remove(instrument.id());
        if (!instrument.hasDueOrders()) {
            next.addFor(instrument.id(), instrument.special().expiries);
        }
    }

    boolean areDue(long nowNs) {
        return next.isDue(nowNs);
    }

    /** Expires at most so many due orders. Unless they may keep trading, instruments that have more wait for {@link #resume}. */
    void expire(long nowNs, long most, boolean keepTrading, Cancellations cancellations) {
        for (long left = most; next.isDue(nowNs) && (left > 0 || !keepTrading); left--) {
            Instrument instrument = instruments.get(next.first());
            if (left > 0) {
                cancellations.expire(instrument.special().expiries.first());
            } else {
                postpone(instrument);
            }
        }
    }

    void postpone(Instrument instrument) {
        instruments.special(instrument).hasDueOrders = true;
        postponed.addInt(instrument.id());
        update(instrument);
    }

    void resume() {
        while (!postponed.isEmpty()) {
            Instrument instrument = instruments.get(postponed.popInt());
            instrument.special().hasDueOrders = false;
            update(instrument);
        }
    }

    void forget(Instrument delisted) {
        postponed.removeInt(delisted.id());
        if (delisted.special() != null) {
            delisted.special().expiries.release();
        }
    }
}
