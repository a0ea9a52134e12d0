package org.tallystick.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.simulation.venue.Counts;
import org.tallystick.simulation.venue.Fix;
import org.tallystick.testing.Seeded;

/** Without a safeguard, the ordinary random runs find the fault that it prevents. */
@Tag("slow")
class MissingSafeguardsTest {
    private static final int MOST_SEEDS = 300;
    private static final int MOST_STEPS = 12;

    @ParameterizedTest
    @CsvSource({
        "CLOCK_GUARD, engine time follows the true time, wrong-clock",
        "CLOCK_RESET, engine time follows the true time, all-clocks-wrong",
        "REPORT_BACKLOG, a reading session's reports are complete, many-reports",
        "CLOSED_START, no payment goes out twice, take-over",
        "OPENING_CANCELS, no restored order survives the opening, take-over",
        "RETIREMENT, no payment goes out twice, take-over",
        "FENCE_HOLD, no payment goes out twice, take-over",
        "RESTORE_CHECK, all members open with the newer copy, take-over",
        "UNUSED_MARK, a restore that never ran retires nobody, take-over",
        "RESTORE_EVENT, no id is issued twice, restore",
        "SHARD_HOLD, money is conserved across shards, ShardTransferRequest"
    })
    void shouldFindTheFaultAndShrinkIt(Fix fix, String property, String cause) {
        Simulation found = LongStream.of(Seeded.seeds(MOST_SEEDS))
                .mapToObj(seed -> new Simulation(seed, 0, Set.of(fix), false))
                .filter(each -> property.equals(each.run().property()))
                .findFirst()
                .orElseThrow();

        Simulation.Result shortest = Shrinker.shrink(found, found.run());
        String report = Shrinker.report(found, shortest);
        System.out.println(report);

        assertTrue(shortest.steps().size() <= MOST_STEPS && report.contains(cause), report);
        assertNull(new Simulation(found.seed(), 0, Set.of(), false)
                .run(shortest.steps(), null)
                .failure());
    }

    @Test
    @Tag("campaign")
    void shouldFindThatEndedFuturesUseUpTheInstruments() {
        Simulation.Result result =
                new Simulation(Seeded.seed(1), 3 * Plan.DAYS_A_YEAR, Set.of(Fix.FREED_PLACES), false).run();
        System.out.println(result.failure());

        assertEquals("a new future can be listed", result.property());
        assertTrue(result.counts().of(Counts.OUTCOMES).get("day with trading") > 2 * Plan.DAYS_A_YEAR);
    }
}
