package org.tallystick.flow.feed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.FrameReader;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.BookChange;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.FrameSink;
import org.tallystick.flow.run.EngineSession;
import org.tallystick.testing.Seeded;

final class MarketFeedTest {
    private record Shown(Side side, long price, long quantity, long idOrCount) {}

    /** One book as a subscriber builds it twice, from levels and from orders. */
    private static final class Follower implements MarketListener {
        private static final Comparator<Shown> FROM_BEST = Comparator.comparing(Shown::side)
                .thenComparingLong(each -> each.side == Side.BUY ? -each.price : each.price);

        private final TreeMap<Shown, Shown> levels = new TreeMap<>(FROM_BEST);
        private final Map<Long, Shown> orders = new LinkedHashMap<>();
        private final Set<TradingPhase> phases = new HashSet<>();
        private long trades;
        private long indicatives;

        @Override
        public void onLevel(ReplicaBook book, Side side, long price, long quantity, int count) {
            Shown level = new Shown(side, price, quantity, count);
            if (quantity == 0) {
                assertNotNull(levels.remove(level));
            } else {
                assertNotEquals(level, levels.put(level, level));
            }
        }

        @Override
        public void onOrder(ReplicaBook book, BookChange change, long id, Side side, long price, long quantity) {
            Shown before = change == BookChange.REMOVED
                    ? orders.remove(id)
                    : orders.put(id, new Shown(side, price, quantity, id));
            assertEquals(change == BookChange.ADDED, before == null);
            assertTrue(before == null || before.quantity > quantity && before.price == price);
        }

        @Override
        public void onTrade(ReplicaBook book, long tradeId, long price, long quantity, AggressorSide aggressor) {
            trades++;
        }

        @Override
        public void onPhase(ReplicaBook book, TradingPhase previous) {
            phases.add(book.phase());
        }

        @Override
        public void onIndicative(ReplicaBook book) {
            indicatives += book.indicativeVolume() > 0 ? 1 : 0;
        }

        @Override
        public void onBook(ReplicaBook book) {
            List<Shown> realLevels = new ArrayList<>();
            List<Shown> realOrders = new ArrayList<>();
            for (Iterable<ReplicaLevel> side : List.of(book.bidsFromBest(), book.asksFromBest())) {
                for (ReplicaLevel level : side) {
                    realLevels.add(new Shown(level.first().side(), level.price(), level.quantity(), level.count()));
                    for (ReplicaOrder order = level.first(); order != null; order = order.next()) {
                        realOrders.add(new Shown(order.side(), order.price(), order.displayedQty(), order.orderId()));
                    }
                }
            }
            assertEquals(realLevels, List.copyOf(levels.values()));
            assertEquals(realOrders, orders.values().stream().sorted(FROM_BEST).toList());
        }
    }

    private final MarketFeed feed = new MarketFeed();
    private FrameSink frames = new FrameReader(feed.input())::onFrame;
    private long lastId;

    private EngineSession openMarket() {
        EngineSession session = new EngineSession((buffer, at, length) -> frames.onFrame(buffer, at, length));
        session.open(GenesisParameters.of(1, ClockMode.LOG, "FIRM"));
        session.defineAccount(1, 1, "one");
        session.defineAccount(2, 1, "two");
        session.defineInstrument(1, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, Long.MAX_VALUE);
        session.tradingPhase(1, TradingPhase.CONTINUOUS);
        return session;
    }

    private OrderBuilder order(EngineSession session, int account) {
        return session.order(1).account(account).id(++lastId).selfTrade(SelfTradePrevention.NONE);
    }

