package org.tallystick.engine.stalls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.VenueAccess;
import org.tallystick.engine.stalls.StallSearch.Play;
import org.tallystick.testing.Seeded;

/** One trader tries to exceed the limits of section 23 of the matching rules. {@code -Dtallystick.stalls.plays=N} sets the plays. */
@Tag("slow")
class StallSearchTest {
    private static final int PLAYS = Integer.getInteger("tallystick.stalls.plays", 120);
    private static final long SEED = Seeded.seed("tallystick.stalls.seed", 1);
    private static final int PATIENCE = 30;

    private static final long MOST_TRADES = 100_000;
    private static final long MOST_EVENTS = 300_000;
    private static final long MOST_BYTES = 80_000_000;

    /** The kinds of move that can leave work to timer events, and those that release such work. */
    private static final List<Move.Kind> DEFERRING = List.of(
            Move.Kind.LIMIT,
            Move.Kind.ICEBERG,
            Move.Kind.PEG,
            Move.Kind.STOP,
            Move.Kind.TRAILING_STOP,
            Move.Kind.LIMIT_IF_TOUCHED,
            Move.Kind.PAIR,
            Move.Kind.BRACKET);

    private static boolean isBeyondTheBound(Play play) {
        return isAStall(play) || play.aftermath().isEndless();
    }

    private static boolean isAStall(Play play) {
        return play.load().mostTrades > MOST_TRADES
                || play.load().mostEvents > MOST_EVENTS
                || play.load().mostBytes > MOST_BYTES
                || play.load().idleVisits > 0;
    }

    @Test
    void shouldFindAStallUnderVersion4() {
        Play found = find(4, 2_000, StallSearchTest::isAStall).orElseThrow();

        assertFalse(isBeyondTheBound(Play.of(MessageLimits.MAX_RULES_VERSION, found.moves())));
    }

    /** With few kinds of move, and guided by the trades of later aggressors, so that easier stalls do not hide this one. */
    @Test
    @Tag("campaign")
    void shouldFindPegsThatMeetAnIcebergUnderVersion4() {
        StallSearch search = new StallSearch(SEED, 4, List.of(Move.Kind.PEG, Move.Kind.ICEBERG, Move.Kind.LIMIT));

        Play found = search.find(
                        2_000, PATIENCE, play -> play.load().mostTrades > 250_000, play -> play.load().mostFollowing)
                .orElseThrow();

        System.out.printf("version 4, play %d: %s%n", search.plays(), found);
        assertTrue(found.moves().stream().anyMatch(move -> move.kind() == Move.Kind.PEG));
        assertFalse(isBeyondTheBound(Play.of(MessageLimits.MAX_RULES_VERSION, found.moves())));
    }

    @Test
    void shouldFindNoStallUnderTheNewestRules() {
        assertEquals(Optional.empty(), find(MessageLimits.MAX_RULES_VERSION, PLAYS, StallSearchTest::isBeyondTheBound));
    }

    @Test
    void shouldFindEndlessWorkUnderVersion5() {
        Play found = findEndlessWork(5, 2_000).orElseThrow();

        assertFalse(isBeyondTheBound(Play.of(MessageLimits.MAX_RULES_VERSION, found.moves())));
    }

    @Test
    void shouldFindNoEndlessWorkUnderTheNewestRules() {
        assertEquals(Optional.empty(), findEndlessWork(MessageLimits.MAX_RULES_VERSION, PLAYS / 5));
    }

