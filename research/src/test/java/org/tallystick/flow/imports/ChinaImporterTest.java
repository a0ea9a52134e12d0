package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.flow.imports.FlowImport.Verification;
import org.tallystick.flow.imports.china.ChinaExchange;
import org.tallystick.flow.imports.china.ChinaImporter;

final class ChinaImporterTest {
    private static final LocalDate DAY = LocalDate.of(2023, 2, 7);
    private static final String SHANGHAI_ORDERS =
            "BizIndex,SecurityID,OrderTime,OrderType,OrderNO,OrderPrice,Balance,OrderBSFlag\n";
    private static final String SHANGHAI_TRADES =
            "BizIndex,SecurityID,TradTime,TradPrice,TradVolume,TradeBuyNo,TradeSellNo,TradeBSFlag\n";
    private static final String SHANGHAI_TICKS =
            "BizIndex,Channel,SecurityID,TickTime,Type,BuyOrderNO,SellOrderNO,Price,Qty,TradeMoney,TickBSFlag\n";
    private static final String SHENZHEN_ORDERS =
            "ChannelNo,ApplSeqNum,SecurityID,Price,OrderQty,Side,TransactTime,OrdType\n";
    private static final String SHENZHEN_TRADES =
            "ChannelNo,ApplSeqNum,BidApplSeqNum,OfferApplSeqNum,SecurityID,LastPx,LastQty,ExecType,TransactTime\n";

    @TempDir
    private Path folder;

    private Imported imported(
            final ChinaExchange exchange, final String table, final String trades, final String... symbols)
            throws IOException {
        final Path second =
                trades == null ? null : Imported.write(folder.resolve("trades.csv"), Imported.bytes(trades));
        return Imported.verified(
                folder,
                "orders.csv.gz",
                Imported.bytes(table),
                file -> new ChinaImporter(exchange, file, second, Set.of(symbols), DAY));
    }

    private static void assertReproduced(final int trades, final Imported imported) {
        assertEquals(
                new Verification(trades, trades, 0, 0, 0, 0, null),
                imported.summary().verification());
    }

    private static final String SHANGHAI_DAY = SHANGHAI_ORDERS + """
              1,600519,09:15:00.010,A,11,10.200,300.000,B
              2,600519,09:15:00.020,A,12,10.100,100.000,S
              3,600519,09:16:00.000,A,13,10.150,100.000,S
              4,600519,09:17:00.000,A,14,10.300,500.000,S
              8,600519,09:31:00.000,A,15,10.200,200.000,S
              12,600519,09:32:00.000,A,16,10.300,100.000,B
              13,600519,09:33:00.000,D,16,10.300,100.000,B
              15,600519,14:57:00.000,A,18,10.200,100.000,B
              """;

    private static final String SHANGHAI_DAY_TRADES = SHANGHAI_TRADES + """
              5,600519,09:25:00.800,10.150,100.000,11,12,N
              6,600519,09:25:00.800,10.150,100.000,11,13,N
              7,600519,09:31:00.000,10.200,100.000,11,15,S
              10,600519,09:32:00.000,10.200,200.000,16,15,B
              11,600519,09:32:00.000,10.300,500.000,16,14,B
              16,600519,15:00:00.500,10.200,100.000,18,19,N
              """;

    @Test
    void shouldOpenAndCloseShanghaiByAuctionAndRestoreMarketableOrders() throws IOException {
        final Imported imported = imported(
                ChinaExchange.SHANGHAI,
                SHANGHAI_DAY + "14,600519,14:57:00.000,A,19,10.000,100.000,S\n",
                SHANGHAI_DAY_TRADES);

        assertEquals(
                List.of(
                        "PHASE,600519,,,OPENING_AUCTION,,,",
                        "NEW,600519,11,B,LIMIT,,10.20,300",
                        "NEW,600519,12,S,LIMIT,,10.10,100",
                        "NEW,600519,13,S,LIMIT,,10.15,100",
                        "NEW,600519,14,S,LIMIT,,10.30,500",
                        "UNCROSS,600519,,,,,10.15,",
                        "PHASE,600519,,,CONTINUOUS,,,",
                        "NEW,600519,15,S,LIMIT,,10.20,300",
                        "NEW,600519,16,B,LIMIT,,10.30,800",
                        "CANCEL,600519,16,,,,,",
                        "PHASE,600519,,,CLOSING_AUCTION,,,",
                        "NEW,600519,19,S,LIMIT,,10.00,100",
                        "NEW,600519,18,B,LIMIT,,10.20,100",
                        "UNCROSS,600519,,,,,10.20,",
                        "PHASE,600519,,,CLOSED,,,"),
                imported.deeds());
        assertReproduced(6, imported);
        assertEquals(8, imported.count("A", Outcome.MAPPED));
        assertEquals("1675732500010000000", imported.rows().get(0).split(",")[0]);
    }

