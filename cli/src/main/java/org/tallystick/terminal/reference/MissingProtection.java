package org.tallystick.terminal.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.admin.internal.ListingChoice;
import org.tallystick.admin.internal.ProtectionCommands;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.protection.Limit;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;

/**
 * A protection that an instrument lacks.
 *
 * @param command the words after {@code tally} that add it. A word in capitals is a value that has no default
 */
record MissingProtection(String symbol, String name, List<String> command) {
    /** All that an instrument lacks. {@code cleared} is null if it is not cleared. */
    static List<MissingProtection> of(ProtectionView view, ClearedInstrument cleared) {
        String symbol = view.instrument().symbol();
        List<MissingProtection> all = new ArrayList<>();
        if (cleared != null && cleared.isExpired()) {
            return all;
        }
        PriceProtection.Settings settings = view.protection().settings();
        PriceProtection.Settings defaults = PriceProtection.Settings.DEFAULTS;
        // --defaults would also replace a price guard.
        String guard = cleared == null ? null : new SafeguardsView(cleared).maxJump();
        if (!view.isProtected()) {
            all.add(protect(symbol, "collar, bands", "--defaults" + (guard == null ? "" : " --price-guard " + guard)));
        } else if (settings.collar() == PriceProtection.ABSENT) {
            all.add(protect(symbol, "collar", "--collar " + Limit.decimalText(defaults.collar())));
        } else if (!settings.hasBand()) {
            all.add(protect(
                    symbol,
                    "bands",
                    "--dynamic-band " + Limit.decimalText(defaults.dynamicBand()) + " --static-band "
                            + Limit.decimalText(defaults.staticBand()) + " --auction-seconds "
                            + defaults.auctionSeconds() + " --random-end-seconds " + defaults.randomEndSeconds()));
        }
        if (SafeguardsView.appliesTo(cleared)) {
            addSafeguards(all, cleared);
        }
        return all;
    }

    private static void addSafeguards(List<MissingProtection> all, ClearedInstrument derivative) {
        String symbol = derivative.symbol();
        boolean hasSchedule = derivative.settlementTerms().fundingIntervalMs() != ClearingTerms.ABSENT;
        if (derivative.safeguards().maxJump() == null) {
            all.add(lack(symbol, "price guard", "money guard", ProtectionCommands.DEFAULT_GUARD));
        }
        // Scheduled funding waits for an index.
        if (derivative.index() == null
                && (hasSchedule
                        || ListingChoice.neededFor(derivative.terms(), true).contains(ListingChoice.INDEX))) {
            all.add(lack(symbol, "index", "money index", "PRICE"));
        }
        if (derivative.safeguards().maxPriceAgeMs() == ClearingTerms.ABSENT) {
            all.add(lack(symbol, "maximum price age", "money terms", "--max-price-age INTERVAL"));
        }
        if (derivative.terms().kind() == ClearingKind.PERPETUAL && !hasSchedule) {
            all.add(lack(symbol, "funding interval", "money funding-terms", "--every INTERVAL"));
        }
    }

    private static MissingProtection protect(String symbol, String name, String options) {
        return lack(symbol, name, "instrument protect", options);
    }

    private static MissingProtection lack(String symbol, String name, String command, String arguments) {
        return new MissingProtection(
                symbol,
                name,
                Stream.of(command.split(" "), new String[] {symbol}, arguments.split(" "))
                        .flatMap(Stream::of)
                        .toList());
    }
}
