package org.tallystick.node.consensus;

/**
 * Makes each handover wait longer while earlier ones have not lasted. Both counts only grow, and members take the greatest that
 * they hear of, so the backoff survives a change of leader and the restart of a site.
 */
public final class HandoverBackoff {
    /** In heartbeat timeouts: how long a successor must have been healthy. */
    private static final int SHORTEST_WAIT = 10;

    private static final int MOST_DOUBLINGS = 6;

    /** In heartbeat timeouts: a leader that stays at the preferred site for this long ends the backoff. */
    static final int LASTING = SHORTEST_WAIT << MOST_DOUBLINGS;

    long attempts;
    long forgiven;

    HandoverBackoff() {
        // Other packages use only the static method.
    }

    void merge(long otherAttempts, long otherForgiven) {
        attempts = Math.max(attempts, otherAttempts);
        forgiven = Math.max(forgiven, otherForgiven);
    }

    /** In heartbeat timeouts. One relapse is free, since a rolling restart causes one. */
    int waitTimeouts() {
        return waitTimeouts(attempts - forgiven);
    }

    /** In heartbeat timeouts: the wait after so many handovers that have not lasted. */
    public static int waitTimeouts(long relapses) {
        return SHORTEST_WAIT << Math.max(0, Math.min(MOST_DOUBLINGS, relapses - 1));
    }

    boolean isActive() {
        return waitTimeouts() > SHORTEST_WAIT;
    }
}