    @Test
    void shouldTakeThePhasesFromShanghaisMergedTable() throws IOException {
        final Imported imported = imported(ChinaExchange.SHANGHAI, SHANGHAI_TICKS + """
                          1,6,510050,091500000,S,0,0,0.000,0,0.000,OCALL
                          2,6,510050,091500010,A,1,0,2.701,100,0.000,B
                          3,6,510050,091500010,A,0,2,2.700,100,0.000,S
                          4,6,510050,092500010,T,1,2,2.701,100,270.1,N
                          5,6,510050,093000000,S,0,0,0.000,0,0.000,TRADE
                          6,6,510050,093000010,A,3,0,2.700,100,0.000,B
                          7,6,510050,093100000,S,0,0,0.000,0,0.000,SUSP
                          8,6,510050,093200000,A,0,4,2.600,300,0.000,S
                          9,6,510050,093300000,T,3,4,2.700,100,270.0,N
                          10,6,510050,093300000,S,0,0,0.000,0,0.000,TRADE
                          11,6,510050,145800000,T,5,4,2.600,100,260.0,B
                          12,6,510050,150000000,S,0,0,0.000,0,0.000,CLOSE
                          """, null);

        assertEquals(
                List.of(
                        "PHASE,510050,,,OPENING_AUCTION,,,",
                        "NEW,510050,1,B,LIMIT,,2.701,100",
                        "NEW,510050,2,S,LIMIT,,2.700,100",
                        "UNCROSS,510050,,,,,2.701,",
                        "PHASE,510050,,,CONTINUOUS,,,",
                        "NEW,510050,3,B,LIMIT,,2.700,100",
                        "PHASE,510050,,,HALTED,,,",
                        "PHASE,510050,,,PRE_OPEN,,,",
                        "NEW,510050,4,S,LIMIT,,2.600,300",
                        "UNCROSS,510050,,,,,2.700,",
                        "PHASE,510050,,,CONTINUOUS,,,",
                        "NEW,510050,5,B,LIMIT,,2.600,100",
                        "PHASE,510050,,,CLOSED,,,"),
                imported.deeds());
        assertReproduced(3, imported);
    }

    /** Types and sides as vendors write them: as letters, or as numbers of characters. */
    private static final String SHENZHEN_DAY = SHENZHEN_ORDERS + """
              2011,1,1,10.5000,300,49,09:15:00.000,50
              2011,2,1,10.4000,200,50,09:15:00.010,50
              2011,4,1,10.6000,100,2,09:30:00.000,2
              2011,5,1,10.7000,100,2,09:30:00.000,2
              2011,6,1,0.0000,300,1,09:31:00.000,1
              2011,10,1,0.0000,50,1,09:32:00.000,U
              2011,11,1,10.5000,150,2,09:33:00.000,2
              2011,14,1,0.0000,100,2,09:34:00.000,1
              2011,16,1,11.0000,100,2,14:59:00.000,2
              """;

    private static final String SHENZHEN_DAY_TRADES = SHENZHEN_TRADES + """
              2011,3,1,2,1,10.5000,200,70,09:25:00.000
              2011,7,6,4,1,10.6000,100,F,09:31:00.000
              2011,8,6,5,1,10.7000,100,F,09:31:00.000
              2011,9,6,0,1,0.0000,100,52,09:31:00.000
              2011,12,1,11,1,10.5000,100,F,09:33:00.000
              2011,13,10,11,1,10.5000,50,F,09:33:00.000
              2011,15,0,14,1,0.0000,100,4,09:34:00.000
              """;

