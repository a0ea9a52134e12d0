package org.tallystick.engine.collusion;

import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.tallystick.engine.collusion.Move.Kind;

/**
 * The promises that compare two runs of a plan. The runs are equal up to one move, which the second run makes in another way.
 * See {@link Trial} for the two ways.
 */
enum Comparison {
    MARKET_OR_LIMIT(Promise.MARKET_ORDER_GETS_NO_LESS, Kind.MARKET_OR_LIMIT, Trial::sendMarketOrLimitOrder),
    THIS_OR_THAT_PHASE(Promise.LOCK_IGNORES_THE_PHASE, Kind.THIS_OR_THAT_PHASE, Trial::withdrawInAPhase),
    NO_LOT_OR_ONE(Promise.LOCK_IGNORES_ONE_LOT, Kind.NO_LOT_OR_ONE, Trial::withdrawBesideALot),
    WHOLE_OR_SLICES(Promise.FEE_IGNORES_SPLITS, Kind.WHOLE_OR_SLICES, Trial::takeAnOrder),
    SMALL_OR_LARGE_LOT(Promise.HOLD_IGNORES_SPLITS, Kind.SMALL_OR_LARGE_LOT, Trial::bidInLots),
    GUARD_OR_NONE(Promise.FUNDING_IGNORES_SPLITS, Kind.GUARD_OR_NONE, Trial::payFunding);

    private final Promise promise;
    private final Kind kind;
    private final Function<Trial, Outcome> way;

    /**
     * What one run has measured.
     *
     * @param premise   what must be equal in both runs for the promise to apply; null if the move could not be made
     * @param tolerance by how much each figure may differ between the runs
     */
    record Outcome(Object premise, long tolerance, long... figures) {
        static final Outcome NONE = new Outcome(null, 0);
    }

    Comparison(Promise promise, Kind kind, Function<Trial, Outcome> way) {
        this.promise = promise;
        this.kind = kind;
        this.way = way;
    }

    /** Null for a move that compares nothing. */
    static Comparison of(Move move) {
        return Arrays.stream(values())
                .filter(each -> each.kind == move.kind())
                .findFirst()
                .orElse(null);
    }

    /** Comes before the first move of both runs. */
    void prepare(Trial trial) {
        if (this == NO_LOT_OR_ONE) {
            trial.tradeOneLot();
        }
    }

    Outcome make(Trial trial) {
        return way.apply(trial);
    }

    void judge(Outcome first, Outcome second, Oracle oracle) {
        if (first.premise != null && first.premise.equals(second.premise)) {
            oracle.count(this, Arrays.stream(second.figures).anyMatch(each -> each != 0) ? 1 : 0);
            oracle.expect(
                    promise,
                    agree(first, second),
                    this + ": " + Arrays.toString(first.figures) + " against " + Arrays.toString(second.figures));
        }
    }

    /** A market order may get more: a greater quantity, or the same at a better price. */
    private boolean agree(Outcome first, Outcome second) {
        return this == MARKET_OR_LIMIT
                ? Arrays.compare(first.figures, second.figures) >= 0
                : IntStream.range(0, first.figures.length)
                        .allMatch(at -> Math.abs(first.figures[at] - second.figures[at]) <= first.tolerance);
    }
}
