package org.tallystick.terminal.reference;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.Safeguards;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.JsonFields;

/** Whether a derivative's prices are fresh, with its guard, price age and budget, in text and in JSON. */
public record SafeguardsView(ClearedInstrument instrument) {
    /** The heading of {@link #status}. */
    public static final String STATUS = "status";

    private static final List<String> HEADINGS = List.of("guard", "price age", "budget", "spent", STATUS);

    /** The columns that a list of these instruments gains: none without a derivative. */
    static List<String> headings(Collection<ClearedInstrument> all) {
        return all.stream().anyMatch(SafeguardsView::appliesTo) ? HEADINGS : List.of();
    }

    /** Whether it is a live derivative. It may be null. */
    static boolean appliesTo(ClearedInstrument instrument) {
        return instrument != null && instrument.isDerivative() && !instrument.isExpired();
    }

    /** For those headings. The instrument is null where it is not cleared. */
    static List<String> cells(List<String> headings, ClearedInstrument instrument) {
        if (!appliesTo(instrument)) {
            return Collections.nCopies(headings.size(), "-");
        }
        SafeguardsView view = new SafeguardsView(instrument);
        return List.of(
                view.guard(),
                view.priceAge(),
                Amounts.text(instrument.safeguards().budget()),
                Amounts.text(instrument.safeguards().spentToday()),
                view.status());
    }

    /** {@code ok}, or all that is wrong. */
    public String status() {
        StringJoiner status = new StringJoiner(", ").setEmptyValue("ok");
        if (instrument.safeguards().isStale()) {
            status.add("stale");
        }
        return (held() == null ? status : status.add(held())).toString();
    }

    /** {@code index 52000 held}, or null. */
    String held() {
        Safeguards it = instrument.safeguards();
        return it.heldPrice() == null
                ? null
                : Phrases.word(it.heldKind()) + " " + it.heldPrice().toPlainString() + " held";
    }

    /** Adds a row with a name and a value for each. */
    void addTo(TextTable table) {
        Safeguards it = instrument.safeguards();
        if (it.isInForce()) {
            table.row(
                            "budget",
                            instrument.quote().text(it.budget()) + " a day, "
                                    + it.spentToday().toPlainString() + " spent today")
                    .row("price guard", guard())
                    .row("price age", priceAge());
        }
        if (it.anchor() != null) {
            table.row("last accepted", it.anchor().toPlainString() + " at " + ProtectionView.time(it.anchorTimeNs()));
        }
        table.row(STATUS, status() + (it.isStale() ? ": orders must reduce a position" : ""));
        if (it.heldPrice() != null) {
            String price = instrument.symbol() + " " + it.heldPrice().toPlainString();
            table.row(
                    "if it is right",
                    it.heldKind() == OutsidePrice.FINAL
                            ? "tally money final " + price + " --confirm"
                            : "tally money confirm " + price);
        }
    }

    public JsonFields addTo(JsonFields json) {
        Safeguards it = instrument.safeguards();
        return json.put("stale", it.isStale())
                .put("heldPrice", it.heldPrice())
                .put("heldKind", it.heldKind())
                .put("maxJump", maxJump())
                .put("maxPriceAgeMs", it.maxPriceAgeMs() == ClearingTerms.ABSENT ? null : it.maxPriceAgeMs())
                .put("anchorPrice", it.anchor())
                .put("anchorTime", it.anchor() == null ? null : EngineTime.text(it.anchorTimeNs()))
                .put("budget", it.budget())
                .put("spentToday", it.spentToday());
    }

    /** The price guard in percent, or null. */
    String maxJump() {
        Safeguards it = instrument.safeguards();
        return it.maxJump() == null ? null : it.maxJump().stripTrailingZeros().toPlainString();
    }

    String guard() {
        return maxJump() == null ? MarginOptions.OFF : maxJump() + "%";
    }

    private String priceAge() {
        int ageMs = instrument.safeguards().maxPriceAgeMs();
        return ageMs == ClearingTerms.ABSENT ? MarginOptions.OFF : DecimalText.toShortString(ageMs, 3) + " s";
    }
}
