package org.tallystick.terminal.reference;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskDirectory;
import picocli.CommandLine.Option;

/** The options of {@code instrument add} that make an instrument cleared. Wrong usage is an {@link IllegalArgumentException}. */
final class ClearingOptions {
    /** A percentage with four decimals is a number of parts per million. */
    private static final int PERCENT_DECIMALS = 4;

    private static final int MOST_POSITIONS = 262_144;

    @Option(
            names = "--quote",
            paramLabel = "ASSET",
            description = "Clear its trades: values, fees and margin are in this asset.")
    private String quoteSymbol;

    @Option(names = "--base", paramLabel = "ASSET", description = "Spot: the asset that a trade delivers.")
    private String baseSymbol;

    @Option(names = "--future", description = "A future: trades change positions, which marks settle.")
    private boolean isFuture;

    @Option(names = "--perpetual", description = "A future with funding.")
    private boolean isPerpetual;

    @Option(names = "--maker-fee", paramLabel = "PERCENT", description = "Negative for a rebate; default: 0.")
    private String makerFee;

    @Option(names = "--taker-fee", paramLabel = "PERCENT", description = "Default: 0.")
    private String takerFee;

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
            names = "--multiplier",
            paramLabel = "N",
            description = "A value is quantity times price times this; default: 1.")
    private String multiplier;

    @Option(
            names = "--mark",
            paramLabel = "PRICE",
            description = "Its first mark, without which a derivative takes no orders.")
    private String mark;

    @Option(
            names = "--mark-interval",
            paramLabel = "INTERVAL",
            description = "Compute a mark this long after each run, like 5s; default: never.")
    private Duration markInterval;

    @Option(
            names = "--house-range",
            paramLabel = "PERCENT",
            description = "How far from the mark the house trades; default: the first maintenance margin.")
    private String houseRange;

    @Option(names = "--max-positions", paramLabel = "N", description = "Most accounts in it; default: 131072.")
    private String maxPositions;

    /** The asset of its prices, or null. */
    String quote() {
        return quoteSymbol;
    }

    boolean isCleared() {
        return quoteSymbol != null;
    }

    boolean isDerivative() {
        return isFuture || isPerpetual;
    }

    /** The first mark, or null. */
    String mark() {
        return mark;
    }

    /** Checks which options go together, which needs no exchange. */
    void check(boolean isSpread) {
        boolean hasDerivativeTerms = !tiers.isEmpty()
                || Stream.of(margin, multiplier, mark, markInterval, houseRange, maxPositions)
                        .anyMatch(Objects::nonNull);
        require(
                isDerivative() || !hasDerivativeTerms,
                "Margins, marks, --multiplier, --house-range and --max-positions need --future or --perpetual");
        require(
                isCleared() || !isDerivative() && baseSymbol == null && makerFee == null && takerFee == null,
                "A cleared instrument needs --quote, the asset of its prices");
        if (isCleared()) {
            require(
                    Stream.of(baseSymbol != null, isFuture, isPerpetual)
                                    .filter(each -> each)
                                    .count()
                            == 1,
                    "--quote needs exactly one of --base, --future and --perpetual");
            require(!isSpread, "A spread cannot be cleared: --spread and --quote exclude each other");
            require(!quoteSymbol.equals(baseSymbol), "--base and --quote: expected two assets");
            require(
                    !isDerivative() || margin != null,
                    "A derivative needs --margin, like 10/5 for 10% initial and 5% maintenance");
        }
    }

    /** The terms of a planned instrument. The exchange names only the field of a fault, so the figures are checked here. */
    ClearingTerms terms(DeskDirectory directory, Tradable planned) {
        Asset quote = directory.asset(quoteSymbol);
        Asset base = baseSymbol == null ? null : directory.asset(baseSymbol);
        int taker = takerFee == null ? 0 : ppm("--taker-fee", takerFee, 0, Contract.MILLION);
        int maker = makerFee == null ? 0 : ppm("--maker-fee", makerFee, -Contract.MILLION, Contract.MILLION);
        if (Math.abs(maker) > taker) {
            throw new CommandFailure(
                            RejectReason.BAD_VALUE,
                            "The maker's " + (maker < 0 ? "rebate" : "fee") + " of " + percent(Math.abs(maker))
                                    + " is above the taker's fee of " + percent(taker) + ".")
                    .bounded("maker-fee", percentNumber(taker));
        }
        require(
                markInterval == null || markInterval.toMillis() >= 1 && markInterval.toMillis() <= Integer.MAX_VALUE,
                "--mark-interval: expected 1ms to 24d");
        require(mark == null || Amounts.price(planned, mark) > 0, "--mark " + mark + ": expected a price above 0");
        ClearingTerms terms = base != null
                ? ClearingTerms.spot(base.id(), quote.id(), maker, taker)
                : new ClearingTerms(
                        isFuture ? ClearingKind.FUTURE : ClearingKind.PERPETUAL,
                        quote.id(),
                        ClearingTerms.ABSENT,
                        multiplier(),
                        maker,
                        taker,
                        tiers(quote),
                        markInterval == null ? ClearingTerms.ABSENT : (int) markInterval.toMillis(),
                        houseRange == null
                                ? ClearingTerms.ABSENT
                                : ppm("--house-range", houseRange, 0, Contract.MILLION - 1),
                        maxPositions == null
                                ? ClearingTerms.ABSENT
                                : (int) Amounts.whole("number of positions", maxPositions, MOST_POSITIONS));
        BigDecimal lot = BigDecimal.valueOf(planned.lotSize(), planned.qtyDecimals());
        BigDecimal tick = BigDecimal.valueOf(planned.tickSize(), planned.priceDecimals());
        checkWhole(
                "A lot of " + lot.toPlainString() + " at one tick of " + tick.toPlainString() + " is worth",
                lot.multiply(tick).multiply(terms.multiplier()),
                quote);
        if (base != null) {
            checkWhole("A lot is", lot, base);
        }
        return terms;
    }

    private BigDecimal multiplier() {
        BigDecimal value =
                multiplier == null ? BigDecimal.ONE : new BigDecimal(Amounts.number("multiplier", multiplier));
        require(
                value.signum() > 0
                        && value.precision() <= DecimalText.MAX_DECIMALS
                        && value.scale() <= DecimalText.MAX_DECIMALS,
                "--multiplier " + multiplier + ": expected a number above 0 with at most 18 digits");
        return value;
    }

    private List<ClearingTerms.Tier> tiers(Asset quote) {
        if (tiers.size() >= MessageLimits.MAX_TIERS) {
            throw new CommandFailure(
                    RejectReason.BAD_TIERS,
                    "A derivative has at most " + MessageLimits.MAX_TIERS + " tiers, and these are "
                            + (tiers.size() + 1) + " with that of --margin.");
        }
        List<ClearingTerms.Tier> all = new ArrayList<>(List.of(tier("--margin", 0, margin)));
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

    private static void checkWhole(String lead, BigDecimal amount, Asset asset) {
        BigDecimal shortest = amount.stripTrailingZeros();
        if (shortest.scale() > asset.decimals()) {
            throw new CommandFailure(
                            RejectReason.FRACTIONAL_VALUE,
                            lead + " " + asset.text(shortest) + ", which is no multiple of the smallest unit "
                                    + asset.text(asset.amount(1))
                                    + ". Choose a greater step, or an asset with more decimals.")
                    .bounded("lot", asset.amount(1).toPlainString());
        }
        BigDecimal most = asset.amount(Long.MAX_VALUE);
        if (amount.compareTo(most) > 0) {
            throw new CommandFailure(
                            RejectReason.BAD_VALUE,
                            lead + " " + asset.text(shortest) + ", but the greatest amount is " + asset.text(most)
                                    + ".")
                    .bounded("lot", most.toPlainString());
        }
    }

    private static int ppm(String option, String text, int least, int most) {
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

    private static String percentNumber(int ppm) {
        return DecimalText.toShortString(ppm, PERCENT_DECIMALS);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
