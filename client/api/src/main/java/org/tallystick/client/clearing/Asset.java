package org.tallystick.client.clearing;

import java.math.BigDecimal;
import org.tallystick.codecs.clearing.ExactNumber;

/**
 * Something that accounts own, such as a currency. Messages carry amounts as whole numbers of the asset's smallest
 * unit.
 *
 * @param id       the asset's id, which no instrument shares
 * @param symbol   the asset's symbol, which no instrument shares
 * @param decimals the decimal places of an amount, 0 to 18; with 2, the smallest unit is 0.01
 */
public record Asset(int id, String symbol, int decimals) {
    /**
     * Converts smallest units to a decimal amount: with two decimals, 10040 becomes 100.40.
     *
     * @param units the amount in the asset's smallest unit
     * @return the exact amount
     */
    public BigDecimal amount(long units) {
        return BigDecimal.valueOf(units, decimals);
    }

    /**
     * Converts smallest units, which may exceed a {@code long}, to a decimal amount.
     *
     * @param units the amount in the asset's smallest unit
     * @return the exact amount
     */
    public BigDecimal amount(ExactNumber units) {
        return new BigDecimal(units.toBigInteger(), decimals);
    }

    /**
     * {@return an amount in the asset's smallest unit, as messages carry amounts} With two decimals, 100.40 is 10040.
     *
     * @param amount the decimal amount
     * @throws IllegalArgumentException if the amount would have to be rounded, or the result does not fit a long
     */
    public long units(BigDecimal amount) {
        return Steps.of("an amount of " + symbol, amount, decimals, 1);
    }

    /**
     * {@return an amount followed by the asset's symbol, such as "100.40 USD"}
     *
     * @param amount the decimal amount, which is printed without rounding
     */
    public String text(BigDecimal amount) {
        return amount.toPlainString() + " " + symbol;
    }
}