    /** The bid, and then the trade price, rise with each order. The followers reach their limit, or use up their turn. */
    @ParameterizedTest
    @CsvSource({
        "PEG, BUY, 200",
        "PEG, BUY, -500",
        "PEG, BUY, -100000",
        "TRAILING_STOP, SELL, 500",
        "TRAILING_STOP, BUY, 100000"
    })
    void shouldNotExamineAllFollowersAfterEachOrder(Move.Kind kind, Side side, int offset) {
        int towardsTheOtherSide = 1 << 2;
        Move risingBids = new Move(Move.Kind.LADDER, Venue.PLAIN, Side.BUY, 2_000, 1, 0, towardsTheOtherSide);
        Move asks = new Move(Move.Kind.LADDER, Venue.PLAIN, Side.SELL, kind == Move.Kind.PEG ? 0 : 2_000, 1, 0, 0);
        Move followers = new Move(kind, Venue.PLAIN, side, 9_000, 1, offset, 0);

        Play play = Play.of(MessageLimits.MAX_RULES_VERSION, List.of(asks, followers, risingBids));

        assertFalse(isBeyondTheBound(play), play::toString);
    }

    @Test
    void shouldChargeMassCancelsForTheLegsAndHoldsThatEndWithAnOrder() {
        Move brackets = new Move(Move.Kind.BRACKET, Venue.SPOT, Side.BUY, 90_000, 1, 0, 0);
        Move cancels = new Move(Move.Kind.MASS_CANCEL_BY_CONDITIONS, Venue.SPOT, Side.BUY, 64, 1, 0, 0);

        Play play = Play.of(MessageLimits.MAX_RULES_VERSION, List.of(brackets, cancels));

        assertTrue(play.load().mostEvents > 10_000, play::toString);
        assertFalse(isBeyondTheBound(play), play::toString);
    }

    /** The lower limits show that each plan reaches its work. Without a budget, or with a payment for each missed time, it would exceed the upper ones. */
    @ParameterizedTest
    @CsvSource({
        "STOPS_AT_BAND, 9000, 9000, 20000",
        "LIQUIDATION, 20000, 50000, 75000",
        "SCHEDULED_FUNDING, 1000, 1000, 3000"
    })
    void shouldLimitTheWorkOfClearing(Move.Kind kind, int count, long leastEvents, long mostEvents) {
        Move work = new Move(kind, Venue.PERPETUAL, Side.SELL, count, 1, 2, 0);
        Move bid = new Move(Move.Kind.LIMIT, Venue.PERPETUAL, Side.BUY, 1, 100_000, 0, 0);

        Play play = Play.of(MessageLimits.MAX_RULES_VERSION, List.of(work, bid));

        assertTrue(play.load().mostEvents >= leastEvents && play.load().mostEvents <= mostEvents, play::toString);
        assertFalse(isBeyondTheBound(play), play::toString);
    }

    /** Every cancel comes between the two parts of the uncross. Half of them find their order filled. */
    @Test
    void shouldFinishALargeUncrossBeforeTheCancelsThatWaitForIt() {
        int bids = 220_000;
        Venue venue = new Venue(MessageLimits.MAX_RULES_VERSION);
        Trader.play(venue, new Move(Move.Kind.LIMIT, Venue.PLAIN, Side.BUY, bids, 1, 0, 0));
        long[] names = IntStream.range(0, bids).mapToLong(venue::earlierId).toArray();
        venue.ask(new Request.ChangePhase(Venue.PLAIN, TradingPhase.OPENING_AUCTION));
        venue.place(1, Venue.PLAIN, Side.SELL, bids / 2, Venue.PRICE);
        long before = venue.load.marketEvents;

        venue.ask(new Request.Uncross(Venue.PLAIN, null));
        for (long name : names) {
            venue.ask(cancelOf(name));
        }
        assertEquals(MOST_TRADES, venue.load.marketEvents - before, "no order has left");
        Aftermath aftermath = new Aftermath();
        aftermath.await(venue);

        assertEquals(bids, venue.load.marketEvents - before, "a trade or a cancel for each bid");
        assertFalse(isBeyondTheBound(new Play(MessageLimits.MAX_RULES_VERSION, List.of(), venue.load, aftermath)));
    }

