package org.tallystick.node.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.internal.ElectionInternals;
import org.tallystick.node.internal.HandoverInternals;

/**
 * Moves leadership to the preferred site, or away from a leader that was told to stop, by Raft's leadership transfer:
 *
 * <ol>
 *   <li>The leader {@linkplain SuccessorChoice chooses a successor}, and holds its intake.
 *   <li>Once its whole log is committed and recorded by the successor, it gives notice to all members. If that takes too long, it
 *       resumes instead.
 *   <li>All enter an election, in which {@linkplain Succession the successor stands at once}.
 * </ol>
 */
final class Handover {
    private static final int STATEMENTS_IN_A_TIMEOUT = 5;

    /** A hold also keeps the leader from reading keep-alives, and no connection may time out for that. */
    private static final int HOLDS_IN_A_CONNECTION_TIMEOUT = 4;

    /** A leader that was told to stop first keeps trading for a part of a heartbeat timeout, to see who else stops. */
    private static final int GRACES_IN_A_TIMEOUT = 10;

    /** A former leader stays a moment, so that gateways need not change their leader and their source of events in one pause. */
    private static final int LINGERS_IN_A_TIMEOUT = 4;

    private final ConsensusModule.Context context;
    private final ElectionInternals aeron;
    private final HandoverInternals module;
    private final TermAdoption adoption;
    private final SitePreference preference;
    private final SiteMember[] members;
    private final SiteMember self;
    private final HandoverBackoff backoff = new HandoverBackoff();
    private final SiteMessages messages;
    private final SuccessorChoice choice;
    private final Succession succession;
    private final int siteFlag;
    private final long timeoutNs;
    private final long longestHoldNs;

    private long nowNs;
    private long nextStatementNs;

    /** One bit for each member that has not been sent the last statement. */
    private int unsent;

    /** Nobody during an election. */
    private int leaderId = SiteMember.NOBODY;

    private long joinedNs = SiteMember.NEVER;

    /** Of this member's attempt, until its outcome is known. */
    private int successorId = SiteMember.NOBODY;

    private long attemptNs;
    private boolean isHolding;

    private long stopRequestNs = SiteMember.NEVER;

    /** Whether this member led when it was told to stop. */
    private boolean owesHandover;

    private boolean hasHeldForStop;

    Handover(
            ConsensusModule.Context context,
            ElectionInternals aeron,
            HandoverInternals module,
            TermAdoption adoption,
            SitePreference preference) {
        this.context = context;
        this.aeron = aeron;
        this.module = module;
        this.adoption = adoption;
        this.preference = preference;
        siteFlag = preference.placement.isAtPreferredSite() ? SiteMember.AT_PREFERRED_SITE : 0;
        timeoutNs = context.leaderHeartbeatTimeoutNs();
        longestHoldNs = Math.min(timeoutNs / 2, context.sessionTimeoutNs() / HOLDS_IN_A_CONNECTION_TIMEOUT);
        members = new SiteMember[aeron.members.length];
        Arrays.setAll(members, SiteMember::new);
        self = members[context.clusterMemberId()];
        self.agrees = true;
        choice = new SuccessorChoice(self, members, backoff, timeoutNs);
        succession = new Succession(
                context, aeron, module, adoption, members, backoff, preference.placement.hasPreference());
        messages = new SiteMessages(
                preference.placement.preferredSite(), self, members, backoff, aeron::offer, this::onNotice);
    }

    void onMessage(DirectBuffer buffer, int offset, int length) {
        messages.onMessage(buffer, offset, length, nowNs);
    }

    void onAcknowledgement(int memberId) {
        members[memberId].acknowledgedNs = nowNs;
    }

    /** During an election: runs before each round and after each message, after {@link TermAdoption#update}. */
    void onElection(ElectionState state, long timeNs) {
        leaderId = SiteMember.NOBODY;
        release();
        succession.steer(state, timeNs);
    }

