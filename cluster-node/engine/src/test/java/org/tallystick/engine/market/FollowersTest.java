package org.tallystick.engine.market;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;
import org.tallystick.engine.undertest.OneEngine;

/**
 * One participant, or two in alternation, fill many instruments with far more pegs and trailing stops than a turn can move. The
 * engine must examine no more of them than its events account for.
 */
class FollowersTest {
    private static final int INSTRUMENTS = 50;
    private static final int WORK_PER_STEP = 200;
    private static final int OF_AN_INSTRUMENT = 160;
    private static final int ROUNDS = 20;
    private static final long PRICE = 1_000;
    private static final StatedTerms AT_THE_BID = StatedTerms.NONE.with(StatedTerm.PEG_TYPE, PegType.BID.value());

    private final OneEngine engine = new OneEngine(terms(), (buffer, offset, length) -> {});
    private long lastId;
    private long nowNs;

    private static MarketTerms terms() {
        List<MarketTerms.Listing> listings = IntStream.rangeClosed(1, INSTRUMENTS)
                .mapToObj(id -> new MarketTerms.Listing(id, InstrumentKind.SPOT, 1, 1, 1, 1_000))
                .toList();
        return new MarketTerms(
                listings, 4, 0, MessageLimits.MAX_RULES_VERSION, false, 100_000, 1_000, 1_000, WORK_PER_STEP);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldSkipPegsThatWaitForATurn(int owners) {
        fill(owners, (account, id, index) -> place(account, id, Side.BUY, OrdType.PEGGED, null, AT_THE_BID));

        assertVisitsFollowEvents(round -> inAll(id -> limit(2, id, Side.BUY, PRICE + round)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldSkipTheNeighboursOfAPegThatMoves(int owners) {
        fill(owners, (account, id, index) -> {
            Long limit = index % 31 == 0 ? null : Long.valueOf(PRICE - 1);
            place(account, id, Side.BUY, OrdType.PEGGED, limit, AT_THE_BID);
        });

        assertVisitsFollowEvents(round -> inAll(id -> limit(2, id, Side.BUY, PRICE + round)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldSkipTrailingStopsThatWaitForATurn(int owners) {
        StatedTerms trailing = StatedTerms.NONE
                .with(StatedTerm.TRAIL_UNIT, TrailUnit.TICKS.value())
                .with(StatedTerm.TRAIL_OFFSET, 100);
        fill(owners, (account, id, index) -> place(account, id, Side.SELL, OrdType.TRAILING_STOP, null, trailing));

        assertVisitsFollowEvents(round -> inAll(id -> trade(id, PRICE + round)));
    }

    /** In odd-numbered timer events, pegs do not trade where a triggered order is left. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldSkipParkedPegsThatMayNotTrade(int owners) {
        StatedTerms atTheAsk = StatedTerms.NONE.with(StatedTerm.PEG_TYPE, PegType.ASK.value());
        fill(owners, (account, id, index) -> place(account, id, Side.BUY, OrdType.PEGGED, null, atTheAsk));
        inAll(id -> engine.ask(order(3, id, Side.SELL, OrdType.LIMIT, 2 * PRICE, 1_000, StatedTerms.NONE)));
        StatedTerms stop = StatedTerms.NONE.with(StatedTerm.STOP_PRICE, PRICE + 1);

        assertVisitsFollowEvents(round -> inAll(id -> {
            place(2, id, Side.SELL, OrdType.STOP_LIMIT, 3 * PRICE, stop);
            trade(id, PRICE + 1);
        }));
    }

    @FunctionalInterface
    private interface Follower {
        void place(int account, int instrumentId, int index);
    }

    private void fill(int owners, Follower follower) {
        inAll(id -> {
            engine.ask(new Request.ChangePhase(id, TradingPhase.CONTINUOUS));
            trade(id, PRICE);
            limit(2, id, Side.BUY, PRICE);
            IntStream.range(0, OF_AN_INSTRUMENT).forEach(index -> follower.place(2 - index % owners, id, index));
            Instrument instrument = engine.instrument(id);
            assertEquals(OF_AN_INSTRUMENT, instrument.peggedOrders() + instrument.trailingStops());
        });
    }

    private void assertVisitsFollowEvents(IntConsumer commands) {
        long visitsBefore = visits();
        long eventsBefore = engine.eventSeq();
        for (int round = 1; round <= ROUNDS; round++) {
            commands.accept(round);
            nowNs += TimeUnit.MILLISECONDS.toNanos(100);
            engine.ask(new Request.Wait(nowNs));
            engine.ask(new Request.Timer());
        }
        long visits = visits() - visitsBefore;
        long events = engine.eventSeq() - eventsBefore;
        String counts = visits + " visits, " + events + " events";
        assertTrue(visits >= ROUNDS * WORK_PER_STEP / 2, counts);
        assertTrue(visits <= ScanCounts.VISITS_OF_AN_EVENT * events, counts);
    }

    private long visits() {
        return IntStream.rangeClosed(1, INSTRUMENTS)
                .mapToLong(id -> ScanCounts.visits(engine.instrument(id)))
                .sum();
    }

    private static void inAll(IntConsumer action) {
        IntStream.rangeClosed(1, INSTRUMENTS).forEach(action);
    }

    private void trade(int instrumentId, long price) {
        limit(3, instrumentId, Side.SELL, price);
        limit(4, instrumentId, Side.BUY, price);
    }

    private void limit(int account, int instrumentId, Side side, long price) {
        place(account, instrumentId, side, OrdType.LIMIT, price, StatedTerms.NONE);
    }

    private void place(int account, int instrumentId, Side side, OrdType type, Long price, StatedTerms terms) {
        engine.ask(order(account, instrumentId, side, type, price, 1, terms));
    }

    private Request order(
            int account, int instrumentId, Side side, OrdType type, Long price, long quantity, StatedTerms terms) {
        lastId++;
        int session = VenueAccess.sessionOf(account);
        return new Request.New(
                session, account, instrumentId, lastId, side, type, TimeInForce.GTC, price, quantity, 0, terms);
    }
}
