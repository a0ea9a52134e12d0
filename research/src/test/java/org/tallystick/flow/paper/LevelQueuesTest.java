package org.tallystick.flow.paper;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.imports.FlowImport;
import org.tallystick.flow.imports.crypto.CryptoFormat;
import org.tallystick.flow.imports.crypto.CryptoImporter;
import org.tallystick.testing.Seeded;

@Timeout(120)
final class LevelQueuesTest {
    private static final long START_SECOND = 1_767_603_600;
    private static final String OPENING = "bid,100,500 ask,101,5 ask,105,500";
    private static final String[] GROWING = {
        OPENING, "bid,100,501", "sell,100,10 bid,100,491", "bid,100,600", "sell,100,495 bid,100,105"
    };
    private static final String[] FALLING = {
        OPENING, "bid,100,0 bid,88,500 ask,89,500", "bid,88,400", "bid,88,0 ask,80,1"
    };
    private static final String COLUMNS = "symbol,price_decimals,tick_size,qty_decimals,lot_size";

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path folder;

    private Backtest test;
    private Trader me;

    @AfterEach
    void close() {
        CloseHelper.close(test);
    }

    /** Each text has the updates and trades of one second. One that begins with a space is a snapshot. */
    private Path imported(String... seconds) throws IOException {
        List<String> levels =
                new ArrayList<>(List.of("symbol,timestamp,local_timestamp,is_snapshot,side,price,amount"));
        List<String> trades = new ArrayList<>(levels);
        for (int i = 0; i < seconds.length; i++) {
            for (String each : seconds[i].strip().split(" ")) {
                (each.matches("(bid|ask).*") ? levels : trades)
                        .add("ABC,%d,%<d,%b,%s"
                                .formatted((START_SECOND + i) * 1_000_000, seconds[i].startsWith(" "), each));
            }
        }
        trades.replaceAll(line -> line.replaceFirst(",(is_snapshot|true|false)", ""));
        Path source = Files.write(folder.resolve("levels.csv"), levels);
        CryptoImporter importer = new CryptoImporter(CryptoFormat.TARDIS, source, null, Set.of(), null)
                .withTrades(trades.size() > 1 ? Files.write(folder.resolve("trades.csv"), trades) : null);
        Path flow = folder.resolve("flow.csv");
        new FlowImport(importer, source, flow, (stage, done, total) -> {}).run();
        return flow;
    }

    private static Path unmarked(Path flow) throws IOException {
        Files.write(InstrumentsFile.beside(flow), List.of(COLUMNS, "ABC,0,1,0,1"));
        return flow;
    }

    private PaperFlow open(Path flow) throws IOException {
        return PaperFlow.of(flow, InstrumentsFile.beside(flow), warnings::add);
    }

    private void launch(PaperFlow flow) throws IOException {
        launch(flow, BacktestConfig.DEFAULT);
    }

    private void launch(PaperFlow flow, BacktestConfig config) throws IOException {
        CloseHelper.close(test);
        test = Backtest.launch(flow, config);
        me = test.trader("ME", new TraderListener() {});
        play(0);
    }

    private static long endOf(int second) {
        return Duration.ofSeconds(START_SECOND + second).plusMillis(500).toNanos();
    }

    /** Returns the position. */
    private long play(int second) throws IOException {
        test.playBefore(endOf(second));
        return test.account("ME").positions().stream()
                .mapToLong(AccountPosition::netQty)
                .sum();
    }

    private double profitAfter(int second) throws IOException {
        play(second);
        return test.account("ME").earnings("USD").profit().doubleValue();
    }

    private long bid(long qty, long price) {
        return me.order("ABC").buy(qty).limit(price).send();
    }

    private void assertWarned(String text) {
        assertTrue(warnings.size() == 1 && warnings.get(0).contains(text), warnings.toString());
        warnings.clear();
    }