    /** Runs before each round, and may begin an election. */
    void onRound(boolean isJoined, boolean isClockPlausible, long timeNs) {
        nowNs = timeNs;
        if (isJoined && leaderId == SiteMember.NOBODY) {
            onJoined();
        }
        if (preference.isStopRequested && !isStopping()) {
            stopRequestNs = nowNs;
            owesHandover = isJoined && leaderId == self.id;
        }
        boolean mayLead = isClockPlausible && context.appointedLeaderId() == Aeron.NULL_VALUE;
        int flags = siteFlag
                | (isJoined ? SiteMember.JOINED : 0)
                | (joinedNs == SiteMember.NEVER ? SiteMember.STARTING : 0)
                | (isStopping() ? SiteMember.STOPPING : mayLead ? SiteMember.MAY_LEAD : 0);
        boolean isDue = flags != self.flags || nowNs - nextStatementNs >= 0;
        if (isDue) {
            nextStatementNs = nowNs + timeoutNs / STATEMENTS_IN_A_TIMEOUT;
            renewStatement(flags);
            review();
        }
        for (int id = 0; (isDue || !isJoined) && id < members.length; id++) {
            if ((unsent & 1 << id) != 0 && messages.state(id)) {
                unsent &= ~(1 << id);
            }
        }
        if (isHolding) {
            awaitSuccessor();
        }
        if (isJoined) {
            succession.leaveEndedTerm(nowNs);
        }
        if (isStopping() && !preference.mayStop) {
            preference.mayStop = prepareStop(isJoined);
        }
    }

    private boolean isStopping() {
        return stopRequestNs != SiteMember.NEVER;
    }

    /** Begins the one handover of a stopping leader when it is due. Returns whether nothing is left to wait for. */
    private boolean prepareStop(boolean isJoined) {
        long waitedNs = nowNs - stopRequestNs;
        if (!owesHandover || waitedNs > SitePreference.STOP_TIMEOUTS * timeoutNs) {
            return !isHolding;
        }
        // After a stall of this thread, the others seem silent until their statements are read.
        boolean isInGrace = waitedNs < timeoutNs / GRACES_IN_A_TIMEOUT;
        if (isInGrace ? choice.isMajorityRuledOut() : !choice.doesMajorityStay(nowNs)) {
            return !isHolding && forgoHandover("no majority reports that it stays");
        }
        if (!isJoined || successorId != SiteMember.NOBODY) {
            return false;
        }
        if (leaderId != self.id) {
            return choice.doesMajorityFollow(nowNs) && nowNs - joinedNs >= timeoutNs / LINGERS_IN_A_TIMEOUT;
        }
        if (isInGrace || !isIn(ConsensusModule.State.ACTIVE) || isSnapshotRequested()) {
            return false;
        }
        if (hasHeldForStop) {
            return true;
        }
        int chosenId = choice.chooseForStop(nowNs);
        if (chosenId == SiteMember.NOBODY) {
            // The leader still trades, so clients lose nothing while it waits for a member that is late.
            return waitedNs > timeoutNs && forgoHandover("no member is ready to lead");
        }
        hasHeldForStop = true;
        hold(chosenId);
        return false;
    }

    private boolean forgoHandover(String reason) {
        if (members.length > 1) {
            preference.log.accept("stops without a handover: " + reason);
        }
        return true;
    }

    private void onJoined() {
        joinedNs = nowNs;
        choice.restart(nowNs);
        for (ClusterMember member : aeron.members) {
            leaderId = member.isLeader() ? member.id() : leaderId;
        }
        if (successorId != SiteMember.NOBODY) {
            conclude(leaderId == successorId ? null : "member " + leaderId + " was elected");
        }
    }

    private void renewStatement(int flags) {
        self.statedNs = nowNs;
        self.flags = flags;
        self.term = adoption.leaderTerm();
        self.appliedPosition = preference.appliedPosition.getAsLong();
        self.heard = 0;
        for (SiteMember member : members) {
            self.heard |= nowNs - member.statedNs < timeoutNs ? 1L << member.id : 0;
        }
        unsent = ~(1 << self.id);
    }

