package org.tallystick.flow.paper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.MmpLimits;
import org.tallystick.client.trading.MmpStatus;
import org.tallystick.client.trading.MmpTrigger;
import org.tallystick.client.trading.PriceAlert;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.testing.Golden;

@Timeout(120)
final class BacktestTest {
    private static final Path CASES = Path.of("src/test/resources/backtest");
    private static final long MS = 1_000_000;

    @TempDir
    private Path folder;

    private static BacktestConfig latency(long feedMs, long entryMs, long responseMs) {
        return BacktestConfig.DEFAULT.latency(
                Latency.of(Duration.ofMillis(feedMs), Duration.ofMillis(entryMs), Duration.ofMillis(responseMs)));
    }

    private static PaperFlow flow(String name) throws IOException {
        return PaperFlow.of(CASES.resolve(name + ".flow.csv"), CASES.resolve("instruments.csv"));
    }

    /** Bids 5 at two ticks below the best offer, and writes down what it learns. */
    private static final class Bidder implements TraderListener, MarketListener {
        final StringBuilder story = new StringBuilder();
        final Backtest test;
        final Trader me;
        long id;
        long price;
        long ahead;

        Bidder(Backtest test) throws IOException {
            this.test = test;
            me = test.trader("ME", this);
            me.watch(this, "ABC");
        }

        void note(String text) {
            story.append(String.format("%4d ms  %s\n", test.timeNs() / MS, text));
        }

        @Override
        public void onBook(ReplicaBook book) {
            if (book.bestAsk() != null && book.bestAsk().price() - 2 != price) {
                price = book.bestAsk().price() - 2;
                note("sees an offer at " + book.bestAsk().price() + (me.cancel(id) ? ", cancels" : "") + ", bids "
                        + price);
                id = me.order("ABC").buy(5).limit(price).send();
                ahead = Dialog.ABSENT;
            } else if (me.queueAhead(id) != Dialog.ABSENT && me.queueAhead(id) != ahead) {
                ahead = me.queueAhead(id);
                note("its bid at " + price + " has " + ahead + " ahead");
            }
        }

        @Override
        public void onFill(Dialog order, long fillPrice, long quantity) {
            note("bought " + quantity + " at " + fillPrice);
        }

        @Override
        public void onEnded(Dialog order) {
            note("its bid at " + order.price() + " is " + order.ending());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"late-cancel", "lost-place"})
    void shouldTellTheGoldenStory(String name) throws IOException {
        StringBuilder all = new StringBuilder();
        for (long[] ms : new long[][] {{0, 0, 0}, {2, 3, 1}, {2, 4, 1}}) {
            try (Backtest test = Backtest.launch(flow(name), latency(ms[0], ms[1], ms[2]))) {
                Bidder bidder = new Bidder(test);
                assertFalse(test.step(Long.MAX_VALUE));
                all.append(String.format("## feed %d ms, entry %d ms, response %d ms\n", ms[0], ms[1], ms[2]))
                        .append(bidder.story);
            }
        }
        Golden.check(CASES.resolve(name + ".txt"), all.toString());
    }

