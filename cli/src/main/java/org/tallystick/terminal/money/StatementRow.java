package org.tallystick.terminal.money;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.client.clearing.StatementEntry;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.schema.CsvText;
import org.tallystick.terminal.desk.AboutAccounts;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ReportFormatter;

/** An entry with the account's balance after it. The names are null where it has no instrument or other account. */
record StatementRow(
        StatementEntry entry, NameDirectory.Account account, BigDecimal balance, String symbol, String otherAccount) {
    String causeId() {
        return switch (entry.kind()) {
            case HOLD, RELEASE, TRADE, FEE, REBATE, BUST -> ReportFormatter.number(entry.causeId());
            default -> entry.causeId() == Long.MIN_VALUE ? null : Long.toString(entry.causeId());
        };
    }

    String cause() {
        String cause = switch (entry.kind()) {
            case HOLD, RELEASE -> "order ";
            case TRADE, FEE, REBATE, BUST -> "trade ";
            default -> "reference ";
        };
        return Stream.of(
                        symbol,
                        otherAccount == null ? null : (entry.amount().signum() < 0 ? "to " : "from ") + otherAccount,
                        causeId() == null ? null : cause + causeId())
                .filter(Objects::nonNull)
                .collect(Collectors.joining(", "));
    }

    /** Its place in a statement. Of one transfer, the payer's entry is the first. */
    long rank() {
        return 2 * entry.seq() + (entry.amount().signum() < 0 ? 0 : 1);
    }

    JsonFields json(String owner) {
        return AboutAccounts.json(account, owner)
                .put("seq", entry.seq())
                .put("time", EngineTime.text(entry.timeNs()))
                .put("asset", entry.asset().symbol())
                .put("kind", entry.kind())
                .put("amount", entry.amount())
                .put("balance", balance)
                .put("cash", entry.cash())
                .put("symbol", symbol)
                .put("causeId", causeId())
                .put("otherAccount", otherAccount)
                .optional("instrumentId", entry.instrumentId() == 0 ? null : entry.instrumentId());
    }

    String csv(String owner) {
        return String.join(
                ",",
                Long.toString(entry.seq()),
                EngineTime.text(entry.timeNs()),
                field(owner),
                field(account.name()),
                field(entry.asset().symbol()),
                entry.kind().name(),
                entry.amount().toPlainString(),
                balance.toPlainString(),
                entry.cash().toPlainString(),
                field(symbol),
                Objects.requireNonNullElse(causeId(), ""),
                field(otherAccount));
    }

    private static String field(String text) {
        return text == null ? "" : CsvText.field(text);
    }
}
