package org.tallystick.terminal.reference;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.protection.NextPhase;
import org.tallystick.client.protection.Protection;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.entry.ListedProtectionDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.TerminalSession;

/** The collar, the bands and the schedule of an instrument, in text and in JSON. */
record ProtectionView(Tradable instrument, Protection protection) {
    private static final long ABSENT = PriceProtection.ABSENT;
    private static final Protection NOTHING = new Protection(
            0, PriceProtection.Settings.NONE, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, null, "", ABSENT);

    static List<ProtectionView> of(TerminalSession desk, List<Tradable> instruments) {
        Map<Integer, Protection> byId = new HashMap<>();
        desk.list(ListKind.PROTECTIONS, ListedProtectionDecoder::new, Protection::of, any -> true)
                .forEach(each -> byId.put(each.instrumentId(), each));
        return instruments.stream()
                .map(each -> new ProtectionView(each, byId.getOrDefault(each.id(), NOTHING)))
                .toList();
    }

    static ProtectionView of(TerminalSession desk, Tradable instrument) {
        return of(desk, List.of(instrument)).get(0);
    }

    boolean isProtected() {
        return protection.settings().hasBand() || protection.settings().collar() != ABSENT;
    }

    boolean hasCalendar() {
        return !protection.calendar().isEmpty();
    }

    JsonFields json() {
        return addTo(new JsonFields().put("symbol", instrument.symbol()).put("phase", instrument.phase()));
    }

    JsonFields addTo(JsonFields json) {
        return json.put(
                        "protection",
                        PriceProtection.Settings.NONE.equals(protection.settings()) ? null : settingsJson())
                .put("nextPhase", JsonFields.of(protection.nextPhase()))
                .put("calendar", hasCalendar() ? protection.calendar() : null)
                .put(
                        "calendarEnd",
                        protection.calendarEndNs() == ABSENT ? null : EngineTime.text(protection.calendarEndNs()));
    }

    private JsonFields settingsJson() {
        PriceProtection.Settings settings = protection.settings();
        return new JsonFields()
                .put("collar", Limit.decimalText(settings.collar()))
                .put("dynamicBand", Limit.decimalText(settings.dynamicBand()))
                .put("staticBand", Limit.decimalText(settings.staticBand()))
                .put("minTicks", orNull(settings.minTicks()))
                .put("auctionSeconds", orNull(settings.auctionSeconds()))
                .put("randomEndSeconds", orNull(settings.randomEndSeconds()))
                .put("referencePrice", price(protection.referencePrice()))
                .put("staticReferencePrice", price(protection.staticReferencePrice()))
                .put("lowerBand", price(protection.lowerBand()))
                .put("upperBand", price(protection.upperBand()))
                .put("lowerCollar", price(protection.lowerCollar()))
                .put("upperCollar", price(protection.upperCollar()));
    }

    /** Adds a row with a name and a value for all that is set. */
    TextTable addTo(TextTable table) {
        if (isProtected()) {
            addProtection(table);
        }
        if (protection.nextPhase() != null) {
            table.row("next phase", next());
        }
        if (hasCalendar()) {
            table.row(
                    "calendar",
                    protection.calendar() + ", "
                            + (protection.calendarEndNs() == ABSENT ? "without steps" : "until " + calendarEnd()));
        }
        return table;
    }

    private void addProtection(TextTable table) {
        PriceProtection.Settings settings = protection.settings();
        table.row(
                        "collar",
                        percent(settings.collar())
                                + (protection.lowerCollar() == ABSENT
                                        ? ""
                                        : ": no sell below " + price(protection.lowerCollar()) + ", no buy above "
                                                + price(protection.upperCollar())))
                .row(
                        "dynamic band",
                        percent(settings.dynamicBand()) + around(settings.dynamicBand(), protection.referencePrice()))
                .row(
                        "static band",
                        percent(settings.staticBand())
                                + around(settings.staticBand(), protection.staticReferencePrice()));
        if (settings.minTicks() > 0) {
            table.row("minimum width", Phrases.count(settings.minTicks(), "tick"));
        }
        if (protection.lowerBand() != ABSENT) {
            table.row("may trade", band());
        }
        if (settings.hasBand()) {
            table.row(
                    "at a band",
                    settings.auctionSeconds() > 0
                            ? "volatility auction of " + settings.auctionSeconds() + " s"
                                    + (settings.randomEndSeconds() > 0
                                            ? ", random end within " + settings.randomEndSeconds() + " s"
                                            : "")
                            : "the rest of the order is cancelled");
        }
        table.row(
                "reference",
                protection.referencePrice() == ABSENT
                        ? "none until the first trade; see 'tally instrument reference'"
                        : price(protection.referencePrice()));
    }

    /** The prices that both bands allow now. */
    String band() {
        return protection.lowerBand() == ABSENT
                ? "-"
                : price(protection.lowerBand()) + " to " + price(protection.upperBand());
    }

    String next() {
        NextPhase next = protection.nextPhase();
        return next == null
                ? "-"
                : Phrases.word(next.phase()) + " at " + time(next.timeNs())
                        + (next.latestTimeNs() > next.timeNs()
                                ? ", +" + TimeUnit.NANOSECONDS.toSeconds(next.latestTimeNs() - next.timeNs())
                                        + " s at most"
                                : "");
    }

    String calendarEnd() {
        return protection.calendarEndNs() == ABSENT ? "-" : time(protection.calendarEndNs());
    }

    /** In UTC, to the second. */
    static String time(long timeNs) {
        return EngineTime.text(timeNs - Math.floorMod(timeNs, TimeUnit.SECONDS.toNanos(1)));
    }

    static String percent(long value) {
        return value == ABSENT ? "off" : Limit.decimalText(value) + "%";
    }

    private String around(long width, long price) {
        return width == ABSENT || price == ABSENT ? "" : " around " + price(price);
    }

    private String price(long price) {
        return Amounts.priceOrNull(instrument, price);
    }

    private static Integer orNull(int value) {
        return value == PriceProtection.ABSENT_INT ? null : value;
    }
}
