package org.tallystick.gateway.market;

import static org.tallystick.archive.table.TableRows.ABSENT;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.Objects;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.types.OrdStatus;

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
    /** {@return an order that was just accepted or rejected} */
    public static OrderInfo entered(Asset asset, EventRow entry) {
        return new OrderInfo(asset, entry, entry, entry, entry.seq(), BigInteger.ZERO, 0);
    }

    public static boolean isRejection(EventRow row) {
        return row.table() == ExportTable.REJECTIONS && row.text("kind").equals("NEW_ORDER");
    }

    OrderInfo after(EventRow event) {
        if (event.table() == ExportTable.TRADES) {
            BigInteger amount =
                    BigInteger.valueOf(event.number("price")).multiply(BigInteger.valueOf(event.number("qty")));
            return new OrderInfo(asset, entry, change, event, placedSeq, notional.add(amount), trades + 1);
        }
        String restated = event.text("restate_reason");
        boolean isPlaced = event.number("priority_kept") == 0 || restated != null && !restated.equals("DECREMENTED");
        return new OrderInfo(asset, entry, event, event, isPlaced ? event.seq() : placedSeq, notional, trades);
    }

    /** {@return what an event did to an order, in one word} */
    public static String eventName(EventRow event) {
        return switch (event.table()) {
            case ORDERS -> "ACCEPTED";
            case REJECTIONS -> "REJECTED";
            case TRADES -> "TRADE";
            default -> Objects.requireNonNullElse(event.text("restate_reason"), event.text("kind"));
        };
    }

    /** {@return its id; {@link Long#MIN_VALUE} where it was rejected} */
    public long orderId() {
        return entry.number("order_id");
    }

    public long clOrdId() {
        return change.number("cl_ord_id");
    }

    /** {@return its text id; null where it has none} */
    public String clientId() {
        return change.text("cl_ord_text");
    }

    public int participantId() {
        return entry.id("participant_id");
    }

    public int accountId() {
        return entry.id("account_id");
    }

    public boolean isBuy() {
        return "BUY".equals(entry.text("side"));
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
            case ORDERS -> last.number("qty");
            case TRADES -> fill().openQty();
            case ORDER_EVENTS -> last.number("leaves_qty");
            default -> 0;
        };
    }

    public long filledQty() {
        return last.table() == ExportTable.TRADES ? fill().filledQty() : Math.max(0, last.number("cum_qty"));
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
        return last.text("reason");
    }

    /** Its total quantity, with what a cancel or an expiry took. */
    private long quantity() {
        boolean wasEnded = !isLive() && last.table() == ExportTable.ORDER_EVENTS;
        return isRejected() ? entry.number("qty") : filledQty() + (wasEnded ? -last.number("open_change") : openQty());
    }

    @JsonValue
    public ObjectNode json() {
        String standing = isLive() ? Objects.requireNonNullElse(change.text("standing"), "ACTIVE") : null;
        ObjectNode json = Sparse.object()
                .put("orderID", Sparse.id(orderId()))
                .put("clOrdId", Sparse.id(clOrdId()))
                .put("clientOrderID", clientId())
                .put("assetID", asset.id())
                .put("ticker", asset.ticker())
                .put("accountID", accountId())
                .put("side", entry.text("side"))
                .put("type", entry.text("ord_type"))
                .put("timeInForce", entry.text("time_in_force"))
                .put("limit", asset.price(change.number("price")))
                .put("qty", asset.quantity(quantity()))
                .put("openQty", asset.quantity(openQty()))
                .put("filledQty", asset.quantity(filledQty()))
                .put("averagePrice", asset.average(notional, BigInteger.valueOf(filledQty())))
                .put("status", status().name())
                .put("reason", reason())
                .put("standing", standing)
                .put("entryID", Sparse.number("ACTIVE".equals(standing) ? placedSeq : ABSENT));
        return withTerms(json).put("created", EngineTime.text(entry.timeNs())).setAll(Sparse.at(last));
    }

    private ObjectNode withTerms(ObjectNode json) {
        String flags = Objects.requireNonNullElse(entry.text("flags"), "");
        long expiryNs = entry.number("expire_time_ns");
        boolean isDark = String.valueOf(entry.text("ord_type")).startsWith("DARK");
        return json.put("postOnly", flags.contains("POST_ONLY") ? Boolean.TRUE : null)
                .put("shortSale", flags.contains("SHORT_SALE") ? Boolean.TRUE : null)
                .put("stopPrice", asset.price(change.number("stop_price")))
                .put("displayQty", asset.quantity(entry.number("display_qty")))
                .put("minQty", asset.quantity(entry.number("min_qty")))
                .put("expireTime", expiryNs == ABSENT ? null : EngineTime.text(expiryNs))
                .put("trailOffset", Sparse.number(entry.number("trail_offset")))
                .put("trailUnit", entry.text("trail_unit"))
                .put("pegType", entry.text("peg_type"))
                .put(isDark ? "priceOffset" : "pegOffset", Sparse.number(entry.number("peg_offset")))
                .put("pegLimit", asset.price(change.number("peg_limit")))
                .put("selfTradePrevention", entry.text("self_trade_prevention"))
                .put("selfTradeGroup", Sparse.number(entry.number("self_trade_group")))
                .put("ocoOrderID", Sparse.id(change.number("oco_order_id")))
                .put("bracketOrderID", Sparse.id(change.number("bracket_order_id")));
    }
}
