package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;

/** What happens to a recorded book, and the rows that it becomes. Orders buy unless a test says that they sell. */
final class ImportedMarketTest {
    private static final long AGGRESSOR = ImportedMarket.FIRST_AGGRESSOR_ID;
    private static final long NO_LEVEL = RecordedBook.NO_LEVEL;

    @TempDir
    private Path folder;

    private ImportedMarket market;
    private int abc;

    @BeforeEach
    void begin() throws IOException {
        market = new ImportedMarket(folder.resolve("flow.csv"), null, ImportTerms.NONE);
        abc = market.define("ABC", 2);
    }

    @AfterEach
    void end() throws IOException {
        market.close();
    }

    private void buys(final long id, final long price, final long qty) {
        assertEquals(Outcome.MAPPED, market.add(abc, id, Side.BUY, price, qty));
    }

    private void sells(final long id, final long price, final long qty) {
        assertEquals(Outcome.MAPPED, market.add(abc, id, Side.SELL, price, qty));
    }

    private void executes(final long id, final long qty) {
        assertEquals(Outcome.MAPPED, market.execute(abc, id, market.book(abc).price(id), qty));
    }

    /** The last rows, without their times and the symbol. */
    private void assertLastRows(final String... expected) throws IOException {
        market.close();
        final List<String> rows = Files.readAllLines(folder.resolve("flow.csv"));
        assertEquals(
                List.of(expected),
                rows.subList(rows.size() - expected.length, rows.size()).stream()
                        .map(row -> row.replaceFirst("\\d+,([A-Z_]+),ABC", "$1"))
                        .toList());
    }

    @Test
    void shouldTradeWithTheFirstOrderOfTheBestPrice() throws IOException {
        buys(1, 1000, 10);
        buys(2, 1000, 20);
        buys(3, 999, 30);

        executes(1, 10);
        executes(2, 5);

        assertLastRows("NEW," + AGGRESSOR + ",S,LIMIT,IOC,10.00,10", "NEW," + (AGGRESSOR + 1) + ",S,LIMIT,IOC,10.00,5");
        assertEquals(0, market.counts.executionsOutOfTurn);
    }

    @Test
    void shouldTakeTheQuantityOffAnOrderThatIsNotTheFirstOfItsPrice() throws IOException {
        buys(1, 1000, 10);
        buys(2, 1000, 20);

        executes(2, 5);
        executes(2, 15);
        executes(1, 10);

        assertLastRows("REDUCE,2,,,,,5", "CANCEL,2,,,,,", "NEW," + AGGRESSOR + ",S,LIMIT,IOC,10.00,10");
        assertEquals(3, market.counts.executions);
        assertEquals(2, market.counts.executionsOutOfTurn);
    }

    @Test
    void shouldTakeTheQuantityOffAnOrderThatHasABetterPriceBeforeIt() throws IOException {
        sells(1, 1001, 10);
        sells(2, 1000, 20);

        executes(1, 10);
        executes(2, 20);

        assertLastRows("CANCEL,1,,,,,", "NEW," + AGGRESSOR + ",B,LIMIT,IOC,10.00,20");
        assertEquals(1, market.counts.executionsOutOfTurn);
    }

    @Test
    void shouldPutAnOrderToTheBackThatGrowsOrMovesAndKeepThePlaceOfOneThatShrinks() {
        buys(1, 1000, 10);
        buys(2, 1000, 10);
        buys(3, 1000, 10);

        market.modify(abc, 1, Side.BUY, 1000, 9);
        assertArrayEquals(new long[] {1, 2, 3}, market.book(abc).ordersAt(Side.BUY, 1000));
        market.modify(abc, 1, Side.BUY, 1000, 10);
        assertArrayEquals(new long[] {2, 3, 1}, market.book(abc).ordersAt(Side.BUY, 1000));
        market.modify(abc, 2, Side.BUY, 999, 10);
        market.modify(abc, 2, Side.BUY, 1000, 10);
        assertArrayEquals(new long[] {3, 1, 2}, market.book(abc).ordersAt(Side.BUY, 1000));
    }

    /** The rest of it would trade with the next order, which the recording does not say. */
    @Test
    void shouldNotTradeMoreThanTheOrderHas() throws IOException {
        buys(1, 1000, 10);
        buys(2, 1000, 20);

        executes(1, 15);

        assertLastRows("NEW," + AGGRESSOR + ",S,LIMIT,IOC,10.00,10");
        assertEquals(20, market.book(abc).levelQty(Side.BUY, 1000));
    }

    @Test
    void shouldNotTakeOffTwiceWhatAFillOutOfTurnTookOff() throws IOException {
        buys(1, 1000, 10);
        buys(2, 1000, 20);

        market.fill(abc, 2, 1000, 5);
        market.settle(abc, 2, 5);
        market.fill(abc, 2, 1000, 15);
        market.settle(abc, 2, 15);
        market.settle(abc, 1, 1);

        assertLastRows("REDUCE,2,,,,,5", "CANCEL,2,,,,,", "REDUCE,1,,,,,1");
    }

    /** Outside continuous trading there are no turns. */
    @Test
    void shouldNotCountTurnsOutsideContinuousTrading() {
        buys(1, 1000, 10);
        buys(2, 1000, 20);
        market.phase(abc, TradingPhase.HALTED);

        executes(2, 5);

        assertEquals(0, market.counts.executionsOutOfTurn);
        assertEquals(1, market.counts.executionsOutsideTrading);
    }

