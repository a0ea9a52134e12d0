package org.tallystick.engine.collusion;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A plan that was played to the end, in a new engine.
 *
 * @param gain     of the coalition, at the fair prices
 * @param realGaps see {@link Operator#realGaps}
 */
record Play(Venue venue, List<Move> moves, Oracle oracle, long gain, long realGaps) {
    /** The last move that is a {@link Comparison} is also made in a second run. */
    static Play of(Venue venue, List<Move> moves) {
        List<Move> placed = moves.stream().map(venue::place).toList();
        int compared = placed.size() - 1;
        while (compared >= 0 && Comparison.of(placed.get(compared)) == null) {
            compared--;
        }
        Run run = new Run(venue, placed);
        Market market = run.market;
        try {
            if (compared >= 0) {
                Run second = new Run(venue, placed);
                Comparison.Outcome other = second.compare(compared, true);
                Comparison.of(placed.get(compared)).judge(run.compare(compared, false), other, market.oracle);
                market.oracle.breaches.addAll(second.market.oracle.breaches);
            }
            run.playUntil(placed.size());
            if (market.books.isFair) {
                market.comeToRest();
            }
            run.operator.close();
        } catch (RuntimeException e) {
            market.oracle.breaches.add("the engine stopped: " + e + " at " + e.getStackTrace()[0]);
        }
        long gain = Market.COALITION.stream().mapToLong(market.books::equity).sum();
        return new Play(venue, moves, market.oracle, gain, run.operator.realGaps());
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
