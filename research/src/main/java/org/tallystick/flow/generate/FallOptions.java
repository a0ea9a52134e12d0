package org.tallystick.flow.generate;

/**
 * What a flow of {@link FlowProfile#ORDINARY_FALL} is like.
 *
 * @param percent by which the price falls, 1 to 90
 * @param maxLeverage 2 to 200. The initial margin is its inverse, and the maintenance margin half of that
 * @param isProtected whether the perpetual has the default collar, price bands and volatility auction
 */
public record FallOptions(int percent, int maxLeverage, boolean isProtected) {
    /** A fall of 20% at up to 50 times leverage, without protection. */
    public static final FallOptions DEFAULT = new FallOptions(20, 50, false);

    static final int MIN_LEVERAGE = 2;

    private static final int MAX_LEVERAGE = 200;
    private static final int MAX_PERCENT = 90;

    public FallOptions {
        if (percent < 1 || percent > MAX_PERCENT) {
            throw new IllegalArgumentException("the fall must be 1 to " + MAX_PERCENT + " percent, not " + percent);
        }
        if (maxLeverage < MIN_LEVERAGE || maxLeverage > MAX_LEVERAGE) {
            throw new IllegalArgumentException(
                    "the maximum leverage must be " + MIN_LEVERAGE + " to " + MAX_LEVERAGE + ", not " + maxLeverage);
        }
    }
}
