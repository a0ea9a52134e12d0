package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.flow.RowDetail.Recorded.Kind.FUNDING;
import static org.tallystick.flow.RowDetail.Recorded.Kind.MARK;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.imports.crypto.CryptoFormat;
import org.tallystick.flow.imports.crypto.CryptoImporter;
import org.tallystick.flow.paper.Backtest;
import org.tallystick.flow.paper.BacktestConfig;
import org.tallystick.flow.paper.Latency;
import org.tallystick.flow.paper.PaperFlow;
import org.tallystick.flow.paper.PaperMoney;
import org.tallystick.flow.paper.PaperStatement;
import org.tallystick.flow.run.FlowProtection;
import org.tallystick.flow.run.FlowRun;

@Timeout(120)
final class PerpetualsTest {
    private static final long MIDNIGHT = 1_704_067_200_000L;
    private static final long HOUR = 3_600_000;

    /** Fundings 1 to 3 lie within the book's time. The third rate is above the engine's cap on computed funding. */
    private static final double[] RATES = {0.0003, 0.00037409, -0.00012359, 0.03, 0.0002};

    private static final double[] MARKS = {42_001.5, 42_313.94871234, 41_987.05123457, 42_555.54999999, 43_000.5};
    private static final String TICKER = "exchange,symbol,timestamp,local_timestamp,funding_timestamp,funding_rate,"
            + "predicted_funding_rate,open_interest,last_price,index_price,mark_price\n";

    static final String LEVELS = """
            exchange,symbol,timestamp,local_timestamp,is_snapshot,side,price,amount
            x,BTCUSDT,1704067260000000,1704067260000000,true,bid,42000.1,50.001
            x,BTCUSDT,1704067260000000,1704067260000000,true,ask,42000.2,50
            x,BTCUSDT,1704153660000000,1704153660000000,false,bid,42000.1,51
            """;
    private static final String BOOK = """
            {"lastUpdateId":1,"E":1704067260000,"s":"BTCUSDT","bids":[["42000.1","50.001"]],"asks":[["42000.2","50"]]}
            """;
    private static final String UPDATE = """
            {"e":"depthUpdate","E":1704153660000,"s":"BTCUSDT","U":2,"u":2,"b":[["42000.1","51"]],"a":[]}
            """;

    @TempDir
    private Path folder;

    private final List<String> warnings = new ArrayList<>();

    private static long due(int funding) {
        return MIDNIGHT + 8 * HOUR * funding;
    }

    private static String each(int count, IntFunction<String> text) {
        return IntStream.range(0, count).mapToObj(text).collect(Collectors.joining());
    }

    private static String row(long ms, long dueMs, Object rate, Object index, Object mark) {
        return "x,BTCUSDT,%1$s000,%1$s500,%2$s,%3$s,0.009,,,%4$s,%5$s\n"
                .formatted(ms, dueMs == 0 ? "" : dueMs + "000", rate, index, mark);
    }

    /** An early forecast, the last one, a mark alone, and a late row that still names the funding. */
    private static String ticker() {
        return TICKER
                + each(
                        5,
                        i -> row(due(i) - HOUR, due(i), 0.005, 42_100, 42_101)
                                + row(due(i) - 2000, due(i), RATES[i], "", "")
                                + row(due(i) - 1000, 0, "", 42_090.123, MARKS[i])
                                + row(due(i) + 10, due(i), 0.007, "", 42_200));
    }

    private static String message(String symbol, long ms, long dueMs, double rate, double mark) {
        return "{\"e\":\"markPriceUpdate\",\"E\":%s,\"s\":\"%s\",\"p\":\"%s\",\"i\":\"42090.123\",\"r\":\"%s\",\"T\":%s}"
                .formatted(ms, symbol, mark, rate, dueMs);
    }

