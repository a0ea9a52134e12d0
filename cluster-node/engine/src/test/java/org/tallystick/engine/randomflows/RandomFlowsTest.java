package org.tallystick.engine.randomflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.engine.reference.RareCase;
import org.tallystick.engine.undertest.EngineUnderTest;
import org.tallystick.engine.undertest.ExchangeUnderTest;
import org.tallystick.testing.Seeded;

/**
 * Random flows through the engine and through the reference: every event is the same. {@code
 * -Dtallystick.random.flows=N} runs N of them, {@code -Dtallystick.random.seed=S} begins with the seed S. Flows of odd
 * seeds have money, and with {@code -Dtallystick.random.money=true} all have. With {@code
 * -Dtallystick.random.changes=true}, all also change the venue. With {@code
 * -Dtallystick.random.makers=true}, all are flows for market makers.
 */
class RandomFlowsTest {
    private static final int DEFAULT_FLOWS = 120;
    private static final int FLOWS = Integer.getInteger("tallystick.random.flows", DEFAULT_FLOWS);
    private static final boolean ALL_WITH_CHANGES = Boolean.getBoolean("tallystick.random.changes");
    private static final boolean ALL_WITH_MONEY = ALL_WITH_CHANGES || Boolean.getBoolean("tallystick.random.money");
    private static final boolean ALL_FOR_MAKERS = Boolean.getBoolean("tallystick.random.makers");
    private static final long FIRST_SEED = Seeded.seed("tallystick.random.seed", 1);
    private static final int REQUESTS = 500;
    /** Flows with money or controls go through the whole engine. Of the others, one in so many does. */
    private static final int WHOLE_ENGINE = 5;
    /** One seed in so many also has a flow that exhausts the work budget. */
    private static final int CROWDED = 10;
    /** The same for a flow with hundreds of pegs and trailing stops. */
    private static final int WITH_FOLLOWERS = 20;

    /** The same for a flow with market maker protection and replaced prices. */
    private static final int FOR_MAKERS = 4;

    /** Flows in which everything must have happened that can. */
    private static final int ENOUGH_FLOWS = 800;
    /** The same from any first seed. */
    private static final int MANY_FLOWS = 4_000;

    /** A long run continues after one failure for so many of its flows, so that one run finds several. */
    private static final int FLOWS_PER_FAILURE = 2_000;

    /** They reach the outcomes that the default flows miss. A run of {@link #ENOUGH_FLOWS} prints them. */
    private static final long[] RARE_SEEDS = {
        123, 125, 126, 132, 134, 135, 139, 141, 142, 144, 148, 151, 152, 156, 157, 161, 162, 164, 176, 177, 180, 183,
        184, 188, 189, 197, 200, 202, 204, 206, 207, 212, 213, 216, 217, 218, 219, 220, 225, 226, 243, 245, 254, 258,
        262, 271, 274, 289, 303, 304, 309, 310, 315, 337, 378, 466, 527, 541, 548, 688
    };

    private static final boolean IS_DEFAULT_MIX = FIRST_SEED == 1 && !ALL_WITH_MONEY && !ALL_FOR_MAKERS;
    private static final boolean ADDS_RARE_SEEDS = IS_DEFAULT_MIX && FLOWS == DEFAULT_FLOWS;
    private static final boolean FINDS_RARE_SEEDS = IS_DEFAULT_MIX && FLOWS == ENOUGH_FLOWS;

    private final Outcomes outcomes = new Outcomes();
    private final Map<Long, Outcomes> bySeed = new ConcurrentSkipListMap<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();

    @Test
    @Tag("slow")
    @Tag("smoke")
    void shouldHappenInTheEngineAsInTheReference() {
        long begin = System.nanoTime();
        long[] seeds = LongStream.concat(
                        LongStream.range(FIRST_SEED, FIRST_SEED + FLOWS),
                        ADDS_RARE_SEEDS ? LongStream.of(RARE_SEEDS) : LongStream.empty())
                .toArray();
        LongStream.of(seeds).parallel().forEach(seed -> {
            if (failures.size() <= FLOWS / FLOWS_PER_FAILURE) {
                run(seed);
            }
        });
        double seconds = (System.nanoTime() - begin) / 1e9;
        System.out.println(outcomes.table());
        System.out.printf(
                "%d flows of %d requests from seed %d: %.1f s%n", seeds.length, REQUESTS, FIRST_SEED, seconds);
        if (!failures.isEmpty()) {
            throw new AssertionError(String.join("\n\n", failures));
        }
        if (FINDS_RARE_SEEDS) {
            System.out.println("RARE_SEEDS: " + rareSeeds());
        }
        if (ADDS_RARE_SEEDS || FLOWS >= (FIRST_SEED == 1 ? ENOUGH_FLOWS : MANY_FLOWS)) {
            assertAllOccurred();
        }
        System.out.printf(
                Locale.ROOT,
                "%,d random flows, %s with money and every order type: no difference, all invariants%n",
                seeds.length,
                ALL_WITH_MONEY ? "all" : "every other one");
        System.out.printf(
                Locale.ROOT,
                "%,d flows upgraded from version 3 with open positions; %,d upgrades met a position of the house, %,d an account without cover%n",
                outcomes.countOf(RareCase.UPGRADE_WITH_POSITIONS),
                outcomes.countOf(RareCase.UPGRADE_WITH_HOUSE_POSITION),
                outcomes.countOf(RareCase.UPGRADE_WITHOUT_COVER));
    }

