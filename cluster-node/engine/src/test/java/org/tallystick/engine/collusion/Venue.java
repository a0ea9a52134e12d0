package org.tallystick.engine.collusion;

import static org.tallystick.codecs.PriceProtection.Settings.DEFAULTS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.codecs.Rules;
import org.tallystick.engine.collusion.Move.Kind;

/**
 * What an operator has chosen, and the kinds of move that a plan may have. A kind that is listed twice is drawn twice as often.
 *
 * @param upgradeAfter the moves before an upgrade to the newest rules; 0 for no upgrade
 */
record Venue(
        int rules, int upgradeAfter, int derivatives, long price, Units units, Set<Trait> traits, List<Kind> kinds) {
    /** Of a volatility auction with {@link Trait#PRICE_BANDS}. */
    static final int AUCTION_SECONDS = 30;

    private static final int NEWEST = Rules.NEWEST.version();
    private static final Set<Trait> SPECIAL =
            EnumSet.of(Trait.AUTOMATIC_BASIS, Trait.SPOT_BOOK, Trait.THIN_BOOKS, Trait.THIN_MARGINS);
    private static final Set<Trait> RARE = EnumSet.of(Trait.DEFAULT_PROTECTION, Trait.COLLAR);
    private static final Set<Kind> IN_ANY_BOOK =
            EnumSet.of(Kind.CALL, Kind.UNCROSS, Kind.REOPEN, Kind.MARKET_OR_LIMIT, Kind.WHOLE_OR_SLICES);

    /**
     * Rules that meet only after several particular moves: funding and margin terms, cross margin, the budget, linked
     * orders, amendments, freezes, refunds, locks, debts, stops at bands, auctions, scheduled funding, and the basis.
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
                    Kind.CLOSE),
            List.of(
                    Kind.CROSS,
                    Kind.LADDER,
                    Kind.STEP,
                    Kind.STEP,
                    Kind.GIVEN_FUNDING,
                    Kind.LIQUIDATION_FEE,
                    Kind.STOP_LOSS),
            List.of(
                    Kind.CROSS,
                    Kind.TYPO,
                    Kind.OUTAGE,
                    Kind.WORST_LIMIT,
                    Kind.WORST_REPLACE,
                    Kind.BRACKET,
                    Kind.EXIT,
                    Kind.STEP,
                    Kind.WITHDRAW,
                    Kind.SPOT_ORDER,
                    Kind.BUST),
            List.of(
                    Kind.CROSS,
                    Kind.GAP,
                    Kind.GAP,
                    Kind.CONFIRM,
                    Kind.BUST,
                    Kind.WITHDRAW,
                    Kind.SPOT_ORDER,
                    Kind.QUOTE),
            List.of(
                    Kind.CROSS,
                    Kind.STOP_LOSS,
                    Kind.STOP_LOSS,
                    Kind.AMBUSH,
                    Kind.STEP,
                    Kind.STEP,
                    Kind.WAIT,
                    Kind.WITHDRAW,
                    Kind.TICK),
            List.of(
                    Kind.CROSS,
                    Kind.PHASE,
                    Kind.EXIT,
                    Kind.EXIT,
                    Kind.AMBUSH,
                    Kind.REOPEN,
                    Kind.WAIT,
                    Kind.WITHDRAW,
                    Kind.TYPO,
                    Kind.SPOT_STOP),
            List.of(
                    Kind.CROSS,
                    Kind.QUOTE,
                    Kind.COMPUTED_MARK,
                    Kind.FUNDING_TERMS,
                    Kind.WAIT,
                    Kind.WAIT,
                    Kind.WITHDRAW),
            List.of(Kind.CROSS, Kind.BASIS, Kind.QUOTE, Kind.COMPUTED_MARK, Kind.WITHDRAW, Kind.INDEX_GAP));

    /** Protections that trigger in liquidations and cascades, or in auctions and beside corrected prices. */
    private static final List<List<Kind>> THEMES_OF_MAKERS = List.of(
            List.of(
                    Kind.CROSS,
                    Kind.MMP,
                    Kind.MMP_RESET,
                    Kind.LADDER,
                    Kind.STEP,
                    Kind.STEP,
                    Kind.STOP_LOSS,
                    Kind.BRACKET,
                    Kind.SPOT_ORDER,
                    Kind.WITHDRAW),
            List.of(
                    Kind.CROSS,
                    Kind.MMP,
                    Kind.MMP_RESET,
                    Kind.PHASE,
                    Kind.REOPEN,
                    Kind.AMBUSH,
                    Kind.QUOTE,
                    Kind.ANY_ORDER,
                    Kind.PAIR,
                    Kind.BUST,
                    Kind.REFERENCE_PRICE,
                    Kind.COMPUTED_MARK));

    /** Auctions with all that can drop out of them or leave between their parts, crowded books, and locks. */
    private static final List<List<Kind>> THEMES_OF_RIGGING = List.of(
            inAuctions(Kind.PAIR, Kind.PAIR, Kind.BRACKET, Kind.BRACKET, Kind.ANY_ORDER, Kind.ICEBERG, Kind.UNCROSS),
            inAuctions(Kind.EXIT, Kind.EXIT, Kind.STOP_LOSS, Kind.AMBUSH, Kind.PAIR, Kind.BRACKET, Kind.WITHDRAW),
            inAuctions(Kind.CANCEL, Kind.REDUCE, Kind.RETREAT, Kind.RETREAT, Kind.QUOTE, Kind.ANY_ORDER, Kind.PAIR),
            inAuctions(Kind.MMP, Kind.MMP_RESET, Kind.QUOTE, Kind.BRACKET, Kind.PAIR, Kind.CANCEL, Kind.EXIT),
            inAuctions(
                    Kind.EXIT, Kind.STEP, Kind.COMPUTED_MARK, Kind.TYPO, Kind.WITHDRAW, Kind.WORST_LIMIT, Kind.QUOTE),
            List.of(Kind.ICEBERG, Kind.ICEBERG, Kind.SWEEP, Kind.SWEEP, Kind.LIMIT, Kind.FOLLOWER, Kind.BRACKET),
            List.of(
                    Kind.CROSS,
                    Kind.LIMIT,
                    Kind.AMBUSH,
                    Kind.SWEEP,
                    Kind.STOP_LOSS,
                    Kind.STEP,
                    Kind.FOLLOWER,
                    Kind.WAIT),
            List.of(Kind.CROSS, Kind.LIMIT, Kind.STOP_LOSS, Kind.FOLLOWER, Kind.FOLLOWER),
            List.of(Kind.CROSS, Kind.FOLLOWER, Kind.BRACKET, Kind.PAIR, Kind.ANY_ORDER, Kind.ICEBERG, Kind.REPLACE),
            List.of(
                    Kind.CROSS,
                    Kind.DEPOSIT,
                    Kind.LIMIT,
                    Kind.QUOTE,
                    Kind.TYPO,
                    Kind.WAIT,
                    Kind.WITHDRAW,
                    Kind.TRANSFER,
                    Kind.SPOT_ORDER,
                    Kind.ANY_ORDER,
                    Kind.BUST));

    /** Each {@link Comparison} and the calm market, among the moves that could make a difference. */
    private static final List<List<Kind>> THEMES_OF_COMPARISONS = List.of(
            List.of(
                    Kind.MARKET_OR_LIMIT,
                    Kind.CROSS,
                    Kind.CROSS,
                    Kind.LIMIT,
                    Kind.AMBUSH,
                    Kind.LADDER,
                    Kind.EXIT,
                    Kind.EXIT,
                    Kind.DEPOSIT),
            List.of(
                    Kind.MARKET_OR_LIMIT,
                    Kind.CROSS,
                    Kind.CALL,
                    Kind.LADDER,
                    Kind.EXIT,
                    Kind.ANY_ORDER,
                    Kind.PAIR,
                    Kind.ICEBERG,
                    Kind.STOP_LOSS,
                    Kind.STEP,
                    Kind.TYPO),
            List.of(
                    Kind.CALM,
                    Kind.REFERENCE_PRICE,
                    Kind.INDEX_GAP,
                    Kind.STEP,
                    Kind.BASIS,
                    Kind.CONFIRM,
                    Kind.OUTAGE,
                    Kind.LIMIT,
                    Kind.FOLLOWER,
                    Kind.STOP_LOSS,
                    Kind.SWEEP,
                    Kind.BUST),
            List.of(
                    Kind.THIS_OR_THAT_PHASE,
                    Kind.FOLLOWER,
                    Kind.CROSS,
                    Kind.LIMIT,
                    Kind.LIMIT,
                    Kind.ANY_ORDER,
                    Kind.QUOTE,
                    Kind.BASIS,
                    Kind.TYPO,
                    Kind.CALL,
                    Kind.EXIT,
                    Kind.WITHDRAW),
            List.of(
                    Kind.NO_LOT_OR_ONE,
                    Kind.LIMIT,
                    Kind.LIMIT,
                    Kind.QUOTE,
                    Kind.ICEBERG,
                    Kind.BRACKET,
                    Kind.TYPO,
                    Kind.WAIT,
                    Kind.INDEX,
                    Kind.WITHDRAW),
            List.of(
                    Kind.WHOLE_OR_SLICES,
                    Kind.SMALL_OR_LARGE_LOT,
                    Kind.FEES,
                    Kind.FEE_RATES,
                    Kind.LIMIT,
                    Kind.TAKE,
                    Kind.REPLACE,
                    Kind.BUST,
                    Kind.PAYOUT),
            List.of(
                    Kind.GUARD_OR_NONE,
                    Kind.CROSS,
                    Kind.LIMIT,
                    Kind.LADDER,
                    Kind.MAKER,
                    Kind.STEP,
                    Kind.WITHDRAW,
                    Kind.STOP_LOSS));

    /** Those with which the derivatives are listed. */
    record Units(int tick, int lot, int multiplier) {
        static final Units ONES = new Units(1, 1, 1);

        static Units draw(Random random) {
            return new Units(
                    Move.oneOf(random, List.of(1, 2, 5)),
                    Move.oneOf(random, List.of(1, 2, 5)),
                    Move.oneOf(random, List.of(1, 3, 10)));
        }
    }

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
        /** Margins of 2% and 1%, unless they are high. */
        LOW_MARGINS,
        /** Margins of 0.5% and 0.25%, so that an ordinary funding rate exceeds the step. They override the others. */
        THIN_MARGINS,
        /** From version 5 on, a liquidation fee of 0.1%, and funding every second with a period of a minute. */
        SETTLEMENT_TERMS,
        /** In each {@link Kind#HOUR}, the operator lets the basis of the future follow its quotes. */
        AUTOMATIC_BASIS,
        EMPTY_FUND,
        BUDGET,
        /** The collar, price bands, volatility auctions and price guard that the tools set. They override the next three. */
        DEFAULT_PROTECTION,
        /** A collar of 6%, which is nearer than the price bands of 8%. */
        COLLAR,
        PRICE_BANDS,
        PRICE_GUARD,
        PRICE_AGE,
        TIMED_MARKS,
        /** Cascades and sweeps reach their limits, and continue with the timer. */
        SMALL_BOUNDS,
        /** The work budget pays for all orders of a play, but not for all slices. It overrides small bounds. */
        TIGHT_BUDGET,
        /** No price band starts an auction. Otherwise only the third derivative's does not. */
        NO_AUCTIONS,
        /** Orders and auctions go to the spot market. */
        SPOT_BOOK,
        /** Plans begin short, so that books stay thin. */
        THIN_BOOKS,
        /** A long and a short, each with its initial margin. */
        BYSTANDERS,
        /** A long with a stop 10% below the price, triggered by the mark price where the rules allow it. */
        STOP_LOSS
    }

    Venue(int rules, int derivatives, long price, Set<Trait> traits, List<Kind> kinds) {
        this(rules, 0, derivatives, price, Units.ONES, traits, kinds);
    }

    private static List<Kind> inAuctions(Kind... more) {
        Stream<Kind> always = Stream.of(Kind.CROSS, Kind.CROWD, Kind.LIMIT, Kind.WAIT);
        return Stream.concat(always, Stream.of(more)).toList();
    }

    /** Half begin under the newest rules, three in eight upgrade to them, and with mixed protection the rest stay under version 4, 5 or 6. */
    static Venue drawSolvent(Random random) {
        return switch (random.nextInt(Protection.CHOSEN == Protection.MIXED ? 0 : 1, 8)) {
            case 0 -> draw(random.nextInt(4, NEWEST), 0, random);
            case 1, 2, 3 -> draw(random.nextInt(3, NEWEST), random.nextInt(1, 12), random);
            default -> draw(NEWEST, 0, random);
        };
    }

    /** Each venue omits and favours other kinds of move, or has a theme, so that rare combinations become likely. */
    static Venue draw(int rules, int upgradeAfter, Random random) {
        Set<Trait> traits = EnumSet.allOf(Trait.class);
        traits.removeIf(trait -> SPECIAL.contains(trait) || random.nextInt(5) < (RARE.contains(trait) ? 4 : 3));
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
        Units units = Units.draw(random);
        return new Venue(
                rules,
                upgradeAfter,
                1 + random.nextInt(Market.DERIVATIVES),
                price * units.tick,
                units,
                Protection.CHOSEN.applyTo(traits),
                random.nextBoolean() ? Move.oneOf(random, THEMES) : kinds);
    }

    static Venue drawWithMakers(Random random) {
        boolean isOlder = Protection.CHOSEN == Protection.MIXED && random.nextInt(8) == 0;
        Venue any = draw(isOlder ? random.nextInt(5, NEWEST) : NEWEST, 0, random);
        return new Venue(
                any.rules, 0, any.derivatives, any.price, any.units, any.traits, Move.oneOf(random, THEMES_OF_MAKERS));
    }

    /** Most have one derivative, so that the moves of a plan meet. A quarter upgrade from version 6. */
    static Venue drawForRigging(Random random) {
        Venue any = draw(NEWEST, 0, random);
        List<Kind> theme = Move.oneOf(random, random.nextInt(5) < 2 ? THEMES_OF_COMPARISONS : THEMES_OF_RIGGING);
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        traits.addAll(any.traits);
        if (theme.contains(Kind.CROWD) && random.nextInt(3) > 0) {
            traits.remove(Trait.TIGHT_BUDGET);
            traits.add(Trait.SMALL_BOUNDS);
        }
        if (theme.contains(Kind.STOP_LOSS)) {
            traits.add(Trait.PRICE_BANDS);
        }
        if (theme.contains(Kind.WHOLE_OR_SLICES)) {
            traits.add(Trait.FEES);
        }
        if (theme.contains(Kind.GUARD_OR_NONE)) {
            traits.add(Trait.THIN_MARGINS);
        }
        if (random.nextInt(5) == 0) {
            traits.add(Trait.SPOT_BOOK);
        }
        if (random.nextBoolean()) {
            traits.add(Trait.THIN_BOOKS);
        }
        int derivatives = theme.contains(Kind.DEPOSIT) || theme.contains(Kind.BASIS) || random.nextInt(4) == 0
                ? Market.FUTURE
                : 1;
        int upgradeAfter = random.nextInt(4) == 0 ? random.nextInt(1, 16) : 0;
        return new Venue(
                upgradeAfter > 0 ? NEWEST - 1 : NEWEST,
                upgradeAfter,
                derivatives,
                any.price,
                any.units,
                Protection.CHOSEN.applyTo(traits),
                theme);
    }

    /** The move as this venue plays it. */
    Move place(Move move) {
        boolean isInABook = move.kind().isOwn() || IN_ANY_BOOK.contains(move.kind());
        return has(Trait.SPOT_BOOK) && isInABook && move.instrument() == 1 ? move.in(Market.SPOT) : move;
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    boolean hasSpot() {
        return has(Trait.SPOT_BOOK)
                || Stream.of(Kind.SPOT_ORDER, Kind.SPOT_STOP, Kind.SMALL_OR_LARGE_LOT)
                        .anyMatch(kinds::contains);
    }

    /** A timer event after this time ends a volatility auction, or extends it. */
    Duration longerThanAnAuction() {
        return Duration.ofSeconds(1L
                + (has(Trait.DEFAULT_PROTECTION)
                        ? DEFAULTS.auctionSeconds() + DEFAULTS.randomEndSeconds()
                        : AUCTION_SECONDS));
    }

    @Override
    public String toString() {
        return "version " + rules + (upgradeAfter > 0 ? " for " + upgradeAfter + " moves" : "") + ", " + derivatives
                + " derivatives at " + price + ", " + units + ", " + traits;
    }
}
