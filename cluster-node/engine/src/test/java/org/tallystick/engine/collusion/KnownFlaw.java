package org.tallystick.engine.collusion;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.tallystick.codecs.Rules;
import org.tallystick.engine.collusion.Move.Kind;
import org.tallystick.engine.collusion.Venue.Trait;

/**
 * The ways in which a {@link Promise} is broken by the last version that does not make it. As for a {@link KnownLeak}, the search
 * gets no plan, but a venue and a few kinds of move, so that no easier flaw hides this one.
 */
enum KnownFlaw {
    PAIR_SETS_THE_PRICE(Promise.FIRM_UNCROSS, Set.of(), Kind.CALL, Kind.LIMIT, Kind.PAIR, Kind.REOPEN),
    MARKET_ORDER_SETS_THE_PRICE(
            Promise.FIRM_UNCROSS, Set.of(), Kind.CROSS, Kind.CALL, Kind.LIMIT, Kind.EXIT, Kind.REOPEN),
    CANCEL_BETWEEN_PARTS(
            Promise.FIRM_UNCROSS, Set.of(Trait.SMALL_BOUNDS), Kind.CALL, Kind.CROSS, Kind.REOPEN, Kind.CANCEL),
    PROTECTION_BETWEEN_PARTS(
            Promise.FIRM_UNCROSS, Set.of(Trait.SMALL_BOUNDS), Kind.CALL, Kind.CROSS, Kind.REOPEN, Kind.MMP),
    SLICES_STOP_A_TAKER(Promise.OPEN_BOOK, Set.of(Trait.TIGHT_BUDGET), Kind.ICEBERG, Kind.SWEEP),
    ORDER_BLOCKS_A_BAND(Promise.OPEN_BOOK, Set.of(Trait.PRICE_BANDS, Trait.NO_AUCTIONS), Kind.LIMIT, Kind.SWEEP),
    STOP_WAITS_BEHIND_AN_ORDER(
            Promise.OPEN_BOOK,
            Set.of(Trait.PRICE_BANDS, Trait.NO_AUCTIONS),
            Kind.CROSS,
            Kind.LIMIT,
            Kind.AMBUSH,
            Kind.STOP_LOSS),
    SLICES_FEED_A_FOLLOWER(Promise.FINITE_WORK, Set.of(Trait.SMALL_BOUNDS), Kind.CROSS, Kind.ICEBERG, Kind.FOLLOWER),
    AUCTION_RESTARTS_ITSELF(Promise.FINITE_WORK, Set.of(Trait.PRICE_BANDS), Kind.LIMIT, Kind.FOLLOWER),
    STALE_LOT_LOCKS_ALL(
            Promise.MEASURED_LOCK, Set.of(Trait.PRICE_AGE), Kind.CROSS, Kind.DEPOSIT, Kind.WAIT, Kind.WITHDRAW),
    ONE_QUOTE_LOCKS_A_POSITION(Promise.MEASURED_LOCK, Set.of(), Kind.CROSS, Kind.DEPOSIT, Kind.LIMIT, Kind.WITHDRAW),
    GAIN_LEAVES_BY_SPOT(Promise.DOUBTFUL_GAIN_STAYS, Set.of(), Kind.CROSS, Kind.DEPOSIT, Kind.LIMIT, Kind.SPOT_ORDER),
    GAIN_LEAVES_BY_AN_ORDER(Promise.DOUBTFUL_GAIN_STAYS, Set.of(), Kind.CROSS, Kind.LIMIT),
    SELLER_PASSES_A_BID(Promise.BEST_PRICE, Set.of(Trait.PRICE_BANDS, Trait.NO_AUCTIONS), Kind.LIMIT, Kind.SWEEP),
    AUCTION_FOR_A_GOOD_PRICE(Promise.BEST_PRICE, Set.of(Trait.DEFAULT_PROTECTION), Kind.LIMIT, Kind.INDEX_GAP),
    BAND_CANCELS_A_BID(Promise.GOOD_PRICE_STAYS, Set.of(Trait.PRICE_BANDS, Trait.NO_AUCTIONS), Kind.LIMIT, Kind.SWEEP),
    AUCTION_PASSES_THE_COLLAR(
            Promise.WITHIN_THE_COLLAR,
            Set.of(Trait.DEFAULT_PROTECTION),
            Kind.LIMIT,
            Kind.DEPOSIT,
            Kind.ANY_ORDER,
            Kind.EXIT),
    MARKET_ORDER_MISSES_THE_AUCTION(
            Promise.MARKET_ORDER_GETS_NO_LESS,
            Set.of(),
            Kind.CROSS,
            Kind.DEPOSIT,
            Kind.LADDER,
            Kind.AMBUSH,
            Kind.EXIT,
            Kind.EXIT,
            Kind.MARKET_OR_LIMIT),
    AUCTION_HAS_TWO_PRICES(Promise.ONE_PRICE, Set.of(), Kind.CROWD, Kind.LIMIT, Kind.AMBUSH, Kind.EXIT),
    BANDS_FLEE_THE_INDEX(
            Promise.TRADING_RETURNS, Set.of(Trait.DEFAULT_PROTECTION), Kind.REFERENCE_PRICE, Kind.INDEX_GAP, Kind.CALM),
    AUCTION_LIFTS_THE_LOCK(Promise.LOCK_IGNORES_THE_PHASE, Set.of(), Kind.CROSS, Kind.LIMIT, Kind.THIS_OR_THAT_PHASE),
    ORDER_ALONE_LOCKS_NOTHING(
            Promise.LOCK_IGNORES_ONE_LOT, Set.of(Trait.DEFAULT_PROTECTION), Kind.LIMIT, Kind.TYPO, Kind.NO_LOT_OR_ONE),
    SLICES_RAISE_THE_FEE(Promise.FEE_IGNORES_SPLITS, Set.of(Trait.FEES), Kind.LIMIT, Kind.WHOLE_OR_SLICES),
    LOTS_RAISE_THE_HOLD(Promise.HOLD_IGNORES_SPLITS, Set.of(Trait.FEES), Kind.LIMIT, Kind.SMALL_OR_LARGE_LOT),
    GUARD_SPLITS_FUNDING(
            Promise.FUNDING_IGNORES_SPLITS, Set.of(Trait.THIN_MARGINS), Kind.CROSS, Kind.LIMIT, Kind.GUARD_OR_NONE);