    private static String stream() {
        return each(
                4,
                i -> "{\"stream\":\"!markPrice@arr\",\"data\":[" + message("ETHUSDT", due(i) - 1000, due(i), 0.1, 9)
                        + ","
                        + message("BTCUSDT", due(i) - 1000, due(i), RATES[i], MARKS[i]) + "]}\n"
                        + message("BTCUSDT", due(i) - 5, due(i + 1), 0.007, MARKS[i]) + "\n");
    }

    private static String rates() {
        return "calc_time,funding_interval_hours,last_funding_rate\n"
                + each(5, i -> due(i) + 3 + ",8," + RATES[i] + "\n");
    }

    private static String candles() {
        return each(5, i -> due(i) + "," + MARKS[i] + ",50000,30000,42400,0," + (due(i + 1) - 1) + ",0,1,0,0,0\n");
    }

    private static String history() {
        String entry =
                ",\n{\"symbol\": \"BTCUSDT\",\n\"fundingTime\": %s, \"fundingRate\": \"%s\", \"markPrice\": \"%s\"}";
        return "[" + each(5, i -> entry.formatted(due(i), RATES[i], MARKS[i])).substring(1) + "]";
    }

    static Stream<String> samples() {
        return Stream.of(ticker(), BOOK + stream() + UPDATE, rates(), candles(), history());
    }

    private Path file(String name, String text) throws IOException {
        return Imported.write(folder.resolve(name), Imported.bytes(text));
    }

    private CryptoImporter tardis(String ticker, String... symbols) throws IOException {
        return new CryptoImporter(CryptoFormat.TARDIS, file("levels.csv", LEVELS), null, Set.of(symbols), null)
                .with(MARK, file("ticker.csv.gz", ticker));
    }

    private CryptoImporter binance(String messages) throws IOException {
        return new CryptoImporter(CryptoFormat.BINANCE, file("log", BOOK + messages + UPDATE), null, Set.of(), null);
    }

    /** Returns the flow's rows of funding. */
    private List<String> run(Importer importer) throws IOException {
        Imported imported = Imported.of(folder, "", path -> importer);
        imported.summary().counts().remarks.stream()
                .filter(remark -> remark.startsWith("warning"))
                .forEach(warnings::add);
        return imported.rows().stream().filter(row -> row.contains("FUNDING")).toList();
    }

    private PaperFlow flow() throws IOException {
        Path flow = folder.resolve("flow.csv");
        return PaperFlow.of(flow, InstrumentsFile.find(flow), warnings::add).contracts(Map.of(), Map.of("", "USDT"));
    }

    /** Holds 10 BTC in the accounts LONG and SHORT, with tenfold leverage or without cash. */
    private Backtest hold(int cash) throws IOException {
        PaperMoney money =
                PaperMoney.of("USDT", BigDecimal.valueOf(Math.max(1, cash))).margin(100_000, 50_000);
        Latency latency = Latency.of(Duration.ZERO, Duration.ZERO, Duration.ofMillis(1));
        Backtest test =
                Backtest.launch(cash == 0 ? flow() : flow().money(money), BacktestConfig.DEFAULT.latency(latency));
        Trader buyer = test.trader("LONG", new TraderListener() {});
        Trader seller = test.trader("SHORT", new TraderListener() {});
        test.playBefore((MIDNIGHT + HOUR) * 1_000_000);
        buyer.order("BTCUSDT").buy(10_000).market().send();
        seller.order("BTCUSDT").sell(10_000).market().send();
        test.step(Long.MAX_VALUE);
        return test;
    }

    /** Asserts that the import stops on each of these doubts, and returns its rows of funding once the file is trusted. */
    private List<String> runTrusted(NewImporter importer, String name, String... doubts) throws IOException {
        String message =
                assertThrows(IOException.class, () -> run(importer.get())).getMessage();
        for (String doubt : doubts) {
            assertTrue(message.contains(doubt) && message.contains("--trust " + folder.resolve(name)), message);
        }
        return run(importer.get().trusting(folder.resolve(name)));
    }