    @Test
    void shouldRejectARequoteThatWasInFlightAtATrigger() throws IOException {
        List<String> story = new ArrayList<>();
        try (Backtest test = Backtest.launch(flow("sweep"), latency(1, 5, 2))) {
            Trader me = test.trader("ME", new TraderListener() {
                @Override
                public void onMmpTriggered(MmpTrigger trigger) {
                    story.add(test.timeNs() / MS + " ms " + trigger.group() + " sold " + trigger.sold());
                }

                @Override
                public void onEnded(Dialog order) {
                    Object reason = order.rejectReason() == RejectReason.MMP_FROZEN
                            ? order.rejectReason()
                            : order.cancelReason();
                    story.add(test.timeNs() / MS + " ms " + order.price() + " " + reason);
                }
            });
            me.mmp()
                    .setGroup("TECH", MmpLimits.within(Duration.ofSeconds(1)).quantityLimit("10"))
                    .join();
            me.mmp().group("TECH", "ABC", "XYZ").join();
            assertEquals(14 * MS, test.timeNs());
            me.quote("ABC").ask(30, 101).send();
            me.order("XYZ").sell(30).limit(51).mmp().send();
            test.playBefore(100 * MS);

            me.quote("ABC").ask(30, 105).send();
            test.playBefore(200 * MS);

            assertEquals(
                    List.of(
                            "104 ms TECH sold 12",
                            "104 ms 101 MMP_TRIGGERED",
                            "104 ms 51 MMP_TRIGGERED",
                            "107 ms 105 MMP_FROZEN"),
                    story);
            assertEquals(1, test.account("ME").filledOrders());
            MmpStatus status = me.mmp().list().join().get(0);
            assertTrue(status.isFrozen());
            assertEquals(List.of("ABC", "XYZ"), status.members());

            me.mmp().reset();
            assertEquals(
                    1,
                    me.quotes()
                            .on("GONE")
                            .ask(30, 1)
                            .on("ABC")
                            .ask(30, 106)
                            .send()
                            .size());
            test.playBefore(300 * MS);
            assertEquals(106, test.feed().book("ABC").bestAsk().price());
        }
    }

    @Test
    void shouldTriggerAlertsOnlyByATradeThatStands() throws IOException {
        try (Backtest test = Backtest.launch(flow("split"), BacktestConfig.DEFAULT)) {
            Trader me = test.trader("ME", new TraderListener() {});
            test.playBefore(MS);
            me.place(me.alert("ABC").when(150)).join();
            me.place(me.alert("ABC").when(210)).join();
            me.place(me.alert("ABC").whenAtOrAbove(200)).join();
            test.playBefore(2 * MS);
            assertEquals(3, me.alerts().size());

            test.step(Long.MAX_VALUE);

            assertEquals(
                    List.of(150L), me.alerts().stream().map(PriceAlert::price).toList());
        }
    }

    /** The rings of a flow's exchange hold about 27,000 reports. */
    @Test
    void shouldReportEveryFillOfASweepThatExceedsTheRing() throws IOException {
        int orders = 30_000;
        StringBuilder rows = new StringBuilder("time_ns,action,symbol,cl_ord_id,side,type,price,qty,tif\n");
        rows.append("0,PHASE,ABC,,,CONTINUOUS,,,\n");
        for (int id = 1; id <= orders; id++) {
            rows.append("0,NEW,ABC,").append(id).append(",S,LIMIT,100,1,DAY\n");
        }
        rows.append("200000000,NEW,ABC,99999,S,LIMIT,200,1,DAY\n");
        Path file = Files.writeString(folder.resolve("sweep.flow.csv"), rows);
        try (Backtest test = Backtest.launch(PaperFlow.of(file, CASES.resolve("instruments.csv")), latency(1, 2, 3))) {
            AtomicInteger fills = new AtomicInteger();
            Trader me = test.trader("ME", new TraderListener() {
                @Override
                public void onFill(Dialog order, long price, long quantity) {
                    fills.incrementAndGet();
                }
            });
            test.playBefore(100 * MS);

            me.execute(me.order("ABC").buy(orders).market()).join();

            assertEquals(orders, fills.get());
        }
    }

    @Test
    void shouldMoveTheMarketWhileATraderWaits() throws IOException {
        PaperFlow flow = flow("lost-place")
                .contracts(Map.of("ABC", BigDecimal.TEN), Map.of("", "EUR"))
                .money(PaperMoney.of("EUR", new BigDecimal(100_000)));
        try (Backtest test =
                Backtest.launch(flow, latency(1, 2, 3).feePerContract(Map.of("", new BigDecimal("0.5"))))) {
            Trader me = test.trader("ME", new TraderListener() {});
            test.playBefore(110 * MS);

            Dialog order = me.place(me.order("ABC").buy(5).limit(101)).join();
            assertEquals(115 * MS, test.timeNs());
            me.ended(order.id()).join();
            assertEquals(203 * MS, test.timeNs());
            me.execute(me.order("ABC").sell(5).market()).join();

            assertEquals(
                    new BacktestAccount.Earnings(new BigDecimal("-55.00"), new BigDecimal("5.00")),
                    test.account("ME").earnings("EUR"));
            assertThrows(IllegalStateException.class, () -> test.account("LATE"));
            me.close();
            assertFalse(test.step(1));
        }
    }

