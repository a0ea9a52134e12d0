package org.tallystick.archive.replay.live;

import java.math.BigDecimal;

/** Speed relative to the original; the factor is 0 for as fast as possible. */
public record Speed(double factor) {
    public static final Speed MAX = new Speed(0);

    private static final BigDecimal MOST = new BigDecimal("1000000000");

    /** Reads {@code max}, or a number and an x, like {@code 0.5x}; an {@link IllegalArgumentException} for others. */
    public static Speed parse(String text) {
        if (text.equals("max")) {
            return MAX;
        }
        if (text.matches("[0-9]{1,10}(\\.[0-9]{1,6})?x")) {
            BigDecimal factor = new BigDecimal(text.substring(0, text.length() - 1));
            if (factor.signum() > 0 && factor.compareTo(MOST) <= 0) {
                return new Speed(factor.doubleValue());
            }
        }
        throw new IllegalArgumentException(
                "'" + text + "' is not a speed: expected max, or how many times as fast, as 10x");
    }

    public boolean isMax() {
        return factor == 0;
    }
}
