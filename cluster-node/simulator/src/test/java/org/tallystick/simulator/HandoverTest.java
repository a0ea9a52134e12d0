package org.tallystick.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.simulator.Member.HEARTBEAT_TICKS;
import static org.tallystick.simulator.SiteProperties.LONGEST_WAIT_TICKS;
import static org.tallystick.simulator.SiteProperties.SHORTEST_WAIT_TICKS;

import java.util.EnumSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.node.consensus.GuardRule;
import org.tallystick.simulator.Scenario.Sites;

/** Five members at three sites, of which members 0 and 1 are at the preferred one. Times are simulated. */
class HandoverTest {
    private static final int FOREVER = Integer.MAX_VALUE;

    private final Simulator simulator = new Simulator(member -> EnumSet.allOf(GuardRule.class));
    private Cluster cluster;

    @AfterEach
    void close() {
        simulator.close();
    }

    @ParameterizedTest(name = "with a member down: {0}")
    @ValueSource(booleans = {false, true})
    void shouldHandOverWithoutWaitingForATimeout(boolean isOneDown) {
        startElsewhere(1, Sites.AGREED);
        if (isOneDown) {
            bystander().kill(FOREVER);
        }

        int pause = longestPause(2 * SHORTEST_WAIT_TICKS);

        assertTrue(isLeaderPreferred());
        assertEquals(1, cluster.sites.handovers.size());
        assertTrue(pause < HEARTBEAT_TICKS / 2, () -> pause + " ticks");
    }

    @ParameterizedTest
    @EnumSource(names = {"ORDERLY_STOPS", "AGREED", "DISPUTED"})
    void shouldHandOverBeforeAStop(Sites sites) {
        startElsewhere(1, sites);
        Member leader = cluster.leader();
        cluster.runFor(HEARTBEAT_TICKS);

        leader.stop(FOREVER);
        int pause = longestPause(2 * HEARTBEAT_TICKS);

        assertFalse(leader.isUp());
        assertEquals(1, cluster.sites.handovers.size());
        assertTrue(sites != Sites.AGREED || isLeaderPreferred());
        assertTrue(pause < HEARTBEAT_TICKS, () -> "the members have waited for a timeout: " + pause + " ticks");
    }

    @Test
    void shouldKeepLeadingBeforeAStopUntilLateMembersAreReady() {
        startElsewhere(1, Sites.ORDERLY_STOPS);
        Member leader = cluster.leader();
        cluster.runFor(HEARTBEAT_TICKS);
        cluster.members.stream()
                .filter(member -> member.id != leader.id)
                .limit(2)
                .forEach(late -> {
                    late.pausedUntil = cluster.network.now + 7 * HEARTBEAT_TICKS / 10;
                });
        cluster.runFor(HEARTBEAT_TICKS / 2);

        leader.stop(FOREVER);
        int pause = longestPause(2 * HEARTBEAT_TICKS);

        assertFalse(leader.isUp());
        assertEquals(1, cluster.sites.handovers.size());
        assertTrue(pause < HEARTBEAT_TICKS / 2, () -> pause + " ticks");
    }

    @Test
    void shouldStopWithoutAnElectionWhenAllStopTogether() {
        startElsewhere(1, Sites.ORDERLY_STOPS);
        cluster.runFor(HEARTBEAT_TICKS);

        cluster.members.forEach(member -> member.stop(FOREVER));

        assertTrue(cluster.runUntil(() -> cluster.members.stream().noneMatch(Member::isUp), HEARTBEAT_TICKS / 2));
        assertEquals(List.of(), cluster.sites.handovers);
    }

    @Test
    void shouldResumeIfTheSuccessorDiesDuringTheHold() {
        startElsewhere(1, Sites.AGREED);
        Member leader = cluster.leader();
        cluster.runFor(SHORTEST_WAIT_TICKS / 2);
        await(() -> {
            // A slow disk keeps the hold from ending within its first tick.
            preferred().forEach(member -> {
                member.diskHeldUntil = cluster.network.now + (cluster.network.now % 7 == 0 ? 0 : 2);
            });
            return leader.isHolding();
        });
        preferred().forEach(member -> member.kill(FOREVER));

        int pause = longestPause(SHORTEST_WAIT_TICKS);

        assertEquals(leader, cluster.leader());
        assertEquals(List.of(), cluster.sites.handovers);
        assertTrue(pause < HEARTBEAT_TICKS, () -> pause + " ticks");
    }

    @Test
    void shouldElectAnotherIfTheSuccessorDiesAfterTheNotice() {
        startElsewhere(1, Sites.AGREED);
        await(() -> !cluster.sites.handovers.isEmpty());
        preferred().forEach(member -> member.kill(FOREVER));

        int pause = longestPause(SHORTEST_WAIT_TICKS);

        assertTrue(pause < 3 * HEARTBEAT_TICKS, () -> pause + " ticks");
    }

