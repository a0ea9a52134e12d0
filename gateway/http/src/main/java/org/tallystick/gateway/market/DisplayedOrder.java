package org.tallystick.gateway.market;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.client.protection.Protection;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.Side;

/** What everybody can see of a resting order. */
public record DisplayedOrder(long ticks, long lots) {
    /**
     * {@return the first orders of a side, in the sequence in which they trade} It omits an account's own, which would
     * not change its position, and those beyond the collar, which no order reaches.
     */
    public static List<DisplayedOrder> first(
            MarketState market, Asset asset, Side side, int exceptAccountId, int most) {
        return market.read(() -> {
            List<DisplayedOrder> found = new ArrayList<>();
            int visited = 0;
            AssetMarket listed = market.model().listed(asset);
            boolean stopsAtCollar = new Rules(market.rulesVersion()).has(Rules.Feature.COLLARED_MARKET_ORDERS);
            for (ReplicaLevel level : listed.book.fromBest(side)) {
                if (stopsAtCollar && isBeyondCollar(listed.protection.state(), side, level.price())) {
                    break;
                }
                for (ReplicaOrder order = level.first(); order != null; order = order.next()) {
                    // The market waits, and an account may have any number of orders.
                    visited++;
                    if (found.size() == most || visited > 2 * most) {
                        return found;
                    }
                    if (order.accountId() != exceptAccountId) {
                        found.add(new DisplayedOrder(
                                level.price() / asset.tickSize(), order.displayedQty() / asset.lotSize()));
                    }
                }
            }
            return found;
        });
    }

    private static boolean isBeyondCollar(Protection protection, Side resting, long price) {
        return protection != null
                && protection.lowerCollar() != PriceProtection.ABSENT
                && (resting == Side.SELL ? price > protection.upperCollar() : price < protection.lowerCollar());
    }
}
