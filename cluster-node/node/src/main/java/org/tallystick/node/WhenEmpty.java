package org.tallystick.node;

/**
 * What a member does that starts with an empty folder. With every value, it neither votes nor leads unchecked once it has heard
 * that the cluster has a log.
 */
public enum WhenEmpty {
    /** It gets the log from the leader. While no member tells of a log, a majority of empty members begins a new cluster. */
    JOIN,
    /** It copies the record of another member. Only all members together begin a new cluster. */
    RESEED,
    /** It stops, and leaves the reseed to the operator. Only all members together begin a new cluster. */
    REFUSE
}
