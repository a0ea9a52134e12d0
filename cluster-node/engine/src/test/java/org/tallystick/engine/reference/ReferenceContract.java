package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.tallystick.codecs.types.ClearingKind;

/** The clearing terms and prices of one cleared instrument: section 2 of {@code docs/reference/clearing.md}. */
final class ReferenceContract {
    static final long MILLION = 1_000_000;
    static final BigInteger GREATEST = BigInteger.valueOf(Long.MAX_VALUE);
    private static final int USUAL_MAX_POSITIONS = 131_072;

    /** Its {@code ClearedInstrumentDefinition}, with the latest margin terms. */
    Fields terms;

    /** The fields of its last {@code SettlementTermsSet}, if it had one. */
    Fields settlementTerms = Fields.of("SettlementTermsSet");

    final ReferenceSafeguards safeguards = new ReferenceSafeguards(this);

    /** By account, the session that last traded under version 4. */
    final Map<Integer, Integer> lastSessions = new HashMap<>();

    final ClearingKind kind;
    final int quoteAssetId;

    /** By account, the liquidation account included. One without a quantity and a settled value is left out. */
    final NavigableMap<Integer, ReferencePosition> positions = new TreeMap<>();

    Long mark;
    Long index;

    /** From version 6 on: whether a mark price was given since the last index price. */
    boolean isMarkGiven;

    boolean expired;
    long lastCycleNs;

    /** The last trade price, excluding liquidation trades. */
    Long lastPrice;

    /** When the period of funding began, and the sum of mark price less index price over its nanoseconds. */
    long periodStartNs;

    BigInteger difference = ZERO;

    /** The part of that sum which is mark price less anchor. */
    BigInteger tradedDifference = ZERO;

    /** Null without a schedule. */
    Long nextFundingNs;

    /** The last settlement cycle, index price, amendment or change of phase. */
    long changedNs;

    /** As it was last published. */
    Fields forecast = ReferenceFunding.NO_FORECAST;

    private final BigDecimal valueOfOne;
    private final BigDecimal baseOfOne;

    ReferenceContract(Fields definition, int quoteDecimals, int baseDecimals) {
        kind = definition.choice("clearingKind", ClearingKind.class);
        quoteAssetId = definition.id("quoteAssetId");
        terms = definition;
        int qtyDecimals = definition.id("qtyDecimals");
        valueOfOne = BigDecimal.valueOf(
                        definition.number("multiplier"), (int) definition.number("multiplierDecimals", 0))
                .scaleByPowerOfTen(quoteDecimals - qtyDecimals - definition.id("priceDecimals"));
        baseOfOne = BigDecimal.ONE.scaleByPowerOfTen(baseDecimals - qtyDecimals);
    }

    /** A copy with the mark price and the positions, for a trial. */
    ReferenceContract(ReferenceContract other) {
        kind = other.kind;
        quoteAssetId = other.quoteAssetId;
        terms = other.terms;
        valueOfOne = other.valueOfOne;
        baseOfOne = other.baseOfOne;
        mark = other.mark;
        positions.putAll(other.positions);
    }

    long houseRangePpm() {
        return terms.number("houseRangePpm", terms.group("tiers").get(0).number("maintenancePpm"));
    }

    long maxPositions() {
        return terms.number("maxPositions", USUAL_MAX_POSITIONS);
    }

    static BigInteger big(long number) {
        return BigInteger.valueOf(number);
    }

    /** An amount times so many parts of a whole. */
    static BigInteger share(BigInteger amount, long parts, long whole, RoundingMode rounding) {
        return new BigDecimal(amount.multiply(big(parts)))
                .divide(BigDecimal.valueOf(whole), rounding)
                .toBigIntegerExact();
    }

    boolean isDerivative() {
        return kind != ClearingKind.SPOT;
    }

    boolean hasOpenPositions() {
        return positions.values().stream().anyMatch(each -> each.quantity().signum() != 0);
    }

    int baseAssetId() {
        return terms.id("baseAssetId");
    }

    /** The assets that its trades move. */
    List<Integer> assetIds() {
        return isDerivative() ? List.of(quoteAssetId) : List.of(quoteAssetId, baseAssetId());
    }

    BigDecimal exactValue(BigInteger quantity, long price) {
        return valueOfOne.multiply(new BigDecimal(quantity.multiply(big(price))));
    }

    BigDecimal exactBase(long quantity) {
        return baseOfOne.multiply(BigDecimal.valueOf(quantity));
    }

    BigInteger value(BigInteger quantity, long price) {
        return exactValue(quantity, price).toBigIntegerExact();
    }

    BigInteger base(long quantity) {
        return exactBase(quantity).toBigIntegerExact();
    }

    BigInteger takerFee(BigInteger value) {
        return share(value, terms.number("takerFeePpm"), MILLION, RoundingMode.UP);
    }

    BigInteger initial(BigInteger value) {
        return margin(value, "initialPpm");
    }

    BigInteger maintenance(BigInteger value) {
        return margin(value, "maintenancePpm");
    }

    private BigInteger margin(BigInteger value, String rate) {
        List<Fields> tiers = terms.group("tiers");
        BigInteger millionths = ZERO;
        for (int i = 0; i < tiers.size() && value.compareTo(tiers.get(i).wide("fromValue")) > 0; i++) {
            BigInteger end = i + 1 < tiers.size() ? value.min(tiers.get(i + 1).wide("fromValue")) : value;
            BigInteger inside = end.subtract(tiers.get(i).wide("fromValue"));
            millionths = millionths.add(inside.multiply(tiers.get(i).wide(rate)));
        }
        return share(millionths, 1, MILLION, RoundingMode.UP);
    }

    ReferencePosition position(int accountId) {
        return positions.getOrDefault(accountId, ReferencePosition.NONE);
    }

    void position(int accountId, ReferencePosition position) {
        positions.put(accountId, position);
        positions.remove(accountId, ReferencePosition.NONE);
    }

    /** What a settlement cycle at a mark price would pay to an account. */
    BigInteger unsettled(int accountId, long at) {
        ReferencePosition position = position(accountId);
        return value(position.quantity(), at).subtract(position.settledValue());
    }

    /** Adds its clearing terms to a message. */
    Fields shownIn(String message) {
        Fields clearing = terms.as(
                "clearing",
                "multiplier",
                "markIntervalMs",
                "quoteAssetId",
                "baseAssetId",
                "makerFeePpm",
                "takerFeePpm",
                "houseRangePpm",
                "maxPositions",
                "multiplierDecimals",
                "clearingKind");
        return terms.as(message, "instrumentId").with("clearing", clearing).with("tiers", terms.group("tiers"));
    }
}
