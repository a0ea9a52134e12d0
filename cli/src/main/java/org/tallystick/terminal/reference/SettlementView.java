package org.tallystick.terminal.reference;

import static org.tallystick.codecs.clearing.ClearingTerms.ABSENT;

import java.math.BigDecimal;
import java.util.function.Consumer;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.NextFunding;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.terminal.console.Interval;
import org.tallystick.terminal.desk.JsonFields;

/** A derivative's liquidation fee, funding terms, basis and next funding, in text and in JSON. */
record SettlementView(ClearedInstrument instrument) {
    private boolean isPerpetual() {
        return instrument.terms().kind() == ClearingKind.PERPETUAL;
    }

    /** Whether it still liquidates or pays funding as under version 4 of the rules. */
    boolean hasOldTerms() {
        SettlementTerms terms = instrument.settlementTerms();
        return terms.liquidationFeePpm() == ABSENT || isPerpetual() && terms.fundingPeriodMs() == ABSENT;
    }

    /** Warns if the exchange pays scheduled funding on a mark price that does not follow the market. */
    void warnOfFixedMark(int rulesVersion, Consumer<String> warnings) {
        if (instrument.settlementTerms().fundingIntervalMs() != ABSENT
                && instrument.terms().markIntervalMs() == ABSENT
                && !new Rules(rulesVersion).has(Rules.Feature.LIVE_PRICES)) {
            warnings.accept(instrument.symbol()
                    + " has scheduled funding but no mark interval. Under version " + rulesVersion
                    + " of the rules its mark price stays while the index moves, and traders pay funding on the gap."
                    + " Run 'tally cluster upgrade', send marks too with 'tally money feed --set mark,index',"
                    + " or list the perpetual with --mark-interval 5s.");
        }
    }

    /** How long an operator's reference price lasts, as a sentence; null unless index prices replace it. */
    String referenceLifetime(int rulesVersion) {
        if (instrument == null
                || instrument.index() == null
                || !new Rules(rulesVersion).has(Rules.Feature.RESETTING_ANCHORS)) {
            return null;
        }
        return "A reference price lasts until the next index price."
                + (isPerpetual()
                        ? ""
                        : " To keep a distance from the index, set a basis: tally money basis " + instrument.symbol()
                                + " PERCENT");
    }

    /** Adds a row with a name and a value for each. */
    void addTo(TextTable table) {
        SettlementTerms terms = instrument.settlementTerms();
        if (terms.liquidationFeePpm() == ABSENT) {
            table.row("liquidation fee", "the whole charge, as in version 4")
                    .row("to change it", "tally money liquidation-fee " + instrument.symbol() + " default");
        } else {
            table.row("liquidation fee", MarginOptions.percent(terms.liquidationFeePpm()));
        }
        if (!isPerpetual()) {
            table.row("basis", terms.basisPpm() == ABSENT ? "none" : MarginOptions.percent(terms.basisPpm()));
        } else if (terms.fundingPeriodMs() == ABSENT) {
            table.row("funding", "the whole premium at each command, as in version 4")
                    .row("to change it", "tally money funding-terms " + instrument.symbol() + " --every 8h");
        } else {
            boolean isScheduled = terms.fundingIntervalMs() != ABSENT;
            table.row(
                    "funding",
                    "period " + Interval.text(terms.fundingPeriodMs()) + ", paid "
                            + (isScheduled ? "every " + Interval.text(terms.fundingIntervalMs()) : "only on command"));
            if (isScheduled) {
                table.row("next funding", nextFunding());
            }
        }
    }

    private String nextFunding() {
        NextFunding next = instrument.nextFunding();
        if (next == null) {
            return "none until it has an index";
        }
        BigDecimal percent = next.rate().abs().movePointRight(2).stripTrailingZeros();
        return ProtectionView.time(next.timeNs()) + (next.rate().signum() < 0 ? ", shorts" : ", longs") + " pay about "
                + percent.toPlainString() + "%";
    }

    JsonFields addTo(JsonFields json) {
        SettlementTerms terms = instrument.settlementTerms();
        NextFunding next = instrument.nextFunding();
        return json.put("liquidationFeePpm", ClearingView.orNull(terms.liquidationFeePpm()))
                .put("fundingPeriodMs", ClearingView.orNull(terms.fundingPeriodMs()))
                .put("fundingIntervalMs", ClearingView.orNull(terms.fundingIntervalMs()))
                .put("basisPpm", ClearingView.orNull(terms.basisPpm()))
                .put("nextFundingTime", next == null ? null : EngineTime.text(next.timeNs()))
                .put("nextFundingRate", next == null ? null : next.rate());
    }
}
