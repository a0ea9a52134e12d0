package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.OrderInfo;
import org.tallystick.gateway.market.QueuePositions;

/** The caller's open orders, and any of his orders by either id. */
record LookupRoutes(OrderRequests requests) {
    private static final int MAX_LISTED = 10_000;

    void addTo(Routes routes) {
        for (String orders : List.of("/orders/", "/assets/{assetID}/orders/")) {
            routes.get(orders + "open", RouteRole.VIEW, Scope.OPEN_ORDERS, this::open)
                    .csv();
            routes.get(orders + "{orderID}", RouteRole.VIEW, Scope.ONE, call -> describe(call, requests.order(call)));
            routes.get(orders + "by-client-id/{clientOrderID}", RouteRole.VIEW, Scope.CLIENT_ID, this::named);
        }
    }

    private Object open(Call call) {
        Fields fields = Fields.of(call);
        Asset asset = requests.asset(call, fields);
        Set<Integer> accounts = Set.copyOf(requests.accounts(call, fields));
        long after = fields.whole("after", 0, Long.MAX_VALUE);
        int limit = fields.has("limit") ? (int) fields.whole("limit", 1, MAX_LISTED) : MAX_LISTED;
        MarketState market = requests.market();
        List<OrderInfo> orders = market.read(() -> {
            call.setHeader("Tally-Seq", market.seq());
            return market.openOrders(
                    call.caller().participantId(),
                    after,
                    limit + 1,
                    order -> accounts.contains(order.accountId())
                            && (asset == null || order.asset().id() == asset.id()));
        });
        if (orders.size() > limit) {
            if (!fields.has("after")) {
                call.requirePaging();
            }
            call.setHeader("Tally-Next", orders.get(limit - 1).orderId());
        }
        QueuePositions queues = new QueuePositions(market, call);
        // One tree at a time, while they are written.
        return orders.stream()
                .limit(limit)
                .map(order -> queues.add(order.json(), order))
                .iterator();
    }

    private Object named(Call call) {
        return describe(call, requests.order(call, Fields.of(call)));
    }

    private Object describe(Call call, OrderInfo order) {
        ObjectNode json = requests.market().order(order.orderId()) == null
                ? OrderRoutes.withAllFills(order, requests)
                : OrderRoutes.withFills(order, requests);
        return new QueuePositions(requests.market(), call).add(json, order);
    }
}
