package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.flow.imports.china.ChinaExchange;
import org.tallystick.flow.imports.china.ChinaImporter;
import org.tallystick.flow.imports.china.TickUnits;

/** Tables of Shanghai and Shenzhen as vendors deliver them: several days, whole-number units, Wind's layout. */
final class ChinaVendorsTest {
    static final String WIND_ORDERS = "万得代码,交易所代码,自然日,时间,委托编号,交易所委托号,委托类型,委托代码,委托价格,委托数量,\n";
    static final String WIND_TRADES = "万得代码,交易所代码,自然日,时间,成交编号,成交代码,委托代码,BS标志,成交价格,成交数量,叫卖序号,叫买序号,\n";
    static final Charset GBK = Charset.forName("GBK");

    static final String SHENZHEN_ORDERS = WIND_ORDERS + """
            000999.SZ,000999,20260407,93000100,1,101,0,S,111200,300,
            000999.SZ,000999,20260407,93000200,2,102,0,B,111300,200,
            """;
    static final String SHENZHEN_TRADES =
            WIND_TRADES + "000999.SZ,000999,20260407,93000200,103,0,0,B,111200,200,101,102,\n";

    private static final String ORDERS = """
            ApplSeqNum,SecurityID,TransactTime,OrdType,Side,Price,OrderQty
            1,000001,20260105100000000,2,1,%1$s,%2$s
            2,000001,20260105100001000,2,2,%1$s,%2$s
            4,000001,20260105100002000,2,1,%1$s,%2$s
            """;
    private static final String TRADES = """
            ApplSeqNum,SecurityID,TransactTime,ExecType,BidApplSeqNum,OfferApplSeqNum,LastPx,LastQty
            3,000001,20260105100001000,F,1,2,%1$s,%2$s
            """;

    @TempDir
    private Path folder;

    private Imported imported(ChinaExchange exchange, String orders, String trades, TickUnits units, String... symbols)
            throws IOException {
        Path second = Imported.write(folder.resolve("trades.csv"), trades.getBytes(GBK));
        return Imported.verified(
                folder,
                "orders.csv",
                orders.getBytes(GBK),
                file -> new ChinaImporter(exchange, file, second, Set.of(symbols), LocalDate.of(2020, 1, 2), units));
    }

    private Imported shenzhen(String orders, String trades) throws IOException {
        return imported(ChinaExchange.SHENZHEN, orders, trades, TickUnits.UNSAID);
    }

    private Imported inUnits(String price, String qty, TickUnits units) throws IOException {
        return imported(ChinaExchange.SHENZHEN, ORDERS.formatted(price, qty), TRADES.formatted(price, qty), units);
    }

    private static void assertReproduced(int trades, Imported imported) {
        assertEquals(
                new FlowImport.Verification(trades, trades, 0, 0, 0, 0, null),
                imported.summary().verification());
    }

    private static void assertRefused(String message, Executable action) {
        IOException fault = assertThrows(IOException.class, action);
        assertTrue(fault.getMessage().contains(message), fault::getMessage);
    }

    @Test
    void shouldReadWindsTablesInGbk() throws IOException {
        Imported imported = shenzhen(SHENZHEN_ORDERS, SHENZHEN_TRADES);

        assertEquals(
                List.of("NEW,000999,101,S,LIMIT,,11.12,300", "NEW,000999,102,B,LIMIT,,11.13,200"),
                imported.deeds().subList(1, 3));
        assertTrue(imported.rows().get(1).startsWith("1775525400100000000,"));
        assertReproduced(1, imported);
        assertRefused(
                "is Wind's table of Shenzhen's orders: its format is szse",
                () -> imported(ChinaExchange.SHANGHAI, SHENZHEN_ORDERS, SHENZHEN_TRADES, TickUnits.UNSAID));
    }

    @Test
    void shouldFindTheSequenceWhereWindNumbersItsTradesByThemselves() throws IOException {
        Imported imported = imported(
                ChinaExchange.SHENZHEN,
                SHENZHEN_ORDERS + "000999.SZ,000999,20260407,93000200,3,104,1,B,0,50,\n",
                SHENZHEN_TRADES.replace(",103,", ",1,") + """
                000999.SZ,000999,20260407,93000200,2,0,0,B,111200,50,101,104,
                000999.SZ,000999,20260407,93000200,3,C,0, ,0,50,101,0,
                """,
                TickUnits.UNSAID,
                "000999.SZ");

        assertEquals(
                List.of("NEW,000999,104,B,LIMIT,,11.12,50", "CANCEL,000999,101,,,,,"),
                imported.deeds().subList(3, 5));
        assertReproduced(2, imported);
    }

