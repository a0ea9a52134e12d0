package org.tallystick.client.clearing;

import java.math.BigDecimal;
import org.tallystick.codecs.clearing.ExactNumber;

/** Turns decimal numbers into whole numbers of their step, and never rounds. */
final class Steps {
    private Steps() {}

    /** The step is in units of the decimals. The exception names the number by {@code what}. */
    static long of(String what, BigDecimal number, int decimals, long step) {
        long units;
        try {
            units = number.scaleByPowerOfTen(decimals).longValueExact();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(
                    what + " must have at most " + decimals + " decimals and fit 63 bits, but is " + number, e);
        }
        if (units % step != 0) {
            throw new IllegalArgumentException(what + " must be a multiple of "
                    + BigDecimal.valueOf(step, decimals).toPlainString() + ", but is " + number);
        }
        return units / step;
    }

    /** The same for a figure of the exchange, which is on its step and may be wide. */
    static ExactNumber wide(BigDecimal number, int decimals, long step) {
        return new ExactNumber()
                .set(number.movePointRight(decimals).toBigIntegerExact())
                .divide(step);
    }
}
