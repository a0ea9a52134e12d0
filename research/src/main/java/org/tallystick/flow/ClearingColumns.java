package org.tallystick.flow;

import static org.tallystick.codecs.clearing.ClearingTerms.ABSENT;
import static org.tallystick.codecs.clearing.Contract.MILLION;
import static org.tallystick.flow.SettlementColumns.BASIS;
import static org.tallystick.flow.SettlementColumns.FEE;
import static org.tallystick.flow.SettlementColumns.INTERVAL;
import static org.tallystick.flow.SettlementColumns.PERIOD;
import static org.tallystick.flow.TermsColumns.PRICE_AGE;
import static org.tallystick.flow.TermsColumns.TIER_FORM;
import static org.tallystick.flow.TermsColumns.text;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.ClearingTerms.Tier;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.schema.CsvText;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.InstrumentKind;

/** Reads and writes the columns of an instruments file that say how an instrument is cleared. */
public final class ClearingColumns {
    /** Their names, in the order of {@link #fields}. */
    public static final List<String> HEADERS = List.of(
            "quote_asset",
            "base_asset",
            "maker_fee_ppm",
            "taker_fee_ppm",
            "multiplier",
            "initial_ppm",
            "maintenance_ppm",
            "tiers",
            "mark_interval_ms",
            "house_range_ppm",
            "max_positions");

    /** With the price age and the settlement terms, which commands set after the definition. */
    static final List<String> ALL_HEADERS = Stream.of(HEADERS, List.of(PRICE_AGE), SettlementColumns.HEADERS)
            .flatMap(List::stream)
            .toList();

    private static final String ASSET_EXPECTED = "the symbol of an earlier row of the kind ASSET";
    private static final String NEEDS_ASSET =
            "empty, since no row has the kind ASSET; to apply it, add such a row first, and name that asset in quote_asset";
    private static final Pattern TIER = Pattern.compile("([^/]+)/(\\d{1,7})/(\\d{1,7})");

    private final int quoteAsset = column("quote_asset");
    private final int baseAsset = column("base_asset");
    private final int multiplier = column("multiplier");
    private final int tiers = column("tiers");
    private final CsvRows rows;
    private final Instruments before;
    private final Set<String> passedOver = new LinkedHashSet<>();

    /** A file without assets may name a quote and a base asset as labels. So this fault waits for the first asset. */
    private FlowFormatException firstFault;

    /** The first fee, margin or other term that a file without assets cannot apply. */
    private FlowFormatException unusedTerm;

    ClearingColumns(CsvRows rows, Instruments before) {
        this.rows = rows;
        this.before = before;
    }

    private static int column(String header) {
        return InstrumentsFile.COLUMNS.indexOf(header);
    }

    /** Gives the instrument of the current row its clearing parameters, if it has any. */
    InstrumentSpec read(InstrumentSpec spec, String kind) throws FlowFormatException {
        boolean isDerivative = "FUTURE".equals(kind) || "PERPETUAL".equals(kind);
        if ("PERPETUAL".equals(kind) && !before.hasAssets() && hasNoTerms()) {
            before.setRecordedPerpetual(before.count());
            firstFault = firstFault == null ? rows.unexpected(quoteAsset, ASSET_EXPECTED) : firstFault;
            return spec.valued(multiplier(), spec.currency());
        }
        if (isDerivative || before.hasAssets()) {
            checkEarlierRows();
            return spec.cleared(
                    isDerivative ? derivative(spec, ClearingKind.valueOf(kind)) : spot(spec),
                    whole(PRICE_AGE, 0, Integer.MAX_VALUE, ABSENT));
        }
        BigDecimal size = statedMultiplier();
        for (String header : ALL_HEADERS) {
            if (!rows.isMissing(column(header)) && (size == null || column(header) != multiplier)) {
                if (column(header) > baseAsset && unusedTerm == null) {
                    unusedTerm = rows.unexpected(
                            column(header), column(header) == multiplier ? "a decimal number above 0" : NEEDS_ASSET);
                }
                passedOver.add(header);
            }
        }
        try {
            return spec.cleared(spot(spec));
        } catch (FlowFormatException e) {
            firstFault = firstFault == null ? e : firstFault;
            return size == null ? spec : spec.valued(size, spec.currency());
        }
    }

