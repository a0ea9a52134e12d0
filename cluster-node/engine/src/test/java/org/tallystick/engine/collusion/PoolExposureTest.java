package org.tallystick.engine.collusion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.collusion.Move.Kind;
import org.tallystick.engine.collusion.Venue.Trait;

/**
 * Scripted plans with known figures, which also test the {@link Oracle}. In each, Ann first buys 10 from Bob at the
 * mark price of 100, and both deposit their initial margin of 100.
 */
class PoolExposureTest {
    private static final Move FUNDING_OF_ONE_PERCENT = operator(Kind.GIVEN_FUNDING, 5);
    private static final Move MARK = operator(Kind.MARK, 0);

    /** A negative quantity sells. */
    private static Move move(int account, Kind kind, int quantity, int percent) {
        return new Move(kind, account, 1, quantity < 0 ? Side.SELL : Side.BUY, Math.abs(quantity), percent, 0);
    }

    private static Move ann(Kind kind, int quantity, int percent) {
        return move(Market.ANN, kind, quantity, percent);
    }

    private static Move bob(Kind kind, int quantity, int percent) {
        return move(Market.BOB, kind, quantity, percent);
    }

    private static Move operator(Kind kind, int percent) {
        return move(Market.MAKER, kind, 10, percent);
    }

    private static Play play(int rules, Set<Trait> traits, Move... moves) {
        return Play.of(
                new Venue(rules, 1, 100, traits, List.of()),
                Stream.concat(Stream.of(ann(Kind.CROSS, 10, 0)), Stream.of(moves))
                        .toList());
    }

    private static void assertTaken(long underVersion3, long underVersion4, Set<Trait> traits, Move... moves) {
        Play before = play(3, traits, moves);
        assertEquals(underVersion3, before.taken(), before::toString);
        assertEquals(underVersion3 > 0, before.breaksAPromise(), before::toString);
        Play after = play(4, traits, moves);
        assertEquals(underVersion4, Math.max(0, after.taken()), after::toString);
        assertFalse(after.breaksAPromise(), after::toString);
    }

    /** Ann is due 300, and Bob has 100. */
    @Test
    void shouldPayForARealGapUnderBothVersions() {
        assertTaken(200, 200, Set.of(), operator(Kind.GAP, 30));
    }

    /** Ann and the long bystander are due 300 each. Bob pays 100 and the maker 300, so each gets 200. */
    @Test
    void shouldLetOtherWinnersPayForAGapOnceThePoolsAreEmpty() {
        assertTaken(100, 100, Set.of(Trait.EMPTY_FUND, Trait.STOP_LOSS), operator(Kind.GAP, 30));
    }

    /**
     * A trade and a bid of one lot make the gap. The liquidation account buys Bob's short from Ann, so the mark price
     * may come back.
     */
    @Test
    void shouldNoLongerPayForAComputedMarkThatTheyMove() {
        assertTaken(
                201,
                0,
                Set.of(),
                ann(Kind.CROSS, 1, 30),
                ann(Kind.LIMIT, 1, 30),
                ann(Kind.LIMIT, -11, 31),
                operator(Kind.COMPUTED_MARK, 0));
    }

    /** Ann is liquidated at 92, and the liquidation order finds no buyer down to 85. */
    @Test
    void shouldNoLongerPayForAPositionThatTheHouseCannotClose() {
        assertTaken(
                50,
                0,
                Set.of(),
                operator(Kind.STEP, -4),
                operator(Kind.STEP, -5),
                operator(Kind.STEP, -5),
                operator(Kind.STEP, -4));
    }

    /**
     * Funding moves 60 from Ann to Bob. The insurance fund gets her last 40, and the liquidation account sells to Bob
     * 50 below the mark price.
     */
    @Test
    void shouldNoLongerPayForAHouseRangeBeyondTheCollateral() {
        assertTaken(10, 0, Set.of(), fundUntilLiquidation(-5));
    }

    /** The charges pay for 4 ticks on 10 lots, and the budget of 100 for 10 more. */
    @Test
    void shouldLoseTheBudgetAndNoMore() {
        Play within = play(4, Set.of(Trait.BUDGET), fundUntilLiquidation(-14));
        assertEquals(100, within.gain());
        assertEquals(0, within.taken());
        assertFalse(within.breaksAPromise());
        assertEquals(0, play(4, Set.of(Trait.BUDGET), fundUntilLiquidation(-15)).gain());
    }

    private static Move[] fundUntilLiquidation(int bidPercent) {
        return Stream.concat(
                        Stream.of(bob(Kind.LIMIT, 10, bidPercent)),
                        Collections.nCopies(6, FUNDING_OF_ONE_PERCENT).stream())
                .toArray(Move[]::new);
    }

    /** A fee of 6% moves 60 from Bob to Ann as her rebate, and leaves him below maintenance. */
    @Test
    void shouldNoLongerPayWhereARebateEmptiesTheMargin() {
        assertTaken(10, 0, Set.of(Trait.REBATES), ann(Kind.LIMIT, -10, 5), MARK);
    }

    /** The replace keeps the order loss, and puts it on one lot. Nine lots are left with a collateral of 1. */
    @Test
    void shouldNoLongerPayWhereAReplaceLeavesAPositionWithoutCollateral() {
        assertTaken(
                44,
                0,
                Set.of(),
                ann(Kind.LIMIT, -10, -10),
                ann(Kind.REPLACE, 1, -99),
                ann(Kind.TAKE, 1, 0),
                bob(Kind.LIMIT, 9, -5),
                MARK);
    }

    /**
     * Bob's reducing order takes his available to -100. No replace lowers that, but the second turns initial margin that he
     * does not have into an order loss. He owes 190, and has 100.
     */
    @Test
    void shouldNoLongerPayWhereAReplaceTurnsMissingMarginIntoALoss() {
        assertTaken(
                90,
                0,
                Set.of(),
                bob(Kind.LIMIT, 10, 10),
                bob(Kind.REPLACE, 20, 5),
                bob(Kind.TAKE, 10, 0),
                bob(Kind.REPLACE, 1, 140),
                bob(Kind.TAKE, 1, 0));
    }

    /** The buyer must deposit the order loss, and cannot withdraw it before the settlement cycle. */
    @Test
    void shouldPayNothingForATradeFarFromTheMark() {
        assertTaken(0, 0, Set.of(), ann(Kind.CROSS, 10, 90), ann(Kind.TRANSFER, 1, 0), ann(Kind.WITHDRAW, 1, 0), MARK);
    }
}
