package org.tallystick.codecs.clearing;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.ToIntFunction;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;

/**
 * The arithmetic of a cleared instrument, as {@code docs/reference/clearing.md} specifies it. Quantities are in lots, prices in ticks,
 * and money is in the smallest unit of its asset. A method that takes an {@link ExactNumber} changes it to the result. A
 * contract never changes.
 */
public final class Contract {
    /** The id of the liquidation account, in orders, trades and positions. */
    public static final int HOUSE = 0;

    /** What people read for that account. No account can have this name, because it has a blank. */
    public static final String HOUSE_NAME = "the house";

    /** The whole, in parts per million. */
    public static final int MILLION = 1_000_000;

    /** The smallest unit of an asset, in the parts that exact fees have. An auction's rate is the mean of two rates. */
    public static final int FEE_PARTS = 2 * MILLION;

    /** Below it, a value times a rate fits 63 bits. */
    private static final long SMALL_VALUE = 1L << 43;

    private final ClearingTerms terms;
    private final Units units;
    private final long tickValue;
    private final long lotAmount;
    /** By side, what a spot lot holds: so much for each tick of its limit, and so much at any price. */
    private final long[] heldPerTick;

    private final long[] heldPerLot;
    private final int takerFeePpm;
    private final int stepPpm;
    private final int rangePpm;

    private final Tiers initial;
    private final Tiers maintenance;

    /**
     * The units of an instrument and of its assets.
     *
     * @param tickSize      in the smallest unit of a price
     * @param lotSize       in the smallest unit of a quantity
     * @param priceDecimals of the instrument
     * @param qtyDecimals   of the instrument
     * @param quoteDecimals of the quote asset
     * @param baseDecimals  of the base asset; any number for a derivative
     */
    public record Units(
            long tickSize, long lotSize, int priceDecimals, int qtyDecimals, int quoteDecimals, int baseDecimals) {
        /** The value of a lot at one tick, in the smallest unit of the quote asset. A contract needs a whole number of 63 bits. */
        public BigDecimal tickValue(BigDecimal multiplier) {
            return BigDecimal.valueOf(tickSize, priceDecimals)
                    .multiply(BigDecimal.valueOf(lotSize, qtyDecimals))
                    .multiply(multiplier)
                    .movePointRight(quoteDecimals);
        }

        /** A lot, in the smallest unit of the base asset. A spot contract needs a whole number of 63 bits. */
        public BigDecimal lotAmount() {
            return BigDecimal.valueOf(lotSize, qtyDecimals).movePointRight(baseDecimals);
        }
    }

    /** One kind of margin: where each tier begins, its rate, and the margin below it times a million. */
    private static final class Tiers {
        private final long[] from;
        private final int[] rates;
        private final ExactNumber[] below;

        /** Up to this value, only the first rate applies. */
        private final long firstEnd;

        Tiers(List<ClearingTerms.Tier> tiers, ToIntFunction<ClearingTerms.Tier> rate) {
            from = new long[tiers.size()];
            firstEnd = (from.length > 1 ? tiers.get(1).fromValue() : Long.MAX_VALUE) - 1;
            rates = new int[from.length];
            below = new ExactNumber[from.length];
            for (int i = 0; i < from.length; i++) {
                from[i] = tiers.get(i).fromValue();
                rates[i] = rate.applyAsInt(tiers.get(i));
                below[i] = i == 0
                        ? new ExactNumber()
                        : new ExactNumber()
                                .set(from[i] - from[i - 1])
                                .multiply(rates[i - 1])
                                .add(below[i - 1]);
            }
        }

        ExactNumber marginOn(ExactNumber value) {
            long small = value.orElse(Long.MAX_VALUE);
            return small <= firstEnd ? value.set(fee(small, rates[0])) : tieredMarginOn(value);
        }

        private ExactNumber tieredMarginOn(ExactNumber value) {
            int tier = 0;
            while (tier + 1 < from.length && value.isAbove(from[tier + 1])) {
                tier++;
            }
            return value.add(-from[tier]).multiply(rates[tier]).add(below[tier]).divideUp(MILLION);
        }
    }

