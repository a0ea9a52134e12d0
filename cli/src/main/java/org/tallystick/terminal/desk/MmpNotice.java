package org.tallystick.terminal.desk;

import java.util.Objects;
import org.tallystick.base.Phrases;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.protection.Limit;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.entry.MmpReportDecoder;

/** A report of a triggered market maker protection, in words and in JSON. */
public record MmpNotice(TerminalSession desk, MmpReportDecoder report) {
    /** What a protection covers. The symbol may be null, and the group null or empty. */
    public static String scope(String symbol, String group) {
        if (symbol != null) {
            return symbol;
        }
        return group == null || group.isEmpty() ? "all instruments" : "group " + group;
    }

    /** The end of a freeze; null if only a reset ends it. */
    public static String end(long frozenUntilNs) {
        return frozenUntilNs == ExchangeCommands.ABSENT ? null : EngineTime.text(frozenUntilNs);
    }

    public static String freeze(long frozenUntilNs) {
        return "frozen until " + Objects.requireNonNullElse(end(frozenUntilNs), "a reset");
    }

    private String symbol() {
        return report.instrumentId() < 0
                ? null
                : desk.directory().instrument(report.instrumentId()).symbol();
    }

    public String line() {
        return "mmp of account " + desk.directory().account(report.accountId()).label() + ", "
                + scope(symbol(), report.mmpGroup()) + ": "
                + Phrases.word(report.mmpLimit()) + " limit reached (bought " + Limit.decimalText(report.boughtQty())
                + ", sold " + Limit.decimalText(report.soldQty())
                + "), " + freeze(report.frozenUntil());
    }

    public JsonFields json() {
        return new JsonFields()
                .put("account", desk.directory().account(report.accountId()).name())
                .put("symbol", symbol())
                .put("group", report.mmpGroup().isEmpty() ? null : report.mmpGroup())
                .put("limit", report.mmpLimit())
                .put("bought", Limit.decimalText(report.boughtQty()))
                .put("sold", Limit.decimalText(report.soldQty()))
                .put("frozenUntil", end(report.frozenUntil()));
    }
}