    @Test
    void shouldLetASubscriberRebuildItsBookOverRestarts() {
        for (long seed : Seeded.seeds(Integer.getInteger("tallystick.seeds", 2))) {
            TwoFirms firms = new TwoFirms(3000, seed);
            Follower follower = new Follower();
            MarketFeed resumed = new MarketFeed();
            for (int part = 1; part <= 20; part++) {
                resumed = MarketFeed.restore(resumed.save()).subscribe(follower, "FIR");
                firms.play(resumed, firms.frames.size() * part / 20);
            }

            follower.onBook(resumed.book("FIR"));
            assertEquals(firms.engine.marketHash(), resumed.market().marketHash(), "seed " + seed);
            assertArrayEquals(firms.play(new MarketFeed()).save(), resumed.save(), "seed " + seed);
            assertEquals(resumed.book("FIR").trades(), follower.trades);
            assertTrue(follower.indicatives > 0 && follower.phases.size() >= 4);
            assertEquals(Long.MIN_VALUE, resumed.book("FIR").indicativePrice());
            assertEquals(
                    0,
                    resumed.positions().all().stream()
                            .map(AccountPosition::profit)
                            .reduce(BigDecimal::add)
                            .orElseThrow()
                            .signum());
        }
    }

    @Test
    void shouldShowNoReserveNoStopAndNoDarkOrder() {
        EngineSession session = openMarket();
        List<String> told = new ArrayList<>();
        feed.subscribe(new MarketListener() {
            @Override
            public void onLevel(ReplicaBook book, Side side, long price, long quantity, int orders) {
                told.add(side + " " + quantity + " at " + price);
            }

            @Override
            public void onBook(ReplicaBook book) {
                told.add("book");
            }
        });
        order(session, 1).sell(1000).limit(100).display(10).send();
        session.change(1).account(1).id(1).reduce(500);
        order(session, 2).buy(5).stop(120).limit(90).send();
        order(session, 2).buy(5).whenAtOrBelow(80).send();
        order(session, 2).buy(5).limit(99).immediateOrCancel().send();
        order(session, 2).buy(33).limit(101).send();

        assertEquals(List.of("SELL 10 at 100", "book", "SELL 7 at 100", "book"), told);
        assertEquals(2, feed.book("ABC").waitingOrders().size());
        assertNull(feed.book("ABC").bestBid());
    }

    @Test
    void shouldShowNothingOfATransactionBeforeItsLastFrame() {
        EngineSession session = openMarket();
        for (int i = 0; i < 200; i++) {
            order(session, 1).sell(1).limit(100 + i).send();
        }
        List<Long> trades = new ArrayList<>();
        FrameSink reader = frames;
        frames = (buffer, at, length) -> {
            reader.onFrame(buffer, at, length);
            trades.add(MarketFeed.restore(feed.save()).book("ABC").trades());
        };
        order(session, 2).buy(200).market().send();

        assertEquals(List.of(0L, 200L), trades.stream().distinct().toList());
    }

    @Test
    void shouldAllocateNothingInTheSteadyState() {
        EngineSession session = openMarket();
        long[] reports = {0};
        feed.subscribe(new MarketListener() {}, "ABC");
        feed.dropCopy().subscribe("FIRM", (participantId, report) -> reports[0]++);
        com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 20 && least > 0; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < 1000; i++) {
                int seller = i % 3 == 0 ? 1 : 2;
                order(session, seller).sell(7).limit(1000 + lastId).display(3).send();
                order(session, 3 - seller).buy(8).market().send();
            }
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertEquals(0, least);
        assertTrue(reports[0] > 10_000);
    }

    @Test
    void shouldRefuseADamagedStateAnotherStreamAndAGap(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("feed");
        new TwoFirms(200, 1).play(MarketFeed.resume(file), 100).save(file);
        assertThrows(EventStreamException.class, () -> new TwoFirms(200, 2).play(MarketFeed.resume(file)));
        assertThrows(EventStreamException.class, () -> feed.input().onEvent(2, 1, 1, new UnsafeBuffer(), 0, 0));

        byte[] bytes = Files.readAllBytes(file);
        for (int length : new int[] {0, 8, bytes.length - 1}) {
            Files.write(file, Arrays.copyOf(bytes, length));
            assertTrue(assertThrows(IOException.class, () -> MarketFeed.resume(file))
                    .getMessage()
                    .startsWith(file + ": "));
        }
    }
}
