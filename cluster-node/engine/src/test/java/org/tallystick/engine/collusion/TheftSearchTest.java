package org.tallystick.engine.collusion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.testing.Seeded;

/**
 * {@code -Dtallystick.collusion.plays=N} sets the length of the search under version 4, and
 * {@code -Dtallystick.collusion.seed=S} draws other plans.
 */
@Tag("slow")
class TheftSearchTest {
    private static final int PLAYS = Integer.getInteger("tallystick.collusion.plays", 400);
    private static final long SEED = Seeded.seed("tallystick.collusion.seed", 1);
    private static final int MOST_PLAYS_FOR_A_LEAK = 20_000;
    private static final int LONG_SEARCH = 10_000;

    private static final List<Object> COMMON = List.of(
            "ClosedOut",
            "Deleveraged",
            "MarginCalled",
            "TradeBusted",
            "OrderReplaced",
            "PriceHeld",
            "InstrumentDelisted",
            "AccountClosed",
            "new ticks with positions",
            "new lots with positions",
            CancelReason.AMENDED,
            CancelReason.KILLED,
            RejectReason.FROZEN,
            RejectReason.OPEN_POSITIONS,
            RejectReason.HAS_FUNDS,
            "HaircutApplied",
            "partial liquidations",
            "liquidations at a steady price",
            "house trades",
            "quotes",
            "reduce-only fills",
            "stops triggered by the mark",
            RejectReason.STALE_PRICE,
            RestateReason.REPEGGED,
            RestateReason.ENTRY_FILLED,
            TradingPhase.VOLATILITY_AUCTION,
            TransferKind.PAYOUT,
            TransferKind.REBATE,
            TransferKind.HOLD);
    private static final List<Object> RARE = List.of(
            "liquidations that spent budget",
            "bystanders deleveraged at a steady price",
            "computed funding",
            "ParticipantClosed",
            "ParticipantChanged",
            "CapacitySet",
            "gaps that cost all that promise 2 allows",
            AggressorSide.NONE,
            CancelReason.POSITION_LIMIT,
            RejectReason.REFERENCE_TOO_OLD,
            RestateReason.POSITION_REDUCED,
            TradingPhase.REOPENING_AUCTION);

    /** A short search climbs less, and so sees more venues. */
    private static TheftSearch inAnyVenue(int rules) {
        return new TheftSearch(SEED, random -> Venue.draw(rules, random), Math.max(8, Math.min(100, PLAYS / 50)));
    }

    /** Where nothing can be gained, plans that make more rules meet, or come nearer to a limit, are better. */
    private static double variety(Play play) {
        return play.oracle().reach.size() / 3.0 + 20 * play.oracle().strain();
    }

    @Test
    void shouldFindNoTheftUnderVersion4() {
        TheftSearch search = inAnyVenue(4);
        Optional<Play> found = search.find(PLAYS, Play::breaksAPromise, TheftSearchTest::variety);
        System.out.println(search.plays() + " plays of seed " + SEED + " reached " + search.reach);
        assertEquals(Optional.empty(), found);
        List<String> missed = Stream.concat(COMMON.stream(), PLAYS < LONG_SEARCH ? Stream.empty() : RARE.stream())
                .map(TheftSearch::nameOf)
                .filter(name -> !search.reach.containsKey(name))
                .toList();
        assertEquals(List.of(), missed, "never reached");
    }

    @Test
    void shouldFindATheftUnderVersion3WithTheSameSearch() {
        TheftSearch search = inAnyVenue(3);
        Optional<Play> found =
                search.find(PLAYS, play -> play.breaksAPromise() && play.stolen() > 0, TheftSearchTest::variety);
        System.out.println("after " + search.plays() + " plays, " + found);
        assertTrue(found.isPresent());
    }

    @ParameterizedTest
    @EnumSource
    void shouldFindALeakOfVersion3(KnownLeak leak) {
        assertFoundAndClosed(leak);
    }

    @ParameterizedTest
    @EnumSource
    void shouldFindNothingInFewPlaysWhereVersion3Leaks(KnownLeak leak) {
        assertNothingFound(leak, KnownLeak.PLAYS_OF_ONE_START / 10);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("campaign")
    void shouldFindNothingWhereVersion3Leaks(KnownLeak leak) {
        assertNothingFound(leak, KnownLeak.PLAYS_OF_ONE_START);
    }

    private static void assertNothingFound(KnownLeak leak, int plays) {
        assertEquals(Optional.empty(), leak.search(4, SEED).find(plays, TheftSearchTest::isHarmful, leak::hint));
    }

    private static boolean isHarmful(Play play) {
        return play.breaksAPromise() || play.stolen() > 0;
    }

    private static void assertFoundAndClosed(KnownLeak leak) {
        TheftSearch search = leak.search(3, SEED);
        Play found = search.find(MOST_PLAYS_FOR_A_LEAK, leak::showsIn, leak::hint)
                .orElseThrow(() -> new AssertionError(leak + " was not found"));
        System.out.println(leak + " after " + search.plays() + " plays, " + found);
        Play again = Play.of(leak.venue(4), found.moves());
        assertFalse(isHarmful(again), again::toString);
    }
}
