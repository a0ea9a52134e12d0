package org.tallystick.node.internal;

import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.cluster.ClusterMember;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import org.agrona.concurrent.Agent;

/** The consensus module's state while a member catches up. Use it on that thread. */
public final class CatchUpInternals {
    private static final String MODULE = "io.aeron.cluster.ConsensusModuleAgent";
    private static final String ELECTION = "io.aeron.cluster.Election";
    private static final String COPY = "io.aeron.cluster.RecordingReplication";

    private static final Lookups LOOKUPS = new Lookups();
    private static final Field CURRENT_ELECTION = LOOKUPS.field(MODULE, "election", Object.class);
    private static final Field CONSENSUS_ADAPTER = LOOKUPS.field(MODULE, "consensusAdapter", Object.class);
    private static final Field MESSAGES =
            LOOKUPS.field("io.aeron.cluster.ConsensusAdapter", "subscription", Subscription.class);
    private static final Field LOG_ADAPTER = LOOKUPS.field(MODULE, "logAdapter", Object.class);
    private static final Field IMAGE = LOOKUPS.field("io.aeron.cluster.LogAdapter", "image", Image.class);
    private static final Field LIVE = LOOKUPS.field(MODULE, "liveLogDestination", String.class);
    private static final Field REPLAY = LOOKUPS.field(MODULE, "catchupLogDestination", String.class);
    private static final Field JOIN_POSITION = LOOKUPS.field(ELECTION, "catchupJoinPosition", long.class);
    private static final Field CURRENT_COPY = LOOKUPS.field(ELECTION, "logReplication", Object.class);
    private static final Field COPY_DEADLINE = LOOKUPS.field(COPY, "progressDeadlineNs", long.class);
    private static final Field COPY_ENDED = LOOKUPS.field(COPY, "hasReplicationEnded", boolean.class);
    private static final Method LEAVE_REPLAY = LOOKUPS.method(MODULE, "onStopCatchup", long.class, int.class);
    private static final Method STOP_REPLAY = LOOKUPS.method(MODULE, "stopExistingCatchupReplay", ClusterMember.class);

    private final Agent module;

    public CatchUpInternals(Agent module) {
        LOOKUPS.require();
        this.module = module;
    }

    /** The messages of the other members. */
    public Subscription messages() {
        return Lookups.get(MESSAGES, Lookups.get(CONSENSUS_ADAPTER, module));
    }

    /** The image into which the media driver merges the replay and the live log. */
    public Image image() {
        return Lookups.get(IMAGE, Lookups.get(LOG_ADAPTER, module));
    }

    public boolean listensToLiveLog() {
        return Lookups.get(LIVE, module) != null;
    }

    public boolean listensToReplay() {
        return Lookups.get(REPLAY, module) != null;
    }

    /** The end of the leader's log when the catch-up began. */
    public long joinPosition() {
        return Lookups.getLong(JOIN_POSITION, Lookups.get(CURRENT_ELECTION, module));
    }

    /** Stops listening to the replay, as on the leader's request. */
    public void leaveReplay(long term, int memberId) {
        Lookups.call(LEAVE_REPLAY, module, term, memberId);
    }

    /** On the leader: asks the archive to stop a follower's replay, without waiting. */
    public void stopReplay(ClusterMember follower) {
        Lookups.call(STOP_REPLAY, module, follower);
    }

    /** Sets the time at which a copy of an earlier term fails without progress. Returns whether a copy is running. */
    public boolean extendCopy(long deadlineNs) {
        Object copy = Lookups.get(CURRENT_COPY, Lookups.get(CURRENT_ELECTION, module));
        if (copy == null || Lookups.getBoolean(COPY_ENDED, copy)) {
            return false;
        }
        Lookups.set(COPY_DEADLINE, copy, deadlineNs);
        return true;
    }
}
