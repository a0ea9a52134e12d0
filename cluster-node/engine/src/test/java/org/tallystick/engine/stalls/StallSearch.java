package org.tallystick.engine.stalls;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Starts from random plans, changes them at random, and keeps what makes the largest entry of the log no smaller. */
final class StallSearch {
    private static final int FIRST_MOVES = 6;
    private static final int MOST_MOVES = 12;

    private static final int MOST_EFFORT = 600_000;

    private final Random random;
    private final int rules;
    private final List<Move.Kind> kinds;
    private int plays;
    private Play largest;

    /** A plan, and what it has caused in a new exchange. */
    record Play(int rules, List<Move> moves, Load load) {
        static Play of(int rules, List<Move> moves) {
            Venue venue = new Venue(rules);
            try {
                moves.forEach(move -> Trader.play(venue, move));
                venue.timer();
                venue.timer();
            } catch (Load.EnoughException e) {
                return new Play(rules, moves, venue.load);
            }
            return new Play(rules, moves, venue.load);
        }

        /** Drops moves and repetitions as long as it stays a finding. */
        Play shrink(Predicate<Play> isFinding) {
            Play least = this;
            for (int at = moves.size() - 1; at >= 0; at--) {
                List<Move> fewer = new ArrayList<>(least.moves);
                Move dropped = fewer.remove(at);
                Play without = of(rules, List.copyOf(fewer));
                fewer.add(at, dropped.times(1));
                Play once = isFinding.test(without) ? without : of(rules, fewer);
                least = isFinding.test(once) ? once : least;
            }
            return least;
        }

        @Override
        public String toString() {
            return load + moves.stream().map(move -> "\n  " + move).collect(Collectors.joining());
        }
    }

    StallSearch(long seed, int rules, List<Move.Kind> kinds) {
        random = new Random(seed);
        this.rules = rules;
        this.kinds = kinds;
    }

    int plays() {
        return plays;
    }

    /** The play with the most bytes in an entry. */
    Play largest() {
        return largest;
    }

    /** Returns the first finding, shrunk. A start is given up once so many plays in a row have not improved it. */
    Optional<Play> find(int mostPlays, int patience, Predicate<Play> isFinding, ToDoubleFunction<Load> size) {
        Play present = null;
        int idle = patience;
        while (plays < mostPlays) {
            plays++;
            boolean isStart = idle >= patience;
            Play play = Play.of(rules, isStart ? randomPlan() : changed(present.moves()));
            largest = largest == null || play.load().mostBytes > largest.load().mostBytes ? play : largest;
            if (isFinding.test(play)) {
                return Optional.of(play.shrink(isFinding));
            }
            double gain = isStart ? 1 : score(play, size) - score(present, size);
            present = gain >= 0 ? play : present;
            // A play that costs much uses up as much patience as many cheap ones.
            idle = gain > 0.05 ? 0 : idle + 1 + (int) ((play.load().allEvents + effort(play.moves())) / 20_000);
        }
        return Optional.empty();
    }

    /** Of two equal entries it prefers the cheaper plan, or counts would drift up to the limits. */
    private static double score(Play play, ToDoubleFunction<Load> size) {
        return StrictMath.log1p(size.applyAsDouble(play.load()))
                - 0.002 * StrictMath.log1p(effort(play.moves()) / 100.0);
    }

    /** About what a plan takes to play, in plain commands. */
    private static long effort(List<Move> moves) {
        return moves.stream().mapToLong(Trader::commandsOf).sum();
    }

    /** Moves in different instruments would rarely meet. */
    private List<Move> randomPlan() {
        List<Move> moves = new ArrayList<>();
        for (int i = random.nextInt(FIRST_MOVES / 2); i < FIRST_MOVES; i++) {
            moves.add(draw(moves));
        }
        return moves;
    }

    private Move draw(List<Move> plan) {
        Move any = Move.draw(kinds, random);
        return plan.isEmpty() || random.nextInt(8) == 0
                ? any
                : any.in(plan.get(0).instrument());
    }

    private List<Move> changed(List<Move> plan) {
        List<Move> moves = new ArrayList<>(plan);
        do {
            int at = random.nextInt(moves.size());
            switch (moves.size() >= MOST_MOVES ? 0 : random.nextInt(moves.size() > 1 ? 0 : 1, 10)) {
                case 0 -> moves.remove(at);
                case 1, 2 -> moves.add(random.nextInt(moves.size() + 1), draw(moves));
                case 3 -> {
                    int instrument = 1 + random.nextInt(Venue.INSTRUMENTS);
                    moves.replaceAll(move -> move.in(instrument));
                }
                // Two orders trade no more than the smaller of them, so raising one quantity gains nothing.
                case 4 -> moves.replaceAll(Move::larger);
                default -> moves.set(at, moves.get(at).changed(draw(moves), random));
            }
        } while (random.nextBoolean());
        return effort(moves) > MOST_EFFORT ? changed(plan) : moves;
    }
}
