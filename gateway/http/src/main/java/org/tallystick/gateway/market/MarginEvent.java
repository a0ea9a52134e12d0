package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.Objects;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Wide;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;

/**
 * What a settlement cycle did to an account beyond settling it: a liquidation, deleveraging, a margin call, a haircut,
 * or a loss that it left unpaid.
 */
public record MarginEvent(Asset asset, EventRow row) {
    public ObjectNode json() {
        Currency currency = asset.currency();
        ObjectNode json =
                Sparse.at(row).put("accountID", row.get(Id.ACCOUNT_ID)).setAll(asset.named());
        json.put("currency", currency.symbol());
        return switch (row.table()) {
            case CLOSE_OUTS ->
                closed(json.put("event", "CLOSE_OUT"))
                        .put("charge", charge())
                        .put("backing", currency.amount(row.get(Wide.BACKING)))
                        .put("maintenanceMargin", currency.amount(row.get(Wide.MAINTENANCE)));
            case DELEVERAGINGS ->
                closed(json.put("event", "DELEVERAGING")).put("mark", asset.price(row.get(Numeric.MARK_PRICE)));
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
