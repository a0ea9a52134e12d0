package org.tallystick.terminal.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.console.ExitCodes;
import picocli.CommandLine;

final class FlowCheckCommandTest {
    private static final String FLOW = """
            time_ns;action;symbol;cl_ord_id;side;type;price;qty;colour
            2024-06-10 06:13:20;PHASE;ABC;;;CONTINUOUS;;;
            2024-06-10 06:13:21;NEW;ABC;1;Buy;;1810,05;1500;red
            """;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final CommandLine tally =
            Tally.commandLine().setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));

    @TempDir
    private Path folder;

    private Path flow;

    @BeforeEach
    void writeFlow() throws IOException {
        flow = Files.write(folder.resolve("day.txt"), ('\uFEFF' + FLOW).getBytes(StandardCharsets.UTF_16LE));
        Files.writeString(
                folder.resolve("instruments.csv"),
                "symbol,price_decimals,tick_size,qty_decimals,lot_size\nABC,2,0.01,0,1\n");
    }

    private String check(final int expected, final Path file) {
        assertEquals(expected, tally.execute("flow", "check", file.toString()), err::toString);
        return out.toString();
    }

    private static void assertHas(final String text, final String... parts) {
        for (final String part : parts) {
            assertTrue(text.contains(part), () -> "no \"" + part + "\" in " + text);
        }
    }

    @Test
    void shouldSayHowAFlowIsReadAndShowItsFirstRows() {
        assertHas(
                check(ExitCodes.DONE, flow),
                "a flow; its instruments are in " + folder.resolve("instruments.csv"),
                "read as: UTF-16 with a byte-order mark, semicolons, decimal comma, times as dates",
                "unknown columns, ignored: colour",
                "1718000001000000000  NEW     ABC              1          B     LIMIT            1810.05              1500",
                "2 rows from 2024-06-10T06:13:20Z to 2024-06-10T06:13:21Z",
                "nothing is wrong in it");
    }

    @Test
    void shouldShowAllThatIsWrongAndGoOn() throws IOException {
        Files.writeString(flow, FLOW + """
                2024-06-10 06:13:22;NEW;ABC;x;Buy;;1810,05;1500;
                2024-06-10 06:13:23;NEW;ABC;2;Buy;;1810,055;1500;
                2024-06-10 06:13:24;NEW;XYZ;3;Buy;;1810,05;1500;
                """);
        assertHas(
                check(ExitCodes.FAILED, flow),
                "row 3, column cl_ord_id: \"x\" is not a whole number",
                "row 4: a number has more decimals than its instrument",
                "row 5, column symbol: \"XYZ\" is not a symbol of the instruments file",
                "5 rows");
    }

    @Test
    void shouldProposeInstrumentsWhereThereAreNone() throws IOException {
        Files.delete(folder.resolve("instruments.csv"));
        assertHas(check(ExitCodes.FAILED, flow), "its instruments are missing", "ABC,2,0.01,0,1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    symbol,price_decimals,tick_size,qty_decimals,lot_size/ABC,2,0.01,0,1/ | instruments of a flow
                    34200.5,1,7,10,5853000,1/ | --format lobster
                    ts_event,action,side,price,size,order_id,symbol/1718000000,A,B,5.25,1,7,ABC/ | times in seconds
                    BizIndex,SecurityID,OrderTime,OrdType,OrderNo,OrderBSFlag,OrderPrice,Balance/ | --format sse
                    {"type":"activate","product_id":"A-B","sequence":1,"time":"2024-06-10T06:13:20Z"}/ | --format coinbase
                    """)
    void shouldRecogniseTheKindOfAFile(final String content, final String expected) throws IOException {
        Files.writeString(flow, content.replace('/', '\n'));
        tally.execute("flow", "check", flow.toString());
        assertHas(out.toString(), expected);
    }

    @Test
    void shouldRefuseWhatItDoesNotKnow() throws IOException {
        Files.writeString(flow, "Dear reader\n");
        check(ExitCodes.FAILED, flow);
        assertHas(err.toString(), "is neither a flow, nor an instruments file, nor recorded market data");
    }

    @Test
    void shouldReadTablesOfShanghaiAndShenzhenWithoutTheirDay() throws IOException {
        final Path file = folder.resolve("ticks.csv");
        Files.writeString(
                file,
                "BizIndex,SecurityID,TickTime,Type,BuyOrderNO,SellOrderNO,Price,Qty,TickBSFlag\n1,600519,91500010,A,1,0,10.20,100,B\n");
        assertHas(check(ExitCodes.DONE, file), "read as: UTF-8, commas", "10.20");
        final String orders =
                "ApplSeqNum,SecurityID,Price,OrderQty,Side,TransactTime,OrdType\n1,1,10.5,300,1,09:15:00.000,2\n";
        assertHas(check(ExitCodes.DONE, Files.writeString(file, orders)), "1 rows");
        assertHas(check(ExitCodes.FAILED, Files.writeString(file, orders.replace("10.5", "x"))), "row 1, column Price");
    }
}