    @ParameterizedTest
    @EnumSource
    void shouldPutAddedQuantityBehindAndTradeFromTheFront(QueueModel model) throws IOException {
        launch(open(imported(GROWING)).queueModel(model).contracts(Map.of("", BigDecimal.TEN), Map.of()));
        bid(10, 100);
        assertEquals(List.of(0L, 5L), List.of(play(2), play(4)));
        assertEquals(105 + 5, test.feed().book("ABC").bestBid().quantity());
        assertEquals(5000, test.account("ME").turnover("").longValueExact());
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldDoTheSameInPaperTrading() throws IOException {
        try (PaperExchange paper = PaperExchange.launch(open(imported(GROWING)))) {
            me = paper.trader("ME");
            paper.playUntil(endOf(0));
            bid(10, 100);
            paper.skipTo(Long.MAX_VALUE);
            assertEquals(5, paper.positions("ME").get(0).netQty());
        }
    }

    /** The reference keeps one real number for each order. */
    @ParameterizedTest
    @EnumSource
    void shouldMoveEachOfSeveralOrdersAsItsModelSays(QueueModel model) throws IOException {
        SplittableRandom random = new SplittableRandom(Seeded.seed(1));
        int[] totals = new int[1000];
        for (int i = 0; i < totals.length; i++) {
            totals[i] = i == 0 ? 500 : Math.max(1, totals[i - 1] + random.nextInt(-1, 2) * (i % 20 == 0 ? 40 : 1));
        }
        launch(open(imported(
                        IntStream.of(totals).mapToObj(qty -> "bid,100," + qty).toArray(String[]::new)))
                .queueModel(model));
        List<Long> orders = new ArrayList<>();
        List<Double> ahead = new ArrayList<>();
        for (int i = 1; i < totals.length; i++) {
            double before = totals[i - 1];
            double cancelled = Math.max(0, before - totals[i]);
            if (i % 60 == 1) {
                orders.add(bid(1, 100));
                ahead.add(before);
            }
            if (orders.size() > 4) {
                int index = random.nextInt(4);
                me.cancel(orders.remove(index));
                ahead.remove(index);
            }
            play(i);
            ahead.replaceAll(qty -> switch (model) {
                case CAUTIOUS -> Math.min(qty, before - cancelled);
                case PROPORTIONAL -> qty - cancelled * qty / before;
                case OPTIMISTIC -> Math.max(0, qty - cancelled);
            });
            ReplicaLevel level = test.feed().book("ABC").bestBid();
            assertEquals(totals[i] + orders.size(), level.quantity());
            for (int k = 0; k < orders.size(); k++) {
                assertEquals(
                        ahead.get(k) + k,
                        level.quantityAhead(me.dialog(orders.get(k)).orderId()),
                        model == QueueModel.PROPORTIONAL ? 6 : 0,
                        "second " + i);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"300,true", "300,false", "4,false"})
    void shouldBringBackWhatWasTakenWithTheNextUpdate(int qty, boolean endsAsRecorded) throws IOException {
        launch(
                open(imported(OPENING, "bid,100,499", "ask,101," + qty)),
                BacktestConfig.DEFAULT.endAsRecorded(endsAsRecorded));
        bid(5, 101);
        assertEquals(-2.5, profitAfter(1));
        assertEquals(105, test.feed().book("ABC").bestAsk().price());
        play(2);
        assertEquals(qty, test.feed().book("ABC").bestAsk().quantity());
    }

    @Test
    void shouldFillAnOrderAcrossALevelOnlyWithWhatIsAdded() throws IOException {
        launch(open(imported(OPENING, "ask,101,7", "ask,101,6", "ask,101,9")));
        bid(100, 101);
        assertEquals(List.of(7L, 7L, 10L), List.of(play(1), play(2), play(3)));
    }

    @Test
    void shouldKeepThePlaceInALevelThatLeavesTheRecordedDepth() throws IOException {
        String low = " bid,100,7 bid,99,50 ask,103,1";
        String high = " bid,101,1 bid,100,7 ask,103,1";
        launch(open(imported(low, high, low, high, " bid,100,7 bid,98,1 ask,103,1")));
        bid(1, 99);
        play(2);
        assertEquals(50, test.feed().book("ABC").bestBid().next().first().leavesQty());
        play(4);
        assertEquals(1, test.feed().book("ABC").bestBid().next().quantity());
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldStopWhenAnOrderBeyondTheRecordedDepthFillsUnlessOptimistic() throws IOException {
        String high = " bid,100,7 bid,99,50 ask,103,1";
        Path flow = imported(high, high, " bid,96,7 bid,95,50 ask,97,1");
        launch(open(flow));
        bid(1, 97);
        assertEquals(0, play(1));
        assertStops("--queue-model optimistic", () -> play(2));

        launch(open(flow).queueModel(QueueModel.OPTIMISTIC));
        bid(1, 97);
        assertEquals(1, play(2));
    }

    private static void assertStops(String remedy, Executable step) {
        String message = assertThrows(Exception.class, step).getMessage();
        assertTrue(message.contains(remedy), message);
    }

    @Test
    void shouldTakeAStopBeforeTheFirstRecordedTrade() throws IOException {
        launch(open(imported(GROWING)));
        me.order("ABC").sell(1).stop(100).send();
        assertEquals(List.of(0L, -1L), List.of(play(1), play(4)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldValueAPositionAtTheMidPriceThatHasReachedTheStrategy(boolean hasCash) throws IOException {
        PaperFlow flow = open(imported(FALLING));
        launch(
                hasCash ? flow.money(PaperMoney.of("USD", BigDecimal.valueOf(10_000))) : flow,
                BacktestConfig.DEFAULT.latency(Latency.of(Duration.ZERO, Duration.ZERO, Duration.ofMillis(600))));
        bid(4, 101);
        assertEquals(List.of(-2.0, -50.0, -84.0), List.of(profitAfter(1), profitAfter(2), profitAfter(4)));
    }

    @Test
    void shouldValueSingleOrdersWithoutTradesWithinTheSpread() throws IOException {
        launch(open(unmarked(imported(FALLING))));
        bid(4, 101);
        assertEquals(List.of(0.0, -48.0), List.of(profitAfter(0), profitAfter(1)));
    }

    @Test
    void shouldTriggerOnlyStopsOnTheMarkPriceWithoutTrades() throws IOException {
        launch(open(imported(FALLING)).money(PaperMoney.of("USD", BigDecimal.valueOf(10_000))));
        bid(4, 101);
        me.order("ABC").sell(1).stop(95).onMark().send();
        assertEquals(4, play(0));
        assertEquals(List.of(), warnings);
        assertEquals(3, play(2));

        launch(open(imported(FALLING)));
        me.order("ABC").sell(1).stop(95).send();
        assertStops("only a trade triggers a stop", () -> play(1));
    }

    @Test
    void shouldCorrectAnEarlierImportOrStop() throws IOException {
        Path flow = unmarked(imported(GROWING));
        assertStops("choose a --queue-model", () -> launch(open(flow)));
        launch(open(flow).queueModel(QueueModel.CAUTIOUS));
        bid(10, 100);
        assertEquals(5, play(4));
        Files.write(InstrumentsFile.beside(flow), List.of(COLUMNS + ",price_levels", "ABC,0,1,0,1,0"));
        launch(open(flow));

        unmarked(imported(
                IntStream.range(1, 30).mapToObj(qty -> "bid,100," + qty).toArray(String[]::new)));
        try (PaperFlow longer = open(flow)) {
            assertEquals(Optional.of(QueueModel.CAUTIOUS), longer.queueModel());
        }
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldNotTakeSingleOrdersForLevels() throws IOException {
        Path flow = imported(GROWING);
        Files.writeString(flow, Files.readString(flow).replace(",105,", ",101,"));
        launch(open(flow));
        assertWarned("row 4 of the flow");
        try (PaperFlow orders = open(unmarked(flow)).queueModel(QueueModel.OPTIMISTIC)) {
            assertEquals(Optional.empty(), orders.queueModel());
        }
        assertWarned("has no effect");

        Files.write(InstrumentsFile.beside(flow), List.of(COLUMNS + ",price_levels", "ABC,0,1,0,1,some"));
        assertTrue(
                assertThrows(IOException.class, () -> open(flow)).getMessage().contains("price_levels"));
    }
}
