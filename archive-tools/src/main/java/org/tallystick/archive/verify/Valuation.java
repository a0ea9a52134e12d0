package org.tallystick.archive.verify;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static java.math.BigInteger.valueOf;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.function.ToIntFunction;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.types.ClearingKind;

/**
 * Values, margins and distances of one derivative at its mark. It shares no formula with the engine, so that a wrong one there
 * is found. Prices are in ticks, and quantities in lots.
 */
final class Valuation {
    /** No price; those of a derivative are positive. */
    static final long NONE = 0;

    private static final BigInteger MILLION = valueOf(1_000_000);

    final int instrumentId;
    final boolean isPerpetual;
    final boolean hasMarkInterval;
    String symbol;
    Contract.Units units;
    long mark = NONE;
    SettlementTerms terms = SettlementTerms.NONE;

    private BigInteger tickValue;
    private List<ClearingTerms.Tier> tiers;
    private int stepPpm;
    private int rangePpm;

    Valuation(int instrumentId, String symbol, Contract contract) {
        this.instrumentId = instrumentId;
        isPerpetual = contract.terms().kind() == ClearingKind.PERPETUAL;
        hasMarkInterval = contract.terms().markIntervalMs() != ClearingTerms.ABSENT;
        define(symbol, contract);
        setTerms(contract.terms().tiers(), contract.terms().houseRangePpm());
    }

    void define(String newSymbol, Contract contract) {
        symbol = newSymbol;
        units = contract.units();
        tickValue = valueOf(contract.tickValue());
    }

    /** The nearest tick of a price from before an amendment, which must state it. */
    long rounded(String what, long before, long stated) {
        long tick = units.tickSize();
        long nearest = before / tick + (before % tick > (tick - 1) / 2 ? 1 : 0);
        long due = before == NONE ? NONE : Math.max(1, Math.min(nearest, ticks(Long.MAX_VALUE)));
        Imbalance.expect(what, ticks(stated), due, this::price);
        return due;
    }

    void setTerms(List<ClearingTerms.Tier> newTiers, int houseRangePpm) {
        tiers = newTiers;
        stepPpm = tiers.stream()
                .mapToInt(ClearingTerms.Tier::maintenancePpm)
                .min()
                .orElse(0);
        rangePpm = houseRangePpm == ClearingTerms.ABSENT ? stepPpm : Math.min(stepPpm, houseRangePpm);
    }

    /** Refunds and a funding period cannot be taken back. A fee that stays may exceed a range that has shrunk since. */
    void amend(SettlementTerms next) {
        int fee = next.liquidationFeePpm();
        boolean isFeeValid = fee == terms.liquidationFeePpm()
                || fee == SettlementTerms.DEFAULT_FEE_PPM
                || fee >= 0 && fee <= rangePpm;
        if (!isFeeValid || !next.isValid(isPerpetual) || next.fundingPeriodMs() < 0 && terms.fundingPeriodMs() > 0) {
            throw Imbalance.ofRule("the settlement terms of " + symbol + " are out of range", "a rejection");
        }
        terms = next;
    }

    boolean hasRefunds() {
        return terms.liquidationFeePpm() != ClearingTerms.ABSENT;
    }

    BigInteger liquidationFee(BigInteger lots) {
        return roundedUp(valueAtMark(lots.abs()).multiply(valueOf(terms.liquidationFeePpm())));
    }

    /** The anchor that an index price gives. */
    long withBasis(long index) {
        BigInteger basis = terms.basisPpm() == ClearingTerms.ABSENT ? ZERO : share(index, terms.basisPpm());
        return valueOf(index).add(basis).min(valueOf(ticks(Long.MAX_VALUE))).longValueExact();
    }

    /** Whether this share of the mark is at most a step. Where that is 0 ticks, its rate counts. */
    boolean isWithinStep(BigDecimal rate) {
        return step().signum() == 0
                ? rate.abs().compareTo(BigDecimal.valueOf(stepPpm, 6)) <= 0
                : rate.abs().multiply(BigDecimal.valueOf(mark)).compareTo(new BigDecimal(step())) <= 0;
    }

    /** The most that one order can have. */
    BigInteger mostLots() {
        return lots(valueOf(Long.MAX_VALUE));
    }

    /** {@link #NONE} for a price that is left out. */
    long ticks(long price) {
        return Math.max(NONE, price / units.tickSize());
    }

    BigInteger lots(BigInteger quantity) {
        return quantity.divide(valueOf(units.lotSize()));
    }

    BigInteger value(BigInteger lots, BigInteger ticks) {
        return lots.multiply(ticks).multiply(tickValue);
    }

    BigInteger valueAtMark(BigInteger lots) {
        return value(lots, valueOf(mark));
    }

    static BigInteger share(long ticks, long ppm) {
        return valueOf(ticks).multiply(valueOf(ppm)).divide(MILLION);
    }

    BigInteger step() {
        return share(mark, stepPpm);
    }

    BigInteger range() {
        return share(mark, rangePpm);
    }

    long band(long anchor) {
        return share(anchor, rangePpm).longValueExact() / 3;
    }

    /** The mark, moved by so many ticks against a position, within the prices that the instrument can have. */
    long worsened(BigInteger lots, BigInteger ticks) {
        BigInteger moved = valueOf(mark).subtract(ticks.multiply(valueOf(lots.signum())));
        return moved.max(ONE).min(valueOf(ticks(Long.MAX_VALUE))).longValueExact();
    }

    BigInteger initialMargin(BigInteger lots) {
        return margin(lots, ClearingTerms.Tier::initialPpm);
    }

    BigInteger maintenanceMargin(BigInteger lots) {
        return margin(lots, ClearingTerms.Tier::maintenancePpm);
    }

    private BigInteger margin(BigInteger lots, ToIntFunction<ClearingTerms.Tier> rate) {
        BigInteger rest = valueAtMark(lots.abs());
        BigInteger millionths = ZERO;
        for (int i = tiers.size() - 1; i >= 0; i--) {
            BigInteger inside = rest.subtract(valueOf(tiers.get(i).fromValue())).max(ZERO);
            millionths = millionths.add(inside.multiply(valueOf(rate.applyAsInt(tiers.get(i)))));
            rest = rest.subtract(inside);
        }
        return roundedUp(millionths);
    }

    private static BigInteger roundedUp(BigInteger millionths) {
        return millionths.add(MILLION).subtract(ONE).divide(MILLION);
    }

    String price(long ticks) {
        return BigDecimal.valueOf(ticks * units.tickSize(), units.priceDecimals())
                .toPlainString();
    }

    String quantity(BigInteger lots) {
        return new BigDecimal(lots.multiply(valueOf(units.lotSize())), units.qtyDecimals()).toPlainString();
    }
}
