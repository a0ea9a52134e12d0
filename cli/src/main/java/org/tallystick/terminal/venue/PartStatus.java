package org.tallystick.terminal.venue;

import java.time.Instant;

/**
 * How a part is doing. Whatever is unknown or does not apply is null.
 *
 * @param lagEvents  events that the leader has and the part has not, summed over its shards
 * @param lagSeconds as its metrics have it
 * @param ageSeconds of the newest data in the backup, or of the seal's checkpoint
 * @param freeBytes  on the disk of its data
 */
record PartStatus(
        Part part,
        String state,
        Long pid,
        Long lagEvents,
        Double lagSeconds,
        Double ageSeconds,
        Long freeBytes,
        Instant certificateExpiry,
        String note) {
    static final String UP = "up";
    static final String RETIRED = "retired";
    /** An export that waits while another host feeds the store. */
    static final String STANDBY = "standby";

    /** A part whose host does not answer. */
    static final String UNKNOWN = "unknown";

    static final String DOWN = "down";
    static final String LAGGING = "lagging";
    static final String DAMAGED = "damaged";
    static final String NOT_READY = "not-ready";

    boolean isUp() {
        return UP.equals(state) || STANDBY.equals(state);
    }

    boolean isRunning() {
        return !DOWN.equals(state) && !UNKNOWN.equals(state);
    }
}
