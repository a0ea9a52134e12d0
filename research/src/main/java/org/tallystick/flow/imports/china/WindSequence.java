package org.tallystick.flow.imports.china;

import java.util.List;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.flow.imports.china.RecordedTick.Kind;

/**
 * Puts the day of an instrument in order, where no number runs through both of Wind's tables. Each table is in order by
 * itself. Within one time, the ids of the orders decide: they rise in the sequence of arrival.
 */
final class WindSequence {
    private WindSequence() {}

    /** Renumbers the rows. Shenzhen's own numbers stay, if the table of trades has them. */
    static void number(List<RecordedTick> day, ChinaExchange exchange) {
        List<RecordedTick> orders = table(day, false);
        List<RecordedTick> trades = table(day, true);
        if (exchange == ChinaExchange.SHENZHEN && trades.stream().allMatch(trade -> trade.index > newerId(trade))) {
            return;
        }
        Long2LongHashMap lastTrades = new Long2LongHashMap(-1);
        for (int i = 0; i < trades.size(); i++) {
            lastTrades.put(trades.get(i).buyId, i);
            lastTrades.put(trades.get(i).sellId, i);
        }
        int order = 0;
        int trade = 0;
        for (int index = 1; index <= day.size(); index++) {
            boolean isOrder = trade == trades.size()
                    || order < orders.size()
                            && isFirst(
                                    orders.get(order),
                                    trades.get(trade),
                                    lastTrades.get(orders.get(order).orderId()) >= trade);
            (isOrder ? orders.get(order++) : trades.get(trade++)).index = index;
        }
    }

    private static List<RecordedTick> table(List<RecordedTick> day, boolean isTrades) {
        return day.stream()
                .filter(tick -> (tick.kind == Kind.TRADE || tick.type == '4') == isTrades)
                .toList();
    }

    private static long newerId(RecordedTick trade) {
        return Math.max(trade.buyId, trade.sellId);
    }

    /** Shanghai publishes what is left of an aggressor behind its trades, Shenzhen the whole order in front of them. */
    private static boolean isFirst(RecordedTick order, RecordedTick trade, boolean tradesLater) {
        if (order.kind == Kind.ORDER && trade.side != null && trade.kind == Kind.TRADE && order.isRestOf(trade)) {
            return false;
        }
        if (order.timeNs != trade.timeNs) {
            return order.timeNs < trade.timeNs;
        }
        return order.kind == Kind.ORDER ? order.orderId() <= newerId(trade) : !tradesLater;
    }
}
