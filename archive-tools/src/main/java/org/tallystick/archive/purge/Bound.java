package org.tallystick.archive.purge;

/** Positions from which on the log and the event stream must stay, and what needs them. */
public record Bound(String reason, long log, long events) {
    /** The position for a recording that is not needed. */
    public static final long NONE = Long.MAX_VALUE;
}
