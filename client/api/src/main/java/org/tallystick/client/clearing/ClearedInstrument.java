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
 * A snapshot of a cleared instrument: one whose trades move money. Prices and amounts are exact decimals.
 *
 * @param id              the instrument's id
 * @param symbol          the instrument's symbol
 * @param contract        the clearing parameters, tick and lot sizes, and the arithmetic of values and margins
 * @param quote           the asset of values, fees and margin
 * @param base            the asset that a spot trade delivers; null for a derivative
 * @param mark            the mark price; null for spot, and before the first mark price
 * @param index           the index price; null for spot, and before the first index price
 * @param pool            the balance of a derivative's insurance fund, in the quote asset
 * @param makerFeePpm     the maker fee in parts per million of a trade's value, negative for a rebate: the
 *                        participant's rate if looked up for a participant, otherwise the instrument's
 * @param takerFeePpm     the taker fee in parts per million of a trade's value: the participant's rate if looked up for
 *                        a participant, otherwise the instrument's
 * @param isExpired       whether the derivative was settled at a final price
 * @param safeguards      the stale price check, price guard and liquidation budget; never null
 * @param settlementTerms the liquidation fee, funding terms and basis; {@link SettlementTerms#NONE} without any
 * @param nextFunding     the next scheduled funding; null if none is scheduled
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
     * {@return whether this is a live derivative whose computed mark price is not tied to an index} That is so before
     * the first index price, and always under version 3 of the rules.
     */
    public boolean isUnprotected() {
        return isUnprotected(isDerivative() && !isExpired, index != null, safeguards.isInForce());
    }

    /**
     * {@return whether an entry of the exchange's list {@code CLEARING} describes an {@linkplain #isUnprotected()
     * unprotected} derivative}
     *
     * @param listed the list entry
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

    /**
     * {@return a derivative's margin tiers, liquidation range and maximum price age} See {@link Treasury#marginTerms}.
     */
    public MarginTerms marginTerms() {
        return MarginTerms.of(terms(), safeguards.maxPriceAgeMs());
    }

    /** {@return the clearing parameters, such as the kind, the multiplier and the instrument's own fee rates} */
    public ClearingTerms terms() {
        return contract.terms();
    }

    /** {@return whether this instrument is a future or a perpetual} */
    public boolean isDerivative() {
        return terms().isDerivative();
    }

    /**
     * Converts a price from a message to a decimal: with two price decimals, 1005 becomes 10.05.
     *
     * @param units the price without the decimal point, not a number of ticks
     * @return the exact price; null for {@link Long#MIN_VALUE}, which means absent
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
     * Converts a quantity from a message to a decimal: with three quantity decimals, 1500 becomes 1.500.
     *
     * @param units the quantity without the decimal point, not a number of lots
     * @return the exact quantity
     */
    public BigDecimal quantity(ExactNumber units) {
        return new BigDecimal(units.toBigInteger(), contract.units().qtyDecimals());
    }

    /**
     * {@return a price as a number of ticks: the price divided by the tick size}
     *
     * @param price the decimal price
     * @throws IllegalArgumentException if the price is not a multiple of the tick size, or is too large
     */
    public long ticks(BigDecimal price) {
        return Steps.of(
                "a price of " + symbol,
                price,
                contract.units().priceDecimals(),
                contract.units().tickSize());
    }

    /**
     * {@return a quantity as a number of lots: the quantity divided by the lot size}
     *
     * @param quantity the decimal quantity
     * @throws IllegalArgumentException if the quantity is not a multiple of the lot size, or is too large
     */
    public long lots(BigDecimal quantity) {
        return Steps.of(
                "a quantity of " + symbol,
                quantity,
                contract.units().qtyDecimals(),
                contract.units().lotSize());
    }
}
