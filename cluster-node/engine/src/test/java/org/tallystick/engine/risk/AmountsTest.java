package org.tallystick.engine.risk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.tallystick.testing.Seeded;

/** The amounts of limits against big numbers. */
class AmountsTest {
    private static long expected(BigInteger units, int decimals) {
        BigInteger amount = new BigDecimal(units, decimals)
                .setScale(4, RoundingMode.CEILING)
                .unscaledValue();
        return amount.min(BigInteger.valueOf(Amounts.MOST)).longValueExact();
    }

    @Test
    void shouldRoundUpAndSaturateWithAnyDecimals() {
        SplittableRandom random = new SplittableRandom(Seeded.seed(26));
        for (int i = 0; i < 50_000; i++) {
            int priceDecimals = random.nextInt(19);
            int qtyDecimals = random.nextInt(19);
            long price = (random.nextBoolean() ? -1 : random.nextLong()) >>> 1 + random.nextInt(63);
            long units = (random.nextBoolean() ? -1 : random.nextLong()) >>> 1 + random.nextInt(63);
            Amounts amounts = new Amounts(priceDecimals, qtyDecimals);
            BigInteger quantity = BigInteger.valueOf(units);
            String what = price + " and " + units + " with " + priceDecimals + " and " + qtyDecimals + " decimals";

            assertEquals(expected(quantity, qtyDecimals), amounts.quantity(units), what);
            assertEquals(
                    expected(quantity.multiply(BigInteger.valueOf(price)), priceDecimals + qtyDecimals),
                    amounts.value(price, units),
                    what);
        }
    }
}
