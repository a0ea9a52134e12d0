package org.tallystick.engine.ledger;

import org.agrona.collections.LongLongConsumer;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.engine.book.Orders;

/**
 * What rounding has left over from the fills of each live order, in {@link Contract#FEE_PARTS}: the part of a unit that its fees
 * have prepaid, and the part that its rebates have accrued. Every partial fill in a cleared instrument writes its order's entry, so
 * an entry is valid exactly if the order has had a fill, and the end of an order costs nothing.
 */
public final class FeeRemainders {
    private final Orders orders;

    /** By handle: the prepaid part in the low half, and the accrued part in the high half. */
    private long[] entries = {};

    public FeeRemainders(Orders orders) {
        this.orders = orders;
    }

    public static long pack(int prepaid, int accrued) {
        return (long) accrued << Integer.SIZE | prepaid;
    }

    public static int prepaid(long entry) {
        return (int) entry;
    }

    public static int accrued(long entry) {
        return (int) (entry >>> Integer.SIZE);
    }

    /** The entry of an order before its latest fill of this quantity, which may be 0. {@link Orders#NONE} has the entry 0. */
    long before(int order, long filled) {
        // The sign masks the entry, because a branch on earlier fills would be mispredicted.
        return order >= 0 && order < entries.length
                ? entries[order] & filled - orders.cumQty(order) >> Long.SIZE - 1
                : 0;
    }

    public void set(int order, long entry) {
        if (order < entries.length) {
            entries[order] = entry;
        } else if (entry != 0 && orders.leavesQty(order) > 0) {
            entries = CountedOrders.grown(entries, order);
            entries[order] = entry;
        }
    }

    /** Visits order id and entry of the live orders of cleared instruments whose entry is not 0, by handle. */
    public void forEach(Ledger ledger, LongLongConsumer visitor) {
        for (int order = 0; order < Math.min(entries.length, orders.handleCount()); order++) {
            if (entries[order] != 0
                    && orders.isLive(order)
                    && orders.cumQty(order) > 0
                    && ledger.instruments().containsKey(orders.instrumentId(order))) {
                visitor.accept(orders.orderId(order), entries[order]);
            }
        }
    }
}