    private boolean hasNoTerms() {
        return ALL_HEADERS.stream().allMatch(header -> column(header) == multiplier || rows.isMissing(column(header)));
    }

    /** To be called after the last row. */
    void finish() throws FlowFormatException {
        if (before.hasAssets()) {
            checkEarlierRows();
        } else if (unusedTerm != null) {
            throw unusedTerm;
        } else {
            before.ignoredColumns(List.copyOf(passedOver));
        }
    }

    private void checkEarlierRows() throws FlowFormatException {
        for (String header : ALL_HEADERS) {
            rows.checkSpelling(column(header));
        }
        if (firstFault != null) {
            throw firstFault;
        }
    }

    private ClearingTerms spot(InstrumentSpec spec) throws FlowFormatException {
        if (!namesAsset(quoteAsset) && !namesAsset(baseAsset)) {
            checkEmptyFrom(column("maker_fee_ppm"), "an instrument without a quote_asset is not cleared");
            return null;
        }
        if (spec.kind() == InstrumentKind.SPREAD) {
            throw rows.unexpected(namesAsset(quoteAsset) ? quoteAsset : baseAsset, "empty: a spread cannot be cleared");
        }
        int quote = asset(quoteAsset);
        int base = asset(baseAsset);
        if (base == quote) {
            throw rows.unexpected(baseAsset, "an asset other than the quote_asset");
        }
        checkEmptyFrom(multiplier, "only a FUTURE or a PERPETUAL has it");
        int taker = takerFee();
        ClearingTerms terms = ClearingTerms.spot(base + 1, quote + 1, makerFee(taker), taker);
        Contract.Units units = units(spec, quote, base);
        checkWhole(column("tick_size"), "the value of a lot at one tick", units.tickValue(BigDecimal.ONE), quote);
        checkWhole(column("lot_size"), "a lot", units.lotAmount(), base);
        return terms;
    }

    private ClearingTerms derivative(InstrumentSpec spec, ClearingKind kind) throws FlowFormatException {
        int quote = asset(quoteAsset);
        if (namesAsset(baseAsset)) {
            throw rows.unexpected(baseAsset, "empty: a derivative has no base asset");
        }
        int taker = takerFee();
        ClearingTerms terms = new ClearingTerms(
                kind,
                quote + 1,
                ABSENT,
                multiplier(),
                makerFee(taker),
                taker,
                tiers(before.get(quote).qtyDecimals()),
                whole("mark_interval_ms", 0, Integer.MAX_VALUE, ABSENT),
                whole("house_range_ppm", 0, MILLION - 1, ABSENT),
                whole("max_positions", 1, MessageLimits.MAX_POSITIONS, ABSENT));
        checkWhole(
                column("tick_size"),
                "the value of a lot at one tick",
                units(spec, quote, quote).tickValue(terms.multiplier()),
                quote);
        before.settlementTerms(before.count(), settlementTerms(new Contract(terms, units(spec, quote, quote))));
        return terms;
    }

    private SettlementTerms settlementTerms(Contract contract) throws FlowFormatException {
        ClearingKind kind = contract.terms().kind();
        for (String header : kind == ClearingKind.PERPETUAL ? List.of(BASIS) : List.of(PERIOD, INTERVAL)) {
            if (!isNone(header)) {
                throw rows.unexpected(column(header), "empty: a " + kind + " does not have it");
            }
        }
        int leastMs = SettlementTerms.MIN_FUNDING_MS;
        int mostBasis = SettlementTerms.DEFAULT_MAX_BASIS_PPM;
        return new SettlementTerms(
                whole(FEE, 0, contract.rangePpm(), ABSENT),
                kind == ClearingKind.PERPETUAL ? whole(PERIOD, leastMs, Integer.MAX_VALUE, ABSENT) : ABSENT,
                isNone(INTERVAL) ? ABSENT : whole(INTERVAL, leastMs, Integer.MAX_VALUE),
                isNone(BASIS) ? ABSENT : whole(BASIS, -mostBasis, mostBasis));
    }

