package org.tallystick.simulator;

import org.agrona.collections.LongArrayList;
import org.tallystick.simulator.Violation.Kind;

/** What a preferred site promises: short holds, rare handovers, and a leader that ends at that site and stays. */
final class SiteProperties {
    static final int SHORTEST_WAIT_TICKS = 10 * Member.HEARTBEAT_TICKS;
    static final int LONGEST_WAIT_TICKS = 64 * SHORTEST_WAIT_TICKS;
    static final int LONGEST_HOLD_TICKS = Member.HEARTBEAT_TICKS / 2 + 1;

    /** The ticks at which a leader stepped down for a successor. */
    final LongArrayList handovers = new LongArrayList();

    private final Cluster cluster;

    SiteProperties(Cluster cluster) {
        this.cluster = cluster;
    }

    void afterRound(Member member) {
        if (member.isHolding() && member.heldTicks > LONGEST_HOLD_TICKS) {
            throw new Violation(Kind.INTAKE_STAYS_HELD, "member " + member.id);
        }
    }

    void onStepDown(Member leader) {
        long now = cluster.network.now;
        boolean isEarly = !handovers.isEmpty() && now - handovers.getLong(handovers.size() - 1) < SHORTEST_WAIT_TICKS;
        if (!leader.isStopping() && (isPreferred(leader) || isEarly)) {
            throw new Violation(Kind.LEADER_FLAPS, "member " + leader.id + " hands over, after " + handovers);
        }
        handovers.addLong(now);
        cluster.coverage.handovers++;
    }

    /** Continues a run that has recovered from its faults. */
    void checkEnd() {
        boolean isPossible = cluster.scenario.sites() == Scenario.Sites.AGREED
                && cluster.members.stream()
                        .anyMatch(member -> isPreferred(member) && cluster.scenario.clockErrorNs(member.id) == 0);
        // Messages that the faults have delayed may still cause an election.
        cluster.runFor(SHORTEST_WAIT_TICKS);
        if (!cluster.runUntil(
                () -> cluster.hasRecovered() && (!isPossible || isPreferred(cluster.leader())),
                2 * LONGEST_WAIT_TICKS)) {
            throw new Violation(Kind.LEADER_STAYS_ELSEWHERE, "handovers at " + handovers);
        }
        Member leader = cluster.leader();
        if (cluster.runUntil(() -> !leader.leads() || leader.isHolding(), 2 * SHORTEST_WAIT_TICKS)) {
            throw new Violation(Kind.LEADER_FLAPS, "member " + leader.id + " stops leading without a fault");
        }
    }

    /** False for null. */
    boolean isPreferred(Member member) {
        return member != null && cluster.scenario.placement(member.id).isAtPreferredSite();
    }
}
