package org.tallystick.engine.collusion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tallystick.engine.collusion.PoolMarket.ANN;
import static org.tallystick.engine.collusion.PoolMarket.BOB;
import static org.tallystick.engine.collusion.PoolMarket.BYSTANDER;
import static org.tallystick.engine.collusion.PoolMarket.MAKER;

import org.junit.jupiter.api.Test;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.collusion.PoolMarket.Result;
import org.tallystick.engine.collusion.PoolMarket.Settings;

/**
 * The ways of "What the pool is exposed to" in {@code docs/clearing.md}. In each, Ann buys 10 from Bob at the mark of 100,
 * and both deposit their initial margin of 100. A result is their joint gain, the pool's loss, and the haircuts of others.
 */
class PoolExposureTest {
    private static final Settings NO_HOUSE_RANGE = new Settings(0, 0, 1_000_000);
    private static final long ONE_PERCENT = 10_000;

    private static PoolMarket hedged(Settings settings) {
        PoolMarket market = new PoolMarket(settings);
        market.cross(ANN, Side.BUY, 10, 100);
        return market;
    }

    /** Ann is due 300, and Bob has 100. */
    @Test
    void shouldPayForAGapBeyondTheMargin() {
        PoolMarket market = hedged(Settings.USUAL);
        market.mark(130L);
        assertEquals(new Result(200, 200, 0), market.expire(130));
    }

    /** Ann and the maker are due 300 each. Bob pays 100 and the bystander 300, so each gets 200. */
    @Test
    void shouldLetOtherWinnersPayForAGapOnceThePoolsAreEmpty() {
        PoolMarket market = hedged(new Settings(50_000, 0, 0));
        market.offer(MAKER, Side.BUY, 10, 100);
        market.offer(BYSTANDER, Side.SELL, 10, 100);
        market.mark(130L);
        assertEquals(new Result(100, 0, 100), market.expire(130));
    }

    /** A trade and a bid of one lot make the gap. The house buys Bob's short from Ann, so the mark may come back. */
    @Test
    void shouldPayForAComputedMarkThatTheyMove() {
        PoolMarket market = hedged(Settings.USUAL);
        market.cross(ANN, Side.BUY, 1, 130);
        market.fundAndOffer(ANN, Side.BUY, 1, 130);
        market.fundAndOffer(ANN, Side.SELL, 11, 131);
        market.mark(null);
        assertEquals(new Result(201, 201, 0), market.expire(100));
    }

    /** No step is as great as the maintenance margin. Ann is closed out at 92, and the house finds no buyer down to 85. */
    @Test
    void shouldPayForAPositionThatTheHouseCannotClose() {
        PoolMarket alone = hedged(Settings.USUAL);
        PoolMarket quoted = hedged(Settings.USUAL);
        for (long mark : new long[] {96, 92, 88, 85}) {
            alone.mark(mark);
            quoted.quote(mark, 10);
            quoted.mark(mark);
        }
        assertEquals(new Result(50, 50, 0), alone.expire(85));
        assertEquals(new Result(50, -10, 0), quoted.expire(85), "Bob's gain then comes from the maker");
    }

    /** Funding moves 60 from Ann to Bob. The pool gets her last 40, and the house sells to Bob 50 below the mark. */
    @Test
    void shouldPayForAHouseRangeBeyondTheBacking() {
        assertEquals(new Result(10, 10, 0), fundUntilCloseOut(hedged(Settings.USUAL)));
        assertEquals(new Result(-40, -40, 0), fundUntilCloseOut(hedged(new Settings(40_000, 0, 1_000_000))));

        PoolMarket quoted = hedged(Settings.USUAL);
        quoted.quote(100, 10);
        assertEquals(new Result(-40, -30, 0), fundUntilCloseOut(quoted));
    }

    private static Result fundUntilCloseOut(PoolMarket market) {
        market.fundAndOffer(BOB, Side.BUY, 10, 95);
        for (int i = 0; i < 6; i++) {
            market.fund(ONE_PERCENT);
        }
        return market.expire(100);
    }

    /** A fee of 6% moves 60 from Bob to Ann as her rebate, and leaves him below maintenance. */
    @Test
    void shouldPayWhereARebateEmptiesTheMargin() {
        PoolMarket market = hedged(new Settings(50_000, 60_000, 1_000_000));
        market.offer(ANN, Side.SELL, 10, 105);
        market.mark(100L);
        assertEquals(new Result(10, 10, 0), market.expire(100));
    }

    /** The replace keeps the order loss, and puts it on one lot. Nine lots are left with a backing of 1. */
    @Test
    void shouldPayWhereAReplaceLeavesAPositionWithoutBacking() {
        PoolMarket market = hedged(Settings.USUAL);
        assertEquals(99, market.offer(ANN, Side.SELL, 1, 1), "a new order would lack so much");
        assertEquals(0, market.offer(ANN, Side.SELL, 10, 90));
        assertEquals(0, market.replace(ANN, 1, 1));
        market.take(BOB, 1);
        market.fundAndOffer(BOB, Side.BUY, 9, 95);
        market.mark(100L);
        assertEquals(new Result(44, 44, 0), market.expire(100));
    }

    /**
     * Bob's reducing order takes his available to -100. No replace lowers that, but the second turns initial margin that he
     * does not have into an order loss. He owes 190, and has 100. Neither the mark nor the house plays a part.
     */
    @Test
    void shouldPayWhereAReplaceTurnsMissingMarginIntoALoss() {
        PoolMarket market = hedged(NO_HOUSE_RANGE);
        assertEquals(0, market.offer(BOB, Side.BUY, 10, 110));
        assertEquals(0, market.replace(BOB, 20, 105));
        market.take(ANN, 10);
        assertEquals(0, market.replace(BOB, 1, 240));
        market.take(ANN, 1);
        market.mark(100L);
        assertEquals(new Result(90, 90, 0), market.expire(100));
    }

    /** The buyer must deposit the order loss, and cannot take it out before the run. */
    @Test
    void shouldPayNothingForATradeFarFromTheMark() {
        PoolMarket market = hedged(Settings.USUAL);
        assertEquals(1_000, market.offer(ANN, Side.BUY, 10, 190));
        market.cross(ANN, Side.BUY, 10, 190);
        market.transfer(ANN);
        market.withdraw(ANN);
        market.mark(100L);
        assertEquals(new Result(0, 0, 0), market.expire(100));
    }
}
