package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.tallystick.archive.table.EventRow;

/** A price alert after one of its events. */
public record AlertInfo(Asset asset, EventRow event) {
    public long alertId() {
        return event.number("alert_id");
    }

    public int accountId() {
        return event.id("account_id");
    }

    /** {@return {@code SET}, {@code CANCELLED} or {@code TRIGGERED}} */
    public String status() {
        return event.text("kind");
    }

    public ObjectNode json() {
        return asset.named()
                .put("alertID", Sparse.id(alertId()))
                .put("accountID", accountId())
                .put("triggerPrice", asset.price(event.number("price")))
                .put("direction", event.text("condition"))
                .put("note", event.text("note"))
                .put("status", status())
                .put("lastPrice", asset.price(event.number("last_price")))
                .setAll(Sparse.at(event));
    }
}
