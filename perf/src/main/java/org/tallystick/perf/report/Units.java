package org.tallystick.perf.report;

import java.util.Locale;
import java.util.Map;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Interval;
import org.tallystick.perf.rig.Spread;

/** Figures as text with their units, to three digits. */
public final class Units {
    /** Stands for what is not known. */
    public static final String UNKNOWN = "–";

    private static final Map<String, Double> NS_BY_UNIT = Map.of("ns", 1.0, "us", 1e3, "ms", 1e6, "s", 1e9);

    private Units() {}

    /** A figure in the unit that a run states: {@code 412 µs}, {@code 1.09 ×}, {@code 12,000/s}. */
    public static String value(double value, String unit) {
        if (Double.isNaN(value)) {
            return UNKNOWN;
        } else if (isTime(unit)) {
            return time(value * NS_BY_UNIT.get(unit));
        }
        return switch (unit) {
            case "1/s" -> number(value, 0) + "/s";
            case "ratio" -> number(value, 2) + " ×";
            case "share" -> digits(value * 100) + " %";
            case "bytes" -> bytes(value);
            default -> digits(value) + " " + unit;
        };
    }

    /** Least and greatest; empty for a single reading, and where they read the same. */
    static String range(Spread spread, String unit) {
        String least = value(spread.min(), unit);
        String greatest = value(spread.max(), unit);
        return !spread.isRange() || least.equals(greatest) ? "" : least + " … " + greatest;
    }

    /** The confidence interval of a figure; empty where it has none. */
    static String interval(BenchRun.Value figure) {
        Interval interval = figure.interval();
        return interval == null
                ? ""
                : value(interval.low(), figure.unit()) + " … " + value(interval.high(), figure.unit());
    }

    static boolean isTime(String unit) {
        return NS_BY_UNIT.containsKey(unit);
    }

    private static String time(double timeNs) {
        double size = Math.abs(timeNs);
        if (size < 999.5) {
            return digits(timeNs) + " ns";
        } else if (size < 999.5e3) {
            return digits(timeNs / 1e3) + " µs";
        }
        return size < 999.5e6 ? digits(timeNs / 1e6) + " ms" : digits(timeNs / 1e9) + " s";
    }

    private static String bytes(double bytes) {
        if (Math.abs(bytes) < 1e4) {
            return digits(bytes) + " bytes";
        } else if (Math.abs(bytes) < 1e6) {
            return digits(bytes / 1e3) + " kB";
        }
        return Math.abs(bytes) < 1e9 ? digits(bytes / 1e6) + " MB" : digits(bytes / 1e9) + " GB";
    }

    /** Three digits that count, but never fewer than the whole part. */
    private static String digits(double number) {
        double size = Math.abs(number);
        if (number == Math.rint(number) || size >= 99.95) {
            return number(number, 0);
        }
        return number(number, size >= 9.995 ? 1 : size >= 0.0995 ? 2 : 4);
    }

    private static String number(double number, int decimals) {
        return String.format(Locale.ROOT, "%,." + decimals + "f", number);
    }
}
