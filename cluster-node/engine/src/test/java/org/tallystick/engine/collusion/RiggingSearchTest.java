package org.tallystick.engine.collusion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.testing.Seeded;

/**
 * Traders try to break each {@link Promise}. {@code -Dtallystick.rigging.plays=N} sets the length of the search under the
 * newest rules, and {@code -Dtallystick.rigging.seed=S} draws other plans. See also {@link Protection#CHOSEN}.
 */
@Tag("slow")
class RiggingSearchTest {
    private static final int PLAYS = Integer.getInteger("tallystick.rigging.plays", 800);
    private static final long SEED = Seeded.seed("tallystick.rigging.seed", 1);
    private static final int MOST_PLAYS_FOR_A_FLAW = 5_000;

    private static final List<Object> REACHED = List.of(
            "uncrosses compared with their indicative",
            "uncrosses in parts compared with their indicative",
            "retreats between the parts of an uncross",
            "auction fills of linked orders",
            "protections triggered by an uncross",
            "further slices",
            "spending beside a lock",
            "fills of market orders under a collar",
            "trades beyond a band in the aggressor's favour",
            "calm markets",
            CancelReason.PRICE_BAND,
            CancelReason.FOK_NOT_FILLABLE,
            RejectReason.STALE_PRICE,
            RestateReason.DEFERRED,
            RestateReason.PRICE_BAND,
            TradingPhase.VOLATILITY_AUCTION);

    static List<KnownFlaw> flaws() {
        return Seeded.sample(List.of(KnownFlaw.values()));
    }

    @ParameterizedTest
    @MethodSource("flaws")
    void shouldFindAFlawOfOlderRules(KnownFlaw flaw) {
        TheftSearch search = flaw.search(flaw.fixedIn() - 1, SEED);

        Play found = search.find(MOST_PLAYS_FOR_A_FLAW, flaw::showsIn, TheftSearch::variety)
                .orElseThrow(() -> new AssertionError(flaw + " was not found"));

        System.out.println(flaw + " after " + search.plays() + " plays, " + found);
        for (int rules = flaw.fixedIn(); rules <= Rules.NEWEST.version(); rules++) {
            Play again = Play.of(flaw.venue(rules), found.moves());
            assertFalse(again.breaksAPromise(), again::toString);
        }
    }

    @Test
    void shouldKnowAFlawForEachPromise() {
        assertEquals(
                EnumSet.allOf(Promise.class),
                Stream.of(KnownFlaw.values()).map(flaw -> flaw.promise).collect(Collectors.toSet()));
    }

    @Test
    void shouldFindNoRiggingUnderTheNewestRules() {
        TheftSearch search = TheftSearch.inAnyVenue(SEED, Venue::drawForRigging, PLAYS);

        Optional<Play> found = search.find(PLAYS, Play::breaksAPromise, TheftSearch::variety);

        System.out.println(search.plays() + " plays of seed " + SEED + " reached " + search.reach);
        assertEquals(Optional.empty(), found);
        assertEquals(List.of(), search.missed(REACHED), "never reached");
        assertEquals(List.of(), search.missed(List.of((Object[]) Comparison.values())), "never compared");
    }
}
