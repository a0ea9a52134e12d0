package org.tallystick.codecs;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;

/** Engine times, in nanoseconds since the Unix epoch, as text in ISO-8601 with a zone. */
public final class EngineTime {
    private static final long NS_A_SECOND = 1_000_000_000L;

    private EngineTime() {}

    /** Reads a time; an {@link IllegalArgumentException} says what was expected. */
    public static long parse(String text) {
        try {
            Instant time = ZonedDateTime.parse(text.strip(), DateTimeFormatter.ISO_ZONED_DATE_TIME)
                    .toInstant();
            return Math.addExact(Math.multiplyExact(time.getEpochSecond(), NS_A_SECOND), time.getNano());
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("'" + text + "' is outside the years 1678 to 2261", e);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' has no zone, or is not a time: expected ISO-8601, like 2023-02-07T02:30:00Z or"
                            + " 2023-02-07T10:30:00+08:00",
                    e);
        }
    }

    /** A time in UTC, with as many digits behind the second as it takes: none, 3, 6 or 9. */
    public static String text(long timeNs) {
        return Instant.ofEpochSecond(Math.floorDiv(timeNs, NS_A_SECOND), Math.floorMod(timeNs, NS_A_SECOND))
                .toString();
    }
}
