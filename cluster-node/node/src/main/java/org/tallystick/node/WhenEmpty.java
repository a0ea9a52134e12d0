package org.tallystick.node;

/**
 * What a member does when it starts with an empty folder. With every value, it neither votes nor leads unchecked once
 * it has learned that the cluster has a log.
 */
public enum WhenEmpty {
    /** It gets the log from the leader. If no member reports a log, a majority of empty members begins a new cluster. */
    JOIN,
    /** It copies the record of another member. Only all members together begin a new cluster. */
    RESEED,
    /** It stops, and leaves the reseed to the operator. Only all members together begin a new cluster. */
    REFUSE
}
