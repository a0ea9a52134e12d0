package org.tallystick.node.consensus;

import io.aeron.cluster.ElectionState;

/** The states of Aeron's election, in the groups that the guard tells apart. */
enum ElectionPhase {
    /** The election begins, or begins again after a failure. It ignores messages for this one round. */
    BEGINNING,
    /** The member canvasses, stands or votes. */
    SEEKING,
    /** The member has won, and waits for a majority to follow. */
    LEADING,
    /** The member copies the log of earlier terms from its leader. */
    COPYING,
    /** The member has the log up to its leader's term, and applies it once it is committed. */
    REPLAYING,
    /** The member catches up within its leader's term, and joins the live log. */
    JOINING,
    /** No election is under way. */
    CLOSED;

    static ElectionPhase of(ElectionState state) {
        return switch (state) {
            case INIT -> BEGINNING;
            case CANVASS, NOMINATE, CANDIDATE_BALLOT, FOLLOWER_BALLOT -> SEEKING;
            case LEADER_LOG_REPLICATION, LEADER_REPLAY, LEADER_INIT, LEADER_READY -> LEADING;
            case FOLLOWER_LOG_REPLICATION -> COPYING;
            case FOLLOWER_REPLAY -> REPLAYING;
            case FOLLOWER_CATCHUP_INIT,
                    FOLLOWER_CATCHUP_AWAIT,
                    FOLLOWER_CATCHUP,
                    FOLLOWER_LOG_INIT,
                    FOLLOWER_LOG_AWAIT,
                    FOLLOWER_READY -> JOINING;
            case CLOSED -> CLOSED;
        };
    }

    /** Whether the member has found a leader, and has not joined it yet. */
    boolean isFollowing() {
        return this == COPYING || this == REPLAYING || this == JOINING;
    }
}
