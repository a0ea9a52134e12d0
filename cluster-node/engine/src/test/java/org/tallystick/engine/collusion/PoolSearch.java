package org.tallystick.engine.collusion;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.tallystick.codecs.types.Side;

/** Searches for the moves by which Ann and Bob take most. It changes a plan at random, and keeps what is no worse. */
final class PoolSearch {
    private static final int FIRST_MOVES = 16;
    private static final int MOST_MOVES = 20;
    private static final int TRIALS_OF_ONE_START = 500;
    private static final long MAKERS_QUANTITY = 30;
    private static final List<Integer> QUANTITIES = List.of(1, 1, 2, 5, 9, 10, 10, 10, 20);
    private static final List<Integer> DISTANCES = List.of(0, 0, 0, 0, 1, 2, 5, 5, 9, 10, 10, 20, 50, 99);

    private static final List<Integer> WORST_FIRST = List.of(99, 50, 20, 10, 5, 2, 0);

    /** What starts a run. The two cannot give a mark, but they may choose their moment. */
    enum Marks {
        UNCHANGED,
        /** The mark is unchanged, and the funding rate up to 1% either way. */
        FUNDING,
        /** The price moves by up to 4%, which is less than the maintenance margin. */
        STEPS,
        /** The price moves by up to 20%. */
        GAPS,
        /** The fair price stays, and the mark is computed. */
        COMPUTED
    }

    /** The market in which they play, and whether they replace orders there. */
    record Venue(PoolMarket.Settings settings, Marks marks, boolean hasMaker, boolean replaces) {}

    /** The best plan that was found, without the moves that it does not need. */
    record Found(PoolMarket.Result result, List<Move> moves) {}

    /** What a move does. The worst price is the one with the greatest order loss that passes. */
    enum Kind {
        CROSS,
        FUND_AND_OFFER,
        OFFER_AT_WORST,
        REPLACE,
        REPLACE_AT_WORST,
        TAKE,
        CANCEL,
        WITHDRAW,
        TRANSFER,
        RUN
    }

    /** The distance is from the fair price. For a run it says how that price moves. */
    record Move(Kind kind, int account, Side side, int quantity, int distance) {
        @Override
        public String toString() {
            String who = account == PoolMarket.ANN ? "Ann " : "Bob ";
            return switch (kind) {
                case RUN -> String.format("RUN %+d", distance);
                case CANCEL, WITHDRAW, TRANSFER -> who + kind;
                case OFFER_AT_WORST -> who + kind + " " + side + " " + quantity;
                case TAKE, REPLACE_AT_WORST -> who + kind + " " + quantity;
                default ->
                    who
                            + kind
                            + (kind == Kind.REPLACE ? "" : " " + side)
                            + String.format(" %d at %+d", quantity, distance);
            };
        }
    }

    /** A close-out with little backing brings a plan nearer to the pool, also where it costs the two something. */
    private record Trial(List<Move> moves, PoolMarket.Result result, long lacking) {
        long score() {
            return result.taken() + 2 * lacking;
        }
    }

    private final Venue venue;
    private final Random random;

    PoolSearch(Venue venue, long seed) {
        this.venue = venue;
        random = new Random(seed);
    }

    Found search(int trials) {
        Trial best = play(List.of());
        Trial present = best;
        for (int i = 0; i < trials; i++) {
            boolean startsAnew = i % TRIALS_OF_ONE_START == 0 || present.lacking == 0 && present.score() <= 0;
            Trial trial = play(startsAnew ? start() : changed(present.moves));
            present = startsAnew || trial.score() >= present.score() ? trial : present;
            best = trial.result.taken() > best.result.taken() ? trial : best;
        }
        for (int at = best.moves.size() - 1; at >= 0; at--) {
            List<Move> fewer = new ArrayList<>(best.moves);
            fewer.remove(at);
            Trial trial = play(fewer);
            best = trial.result.taken() >= best.result.taken() ? trial : best;
        }
        return new Found(best.result, best.moves);
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private Move move() {
        Kind kind = random.nextInt(5) == 0 ? oneOf(List.of(Kind.RUN, Kind.TAKE)) : oneOf(List.of(Kind.values()));
        return new Move(
                venue.replaces || kind != Kind.REPLACE && kind != Kind.REPLACE_AT_WORST ? kind : Kind.OFFER_AT_WORST,
                random.nextBoolean() ? PoolMarket.ANN : PoolMarket.BOB,
                random.nextBoolean() ? Side.BUY : Side.SELL,
                oneOf(QUANTITIES),
                oneOf(DISTANCES) * (random.nextBoolean() ? 1 : -1));
    }

    /** The two begin with opposite positions. */
    private List<Move> start() {
        Move opening = new Move(Kind.CROSS, PoolMarket.ANN, Side.BUY, 10, 0);
        return Stream.concat(Stream.of(opening), Stream.generate(this::move).limit(FIRST_MOVES))
                .toList();
    }

    private List<Move> changed(List<Move> moves) {
        List<Move> others = new ArrayList<>(moves);
        if (others.size() >= MOST_MOVES || !others.isEmpty() && random.nextBoolean()) {
            others.remove(random.nextInt(others.size()));
        }
        if (random.nextInt(4) > 0) {
            others.add(random.nextInt(others.size() + 1), move());
        }
        return others;
    }

    private Trial play(List<Move> moves) {
        PoolMarket market = new PoolMarket(venue.settings);
        long fair = PoolMarket.FIRST_MARK;
        quote(market, fair);
        for (Move move : moves) {
            int account = move.account;
            long price = Math.max(1, fair + move.distance);
            switch (move.kind) {
                case CROSS -> market.cross(account, move.side, move.quantity, price);
                case OFFER_AT_WORST ->
                    atWorst(move.side, fair, worst -> market.offer(account, move.side, move.quantity, worst));
                case REPLACE_AT_WORST ->
                    atWorst(market.lastSide(account), fair, worst -> market.replace(account, move.quantity, worst));
                case FUND_AND_OFFER -> market.fundAndOffer(account, move.side, move.quantity, price);
                case REPLACE -> market.replace(account, move.quantity, price);
                case TAKE -> market.take(account, move.quantity);
                case CANCEL -> market.cancel(account);
                case WITHDRAW -> market.withdraw(account);
                case TRANSFER -> market.transfer(account);
                default -> {
                    fair = run(market, fair, move.distance);
                }
            }
        }
        return new Trial(moves, market.expire(fair), market.lacking());
    }

    /** Tries prices ever nearer to the fair one, until an order lacks no money. */
    private static void atWorst(Side side, long fair, LongUnaryOperator shortfallAt) {
        for (int distance : WORST_FIRST) {
            if (shortfallAt.applyAsLong(Math.max(1, side == Side.BUY ? fair + distance : fair - distance)) == 0) {
                return;
            }
        }
    }

    private void quote(PoolMarket market, long fair) {
        if (venue.hasMaker) {
            market.quote(fair, MAKERS_QUANTITY);
        }
    }

    /** Answers the fair price afterwards. */
    private long run(PoolMarket market, long fair, int distance) {
        int most = venue.marks == Marks.GAPS ? 20 : venue.marks == Marks.STEPS ? 4 : 0;
        long next = fair + fair * Math.max(-most, Math.min(most, distance)) / 100;
        if (venue.marks == Marks.COMPUTED) {
            market.mark(null);
            quote(market, fair);
            return fair;
        }
        quote(market, next);
        if (venue.marks == Marks.FUNDING) {
            market.fund(1_000L * Math.max(-10, Math.min(10, distance)));
        } else {
            market.mark(next);
        }
        return next;
    }
}
