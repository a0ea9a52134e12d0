package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;

/** A price alert after one of its events. */
public record AlertInfo(Asset asset, EventRow event) {
    public long alertId() {
        return event.get(Numeric.ALERT_ID);
    }

    public int accountId() {
        return event.get(Id.ACCOUNT_ID);
    }

    /** {@return {@code SET}, {@code CANCELLED} or {@code TRIGGERED}} */
    public String status() {
        return event.get(Text.KIND);
    }

    public ObjectNode json() {
        return asset.named()
                .put("alertID", Sparse.id(alertId()))
                .put("accountID", accountId())
                .put("triggerPrice", asset.price(event.get(Numeric.PRICE)))
                .put("direction", event.get(Text.CONDITION))
                .put("note", event.get(Text.NOTE))
                .put("status", status())
                .put("lastPrice", asset.price(event.get(Numeric.LAST_PRICE)))
                .setAll(Sparse.at(event));
    }
}
