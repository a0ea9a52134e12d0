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
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.OrdStatus;
import org.tallystick.codecs.types.Scope;
import org.tallystick.gateway.http.ApiText;

/**
 * An order after one of its events. It is made of rows, so that memory and the store tell it in the same way. Only a method
 * that needs a row {@linkplain OrderRow decodes} it, and the live market calls none of those.
 */
public final class OrderInfo {
    /** The fields that {@link #json} tells only where an order has them. */
    private static final List<FieldDefinition> TERMS = DataDictionary.fields().stream()
            .filter(field -> field.http() != null && field.export() != null)
            .filter(field -> field.role() != FieldDefinition.Role.REQUIRED)
            .filter(field -> !Set.of("price", "clOrdText", "standing").contains(field.name()))
            .toList();

    private final Asset asset;
    private final long orderId;
    private final int accountId;
    private final OrderRow entry;

    // The methods that make the next state set these on a copy, before anyone else has it.
    private OrderRow change;
    private OrderRow last;
    private long placedSeq;
    private BigInteger notional = BigInteger.ZERO;
    private long trades;
    private boolean isLive;

    private OrderInfo(Asset asset, OrderRow entry, long orderId, int accountId) {
        this.asset = asset;
        this.entry = entry;
        this.orderId = orderId;
        this.accountId = accountId;
    }

    /** {@return an order of these rows and figures} The methods of the same names describe them. */
    public static OrderInfo of(
            Asset asset,
            EventRow entry,
            EventRow change,
            EventRow last,
            long placedSeq,
            BigInteger notional,
            long trades) {
        OrderInfo order =
                new OrderInfo(asset, new OrderRow(entry), entry.get(Numeric.ORDER_ID), entry.get(Id.ACCOUNT_ID));
        order.change = change.equals(entry) ? order.entry : new OrderRow(change);
        order.last = last.equals(change) ? order.change : new OrderRow(last);
        order.placedSeq = placedSeq;
        order.notional = notional;
        order.trades = trades;
        order.isLive = order.openQty() > 0;
        return order;
    }

    /** {@return an order that was just accepted or rejected} */
    public static OrderInfo entered(Asset asset, EventRow entry) {
        return of(asset, entry, entry, entry, entry.seq(), BigInteger.ZERO, 0);
    }

    static OrderInfo accepted(Asset asset, OrderRow entry, long orderId, int accountId) {
        OrderInfo order = new OrderInfo(asset, entry, orderId, accountId);
        order.change = entry;
        order.last = entry;
        order.placedSeq = entry.seq;
        order.isLive = true;
        return order;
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

    OrderInfo afterChange(OrderRow event, boolean losesPlace, boolean isStillLive) {
        OrderInfo next = after(event, isStillLive);
        next.change = event;
        next.placedSeq = losesPlace ? event.seq : placedSeq;
        return next;
    }

    OrderInfo afterFill(OrderRow event, OwnFill fill) {
        EventRow trade = fill.trade();
        OrderInfo next = after(event, fill.openQty() > 0);
        next.notional = notional.add(
                BigInteger.valueOf(trade.get(Numeric.PRICE)).multiply(BigInteger.valueOf(trade.get(Numeric.QTY))));
        next.trades++;
        return next;
    }

    private OrderInfo after(OrderRow event, boolean isStillLive) {
        OrderInfo next = new OrderInfo(asset, entry, orderId, accountId);
        next.change = change;
        next.last = event;
        next.placedSeq = placedSeq;
        next.notional = notional;
        next.trades = trades;
        next.isLive = isStillLive;
        return next;
    }

    public Asset asset() {
        return asset;
    }

    /** {@return its acceptance or rejection} */
    public EventRow entry() {
        return entry.get();
    }

    /** {@return its last event that is no trade} */
    public EventRow change() {
        return change.get();
    }

    /** {@return its last event} */
    public EventRow last() {
        return last.get();
    }

    /** The number of its last event. */
    long seq() {
        return last.seq;
    }

    /** {@return the event that gave it its place in the queue} */
    public long placedSeq() {
        return placedSeq;
    }

    /** {@return the sum of price by quantity over its trades} */
    public BigInteger notional() {
        return notional;
    }

    public long trades() {
        return trades;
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
        return orderId;
    }

    public long clOrdId() {
        return change().get(Numeric.CL_ORD_ID);
    }

    /** {@return its text id; null where it has none} */
    public String clientId() {
        return change().get(Text.CL_ORD_TEXT);
    }

    public int participantId() {
        return entry.participantId;
    }

    public int accountId() {
        return accountId;
    }

    public boolean isBuy() {
        return "BUY".equals(entry().get(Text.SIDE));
    }

    public boolean isRejected() {
        return entry().table() == ExportTable.REJECTIONS;
    }

    public boolean isLive() {
        return isLive;
    }

    /** {@return its side of its last event; null where that is no trade} */
    OwnFill fill() {
        return last().table() == ExportTable.TRADES ? new OwnFill(asset, last(), isBuy()) : null;
    }

    public long openQty() {
        return switch (last().table()) {
            case ORDERS -> last().get(Numeric.QTY);
            case TRADES -> fill().openQty();
            case ORDER_EVENTS -> last().get(Numeric.LEAVES_QTY);
            default -> 0;
        };
    }

    public long filledQty() {
        return last().table() == ExportTable.TRADES ? fill().filledQty() : Math.max(0, last().find(Numeric.CUM_QTY));
    }

    public OrdStatus status() {
        if (isLive()) {
            return trades == 0 ? OrdStatus.NEW : OrdStatus.PARTIALLY_FILLED;
        }
        return switch (eventName(last())) {
            case "REJECTED" -> OrdStatus.REJECTED;
            case "TRADE" -> OrdStatus.FILLED;
            case "EXPIRED" -> OrdStatus.EXPIRED;
            default -> OrdStatus.CANCELED;
        };
    }

    /** {@return why it was cancelled or rejected, by the name in the schema; else null} */
    public String reason() {
        return last().find(Text.REASON);
    }

    /** Its total quantity, with what a cancel or an expiry took. */
    private long quantity() {
        boolean wasEnded = !isLive() && last().table() == ExportTable.ORDER_EVENTS;
        return isRejected()
                ? entry().get(Numeric.QTY)
                : filledQty() + (wasEnded ? -last().get(Numeric.OPEN_CHANGE) : openQty());
    }

    @JsonValue
    public ObjectNode json() {
        Refusal refusal = refusalOf(entry());
        OrderJson order = asset.orderAt(last());
        order.orderId = orderId();
        order.clOrdId = clOrdId();
        order.clientId = clientId();
        order.accountId = accountId();
        order.side = entry().get(Text.SIDE);
        order.type = entry().get(Text.ORD_TYPE);
        order.timeInForce = entry().get(Text.TIME_IN_FORCE);
        order.flags = entry().get(Text.FLAGS);
        order.limit = change().get(Numeric.PRICE);
        order.qty = quantity();
        order.openQty = openQty();
        order.filledQty = filledQty();
        order.notional = new BigDecimal(notional);
        order.status = status();
        order.reason = reason();
        order.standing = change().find(Text.STANDING);
        order.placedSeq = placedSeq;
        order.createdNs = entry().timeNs();
        order.refusal = refusal == null ? null : asset.refusal(refusal);
        order.attributes = this::writeTerms;
        return Sparse.written(order::writeOrder);
    }

    private void writeTerms(JsonFields json) {
        boolean isDark = String.valueOf(entry().get(Text.ORD_TYPE)).startsWith("DARK");
        for (FieldDefinition field : TERMS) {
            EventRow row = change().has(field) ? change() : entry();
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