    @Test
    void shouldBackOffFromASiteThatComesAndGoesUntilItHasLasted() {
        startElsewhere(1, Sites.AGREED);
        for (int outage = 0; outage < 10; outage++) {
            cluster.runFor(3 * SHORTEST_WAIT_TICKS);
            restartPreferredSite();
        }
        assertEquals(3, cluster.sites.handovers.size());

        await(this::isLeaderPreferred);
        cluster.runFor(LONGEST_WAIT_TICKS + SHORTEST_WAIT_TICKS);
        restartPreferredSite();
        await(cluster::hasRecovered);

        assertTrue(cluster.runUntil(this::isLeaderPreferred, 2 * SHORTEST_WAIT_TICKS));
    }

    @Test
    void shouldWaitForASiteThatReachesOnlySomeMembers() {
        startElsewhere(1, Sites.AGREED);
        preferred().forEach(member -> cluster.network.disturb(member.id, bystander().id, Network.Trouble.CUT, FOREVER));

        assertLeaderStays();
        cluster.heal();
        await(this::isLeaderPreferred);
    }

    @Test
    void shouldNotDeposeTheLeaderWhenASiteReadsTheElectionThatItMissed() {
        for (int seed = 0; seed < 10; seed++) {
            startElsewhere(seed, Sites.AGREED);
            await(() -> isLeaderPreferred() && cluster.hasRecovered());
            for (Member inside : preferred()) {
                for (int outside = preferred().size(); outside < cluster.members.size(); outside++) {
                    cluster.network.disturb(inside.id, outside, Network.Trouble.HELD, FOREVER);
                    cluster.network.disturb(outside, inside.id, Network.Trouble.HELD, FOREVER);
                }
            }
            cluster.runFor(3 * HEARTBEAT_TICKS);
            await(() -> cluster.leader() != null);
            long term = cluster.leader().leaderTerm();

            cluster.heal();
            for (Member inside : preferred()) {
                // Links need not return together.
                cluster.network.disturb(
                        cluster.leader().id, inside.id, Network.Trouble.HELD, seed % 3 * HEARTBEAT_TICKS);
            }
            await(cluster::hasRecovered);

            assertEquals(term, cluster.leader().leaderTerm(), "seed " + seed);
        }
    }

    @Test
    void shouldWaitForASiteThatLags() {
        startElsewhere(1, Sites.AGREED);
        preferred().forEach(member -> {
            member.diskHeldUntil = FOREVER;
        });

        assertLeaderStays();
        cluster.heal();
        await(this::isLeaderPreferred);
    }

    @ParameterizedTest
    @EnumSource(names = {"DISPUTED", "PARTLY_NAMED"})
    void shouldStayUnlessAllMembersAgree(Sites sites) {
        for (int seed = 0; seed < 5; seed++) {
            startElsewhere(seed, sites);
            assertLeaderStays();
        }
    }

    @Test
    void shouldFavourThePreferredSiteInAFailoverAtNoCost() {
        int seeds = 40;
        int favoured = 0;
        int extraTicks = 0;
        for (int seed = 0; seed < seeds; seed++) {
            extraTicks -= failOver(seed, Sites.NONE);
            extraTicks += failOver(seed, Sites.AGREED);
            favoured += isLeaderPreferred() ? 1 : 0;
        }

        assertTrue(favoured > seeds * 2 / 3, favoured + " of " + seeds);
        assertTrue(extraTicks <= 0, extraTicks + " ticks");
    }

    private int failOver(int seed, Sites sites) {
        startElsewhere(seed, sites);
        cluster.leader().kill(FOREVER);
        return longestPause(SHORTEST_WAIT_TICKS / 2);
    }

    private void startElsewhere(long seed, Sites sites) {
        cluster = simulator.start(new Scenario(seed, 5, 60, false, List.of(), Scenario.Disks.KEPT, false, sites));
        preferred().forEach(member -> member.kill(FOREVER));
        await(() -> cluster.leader() != null);
        cluster.heal();
        await(cluster::hasRecovered);
        assertFalse(preferred().contains(cluster.leader()));
    }

    private void restartPreferredSite() {
        preferred().forEach(member -> member.kill(SHORTEST_WAIT_TICKS / 2));
        cluster.runFor(SHORTEST_WAIT_TICKS / 2);
    }

    private void assertLeaderStays() {
        Member leader = cluster.leader();
        assertFalse(cluster.runUntil(() -> !leader.leads() || leader.isHolding(), 4 * SHORTEST_WAIT_TICKS));
    }

    /** Runs for so many ticks, and returns the longest stretch in which no leader took entries. */
    private int longestPause(int ticks) {
        int longest = 0;
        int pause = 0;
        for (int tick = 0; tick < ticks; tick++) {
            cluster.runFor(1);
            pause = cluster.leader() == null || cluster.leader().isHolding() ? pause + 1 : 0;
            longest = Math.max(longest, pause);
        }
        return longest;
    }

    private void await(BooleanSupplier condition) {
        assertTrue(cluster.runUntil(condition, LONGEST_WAIT_TICKS), cluster.members::toString);
    }

    private boolean isLeaderPreferred() {
        return cluster.sites.isPreferred(cluster.leader());
    }

    private List<Member> preferred() {
        return cluster.members.subList(0, 2);
    }

    private Member bystander() {
        return cluster.members.get(cluster.leader().id == 4 ? 3 : 4);
    }
}