    private static final int PLAYS_OF_ONE_START = 20;

    final Promise promise;
    private final Set<Trait> traits;
    private final List<Kind> kinds;

    KnownFlaw(Promise promise, Set<Trait> traits, Kind... kinds) {
        this.promise = promise;
        this.traits = traits;
        this.kinds = List.of(kinds);
    }

    /** The first version that makes the promise. */
    int fixedIn() {
        return IntStream.iterate(1, version -> version + 1)
                .filter(version -> new Rules(version).has(promise.feature))
                .findFirst()
                .orElseThrow();
    }

    Venue venue(int rules) {
        boolean needsAFuture =
                promise.feature == Rules.Feature.MEASURED_GUARDS || promise == Promise.LOCK_IGNORES_THE_PHASE;
        return new Venue(rules, needsAFuture ? Market.FUTURE : 1, 100, traits, kinds);
    }

    TheftSearch search(int rules, long seed) {
        return new TheftSearch(seed, random -> venue(rules), PLAYS_OF_ONE_START);
    }

    boolean showsIn(Play play) {
        String breach = play.oracle().broken.get(promise);
        return breach != null
                && switch (this) {
                    case STOP_WAITS_BEHIND_AN_ORDER -> breach.contains("AT_BAND");
                    case GAIN_LEAVES_BY_SPOT -> breach.contains("spot");
                    case AUCTION_FOR_A_GOOD_PRICE -> breach.contains("auction");
                    case SLICES_RAISE_THE_FEE -> breach.contains(Comparison.WHOLE_OR_SLICES.name());
                    default -> true;
                };
    }
}
