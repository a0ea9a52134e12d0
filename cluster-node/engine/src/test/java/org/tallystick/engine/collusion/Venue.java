package org.tallystick.engine.collusion;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.tallystick.codecs.Rules;
import org.tallystick.engine.collusion.Move.Kind;

/** What an operator has chosen, and the kinds of move that a plan may have. A kind that is listed twice is drawn twice as often. */
record Venue(int rules, int derivatives, long price, Set<Trait> traits, List<Kind> kinds) {
    /**
     * Rules that meet only after several particular moves: funding and margin terms, cross margin, the budget, linked
     * orders, amendments, and freezes.
     */
    private static final List<List<Kind>> THEMES = List.of(
            List.of(Kind.CROSS, Kind.QUOTE, Kind.COMPUTED_MARK, Kind.WAIT, Kind.TERMS, Kind.WITHDRAW, Kind.FUNDING),
            List.of(Kind.LIMIT, Kind.LIMIT, Kind.WORST_LIMIT, Kind.WORST_LIMIT, Kind.STEP, Kind.GIVEN_FUNDING),
            List.of(Kind.CROSS, Kind.AMBUSH, Kind.STEP, Kind.STEP, Kind.BUDGET, Kind.PAYOUT, Kind.WAIT),
            List.of(Kind.ANY_ORDER, Kind.BRACKET, Kind.PAIR, Kind.TAKE, Kind.BUST, Kind.STEP, Kind.WORST_REPLACE),
            List.of(
                    Kind.CROSS,
                    Kind.QUOTE,
                    Kind.COMPUTED_MARK,
                    Kind.TICK,
                    Kind.TICK,
                    Kind.LOT,
                    Kind.WITHDRAW,
                    Kind.FUNDING),
            List.of(
                    Kind.LIMIT,
                    Kind.TAKE,
                    Kind.SPOT_ORDER,
                    Kind.FEES,
                    Kind.FREEZE,
                    Kind.UNFREEZE,
                    Kind.TRANSFER,
                    Kind.DELIST,
                    Kind.CLOSE));

    /**
     * Without any, margins are 10% and 5%, the price range of liquidation orders is 5%, there are no fees, and the
     * common insurance fund is large.
     */
    enum Trait {
        FEES,
        /** The maker gets the whole taker fee of 6%. */
        REBATES,
        /** Under version 4, margins of 25% and 20%, and so a wide band. */
        HIGH_MARGINS,
        EMPTY_FUND,
        BUDGET,
        PRICE_BANDS,
        PRICE_GUARD,
        PRICE_AGE,
        TIMED_MARKS,
        /** Cascades and sweeps reach their limits, and continue with the timer. */
        SMALL_BOUNDS,
        /** A long and a short, each with its initial margin. */
        BYSTANDERS,
        /** A long with a stop 10% below the price, triggered by the mark price where the rules allow it. */
        STOP_LOSS
    }

    /** Each venue omits and favours other kinds of move, or has a theme, so that rare combinations become likely. */
    static Venue draw(int rules, Random random) {
        Set<Trait> traits = EnumSet.allOf(Trait.class);
        traits.removeIf(trait -> random.nextInt(5) < 3);
        boolean isSteady = random.nextBoolean();
        boolean isFixed = random.nextBoolean();
        int omittedPercent = Move.oneOf(random, List.of(0, 40, 60));
        List<Kind> kinds = new ArrayList<>(List.of(Kind.LIMIT, Kind.COMPUTED_MARK));
        for (Kind kind : Kind.values()) {
            boolean isOmitted = isSteady && kind.movesPrice()
                    || isFixed && kind.changesVenue()
                    || random.nextInt(100) < omittedPercent;
            int weight = isOmitted ? 0 : kind.weight * (random.nextInt(4) == 0 ? 5 : 1);
            kinds.addAll(Collections.nCopies(weight, kind));
        }
        long price = List.of(61, 100, 100, 1_000).get(random.nextInt(4));
        return new Venue(
                rules,
                1 + random.nextInt(Market.DERIVATIVES),
                price,
                traits,
                random.nextInt(3) == 0 ? Move.oneOf(random, THEMES) : kinds);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    boolean hasVersion4() {
        return new Rules(rules).has(Rules.Feature.SOLVENCY);
    }

    @Override
    public String toString() {
        return "version " + rules + ", " + derivatives + " derivatives at " + price + ", " + traits;
    }
}
