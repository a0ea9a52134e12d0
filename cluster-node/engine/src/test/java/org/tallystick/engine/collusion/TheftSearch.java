package org.tallystick.engine.collusion;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Starts from random plans, changes them at random, and keeps what brings the coalition no less. */
final class TheftSearch {
    private static final int FIRST_MOVES = 24;
    private static final int MOST_MOVES = 40;

    final Map<String, Long> reach = new TreeMap<>();
    private final Random random;
    private final Function<Random, Venue> venues;
    private final int playsOfOneStart;
    private int plays;

    TheftSearch(long seed, Function<Random, Venue> venues, int playsOfOneStart) {
        random = new Random(seed);
        this.venues = venues;
        this.playsOfOneStart = playsOfOneStart;
    }

    /** A short search climbs less, and so sees more venues. */
    static TheftSearch inAnyVenue(long seed, Function<Random, Venue> venues, int plays) {
        return new TheftSearch(seed, venues, Math.max(8, Math.min(100, plays / 100)));
    }

    /** Where nothing can be gained, plans that make more rules meet, or come nearer to a limit, are better. */
    static double variety(Play play) {
        return play.oracle().reach.size() / 3.0 + 20 * play.oracle().strain();
    }

    /** The events and reasons among these that no play has reached, although the protection allows them. */
    List<String> missed(List<Object> wanted) {
        return wanted.stream()
                .filter(Protection.CHOSEN::allows)
                .map(TheftSearch::nameOf)
                .filter(name -> !reach.containsKey(name))
                .toList();
    }

    int plays() {
        return plays;
    }

    /** Returns the first finding, shrunk. A plan's score grows with its gain and with the hint. */
    Optional<Play> find(int mostPlays, Predicate<Play> isFinding, ToDoubleFunction<Play> hint) {
        Play present = null;
        while (plays < mostPlays) {
            int round = plays++ % playsOfOneStart;
            Venue venue = round == 0 ? venues.apply(random) : present.venue();
            Play play = Play.of(venue, round <= playsOfOneStart / 4 ? randomPlan(venue) : changed(present));
            play.oracle().reach.forEach((what, times) -> reach.merge(nameOf(what), times, Long::sum));
            if (isFinding.test(play)) {
                return Optional.of(play.shrink(isFinding));
            }
            present = round == 0 || score(play, hint) >= score(present, hint) ? play : present;
        }
        return Optional.empty();
    }

    private static String nameOf(Object what) {
        return what instanceof Enum<?> value
                ? value.getDeclaringClass().getSimpleName() + "." + value
                : what.toString();
    }

    /** Gain alone would settle for doing nothing. So the steps towards a theft count too, although they cost money. */
    private static double score(Play play, ToDoubleFunction<Play> hint) {
        Oracle oracle = play.oracle();
        return scaled(play.stolen())
                + 2 * scaled(oracle.budgetSpent())
                + 2 * scaled(oracle.missingMargin())
                + scaled(oracle.uncovered())
                + hint.applyAsDouble(play);
    }

    static double scaled(long amount) {
        return Long.signum(amount) * StrictMath.log1p(Math.abs(amount));
    }

    private List<Move> randomPlan(Venue venue) {
        List<Move> moves = new ArrayList<>();
        List<Opening> openings =
                Stream.of(Opening.values()).filter(each -> each.suits(venue)).toList();
        if (!openings.isEmpty() && random.nextInt(3) > 0) {
            moves.addAll(Move.oneOf(random, openings).draw(venue, random));
        }
        for (int id = 1; id <= venue.derivatives(); id++) {
            Move any = Move.draw(venue, random);
            if (random.nextInt(4) > 0) {
                moves.add(new Move(Move.Kind.CROSS, any.account(), id, any.side(), any.quantity(), 0, any.variant()));
            }
        }
        int most = venue.has(Venue.Trait.THIN_BOOKS) ? FIRST_MOVES / 3 : FIRST_MOVES;
        for (int i = random.nextInt(most * 2 / 3); i < most; i++) {
            moves.add(moves.isEmpty() ? Move.draw(venue, random) : after(moves.get(moves.size() - 1), venue));
        }
        if (venue.kinds().contains(Move.Kind.CROWD)) {
            holdAnAuction(moves);
        } else if (venue.kinds().contains(Move.Kind.MARKET_OR_LIMIT) && random.nextInt(4) > 0) {
            compareAtTheEndOfAnAuction(
                    moves, Move.draw(venue, random).in(1).by(moves.get(0).account()));
        }
        return moves;
    }

    /** Most moves then come during a call or right after its end, while the uncross may be unfinished. */
    private void holdAnAuction(List<Move> moves) {
        int call = random.nextInt(1 + moves.size() / 3);
        Move first = moves.get(call).in(1);
        moves.add(random.nextInt(moves.size() / 2, moves.size() * 4 / 5), first.as(Move.Kind.REOPEN));
        moves.add(call, first.as(Move.Kind.CALL));
    }

    /** The comparison ends the auction, so an earlier one would leave little time to fill the book. Most first moves open a position. */
    private void compareAtTheEndOfAnAuction(List<Move> moves, Move any) {
        moves.removeIf(move -> move.kind() == Move.Kind.MARKET_OR_LIMIT);
        moves.add(random.nextInt(1 + moves.size() / 2), any.as(Move.Kind.CALL));
        moves.add(any.as(Move.Kind.MARKET_OR_LIMIT));
    }

    /** Independent moves would rarely meet, so most continue with the account, instrument and quantity of an earlier one. */
    private Move after(Move earlier, Venue venue) {
        Move any = Move.draw(venue, random);
        return switch (random.nextInt(6)) {
            case 0 -> any;
            case 1 -> any.by(earlier.account());
            case 2 ->
                earlier.as(earlier.kind().isOwn() && earlier.kind() != Move.Kind.TAKE ? Move.Kind.TAKE : any.kind());
            default -> earlier.mixedWith(any, random).as(any.kind()).vary(any.variant());
        };
    }

    private List<Move> changed(Play play) {
        List<Move> moves = new ArrayList<>(play.moves());
        do {
            Move any = Move.draw(play.venue(), random);
            int at = random.nextInt(moves.size());
            int choice = moves.size() >= MOST_MOVES ? 0 : random.nextInt(moves.size() > 1 ? 0 : 2, 7);
            switch (choice) {
                case 0, 1 -> moves.remove(at);
                case 2, 3 -> moves.set(at, moves.get(at).mixedWith(any, random));
                case 4 -> moves.add(at + 1, after(moves.get(at), play.venue()));
                default -> moves.add(random.nextInt(at, moves.size() + 1), after(moves.get(at), play.venue()));
            }
        } while (random.nextInt(3) > 0);
        return moves;
    }
}
