package org.tallystick.engine.collusion;

import java.util.List;
import java.util.Set;
import org.tallystick.engine.collusion.Move.Kind;
import org.tallystick.engine.collusion.Venue.Trait;

/**
 * The ways in which version 5 breaks a {@link Promise}. As for a {@link KnownLeak}, the search gets no plan, but a venue and
 * a few kinds of move, so that no easier flaw hides this one.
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
    GAIN_LEAVES_BY_AN_ORDER(Promise.DOUBTFUL_GAIN_STAYS, Set.of(), Kind.CROSS, Kind.LIMIT);

    private static final int PLAYS_OF_ONE_START = 20;

    private final Promise promise;
    private final Set<Trait> traits;
    private final List<Kind> kinds;

    KnownFlaw(Promise promise, Set<Trait> traits, Kind... kinds) {
        this.promise = promise;
        this.traits = traits;
        this.kinds = List.of(kinds);
    }

    Venue venue(int rules) {
        boolean needsAFuture = promise == Promise.MEASURED_LOCK || promise == Promise.DOUBTFUL_GAIN_STAYS;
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
                    default -> true;
                };
    }
}
