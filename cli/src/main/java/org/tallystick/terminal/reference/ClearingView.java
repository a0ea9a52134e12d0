package org.tallystick.terminal.reference;

import java.util.Collections;
import java.util.List;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.protection.Limit;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.JsonFields;

/** How an instrument is cleared, in text and in JSON. */
record ClearingView(ClearedInstrument instrument) {
    /** The headings of {@link #cells}. */
    static final List<String> HEADINGS = List.of("kind", "asset", "fees %", "margin %", "mark", "index", "fund");

    /** For a list. The instrument is null where it is not cleared. */
    static List<String> cells(ClearedInstrument instrument) {
        if (instrument == null) {
            return Collections.nCopies(HEADINGS.size(), "-");
        }
        List<ClearingTerms.Tier> tiers = instrument.terms().tiers();
        return List.of(
                new ClearingView(instrument).kind(),
                instrument.quote().symbol(),
                pair(instrument.makerFeePpm(), instrument.takerFeePpm()),
                tiers.isEmpty()
                        ? "-"
                        : pair(tiers.get(0).initialPpm(), tiers.get(0).maintenancePpm())
                                + (tiers.size() > 1 ? "+" : ""),
                Amounts.text(instrument.mark()),
                Amounts.text(instrument.index()),
                instrument.isDerivative() ? instrument.pool().toPlainString() : "-");
    }

    private static String pair(int firstPpm, int secondPpm) {
        return Limit.decimalText(firstPpm) + "/" + Limit.decimalText(secondPpm);
    }

    String kind() {
        return Phrases.word(instrument.terms().kind()) + (instrument.isExpired() ? ", expired" : "");
    }

    /** Adds a row with a name and a value for each parameter. */
    TextTable addTo(TextTable table, boolean hasFairClearing) {
        ClearingTerms terms = instrument.terms();
        table.row("quote asset", instrument.quote().symbol());
        if (!instrument.isDerivative()) {
            table.row("base asset", instrument.base().symbol());
        }
        table.row("fees", fees(terms.makerFeePpm(), terms.takerFeePpm()));
        if (instrument.makerFeePpm() != terms.makerFeePpm() || instrument.takerFeePpm() != terms.takerFeePpm()) {
            table.row("your fees", fees(instrument.makerFeePpm(), instrument.takerFeePpm()));
        }
        return instrument.isDerivative() ? addDerivative(table, terms, hasFairClearing) : table;
    }

    private TextTable addDerivative(TextTable table, ClearingTerms terms, boolean hasFairClearing) {
        for (ClearingTerms.Tier tier : terms.tiers()) {
            table.row(
                    "margin",
                    "initial " + MarginOptions.percent(tier.initialPpm()) + ", maintenance "
                            + MarginOptions.percent(tier.maintenancePpm())
                            + (tier.fromValue() == 0
                                    ? ""
                                    : " above "
                                            + instrument
                                                    .quote()
                                                    .text(instrument.quote().amount(tier.fromValue()))));
        }
        table.row("multiplier", terms.multiplier())
                .row(
                        "mark",
                        Amounts.text(instrument.mark())
                                + (terms.markIntervalMs() == ClearingTerms.ABSENT
                                        ? ""
                                        : ", computed " + DecimalText.toShortString(terms.markIntervalMs(), 3)
                                                + " s after each settlement cycle"));
        if (terms.kind() == ClearingKind.PERPETUAL || instrument.safeguards().isInForce()) {
            table.row("index", Amounts.text(instrument.index()));
        }
        table.row("insurance fund", instrument.quote().text(instrument.pool()))
                .row("liquidation range", MarginOptions.percent(houseRangePpm()) + rangeNote());
        if (terms.maxPositions() != ClearingTerms.ABSENT) {
            table.row("positions", "at most " + terms.maxPositions());
        }
        if (!instrument.isExpired()) {
            if (hasFairClearing) {
                new SettlementView(instrument).addTo(table);
            }
            new SafeguardsView(instrument).addTo(table);
        }
        return table;
    }

    private String rangeNote() {
        int lowest = instrument.terms().tiers().stream()
                .mapToInt(ClearingTerms.Tier::maintenancePpm)
                .min()
                .orElseThrow();
        return instrument.safeguards().isInForce() && lowest < houseRangePpm()
                ? ", limited to the maintenance margin of " + MarginOptions.percent(lowest)
                : "";
    }

    private int houseRangePpm() {
        ClearingTerms terms = instrument.terms();
        return terms.houseRangePpm() == ClearingTerms.ABSENT
                ? terms.tiers().get(0).maintenancePpm()
                : terms.houseRangePpm();
    }

    private static String fees(int makerPpm, int takerPpm) {
        return "maker " + MarginOptions.percent(makerPpm) + ", taker " + MarginOptions.percent(takerPpm);
    }

    /** Null for null. Rates are in parts per million. */
    static JsonFields json(ClearedInstrument instrument) {
        return instrument == null ? null : new ClearingView(instrument).json();
    }

    private JsonFields json() {
        ClearingTerms terms = instrument.terms();
        JsonFields json = new JsonFields()
                .put("kind", terms.kind())
                .put("quoteAsset", instrument.quote().symbol())
                .put("makerFeePpm", terms.makerFeePpm())
                .put("takerFeePpm", terms.takerFeePpm())
                .put("ownMakerFeePpm", instrument.makerFeePpm())
                .put("ownTakerFeePpm", instrument.takerFeePpm());
        if (!instrument.isDerivative()) {
            return json.put("baseAsset", instrument.base().symbol());
        }
        json.put("multiplier", terms.multiplier())
                .each(
                        "tiers",
                        terms.tiers(),
                        tier -> new JsonFields()
                                .put("fromValue", instrument.quote().amount(tier.fromValue()))
                                .put("initialPpm", tier.initialPpm())
                                .put("maintenancePpm", tier.maintenancePpm()))
                .put("markIntervalMs", orNull(terms.markIntervalMs()))
                .put("houseRangePpm", houseRangePpm())
                .put("maxPositions", orNull(terms.maxPositions()))
                .put("mark", instrument.mark())
                .put("index", instrument.index())
                .put("pool", instrument.pool())
                .put("expired", instrument.isExpired());
        return new SafeguardsView(instrument).addTo(new SettlementView(instrument).addTo(json));
    }

    static Integer orNull(int value) {
        return value == ClearingTerms.ABSENT ? null : value;
    }
}
