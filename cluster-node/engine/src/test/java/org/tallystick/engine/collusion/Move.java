package org.tallystick.engine.collusion;

import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.tallystick.codecs.types.Side;

/**
 * One step of a plan. A kind ignores the fields that it does not need.
 *
 * @param percent the distance of a price from the mark price, or the size of a price move
 * @param variant the seed of all other choices
 */
record Move(Kind kind, int account, int instrument, Side side, int quantity, int percent, int variant) {
    private static final List<Integer> QUANTITIES = List.of(1, 1, 1, 2, 5, 9, 10, 10, 10, 20, 99);
    private static final List<Integer> PERCENTS = List.of(0, 0, 0, 1, 2, 4, 5, 5, 5, 10, 10, 30, 50, 99);
    private static final List<Integer> ACCOUNTS =
            List.of(Market.ANN, Market.ANN, Market.ANN, Market.BOB, Market.BOB, Market.CY);

    /** The coalition cannot give an operator's commands, but it may be lucky in their timing. So it chooses them too. */
    enum Kind {
        /** The account trades with a partner. Both deposit just what they lack, as for the next two. */
        CROSS(4),
        LIMIT(4),
        /** A partner meets one of the account's orders. */
        TAKE(6),
        /** A bid below the mark price and an offer above it, which wait for a liquidation order or a stop. */
        AMBUSH(4),
        /** A limit order with about the greatest order loss that passes. */
        WORST_LIMIT(4),
        REPLACE(2),
        WORST_REPLACE(2),
        REDUCE(1),
        CANCEL(1),
        ANY_ORDER(8),
        PAIR(2),
        BRACKET(3),
        QUOTE(4),
        SPOT_ORDER(2),
        /** A buy stop without a limit, which a trade triggers into an offer above it. */
        SPOT_STOP(1),
        /** A reduce-only stop near the mark price. */
        STOP_LOSS(3),
        /** A reduce-only market order, which may have to wait for an uncross. */
        EXIT(2),
        /** A partner offers to close the account's position, in parts at ever worse prices. */
        LADDER(3),
        /** The account or its partner sets or removes a market maker protection, and marks most of its later orders. */
        MMP(3),
        MMP_RESET(2),
        /** A partner rests a large order that shows one lot. */
        ICEBERG(1),
        /** Several small trades like {@link #CROSS}. In an auction, they exceed small bounds. */
        CROWD(0),
        /** One to three large orders that cannot rest. */
        SWEEP(1),
        /** A large stop or peg, which timer events may have to continue. */
        FOLLOWER(1),
        /** A mass cancel of any form, a kill, or a disconnect. */
        RETREAT(1),
        DEPOSIT(1),
        WITHDRAW(2),
        TRANSFER(1),
        REPEAT_DEPOSIT(1),
        /** The first move of others: an honest maker quotes around the fair price. */
        MAKER(2),
        WAIT(3),
        /** An hour passes, with an index and a computed mark price every ten minutes. */
        HOUR(0),
        /** The index rests and the maker quotes around it, until a buy and a sell trade with the quotes. */
        CALM(0),
        /** The first of the moves that a {@link Comparison} makes in two ways. */
        MARKET_OR_LIMIT(0),
        THIS_OR_THAT_PHASE(0),
        NO_LOT_OR_ONE(0),
        WHOLE_OR_SLICES(0),
        SMALL_OR_LARGE_LOT(0),
        GUARD_OR_NONE(0),
        MARK(2),
        INDEX(1),
        COMPUTED_MARK(5),
        FUNDING(4),
        PHASE(1),
        /** An auction begins. */
        CALL(1),
        /** An uncross that leaves the phase as it is. */
        UNCROSS(1),
        REOPEN(2),
        BUST(2),
        REFERENCE_PRICE(1),
        PAYOUT(2),
        TERMS(2),
        BUDGET(1),
        FEE_RATES(1),
        POSITION_LIMIT(1),
        LIQUIDATION_FEE(1),
        FUNDING_TERMS(2),
        /** A price that is ten times too low or too high, where a price guard is set. */
        TYPO(2),
        /** The first that changes the venue. */
        TICK(2),
        LOT(1),
        FEES(1),
        RENAME(1),
        DELIST(1),
        FREEZE(1),
        UNFREEZE(2),
        CLOSE(1),
        ROLES(1),
        CAPACITY(1),
        /** The first that moves a price: an explicit mark price, at most a step away. */
        STEP(6),
        GAP(1),
        INDEX_GAP(2),
        /** The fair price moves while no price arrives for an hour. */
        OUTAGE(1),
        GIVEN_FUNDING(1),
        BASIS(1),
        CONFIRM(1),
        EXPIRE(1);

        final int weight;

        Kind(int weight) {
            this.weight = weight;
        }

        boolean isOwn() {
            return compareTo(MAKER) < 0;
        }

        boolean changesVenue() {
            return compareTo(TICK) >= 0 && !movesPrice();
        }

        boolean movesPrice() {
            return compareTo(STEP) >= 0;
        }
    }

    static Move draw(Venue venue, Random random) {
        return new Move(
                oneOf(random, venue.kinds()),
                oneOf(random, ACCOUNTS),
                1 + random.nextInt(venue.derivatives()),
                random.nextBoolean() ? Side.BUY : Side.SELL,
                oneOf(random, QUANTITIES),
                oneOf(random, PERCENTS) * (random.nextBoolean() ? 1 : -1),
                random.nextInt(100_000));
    }

    static <T> T oneOf(RandomGenerator random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    Move as(Kind other) {
        return new Move(other, account, instrument, side, quantity, percent, variant);
    }

    Move vary(int otherVariant) {
        return new Move(kind, account, instrument, side, quantity, percent, otherVariant);
    }

    Move in(int otherInstrument) {
        return new Move(kind, account, otherInstrument, side, quantity, percent, variant);
    }

    Move by(int otherAccount) {
        return new Move(kind, otherAccount, instrument, side, quantity, percent, variant);
    }

    /** With some fields of another move. */
    Move mixedWith(Move other, Random random) {
        Supplier<Move> from = () -> random.nextInt(3) == 0 ? other : this;
        return new Move(
                kind,
                from.get().account,
                from.get().instrument,
                from.get().side,
                from.get().quantity,
                from.get().percent,
                from.get().variant);
    }

    /** A price so many percent from another. */
    long from(long price) {
        return Math.max(1, price + price * percent / 100);
    }

    @Override
    public String toString() {
        return "%s account %d instrument %d %s %d at %+d%% #%d"
                .formatted(kind, account, instrument, side, quantity, percent, variant);
    }
}