    @Test
    void shouldEnterShenzhensMarketAndOwnBestOrdersAtThePricesThatTheyWentTo() throws IOException {
        final Imported imported = imported(ChinaExchange.SHENZHEN, SHENZHEN_DAY, SHENZHEN_DAY_TRADES);

        assertEquals(
                List.of(
                        "PHASE,000001,,,OPENING_AUCTION,,,",
                        "NEW,000001,1,B,LIMIT,,10.50,300",
                        "NEW,000001,2,S,LIMIT,,10.40,200",
                        "UNCROSS,000001,,,,,10.50,",
                        "PHASE,000001,,,CONTINUOUS,,,",
                        "NEW,000001,4,S,LIMIT,,10.60,100",
                        "NEW,000001,5,S,LIMIT,,10.70,100",
                        "NEW,000001,6,B,LIMIT,,10.70,300",
                        "CANCEL,000001,6,,,,,",
                        "NEW,000001,10,B,LIMIT,,10.50,50",
                        "NEW,000001,11,S,LIMIT,,10.50,150",
                        "PHASE,000001,,,CLOSING_AUCTION,,,",
                        "NEW,000001,16,S,LIMIT,,11.00,100"),
                imported.deeds());
        assertReproduced(5, imported);
        assertEquals(1, imported.count("1", Outcome.NO_PRICE));
        assertEquals(1, imported.count("4", Outcome.UNKNOWN_ORDER));
    }

    @Test
    void shouldNameTheInstrumentOfATableWithoutSymbols() throws IOException {
        final Imported imported = imported(
                ChinaExchange.SHENZHEN,
                "ApplSeqNum,Side,OrdType,Price,OrderQty,TransactTime,ChannelNo\n1,1,2,10.5,300,20240102093000010,2011\n",
                "ApplSeqNum,BidApplSeqNum,OfferApplSeqNum,Price,Qty,ExecType,TransactTime,ChannelNo\n"
                        + "2,1,0,0.000,300,4,20240102093001000,2011\n",
                "000001");

        assertEquals("1704159000010000000", imported.rows().get(0).split(",")[0]);
        assertEquals("CANCEL,000001,1,,,,,", imported.deeds().get(2));
    }

    @Test
    void shouldSkipRowsThatAreThereTwice() throws IOException {
        final Imported imported = imported(
                ChinaExchange.SHENZHEN,
                SHENZHEN_DAY + SHENZHEN_DAY.substring(SHENZHEN_ORDERS.length()),
                SHENZHEN_DAY_TRADES + SHENZHEN_DAY_TRADES.substring(SHENZHEN_TRADES.length()));

        assertEquals(13, imported.rows().size());
        assertReproduced(5, imported);
        assertEquals(5, imported.count("F", Outcome.NO_EFFECT));
    }

    /** Ids count within a channel, so those of two instruments may be the same. */
    @Test
    void shouldLetTheDaysOfSeveralInstrumentsPassTogether() throws IOException {
        final String orders = SHENZHEN_DAY
                + SHENZHEN_DAY
                        .substring(SHENZHEN_ORDERS.length())
                        .replace("2011,", "2012,")
                        .replaceAll("(?m)^(2012,\\d+),1,", "$1,2,");
        final String trades = SHENZHEN_DAY_TRADES
                + SHENZHEN_DAY_TRADES
                        .substring(SHENZHEN_TRADES.length())
                        .replace("2011,", "2012,")
                        .replaceAll("(?m)^(2012,\\d+,\\d+,\\d+),1,", "$1,2,");
        final Imported both = imported(ChinaExchange.SHENZHEN, orders, trades);
        final Imported one = imported(ChinaExchange.SHENZHEN, orders, trades, "2");

        assertEquals(2, both.summary().instrumentCount());
        assertEquals(26, both.rows().size());
        assertReproduced(10, both);
        assertEquals(13, one.rows().size());
        assertReproduced(5, one);
        assertEquals(6, one.count("2", Outcome.OTHER_SYMBOL));
    }

    @Test
    void shouldCountTradesOfOrdersThatAreNotThere() throws IOException {
        final Imported imported = imported(
                ChinaExchange.SHENZHEN,
                SHENZHEN_DAY.replace("2011,4,1,10.6000,100,2,09:30:00.000,2\n", ""),
                SHENZHEN_DAY_TRADES);

        final Verification verification = imported.summary().verification();
        assertEquals(5, verification.recorded());
        assertEquals(4, verification.reproduced());
        assertEquals(1, verification.missing());
        assertEquals(
                "recorded, but not made: 000001, 100 at 10.60 between orders 6 and 4", verification.firstDifference());
    }