    @Test
    void shouldLetNoMessageOvertakeAnother() throws IOException {
        Path file = Files.writeString(folder.resolve("latency.csv"), "time_ns,entry_ms\n0,2.0E+01\n101000000,1\n");
        try (Backtest test = Backtest.launch(
                flow("lost-place"), BacktestConfig.DEFAULT.latency(Latency.read(file, Assertions::fail)))) {
            Trader me = test.trader("ME", new TraderListener() {});
            test.playBefore(100 * MS);
            me.order("ABC").buy(1).limit(90).send();
            test.playBefore(101 * MS);

            me.place(me.order("ABC").buy(1).limit(90)).join();
            assertEquals(120 * MS, test.timeNs());
            me.place(me.order("ABC").buy(1).limit(90)).join();
            assertEquals(121 * MS, test.timeNs());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldEndARecordedOrderWhoseFillWasTakenOnlyOnRequest(boolean endsAsRecorded) throws IOException {
        try (Backtest test =
                Backtest.launch(flow("lost-place"), BacktestConfig.DEFAULT.endAsRecorded(endsAsRecorded))) {
            new Bidder(test);
            test.step(Long.MAX_VALUE);

            assertEquals(
                    endsAsRecorded ? 97 : 100, test.feed().book("ABC").bestBid().price());
            assertEquals(endsAsRecorded ? 0 : 1, test.drift().get(0).differing());
            assertEquals(
                    endsAsRecorded ? 0 : 3, test.drift().get(0).maxDistance().intValueExact());
        }
    }

    @Test
    void shouldClearEachInstrumentInItsOwnCurrency() throws IOException {
        PaperMoney dollars = PaperMoney.of("USD", new BigDecimal(1000));
        try (PaperFlow flow = flow("lost-place").contracts(Map.of(), Map.of("ABC", "USD", "XYZ", "EUR"))) {
            assertEquals(
                    "XYZ trades in EUR, but there is no cash in that currency",
                    assertThrows(IllegalArgumentException.class, () -> flow.money(dollars))
                            .getMessage());
            try (Backtest test =
                    Backtest.launch(flow.money(dollars.and("EUR", BigDecimal.ONE)), BacktestConfig.DEFAULT)) {
                new Bidder(test);
                test.step(Long.MAX_VALUE);
                BacktestAccount account = test.account("ME");
                assertEquals(
                        List.of("USD", "EUR", 1L),
                        List.of(account.currencyOf(1), account.currencyOf(2), account.filledOrders()));
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "time,feed_ms/2,1/1,1|out of order",
                "time,entry_us/1,-1|entry_us is negative",
                "time,entry_ms/1,3600001|0 to one hour",
                "time,entry_ms,feed_ms/1,,1|0 to one hour",
                "time,feed_ms,entry/1,1,1|entry is unknown",
                "time,feed_ms,feed_ns/1,1,1|both feed_ns and feed_ms",
                "feed_ms,entry_ms/1,1|time is missing",
                "time,feed_ms|no rows"
            })
    void shouldNameWhatIsWrongWithALatencyFile(String lines, String cause) throws IOException {
        Path file = Files.writeString(folder.resolve("latency.csv"), lines.replace('/', '\n') + "\n");
        String message = assertThrows(IOException.class, () -> Latency.read(file, Assertions::fail))
                .getMessage();
        assertTrue(message.contains(cause), message);
    }
}
