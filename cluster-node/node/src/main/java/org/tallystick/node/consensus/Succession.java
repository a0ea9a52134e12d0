package org.tallystick.node.consensus;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import org.tallystick.node.internal.ElectionInternals;
import org.tallystick.node.internal.HandoverInternals;

/**
 * Decides who stands first in an election: the successor that the leader has named, or else a member at the preferred site. Only
 * the timing of the first ballot changes, so Raft's safety does not depend on this class.
 */
final class Succession {
    private final ConsensusModule.Context context;
    private final ElectionInternals aeron;
    private final HandoverInternals deadlines;
    private final TermAdoption adoption;
    private final SiteMember[] members;
    private final HandoverBackoff backoff;
    private final boolean hasPreference;

    // Of the last notice.
    private long endedTerm = Aeron.NULL_VALUE;
    private int successorId;
    private long logEnd;
    private long noticeNs = SiteMember.NEVER;

    private ElectionState lastState;
    private long canvassBeganNs;
    private long isolatedNs = SiteMember.NEVER;

    Succession(
            ConsensusModule.Context context,
            ElectionInternals aeron,
            HandoverInternals deadlines,
            TermAdoption adoption,
            SiteMember[] members,
            HandoverBackoff backoff,
            boolean hasPreference) {
        this.hasPreference = hasPreference;
        this.context = context;
        this.aeron = aeron;
        this.deadlines = deadlines;
        this.adoption = adoption;
        this.members = members.clone();
        this.backoff = backoff;
    }

    /** Ignores a notice that is late or repeated. */
    void onNotice(long term, int successor, long end, long nowNs) {
        if (term > endedTerm && term == adoption.knownTerm()) {
            endedTerm = term;
            successorId = successor;
            logEnd = end;
            noticeNs = nowNs;
        }
    }

    /** Outside an election: begins one if the term has ended. The member first reads the log's tail, which saves a replay. */
    void leaveEndedTerm(long nowNs) {
        if (adoption.leaderTerm() == endedTerm
                && context.moduleStateCounter().getPlain() == ConsensusModule.State.ACTIVE.code()
                && (context.commitPositionCounter().getPlain() >= logEnd
                        || nowNs - noticeNs > context.leaderHeartbeatIntervalNs())) {
            aeron.enterElection("the leader hands over to member " + successorId);
        }
    }

    /** During an election, before each of its steps. */
    void steer(ElectionState state, long nowNs) {
        if (nowNs - noticeNs < context.leaderHeartbeatTimeoutNs()) {
            if (successorId == aeron.self.id()) {
                hurry(state);
            } else if (state == ElectionState.CANVASS) {
                aeron.self.leadershipTermId(ClockGuard.HOPELESS_TERM);
            }
        } else if (state == ElectionState.NOMINATE && adoption.knownTerm() == adoption.listedTerm()) {
            favour(favourite(nowNs));
        }
        if (state == ElectionState.CANVASS && hasPreference) {
            listenAfterIsolation(nowNs);
        }
        lastState = state;
    }

    /**
     * When a link returns, Aeron retransmits the canvasses of an election that is long over. A member that stood on them would
     * depose the winner, whose announcement is further back in the queue, or on a link that is still down.
     */
    private void listenAfterIsolation(long nowNs) {
        long patienceNs = context.leaderHeartbeatTimeoutNs() / 2;
        if (lastState != ElectionState.CANVASS) {
            canvassBeganNs = nowNs;
        }
        int heard = 0;
        boolean hasMissedTerm = false;
        for (ClusterMember member : aeron.members) {
            heard += hasCanvassed(member) ? 1 : 0;
            SiteMember stated = members[member.id()];
            hasMissedTerm |= stated.is(SiteMember.JOINED)
                    && nowNs - stated.statedNs < patienceNs
                    && stated.term > adoption.listedTerm();
        }
        if (heard <= members.length / 2 && nowNs - canvassBeganNs > patienceNs && !isStarting(aeron.self)) {
            isolatedNs = nowNs;
        }
        if (hasMissedTerm || nowNs - isolatedNs < patienceNs) {
            aeron.self.leadershipTermId(ClockGuard.HOPELESS_TERM);
        }
    }

    private void hurry(ElectionState state) {
        boolean isFirstBallot = adoption.knownTerm() == endedTerm;
        if (state == ElectionState.CANVASS && isFirstBallot) {
            deadlines.expireLeader();
        } else if (state == ElectionState.NOMINATE && isFirstBallot) {
            deadlines.nominateNow();
        } else if (state == ElectionState.CANDIDATE_BALLOT
                && ClusterMember.isQuorumLeader(aeron.members, endedTerm + 1)) {
            deadlines.closeBallot();
        }
    }

    /** Nobody waits for the favourite, except that it takes the first of the turns of {@link NominationDelay}. */
    private void favour(int favouriteId) {
        if (favouriteId == aeron.self.id()) {
            deadlines.nominateNow();
        } else if (favouriteId != SiteMember.NOBODY
                && favouriteId < aeron.self.id()
                && lastState != ElectionState.NOMINATE
                && aeron.stoppedLeaderId() != Aeron.NULL_VALUE) {
            deadlines.postponeNomination(context.electionTimeoutNs() / 2 / (members.length - 1));
        }
    }

    /** The highest member at the preferred site that nobody in the election would refuse, if all agree on the site. */
    private int favourite(long nowNs) {
        int favouriteId = SiteMember.NOBODY;
        for (ClusterMember voter : aeron.members) {
            SiteMember member = members[voter.id()];
            if (hasCanvassed(voter)) {
                if (!member.agrees || nowNs - member.statedNs >= context.leaderHeartbeatTimeoutNs()) {
                    return SiteMember.NOBODY;
                }
                if (member.is(SiteMember.AT_PREFERRED_SITE | SiteMember.MAY_LEAD) && isUnsurpassed(voter)) {
                    favouriteId = Math.max(favouriteId, voter.id());
                }
            }
        }
        return backoff.isActive() ? SiteMember.NOBODY : favouriteId;
    }

    private boolean isUnsurpassed(ClusterMember candidate) {
        for (ClusterMember other : aeron.members) {
            if (hasCanvassed(other)
                    && (ClusterMember.compareLog(other, candidate) > 0
                            || isStarting(candidate) && !isStarting(other))) {
                return false;
            }
        }
        return true;
    }

    private boolean isStarting(ClusterMember member) {
        return members[member.id()].is(SiteMember.STARTING);
    }

    private static boolean hasCanvassed(ClusterMember member) {
        return member.logPosition() != AeronArchive.NULL_POSITION;
    }
}
