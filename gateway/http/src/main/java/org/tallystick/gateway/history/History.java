package org.tallystick.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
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
    /** The code of a question that the store could not answer in time. */
    public static final String UNAVAILABLE = "HISTORY_UNAVAILABLE";

    private static final int MAX_ROWS = 100_000;
    /** Enough for a store that keeps up to write its newest events. */
    private static final long BRIEF_WAIT_NS = TimeUnit.SECONDS.toNanos(2);

    private static final HistoryStore.Patience NO_STORE = new HistoryStore.Patience(false, 0);

    private final MarketState market;
    private final HistoryStore store;
    private final boolean isLive;

    /** A history that always waits for its store, so that the answers of a backtest do not depend on timing. */
    public History(MarketState market, HistoryStore store) {
        this(market, store, false);
    }

    private History(MarketState market, HistoryStore store, boolean isLive) {
        this.market = market;
        this.store = store;
        this.isLive = isLive;
    }

    /** {@return the history of a live market, in which {@link #fromMemory} and {@link #briefly} limit the wait} */
    public static History live(MarketState market, HistoryStore store) {
        return new History(market, store, true);
    }

    /** {@return whether a request failed only because the store could not answer in time} */
    public static boolean isBehind(ApiException error) {
        return UNAVAILABLE.equals(error.code());
    }

    /** {@return the result of work that fails with {@link #UNAVAILABLE} if it needs the store} */
    public <T> T fromMemory(Supplier<T> work) {
        return isLive ? store.within(NO_STORE, work) : work.get();
    }

    /** {@return the result of work that may ask a store that keeps up, and fails with {@link #UNAVAILABLE} at any other} */
    public <T> T briefly(Supplier<T> work) {
        return briefly(System.nanoTime(), work);
    }

    /** {@return the same for work that has waited since a {@link System#nanoTime}} */
    public <T> T briefly(long sinceNs, Supplier<T> work) {
        return isLive ? store.within(new HistoryStore.Patience(true, sinceNs + BRIEF_WAIT_NS), work) : work.get();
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
        if (recent.size() == order.trades()) {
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
                        OrderInfo.of(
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
