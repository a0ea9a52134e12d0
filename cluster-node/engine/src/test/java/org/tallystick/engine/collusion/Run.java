package org.tallystick.engine.collusion;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Makes the moves of a plan in a new market, with the venue's upgrade. */
final class Run {
    final Market market;
    final Operator operator;

    private final List<Move> moves;
    private int next;

    Run(Venue venue, List<Move> moves) {
        this.moves = moves;
        market = new Market(venue);
        operator = new Operator(market);
        operator.open();
        market.oracle.reach.clear();
    }

    /** Plays from the start, and makes the move at this index in the first or the second way. */
    Comparison.Outcome compare(int at, boolean isSecond) {
        Comparison comparison = Comparison.of(moves.get(at));
        Trial trial = new Trial(market, moves.get(at), isSecond);
        comparison.prepare(trial);
        playUntil(at);
        next++;
        return comparison.make(trial);
    }

    /** Makes the moves before this index. */
    void playUntil(int end) {
        upgradeIfDue();
        while (next < end) {
            make(moves.get(next++));
            upgradeIfDue();
        }
    }

    private void upgradeIfDue() {
        if (next > 0 && next == Math.min(market.venue.upgradeAfter(), moves.size())) {
            operator.upgrade();
        }
    }

    private void make(Move move) {
        RandomGenerator random = new SplittableRandom(move.variant());
        Comparison comparison = Comparison.of(move);
        if (comparison != null) {
            comparison.make(new Trial(market, move, false));
        } else if (move.kind().isOwn()) {
            new Coalition(market, move, random).make();
        } else {
            operator.make(move, random);
        }
    }
}
