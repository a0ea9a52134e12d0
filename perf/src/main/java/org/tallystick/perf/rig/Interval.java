package org.tallystick.perf.rig;

import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;

/**
 * A 95 % confidence interval of a figure, by Student's t. It is taken on the logarithms of the readings, so half and double
 * weigh the same, and is then that of their geometric mean. Where a reading is 0 or less, it is that of their plain mean.
 */
public record Interval(double low, double high) {
    /** The 97.5th percentile of Student's t, for 1 degree of freedom and more. */
    private static final double[] T = {12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228};

    private static final double NORMAL = 1.959_964;

    /** Empty for fewer than two readings; infinite ones and NaN do not count. */
    static Optional<Interval> of(Collection<Double> readings) {
        double[] values = readings.stream()
                .mapToDouble(Double::doubleValue)
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        if (values.length < 2) {
            return Optional.empty();
        }
        double least = values[0];
        if (least == values[values.length - 1]) {
            // Rounding must not move an exact figure.
            return Optional.of(new Interval(least, least));
        }
        if (least > 0) {
            Interval logs = ofMean(Arrays.stream(values).map(Math::log).toArray());
            return Optional.of(new Interval(Math.exp(logs.low), Math.exp(logs.high)));
        }
        Interval plain = ofMean(values);
        return Optional.of(least < 0 ? plain : new Interval(Math.max(0, plain.low), plain.high));
    }

    private static Interval ofMean(double... values) {
        int freedom = values.length - 1;
        double mean = Arrays.stream(values).sum() / values.length;
        double variance =
                Arrays.stream(values).map(each -> (each - mean) * (each - mean)).sum() / freedom;
        double half = studentT(freedom) * Math.sqrt(variance / values.length);
        return new Interval(mean - half, mean + half);
    }

    /** Beyond the table, the series of Abramowitz and Stegun 26.7.5 is right to two decimals. */
    private static double studentT(int freedom) {
        if (freedom <= T.length) {
            return T[freedom - 1];
        }
        double first = (Math.pow(NORMAL, 3) + NORMAL) / 4;
        double second = (5 * Math.pow(NORMAL, 5) + 16 * Math.pow(NORMAL, 3) + 3 * NORMAL) / 96;
        return NORMAL + (first + second / freedom) / freedom;
    }
}