    private void assertAllOccurred() {
        List<String> missing = ALL_WITH_MONEY
                ? outcomes.missing(ALL_WITH_CHANGES ? ChangeOutcomes.expected() : MoneyOutcomes.expected())
                : ALL_FOR_MAKERS ? outcomes.missing(ControlOutcomes.expectedOfMakers()) : outcomes.missing();
        if (FLOWS < MANY_FLOWS) {
            missing.removeAll(ChangeOutcomes.SELDOM);
        }
        String advice = ADDS_RARE_SEEDS ? "; renew RARE_SEEDS with -Dtallystick.random.flows=" + ENOUGH_FLOWS : "";
        assertEquals(List.of(), missing, "outcomes that never occurred" + advice);
    }

    /** The seeds beyond the default flows that are the first to reach an outcome. */
    private List<Long> rareSeeds() {
        List<Long> seeds = new ArrayList<>();
        Outcomes reached = new Outcomes();
        bySeed.forEach((seed, counted) -> {
            int missing = reached.missing().size();
            reached.add(counted);
            if (seed > DEFAULT_FLOWS && reached.missing().size() < missing) {
                seeds.add(seed);
            }
        });
        return seeds;
    }

    private void run(long seed) {
        if (ALL_FOR_MAKERS || seed % FOR_MAKERS == 0 && !ALL_WITH_MONEY) {
            Flow forMakers = FlowMaker.makeForMakers(seed, REQUESTS);
            run(seed, seed % 3 == 0 ? forMakers : forMakers.skipping(5));
        }
        if (ALL_FOR_MAKERS) {
            return;
        }
        run(seed, ALL_WITH_MONEY || seed % 2 == 1 ? withMoney(seed) : withoutMoney(seed / 2));
        if (seed % CROWDED == 0 && !ALL_WITH_MONEY) {
            run(seed, CrowdedFlows.make(seed, REQUESTS));
        }
        if (seed % WITH_FOLLOWERS == 0 && !ALL_WITH_MONEY) {
            run(seed, FollowerFlows.make(seed, 2 * REQUESTS));
        }
    }

    private void run(long seed, Flow flow) {
        Comparison comparison = comparison(flow.wholeEngine());
        Outcomes counted = new Outcomes();
        Comparison.Difference first = comparison.run(flow, counted);
        if (first == null) {
            outcomes.add(counted);
            if (FINDS_RARE_SEEDS) {
                bySeed.computeIfAbsent(seed, any -> new Outcomes()).add(counted);
            }
        } else {
            Flow least = Shrinker.shrink(flow, part -> {
                Comparison.Difference found = comparison.run(part);
                return found != null && found.check() == first.check();
            });
            failures.add("-Dtallystick.random.seed=" + seed + " -Dtallystick.random.flows=1"
                    + (ALL_FOR_MAKERS ? " -Dtallystick.random.makers=true" : "")
                    + (ALL_WITH_CHANGES ? " -Dtallystick.random.changes=true" : "")
                    + (ALL_WITH_MONEY ? " -Dtallystick.random.money=true: " : ": ")
                    + first + "\nshrunk: "
                    + comparison.run(least) + "\nafter\n" + least.readable()
                    + "\nwritten to " + FlowFile.write("seed-" + seed, least));
        }
    }

    /** A fifth stay under version 3. Of the others, two in seven stay under version 4, two under version 5, and one under version 6. */
    private static Flow withMoney(long seed) {
        boolean changesVenue = ALL_WITH_CHANGES || seed % 5 == 1;
        if (!changesVenue && seed % 5 == 0) {
            return FlowMaker.makeWithMoney(seed, REQUESTS);
        }
        if (seed % 7 < 3) {
            return seed % 3 == 0
                    ? FlowMaker.makeFirm(seed, REQUESTS, changesVenue)
                    : FlowMaker.makeForVersion7(seed, REQUESTS, changesVenue);
        }
        if (seed % 7 < 5) {
            return FlowMaker.makeFair(seed, REQUESTS, changesVenue);
        }
        return changesVenue ? FlowMaker.makeWithChanges(seed, REQUESTS) : FlowMaker.makeWithCover(seed, REQUESTS);
    }

    private static Flow withoutMoney(long seed) {
        if (seed % 2 == 1) {
            Flow controlled = FlowMaker.makeControlled(seed, REQUESTS);
            return seed % 3 == 0 ? controlled : controlled.skipping(3);
        }
        Flow made = FlowMaker.make(seed / 2, REQUESTS, seed % WHOLE_ENGINE == 0);
        return seed % 3 == 0 ? made : made.underNewestRules();
    }

    static Comparison comparison(boolean wholeEngine) {
        Comparison.Maker maker = wholeEngine
                ? flow -> new EngineUnderTest(flow.terms())
                : flow -> new ExchangeUnderTest(flow.terms(), flow.terms().shard());
        return new Comparison(maker);
    }
}
