package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.flow.RowDetail.Recorded.Kind.FUNDING;
import static org.tallystick.flow.RowDetail.Recorded.Kind.INDEX;
import static org.tallystick.flow.RowDetail.Recorded.Kind.MARK;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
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
import org.tallystick.flow.imports.crypto.CryptoFormat;
import org.tallystick.flow.imports.crypto.CryptoImporter;
import org.tallystick.flow.imports.crypto.RateUnit;
import org.tallystick.flow.paper.Backtest;
import org.tallystick.flow.paper.BacktestConfig;
import org.tallystick.flow.paper.PaperFlow;
import org.tallystick.flow.paper.PaperMoney;

/** Trades, mark prices and funding beside price levels. Times are seconds after 2026-01-05T00:00Z. */
@Timeout(120)
final class SideFilesTest {
    private static final long MIDNIGHT_S = 1_767_571_200;
    private static final String TRADES = "timestamp,id,side,price,amount\n";
    private static final String CANDLES = "open_time,open,close,close_time\n";
    private static final String TICKER = "exchange,symbol,timestamp,funding_timestamp,funding_rate,mark_price\n";

    @TempDir
    private Path folder;

    private String venue = "binance-futures";
    private long originS = MIDNIGHT_S;
    private Imported imported;

    /** Writes the lines, in which {@code @4.5} stands for a time in milliseconds. */
    private Path file(String name, String... lines) throws IOException {
        return Files.writeString(
                folder.resolve(name), timed(String.join("\n", lines).replace("\n\n", "\n")) + "\n");
    }

    private String timed(String text) {
        return Pattern.compile("@(-?[\\d.]+)")
                .matcher(text)
                .replaceAll(time -> String.valueOf(Math.round(1000 * (originS + Double.parseDouble(time.group(1))))));
    }

    /** Imports whole books, each as {@code time bid ask} with 1,000 on both sides. */
    private void run(UnaryOperator<CryptoImporter> files, String... books) throws IOException {
        StringBuilder levels = new StringBuilder("exchange,symbol,timestamp,is_snapshot,side,price,amount\n");
        for (String book : books) {
            String[] fields = book.split(" ");
            String head = venue + ",ABCUSDT,@" + fields[0] + ",true,";
            levels.append(head + "bid," + fields[1] + ",1000\n" + head + "ask," + fields[2] + ",1000\n");
        }
        imported = Imported.of(
                folder,
                timed(levels.toString()),
                path -> files.apply(new CryptoImporter(CryptoFormat.TARDIS, path, null, Set.of(), null)));
    }

    /** The rows with a word, as {@code seconds:price} and the quantity or rate. */
    private String rows(String word) {
        return String.join(
                " ",
                imported.rows().stream()
                        .filter(row -> row.contains("," + word + ","))
                        .map(row -> row.split(",", -1))
                        .map(fields -> number(BigDecimal.valueOf(Long.parseLong(fields[0]), 9)
                                        .subtract(BigDecimal.valueOf(originS))
                                        .toString())
                                + ":" + number(fields[7])
                                + Stream.of(fields)
                                        .skip(8)
                                        .filter(field -> !field.isEmpty())
                                        .map(field -> "x" + number(field))
                                        .findFirst()
                                        .orElse(""))
                        .toList());
    }

    private static String number(String text) {
        return new BigDecimal(text).stripTrailingZeros().toPlainString();
    }

    private List<String> warnings() {
        return imported.summary().counts().remarks.stream()
                .filter(remark -> remark.startsWith("warning: "))
                .toList();
    }

    /** Asserts that the import stops with this text, and leaves no flow. */
    private void assertStops(String text, UnaryOperator<CryptoImporter> files, String... books) throws IOException {
        String message =
                assertThrows(IOException.class, () -> run(files, books)).getMessage();
        assertTrue(message.contains(text), message);
        try (Stream<Path> left = Files.list(folder)) {
            assertEquals(
                    List.of(),
                    left.filter(file -> file.toString().endsWith("flow.csv")).toList());
        }
    }

    private void assertSaid(String text) {
        String remarks = imported.summary().counts().remarks.toString();
        assertTrue(remarks.contains(text), remarks);
    }

