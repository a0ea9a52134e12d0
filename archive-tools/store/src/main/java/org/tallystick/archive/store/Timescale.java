package org.tallystick.archive.store;

import java.time.LocalDate;
import java.util.concurrent.TimeUnit;

/** The intervals into which history is divided, in UTC. A week begins on Monday. */
public enum Timescale {
    MINUTE("1m", 1),
    FIVE_MINUTES("5m", 5),
    QUARTER_HOUR("15m", 15),
    HALF_HOUR("30m", 30),
    HOUR("1h", 60),
    FOUR_HOURS("4h", 240),
    DAILY("1d", 1_440),
    WEEKLY("1w", 7 * 1_440),
    MONTHLY("1M", 0);

    /** The names that {@link #named} knows. */
    public static final String NAMES = "daily, weekly, monthly, 1m, 5m, 15m, 30m, 1h, 4h, 1d, 1w or 1M";

    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final String text;
    private final long lengthNs;

    Timescale(String text, int minutes) {
        this.text = text;
        this.lengthNs = TimeUnit.MINUTES.toNanos(minutes);
    }

    /** The one of that name; null if there is none. */
    public static Timescale named(String name) {
        for (Timescale each : values()) {
            if (each.text.equals(name)
                    || each.compareTo(DAILY) >= 0 && each.name().equalsIgnoreCase(name)) {
                return each;
            }
        }
        return null;
    }

    public String text() {
        return text;
    }

    /** Start of the interval that holds a time. */
    public long startNs(long timeNs) {
        return this == MONTHLY
                ? LocalDate.ofEpochDay(timeNs / DAY_NS).withDayOfMonth(1).toEpochDay() * DAY_NS
                : timeNs - (timeNs % lengthNs + shiftNs()) % lengthNs;
    }

    /** {@link #startNs} in DuckDB's SQL. Its {@code epoch_ns} fails when it is compared with the least long. */
    String startOf(String timeNs) {
        return this == MONTHLY
                ? "(1000 * epoch_us(date_trunc('month', make_timestamp(" + timeNs + " // 1000))))"
                : "(" + timeNs + " - (" + timeNs + " % " + lengthNs + " + " + shiftNs() + ") % " + lengthNs + ")";
    }

    /** The epoch was a Thursday. */
    private long shiftNs() {
        return this == WEEKLY ? 3 * DAY_NS : 0;
    }
}