    private boolean isNone(String header) {
        return rows.isMissing(column(header)) || rows.decimal(column(header), 0) == 0;
    }

    /** A field may state its default, as programs do that fill every field. */
    private void checkEmptyFrom(int first, String why) throws FlowFormatException {
        for (int column = first; column < InstrumentsFile.COLUMNS.size(); column++) {
            if (!rows.isMissing(column)
                    && (column > multiplier || rows.wholeNumber(column) != (column == multiplier ? 1 : 0))) {
                throw rows.unexpected(column, "empty: " + why);
            }
        }
    }

    private boolean namesAsset(int column) {
        return !rows.isMissing(column) || before.find(rows.userText(column)) >= 0;
    }

    private int asset(int column) throws FlowFormatException {
        int index = before.find(rows.userText(column));
        if (index < 0 || !before.get(index).isAsset()) {
            throw rows.unexpected(column, ASSET_EXPECTED);
        }
        return index;
    }

    private int takerFee() throws FlowFormatException {
        return whole("taker_fee_ppm", 0, MILLION, 0);
    }

    private int makerFee(int taker) throws FlowFormatException {
        return whole("maker_fee_ppm", -taker, taker, 0);
    }

    private int whole(String header, int least, int greatest, int missing) throws FlowFormatException {
        return rows.isMissing(column(header)) ? missing : whole(header, least, greatest);
    }

    private int whole(String header, int least, int greatest) throws FlowFormatException {
        long number = rows.decimal(column(header), 0);
        if (number < least || number > greatest) {
            String bound = switch (header) {
                case "maker_fee_ppm" -> ", since taker_fee_ppm is " + greatest;
                case "maintenance_ppm" -> ", below initial_ppm";
                case FEE -> ", the rate of the liquidation range";
                case INTERVAL -> ", or 0 for no schedule";
                case BASIS -> "; a BASIS row with max_basis_ppm can set more";
                default -> "";
            };
            throw rows.unexpected(column(header), "a whole number from " + least + " to " + greatest + bound);
        }
        return (int) number;
    }

    private BigDecimal multiplier() throws FlowFormatException {
        BigDecimal stated = statedMultiplier();
        if (stated == null) {
            throw rows.unexpected(multiplier, "a positive decimal number of at most 18 digits");
        }
        return stated;
    }

    /** Null if the field has something else. */
    private BigDecimal statedMultiplier() {
        if (rows.isMissing(multiplier)) {
            return BigDecimal.ONE;
        }
        for (int decimals = 0; decimals <= DecimalText.MAX_DECIMALS; decimals++) {
            long digits = rows.decimal(multiplier, decimals);
            if (digits > 0) {
                return BigDecimal.valueOf(digits, decimals);
            }
        }
        return null;
    }

    private List<Tier> tiers(int decimals) throws FlowFormatException {
        int initial = whole("initial_ppm", 2, MILLION);
        List<Tier> all = new ArrayList<>(List.of(new Tier(0, initial, whole("maintenance_ppm", 1, initial - 1))));
        if (!rows.isMissing(tiers)) {
            for (String text : rows.text(tiers).strip().split("\\s+")) {
                all.add(tier(text, all.get(all.size() - 1), decimals));
            }
        }
        if (all.size() > MessageLimits.MAX_TIERS) {
            throw rows.unexpected(
                    tiers, "at most " + (MessageLimits.MAX_TIERS - 1) + " further tiers: it has " + (all.size() - 1));
        }
        return all;
    }

