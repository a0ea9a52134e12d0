package org.tallystick.node.consensus;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.tallystick.node.consensus.EmptyMember.Log;
import org.tallystick.node.internal.ElectionInternals;

/**
 * Keeps a member whose clock is implausible from stamping the log. It votes and follows as usual.
 *
 * <p>If it has the longest log, nobody else can win an election. It then stands as a <em>caretaker</em>: it wins, lets the others copy
 * its log, and resigns before it appends or commits anything.
 *
 * <p>No election waits for a comparison. A member asks when it stands and when it wins, and messages keep their order, so it has the
 * clocks of a majority before their acknowledgements let it append.
 */
final class ClockGuard {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /** Aeron's member stands only if a majority's logs are not ahead of its own, and every log is ahead of this term. */
    static final long HOPELESS_TERM = Long.MIN_VALUE;

    /** In heartbeat timeouts. The follower of a caretaker is silent for one. */
    private static final int SILENCE = 3;

    /** The module reads only ten messages a round, so more questions would delay the election of a busy member. */
    private static final Set<ElectionState> ASKING =
            EnumSet.of(ElectionState.CANVASS, ElectionState.CANDIDATE_BALLOT, ElectionState.LEADER_LOG_REPLICATION);

    private final ConsensusModule.Context context;
    private final ElectionInternals aeron;
    private final TermAdoption adoption;
    private final MemberClocks clocks;
    private final ClockMessages messages;

    /** By member: its log, and when it last stated that in an election. */
    private final Log[] logs;

    private final long[] statedNs;

    /** One bit for each member. */
    private int unasked;

    private long nowNs;
    private long nextQuestionNs;
    private ElectionState lastState = ElectionState.INIT;
    private ClockRule.Verdict verdict;

    ClockGuard(ConsensusModule.Context context, ElectionInternals aeron, TermAdoption adoption, MemberClocks clocks) {
        this.context = context;
        this.aeron = aeron;
        this.adoption = adoption;
        this.clocks = clocks;
        this.messages = new ClockMessages(context.clusterMemberId(), aeron.members.length, clocks, aeron::offer);
        this.logs = new Log[aeron.members.length];
        this.statedNs = new long[logs.length];
        this.verdict = clocks.view().verdict();
    }

    void onMessage(int templateId, DirectBuffer buffer, int offset, int length) {
        messages.onMessage(templateId, buffer, offset, length);
        verdict = clocks.view().verdict();
    }

    /** A member canvasses, or acknowledges log to a caretaker. */
    void onStated(int memberId, long logTerm, long position) {
        if (memberId >= 0 && memberId < logs.length && memberId != context.clusterMemberId()) {
            logs[memberId] = new Log(memberId, logTerm, position);
            statedNs[memberId] = nowNs;
        }
    }

    boolean mayLead() {
        return verdict.mayLead();
    }

    /** A caretaker must count no acknowledgement. That keeps it in the state in which followers copy its log. */
    boolean isCaretaker() {
        return !verdict.mayLead() && ElectionPhase.of(lastState) == ElectionPhase.LEADING;
    }

    /** Runs before each round and after each message, after {@link TermAdoption#update}. */
    void update(ElectionState state, long timeNs) {
        nowNs = timeNs;
        boolean isElection = state != ElectionState.CLOSED;
        boolean isDue = state != lastState && ASKING.contains(state) || nowNs - nextQuestionNs >= 0;
        lastState = state;
        if (isDue) {
            boolean isUrgent = ElectionPhase.of(state) == ElectionPhase.LEADING || isElection && !verdict.mayLead();
            nextQuestionNs =
                    nowNs + (isUrgent ? Math.min(INTERVAL_NS, context.leaderHeartbeatIntervalNs()) : INTERVAL_NS);
            unasked = ~(1 << context.clusterMemberId());
            verdict = clocks.view().verdict();
        }
        for (int id = 0; (isDue || isElection) && id < logs.length; id++) {
            if ((unasked & 1 << id) != 0 && messages.ask(id)) {
                unasked &= ~(1 << id);
            }
        }
        if (!verdict.mayLead()) {
            restrain(state);
        }
    }

    private void restrain(ElectionState state) {
        switch (state) {
            case CANVASS -> {
                if (!isLogNeeded()) {
                    aeron.self.leadershipTermId(HOPELESS_TERM);
                }
            }
            case NOMINATE, LEADER_LOG_REPLICATION -> {
                if (!isLogNeeded()) {
                    resign();
                }
            }
            case LEADER_REPLAY, LEADER_INIT, LEADER_READY -> {
                // With no log to copy, followers get its term only by joining.
                if (aeron.logEnd.get() > 0 || !isLogNeeded()) {
                    resign();
                }
            }
            case CLOSED -> {
                if (verdict.finding() == ClockRule.Finding.OUTVOTED && isActiveLeader() && hasSuccessor()) {
                    aeron.enterElection("this leader's clock disagrees with the majority, so it steps down");
                }
            }
            default -> {
                // It follows, or awaits the end of a ballot.
            }
        }
    }

    private void resign() {
        aeron.restartElection("this member leaves the lead to one whose clock is plausible");
    }

    /** Whether members that may lead take part in the election, and all of them lack some of this member's log. */
    private boolean isLogNeeded() {
        Log own = new Log(context.clusterMemberId(), adoption.listedTerm(), aeron.logEnd.get());
        boolean isNeeded = false;
        for (int id = 0; id < logs.length; id++) {
            MemberClocks.Peer peer = clocks.peer(id);
            // An older release does not reply, and leads with any clock.
            if (logs[id] != null
                    && nowNs - statedNs[id] < SILENCE * context.leaderHeartbeatTimeoutNs()
                    && (peer == null || peer.mayLead())) {
                if (logs[id].covers(own)) {
                    return false;
                }
                isNeeded = true;
            }
        }
        return isNeeded;
    }

    private boolean isActiveLeader() {
        return context.clusterNodeRoleCounter().getPlain() == Cluster.Role.LEADER.code()
                && context.moduleStateCounter().getPlain() == ConsensusModule.State.ACTIVE.code();
    }

    private boolean hasSuccessor() {
        return IntStream.range(0, logs.length).mapToObj(clocks::peer).anyMatch(peer -> peer != null && peer.mayLead());
    }
}
