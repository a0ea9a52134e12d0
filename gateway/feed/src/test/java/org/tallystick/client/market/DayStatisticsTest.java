package org.tallystick.client.market;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.tallystick.client.FrameReader;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.EngineSession;
import org.tallystick.testing.Seeded;

/** The day's statistics of a publisher that restarts, and of readers that join late, against a list of all trades. */
class DayStatisticsTest {
    private static final long ABSENT = Long.MIN_VALUE;

    private ReaderState state = new ReaderState();
    private FrameReader frames = new FrameReader(state.feed().input());

    @SuppressWarnings("PMD.LambdaCanBeMethodReference") // The reader is replaced.
    private final EngineSession session =
            new EngineSession((buffer, offset, length) -> frames.onFrame(buffer, offset, length));

    @Test
    void shouldSurviveRestartsBustsAndMidnight() {
        Random random = new Random(Seeded.seed(1));
        session.open(GenesisParameters.of(7, ClockMode.FLOW, "OPERATOR"));
        session.transactTimeNs(0);
        session.defineAccount(1, 1, "buyer");
        session.defineAccount(2, 1, "seller");
        session.defineInstrument(1, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1000);
        session.tradingPhase(1, TradingPhase.CONTINUOUS);
        long previousClose = ABSENT;
        for (int day = 1; day <= 3; day++) {
            long timeNs = TimeUnit.DAYS.toNanos(day);
            session.transactTimeNs(timeNs);
            List<LastTrade> trades = new ArrayList<>();
            check(trades, previousClose, timeNs);
            for (int i = 1; i <= 600; i++) {
                int price = 1 + random.nextInt(500);
                session.order(1).account(1).buy(i).limit(price).send();
                session.order(1).account(2).sell(i).limit(price).send();
                trades.add(state.feed().book("ABC").recent.lastBefore(Long.MAX_VALUE));
                if (i % 100 == 0) {
                    bust(trades, trades.get(0));
                    bust(trades, Collections.max(trades, Comparator.comparingLong(LastTrade::price)));
                    bust(trades, Collections.min(trades, Comparator.comparingLong(LastTrade::price)));
                    check(trades, previousClose, timeNs);
                }
            }
            previousClose = trades.get(trades.size() - 1).price();
            assertNull(MarketFeed.restore(state.feed().save())
                    .book("ABC")
                    .dayStatistics(timeNs)
                    .quantity());
        }
    }

    private void bust(List<LastTrade> trades, LastTrade trade) {
        session.command(
                OperatorCommand.of("TradeBustRequest").set("instrumentId", 1).set("tradeId", trade.tradeId()));
        trades.remove(trade);
    }

    private void check(List<LastTrade> trades, long previousClose, long timeNs) {
        state = ReaderState.restore(state.save());
        frames = new FrameReader(state.feed().input()).continueAt(frames.nextSeq(), frames.runningHash());
        MarketFeed late = new MarketFeed();
        PublicItems all = state.packets.snapshot(state.kept());
        assertTrue(new ViewUpdates(late.state())
                .applySnapshot(state.packetSeq(), timeNs, all.between(0, all.length()), all.length()));
        assertEquals(
                new DayStatistics(
                        trades.isEmpty() ? ABSENT : trades.get(0).price(),
                        trades.stream().mapToLong(LastTrade::price).max().orElse(ABSENT),
                        trades.stream().mapToLong(LastTrade::price).min().orElse(ABSENT),
                        ABSENT,
                        previousClose,
                        BigInteger.valueOf(
                                trades.stream().mapToLong(LastTrade::quantity).sum()),
                        BigInteger.valueOf(trades.stream()
                                .mapToLong(each -> each.price() * each.quantity())
                                .sum())),
                late.book("ABC").dayStatistics(timeNs));
    }
}
