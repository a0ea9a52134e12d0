package org.tallystick.terminal.desk;

import org.tallystick.base.Phrases;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.types.AlertStateDecoder;
import org.tallystick.codecs.types.AlertStatus;

/** A report of an alert, in words and in JSON. */
public record AlertNews(TerminalSession desk, AlertReportDecoder report) {
    public String line() {
        AlertStateDecoder alert = report.alert();
        Tradable instrument = desk.directory().instrument(alert.instrumentId());
        return "alert " + alert.alertId() + ": " + instrument.symbol() + " "
                + Phrases.word(alert.condition()).replace('-', ' ')
                + " " + instrument.priceText(alert.price()) + (alert.note().isEmpty() ? "" : " (" + alert.note() + ")")
                + switch (report.status()) {
                    case TRIGGERED -> ": triggered at " + instrument.priceText(alert.lastPx());
                    case CANCELLED -> ": cancelled";
                    default -> ": waiting";
                };
    }

    public JsonFields json() {
        AlertStateDecoder alert = report.alert();
        Tradable instrument = desk.directory().instrument(alert.instrumentId());
        return new JsonFields()
                .put("alertId", alert.alertId())
                .put("symbol", instrument.symbol())
                .put("condition", alert.condition())
                .put("price", instrument.priceText(alert.price()))
                .put("status", report.status() == AlertStatus.LISTED ? AlertStatus.SET : report.status())
                .optional("lastPrice", Amounts.priceOrNull(instrument, alert.lastPx()))
                .put("account", desk.directory().account(alert.accountId()).name())
                .put("note", alert.note());
    }
}
