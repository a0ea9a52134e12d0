package org.tallystick.node;

/**
 * What a member does when starting with an empty folder. With every value, a member that has learned of the cluster's
 * log neither votes nor leads unchecked.
 */
public enum WhenEmpty {
    /** Gets the log from the leader. If no member reports a log, a majority of empty members begins a new cluster. */
    JOIN,
    /** Copies the recordings of another member. Only all members together begin a new cluster. */
    RESEED,
    /** Stops, and leaves the reseed to the operator. Only all members together begin a new cluster. */
    REFUSE
}
