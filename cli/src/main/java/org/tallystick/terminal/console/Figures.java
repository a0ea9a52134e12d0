package org.tallystick.terminal.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * Which measured figures are worth a line: those that another run would give again, more or less. A rate needs {@value
 * #LEAST_FOR_RATE} commands, since fewer measure the start of the JVM and of the connection. A percentile needs {@value
 * #LEAST_BEYOND} samples beyond it. Files have all figures, whatever they mean.
 */
public final class Figures {
    public static final long LEAST_FOR_RATE = 1000;
    public static final long LEAST_BEYOND = 10;

    private Figures() {}

    public static boolean hasRate(long commands) {
        return commands >= LEAST_FOR_RATE;
    }

    public static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.2f s", duration.toNanos() / 1e9);
    }

    public static String bytes(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MiB", bytes / (double) (1 << 20));
    }

    /** A time, and the rate where it means something: {@code 2.00 s, 5,000 rows a second}. */
    public static String time(long wallNs, long commands, String unit) {
        String time = seconds(Duration.ofNanos(wallNs));
        return hasRate(commands)
                ? String.format(Locale.ROOT, "%s, %,.0f %s a second", time, commands * 1e9 / Math.max(1, wallNs), unit)
                : time;
    }

    public static boolean hasPercentile(long samples, double percentile) {
        return percentile == 100 || samples * (100 - percentile) >= 100 * LEAST_BEYOND - 1e-6;
    }

    /** Those of the percentiles that mean something, then the maximum; empty where none does. */
    public static String percentiles(Histogram ns, double... percentiles) {
        List<String> texts = new ArrayList<>();
        for (double percentile : percentiles) {
            if (hasPercentile(ns.getTotalCount(), percentile)) {
                texts.add(("p" + percentile).replaceFirst("\\.0$", "") + " "
                        + micros(ns.getValueAtPercentile(percentile)));
            }
        }
        return texts.isEmpty() ? "" : String.join(", ", texts) + ", max " + micros(ns.getMaxValue());
    }

    private static String micros(long ns) {
        return String.format(Locale.ROOT, "%,.0f µs", ns / 1e3);
    }
}