    private void review() {
        boolean isKnown =
                leaderId != SiteMember.NOBODY && self.isLinkedWith(members[leaderId]) && members[leaderId].agrees;
        boolean isAtSite = isKnown && members[leaderId].is(SiteMember.AT_PREFERRED_SITE);
        boolean isMisplaced = leaderId == self.id && !isAtSite && preference.placement.hasPreference();
        if (leaderId == self.id && !isHolding) {
            choice.observe(context.commitPositionCounter().getPlain(), nowNs);
        }
        if (isAtSite && nowNs - joinedNs > HandoverBackoff.LASTING * timeoutNs) {
            backoff.forgiven = backoff.attempts;
        }
        if (isMisplaced && !isHolding && !isStopping()) {
            int chosenId = choice.choose();
            if (chosenId != SiteMember.NOBODY && isIn(ConsensusModule.State.ACTIVE) && !isSnapshotRequested()) {
                hold(chosenId);
            }
        }
        preference.leaderAtSite = isKnown ? isAtSite ? 1 : 0 : NodeCounter.UNKNOWN;
        preference.obstacle = isMisplaced ? choice.obstacle : null;
        preference.waitNs = isMisplaced && choice.waitNs >= 0 ? choice.waitNs : NodeCounter.UNKNOWN;
    }

    private void hold(int chosenId) {
        successorId = chosenId;
        attemptNs = nowNs;
        isHolding = true;
        module.setState(ConsensusModule.State.SUSPENDED);
    }

    private void awaitSuccessor() {
        long end = module.appended();
        if (isSnapshotRequested() || !isIn(ConsensusModule.State.SUSPENDED)) {
            // An election would drop the request. The handover follows the snapshot.
            release();
            successorId = SiteMember.NOBODY;
        } else if (nowNs - attemptNs > longestHoldNs) {
            endHold();
            conclude("the end of the log was not acknowledged in time");
        } else if (context.commitPositionCounter().getPlain() >= end
                && ClusterMember.findMember(aeron.members, successorId).logPosition() >= end) {
            endHold();
            stepDown(end);
        }
    }

    private void endHold() {
        release();
        backoff.attempts += isStopping() ? 0 : 1;
        choice.lastSuccessorId = successorId;
        choice.restart(nowNs);
    }

    private void stepDown(long logEnd) {
        if (!messages.giveNotice(successorId, successorId, logEnd)) {
            conclude("it could not be notified");
            return;
        }
        for (int id = 0; id < members.length; id++) {
            if (id != self.id && id != successorId) {
                messages.giveNotice(id, successorId, logEnd);
            }
        }
        onNotice(self.term, successorId, logEnd);
    }

    private void onNotice(long term, int namedId, long logEnd) {
        choice.lastSuccessorId = namedId;
        succession.onNotice(term, namedId, logEnd, nowNs);
    }

    private void release() {
        if (isHolding && isIn(ConsensusModule.State.SUSPENDED)) {
            module.setState(ConsensusModule.State.ACTIVE);
        }
        isHolding = false;
    }

    /** {@code failure} is null if the successor leads. */
    private void conclude(String failure) {
        (failure == null ? preference.completed : preference.failed).incrementAndGet();
        preference.log.accept("the handover to member " + successorId
                + (isStopping() ? " before the stop" : " at site " + preference.placement.preferredSite())
                + (failure == null ? " is complete" : " has failed") + " after "
                + TimeUnit.NANOSECONDS.toMillis(nowNs - attemptNs) + " ms" + (failure == null ? "" : ": " + failure));
        successorId = SiteMember.NOBODY;
    }

    private boolean isIn(ConsensusModule.State state) {
        return context.moduleStateCounter().getPlain() == state.code();
    }

    private boolean isSnapshotRequested() {
        return context.controlToggleCounter().get() != ClusterControl.ToggleState.NEUTRAL.code();
    }
}
