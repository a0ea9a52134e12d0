package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Wide;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;

/**
 * What a settlement cycle did to an account beyond settling it: a liquidation, deleveraging, a margin call, a haircut,
 * a loss that it left unpaid, or an expiry.
 *
 * @param refund the transfer that returned part of a liquidation's charge, or null
 */
public record MarginEvent(Asset asset, EventRow row, EventRow refund) {
    /** A refund precedes the event's row, so files without refunds read alike. */
    static final Format<MarginEvent> FORMAT = new Format<>(
            (out, event) -> {
                out.one(event.asset, Format.ASSET);
                if (event.refund != null) {
                    out.one(event.refund, Format.ROW);
                }
                out.one(event.row, Format.ROW);
            },
            in -> {
                Asset asset = in.one(Format.ASSET);
                EventRow first = in.one(Format.ROW);
                return first.table() == ExportTable.TRANSFERS
                        ? new MarginEvent(asset, in.one(Format.ROW), first)
                        : new MarginEvent(asset, first, null);
            });

    /** {@return the refunds by the event numbers of their liquidations} The rows are margin events and refunds, in order. */
    public static Map<Long, EventRow> refunds(List<EventRow> rows) {
        Map<Integer, Long> lastByAccount = new HashMap<>();
        Map<Long, EventRow> refunds = new HashMap<>();
        for (EventRow row : rows) {
            if (row.table() == ExportTable.CLOSE_OUTS) {
                lastByAccount.put(row.get(Id.ACCOUNT_ID), row.seq());
            } else if (row.table() == ExportTable.TRANSFERS) {
                refunds.put(lastByAccount.get(row.get(Id.TO_ACCOUNT_ID)), row);
            }
        }
        return refunds;
    }

    public ObjectNode json() {
        Currency currency = asset.currency();
        ObjectNode json =
                Sparse.at(row).put("accountID", row.get(Id.ACCOUNT_ID)).setAll(asset.named());
        json.put("currency", currency.symbol());
        return switch (row.table()) {
            case CLOSE_OUTS ->
                closed(json.put("event", "CLOSE_OUT"))
                        .put("charge", charge())
                        .put("refund", currency.amount(refund == null ? 0 : refund.get(Numeric.AMOUNT)))
                        .put("backing", currency.amount(row.get(Wide.BACKING)))
                        .put("maintenanceMargin", currency.amount(row.get(Wide.MAINTENANCE)));
            case DELEVERAGINGS ->
                closed(json.put("event", "DELEVERAGING")).put("mark", asset.price(row.get(Numeric.MARK_PRICE)));
            case POSITION_CHANGES ->
                json.put("event", "EXPIRY")
                        .put("price", asset.price(row.get(Numeric.PRICE)))
                        .put("qty", asset.quantity(row.get(Wide.CHANGE).negate()))
                        .put("remainingQty", asset.quantity(0));
            case MARGIN_CALLS ->
                json.put("event", "MARGIN_CALL")
                        .put("available", currency.amount(row.get(Wide.AVAILABLE)))
                        .put("orders", row.get(Numeric.ORDERS));
            default ->
                json.put("event", row.table() == ExportTable.HAIRCUTS ? "HAIRCUT" : "LOSS_UNPAID")
                        .put("due", currency.amount(row.get(Wide.DUE)))
                        .put("paid", currency.amount(row.get(Numeric.PAID)));
        };
    }

    private ObjectNode closed(ObjectNode json) {
        BigInteger closed = row.get(Wide.POSITION);
        BigInteger before = Objects.requireNonNullElse(row.get(Wide.PREVIOUS_POSITION), closed);
        return json.put("price", asset.price(row.get(Numeric.PRICE)))
                .put("qty", asset.quantity(closed))
                .put("remainingQty", asset.quantity(before.subtract(closed)));
    }

    /** Version 3 of the rules states none, and takes all the collateral. */
    private String charge() {
        long charge = row.get(Numeric.CHARGE);
        return asset.currency()
                .amount(
                        charge == TableRows.ABSENT
                                ? row.get(Wide.BACKING).max(BigInteger.ZERO)
                                : BigInteger.valueOf(charge));
    }
}
