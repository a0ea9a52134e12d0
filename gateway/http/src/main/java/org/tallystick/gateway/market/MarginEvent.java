package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportTable;

/** What a run did to an account beyond settling it: a close-out, a margin call, a haircut, or a loss that it left unpaid. */
public record MarginEvent(Asset asset, EventRow row) {
    public ObjectNode json() {
        Currency currency = asset.currency();
        ObjectNode json = Sparse.at(row).put("accountID", row.id("account_id")).setAll(asset.named());
        json.put("currency", currency.symbol());
        return switch (row.table()) {
            case CLOSE_OUTS ->
                json.put("event", "CLOSE_OUT")
                        .put("price", asset.price(row.number("price")))
                        .put("qty", asset.quantity(row.wide("position")))
                        .put("backing", currency.amount(row.wide("backing")))
                        .put("maintenanceMargin", currency.amount(row.wide("maintenance")));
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
}
