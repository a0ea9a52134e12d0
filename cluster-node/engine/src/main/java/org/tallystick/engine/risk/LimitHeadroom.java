package org.tallystick.engine.risk;

/** What several {@link LimitSet}s all still allow, or less. Each value is at most {@link Amounts#MOST}. */
final class LimitHeadroom {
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

    /** Trades before this time may be added up before they are passed to the sets. */
    long sumsTradesUntilNs;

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
        sumsTradesUntilNs = Long.MAX_VALUE;
    }
}
