package org.tallystick.node.consensus;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Image;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import org.agrona.concurrent.status.CountersReader;
import org.tallystick.node.internal.CatchUpInternals;
import org.tallystick.node.internal.ElectionInternals;

/**
 * Lets a follower finish its catch-up while the log grows.
 *
 * <p>Aeron chases two moving targets. The leader ends its replay when an acknowledgement names its newest position, which needs a
 * round trip without an order. The follower then waits until it has applied the newest commit, which needs a disk as fast as the
 * majority's. Here the target is fixed: once the live log arrives, the follower notes how far it reaches, and joins when it has
 * applied that much. It acknowledges only what it has recorded, as always, and needs nothing new of its leader.
 */
final class CatchUp {
    /**
     * In heartbeat timeouts. Connecting to the leader's archive takes about ten round trips, and an election allows each half a
     * timeout. Aeron allows one timeout for all.
     */
    private static final int LONGEST_HANDSHAKE = 8;

    /** Aeron's flag of an acknowledgement during a catch-up. */
    private static final short CATCHING_UP = 1;

    private static final long NO_TARGET = Aeron.NULL_VALUE;
    private static final int REPLAY_AND_LIVE = 2;
    private static final int MOST_NEAR_LIVE = 32 << 20;

    private final ConsensusModule.Context context;
    private final ElectionInternals election;
    private final CatchUpInternals aeron;
    private final TermAdoption adoption;

    /** Null where the guard runs outside a node. */
    private final CatchUpWatch watch;

    private ElectionState state = ElectionState.INIT;
    private long target = NO_TARGET;
    private long copyStartNs;
    private long copyStartPosition;

    CatchUp(
            ConsensusModule.Context context,
            ElectionInternals election,
            CatchUpInternals aeron,
            TermAdoption adoption,
            CatchUpWatch watch) {
        this.context = context;
        this.election = election;
        this.aeron = aeron;
        this.adoption = adoption;
        this.watch = watch;
    }

    /** The lag at which Aeron adds the live log. The leader can still retransmit twice as much. */
    static int nearLive(int termLength) {
        return Math.min(termLength / 4, MOST_NEAR_LIVE);
    }

    /** Runs before each round and after each message. */
    void update(ElectionState current, long nowNs) {
        if (current != state) {
            state = current;
            target = NO_TARGET;
            if (state == ElectionState.FOLLOWER_LOG_REPLICATION) {
                copyStartNs = nowNs;
                copyStartPosition = election.logEnd.get();
            } else if (state == ElectionState.CLOSED && watch != null) {
                watch.meter.onElectionClosed(nowNs);
            }
        }
        if (state == ElectionState.FOLLOWER_CATCHUP && aeron.listensToLiveLog()) {
            merge();
        }
        if (watch != null) {
            watch.intake.update(state != ElectionState.CLOSED, nowNs);
            if (state != ElectionState.CLOSED) {
                measure(nowNs);
            }
        }
    }

    private void measure(long nowNs) {
        ElectionPhase phase = ElectionPhase.of(state);
        boolean isApplying = phase == ElectionPhase.REPLAYING || phase == ElectionPhase.JOINING;
        watch.meter.update(
                isApplying, isApplying ? context.commitPositionCounter().getPlain() : election.logEnd.get(), nowNs);
    }

    /** On the leader, after Aeron has noted the follower's position. */
    void onAcknowledgement(ClusterMember follower, short flags, long nowNs) {
        if (flags == 0) {
            if (follower.catchupReplaySessionId() != Aeron.NULL_VALUE) {
                aeron.stopReplay(follower);
            }
            if (watch != null) {
                watch.intake.onJoined(follower.id(), nowNs);
            }
        } else if (flags == CATCHING_UP && watch != null) {
            watch.intake.onProgress(
                    follower.id(),
                    follower.logPosition(),
                    context.commitPositionCounter().getPlain(),
                    nowNs);
        }
    }

    /** Each heartbeat of the leader extends the handshake of a copy, so a dead leader is noticed as soon as ever. */
    void onHeartbeat(long term, long committed, long nowNs) {
        if (state == ElectionState.CLOSED || term < adoption.knownTerm()) {
            return;
        }
        if (watch != null) {
            watch.meter.onLeader(committed, nowNs);
        }
        long timeoutNs = context.leaderHeartbeatTimeoutNs();
        if (state == ElectionState.FOLLOWER_LOG_REPLICATION
                && term == adoption.leaderTerm()
                && election.logEnd.get() == copyStartPosition
                && nowNs - copyStartNs < (LONGEST_HANDSHAKE - 1) * timeoutNs
                && aeron.extendCopy(context.clusterClock().timeNanos() + timeoutNs)) {
            adoption.onCopyExtended(nowNs);
        }
    }

    private void merge() {
        Image image = aeron.image();
        long applied = context.commitPositionCounter().getPlain();
        long committed = election.notifiedCommit.get();
        if (committed - applied > nearLive(image.termBufferLength())) {
            // The driver drops live data that is too far ahead, which opens a new gap.
            target = NO_TARGET;
        } else if (target == NO_TARGET) {
            if (image.activeTransportCount() >= REPLAY_AND_LIVE || !aeron.listensToReplay()) {
                target = Math.max(highestReceived(image), Math.max(committed, aeron.joinPosition()));
            }
        } else if (applied >= target) {
            aeron.leaveReplay(context.leadershipTermIdCounter().getPlain(), context.clusterMemberId());
            // The election then ends with its next step, and the next heartbeat restores the commit position.
            election.notifiedCommit.set(Math.min(committed, applied));
        }
    }

    /** Includes what has arrived beyond a gap. The counter is gone if the image has closed. */
    private long highestReceived(Image image) {
        CountersReader counters = context.aeron().countersReader();
        int id = counters.findByTypeIdAndRegistrationId(
                AeronCounters.DRIVER_RECEIVER_HWM_TYPE_ID, image.correlationId());
        return id == CountersReader.NULL_COUNTER_ID ? image.position() : counters.getCounterValue(id);
    }
}
