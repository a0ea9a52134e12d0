package org.tallystick.terminal.reference;

import static org.tallystick.terminal.desk.Wording.require;
import static org.tallystick.terminal.reference.MarginOptions.percent;
import static org.tallystick.terminal.reference.MarginOptions.percentNumber;
import static org.tallystick.terminal.reference.MarginOptions.ppm;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.admin.internal.ListingChoice;
import org.tallystick.admin.internal.ProtectionCommands;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskDirectory;
import org.tallystick.terminal.desk.TerminalSession;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code instrument add} that make an instrument cleared. Wrong usage is an {@link IllegalArgumentException}. */
final class ClearingOptions {
    private static final int MOST_POSITIONS = 262_144;

    @Option(
            names = "--quote",
            paramLabel = "ASSET",
            description = "Clear its trades: values, fees and margin are in this asset.")
    private String quoteSymbol;

    @Option(
            names = "--uncleared",
            description = "Its trades move no money. Once the exchange has an asset, give this or --quote.")
    private boolean isUncleared;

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

    @Mixin
    private MarginOptions margins;

    @Mixin
    private SettlementOptions settlement;

    @Option(
            names = "--multiplier",
            paramLabel = "N",
            description = "A value is quantity times price times this; default: 1.")
    private String multiplier;

    @Option(
            names = "--mark",
            paramLabel = "PRICE",
            description = "Its first mark price, without which a derivative takes no orders.")
    private String mark;

    @Option(
            names = "--index",
            paramLabel = "PRICE",
            description =
                    "Its first index, near which computed marks stay. With any basis, it is also the default of --mark.")
    private String index;

    @Option(
            names = "--budget",
            paramLabel = "AMOUNT",
            description = "What the insurance fund may spend on liquidation orders each day; default: 0.")
    private String budget;

    @Option(
            names = "--mark-interval",
            paramLabel = "INTERVAL",
            description =
                    "Compute a mark price this long after each settlement cycle, like 5s. It needs --index. Default: never.")
    private Duration markInterval;

    @Option(names = "--max-positions", paramLabel = "N", description = "Most accounts in it; default: 131072.")
    private String maxPositions;