    /**
     * For clearing parameters that the exchange has accepted; an {@link ArithmeticException} where the units do not fit
     * them.
     */
    public Contract(ClearingTerms terms, Units units) {
        this.terms = terms;
        this.units = units;
        tickValue = units.tickValue(terms.multiplier()).longValueExact();
        lotAmount = terms.isDerivative() ? 0 : units.lotAmount().longValueExact();
        heldPerTick = new long[] {tickValue, 0};
        heldPerLot = new long[] {0, lotAmount};
        takerFeePpm = terms.takerFeePpm();
        stepPpm = terms.tiers().stream()
                .mapToInt(ClearingTerms.Tier::maintenancePpm)
                .min()
                .orElse(0);
        rangePpm = terms.houseRangePpm() == ClearingTerms.ABSENT ? stepPpm : Math.min(stepPpm, terms.houseRangePpm());
        initial = new Tiers(terms.tiers(), ClearingTerms.Tier::initialPpm);
        maintenance = new Tiers(terms.tiers(), ClearingTerms.Tier::maintenancePpm);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Contract that && terms.equals(that.terms) && units.equals(that.units);
    }

    @Override
    public int hashCode() {
        return terms.hashCode() ^ units.hashCode();
    }

    /** What the operator has stated. */
    public ClearingTerms terms() {
        return terms;
    }

    /** The units of the instrument and its assets. */
    public Units units() {
        return units;
    }

    /** The value of a lot at one tick. */
    public long tickValue() {
        return tickValue;
    }

    /** What a spot lot is of the base asset. */
    public long lotAmount() {
        return lotAmount;
    }

    /** The highest price that the instrument can have, in ticks. */
    public long mostTicks() {
        return Long.MAX_VALUE / units.tickSize();
    }

    /** Turns signed lots into their value at a price, or at a difference of prices. */
    public ExactNumber value(ExactNumber lots, long ticks) {
        return lots.multiply(ticks).multiply(tickValue);
    }

    /** Turns a value of 0 or more into the fee on it at a rate of 0 or more. */
    public static ExactNumber fee(ExactNumber value, int ratePpm) {
        return value.multiply(ratePpm).divideUp(MILLION);
    }

    /** The same for a value that fits 63 bits. */
    public static long fee(long value, int ratePpm) {
        return feeLess(value, ratePpm, 0);
    }

    /**
     * Turns lots into what a spot order holds under {@link org.tallystick.codecs.Rules.Feature#ORDER_FEES}: a buy of the quote
     * asset, a sell of the base asset.
     *
     * @param prepaid what the order's earlier fees were rounded up by, below {@link #FEE_PARTS}
     */
    public ExactNumber orderHold(ExactNumber lots, boolean isBuy, long limitTicks, int prepaid) {
        return isBuy
                ? value(lots, limitTicks)
                        .multiply(FEE_PARTS + 2L * takerFeePpm)
                        .add(FEE_PARTS - 1 - prepaid)
                        .divide(FEE_PARTS)
                : lots.multiply(lotAmount);
    }

    /** The same, but negative where it exceeds 63 bits. Side 0 is a buy, side 1 a sell; no step branches on it. */
    public long orderHold(long lots, int side, long limitTicks, int prepaid) {
        long perLot = product(limitTicks, heldPerTick[side]);
        long value = perLot < 0 ? perLot : product(lots, perLot);
        return value < 0 ? value : value + feeLess(value, takerFeePpm, prepaid) + product(lots, heldPerLot[side]);
    }

    /** The fee on a value that fits 63 bits, less {@code prepaid} of {@link #FEE_PARTS}, rounded up. */
    public static long feeLess(long value, int ratePpm, int prepaid) {
        long millions = value < SMALL_VALUE ? 0 : value / MILLION;
        return millions * ratePpm + ((value - millions * MILLION) * ratePpm + MILLION - 1 - (prepaid >> 1)) / MILLION;
    }

    /** Turns lots into what a spot order holds under older rules, which round the fee for each lot. */
    public ExactNumber hold(ExactNumber lots, boolean isBuy, long limitTicks) {
        long perLot = hold(1, isBuy ? 0 : 1, limitTicks);
        return perLot >= 0
                ? lots.multiply(perLot)
                : lots.multiply(fee(value(new ExactNumber().set(1), limitTicks), MILLION + takerFeePpm));
    }

    /** The same, but negative where it exceeds 63 bits. Side 0 is a buy, side 1 a sell; no step branches on it. */
    public long hold(long lots, int side, long limitTicks) {
        long value = product(limitTicks, heldPerTick[side]);
        return value < 0 ? value : product(lots, value + fee(value, takerFeePpm) + heldPerLot[side]);
    }