    private interface NewImporter {
        Importer get() throws IOException;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ticker", "one log", "two logs", "public files", "history", "log and history", "rates alone"})
    void shouldPayThreeFundingsToTheCent(String form) throws IOException {
        Path rates = file("BTCUSDT-fundingRate-2024-01.csv", rates());
        Importer importer = switch (form) {
            case "ticker" -> tardis(ticker());
            case "one log" -> binance(stream());
            case "two logs" -> binance("").with(FUNDING, file("marks", stream()));
            case "public files" -> binance("").with(FUNDING, rates).with(MARK, file("candles.csv", candles()));
            case "history" -> binance("").with(FUNDING, file("history.json", history() + "\n"));
            case "log and history" -> binance(stream()).with(FUNDING, rates);
            default -> binance("").with(FUNDING, rates);
        };
        assertEquals(3, run(importer).size());
        double owed = IntStream.of(1, 2, 3)
                .mapToDouble(i -> 10 * RATES[i] * ("rates alone".equals(form) ? 42_000.15 : MARKS[i]))
                .sum();
        assertFunded(form, owed, 100_000);
        assertFunded(form, owed, 0);
    }

    private void assertFunded(String form, double owed, int cash) throws IOException {
        try (Backtest test = hold(cash)) {
            assertEquals(-owed, test.account("LONG").funding("USDT").doubleValue(), 0.001);
            assertEquals(owed, test.account("SHORT").funding("USDT").doubleValue(), 0.001);
            double price = switch (form) {
                case "ticker" -> 42_200;
                case "history", "rates alone" -> 42_000.15;
                default -> MARKS[3];
            };
            assertEquals(
                    10 * (price - 42_000.2) - owed,
                    test.account("LONG").earnings("USDT").profit().doubleValue(),
                    0.001);
        }
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldLiquidateByTheRecordedMarkAndNeverByTheIndex() throws IOException {
        // The long's 50,000 fall below 5% of its value at (420,002 - 50,000) / 9.5 = 38,947.58.
        run(tardis(TICKER
                        + row(MIDNIGHT, 0, "", 42_000, 42_000)
                        + row(due(1), 0, "", 30_000, 38_947.61)
                        + row(due(2), 0, "", 38_900.04, 38_947.52))
                .trusting(folder.resolve("ticker.csv.gz")));
        try (Backtest test = hold(50_000)) {
            PaperStatement.CloseOut first =
                    test.account("LONG").statement().closeOuts().get(0);
            assertEquals(due(2) * 1_000_000, first.timeNs());
            assertEquals(new BigDecimal("38947.5"), first.price());
            assertEquals(
                    first.quantity().doubleValue() * 38_947.5 * 0.005,
                    first.forfeited().doubleValue(),
                    0.001);
            assertEquals(List.of(), test.account("SHORT").statement().closeOuts());
            assertEquals(
                    new BigDecimal("38900.0"),
                    test.feed().ledger().instrument(1).index());
        }
    }

    @Test
    void shouldRunAndCheckWithoutMoney() throws IOException {
        Importer importer = tardis(ticker());
        Imported imported = Imported.verified(folder, "none", new byte[0], path -> importer);
        assertEquals(0, imported.summary().verification().rejectedRows());
        assertTrue(imported.instruments().contains("BTCUSDT,1,0.1,3,0.001,PERPETUAL"), imported.instruments());
        FileCheck.Finding finding = FileCheck.of(
                folder.resolve("flow.csv"), null, FlowProtection.NONE, FlowRun.ANY_RULES, (stage, done, total) -> {});
        assertEquals(List.of(), finding.problems());
        assertEquals(List.of(), finding.warnings());
    }

    @Test
    void shouldFollowAChangeOfTheSchedule() throws IOException {
        assertEquals(
                List.of("1704074400000000000,FUNDING,BTCUSDT,,,,,42007,,0.002"),
                runTrusted(
                        () -> tardis(TICKER
                                + row(MIDNIGHT, due(1), 0.001, "", 42_007)
                                + row(MIDNIGHT + HOUR, MIDNIGHT + 2 * HOUR, 0.002, "", 42_007)),
                        "ticker.csv.gz",
                        "BTCUSDT has no funding from 2024-01-01T02:00:00Z to 2024-01-02T00:01:00Z",
                        "BTCUSDT has no mark price from 2024-01-01T01:00:00Z"));
    }

    @Test
    void shouldPayRatesWithoutATimeOnlyWhereTheVenuePaysHourly() throws IOException {
        String ticker = TICKER + each(25, i -> row(MIDNIGHT + i * HOUR + 5, 0, 0.001, "", 42_007));
        assertEquals(List.of(), runTrusted(() -> tardis(ticker), "ticker.csv.gz", "--rate-hours 8"));
        Importer hourly = tardis(ticker.replace("x,", "hyperliquid,"));
        file("levels.csv", LEVELS.replace("x,", "hyperliquid,"));
        assertEquals(24, run(hourly).size());
    }

    @Test
    void shouldFundEachSymbolThatIsImported() throws IOException {
        assertEquals(
                6,
                run(binance(BOOK.replace("BTC", "ETH") + stream()).trusting(folder.resolve("log")))
                        .size());
        assertEquals(
                3,
                run(tardis(ticker() + row(due(5), 0, "", "", 42_007).replace("BTC", "ETH"), "BTCUSDT"))
                        .size());
    }

    @Test
    void shouldDoubtABadMarkInALogOfLevels() throws IOException {
        String log = "{\"e\":\"markPriceUpdate\",\"E\":17\n" + stream();
        assertEquals(
                3,
                runTrusted(() -> binance(log), "log", "log row 2: ends in the middle")
                        .size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | BTCUSDT       | BTCUSD        | row 1: unknown symbol "BTCUSD": the price levels are of BTCUSDT
            0 | 42101         | -1            | row 1, column mark_price: "-1" is not a price above 0
            1 | 0.007         | high          | row 3: r "high" is not a fraction
            2 | 1704124800003 | 1704096000003 | row 3: a second funding at
            2 | 1704067200003 | 45292.33      | row 1, column calc_time: "45292.33" is not a time
            2 | 0.03          | 3             | row 4, column last_funding_rate: "3" is not a fraction
            3 | 50000         | 50000         | no funding rate in it of BTCUSDT
            4 | 1704124800000 | 1704124800    | line 6: fundingTime "1704124800" is not a time in milliseconds
            4 | 1704124800000 | 1704067200000 | line 6: a second funding at
            """)
    void shouldNameWhatIsWrongInAVendorsFile(int sample, String good, String bad, String cause) throws IOException {
        Path file = file("bad", samples().toList().get(sample).replace(good, bad));
        String message = assertThrows(IOException.class, () -> run(binance("").with(FUNDING, file)))
                .getMessage();
        assertTrue(message.startsWith(file.toString()) && message.contains(cause), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1704124800003   | 1704067300000   | row 5, column time_ns
            FUNDING,BTCUSDT | FUNDING,ETHUSDT | row 4, column symbol: "ETHUSDT"
            ,0.03           | ,               | row 6, column rate: empty
            """)
    void shouldNameWhatIsWrongInAFlow(String good, String bad, String cause) throws IOException {
        run(binance("").with(FUNDING, file("rates", rates())));
        file("flow.csv", Files.readString(folder.resolve("flow.csv")).replace(good, bad));
        try (Backtest test = Backtest.launch(flow(), BacktestConfig.DEFAULT)) {
            String message =
                    assertThrows(RuntimeException.class, () -> test.step(9)).getMessage();
            assertTrue(message.contains("flow.csv " + cause), message);
        }
    }
}