    @Test
    void shouldSayWhichTableIsWhere() {
        assertRefused("orders.csv.gz header: is a table of Shanghai's orders; --trades must", SHANGHAI_ORDERS, null);
        assertRefused(
                "orders.csv.gz header: is a table of Shanghai's trades, which belongs to --trades",
                SHANGHAI_TRADES,
                SHANGHAI_ORDERS);
        assertRefused(
                "orders.csv.gz header: is a table of Shanghai's orders and trades; there are no --trades",
                SHANGHAI_TICKS,
                SHANGHAI_TRADES);
        assertRefused(
                "trades.csv header: is a table of Shanghai's orders, not of trades", SHANGHAI_ORDERS, SHANGHAI_ORDERS);
        assertRefused(
                "orders.csv.gz header: is a table of Shenzhen's orders: its format is szse",
                SHENZHEN_ORDERS,
                SHENZHEN_TRADES);
        assertRefused(
                "orders.csv.gz header: columns of no known table; a table of Shanghai's orders would also have Balance",
                SHANGHAI_ORDERS.replace("Balance", "Rest"),
                SHANGHAI_TRADES);
        assertRefused("orders.csv.gz header: columns of no known table", "", null);
        assertRefused("orders.csv.gz: no order in it", SHANGHAI_TICKS, null);
    }

    private void assertRefused(final String message, final String table, final String trades) {
        final IOException fault =
                assertThrows(IOException.class, () -> imported(ChinaExchange.SHANGHAI, table, trades));
        assertTrue(fault.getMessage().startsWith(folder.resolve(message).toString()), fault::getMessage);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    x,1,10,1,1,09:30:00.000,2  | column ApplSeqNum: "x" is not a whole number
                    1,,10,1,1,09:30:00.000,2   | column SecurityID: empty, must be a symbol
                    1,1,x,1,1,09:30:00.000,2   | column Price: "x" is not a price with at most 4 decimals
                    1,1,10,1.5,1,09:30:00.000,2| column OrderQty: "1.5" is not a whole number of shares
                    1,1,10,1,3,09:30:00.000,2  | column Side: "3" is not one of 1, 2
                    1,1,10,1,1,09:30:00.000,7  | column OrdType: "7" is not one of 1, 2, U
                    1,1,10,1,1,9:30,2          | column TransactTime: "9:30" is not a time like
                    1,1,10,1,1,930,2           | column TransactTime: "930" is not a time like
                    1,1,10,1,1,99999999,2      | column TransactTime: "99999999" is not a time like
                    """)
    void shouldNameWhatIsMalformed(final String row, final String message) {
        final IOException fault = assertThrows(
                IOException.class,
                () -> imported(
                        ChinaExchange.SHENZHEN,
                        "ApplSeqNum,SecurityID,Price,OrderQty,Side,TransactTime,OrdType\n" + row,
                        SHENZHEN_TRADES));

        final String expected = folder.resolve("orders.csv.gz") + " row 1, " + message;
        assertTrue(fault.getMessage().startsWith(expected), fault::getMessage);
    }

    @Test
    void shouldFindTheDayInTheNameOfAFileOrItsFolder() {
        assertEquals(
                DAY, ChinaImporter.dayOf(Path.of("20230207_mdl_4_24_0.csv")).orElseThrow());
        assertEquals(DAY, ChinaImporter.dayOf(Path.of("2023-02-07/600519.csv")).orElseThrow());
        assertTrue(ChinaImporter.dayOf(Path.of("day/600519.csv")).isEmpty());
    }

    @Test
    void shouldReadThreeDecimalsBetweenTabsAndNamesInAnySpelling() throws IOException {
        final String saved =
                SHANGHAI_DAY.replace("BizIndex", "biz_index").replace(',', '\t').toLowerCase(Locale.ROOT);
        assertEquals(rowsWithTrustedTrades(SHANGHAI_DAY), rowsWithTrustedTrades(saved));
    }

    /** The day's last trade names an order that its table of orders lacks. */
    private List<String> rowsWithTrustedTrades(String orders) throws IOException {
        Path trades = Imported.write(folder.resolve("trades.csv"), Imported.bytes(SHANGHAI_DAY_TRADES));
        return Imported.of(
                        folder,
                        orders,
                        file -> new ChinaImporter(ChinaExchange.SHANGHAI, file, trades, Set.of(), DAY).trusting(trades))
                .rows();
    }

    @Test
    void shouldReadAPhaseInSmallLettersAndRefuseADamagedOne() throws IOException {
        final String table =
                SHANGHAI_TICKS + "1,6,510050,093000010,A,3,0,2.700,100,0,B\n2,6,510050,093100000,S,0,0,0,0,0,susp\n";
        assertTrue(imported(ChinaExchange.SHANGHAI, table, null).deeds().contains("PHASE,510050,,,HALTED,,,"));
        final IOException fault = assertThrows(
                IOException.class, () -> imported(ChinaExchange.SHANGHAI, table.replace("susp", "SUSP."), null));
        assertTrue(fault.getMessage().contains("\"SUSP.\" is not a phase"), fault::getMessage);
    }
}