    @Test
    void shouldMakeEachTradeOnceAtItsOwnTimeAndOnlyBesideItsLevels() throws IOException {
        Path trades = file(
                "trades.csv",
                TRADES,
                "@4,a-7,sell,100,300",
                "@4,a-7,sell,100,300",
                "@110,a-9,buy,101,5",
                "@20,a-8,sell,100,100",
                "@121,b-1,buy,101,1",
                "@1728000,b-2,sell,80,5");
        run(importer -> importer.withTrades(trades), "0 100 101", "60 100 101", "120 100 101");
        assertEquals("4:100x300 20:100x100 110:101x5", rows("IOC"));
        assertEquals(List.of(), warnings());
        assertSaid("trades.csv: repeated rows, left out: 1, the first is row 2");
        assertSaid("trades.csv: rows out of order, sorted: 1, the first is row 4");
        assertSaid("trades.csv: rows outside the time of the book, left out: 2, the first is row 5");
    }

    @Test
    void shouldKeepTheTradesOfASoundFile() throws IOException {
        Path trades = file(
                "MY-trades-2026.csv",
                TRADES,
                "@-2,,buy,101,1",
                "@4,,sell,100,3",
                "@4,,sell,100,3",
                "@5,7,sell,100,1",
                "@5,7,sell,100,2",
                "@60,0,sell,70,1",
                "@60,0,sell,70,1",
                "@125,8,buy,71,1");
        run(importer -> importer.withTrades(trades), "0 100 101", "60 70 71", "120 70 71");
        assertEquals("-2:101x1 4:100x3 4:100x3 5:100x1 5:100x2 60:70x1 60:70x1 125:71x1", rows("IOC"));
        assertEquals(List.of(), warnings());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            XYZUSDT-aggTrades-2026-01-05.csv | 100 | its name says XYZUSDT, but the price levels are of ABCUSDT
            trades.csv                       | 3   | row 1: a trade of ABCUSDT is at 3, but the book is at 100
            trades.csv                       | 80  | and no trade fits the book
            """)
    void shouldRejectTheTradesOfAnotherSymbolUnlessTrusted(String name, int price, String cause) throws IOException {
        Path trades = file(name, TRADES, "@4,1,sell," + price + ",3", "@9,2,sell," + price + ",1");
        String message = assertThrows(
                        IOException.class,
                        () -> run(importer -> importer.withTrades(trades), "0 100 101", "60 100 101"))
                .getMessage();
        assertTrue(message.startsWith(trades.toString()) && message.contains(cause), message);
        assertTrue(message.endsWith("--trust " + trades), message);

        run(importer -> (CryptoImporter) importer.withTrades(trades).trusting(trades), "0 100 101", "60 100 101");
        assertEquals("4:" + price + "x3 9:" + price + "x1", rows("IOC"));
        assertEquals(List.of(), warnings());
    }

    @Test
    void shouldGiveTradesWithoutASymbolToTheBookThatTheirFileNames() throws IOException {
        Path trades = file("XYZUSDT-trades-2026-01.csv", TRADES, "@4,1,sell,3,1");
        String levels =
                "symbol,timestamp,is_snapshot,side,price,amount\nABCUSDT,@0,true,bid,100,5\nXYZUSDT,@0,true,bid,3,5";
        imported = Imported.of(
                folder,
                timed(levels),
                path -> new CryptoImporter(CryptoFormat.TARDIS, path, null, Set.of(), null).withTrades(trades));
        assertTrue(imported.rows().stream().anyMatch(row -> row.matches(".*XYZUSDT.*IOC.*")), imported::toString);
    }

    @Test
    void shouldDoubtTradesInAHoleOfTheLevels() throws IOException {
        Path trades = file("trades.csv", TRADES, "@4,1,sell,100,3", "@5000,2,sell,100,3", "@9000,3,sell,96,1");
        assertStops(
                "trades.csv row 3: ABCUSDT trades at new prices, but has no price level from 2026-01-05T00:00:10Z",
                importer -> importer.withTrades(trades),
                "0 100 101",
                "10 100 101",
                "86400 95 96");
    }

    @Test
    void shouldConvertTheUnitOfTrades() throws IOException {
        Path trades = file("trades.csv", TRADES, "@4,1,sell,100,30000", "@9,2,sell,100,20000");
        assertStops(
                "trades.csv row 1: ABCUSDT trades 30000 at a level of 1000 (2 such rows). Give the unit",
                importer -> importer.withTrades(trades),
                "0 100 101",
                "60 100 101");
        run(importer -> importer.withTrades(trades).withTradesUnit(new BigDecimal("0.01")), "0 100 101", "60 100 101");
        assertEquals("4:100x300 9:100x200", rows("IOC"));
        assertEquals(List.of(), warnings());
    }

    @Test
    void shouldDoubtMarksThatAreNoPrices() throws IOException {
        Path premium = file("premium.csv", CANDLES, "@0,0.00031,0.00035,@59.999", "@60,0.00035,0.0003,@119.999");
        assertStops(
                "premium.csv row 1: the mark price of ABCUSDT is at 0.00031, but the book is at 100",
                importer -> importer.with(MARK, premium),
                "0 100 101",
                "30 98 99",
                "120 98 99");
    }

    @Test
    void shouldMoveTheMarkWithTheBookAtTheLastPremium() throws IOException {
        Path marks = file("marks.csv", CANDLES, "@0,100.75,90.5,@3599.999", "@3600,90.5,50,@7199.999");
        run(
                importer -> importer.with(MARK, marks),
                "0 100 101",
                "10 99 100",
                "10.2 98 99",
                "10.4 97 98",
                "20 60 98",
                "30 60 95",
                "3598 90 91",
                "3700 92 93");
        assertEquals("0:100.75 10:99.75 11:97.75 30:95.25 3598:90.75 3599.999:90.5 3700:92.5", rows("MARK"));
        assertEquals(List.of(), warnings());
    }

    @Test
    void shouldFollowTinyMovesLessOften() throws IOException {
        Path marks = file("marks.csv", CANDLES, "@0,60000.5,60000.5,@3599.999");
        run(
                importer -> importer.with(MARK, marks),
                "0 60000 60001",
                "10 60001 60002",
                "11 60002 60003",
                "12 60003 60004",
                "16 60004 60005",
                "17 60104 60105");
        assertEquals("0:60000.5 10:60001.5 15:60003.5 17:60104.5", rows("MARK"));
    }

    @Test
    void shouldTakeNoPremiumFromABookThatLagsOrHasNotBegun() throws IOException {
        Path marks = file("marks.csv", CANDLES, "@-1800,97,104.5,@1799.999", "@1800,104.5,104.5,@5399.999");
        run(importer -> importer.with(MARK, marks), "0 100 101", "1801 104 105", "1900 105 106");
        assertEquals("0:97 0:100.5 1799.999:104.5 1900:105.5", rows("MARK"));
    }

    private Backtest backtest() throws IOException {
        PaperMoney money = PaperMoney.of("USDT", BigDecimal.valueOf(1000)).margin(50_000, 25_000);
        PaperFlow flow = PaperFlow.of(folder.resolve("flow.csv"), folder.resolve("flow.instruments.csv"), text -> {});
        return Backtest.launch(flow.contracts(Map.of(), Map.of("", "USDT")).money(money), BacktestConfig.DEFAULT);
    }

    private static long nanos(long seconds) {
        return (MIDNIGHT_S + seconds) * 1_000_000_000;
    }

    @Test
    void shouldInventNoProfitWithinACandle() throws IOException {
        Path marks = file("marks.csv", CANDLES, "@0,100.05,106.05,@3599.999");
        run(importer -> importer.with(MARK, marks), "0 100 100.1", "1200 106 106.1", "3700 106 106.1");
        try (Backtest test = backtest()) {
            Trader trader = test.trader("ME", new TraderListener() {});
            test.playBefore(nanos(1860));
            trader.order("ABCUSDT").sell(150).market().send();
            test.playBefore(nanos(3000));
            assertEquals(-7.5, test.account("ME").earnings("USDT").profit().doubleValue(), 0.001);
        }
    }

    @Test
    void shouldLiquidateInAFallThatTheCandleDoesNotShow() throws IOException {
        Path candles = file("marks.csv", CANDLES, "@0,100.05,100.05,@3599.999");
        Path index = Files.copy(candles, folder.resolve("index.csv"));
        run(
                importer -> importer.with(MARK, candles).with(INDEX, index),
                "0 100 100.1",
                "1200 95 95.1",
                "2400 100 100.1",
                "3700 100 100.1");
        try (Backtest test = backtest()) {
            Trader trader = test.trader("ME", new TraderListener() {});
            test.playBefore(nanos(60));
            trader.order("ABCUSDT").buy(150).market().send();
            test.step(Long.MAX_VALUE);
            assertEquals(
                    nanos(1200),
                    test.account("ME").statement().closeOuts().get(0).timeNs());
        }
    }

    @Test
    void shouldDoubtATickerThatStandsStillWhileTheBookMoves() throws IOException {
        Path ticker = file("ticker.csv", TICKER, venue + ",ABCUSDT,@0,,,100.5", venue + ",ABCUSDT,@3600,,,106.5");
        assertStops(
                "ticker.csv row 1: the book of ABCUSDT has moved by 6 % from this mark price",
                importer -> importer.with(MARK, ticker), "0 100 101", "1200 106 107", "3600 106 107");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timestamp,datetime,fundingRate/@0,2026-01-05T00:00:00.000Z,0.0002/@28800,2026-01-05T08:00Z,-5e-05",
                ",info,symbol,fundingRate,timestamp/0,\"{\"\"fundingTime\"\": 1}\",ABC%USDT:USDT,2e-04,@0"
                        + "/1,\"{'fundingTime': '1'}\",ABC%USDT:USDT,-5e-05,@28800",
                "Time,Contracts,Funding Interval,Funding Rate/2026-01-05 08:00:00,ABCUSDT Perpetual,8h,-0.005000%"
                        + "/2026-01-05 00:00:00,ABCUSDT Perpetual,8h,0.020000%",
                "Time(UTC+8);Funding Rate/05.01.2026 08:00;0,02%/05.01.2026 16:00;-0,005 %",
                "date,Funding Rate (%)/2026.1.5 0:00,0.02/2026.1.5 0:00,0.02/20260105-08:00:00,-0.005",
                "fundingTime,fundingRate,symbol/@28800,-0.00005,abc-usdt-swap/@0,0.0002,abc-usdt-swap",
                "[{\"timestamp\":@28800,\"fundingRate\":-5e-05},{\"timestamp\":@0,\"fundingRate\":0.0002}]",
                "[{\"datetime\":\"2026-01-05 08:00\",\"fundingRate\":-5e-05},{\"fundingTime\":@0,\"fundingRate\":2e-4}]",
                "Time;Funding Rate/Jan 5, 2026 00:00;0.0002/Mon, 05 Jan 2026 08:00:00 GMT;-0.00005",
                "Time,Funding Rate/5 January 2026 0:00,0.0002/2026-01-05 8:00:00,-0.00005",
                "@28800,8,-0.00005/@0,8,0.0002"
            })
    void shouldPayAFundingHistoryAsPeopleSaveIt(String lines) throws IOException {
        Path history = file("history", lines.replace('/', '\n').replace("%U", "/U"));
        run(importer -> importer.with(FUNDING, history), "-3600 100 101", "32400 100 101");
        assertEquals("0:100.5x0.0002 28800:100.5x-0.00005", rows("FUNDING"));
        assertEquals(List.of(), warnings());
    }

    @Test
    void shouldDoubtLocalTimesUntilTheZoneIsGiven() throws IOException {
        Path page = file("page.csv", "Time,Funding Interval,Funding Rate", "2026-01-05 09:00:00,8h,0.02%");
        assertStops(
                "page.csv row 1: the time 2026-01-05 09:00:00 has no zone and is read as UTC",
                importer -> importer.with(FUNDING, page),
                "-60 100 101",
                "60 100 101");
        run(importer -> importer.with(FUNDING, page).withZone(ZoneId.of("Asia/Tokyo")), "-60 100 101", "60 100 101");
        assertEquals("0:100.5x0.0002", rows("FUNDING"));
        assertEquals(List.of(), warnings());
    }

    @Test
    void shouldNotPayEachRowOfATickerThatLostItsFundingTimes() throws IOException {
        Path ticker = file("ticker.csv", "timestamp,funding_rate", "@0,0.0001", "@5,0.0001", "@10,0.0001");
        assertStops("--rate-hours 8", importer -> importer.with(FUNDING, ticker), "-60 100 101", "60 100 101");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            delta            | 1767571200 |          | 0.01   | 0.0001  |
            delta            | 1767571200 | FRACTION | 0.001  | 0.001   |
            cryptofacilities | 1767571200 |          | 0.0001 | 0.0001  |
            cryptofacilities | 1660003200 |          | 3      | 0.00005 | with --rate-hours 1, or once at each funding time with --rate-unit absolute
            cryptofacilities | 1660003200 | ABSOLUTE | 3      | 0.00005 |
            other            | 1767571200 |          | 0.01   | 0.01    | row 1: ABCUSDT pays 1 % at one funding, where 0.01 % is usual
            other            | 1767571200 | PERCENT  | 0.01   | 0.0001  |
            other            | 1767571200 | FRACTION | 0.01   | 0.01    |
            other            | 1767571200 | FRACTION | 0.25   | 0.25    | pays 25 % at one funding, which is implausible
            """)
    void shouldPayARateInItsUnit(String id, long dayS, RateUnit unit, String rate, String paid, String doubt)
            throws IOException {
        venue = id;
        originS = dayS;
        Path ticker = file("ticker.csv", TICKER, id + ",ABCUSDT,@-10,@0," + rate + ",60000");
        UnaryOperator<CryptoImporter> files =
                importer -> importer.with(FUNDING, ticker).withRateUnit(unit);
        String[] books = {"-60 59999 60001", "30 59999 60001"};
        if (doubt == null) {
            run(files, books);
        } else {
            assertStops(doubt, files, books);
            run(importer -> (CryptoImporter) files.apply(importer).trusting(ticker), books);
        }
        assertEquals("0:60000x" + paid, rows("FUNDING"));
    }

