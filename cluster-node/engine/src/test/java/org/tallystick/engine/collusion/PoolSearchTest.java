package org.tallystick.engine.collusion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.engine.collusion.PoolMarket.Settings;
import org.tallystick.engine.collusion.PoolSearch.Marks;
import org.tallystick.engine.collusion.PoolSearch.Venue;

/**
 * Prints the best plan that two accounts find against the pool, for each market. {@code -Dtallystick.collusion.trials=N}
 * tries N plans in each, {@code -Dtallystick.collusion.seed=S} others.
 */
@Tag("slow")
class PoolSearchTest {
    private static final int TRIALS = Integer.getInteger("tallystick.collusion.trials", 300);
    private static final long SEED = Long.getLong("tallystick.collusion.seed", 1);
    private static final Settings WITH_REBATES = new Settings(50_000, 20_000, 1_000_000);

    private static PoolSearch.Found search(Venue venue) {
        PoolSearch.Found found = new PoolSearch(venue, SEED).search(TRIALS);
        System.out.println(venue + "\n    " + found);
        return found;
    }

    static Stream<Venue> safe() {
        return Stream.of(
                new Venue(Settings.USUAL, Marks.UNCHANGED, false, false),
                new Venue(WITH_REBATES, Marks.UNCHANGED, false, false),
                new Venue(WITH_REBATES, Marks.UNCHANGED, true, false));
    }

    /** Whatever they trade, withdraw or transfer, if twice the taker fee is below the gap between the two margins. */
    @ParameterizedTest
    @MethodSource("safe")
    void shouldTakeNothingAtAnUnchangedMarkWithoutReplaces(Venue venue) {
        PoolSearch.Found found = search(venue);
        assertEquals(0, found.result().taken(), found.toString());
    }

    static Stream<Venue> exposed() {
        return Stream.of(
                new Venue(Settings.USUAL, Marks.GAPS, false, false),
                new Venue(Settings.USUAL, Marks.STEPS, false, false),
                new Venue(new Settings(50_000, 0, 0), Marks.GAPS, true, false),
                new Venue(Settings.USUAL, Marks.COMPUTED, false, false));
    }

    /** Otherwise it would prove nothing that the search finds nothing elsewhere. */
    @ParameterizedTest
    @MethodSource("exposed")
    void shouldFindTheWaysThatAreKnown(Venue venue) {
        assertTrue(search(venue).result().taken() > 0);
    }

    static Stream<Venue> others() {
        return Stream.of(Marks.UNCHANGED, Marks.FUNDING, Marks.COMPUTED)
                .flatMap(marks ->
                        Stream.of(false, true).map(hasMaker -> new Venue(Settings.USUAL, marks, hasMaker, true)));
    }

    /** These ways take thousands of trials to find. The maker's quotes never lose at the fair price, so all gain is the pool's. */
    @ParameterizedTest
    @MethodSource("others")
    @EnabledIfSystemProperty(named = "tallystick.collusion.trials", matches = ".*")
    void shouldGainOnlyWhatThePoolLosesWhileTheFairPriceStays(Venue venue) {
        PoolMarket.Result result = search(venue).result();
        assertTrue(result.gain() <= result.poolLoss(), result.toString());
    }
}
