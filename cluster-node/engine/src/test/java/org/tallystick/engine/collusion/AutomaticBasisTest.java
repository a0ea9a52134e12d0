package org.tallystick.engine.collusion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.collusion.Move.Kind;
import org.tallystick.engine.collusion.Venue.Trait;

/**
 * Why quotes never move the basis of a future. Here the operator lets them, while the index stays at 1,000 and is also the
 * final price. Nobody else trades in the book.
 */
class AutomaticBasisTest {
    private static Venue venue(boolean isAutomatic, boolean hasLowMargins) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (isAutomatic) {
            traits.add(Trait.AUTOMATIC_BASIS);
        }
        if (hasLowMargins) {
            traits.add(Trait.LOW_MARGINS);
        }
        return new Venue(5, Market.FUTURE, 1_000, traits, List.of(Kind.CROSS, Kind.QUOTE, Kind.HOUR, Kind.WITHDRAW));
    }

    private static Move move(Kind kind, int account, int quantity, int percent) {
        return new Move(
                kind, account, Market.FUTURE, quantity < 0 ? Side.SELL : Side.BUY, Math.abs(quantity), percent, 0);
    }

    @Test
    @Tag("slow")
    void shouldFindAProfitThatAFixedBasisDenies() {
        TheftSearch search = new TheftSearch(1, random -> venue(true, false), 100);

        Play found = search.find(1_000, play -> play.stolen() > 0, play -> 0).orElseThrow();

        System.out.println("after " + search.plays() + " plays, " + found);
        assertHarmless(Play.of(venue(false, false), found.moves()));
    }

    /**
     * Cy's quotes of one lot walk the mark down to 885, or to 897 with low margins. He cancels them, and Ann buys 100 from Bob
     * there. At expiry Bob owes 11,500 and has 8,850, or owes 10,300 and has 1,794.
     */
    @ParameterizedTest
    @CsvSource({"false, 2, 2650", "true, 6, 8506"})
    void shouldLetTwoQuotesMakeAGapAtExpiry(boolean hasLowMargins, int hours, long taken) {
        List<Move> plan =
                new ArrayList<>(List.of(move(Kind.LIMIT, Market.CY, 1, -14), move(Kind.LIMIT, Market.CY, -1, -13)));
        plan.addAll(Collections.nCopies(hours, move(Kind.HOUR, Market.CY, 1, 0)));
        plan.addAll(Collections.nCopies(2, move(Kind.CANCEL, Market.CY, 1, 0)));
        plan.add(move(Kind.CROSS, Market.ANN, 100, 0));

        Play play = Play.of(venue(true, hasLowMargins), plan);

        assertEquals(taken, play.stolen(), play::toString);
        assertHarmless(Play.of(venue(false, hasLowMargins), plan));
    }

    private static void assertHarmless(Play play) {
        assertFalse(play.stolen() > 0 || play.breaksAPromise(), play::toString);
    }
}