    @Test
    void shouldTellTheLevelsFromTheBestPrice() {
        assertEquals(NO_LEVEL, market.book(abc).bestPrice(Side.BUY));
        long id = 0;
        for (final long price : new long[] {1000, 990, 1005, 995, 980, 1000}) {
            buys(++id, price, 7);
            sells(++id, price + 100, 7);
        }

        assertLevels(Side.BUY, 1005, 1000, 995, 990, 980);
        assertLevels(Side.SELL, 1080, 1090, 1095, 1100, 1105);
        assertEquals(995, market.book(abc).nextPrice(Side.BUY, 999));
        assertEquals(1095, market.book(abc).nextPrice(Side.SELL, 1091));
        assertEquals(14, market.book(abc).levelQty(Side.BUY, 1000));
        assertEquals(0, market.book(abc).levelQty(Side.BUY, 999));
        assertEquals(0, market.book(abc).ordersAt(Side.BUY, 999).length);
    }

    private void assertLevels(final Side side, final long... prices) {
        long price = market.book(abc).bestPrice(side);
        for (final long expected : prices) {
            assertEquals(expected, price);
            price = market.book(abc).nextPrice(side, price);
        }
        assertEquals(NO_LEVEL, price);
    }

    @Test
    void shouldTellWhatIsOpen() {
        buys(1, 1000, 10);
        executes(1, 4);
        assertEquals(6, market.book(abc).qty(1));
        executes(1, 6);
        assertEquals(0, market.book(abc).qty(1));
        assertEquals(0, market.book(abc).qty(2));
    }

    @Test
    void shouldBeginTheDayAfterACloseWithAnEmptyBook() throws IOException {
        buys(1, 1000, 10);
        market.phase(abc, TradingPhase.CLOSED);

        assertEquals(NO_LEVEL, market.book(abc).bestPrice(Side.BUY));
        sells(1, 990, 5);
        assertLastRows("PHASE,,,CLOSED,,,", "PHASE,,,PRE_OPEN,,,", "NEW,1,S,LIMIT,,9.90,5");
    }

    @Test
    void shouldEndAnOrderWhoseIdIsUsedAgainOnAnotherDay() throws IOException {
        buys(1, 1000, 10);
        assertEquals(Outcome.ID_IN_USE, market.add(abc, 1, Side.SELL, 990, 5));

        market.at(TimeUnit.DAYS.toNanos(1));
        sells(1, 990, 5);

        assertLastRows("CANCEL,1,,,,,", "NEW,1,S,LIMIT,,9.90,5");
        assertEquals(1, market.counts.staleOrders);
    }

    @Test
    void shouldCountTradesThatWereNotRecordedAgainstTheResult() {
        assertEquals(
                "75.0000",
                new FlowImport.Verification(3, 3, 0, 0, 1, 0, null).percent().toString());
        assertEquals(
                0, new FlowImport.Verification(0, 0, 0, 0, 1, 0, null).percent().signum());
    }

    @Test
    void shouldClearOneSide() throws IOException {
        assertEquals(Outcome.NO_EFFECT, market.clear(abc, Side.BUY));
        buys(1, 999, 10);
        buys(2, 1000, 10);
        buys(3, 1000, 10);
        sells(4, 1001, 10);

        assertEquals(Outcome.MAPPED, market.clear(abc, Side.BUY));

        assertEquals(NO_LEVEL, market.book(abc).bestPrice(Side.BUY));
        assertEquals(10, market.book(abc).qty(4));
        buys(1, 999, 10);
        assertLastRows("CANCEL,2,,,,,", "CANCEL,3,,,,,", "CANCEL,1,,,,,", "NEW,1,B,LIMIT,,9.99,10");
    }

    @Test
    void shouldCallAnInstrumentASpreadFromItsFirstPriceOfZeroOrBelow() throws IOException {
        final String table = """
                ts_event,action,side,price,size,order_id,symbol,publisher_id
                1,A,B,-1.50,10,1,ESM3-ESU3,1
                2,A,A,0,10,2,ESM3-ESU3,1
                3,A,B,4100.25,10,3,ESM3,1
                4,A,B,,10,4,ESM3,1
                5,F,B,-1.50,4,1,ESM3-ESU3,1
                6,F,A,0,10,2,ESM3-ESU3,1
                """;
        final Imported imported = Imported.verified(
                folder,
                "mbo.csv",
                Imported.bytes(table),
                file -> new MboImporter(file, Set.of(), MboImporter.PriceFormat.DECIMAL, 2));

        assertEquals("""
                symbol,price_decimals,tick_size,qty_decimals,lot_size,kind
                ESM3-ESU3,2,0.01,0,1,SPREAD
                ESM3,2,0.01,0,1,
                """, imported.instruments());
        assertEquals("NEW,ESM3-ESU3,1,B,LIMIT,,-1.50,10", imported.deeds().get(1));
        assertEquals(1, imported.count("A", Outcome.NO_PRICE));
        assertEquals(
                new FlowImport.Verification(2, 2, 0, 0, 0, 0, null),
                imported.summary().verification());
    }
}
