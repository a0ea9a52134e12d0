package org.tallystick.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.node.consensus.GuardRule;
import org.tallystick.simulator.Simulator.Finding;
import org.tallystick.testing.Seeded;

class ElectionsTest {
    private static final long FIRST_SEED = Seeded.seed("tallystick.elections.seed", 1);
    private static final long SEEDS = Long.getLong("tallystick.elections.seeds", 500);

    /** Enough to reach every state and fault. */
    private static final long COVERING_SEEDS = 500;

    private static final long LONGEST_SEARCH = 20_000;
    private static final Set<GuardRule> ALL_RULES = EnumSet.allOf(GuardRule.class);

    @Test
    @Tag("slow")
    @Tag("smoke")
    void shouldKeepRaftsPropertiesAndRecover() {
        int threads = Runtime.getRuntime().availableProcessors();
        Coverage coverage = new Coverage();
        List<Finding> findings = IntStream.range(0, threads)
                .parallel()
                .mapToObj(thread -> search(SEEDS * thread / threads, SEEDS * (thread + 1) / threads, coverage))
                .flatMap(Optional::stream)
                .toList();

        System.out.print(coverage);
        assertTrue(findings.isEmpty(), () -> findings.get(0).withTrace());
        if (SEEDS >= COVERING_SEEDS) {
            assertEquals(List.of(), coverage.neverReached());
        }
    }

    private static Optional<Finding> search(long from, long to, Coverage total) {
        try (Simulator simulator = new Simulator(member -> ALL_RULES)) {
            Optional<Finding> finding = simulator.search(FIRST_SEED + from, to - from, kind -> true);
            synchronized (total) {
                total.add(simulator.coverage);
            }
            return finding;
        }
    }

    /** Each search begins at a seed that is known to find the hole, which only saves time. */
    @ParameterizedTest(name = "without {0}: {1}")
    @CsvSource({
        "NO_EARLIER_LEADER,          COMMITTED_LOGS_DIFFER,       2450",
        "ADOPT_BEFORE_ACKNOWLEDGING, ACKNOWLEDGED_IS_CUT,         13676",
        "COMMIT_IN_OWN_TERM,         LEADER_LACKS_COMMITTED_TAIL, 11",
    })
    @Tag("campaign")
    void shouldFindAndShrinkALossOfCommittedLog(GuardRule rule, Violation.Kind harm, long firstSeed) {
        Set<GuardRule> others = EnumSet.complementOf(EnumSet.of(rule));
        try (Simulator simulator = new Simulator(member -> others)) {
            Optional<Finding> finding = simulator.search(firstSeed, LONGEST_SEARCH, kind -> kind == harm);

            assertTrue(finding.isPresent(), "no seed shows it");
            System.out.println("Without " + rule + ": " + finding.get());
        }
    }

    /** The same for the other rules, without the time that shrinking takes. */
    @ParameterizedTest(name = "without {0}: {1}")
    @CsvSource({
        "LOG_TERM_NEVER_FALLS,       APPLIED_IS_CUT,              1914",
        "NO_CUT_IN_OWN_TERM,         APPLIED_IS_CUT,              405",
        "LATER_TERM_ENDS_ELECTION,   NO_RECOVERY,                 24",
        "TIME_FOR_ANOTHER_CANDIDATE, NO_RECOVERY,                 226",
        "NO_REPLAY_DURING_CUT,       NO_RECOVERY,                 25",
        "COPIED_LOG_CONTINUES,       MEMBER_STOPS,                100989",
        "REPLAY_IN_LOGGED_TERM,      WOULD_SKIP_A_SNAPSHOT,       186",
    })
    void shouldFindTheHoleThatARuleCloses(GuardRule rule, Violation.Kind harm, long firstSeed) {
        Set<GuardRule> others = EnumSet.complementOf(EnumSet.of(rule));
        try (Simulator simulator = new Simulator(member -> others)) {
            assertTrue(LongStream.range(firstSeed, firstSeed + LONGEST_SEARCH)
                    .mapToObj(seed -> simulator.run(Scenario.of(seed), simulator.coverage, null))
                    .anyMatch(violation -> violation != null && violation.kind == harm));
        }
    }