    /** Negative unless the product is 0 to 2^63 - 1. */
    private static long product(long first, long second) {
        return Math.multiplyHigh(first, second) == 0 ? first * second : -1;
    }

    /** Turns a value of 0 or more into the initial margin on it. */
    public ExactNumber initialMargin(ExactNumber value) {
        return initial.marginOn(value);
    }

    /** Turns a value of 0 or more into the maintenance margin on it. */
    public ExactNumber maintenanceMargin(ExactNumber value) {
        return maintenance.marginOn(value);
    }

    /** Turns the lots of an order into what they would lose against the mark if they were filled at their limit. */
    public ExactNumber orderLoss(ExactNumber lots, boolean isBuy, long limitTicks, long markTicks) {
        return value(lots, Math.max(0, isBuy ? limitTicks - markTicks : markTicks - limitTicks));
    }

    /** The move of the mark that every account must be able to pay, in ticks. */
    public long step(long markTicks) {
        return share(markTicks, stepPpm);
    }

    /** What a liquidated lot is charged, in ticks. */
    public long range(long markTicks) {
        return share(markTicks, rangePpm);
    }

    /** The rate of the {@link #step}, in parts per million. */
    public int stepPpm() {
        return stepPpm;
    }

    /** The rate of the {@link #range}, in parts per million. */
    public int rangePpm() {
        return rangePpm;
    }

    /** The anchor that an index price gives, in ticks. The basis may be {@link ClearingTerms#ABSENT}. */
    public long anchor(long indexTicks, int basisPpm) {
        long distance = basisPpm == ClearingTerms.ABSENT ? 0 : share(indexTicks, Math.abs(basisPpm));
        return basisPpm < 0 ? indexTicks - distance : indexTicks + Math.min(distance, mostTicks() - indexTicks);
    }

    /** How far a computed mark may be from the latest index or given mark, in ticks. */
    public long band(long anchorTicks) {
        return range(anchorTicks) / 3;
    }

    /** A number of 0 or more times a rate of at most the whole, rounded down. */
    public static long share(long number, long ratePpm) {
        return number / MILLION * ratePpm + number % MILLION * ratePpm / MILLION;
    }

    /**
     * Turns a signed move of the mark, in ticks, into what an order would lose against the moved mark if it were filled at its
     * limit. That mark need not fit 63 bits.
     */
    public ExactNumber orderLossAfter(ExactNumber move, long lots, boolean isBuy, long limitTicks, long markTicks) {
        move.add(markTicks - limitTicks);
        return move.signum() == (isBuy ? -1 : 1) ? value(move, isBuy ? -lots : lots) : move.set(0);
    }

    /**
     * The highest mark price that would liquidate a long, or the lowest for a short. It changes none of its arguments.
     *
     * @param lots    the position, negative for a short
     * @param backing the cash, less the position's settled value, less the unsettled losses and the maintenance margins
     *                of the account's other positions
     * @return in ticks; 0 where there is none
     */
    public long liquidationTicks(ExactNumber lots, ExactNumber backing) {
        boolean isLong = lots.signum() > 0;
        ExactNumber left = new ExactNumber();
        ExactNumber needed = new ExactNumber();
        // A long is liquidated at or below some mark price, and a short at or above one. The search doubles, then
        // halves.
        long low = 0;
        long high = mostTicks();
        while (lots.signum() != 0 && low < high) {
            long ticks = low + 1 + Math.min(low, (high - low - 1) / 2);
            maintenanceMargin(needed.set(value(left.set(lots), ticks)).abs());
            if (left.add(backing).isBelow(needed) == isLong) {
                low = ticks;
            } else {
                high = ticks - 1;
            }
        }
        if (isLong || lots.signum() == 0) {
            return low;
        }
        return low == mostTicks() ? 0 : low + 1;
    }

    /** The contract after an amendment. */
    public Contract amended(InstrumentAmendedDecoder event) {
        Units old = units();
        return new Contract(
                terms().withFees(event.makerFeePpm(), event.takerFeePpm()),
                new Units(
                        event.tickSize(),
                        event.lotSize(),
                        old.priceDecimals(),
                        old.qtyDecimals(),
                        old.quoteDecimals(),
                        old.baseDecimals()));
    }
}