    private static Request cancelOf(long clOrdId) {
        return new Request.Change(
                ChangeKind.CANCEL,
                VenueAccess.TRADER,
                2,
                Venue.PLAIN,
                clOrdId,
                null,
                null,
                null,
                null,
                null,
                QuantityMeaning.OPEN,
                null,
                "",
                "");
    }

    /** A bracket in the spot market ends with three cancels and the release of its hold. */
    @Test
    void shouldLimitTheOrdersThatATriggerCancels() {
        Move brackets = new Move(Move.Kind.PROTECTED_BRACKETS, Venue.SPOT, Side.BUY, 12_000, 1, 0, 0);
        Move sale = new Move(Move.Kind.LIMIT, Venue.SPOT, Side.SELL, 1, 1, 0, 0);

        Play play = Play.of(MessageLimits.MAX_RULES_VERSION, List.of(brackets, sale));

        assertEquals(4 * 10_000, play.load().mostEvents, 300, play::toString);
    }

    /** They fill all of the exchange's limit but the reserve, of which the last ten get their quota. */
    @Test
    void shouldCancelTheOrdersOfAllMakersInOneTransaction() {
        Venue venue = new Venue(MessageLimits.MAX_RULES_VERSION);
        List<Integer> makers = new ArrayList<>(List.of(VenueAccess.OPERATOR, VenueAccess.TRADER));
        for (int id = VenueAccess.SESSIONS + 1; id <= VenueAccess.LAST_GUEST; id++) {
            venue.addGuest(id);
            makers.add(id);
        }
        makers.forEach(id -> new MakerWork(venue, id, id).restBrackets(Venue.PLAIN, 10_100));

        venue.place(3, Venue.PLAIN, Side.SELL, makers.size(), Venue.PRICE);

        assertEquals(18, venue.load.triggers);
        assertEquals(3 * 72_800, venue.load.mostEvents, 300);
    }

    @Test
    void shouldTriggerAndResetTheMostProtectionsWithinTheBound() {
        Move loop = new Move(Move.Kind.TRIGGER_LOOP, Venue.PLAIN, Side.BUY, 9_975, 1, 0, 0);
        Move group = new Move(Move.Kind.LARGE_GROUP, Venue.PLAIN, Side.BUY, 9_000, 1, 0, 0);

        Play play = Play.of(MessageLimits.MAX_RULES_VERSION, List.of(loop));

        assertEquals(54 * 2 * MessageLimits.MAX_QUOTES, play.load().triggers, "of 54 mass quotes between 10 resets");
        assertTrue(
                play.load().allUnits < MessageLimits.MAX_MMP_PER_ACCOUNT * 10_000,
                "a protection visits each order once");
        assertFalse(isBeyondTheBound(play), play::toString);
        assertFalse(isBeyondTheBound(Play.of(MessageLimits.MAX_RULES_VERSION, List.of(group))));
    }

    /** Guided by the deferred work of a message, so that it keeps plans short. */
    private static Optional<Play> findEndlessWork(int rules, int plays) {
        StallSearch search = new StallSearch(SEED, rules, random -> Move.drawLarge(DEFERRING, random));
        Optional<Play> found = search.find(
                plays,
                PATIENCE / 10,
                play -> play.aftermath().isEndless(),
                play -> 1_000 * play.aftermath().strain());
        System.out.printf("version %d, %,d plays for endless work: %s%n", rules, search.plays(), found);
        return found;
    }

    private static Optional<Play> find(int rules, int plays, Predicate<Play> isFinding) {
        StallSearch search = new StallSearch(SEED, rules, List.of(Move.Kind.values()));
        Optional<Play> found =
                search.find(plays, PATIENCE, isFinding, play -> play.load().mostBytes + 200.0 * play.load().mostEvents);
        Play shown = found.orElseGet(() -> {
            long bytes = search.largest().load().mostBytes;
            return search.largest().shrink(play -> play.load().mostBytes >= bytes * 0.99);
        });
        System.out.printf("version %d, %,d plays: %s%n", rules, search.plays(), shown);
        return found;
    }
}
