package org.tallystick.engine.risk;

import org.tallystick.engine.request.NewOrder;

/** What orders add to the use of limits, in the unit of {@link Amounts}; what they give back is negative. */
final class OrderUse {
    long orders;
    long buyQuantity;
    long sellQuantity;
    long buyValue;
    long sellValue;

    /** Quantity of the sells that are not marked as short. */
    long longSales;

    void clear() {
        orders = 0;
        buyQuantity = 0;
        sellQuantity = 0;
        buyValue = 0;
        sellValue = 0;
        longSales = 0;
    }

    /** Side 0 is that of buys. */
    void add(int side, int flags, long moreOrders, long quantity, long value) {
        long ifSell = -side;
        orders += moreOrders;
        buyQuantity += quantity & ~ifSell;
        sellQuantity += quantity & ifSell;
        buyValue += value & ~ifSell;
        sellValue += value & ifSell;
        longSales += (flags & NewOrder.SHORT_SALE) == 0 ? quantity & ifSell : 0;
    }
}
