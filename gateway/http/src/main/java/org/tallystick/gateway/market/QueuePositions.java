package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.types.Standing;
import org.tallystick.gateway.http.Call;

/** Gives the orders of one response the displayed quantity that is ahead of them now, if the request asks for it. */
public final class QueuePositions {
    /** The market waits while a level is walked, so a response visits no more orders than this. */
    private static final int MAX_VISITS = 100_000;

    private final MarketState market;
    private int visitsLeft;

    public QueuePositions(MarketState market, Call call) {
        this.market = market;
        visitsLeft = Boolean.parseBoolean(call.header(Call.QUEUE_HEADER)) ? MAX_VISITS : 0;
    }

    /** {@return the JSON of an order, with {@code queueAhead} if it rests in the book} */
    public ObjectNode add(ObjectNode json, OrderInfo order) {
        return visitsLeft > 0 && order.isLive()
                ? json.put("queueAhead", order.asset().quantity(market.read(() -> ahead(order.orderId()))))
                : json;
    }

    private long ahead(long orderId) {
        ReplicaOrder order = market.model().liveOrder(orderId);
        ReplicaLevel level = order == null || order.standing() != Standing.ACTIVE
                ? null
                : order.book().level(order.side(), order.price());
        if (level == null || level.count() > visitsLeft) {
            return TableRows.ABSENT;
        }
        visitsLeft -= level.count();
        return level.quantityAhead(orderId);
    }
}
