package org.tallystick.gateway.fix.message;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.ExecType;

/** Follows reports in their order, and gives a {@link FillSum} to each that the exchange has sent without one. */
public final class FillSums {
    /** Of partly filled orders. The end of some is never seen, and the history has those that are forgotten. */
    private static final int MOST = 8192;

    /** The least recently reported first. */
    private final Map<Long, Filled> orders = new LinkedHashMap<>();

    private record Filled(long cumQty, FillSum sum) {}

    public void follow(ExchangeReport report) {
        ExecutionReportDecoder order = report.execution();
        if (order == null || report.fills() != null) {
            return;
        }
        if (order.cumQty() == 0) {
            report.fills(FillSum.NONE);
            return;
        }
        boolean isFill = order.execType() == ExecType.TRADE;
        FillSum before = take(order.orderId(), order.cumQty() - (isFill ? order.lastQty() : 0));
        report.fills(isFill ? before.plus(order.lastPx(), order.lastQty()) : before);
        if (order.leavesQty() > 0) {
            orders.put(order.orderId(), new Filled(order.cumQty(), report.fills()));
        }
        if (orders.size() > MOST) {
            orders.remove(orders.keySet().iterator().next());
        }
    }

    private FillSum take(long orderId, long cumQty) {
        if (cumQty == 0) {
            return FillSum.NONE;
        }
        Filled last = orders.remove(orderId);
        return last != null && last.cumQty == cumQty
                ? last.sum
                : new FillSum(new FillSum.Base(cumQty, null), BigInteger.ZERO);
    }
}
