package org.tallystick.venue;

import java.time.Instant;

/**
 * How a part is doing. Whatever is unknown or does not apply is null.
 *
 * @param lagEvents  events that the leader has and the part has not, summed over its shards
 * @param lagSeconds as its metrics have it
 * @param ageSeconds of the newest data in the backup, or of the seal's checkpoint
 * @param freeBytes  on the disk of its data
 */
public record PartStatus(
        Part part,
        String state,
        Long pid,
        Long lagEvents,
        Double lagSeconds,
        Double ageSeconds,
        Long freeBytes,
        Instant certificateExpiry,
        String note) {
    public static final String UP = "up";
    public static final String RETIRED = "retired";
    /** An export that waits while another host feeds the store. */
    static final String STANDBY = "standby";

    /** A part whose host does not answer. */
    public static final String UNKNOWN = "unknown";

    public static final String DOWN = "down";
    static final String LAGGING = "lagging";
    static final String DAMAGED = "damaged";
    public static final String NOT_READY = "not-ready";

    public boolean isUp() {
        return UP.equals(state) || STANDBY.equals(state);
    }

    public boolean isRunning() {
        return !DOWN.equals(state) && !UNKNOWN.equals(state);
    }
}