    private Tier tier(String text, Tier below, int decimals) throws FlowFormatException {
        Matcher parts = TIER.matcher(text);
        String shown = FlowFormatException.shown(text);
        if (!parts.matches()) {
            throw rows.unexpected(tiers, TIER_FORM + ": " + shown + " is not from value/initial/maintenance");
        }
        Tier tier = new Tier(
                rows.decimal(parts.group(1), decimals),
                Integer.parseInt(parts.group(2)),
                Integer.parseInt(parts.group(3)));
        if (!DecimalText.isNumber(tier.fromValue())) {
            throw rows.unexpected(
                    tiers,
                    TIER_FORM + ": " + shown + " must begin with an amount of at most " + decimals + " decimals, up to "
                            + DecimalText.toString(Long.MAX_VALUE, decimals));
        }
        if (tier.fromValue() <= below.fromValue()) {
            throw rows.unexpected(
                    tiers,
                    "ascending: the tier from " + parts.group(1) + " follows that from "
                            + DecimalText.toShortString(below.fromValue(), decimals));
        }
        if (tier.maintenancePpm() == 0 || tier.maintenancePpm() >= tier.initialPpm() || tier.initialPpm() > MILLION) {
            throw rows.unexpected(
                    tiers,
                    "tiers with 0 < maintenance < initial <= 1000000: that from " + parts.group(1)
                            + " has the initial rate " + tier.initialPpm() + " and the maintenance rate "
                            + tier.maintenancePpm());
        }
        return tier;
    }

    private Contract.Units units(InstrumentSpec spec, int quote, int base) {
        return new Contract.Units(
                spec.tickSize(),
                spec.lotSize(),
                spec.priceDecimals(),
                spec.qtyDecimals(),
                before.get(quote).qtyDecimals(),
                before.get(base).qtyDecimals());
    }

    private void checkWhole(int column, String what, BigDecimal smallestUnits, int asset) throws FlowFormatException {
        InstrumentSpec spec = before.get(asset);
        BigDecimal units = smallestUnits.stripTrailingZeros();
        String amount = what + " is "
                + units.movePointLeft(spec.qtyDecimals()).stripTrailingZeros().toPlainString() + " " + spec.symbol();
        if (units.scale() > 0) {
            throw rows.unexpected(
                    column,
                    "large enough: " + amount + ", but must be a multiple of "
                            + DecimalText.toString(1, spec.qtyDecimals()));
        }
        if (units.toBigInteger().bitLength() >= Long.SIZE) {
            throw rows.unexpected(
                    column,
                    "small enough: " + amount + ", but may be at most "
                            + DecimalText.toString(Long.MAX_VALUE, spec.qtyDecimals()));
        }
    }

    /**
     * The fields of the clearing parameters, which may be null. One is empty where it would say what holds without it.
     */
    public static List<String> fields(ClearingTerms terms, IntFunction<InstrumentSpec> assetOfId) {
        if (terms == null) {
            return Collections.nCopies(HEADERS.size(), "");
        }
        InstrumentSpec quote = assetOfId.apply(terms.quoteAssetId());
        Tier first = terms.tiers().isEmpty()
                ? new Tier(0, ABSENT, ABSENT)
                : terms.tiers().get(0);
        return List.of(
                CsvText.marked(quote.symbol()),
                terms.isDerivative()
                        ? ""
                        : CsvText.marked(assetOfId.apply(terms.baseAssetId()).symbol()),
                text(terms.makerFeePpm(), 0),
                text(terms.takerFeePpm(), 0),
                terms.multiplier().compareTo(BigDecimal.ONE) == 0
                        ? ""
                        : terms.multiplier().stripTrailingZeros().toPlainString(),
                text(first.initialPpm(), ABSENT),
                text(first.maintenancePpm(), ABSENT),
                TermsColumns.furtherTiers(terms.tiers(), quote.qtyDecimals()),
                text(terms.markIntervalMs(), ABSENT),
                text(terms.houseRangePpm(), ABSENT),
                text(terms.maxPositions(), ABSENT));
    }
}
