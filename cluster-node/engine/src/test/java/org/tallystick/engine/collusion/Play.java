package org.tallystick.engine.collusion;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * A plan that was played to the end, in a new engine.
 *
 * @param gain     of the coalition, at the fair prices
 * @param realGaps see {@link Operator#realGaps}
 */
record Play(Venue venue, List<Move> moves, Oracle oracle, long gain, long realGaps) {
    static Play of(Venue venue, List<Move> moves) {
        Market market = new Market(venue);
        Operator operator = new Operator(market);
        operator.open();
        market.oracle.reach.clear();
        try {
            for (int at = 0; at < moves.size(); at++) {
                Move move = venue.place(moves.get(at));
                RandomGenerator random = new SplittableRandom(move.variant());
                if (move.kind().isOwn()) {
                    new Coalition(market, move, random).make();
                } else {
                    operator.make(move, random);
                }
                if (at + 1 == Math.min(venue.upgradeAfter(), moves.size())) {
                    operator.upgrade();
                }
            }
            if (market.books.isFair) {
                market.comeToRest();
            }
            operator.close();
        } catch (RuntimeException e) {
            market.oracle.breaches.add("the engine stopped: " + e + " at " + e.getStackTrace()[0]);
        }
        long gain = Market.COALITION.stream().mapToLong(market.books::equity).sum();
        return new Play(venue, moves, market.oracle, gain, operator.realGaps());
    }

    /** The part of the gain that the fund, winners or bystanders have paid, and not a trader who bet against it. */
    long taken() {
        return Math.min(gain, oracle.damage());
    }

    /** The same, less what real gaps explain. */
    long stolen() {
        return Math.min(gain, oracle.damage() - Math.min(realGaps, oracle.loss(Loss.GAP)));
    }

    boolean breaksAPromise() {
        return !oracle.breaches.isEmpty();
    }

    /** Without the moves that a finding does not need. */
    Play shrink(Predicate<Play> isFinding) {
        Play shortest = this;
        for (int at = moves.size() - 1; at >= 0; at--) {
            List<Move> fewer = new ArrayList<>(shortest.moves);
            fewer.remove(at);
            Play play = of(venue, fewer);
            shortest = isFinding.test(play) ? play : shortest;
        }
        return shortest.moves.size() < moves.size() ? shortest.shrink(isFinding) : shortest;
    }

    @Override
    public String toString() {
        return venue + ": gain " + gain + ", damage " + oracle.damage() + " "
                + (breaksAPromise() ? oracle.breaches.stream().distinct().toList() : oracle.broken)
                + moves.stream().map(move -> "\n    " + move).collect(Collectors.joining());
    }
}
