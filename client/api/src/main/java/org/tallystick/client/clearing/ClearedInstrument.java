package org.tallystick.client.clearing;

import java.math.BigDecimal;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.types.ClearingKind;

/**
 * An instrument whose trades move money, as it stands at one moment.
 *
 * @param id          of the instrument
 * @param symbol      of the instrument
 * @param contract    its clearing parameters, units and arithmetic
 * @param quote       the asset of values, fees and margin
 * @param base        the asset that a spot trade delivers; null for a derivative
 * @param mark        null for spot, and before the first
 * @param index       of a derivative; null before the first
 * @param pool        the insurance of a derivative, in the quote asset
 * @param makerFeePpm what the participant pays for which it was asked; else the instrument's default rate
 * @param takerFeePpm likewise
 * @param isExpired   whether it has had its final price
 * @param safeguards  anchor, price guard and budget; never null
 * @param settlementTerms liquidation fee, funding terms and basis; {@link SettlementTerms#NONE} where it has none
 * @param nextFunding null while no funding is scheduled
 */
public record ClearedInstrument(
        int id,
        String symbol,
        Contract contract,
        Asset quote,
        Asset base,
        BigDecimal mark,
        BigDecimal index,
        BigDecimal pool,
        int makerFeePpm,
        int takerFeePpm,
        boolean isExpired,
        Safeguards safeguards,
        SettlementTerms settlementTerms,
        NextFunding nextFunding) {
    /**
     * An instrument without settlement terms.
     *
     * @param id          of the instrument
     * @param symbol      of the instrument
     * @param contract    its clearing parameters, units and arithmetic
     * @param quote       the asset of values, fees and margin
     * @param base        the asset that a spot trade delivers; null for a derivative
     * @param mark        null for spot, and before the first
     * @param index       of a derivative; null before the first
     * @param pool        the insurance of a derivative, in the quote asset
     * @param makerFeePpm what the participant pays for which it was asked; else the instrument's default rate
     * @param takerFeePpm likewise
     * @param isExpired   whether it has had its final price
     * @param safeguards  anchor, price guard and budget; never null
     */
    public ClearedInstrument(
            int id,
            String symbol,
            Contract contract,
            Asset quote,
            Asset base,
            BigDecimal mark,
            BigDecimal index,
            BigDecimal pool,
            int makerFeePpm,
            int takerFeePpm,
            boolean isExpired,
            Safeguards safeguards) {
        this(
                id,
                symbol,
                contract,
                quote,
                base,
                mark,
                index,
                pool,
                makerFeePpm,
                takerFeePpm,
                isExpired,
                safeguards,
                SettlementTerms.NONE,
                null);
    }

    /**
     * An instrument without safeguards.
     *
     * @param id          of the instrument
     * @param symbol      of the instrument
     * @param contract    its clearing parameters, units and arithmetic
     * @param quote       the asset of values, fees and margin
     * @param base        the asset that a spot trade delivers; null for a derivative
     * @param mark        null for spot, and before the first
     * @param index       of a derivative; null before the first
     * @param pool        the insurance of a derivative, in the quote asset
     * @param makerFeePpm what the participant pays for which it was asked; else the instrument's default rate
     * @param takerFeePpm likewise
     * @param isExpired   whether it has had its final price
     */
    public ClearedInstrument(
            int id,
            String symbol,
            Contract contract,
            Asset quote,
            Asset base,
            BigDecimal mark,
            BigDecimal index,
            BigDecimal pool,
            int makerFeePpm,
            int takerFeePpm,
            boolean isExpired) {
        this(
                id,
                symbol,
                contract,
                quote,
                base,
                mark,
                index,
                pool,
                makerFeePpm,
                takerFeePpm,
                isExpired,
                Safeguards.NONE);
    }

    /** {@return whether it is a live derivative whose computed mark moves freely: without an index, or under version 3} */
    public boolean isUnprotected() {
        return isUnprotected(isDerivative() && !isExpired, index != null, safeguards.isInForce());
    }

    /**
     * {@return the same of an entry of the list {@code CLEARING}}
     *
     * @param listed the report
     */
    public static boolean isUnprotected(ListedClearingDecoder listed) {
        return isUnprotected(
                listed.clearing().clearingKind() != ClearingKind.SPOT && listed.expired() == 0,
                listed.indexPrice() != ListedClearingDecoder.indexPriceNullValue(),
                Safeguards.areIn(listed));
    }

    private static boolean isUnprotected(boolean isLiveDerivative, boolean hasIndex, boolean hasSafeguards) {
        return isLiveDerivative && !(hasIndex && hasSafeguards);
    }

    /** {@return the terms of a derivative that an operator can replace} */
    public MarginTerms marginTerms() {
        return MarginTerms.of(terms(), safeguards.maxPriceAgeMs());
    }

    /** {@return what the operator has stated} */
    public ClearingTerms terms() {
        return contract.terms();
    }

    /** {@return whether it is a future or a perpetual} */
    public boolean isDerivative() {
        return terms().isDerivative();
    }

    /**
     * {@return a price as messages have it, with its decimals; null for an absent one}
     *
     * @param units without the decimal point
     */
    public BigDecimal price(long units) {
        return price(contract, units);
    }

    static BigDecimal price(Contract contract, long units) {
        return units == Long.MIN_VALUE
                ? null
                : BigDecimal.valueOf(units, contract.units().priceDecimals());
    }

    /**
     * {@return a quantity as messages have it, with its decimals}
     *
     * @param units without the decimal point
     */
    public BigDecimal quantity(ExactNumber units) {
        return new BigDecimal(units.toBigInteger(), contract.units().qtyDecimals());
    }

    /**
     * {@return a price in ticks}
     *
     * @param price of the instrument
     * @throws IllegalArgumentException where it is off the tick
     */
    public long ticks(BigDecimal price) {
        return Steps.of(
                "a price of " + symbol,
                price,
                contract.units().priceDecimals(),
                contract.units().tickSize());
    }

    /**
     * {@return the quantity of an order in lots}
     *
     * @param quantity of the instrument
     * @throws IllegalArgumentException where it is off the lot
     */
    public long lots(BigDecimal quantity) {
        return Steps.of(
                "a quantity of " + symbol,
                quantity,
                contract.units().qtyDecimals(),
                contract.units().lotSize());
    }
}