    /** Of the planned derivative, once its terms are checked. */
    private Contract contract;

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
        return mark == null ? index : mark;
    }

    /** The newest feature of the rules that these options need. */
    Rules.Feature newestFeature() {
        boolean isNewer =
                budget != null || margins.maxPriceAgeMs() != ClearingTerms.ABSENT || isFuture && index != null;
        if (settlement.isGiven()) {
            return Rules.Feature.FAIR_CLEARING;
        }
        return isNewer ? Rules.Feature.SOLVENCY : Rules.Feature.CONTROLS;
    }

    /** Sends what a definition cannot carry. A rejection ends the command, with {@code lead} before its reason. */
    void complete(TerminalSession desk, Tradable added, String lead) {
        SafeguardRequests requests = new SafeguardRequests(desk, added);
        if (margins.maxPriceAgeMs() != ClearingTerms.ABSENT) {
            requests.terms(margins, lead + "its maximum price age.");
        }
        if (budget != null) {
            requests.budget(budget, lead + "its budget.");
        }
        if (settlement.isGiven()) {
            settlement
                    .requests(added, contract.rangePpm())
                    .forEach(each -> each.send(desk, lead + "its settlement terms."));
        }
        if (mark() != null) {
            new OperatorRequest("MarkRequest", added)
                    .set("price", mark == null ? firstAnchor(added) : mark)
                    .send(desk, lead + "its mark price.");
        }
        if (index != null) {
            new OperatorRequest("IndexRequest", added).set("price", index).send(desk, lead + "its index price.");
        }
    }

    private String firstAnchor(Tradable added) {
        return added.priceText(anchorTicks(added) * added.tickSize());
    }

    private long anchorTicks(Tradable added) {
        return contract.anchor(Amounts.price(added, index) / added.tickSize(), settlement.basisPpm());
    }

    /** Refuses a first mark and a first index of which one is probably mistyped. The guard is null if it is off. */
    void checkPrices(Tradable planned, String guard) {
        if (guard != null && mark != null && index != null) {
            long ticks = Amounts.price(planned, mark) / planned.tickSize();
            require(
                    Math.abs(anchorTicks(planned) - ticks)
                            <= ProtectionCommands.guardTicks(ticks, ppm("The price guard", guard, 1, Contract.MILLION)),
                    "--mark " + mark + " and --index " + index + " differ by more than the price guard of " + guard
                            + "%. Correct one of them, or give a wider --price-guard");
        }
    }

    /** Refuses an instrument for which the options leave a choice open. The terms are null if it is not cleared. */
    void checkChoices(ClearingTerms terms, boolean hasAssets) {
        String open = ListingChoice.neededFor(terms, hasAssets).stream()
                .filter(choice -> !states(choice))
                .map(choice -> choice.cause() + " " + remedy(choice))
                .collect(Collectors.joining("\n"));
        require(open.isEmpty(), "Nothing was added. " + open);
    }

    private boolean states(ListingChoice choice) {
        return switch (choice) {
            case CLEARING -> isUncleared;
            case PRICE_AGE -> margins.statesPriceAge();
            case FUNDING_INTERVAL -> settlement.statesInterval();
            case INDEX -> index != null;
        };
    }

    private static String remedy(ListingChoice choice) {
        return switch (choice) {
            case CLEARING -> "Give --quote with --base, --future or --perpetual, or give --uncleared.";
            case PRICE_AGE -> "Give --max-price-age, like 30s, or --max-price-age off.";
            case FUNDING_INTERVAL -> "Give --funding-every, like 1h, or --funding-every off.";
            case INDEX -> "Give --index, or leave out --mark-interval and give every mark price.";
        };
    }

    /** Checks which options go together, which needs no exchange. */
    void check(boolean isSpread, boolean hasGuard) {
        settlement.check(isFuture, isPerpetual);
        boolean hasDerivativeTerms = margins.isGiven()
                || hasGuard
                || Stream.of(multiplier, mark, index, budget, markInterval, maxPositions)
                        .anyMatch(Objects::nonNull);
        require(
                isDerivative() || !hasDerivativeTerms,
                "Margins, marks, --index, --max-price-age, --price-guard, --budget, --multiplier, --house-range and --max-positions need --future or --perpetual");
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
            require(!isUncleared, "--quote and --uncleared are mutually exclusive");
            require(!isSpread, "A spread cannot be cleared: --spread and --quote are mutually exclusive");
            require(!quoteSymbol.equals(baseSymbol), "--base and --quote: expected two assets");
            require(
                    !isDerivative() || margins.hasMargin(),
                    "A derivative needs --margin, like 10/5 for 10% initial and 5% maintenance");
        }
    }

    /**
     * The clearing parameters of a planned instrument. The exchange names only the field of a fault, so the figures are
     * checked here.
     */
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
        checkLaterRequests(planned, quote);
        MarginTerms margin = base == null ? margins.terms(quote) : null;
        ClearingTerms terms = base != null
                ? ClearingTerms.spot(base.id(), quote.id(), maker, taker)
                : new ClearingTerms(
                        isFuture ? ClearingKind.FUTURE : ClearingKind.PERPETUAL,
                        quote.id(),
                        ClearingTerms.ABSENT,
                        multiplier(),
                        maker,
                        taker,
                        margin.tiers(),
                        markInterval == null
                                ? ClearingTerms.ABSENT
                                : MarginOptions.millis("--mark-interval", markInterval),
                        margin.houseRangePpm(),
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
        } else {
            contract = new Contract(
                    terms,
                    new Contract.Units(
                            planned.tickSize(),
                            planned.lotSize(),
                            planned.priceDecimals(),
                            planned.qtyDecimals(),
                            quote.decimals(),
                            0));
            settlement.requests(planned, contract.rangePpm());
        }
        return terms;
    }

    private void checkLaterRequests(Tradable planned, Asset quote) {
        require(mark == null || Amounts.price(planned, mark) > 0, "--mark " + mark + ": expected a price above 0");
        require(index == null || Amounts.price(planned, index) > 0, "--index " + index + ": expected a price above 0");
        if (budget != null) {
            SafeguardRequests.budgetUnits(quote, budget);
        }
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

    private static void checkWhole(String lead, BigDecimal amount, Asset asset) {
        BigDecimal shortest = amount.stripTrailingZeros();
        if (shortest.scale() > asset.decimals()) {
            throw new CommandFailure(
                            RejectReason.FRACTIONAL_VALUE,
                            lead + " " + asset.text(shortest) + ", which is not a multiple of the smallest unit "
                                    + asset.text(asset.amount(1))
                                    + ". Choose a greater step, or an asset with more decimals.")
                    .bounded("lot", asset.amount(1).toPlainString());
        }
        BigDecimal most = asset.amount(Long.MAX_VALUE);
        if (amount.compareTo(most) > 0) {
            throw new CommandFailure(
                            RejectReason.BAD_VALUE,
                            lead + " " + asset.text(shortest) + ", but the maximum amount is " + asset.text(most) + ".")
                    .bounded("lot", most.toPlainString());
        }
    }
}
