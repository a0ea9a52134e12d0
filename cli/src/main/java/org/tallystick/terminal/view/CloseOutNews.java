package org.tallystick.terminal.view;

import java.math.BigDecimal;
import java.util.function.IntFunction;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.terminal.desk.DeskDirectory;
import org.tallystick.terminal.desk.JsonFields;

/** The close-out of a position, in words and in JSON. */
record CloseOutNews(
        DeskDirectory.FirmAccount account,
        ClearedInstrument instrument,
        BigDecimal position,
        BigDecimal mark,
        BigDecimal backing,
        BigDecimal maintenance) {
    static CloseOutNews of(DeskDirectory directory, ClosedOutDecoder event) {
        ClearedInstrument instrument = directory.cleared(event.instrumentId());
        IntFunction<ExactNumber> wide = field -> new ExactNumber().read(event.buffer(), event.offset() + field);
        return new CloseOutNews(
                directory.account(event.accountId()),
                instrument,
                instrument.quantity(wide.apply(ClosedOutDecoder.positionEncodingOffset())),
                instrument.price(event.price()),
                instrument.quote().amount(wide.apply(ClosedOutDecoder.backingEncodingOffset())),
                instrument.quote().amount(wide.apply(ClosedOutDecoder.maintenanceEncodingOffset())));
    }

    String line() {
        return "account " + account.label() + ": " + (position.signum() > 0 ? "long " : "short ")
                + position.abs().toPlainString() + " " + instrument.symbol() + " closed out at " + mark.toPlainString()
                + " (backing " + instrument.quote().text(backing) + ", maintenance margin "
                + maintenance.toPlainString() + ")";
    }

    JsonFields json() {
        return new JsonFields()
                .put("account", account.name())
                .put("symbol", instrument.symbol())
                .put("quantity", position)
                .put("mark", mark)
                .put("asset", instrument.quote().symbol())
                .put("backing", backing)
                .put("maintenanceMargin", maintenance);
    }
}
