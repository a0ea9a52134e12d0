package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.Objects;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;

/** What a run did to an account beyond settling it: a close-out, deleveraging, a margin call, a haircut, or a loss that it left unpaid. */
public record MarginEvent(Asset asset, EventRow row) {
    public ObjectNode json() {
        Currency currency = asset.currency();
        ObjectNode json = Sparse.at(row).put("accountID", row.id("account_id")).setAll(asset.named());
        json.put("currency", currency.symbol());
        return switch (row.table()) {
            case CLOSE_OUTS ->
                closed(json.put("event", "CLOSE_OUT"))
                        .put("charge", charge())
                        .put("backing", currency.amount(row.wide("backing")))
                        .put("maintenanceMargin", currency.amount(row.wide("maintenance")));
            case DELEVERAGINGS ->
                closed(json.put("event", "DELEVERAGING")).put("mark", asset.price(row.number("mark_price")));
            case MARGIN_CALLS ->
                json.put("event", "MARGIN_CALL")
                        .put("available", currency.amount(row.wide("available")))
                        .put("orders", row.number("orders"));
            default ->
                json.put("event", row.table() == ExportTable.HAIRCUTS ? "HAIRCUT" : "LOSS_UNPAID")
                        .put("due", currency.amount(row.wide("due")))
                        .put("paid", currency.amount(row.number("paid")));
        };
    }

    private ObjectNode closed(ObjectNode json) {
        BigInteger closed = row.wide("position");
        BigInteger before = Objects.requireNonNullElse(row.wide("previous_position"), closed);
        return json.put("price", asset.price(row.number("price")))
                .put("qty", asset.quantity(closed))
                .put("remainingQty", asset.quantity(before.subtract(closed)));
    }

    /** Version 3 of the rules states none, and takes all the backing. */
    private String charge() {
        long charge = row.number("charge");
        return asset.currency()
                .amount(
                        charge == TableRows.ABSENT
                                ? row.wide("backing").max(BigInteger.ZERO)
                                : BigInteger.valueOf(charge));
    }
}
