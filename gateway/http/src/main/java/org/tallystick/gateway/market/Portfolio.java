package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.tallystick.archive.table.EventRow;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.MarketReplica;

/** The private data of one participant. */
final class Portfolio {
    private static final int MAX_IN_SNAPSHOT = 50_000;

    /** An event of an order or of an alert; the other is null. */
    private record Report(long channelSeq, EventRow event, OrderInfo order, AlertInfo alert) {
        ObjectNode json() {
            ObjectNode json = Sparse.at(event).put("reportSeq", channelSeq);
            if (order == null) {
                return json.put("event", "ALERT_" + alert.status()).set("alert", alert.json());
            }
            json.put("event", OrderInfo.eventName(event)).set("order", order.json());
            return order.fill() == null ? json : json.set("fill", order.fill().json());
        }
    }

    private record Held(Asset asset, AccountPosition position) {
        ObjectNode json() {
            BigDecimal average = position.averagePrice();
            return asset.named()
                    .put("accountID", position.accountId())
                    .put("qty", position.quantity().toPlainString())
                    .put("averagePrice", average == null ? null : average.toPlainString())
                    .put("realizedProfit", position.realizedProfit().toPlainString());
        }
    }

    /** In the order of acceptance, which is that of their ids. */
    final Map<Long, OrderInfo> open = new LinkedHashMap<>();

    final TreeMap<Long, AlertInfo> alerts = new TreeMap<>();
    final ItemChannel<Report> reports;
    final ItemChannel<OwnFill> fills;
    final ValueChannel<Held> positions = new ValueChannel<>("positions", Integer.MAX_VALUE, Held::json);
    private final EventRow definition;
    private final MarketReplica replica;
    private final List<Party.Holding> accounts = new ArrayList<>();
    private Party party;

    /**
     * The channel number of the last report, {@code reportSeq} in JSON. It counts the events of orders and alerts. Unlike
     * the drop copy number, it leaves out cancel rejects and mass cancel reports, which the channel does not carry.
     */
    private long channelSeq;

    Portfolio(EventRow definition, MarketReplica replica, Recent.Room reportRoom, Recent.Room fillRoom) {
        this.definition = definition;
        this.replica = replica;
        reports = new Reports(reportRoom);
        fills = new ItemChannel<>(
                "fills",
                new Recent<>(
                        fillRoom, ItemChannel.IN_SNAPSHOT, fill -> fill.trade().seq()),
                OwnFill::json);
    }

    boolean isOperator() {
        String roles = definition.text("roles");
        return roles != null && roles.contains("OPERATOR");
    }

    Party party() {
        if (party == null) {
            party = new Party(definition.id("participant_id"), definition.text("name"), List.copyOf(accounts));
        }
        return party;
    }

    void onAccount(EventRow row) {
        accounts.add(new Party.Holding(row.id("account_id"), row.text("name")));
        party = null;
    }

    void onOrder(OrderInfo order) {
        if (order.isLive()) {
            open.put(order.orderId(), order);
        } else {
            open.remove(order.orderId());
        }
        reports.items.add(new Report(++channelSeq, order.last(), order, null));
        OwnFill fill = order.fill();
        if (fill != null) {
            fills.items.add(fill);
            long key = (long) fill.accountId() << Integer.SIZE | fill.asset().id();
            Held held = Objects.requireNonNullElseGet(
                    positions.get(key),
                    () -> new Held(
                            fill.asset(),
                            new AccountPosition(
                                    fill.accountId(), replica.book(fill.asset().id()))));
            held.position.fill(
                    fill.trade().number("price"),
                    (fill.isBuy() ? 1 : -1) * fill.trade().number("qty"));
            positions.put(key, fill.trade().seq(), held);
        }
    }

    void onAlert(AlertInfo alert) {
        if (alert.status().equals("SET")) {
            alerts.put(alert.alertId(), alert);
        } else {
            alerts.remove(alert.alertId());
        }
        reports.items.add(new Report(++channelSeq, alert.event(), null, alert));
    }

    private final class Reports extends ItemChannel<Report> {
        Reports(Recent.Room room) {
            super("reports", new Recent<>(room, IN_SNAPSHOT, report -> report.event.seq()), Report::json);
        }

        @Override
        public void snapshot(ObjectNode message) {
            // Each order becomes JSON only while it is written: a tree of all would take ten times their text.
            message.putPOJO("orders", List.copyOf(open.values()));
            ArrayNode waiting = message.put("reportSeq", channelSeq).putArray("alerts");
            alerts.values().forEach(alert -> waiting.add(alert.json()));
        }

        @Override
        public boolean isTooLarge() {
            return open.size() + alerts.size() > MAX_IN_SNAPSHOT;
        }
    }
}
