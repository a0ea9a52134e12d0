package org.tallystick.engine.risk;

/** What several {@link LimitSet}s all still allow, or less. Each value is at most {@link Amounts#MOST}. */
final class LimitRoom {
    long orderQuantity;
    long orderValue;
    long orders;
    long buyQuantity;
    long sellQuantity;
    long buyValue;
    long sellValue;
    long longSales;
    long dayQuantity;
    long dayValue;

    void clear() {
        orderQuantity = Amounts.MOST;
        orderValue = Amounts.MOST;
        orders = Amounts.MOST;
        buyQuantity = Amounts.MOST;
        sellQuantity = Amounts.MOST;
        buyValue = Amounts.MOST;
        sellValue = Amounts.MOST;
        longSales = Amounts.MOST;
        dayQuantity = Amounts.MOST;
        dayValue = Amounts.MOST;
    }

    boolean holds(long quantity, long value) {
        return (orderQuantity - quantity | orderValue - value) >= 0;
    }

    /** Whether it holds what is used, and so much more on one side. */
    boolean holds(OrderUse used, int side, long moreOrders, long quantity, long value) {
        long ofSide = side == 0
                ? buyQuantity - used.buyQuantity - quantity | buyValue - used.buyValue - value
                : sellQuantity - used.sellQuantity - quantity
                        | sellValue - used.sellValue - value
                        | longSales - used.longSales - quantity;
        return (ofSide
                        | orders - used.orders - moreOrders
                        | dayQuantity - used.buyQuantity - used.sellQuantity - quantity
                        | dayValue - used.buyValue - used.sellValue - value)
                >= 0;
    }

    void traded(int side, long quantity, long value) {
        dayQuantity = less(dayQuantity, quantity);
        dayValue = less(dayValue, value);
        longSales = less(longSales, side * quantity);
    }

    private static long less(long room, long amount) {
        return Math.max(-4 * Amounts.MOST, room - amount);
    }
}
