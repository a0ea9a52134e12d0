package org.tallystick.gateway.market;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.types.Side;

/** What everybody can see of a resting order. */
public record DisplayedOrder(long ticks, long lots) {
    /** {@return the first orders of a side, in the sequence in which they trade} An account's own would not change its position. */
    public static List<DisplayedOrder> first(
            MarketState market, Asset asset, Side side, int exceptAccountId, int most) {
        return market.read(() -> {
            List<DisplayedOrder> found = new ArrayList<>();
            int visited = 0;
            for (ReplicaLevel level : market.model().listed(asset).book.fromBest(side)) {
                for (ReplicaOrder order = level.first(); order != null; order = order.next()) {
                    // The market waits, and an account may have any number of orders.
                    visited++;
                    if (found.size() == most || visited > 2 * most) {
                        return found;
                    }
                    if (market.order(order.orderId()).accountId() != exceptAccountId) {
                        found.add(new DisplayedOrder(
                                level.price() / asset.tickSize(), order.displayedQty() / asset.lotSize()));
                    }
                }
            }
            return found;
        });
    }
}
