package org.tallystick.gateway.market;

import static org.tallystick.archive.table.TableRows.ABSENT;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.internal.QueuePriority;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.OrdStatus;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Scope;
import org.tallystick.gateway.http.ApiText;

/**
 * An order after one of its events. It is made of rows, so that memory and the store tell it in the same way.
 *
 * @param entry     its acceptance or rejection
 * @param change    its last event that is no trade
 * @param last      its last event
 * @param placedSeq the event that gave it its place in the queue
 * @param notional  sum of price by quantity over its trades
 */
public record OrderInfo(
        Asset asset, EventRow entry, EventRow change, EventRow last, long placedSeq, BigInteger notional, long trades) {
    /** The fields that {@link #json} tells only where an order has them. */
    private static final List<FieldDefinition> TERMS = DataDictionary.fields().stream()
            .filter(field -> field.http() != null && field.export() != null)
            .filter(field -> field.role() != FieldDefinition.Role.REQUIRED)
            .filter(field -> !Set.of("price", "clOrdText", "standing").contains(field.name()))
            .toList();

    /** {@return an order that was just accepted or rejected} */
    public static OrderInfo entered(Asset asset, EventRow entry) {
        return new OrderInfo(asset, entry, entry, entry, entry.seq(), BigInteger.ZERO, 0);
    }

    public static boolean isRejection(EventRow row) {
        return row.table() == ExportTable.REJECTIONS && row.get(Text.KIND).equals("NEW_ORDER");
    }

    /** {@return what a limit, block, collar or the check of money says in a rejection; null for any other event} */
    public static Refusal refusalOf(EventRow row) {
        if (row.table() != ExportTable.REJECTIONS) {
            return null;
        }
        String kind = row.get(Text.LIMIT_KIND);
        String scope = row.get(Text.LIMIT_SCOPE);
        long collar = row.get(Numeric.COLLAR_PRICE);
        long shortfall = row.get(Numeric.SHORTFALL);
        return scope == null && collar == ABSENT && shortfall == ABSENT
                ? null
                : new Refusal(
                        kind == null ? null : LimitKind.valueOf(kind),
                        scope == null ? null : Scope.valueOf(scope),
                        row.get(Numeric.LIMIT_VALUE),
                        row.get(Numeric.LIMIT_ASKED),
                        collar,
                        shortfall,
                        row.get(Id.ASSET_ID));
    }

    OrderInfo after(EventRow event) {
        if (event.table() == ExportTable.TRADES) {
            BigInteger amount =
                    BigInteger.valueOf(event.get(Numeric.PRICE)).multiply(BigInteger.valueOf(event.get(Numeric.QTY)));
            return new OrderInfo(asset, entry, change, event, placedSeq, notional.add(amount), trades + 1);
        }
        String restated = event.get(Text.RESTATE_REASON);
        boolean isPlaced = event.get(Numeric.PRIORITY_KEPT) == 0
                || restated != null && !QueuePriority.isKeptBy(RestateReason.valueOf(restated));
        return new OrderInfo(asset, entry, event, event, isPlaced ? event.seq() : placedSeq, notional, trades);
    }

    /** {@return what an event did to an order, in one word} */
    public static String eventName(EventRow event) {
        return switch (event.table()) {
            case ORDERS -> "ACCEPTED";
            case REJECTIONS -> "REJECTED";
            case TRADES -> "TRADE";
            default -> Objects.requireNonNullElse(event.get(Text.RESTATE_REASON), event.get(Text.KIND));
        };
    }

    /** {@return its id; {@link Long#MIN_VALUE} where it was rejected} */
    public long orderId() {
        return entry.get(Numeric.ORDER_ID);
    }

    public long clOrdId() {
        return change.get(Numeric.CL_ORD_ID);
    }

    /** {@return its text id; null where it has none} */
    public String clientId() {
        return change.get(Text.CL_ORD_TEXT);
    }

    public int participantId() {
        return entry.get(Id.PARTICIPANT_ID);
    }

    public int accountId() {
        return entry.get(Id.ACCOUNT_ID);
    }

    public boolean isBuy() {
        return "BUY".equals(entry.get(Text.SIDE));
    }

    public boolean isRejected() {
        return entry.table() == ExportTable.REJECTIONS;
    }

    public boolean isLive() {
        return openQty() > 0;
    }

    /** {@return its side of its last event; null where that is no trade} */
    OwnFill fill() {
        return last.table() == ExportTable.TRADES ? new OwnFill(asset, last, isBuy()) : null;
    }

    public long openQty() {
        return switch (last.table()) {
            case ORDERS -> last.get(Numeric.QTY);
            case TRADES -> fill().openQty();
            case ORDER_EVENTS -> last.get(Numeric.LEAVES_QTY);
            default -> 0;
        };
    }

    public long filledQty() {
        return last.table() == ExportTable.TRADES ? fill().filledQty() : Math.max(0, last.find(Numeric.CUM_QTY));
    }

    public OrdStatus status() {
        if (isLive()) {
            return trades == 0 ? OrdStatus.NEW : OrdStatus.PARTIALLY_FILLED;
        }
        return switch (eventName(last)) {
            case "REJECTED" -> OrdStatus.REJECTED;
            case "TRADE" -> OrdStatus.FILLED;
            case "EXPIRED" -> OrdStatus.EXPIRED;
            default -> OrdStatus.CANCELED;
        };
    }

    /** {@return why it was cancelled or rejected, by the name in the schema; else null} */
    public String reason() {
        return last.find(Text.REASON);
    }

    /** Its total quantity, with what a cancel or an expiry took. */
    private long quantity() {
        boolean wasEnded = !isLive() && last.table() == ExportTable.ORDER_EVENTS;
        return isRejected()
                ? entry.get(Numeric.QTY)
                : filledQty() + (wasEnded ? -last.get(Numeric.OPEN_CHANGE) : openQty());
    }

    @JsonValue
    public ObjectNode json() {
        Refusal refusal = refusalOf(entry);
        OrderJson order = asset.orderAt(last);
        order.orderId = orderId();
        order.clOrdId = clOrdId();
        order.clientId = clientId();
        order.accountId = accountId();
        order.side = entry.get(Text.SIDE);
        order.type = entry.get(Text.ORD_TYPE);
        order.timeInForce = entry.get(Text.TIME_IN_FORCE);
        order.flags = entry.get(Text.FLAGS);
        order.limit = change.get(Numeric.PRICE);
        order.qty = quantity();
        order.openQty = openQty();
        order.filledQty = filledQty();
        order.notional = new BigDecimal(notional);
        order.status = status();
        order.reason = reason();
        order.standing = change.find(Text.STANDING);
        order.placedSeq = placedSeq;
        order.createdNs = entry.timeNs();
        order.refusal = refusal == null ? null : asset.refusal(refusal);
        order.attributes = this::writeTerms;
        return Sparse.written(order::writeOrder);
    }

    private void writeTerms(JsonFields json) {
        boolean isDark = String.valueOf(entry.get(Text.ORD_TYPE)).startsWith("DARK");
        for (FieldDefinition field : TERMS) {
            EventRow row = change.has(field) ? change : entry;
            String key = isDark && "pegOffset".equals(field.name()) ? "priceOffset" : field.http();
            long value = row.find(field);
            if (field.kind() == FieldKind.NUMBER && !field.isOrderId()) {
                json.put(key, Sparse.number(value));
            } else if (field.kind() == FieldKind.TIME) {
                json.put(key, value == ABSENT ? null : ApiText.time(value));
            } else {
                json.put(key, field.text(value, asset.priceDecimals(), asset.qtyDecimals()));
            }
        }
    }
}