    @Test
    void shouldDoubtMarksWithoutRatesOnlyAcrossAUsualFundingTime() throws IOException {
        Path marks = file("marks.csv", CANDLES, "@-600,100.5,100.5,@599.999");
        run(importer -> importer.with(MARK, marks), "10 100 101", "500 100 101");
        assertStops("Give them as --funding", importer -> importer.with(MARK, marks), "-500 100 101", "500 100 101");
    }

    /** Writes a row each {@code stepS} for eight hours, in which {@code @T} is its time. A header may be null. */
    private Path eightHours(String header, String row, int stepS) throws IOException {
        Stream<String> rows =
                IntStream.rangeClosed(1, 28_800 / stepS).mapToObj(i -> row.replace("@T", "@" + i * stepS));
        return file(
                "history",
                Stream.concat(Stream.ofNullable(header), rows)
                        .map(line -> line.replace('`', '"'))
                        .toArray(String[]::new));
    }

    private void assertPaidEachHour(String rate) {
        assertEquals(
                String.join(
                        " ",
                        IntStream.rangeClosed(1, 8)
                                .mapToObj(hour -> 3600 * hour + ":100.5x" + rate)
                                .toList()),
                rows("FUNDING"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            | {`info`:{`interest_1h`:`0.00001`},`symbol`:`ABC/USDT:USDT`,`timestamp`:@T,`fundingRate`:0.0001,`fundingTimestamp`:null,`interval`:`8h`}
            info,symbol,timestamp,fundingRate,fundingTimestamp,interval | `{'interest_8h': 0.0001, 'interest_1h': 1e-05}`,ABC/USDT:USDT,@T,0.0001,,8h
            symbol,timestamp,fundingRate,interval,info.interest_1h | ABC/USDT:USDT,@T,0.0001,8h,0.00001
            """)
    void shouldPayWhatDeribitPaidInEachHour(String header, String row) throws IOException {
        Path history = eightHours(header, row, 3600);
        run(importer -> importer.with(FUNDING, history), "0 100 101", "28860 100 101");
        assertPaidEachHour("0.00001");
        assertEquals(List.of(), warnings());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            other   | 3600 | | {`timestamp`:@T,`fundingRate`:0.0001,`interval`:`8h`}
            other   | 3600 | symbol,timestamp,fundingRate,fundingTimestamp,interval | ABC/USDT:USDT,@T,0.0001,,8h
            deribit | 3600 | timestamp,fundingRate | @T,0.0001
            paradex | 60   | | {`symbol`:`ABC/USDT:USDT`,`timestamp`:@T,`fundingRate`:0.0001}
            paradex | 60   | symbol,fundingRate,timestamp | ABC/USDT:USDT,0.0001,@T
            deribit | 60   | symbol,timestamp,funding_timestamp,funding_rate | ABCUSDT,@T,,0.0001
            """)
    void shouldPayObservedRatesOnlyByTheHoursThatTheyAreFor(String id, int stepS, String header, String row)
            throws IOException {
        venue = id;
        Path history = eightHours(header, row, stepS);
        assertStops("--rate-hours 8", importer -> importer.with(FUNDING, history), "0 100 101", "28860 100 101");
        run(importer -> importer.with(FUNDING, history).withRateHours(8), "0 100 101", "28860 100 101");
        assertPaidEachHour("0.0000125");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            | {`symbol`:`ABC/USDT:USDT`,`timestamp`:@T,`fundingRate`:0.0001,`fundingTimestamp`:@28800,`interval`:`8h`}
            symbol,timestamp,fundingRate,fundingTimestamp,interval | ABC/USDT:USDT,@T,0.0001,@28800,8h
            symbol,timestamp,fundingRate,fundingTimestamp | ABC/USDT:USDT,@T,0.0001,@28800
            """)
    void shouldPayAPolledRateOnceAtItsFundingTime(String header, String row) throws IOException {
        for (int stepS : List.of(60, 70)) {
            Path log = eightHours(header, row, stepS);
            run(importer -> importer.with(FUNDING, log), "0 100 101", "28860 100 101");
            assertEquals("28800:100.5x0.0001", rows("FUNDING"));
        }
    }

    @Test
    void shouldNotPayEightHoursForOneRowThatLacksItsHourlyRate() throws IOException {
        Path rates = file(
                "rates.csv",
                "timestamp,fundingRate,interval,interest_1h",
                "@3600,0.0001,8h,0.00001",
                "@7200,0.0001,8h,");
        assertStops("--rate-hours 8", importer -> importer.with(FUNDING, rates), "0 100 101", "7260 100 101");

        run(importer -> importer.with(FUNDING, rates).withRateHours(8), "0 100 101", "7260 100 101");
        assertEquals("3600:100.5x0.00001 7200:100.5x0.0000125", rows("FUNDING"));
    }

    @Test
    void shouldDoubtAHistoryThatLacksAFundingOfItsInterval() throws IOException {
        Path rates = file("rates.csv", "@0,4,0.0001", "@28800,4,0.0001");
        assertStops(
                "no funding from 2026-01-05T00:00:00Z",
                importer -> importer.with(FUNDING, rates),
                "-60 100 101",
                "28860 100 101");
    }

    @Test
    void shouldDoubtALongHistoryOfSmallPercentages() throws IOException {
        Path rates = file(
                "rates.csv",
                IntStream.range(0, 6)
                        .mapToObj(i -> "@" + -28_800 * i + ",8,0.00" + (i + 1))
                        .toArray(String[]::new));
        assertStops(
                "rates.csv row 2: ABCUSDT pays 0.2 % at one funding, where 0.01 % is usual (5 such rows)",
                importer -> importer.with(FUNDING, rates), "-60 100 101", "60 100 101");
    }

    @Test
    void shouldNotDoubtOneHighRateAmongUsualOnes() throws IOException {
        Path rates = file("rates.csv", "@-57600,8,0.0001", "@-28800,8,0.0003", "@0,8,-0.02");
        run(importer -> importer.with(FUNDING, rates), "-60 100 101", "60 100 101");
        assertEquals("0:100.5x-0.02", rows("FUNDING"));
        assertEquals(List.of(), warnings());
    }
}
