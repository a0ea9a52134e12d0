package org.tallystick.gateway.market;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportTable;

/**
 * What one transaction did for one participant.
 *
 * @param seq    its last event
 * @param orders its orders as the transaction left them, rejected ones too, in the order of their first events
 * @param others its other events, such as refusals and mass cancels; changes of phase and auctions
 */
public record OwnTransaction(
        long seq, List<OrderInfo> orders, List<OwnFill> fills, List<AlertInfo> alerts, List<EventRow> others) {

    /** Sorts out the rows of a transaction; {@code states} gives orders by their ids, as they were at its end. */
    public static OwnTransaction of(
            int participantId,
            List<EventRow> rows,
            MarketState market,
            Function<Set<Long>, Map<Long, OrderInfo>> states) {
        Set<Long> ids = new LinkedHashSet<>();
        List<OrderInfo> rejected = new ArrayList<>();
        OwnTransaction own = new OwnTransaction(
                rows.get(rows.size() - 1).seq(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
        for (EventRow row : rows) {
            ExportTable table = row.table();
            if (table == ExportTable.TRADES) {
                for (OwnFill fill : OwnFill.of(market.assetOf(row), row)) {
                    if (fill.participantId() == participantId) {
                        own.fills.add(fill);
                        ids.add(fill.orderId());
                    }
                }
            } else if (table == ExportTable.PHASES || table == ExportTable.AUCTIONS) {
                own.others.add(row);
            } else if (row.find(Id.PARTICIPANT_ID) == participantId) {
                if (table == ExportTable.ORDERS || table == ExportTable.ORDER_EVENTS) {
                    ids.add(row.get(Numeric.ORDER_ID));
                } else if (OrderInfo.isRejection(row)) {
                    rejected.add(OrderInfo.entered(market.assetOf(row), row));
                } else if (table == ExportTable.ALERTS) {
                    own.alerts.add(new AlertInfo(market.assetOf(row), row));
                } else {
                    own.others.add(row);
                }
            }
        }
        ids.stream().map(states.apply(ids)::get).filter(Objects::nonNull).forEach(own.orders::add);
        own.orders.addAll(rejected);
        return own;
    }
}
