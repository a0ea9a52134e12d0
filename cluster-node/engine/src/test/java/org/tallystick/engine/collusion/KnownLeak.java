package org.tallystick.engine.collusion;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.engine.collusion.Move.Kind;
import org.tallystick.engine.collusion.Venue.Trait;

/**
 * The leaks of version 3. None has a plan: each gives the search a venue and the kinds of move that it may use besides
 * plain limit orders, so that no easier leak hides it, and says by which loss it is recognised.
 */
enum KnownLeak {
    MARGIN_SPENT_TWICE(Loss.HOUSE_ORDER, 2, Set.of(), Kind.WORST_LIMIT, Kind.AMBUSH, Kind.MARK),
    REPLACE_INTO_A_LOSS(Loss.UNPAID, 1, Set.of(), Kind.WORST_LIMIT, Kind.WORST_REPLACE, Kind.WORST_REPLACE),
    REPLACE_ONTO_FEWER_LOTS(
            Loss.HOUSE_ORDER, 1, Set.of(), Kind.WORST_LIMIT, Kind.WORST_REPLACE, Kind.AMBUSH, Kind.MARK),
    REBATE_EMPTIES_THE_MARGIN(Loss.HOUSE_ORDER, 1, Set.of(Trait.REBATES), Kind.MARK),
    PUSHED_MARK(Loss.GAP, 1, Set.of(), Kind.COMPUTED_MARK),
    BYSTANDER_LIQUIDATED(Loss.BYSTANDER_LIQUIDATED, 1, Set.of(Trait.BYSTANDERS), Kind.QUOTE, Kind.COMPUTED_MARK),
    BYSTANDER_FUNDING(
            Loss.BYSTANDER_FUNDING,
            1,
            Set.of(Trait.BYSTANDERS),
            Kind.QUOTE,
            Kind.MAKER,
            Kind.COMPUTED_MARK,
            Kind.FUNDING),
    AUCTION_REJECTS_MARKS(Loss.GAP, 1, Set.of(Trait.PRICE_BANDS), Kind.STEP, Kind.STEP),
    INDEX_AHEAD_OF_THE_MARK(Loss.GAP, 1, Set.of(), Kind.INDEX_GAP),
    STALE_PRICE(Loss.GAP, 1, Set.of(Trait.PRICE_AGE), Kind.OUTAGE),
    LIQUIDATION_TAKES_OTHER_COVER(Loss.SEIZED, 2, Set.of(), Kind.STEP, Kind.STEP),
    HOUSE_FINDS_NOBODY(Loss.HOUSE_POSITION, 1, Set.of(), Kind.STEP, Kind.STEP),
    HOUSE_OVERSPENDS(Loss.HOUSE_ORDER, 1, Set.of(), Kind.STEP, Kind.STEP, Kind.AMBUSH),
    STOP_HUNTED(Loss.BYSTANDER_STOPPED, 1, Set.of(Trait.STOP_LOSS)),
    DEPOSIT_REPEATED(Loss.BOOKED_TWICE, 1, Set.of(), Kind.WAIT, Kind.REPEAT_DEPOSIT);

    static final int PLAYS_OF_ONE_START = 400;

    private final Loss loss;
    private final int derivatives;
    private final Set<Trait> traits;
    private final List<Kind> kinds;

    KnownLeak(Loss loss, int derivatives, Set<Trait> traits, Kind... more) {
        this.loss = loss;
        this.derivatives = derivatives;
        this.traits = traits;
        kinds = Stream.concat(Stream.of(Kind.CROSS, Kind.LIMIT, Kind.TAKE), Stream.of(more))
                .toList();
    }

    Venue venue(int rules) {
        return new Venue(rules, derivatives, 100, traits, kinds);
    }

    TheftSearch search(int rules, long seed) {
        return new TheftSearch(seed, random -> venue(rules), PLAYS_OF_ONE_START);
    }

    double hint(Play play) {
        return 3 * TheftSearch.scaled(lossIn(play));
    }

    private long lossIn(Play play) {
        return play.oracle().loss(loss);
    }

    /**
     * Seized money moves a loss to another insurance fund or to winners, and need not pay the coalition. Every other
     * leak must.
     */
    boolean showsIn(Play play) {
        return lossIn(play) > 0 && (loss == Loss.SEIZED || play.stolen() > 0 && play.stolen() <= lossIn(play));
    }
}
