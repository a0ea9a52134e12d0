package org.tallystick.engine.stalls;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Starts from random plans, changes them at random, and keeps those that cause no less work. */
final class StallSearch {
    private static final int FIRST_MOVES = 6;
    private static final int MOST_MOVES = 12;

    private static final int MOST_EFFORT = 600_000;

    /** While the search has spent more than its allowance of commands and events, new starts keep to such small plans. */
    private static final int SMALL_EFFORT = 500;

    private static final long FIRST_ALLOWANCE = 3_000_000;
    private static final long ALLOWANCE_OF_A_PLAY = 3_000;

    private final Random random;
    private final int rules;
    private final Function<Random, Move> anyMove;
    private int plays;
    private long allowance = FIRST_ALLOWANCE;
    private int mostEffort;
    private Play largest;

    /** A plan, and what it has caused in a new exchange. */
    record Play(int rules, List<Move> moves, Load load, Aftermath aftermath) {
        static Play of(int rules, List<Move> moves) {
            Venue venue = new Venue(rules);
            Aftermath aftermath = new Aftermath();
            try {
                moves.forEach(move -> Trader.play(venue, move));
                venue.timer();
                venue.timer();
                aftermath.await(venue);
            } catch (Load.EnoughException e) {
                return new Play(rules, moves, venue.load, aftermath);
            }
            return new Play(rules, moves, venue.load, aftermath);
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
            return load + "; " + aftermath
                    + moves.stream().map(move -> "\n  " + move).collect(Collectors.joining());
        }
    }

    StallSearch(long seed, int rules, List<Move.Kind> kinds) {
        this(seed, rules, random -> Move.draw(kinds, random));
    }

    StallSearch(long seed, int rules, Function<Random, Move> anyMove) {
        random = new Random(seed);
        this.rules = rules;
        this.anyMove = anyMove;
    }

    int plays() {
        return plays;
    }

    /** The play with the most bytes in an entry. */
    Play largest() {
        return largest;
    }

    /** Returns the first finding, shrunk. A start is given up once so many plays in a row have not improved it. */
    Optional<Play> find(int mostPlays, int patience, Predicate<Play> isFinding, ToDoubleFunction<Play> size) {
        Play present = null;
        int idle = patience;
        while (plays < mostPlays) {
            plays++;
            boolean isStart = idle >= patience;
            if (isStart) {
                mostEffort = allowance > 0 ? MOST_EFFORT : SMALL_EFFORT;
            }
            Play play = Play.of(rules, isStart ? randomPlan() : changed(present.moves()));
            long cost = play.load().allEvents + effort(play.moves());
            allowance += ALLOWANCE_OF_A_PLAY - cost;
            largest = largest == null || play.load().mostBytes > largest.load().mostBytes ? play : largest;
            if (isFinding.test(play)) {
                return Optional.of(play.shrink(isFinding));
            }
            double gain = isStart ? 1 : score(play, size) - score(present, size);
            present = gain >= 0 ? play : present;
            // A play that costs much uses up as much patience as many cheap ones.
            idle = gain > 0.05 ? 0 : idle + 1 + (int) (cost / 20_000);
        }
        return Optional.empty();
    }

    /** Of two equal entries it prefers the cheaper plan, or counts would drift up to the limits. */
    private static double score(Play play, ToDoubleFunction<Play> size) {
        return StrictMath.log1p(size.applyAsDouble(play)) - 0.002 * StrictMath.log1p(effort(play.moves()) / 100.0);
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
        Move any = anyMove.apply(random);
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
        return effort(moves) > mostEffort ? changed(plan) : moves;
    }
}
