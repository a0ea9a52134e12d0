package org.tallystick.node.status;

import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** The words for times and their differences in a node's log and status. */
public final class ClockText {
    private ClockText() {}

    /** In UTC, to the second. */
    public static String time(long epochNs) {
        return Instant.ofEpochSecond(TimeUnit.NANOSECONDS.toSeconds(epochNs)).toString();
    }

    /** Such as {@code 3 days ahead of}, or {@code 12 s behind} for a negative offset. */
    public static String offset(long offsetNs) {
        double seconds = Math.abs(offsetNs / 1e9);
        String direction = offsetNs < 0 ? " behind" : " ahead of";
        if (seconds < 7200) {
            return (seconds < 120 ? Math.round(seconds) + " s" : Math.round(seconds / 60) + " min") + direction;
        }
        double hours = seconds / 3600;
        return (hours < 48 ? Math.round(hours) + " h" : Math.round(hours / 24) + " days") + direction;
    }
}