    /** During an upgrade, some members lack the rules of adoption. They may lose log as before, but nobody may wait for ever. */
    @Test
    @Tag("slow")
    void shouldRecoverWithMembersThatDoNotAdoptTerms() {
        Set<GuardRule> older = EnumSet.complementOf(EnumSet.of(
                GuardRule.ADOPT_BEFORE_ACKNOWLEDGING, GuardRule.LOG_TERM_NEVER_FALLS, GuardRule.COMMIT_IN_OWN_TERM));
        try (Simulator simulator = new Simulator(member -> member % 2 == 0 ? older : ALL_RULES)) {
            Optional<Finding> finding = simulator.search(1, 200, kind -> kind == Violation.Kind.NO_RECOVERY);

            assertTrue(finding.isEmpty(), () -> finding.get().withTrace());
        }
    }

    @Test
    @Tag("slow")
    void shouldLoseNothingWithOneDiskAtATime() {
        try (Simulator simulator = new Simulator(member -> ALL_RULES)) {
            Optional<Finding> finding = simulator.search(
                    FIRST_SEED, SEEDS, seed -> Scenario.of(seed).with(Scenario.Disks.LOST), kind -> true);

            System.out.print(simulator.coverage);
            assertTrue(finding.isEmpty(), () -> finding.get().withTrace());
        }
    }

    @Test
    @Tag("slow")
    void shouldRecoverAndLetNoWrongClockLead() {
        try (Simulator simulator = new Simulator(member -> ALL_RULES)) {
            Optional<Finding> finding = simulator.search(
                    FIRST_SEED,
                    SEEDS / 2,
                    seed -> (seed % 7 == 0 ? Scenario.of(seed).with(Scenario.Disks.LOST) : Scenario.of(seed))
                            .withWrongClocks(),
                    kind -> true);
            assertTrue(finding.isEmpty(), () -> finding.get().withTrace());
        }
    }

    @Test
    @Tag("slow")
    void shouldKeepRaftsPropertiesAndEndAtThePreferredSite() {
        try (Simulator simulator = new Simulator(member -> ALL_RULES)) {
            Optional<Finding> finding =
                    simulator.search(FIRST_SEED, Math.max(1, SEEDS / 4), ElectionsTest::withSites, kind -> true);

            Coverage coverage = simulator.coverage;
            System.out.println(coverage.handovers + " handovers, " + coverage.failedHandovers + " failed attempts");
            assertTrue(finding.isEmpty(), () -> finding.get().withTrace());
            assertTrue(SEEDS < COVERING_SEEDS || coverage.handovers > 0 && coverage.failedHandovers > 0);
        }
    }

    @Test
    @Tag("slow")
    void shouldKeepRaftsPropertiesThroughOrderlyStops() {
        try (Simulator simulator = new Simulator(member -> ALL_RULES)) {
            Optional<Finding> finding = simulator.search(
                    FIRST_SEED,
                    Math.max(1, SEEDS / 4),
                    seed -> Scenario.of(seed).with(Scenario.Disks.KEPT).with(Scenario.Sites.ORDERLY_STOPS),
                    kind -> true);
            System.out.println(simulator.coverage.handovers + " handovers before a stop");
            assertTrue(finding.isEmpty(), () -> finding.get().withTrace());
            assertTrue(SEEDS < COVERING_SEEDS || simulator.coverage.handovers > 0);
        }
    }

    private static Scenario withSites(long seed) {
        Scenario agreed = Scenario.of(seed).with(Scenario.Sites.AGREED);
        return switch (Math.floorMod(seed, 11)) {
            case 0 -> agreed.with(Scenario.Sites.DISPUTED);
            case 1 -> agreed.with(Scenario.Sites.PARTLY_NAMED);
            case 2 -> agreed.with(Scenario.Disks.LOST);
            case 3 -> agreed.withWrongClocks();
            default -> agreed;
        };
    }

    @Test
    void shouldFindTheLossThatAnUnguardedEmptyMemberCauses() {
        try (Simulator simulator = new Simulator(member -> ALL_RULES)) {
            assertTrue(LongStream.range(1, LONGEST_SEARCH)
                    .mapToObj(seed -> Scenario.of(seed).with(Scenario.Disks.LOST_WITHOUT_GUARD))
                    .map(scenario -> simulator.run(scenario, simulator.coverage, null))
                    .anyMatch(
                            violation -> violation != null && violation.kind == Violation.Kind.LEADER_LACKS_COMMITTED));
        }
    }

    @Test
    void shouldRunASeedAlikeAfterAnyOther() {
        List<String> first = new ArrayList<>();
        List<String> second = new ArrayList<>();
        try (Simulator simulator = new Simulator(member -> ALL_RULES)) {
            simulator.run(Scenario.of(7), new Coverage(), first);
            simulator.search(100, 20, kind -> false);
            simulator.run(Scenario.of(7), new Coverage(), second);
        }

        assertFalse(first.isEmpty());
        assertEquals(first, second);
    }
}
