package org.tallystick.flow.imports.china;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.flow.imports.china.RecordedTick.Kind;

/**
 * Restores the orders that Shanghai does not publish: of one that trades at once, there are only its trades, and behind
 * them an order with what rests of it.
 */
final class MarketableOrders {
    private MarketableOrders() {}

    /**
     * Puts each such order in front of its trades, with its whole quantity. Its limit is that of its rest. If it traded
     * completely, the limit is not known, and the last price is as good: it takes the same orders.
     */
    static List<RecordedTick> restore(List<RecordedTick> ticks) {
        List<RecordedTick> restored = new ArrayList<>(ticks.size() + ticks.size() / 2);
        int at = 0;
        while (at < ticks.size()) {
            RecordedTick tick = ticks.get(at);
            if (tick.kind != Kind.TRADE || tick.side == null) {
                restored.add(tick);
                at++;
                continue;
            }
            RecordedTick order = new RecordedTick(Kind.ORDER, RecordedTick.NOT_PUBLISHED);
            order.setOrder(tick.side, tick.orderId());
            order.timeNs = tick.timeNs;
            restored.add(order);
            for (; at < ticks.size() && ticks.get(at).isTradeOf(order); at++) {
                RecordedTick trade = ticks.get(at);
                order.qty += trade.qty;
                order.price = trade.price;
                restored.add(trade);
            }
            if (at < ticks.size() && ticks.get(at).isRestOf(order)) {
                RecordedTick rest = ticks.get(at++);
                order.type = rest.type;
                order.qty += rest.qty;
                order.price = rest.price;
            }
        }
        return restored;
    }
}
