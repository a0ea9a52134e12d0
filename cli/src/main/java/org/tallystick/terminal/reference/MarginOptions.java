package org.tallystick.terminal.reference;

import static org.tallystick.terminal.desk.Wording.require;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.client.clearing.Asset;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.Interval;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options for a derivative's replaceable margin parameters. Wrong usage is an {@link IllegalArgumentException}. */
final class MarginOptions {
    /** The value that removes a setting. */
    static final String OFF = "off";

    /** A percentage with four decimals is a number of parts per million. */
    private static final int PERCENT_DECIMALS = 4;

    @Option(
            names = "--margin",
            paramLabel = "INITIAL/MAINTENANCE",
            description = "The margins of a derivative in percent, like 10/5.")
    private String margin;

    @Option(
            names = "--tier",
            paramLabel = "VALUE:INITIAL/MAINTENANCE",
            description =
                    "The margins of the part of a position's value above this one. Repeat it with ascending values.")
    private List<String> tiers = new ArrayList<>();

    @Option(
            names = "--house-range",
            paramLabel = "PERCENT",
            description = "How far from the mark the liquidation account trades. Without it: the maintenance margin.")
    private String houseRange;

    @Option(
            names = "--max-price-age",
            paramLabel = "INTERVAL",
            description =
                    "While the latest index or given mark is older than this, like 30s, orders must reduce a position. A new derivative needs it, or 'off'.")
    private String maxPriceAge;

    boolean isGiven() {
        return margin != null || !tiers.isEmpty() || houseRange != null || maxPriceAge != null;
    }

    boolean hasMargin() {
        return margin != null;
    }

    /** Whether a maximum price age or 'off' is given. */
    boolean statesPriceAge() {
        return maxPriceAge != null;
    }

    /** The margin parameters of a new derivative. */
    MarginTerms terms(Asset quote) {
        return appliedTo(new MarginTerms(List.of(), ClearingTerms.ABSENT, ClearingTerms.ABSENT), quote);
    }

    /** The current parameters, overridden by the options. */
    MarginTerms appliedTo(MarginTerms present, Asset quote) {
        return new MarginTerms(
                tiers(present.tiers(), quote),
                houseRange == null ? present.houseRangePpm() : houseRangePpm(),
                maxPriceAge == null ? present.maxPriceAgeMs() : maxPriceAgeMs());
    }

    private int houseRangePpm() {
        return OFF.equalsIgnoreCase(houseRange)
                ? ClearingTerms.ABSENT
                : ppm("--house-range", houseRange, 0, Contract.MILLION - 1);
    }

    /** {@link ClearingTerms#ABSENT} unless one is named. */
    int maxPriceAgeMs() {
        try {
            return maxPriceAge == null || OFF.equalsIgnoreCase(maxPriceAge)
                    ? ClearingTerms.ABSENT
                    : millis("--max-price-age", new Interval().convert(maxPriceAge));
        } catch (TypeConversionException e) {
            throw new IllegalArgumentException("--max-price-age: " + e.getMessage(), e);
        }
    }

    static int millis(String option, Duration time) {
        require(time.toMillis() >= 1 && time.toMillis() <= Integer.MAX_VALUE, option + ": expected 1ms to 24d");
        return (int) time.toMillis();
    }

    private List<ClearingTerms.Tier> tiers(List<ClearingTerms.Tier> present, Asset quote) {
        if (tiers.size() >= MessageLimits.MAX_TIERS) {
            throw new CommandFailure(
                    RejectReason.BAD_TIERS,
                    "A derivative has at most " + MessageLimits.MAX_TIERS + " tiers, and these are "
                            + (tiers.size() + 1) + " with that of --margin.");
        }
        List<ClearingTerms.Tier> all =
                new ArrayList<>(List.of(margin == null ? present.get(0) : tier("--margin", 0, margin)));
        if (tiers.isEmpty()) {
            present.stream().skip(1).forEach(all::add);
        } else if (tiers.size() == 1 && OFF.equalsIgnoreCase(tiers.get(0))) {
            return all;
        }
        for (String text : tiers) {
            String[] parts = text.split(":", -1);
            require(parts.length == 2, "--tier " + text + ": expected a value and two percentages, like 50000:20/10");
            BigDecimal before = quote.amount(all.get(all.size() - 1).fromValue());
            if (new BigDecimal(Amounts.number("value", parts[0])).compareTo(before) <= 0) {
                throw new CommandFailure(
                                RejectReason.BAD_TIERS,
                                "The tiers are out of order: the one from " + parts[0] + " follows the one from "
                                        + quote.text(before) + ".")
                        .bounded("tier", before.toPlainString());
            }
            all.add(tier("--tier", Amounts.money(quote, parts[0]), parts[1]));
        }
        return all;
    }

    private static ClearingTerms.Tier tier(String option, long fromValue, String rates) {
        String[] parts = rates.split("/", -1);
        require(
                parts.length == 2,
                option + " " + rates + ": expected the initial and the maintenance margin in percent, like 10/5");
        int initial = ppm(option, parts[0], 1, Contract.MILLION);
        int maintenance = ppm(option, parts[1], 1, Contract.MILLION);
        if (maintenance >= initial) {
            throw new CommandFailure(
                            RejectReason.BAD_TIERS,
                            "The maintenance margin of " + percent(maintenance) + " is not below the initial margin of "
                                    + percent(initial) + ".")
                    .bounded(option.substring(2), percentNumber(initial));
        }
        return new ClearingTerms.Tier(fromValue, initial, maintenance);
    }

    static int ppm(String option, String text, int least, int most) {
        long ppm = DecimalText.parse(text.replaceFirst("%$", ""), PERCENT_DECIMALS);
        require(
                ppm >= least && ppm <= most,
                option + " " + text + ": expected a percentage from " + percentNumber(least) + " to "
                        + percentNumber(most) + " with at most four decimals");
        return (int) ppm;
    }

    static String percent(int ppm) {
        return percentNumber(ppm) + "%";
    }

    static String percentNumber(int ppm) {
        return DecimalText.toShortString(ppm, PERCENT_DECIMALS);
    }
}
