package org.tallystick.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.store.RowRange;
import org.tallystick.archive.store.StoreQueries;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.ChannelKind;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.OrderInfo;
import org.tallystick.gateway.market.OwnFill;
import org.tallystick.gateway.market.OwnTransaction;
import org.tallystick.gateway.market.Sparse;

/** Finds a participant's orders however old: in memory, else in the store, for which it may wait. */
public final class History {
    private static final int MAX_ROWS = 100_000;

    private final MarketState market;
    private final HistoryStore store;

    public History(MarketState market, HistoryStore store) {
        this.market = market;
        this.store = store;
    }

    /** {@return an order; null where there is none, or it is another's} */
    public OrderInfo order(int participantId, long orderId) {
        long seq = lastSeq(ChannelKind.REPORTS, null, participantId);
        OrderInfo order = market.order(orderId);
        if (order == null && market.hasForgottenOrders()) {
            order = store.ask(
                    seq, queries -> orders(queries, Set.of(orderId), seq).get(orderId));
        }
        return order != null && order.participantId() == participantId ? order : missing("orderID");
    }

    /** {@return the live or else the last order with a text id, else its last rejection, else null; account 0 is any} */
    public OrderInfo orderByClientId(int participantId, int accountId, String name) {

        OrderInfo recent = market.orderNamed(participantId, accountId, name);
        long seq = lastSeq(ChannelKind.REPORTS, null, participantId);
        if (recent != null || seq == 0 || !market.mayHaveUsed(name)) {
            return recent;
        }
        OrderInfo stored = store.ask(seq, queries -> {
            EventRow row = queries.naming(participantId, accountId, name, seq);
            if (row == null) {
                return null;
            }
            long orderId = row.get(Numeric.ORDER_ID);
            return OrderInfo.isRejection(row)
                    ? OrderInfo.entered(market.assetOf(row), row)
                    : orders(queries, Set.of(orderId), seq).get(orderId);
        });
        return stored == null ? missing("clientOrderID") : stored;
    }

    /** Returns null, unless the order may be older than what is kept. Another's order gets the same answer. */
    private OrderInfo missing(String field) {
        HistoryStart start = store.start();
        if (start.isWhole()) {
            return null;
        }
        ApiException error = new ApiException(
                404,
                RejectReason.UNKNOWN_ORDER.name(),
                "you have no such order, or it is too old: " + HistoryPage.describe(start),
                field);
        error.body().set("keptFrom", Sparse.keptFrom(start));
        throw error;
    }

    /** {@return the fills that an order had, oldest first; at most 100,000} */
    public List<OwnFill> fills(OrderInfo order) {
        List<OwnFill> recent = market.fills(order);
        if (recent != null) {
            return recent;
        }
        RowRange life = RowRange.upTo(order.last().seq(), true, MAX_ROWS)
                .after(order.entry().seq());
        return store
                .ask(life.lastSeq(), queries -> queries.tradesOf(order.participantId(), 0, order.orderId(), life))
                .stream()
                .map(trade -> new OwnFill(order.asset(), trade, order.isBuy()))
                .toList();
    }

    /** Whether the store has an order's events from its acceptance on. */
    boolean hasAllOf(OrderInfo order) {
        long seq = order.entry().seq();
        return seq > store.start().afterSeq()
                || !store.ask(seq, queries -> queries.steps(order.orderId(), RowRange.upTo(seq, true, 1)))
                        .isEmpty();
    }

    /** {@return an order's JSON, which says how many of its fills it does not list} */
    public ObjectNode withMissing(ObjectNode json, OrderInfo order) {
        long missing = order.trades() - json.get("fills").size();
        return missing <= 0 ? json : json.put("missingFills", missing).set("keptFrom", Sparse.keptFrom(store.start()));
    }

    /** {@return what the transaction with an event did; the market must have reached the event} */
    public OwnTransaction transaction(int participantId, long eventSeq) {
        OwnTransaction recent = market.transaction(participantId, eventSeq);
        return recent != null
                ? recent
                : store.ask(eventSeq, queries -> {
                    List<EventRow> rows = queries.transaction(eventSeq, MAX_ROWS);
                    if (rows.isEmpty() || rows.get(0).timeNs() <= store.start().afterNs()) {
                        throw HistoryPage.notKept(store.start(), null);
                    }
                    return OwnTransaction.of(
                            participantId,
                            rows,
                            market,
                            ids -> orders(
                                    queries, ids, rows.get(rows.size() - 1).seq()));
                });
    }

    /** The last event that a question about a channel depends on; the store need not have later ones. */
    long lastSeq(ChannelKind kind, Asset asset, int participantId) {
        return market.read(() -> Math.max(
                market.start().afterSeq(),
                asset != null && asset.isDelisted()
                        ? asset.delisting().seq()
                        : kind.of(market, asset, null, participantId).seq()));
    }

    Map<Long, OrderInfo> orders(StoreQueries queries, Collection<Long> ids, long seq) {
        Map<Long, OrderInfo> orders = new HashMap<>();
        queries.orders(ids, seq)
                .forEach((id, stored) -> orders.put(
                        id,
                        new OrderInfo(
                                market.assetOf(stored.entry()),
                                stored.entry(),
                                stored.change(),
                                stored.last(),
                                stored.placedSeq(),
                                stored.notional(),
                                stored.trades())));
        return orders;
    }
}
