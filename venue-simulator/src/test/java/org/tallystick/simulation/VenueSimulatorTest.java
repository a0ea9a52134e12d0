package org.tallystick.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.simulation.checks.CommandCounts;
import org.tallystick.simulation.checks.MarkedOrders;
import org.tallystick.simulation.venue.Counts;
import org.tallystick.testing.Seeded;

class VenueSimulatorTest {
    private static final int SHORT_RUNS = 150;

    private static Counts run(String options) throws InterruptedException {
        Campaign campaign = new Campaign(System.out, ("--seed " + Seeded.seed(1) + " " + options).split(" "));
        assertEquals(List.of(), campaign.run());
        return campaign.counts();
    }

    private static List<String> commandsBesides(Set<String> names) {
        return DataDictionary.commands().stream()
                .map(each -> each.message().name())
                .filter(name -> !names.contains(name))
                .toList();
    }

    @Test
    void shouldHaveAGeneratorForEveryCommand() {
        assertEquals(
                List.of(),
                commandsBesides(new Simulation(1, 0, Set.of()).actionNames()),
                "commands without a generator; see 'Add a command' in docs/internals/extending.md");
    }

    @Test
    @Tag("slow")
    void shouldFindNothingInShortRunsThatReachEveryCommandAndFault() throws InterruptedException {
        Counts counts = run("--seeds " + SHORT_RUNS);

        assertEquals(
                List.of(), commandsBesides(counts.of(Counts.ACCEPTED).keySet()), "commands that were never accepted");
        assertOccurred(
                counts,
                Counts.FAULTS,
                "restart from a snapshot",
                "message lost",
                "message repeated",
                "clock of one node wrong",
                "clocks of all nodes wrong",
                "purge",
                "restore of a shard",
                "restore of a shard, again from the same backup",
                "restore of both shards",
                "reconciliation killed",
                "upgrade of the rules",
                "price feed silent",
                "price feed wrong");
        assertOccurred(
                counts,
                Counts.FAULTS,
                "event files purged",
                "packet lost",
                "node folder lost",
                "feed folder lost",
                "gateway folder lost",
                "export folder lost",
                "seal folder lost",
                "host lost for a while",
                "host lost for good",
                "FIX gateway lost");
        assertOccurred(
                counts,
                Counts.OUTCOMES,
                "purged events read from the backup",
                "backup merged",
                "purge with the consent of all hosts",
                "purge limited by a lagging host",
                "report sent from the backlog",
                "scheduled funding after a failover",
                "scheduled funding after a restart",
                "scheduled funding after a restore",
                "scheduled funding after a clock reset",
                "FIX fill",
                "FIX report resent",
                "FIX client told of a restore",
                "kept proof verified");
        assertOccurred(
                counts, Counts.OUTCOMES, "rows sent", "bundle sent", "lost transfer booked", "consent to a time");
        assertOccurred(
                counts,
                CommandCounts.EVENTS,
                "ClosedOut",
                "Deleveraged",
                "HaircutApplied",
                "OrderExpired",
                "DebtChanged",
                "PositionExpired");
        assertTakeoversOccurred(counts);
        assertMarketMakingOccurred(counts);
        // The engine gives a limit-if-touched (DARK) order its direction.
        assertOccurred(
                counts,
                CommandCounts.ORDER_TYPES,
                EnumSet.complementOf(EnumSet.of(OrdType.DARK, OrdType.NULL_VAL)).stream()
                        .map(OrdType::name)
                        .toArray(String[]::new));
    }

    private static void assertMarketMakingOccurred(Counts counts) {
        assertOccurred(
                counts,
                MarkedOrders.REASONS,
                "MMP_TRIGGERED",
                "MMP_FROZEN",
                "DUPLICATE_ID",
                "QUOTE_CROSSED",
                "RESTARTED");
        assertOccurred(
                counts,
                Counts.OUTCOMES,
                "order survived its partner's disconnect",
                "order found by its entry id",
                "MmpReport compared with the drop copy");
    }

    private static void assertTakeoversOccurred(Counts counts) {
        assertOccurred(
                counts,
                Counts.FAULTS,
                "takeover under rules 1",
                "takeover under rules 3",
                "second takeover while CLOSED",
                "plain restore while CLOSED",
                "plain restore while OPENING",
                "crash while CLOSED",
                "crash while OPENING",
                "uneven restore",
                "uneven restore, forced without the newer copy",
                "unused mark with a higher id",
                "forged mark",
                "foreign mark",
                "stale mark");
        assertOccurred(
                counts,
                Counts.OUTCOMES,
                "lost payment repeated",
                "lost revocation repeated",
                "opening with restored orders",
                "member stopped for its restore point",
                "old site retired");
    }

    private static void assertOccurred(Counts counts, String group, String... names) {
        assertEquals(
                List.of(),
                Stream.of(names)
                        .filter(name -> counts.of(group).getOrDefault(name, 0L) == 0)
                        .toList(),
                group + " that never occurred");
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "4612, take-over:0:625272 all-clocks-wrong:1:57692 ShardExcessRequest:1:925655 next-day:0:353335 take-over:0:612730",
        "5089, wrong-clock:0:810553 take-over:0:96349 next-day:0:978948 take-over:0:458443 back-up-and-purge:1:462082 wait:1:557136 take-over:1:408374"
    })
    void shouldRetireASiteWhoseGenerationIsLaterThanItsBackup(long seed, String steps) {
        assertNull(new Simulation(seed, 0, Set.of())
                .run(Stream.of(steps.split(" ")).map(Step::parse).toList(), null)
                .failure());
    }

    @Test
    @Tag("slow")
    void shouldTradeOnEveryDayOfALongRun() throws InterruptedException {
        assertEquals(120, run("--days 120").of(Counts.OUTCOMES).get("day with trading"));
    }

    @Test
    @Tag("slow")
    void shouldGiveTheSameEventsForOneSeedAndForItsPrintedSteps() {
        for (long seed : Seeded.seeds(2)) {
            Simulation simulation = new Simulation(seed, 0, Set.of());
            Simulation.Result first = simulation.run();
            List<Step> printed =
                    first.steps().stream().map(Step::toString).map(Step::parse).toList();
            List<String> story = new ArrayList<>();

            assertEquals(first.hash(), simulation.run().hash());
            assertEquals(first.hash(), simulation.run(printed, story::add).hash());
            assertTrue(story.size() > printed.size());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--seeds 0|--seeds needs a number",
                "--years|--years needs a number",
                "--without luck|one of [CLOCK_GUARD",
                "--steps restart:2:1|is not a step",
                "--steps dance:0:1|there is no action",
                "--fast|unknown option"
            })
    void shouldNameABadOption(String options, String cause) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> run(options)).getMessage();

        assertTrue(message.contains(cause), message);
    }
}