    @Test
    void shouldMergeWindsTablesOfShanghaiByTimeAndIds() throws IOException {
        Imported imported = imported(ChinaExchange.SHANGHAI, WIND_ORDERS + """
                600000.SH,600000,20260407,91400000,0,0,S,I,0,0,
                600000.SH,600000,20260407,91500000,0,1,A,B,101000,100,
                600000.SH,600000,20260407,91500010,0,2,A,S,101000,400,
                600000.SH,600000,20260407,93001000,0,3,A,S,100000,100,
                600000.SH,600000,20260407,93001000,0,3,D,S,100000,100,
                600000.SH,600000,20260407,93001000,0,4,A,B,102000,200,
                600000.SH,600000,20260407,93001000,0,4,D,B,102000,100,
                """, WIND_TRADES + """
                600000.SH,600000,20260407,92500000,1,\0,0,S,101000,100,2,1,
                600000.SH,600000,20260407,93001000,2,\0,0,B,101000,300,2,4,
                600000.SH,600000,20260407,93001000,3,\0,0,S,102000,100,5,4,
                """, TickUnits.UNSAID);

        assertTrue(imported.deeds().contains("UNCROSS,600000,,,,,10.10,"), imported.deeds()::toString);
        assertTrue(imported.deeds().contains("NEW,600000,4,B,LIMIT,,10.20,500"), imported.deeds()::toString);
        assertReproduced(3, imported);
    }

    @Test
    void shouldRecogniseTheWholeNumbersOfShenzhensProtocol() throws IOException {
        Imported imported = inUnits("125000", "10000", TickUnits.UNSAID);

        assertEquals("NEW,000001,1,B,LIMIT,,12.50,100", imported.deeds().get(1));
        assertEquals(
                List.of("whole numbers, read as with --price-unit 0.0001 --qty-unit 0.01"),
                imported.summary().counts().remarks);
        assertReproduced(1, imported);
    }

    @Test
    void shouldAskForUnitsThatTheTableDoesNotShow() throws IOException {
        TickUnits thousandths = new TickUnits(new BigDecimal("0.001"), null);

        assertRefused("say their unit with --price-unit", () -> inUnits("12500", "300", TickUnits.UNSAID));
        assertEquals(
                "NEW,000001,1,B,LIMIT,,12.50,300",
                inUnits("12500", "300", thousandths).deeds().get(1));
        assertRefused("parts of a share", () -> inUnits("12.5", "150", new TickUnits(null, new BigDecimal("0.01"))));
        assertTrue(inUnits("1800", "100", TickUnits.UNSAID)
                .summary()
                .counts()
                .remarks
                .get(0)
                .contains("read as yuan"));
        assertThrows(IllegalArgumentException.class, () -> new TickUnits(new BigDecimal("100"), null));
    }

    private static String twoDays(String table, String firstDay, String secondDay) {
        String header = table.substring(0, table.indexOf('\n') + 1);
        String rows = table.substring(header.length());
        return header
                + rows.formatted("12.50", "100").replace("20260105", firstDay)
                + rows.formatted("12.40", "200").replace("20260105100", secondDay);
    }

    @Test
    void shouldCloseEachDayBeforeTheNextOneUsesItsNumbersAgain() throws IOException {
        Imported imported =
                shenzhen(twoDays(ORDERS, "20260105", "20260106100"), twoDays(TRADES, "20260105", "20260106100"));

        assertEquals(
                List.of("PHASE,000001,,,CLOSED,,,", "PHASE,000001,,,CONTINUOUS,,,", "NEW,000001,1,B,LIMIT,,12.40,200"),
                imported.deeds().subList(4, 7));
        assertReproduced(2, imported);

        UnaryOperator<String> inColumn = table ->
                twoDays(table, "2026-01-05,", "2026/1/6,100").replace("TransactTime", "trade_date,TransactTime");
        assertEquals(
                imported.rows(),
                shenzhen(inColumn.apply(ORDERS), inColumn.apply(TRADES)).rows());
    }

    @Test
    void shouldRefuseSeveralDaysWithoutDates() {
        assertRefused(
                "a table of several days needs the date",
                () -> shenzhen(twoDays(ORDERS, "", "101"), twoDays(TRADES, "", "101")));
    }
}
