package org.tallystick.client;

import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.keys.StatedRole;

/**
 * Decides when a reader looks for a better node, and which node is one. A prompt follower is better than the leader, and
 * any prompt node is better than a late follower. The gap between prompt and late, and the rests, keep a reader from
 * moving back and forth.
 */
final class NodePreference {
    /** How long a reader stays with the leader after no other node was fit. */
    static final long REST_NS = TimeUnit.SECONDS.toNanos(5);

    /** The same after a move, in case the follower turns out to be late or full. */
    static final long REST_AFTER_MOVE_NS = TimeUnit.SECONDS.toNanos(30);

    /** One answer may be from an election or a pause. */
    private static final int ANSWERS_IN_A_ROW = 2;

    private final int nodes;
    private boolean isOnLeader;
    private int poorAnswers;
    private int rejected;
    private long leaveLeaderNs;

    NodePreference(int nodes, long nowNs) {
        this.nodes = nodes;
        leaveLeaderNs = nowNs;
    }

    /** The reader begins with a node. */
    void onNode() {
        poorAnswers = 0;
        rejected = 0;
    }

    /** Takes the role of the node that is read, and returns whether to look at a {@link #candidate}. */
    boolean onRole(StatedRole role, long nowNs) {
        boolean isPoor = role.isLeader() || role.isLate();
        poorAnswers = isPoor ? Math.min(ANSWERS_IN_A_ROW, 1 + (role.isLeader() == isOnLeader ? poorAnswers : 0)) : 0;
        isOnLeader = role.isLeader();
        return poorAnswers == ANSWERS_IN_A_ROW && (!isOnLeader || nowNs - leaveLeaderNs >= 0);
    }

    /** The node to look at, in the order of the reader's list. */
    int candidate(int current) {
        return (current + 1 + rejected) % nodes;
    }

    boolean isBetter(StatedRole candidate) {
        return candidate.isPrompt() && !(isOnLeader && candidate.isLeader());
    }

    void onRejected(long nowNs) {
        rejected = (rejected + 1) % (nodes - 1);
        if (rejected == 0 && isOnLeader) {
            leaveLeaderNs = nowNs + REST_NS;
        }
    }

    void onMoved(long nowNs) {
        leaveLeaderNs = nowNs + REST_AFTER_MOVE_NS;
    }
}
