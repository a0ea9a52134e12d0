package org.tallystick.node.consensus;

import java.util.Arrays;
import java.util.function.Predicate;

/** Decides when a leader outside the preferred site hands over, and to whom any leader does. */
final class SuccessorChoice {
    /** In heartbeat timeouts: a successor reports each commit as applied within this time. */
    private static final int LONGEST_LAG = 2;

    /** In heartbeat timeouts. */
    private static final int HANDICAP = 3;

    private final SiteMember self;
    private final SiteMember[] members;
    private final HandoverBackoff backoff;
    private final long timeoutNs;

    // By member.
    private final long[] followingSinceNs;
    private final long[] healthySinceNs;
    private final long[] awaitedPosition;
    private final long[] awaitedSinceNs;

    private long nowNs;

    int lastSuccessorId = SiteMember.NOBODY;

    /** As of the last choice. */
    HandoverObstacle obstacle;

    /** As of the last choice: the time until a healthy member qualifies; negative if there is none. */
    long waitNs;

    SuccessorChoice(SiteMember self, SiteMember[] members, HandoverBackoff backoff, long heartbeatTimeoutNs) {
        this.self = self;
        this.members = members.clone();
        this.backoff = backoff;
        timeoutNs = heartbeatTimeoutNs;
        followingSinceNs = new long[members.length];
        healthySinceNs = new long[members.length];
        awaitedPosition = new long[members.length];
        awaitedSinceNs = new long[members.length];
    }

    /** At the start of a term, and after an attempt, all members must prove themselves again. */
    void restart(long timeNs) {
        Arrays.fill(healthySinceNs, timeNs);
    }

    /** Tracks how the members follow. The leader calls this several times in a heartbeat timeout. */
    void observe(long commitPosition, long timeNs) {
        nowNs = timeNs;
        for (SiteMember member : members) {
            observe(member, commitPosition);
        }
    }

    /** The successor of a stopping leader, or {@link SiteMember#NOBODY}. A rolling update has replaced the highest id first. */
    int chooseForStop(long timeNs) {
        nowNs = timeNs;
        SiteMember best = null;
        for (SiteMember member : members) {
            if (isAvailable(member)
                    && member.is(SiteMember.MAY_LEAD)
                    && !isLagging(member)
                    && reachesAvailableMajority(member)
                    && (best == null
                            || member.is(SiteMember.AT_PREFERRED_SITE)
                            || !best.is(SiteMember.AT_PREFERRED_SITE))) {
                best = member;
            }
        }
        return best == null ? SiteMember.NOBODY : best.id;
    }

    /** Whether a majority of the members is running, and was not told to stop. */
    boolean doesMajorityStay(long timeNs) {
        nowNs = timeNs;
        return isMajority(member -> isHeard(member) && !member.is(SiteMember.STOPPING));
    }

    /** Whether so many members have announced their stop that the silent ones cannot make a majority either. */
    boolean isMajorityRuledOut() {
        return !isMajority(member -> !member.is(SiteMember.STOPPING));
    }

    /** Whether a majority that stays has also joined this member's term. */
    boolean doesMajorityFollow(long timeNs) {
        nowNs = timeNs;
        return isMajority(this::isAvailable);
    }

    private boolean reachesAvailableMajority(SiteMember successor) {
        return isMajority(member -> isAvailable(member) && successor.isLinkedWith(member));
    }

    private boolean isMajority(Predicate<SiteMember> counts) {
        return Arrays.stream(members).filter(counts).count() > members.length / 2;
    }

    private boolean isAvailable(SiteMember member) {
        return isPrompt(member)
                && member.is(SiteMember.JOINED)
                && member.term == self.term
                && !member.is(SiteMember.STOPPING);
    }

    private boolean isLagging(SiteMember member) {
        return nowNs - awaitedSinceNs[member.id] > LONGEST_LAG * timeoutNs;
    }

    /** The successor at the preferred site as of the last observation, or {@link SiteMember#NOBODY}. */
    int choose() {
        obstacle = HandoverObstacle.NO_FOLLOWER;
        waitNs = -1;
        SiteMember best = healthiest();
        if (isDisputed()) {
            obstacle = HandoverObstacle.DISAGREEMENT;
            restart(nowNs);
        } else if (best != null) {
            obstacle = backoff.isActive() ? HandoverObstacle.BACKING_OFF : HandoverObstacle.SETTLING;
            waitNs = Math.max(0, healthySinceNs[best.id] + backoff.waitTimeouts() * timeoutNs - nowNs);
            if (waitNs == 0 && canWinNow(best)) {
                return best.id;
            }
        }
        return SiteMember.NOBODY;
    }

    private void observe(SiteMember member, long commitPosition) {
        if (!follows(member)) {
            followingSinceNs[member.id] = nowNs;
        }
        if (member.appliedPosition >= awaitedPosition[member.id]) {
            awaitedPosition[member.id] = commitPosition;
            awaitedSinceNs[member.id] = nowNs;
        }
    }

    /** The member that has been healthy for longest, or null. */
    private SiteMember healthiest() {
        SiteMember best = null;
        for (SiteMember member : members) {
            HandoverObstacle flaw = flawOf(member);
            if (flaw != null) {
                healthySinceNs[member.id] = nowNs;
                obstacle = flaw.compareTo(obstacle) > 0 ? flaw : obstacle;
            } else if (best == null || rank(member) < rank(best)) {
                best = member;
            }
        }
        return best;
    }

    /** The last successor may have a fault that shows only when it leads, so it yields to one that is nearly as good. */
    private long rank(SiteMember member) {
        return healthySinceNs[member.id] + (member.id == lastSuccessorId ? HANDICAP * timeoutNs : 0);
    }

    private HandoverObstacle flawOf(SiteMember member) {
        if (!follows(member) || !member.is(SiteMember.AT_PREFERRED_SITE)) {
            return HandoverObstacle.NO_FOLLOWER;
        }
        if (!member.is(SiteMember.MAY_LEAD)) {
            return HandoverObstacle.MAY_NOT_LEAD;
        }
        if (isLagging(member)) {
            return HandoverObstacle.LAGGING;
        }
        for (SiteMember other : members) {
            // Two members notice the coming or going of a third at different times.
            if (nowNs - followingSinceNs[other.id] > timeoutNs && isPrompt(other) && !member.isLinkedWith(other)) {
                return HandoverObstacle.PARTIAL_REACH;
            }
        }
        return null;
    }

    private boolean canWinNow(SiteMember successor) {
        int votes = 0;
        for (SiteMember member : members) {
            if (follows(member) && isPrompt(member)) {
                if (!successor.isLinkedWith(member)) {
                    return false;
                }
                votes++;
            }
        }
        return isPrompt(successor) && votes > members.length / 2;
    }

    /** A follower that states nothing has an older build. It would not vote at once. */
    private boolean isDisputed() {
        for (SiteMember member : members) {
            if (isHeard(member) ? !member.agrees : nowNs - member.acknowledgedNs < timeoutNs / 2) {
                return true;
            }
        }
        return false;
    }

    /** True of the leader too. */
    private boolean follows(SiteMember member) {
        return isHeard(member) && member.agrees && member.is(SiteMember.JOINED) && member.term == self.term;
    }

    private boolean isHeard(SiteMember member) {
        return nowNs - member.statedNs < timeoutNs;
    }

    private boolean isPrompt(SiteMember member) {
        return nowNs - member.statedNs < timeoutNs / 2;
    }
}
