package org.tallystick.engine.collusion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.testing.Seeded;

/**
 * {@code -Dtallystick.collusion.plays=N} sets the length of the search from version 4 on, and
 * {@code -Dtallystick.collusion.seed=S} draws other plans. See also {@link Protection#CHOSEN}.
 */
@Tag("slow")
class TheftSearchTest {
    private static final int PLAYS = Integer.getInteger("tallystick.collusion.plays", 800);
    private static final long SEED = Seeded.seed("tallystick.collusion.seed", 2);
    private static final int MOST_PLAYS_FOR_A_LEAK = 20_000;
    private static final int LONG_SEARCH = 10_000;
    private static final List<Integer> SOLVENT_RULES = List.of(4, 5, 6, 7);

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
            "upgrades from version 3 with positions",
            "upgrades from version 4 with positions",
            "upgrades from version 5 with positions",
            "upgrades from version 6 with positions",
            "scheduled funding",
            "anchors with a basis",
            "locked accounts that close at a loss",
            OutsidePrice.FINAL,
            RestateReason.PRICE_BAND,
            TransferKind.REFUND,
            TransferKind.DEBT,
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
            "funding at its cap",
            "funding on the terms of version 4",
            "liquidations on the terms of version 4",
            "further liquidation orders",
            "shared closing costs",
            "auction fills of market orders",
            "auction fills of spot stops",
            "partial deleveraging with reduce-only orders",
            "payments limited by the quotes of a future",
            RejectReason.LOSS_UNPAID,
            RestateReason.AMENDED,
            "ParticipantClosed",
            "ParticipantChanged",
            "CapacitySet",
            "gaps that cost all that promise 2 allows",
            AggressorSide.NONE,
            CancelReason.POSITION_LIMIT,
            RejectReason.REFERENCE_TOO_OLD,
            RestateReason.POSITION_REDUCED,
            TradingPhase.REOPENING_AUCTION);
    private static final List<Object> OF_MAKERS = List.of(
            "protections triggered by a liquidation",
            "protections triggered by a cascade",
            "protections triggered by an uncross",
            CancelReason.MMP_TRIGGERED,
            RejectReason.MMP_FROZEN,
            "CurrentPriceSet");

    @Test
    void shouldFindNoTheftFromVersion4On() {
        assertNoTheft(Venue::drawSolvent, PLAYS, COMMON, RARE);
    }

    @Test
    void shouldFindNoTheftWithMarketMakerProtection() {
        assertNoTheft(Venue::drawWithMakers, PLAYS / 4, OF_MAKERS, List.of(RestateReason.RESTARTED));
    }

    private static void assertNoTheft(
            Function<Random, Venue> venues, int plays, List<Object> common, List<Object> rare) {
        TheftSearch search = TheftSearch.inAnyVenue(SEED, venues, PLAYS);
        Optional<Play> found = search.find(plays, Play::breaksAPromise, TheftSearch::variety);
        System.out.println(search.plays() + " plays of seed " + SEED + " reached " + search.reach);
        assertEquals(Optional.empty(), found);
        assertEquals(List.of(), search.missed(common), "never reached");
        assertEquals(List.of(), PLAYS < LONG_SEARCH ? List.of() : search.missed(rare), "never reached");
    }

    @Test
    void shouldFindATheftUnderVersion3WithTheSameSearch() {
        TheftSearch search = TheftSearch.inAnyVenue(SEED, random -> Venue.draw(3, 0, random), PLAYS);
        Optional<Play> found =
                search.find(PLAYS, play -> play.breaksAPromise() && play.stolen() > 0, TheftSearch::variety);
        System.out.println("after " + search.plays() + " plays, " + found);
        assertTrue(found.isPresent());
    }

    static List<KnownLeak> leaks() {
        return Seeded.sample(List.of(KnownLeak.values()));
    }

    @ParameterizedTest
    @MethodSource("leaks")
    void shouldFindALeakOfVersion3(KnownLeak leak) {
        assertFoundAndClosed(leak);
    }

    @ParameterizedTest
    @EnumSource
    void shouldFindNothingInFewPlaysWhereVersion3Leaks(KnownLeak leak) {
        assertNothingFound(leak, KnownLeak.PLAYS_OF_ONE_START / 13);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("campaign")
    void shouldFindNothingWhereVersion3Leaks(KnownLeak leak) {
        assertNothingFound(leak, KnownLeak.PLAYS_OF_ONE_START);
    }

    private static void assertNothingFound(KnownLeak leak, int plays) {
        for (int rules : SOLVENT_RULES) {
            assertEquals(
                    Optional.empty(), leak.search(rules, SEED).find(plays, TheftSearchTest::isHarmful, leak::hint));
        }
    }

    private static boolean isHarmful(Play play) {
        return play.breaksAPromise() || play.stolen() > 0;
    }

    private static void assertFoundAndClosed(KnownLeak leak) {
        TheftSearch search = leak.search(3, SEED);
        Play found = search.find(MOST_PLAYS_FOR_A_LEAK, leak::showsIn, leak::hint)
                .orElseThrow(() -> new AssertionError(leak + " was not found"));
        System.out.println(leak + " after " + search.plays() + " plays, " + found);
        for (int rules : SOLVENT_RULES) {
            Play again = Play.of(leak.venue(rules), found.moves());
            assertFalse(isHarmful(again), again::toString);
        }
    }
}
