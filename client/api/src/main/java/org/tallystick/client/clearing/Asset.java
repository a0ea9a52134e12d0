package org.tallystick.client.clearing;

import java.math.BigDecimal;
import org.tallystick.codecs.clearing.ExactNumber;

/**
 * Something that accounts own, such as a currency. Its amounts have exactly its decimals.
 *
 * @param id       which no instrument has
 * @param symbol   which no instrument has
 * @param decimals of its smallest unit
 */
public record Asset(int id, String symbol, int decimals) {
    /**
     * {@return the amount that a number of smallest units stands for}
     *
     * @param units without the decimal point
     */
    public BigDecimal amount(long units) {
        return BigDecimal.valueOf(units, decimals);
    }

    /**
     * {@return the amount that a number of smallest units stands for}
     *
     * @param units without the decimal point
     */
    public BigDecimal amount(ExactNumber units) {
        return new BigDecimal(units.toBigInteger(), decimals);
    }

    /**
     * {@return an amount in smallest units, as messages have it}
     *
     * @param amount with at most the decimals of the asset
     * @throws IllegalArgumentException where it has too many decimals, or needs more than 63 bits
     */
    public long units(BigDecimal amount) {
        return Steps.of("an amount of " + symbol, amount, decimals, 1);
    }

    /**
     * {@return an amount with the symbol, such as "100.40 USD"}
     *
     * @param amount with at most the decimals of the asset
     */
    public String text(BigDecimal amount) {
        return amount.toPlainString() + " " + symbol;
    }
}
