package org.tallystick.terminal.money;

import java.math.BigDecimal;
import org.tallystick.client.clearing.Asset;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.events.DebtChangedDecoder;
import org.tallystick.codecs.types.DebtCause;
import org.tallystick.terminal.desk.JsonFields;

/** A change of an account's debt in a statement. Only a repayment also moves money. */
record DebtRow(long seq, long timeNs, int accountId, int instrumentId, Asset asset, DebtCause cause, BigDecimal debt) {
    static DebtRow of(long seq, long timeNs, DebtChangedDecoder event, Asset asset) {
        return new DebtRow(
                seq,
                timeNs,
                event.accountId(),
                event.instrumentId(),
                asset,
                event.debtCause(),
                asset.amount(event.debt()));
    }

    String line(String account) {
        String what = switch (cause) {
            case UNPAID -> "loss left unpaid";
            case REPAID -> debt.signum() == 0 ? "debt repaid" : "debt partly repaid";
            default -> "debt written off";
        };
        return "account " + account + ": " + what + ", owes " + asset.text(debt);
    }

    JsonFields addTo(JsonFields json) {
        return json.put("seq", seq)
                .put("time", EngineTime.text(timeNs))
                .put("kind", cause)
                .put("asset", asset.symbol())
                .put("debt", debt);
    }
}
