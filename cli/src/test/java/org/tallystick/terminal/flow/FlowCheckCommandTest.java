package org.tallystick.terminal.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.Typed;

@Tag("slow")
final class FlowCheckCommandTest {
    private static final String FLOW = """
            time_ns;action;symbol;cl_ord_id;side;type;price;qty;colour
            2024-06-10 06:13:20;PHASE;ABC;;;CONTINUOUS;;;
            2024-06-10 06:13:21;NEW;ABC;1;Buy;;1810,05;1500;red
            """;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    private int tally(String... arguments) {
        return Typed.execute(out, err, arguments);
    }

    private Path flow;

    @BeforeEach
    void writeFlow() throws IOException {
        flow = Files.write(folder.resolve("day.txt"), ('\uFEFF' + FLOW).getBytes(StandardCharsets.UTF_16LE));
        Files.writeString(
                folder.resolve("instruments.csv"),
                "symbol,price_decimals,tick_size,qty_decimals,lot_size\nABC,2,0.01,0,1\n");
    }

    private String check(final int expected, final Path file) {
        assertEquals(expected, tally("flow", "check", file.toString()), err::toString);
        return out.toString();
    }

    private static void assertHas(final String text, final String... parts) {
        for (final String part : parts) {
            assertTrue(text.contains(part), () -> "no \"" + part + "\" in " + text);
        }
    }

    @Test
    void shouldShowANameWithALineBreak() throws IOException {
        final Path file = Files.writeString(
                folder.resolve("named.csv"),
                "symbol,price_decimals,tick_size,qty_decimals,lot_size,name\nABC,2,0.01,0,1,\"Acme\nWorks\"\n");
        assertHas(check(ExitCodes.DONE, file), "Acme Works");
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
                "nothing is wrong with it");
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
                "row 4, column price, PRICE_OFF_TICK: NEW ABC: a number has more decimals than its instrument",
                "row 5, column symbol: \"XYZ\" is not a symbol of the instruments file",
                "5 rows");
    }

    @Test
    void shouldNameTheRowsThatTheEngineRefusesAsARunDoes() throws IOException {
        Files.writeString(flow, """
                time_ns,action,symbol,cl_ord_id,side,type,price,qty,cl_ord_text,flags,tif
                1,NEW,ABC,9,S,LIMIT,10.05,100,,,
                2,PHASE,ABC,,,CONTINUOUS,,,,,
                3,NEW,ABC,1,S,LIMIT,0,100,,,
                4,NEW,ABC,2,B,LIMIT,10.05,0,,,
                5,NEW,ABC,3,B,LIMIT,10.05,40,,POST_ONLY,IOC
                6,NEW,ABC,4,B,LIMIT,10.05,0.5,,,
                7,NEW,ABC,5,B,LIMIT,10.05,40,,,
                8,NEW,ABC,5,B,LIMIT,10.05,40,,,
                9,CANCEL,ABC,6,,,,,,,
                """);
        final String[] first = {
            "row 1, NOT_ALLOWED_IN_PHASE",
            "row 3, PRICE_NOT_POSITIVE",
            "row 4, QUANTITY_NOT_POSITIVE",
            "row 5, column flags, CANNOT_REST",
            "row 6, column qty, QUANTITY_OFF_LOT"
        };

        assertHas(check(ExitCodes.FAILED, flow), first);
        assertHas(out.toString(), "row 8, DUPLICATE_CL_ORD_ID", "row 9, UNKNOWN_ORDER");

        out.getBuffer().setLength(0);
        final Path run = folder.resolve("run");
        assertEquals(ExitCodes.DONE, tally("flow", "run", flow.toString(), "--out", run.toString()));
        assertHas(out.toString(), first);
        assertEquals(
                List.of("row", "1", "3", "4", "5", "6", "8", "9"),
                Files.readAllLines(run.resolve("refusals.csv")).stream()
                        .map(line -> line.split(",")[0])
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    CONTINUOUS | CANCEL,ABC,7,,,,          | 0 | warning | UNKNOWN_ORDER
                    CONTINUOUS | NEW,ABC,1,B,LIMIT,9,1     | 0 | warning | DUPLICATE_CL_ORD_ID
                    CONTINUOUS | REPLACE,ABC,1,,,,,8       | 0 | warning | FIELD_NOT_ALLOWED
                    HALTED     | NEW,ABC,2,B,LIMIT,9,1     | 0 | warning | NOT_ALLOWED_IN_PHASE
                    CONTINUOUS | NEW,ABC,2,B,LIMIT,9,1,8   | 1 | problem | FIELD_NOT_ALLOWED
                    CONTINUOUS | NEW,ABC,2,B,LIMIT,9,0     | 1 | problem | QUANTITY_NOT_POSITIVE
                    HALTED     | NEW,ABC,2,B,LIMIT,9,0     | 1 | problem | QUANTITY_NOT_POSITIVE
                    CONTINUOUS | REPLACE,ABC,7,,,-1,       | 1 | problem | PRICE_NOT_POSITIVE
                    """)
    void shouldFailOnlyOnRowsThatNoMarketAcceptsUnlessStrict(
            String phase, String row, int exitCode, String kind, String reason) throws IOException {
        Files.writeString(flow, """
                time_ns,action,symbol,cl_ord_id,side,type,price,qty,stop_price
                1,PHASE,ABC,,,%s,,,
                2,NEW,ABC,1,B,LIMIT,9,1,
                3,%s
                """.formatted(phase, row));

        assertHas(check(exitCode, flow), kind + ": " + flow + " row 3", reason);
        assertEquals(ExitCodes.FAILED, tally("flow", "check", "--strict", flow.toString()));
    }

    @Test
    void shouldPassAFlowWithoutWarningsWhenStrict() {
        assertEquals(ExitCodes.DONE, tally("flow", "check", "--strict", flow.toString()));
    }

    @ParameterizedTest
    @EnumSource
    void shouldPassEveryGeneratedFlow(FlowProfile profile) throws IOException {
        Path generated = folder.resolve("generated.csv");
        new FlowGenerator(profile, 8_000, 1).write(generated);

        assertHas(check(ExitCodes.DONE, generated), "nothing is wrong with it");
    }

    /** A small seed reveals any edit. With another seed, a later cancel of the order does. */
    @ParameterizedTest
    @CsvSource({"42, false", "20260105, true"})
    void shouldFindAnEditedRowOfAGeneratedFlow(long seed, boolean isCancelled) throws IOException {
        Path generated = folder.resolve("generated.csv");
        new FlowGenerator(FlowProfile.EQUITY, 2_000, seed).write(generated);
        String text = Files.readString(generated);
        List<String> lines = Files.readAllLines(generated);
        int row = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).matches(".*,NEW,.*,[BS],(LIMIT)?,(DAY)?,.*"))
                .filter(i -> isCancelled
                        == text.contains(",CANCEL,TALLY," + lines.get(i).split(",")[3] + ","))
                .findFirst()
                .orElseThrow();
        lines.set(row, lines.get(row).replaceFirst("\\d+$", "0"));
        Files.write(generated, lines);

        assertHas(
                check(ExitCodes.FAILED, generated),
                "problem: " + generated + " row " + row + ", QUANTITY_NOT_POSITIVE");
    }

    @Test
    void shouldFindAMistakeAfterTheRowsThatTheGeneratorPlanted() throws IOException {
        Path generated = folder.resolve("generated.csv");
        new FlowGenerator(FlowProfile.EQUITY, 10_000, 1).write(generated);
        Files.writeString(
                generated, "1800000000000000000,NEW,TALLY,99999,B,LIMIT,DAY,10.00,0\n", StandardOpenOption.APPEND);

        assertHas(
                check(ExitCodes.FAILED, generated),
                "on purpose",
                "warnings more",
                "problem: " + generated + " row 10001, QUANTITY_NOT_POSITIVE");
    }

    @Test
    void shouldNameTheRowAndColumnOfATextIdThatIsNotAscii() throws IOException {
        Files.writeString(flow, """
                time_ns,action,symbol,cl_ord_id,side,type,price,qty,cl_ord_text
                1,PHASE,ABC,,,CONTINUOUS,,,
                2,NEW,ABC,1,S,LIMIT,10.05,100,big\u00a0offer
                3,NEW,ABC,2,B,LIMIT,10.05,40,Z\u00fcrich 1
                """);

        assertHas(
                check(ExitCodes.FAILED, flow),
                "row 2, column cl_ord_text, BAD_TEXT",
                "row 3, column cl_ord_text, BAD_TEXT",
                "A text id may contain only printable ASCII characters.");
    }

    @Test
    void shouldNameTheRowOfASymbolWithASpace() throws IOException {
        Files.writeString(flow, "symbol,price_decimals,tick_size,qty_decimals,lot_size\nBRK B,2,0.01,0,1\n");

        check(ExitCodes.FAILED, flow);

        assertHas(err.toString(), "row 1, column symbol", "without spaces");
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
        tally("flow", "check", flow.toString());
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

    @Test
    void shouldNameAllThatHasNoEffectInACheckAndInARun() throws IOException {
        Path instruments = Files.writeString(
                folder.resolve("instruments.csv"),
                "symbol,price_decimals,tick_size,qty_decimals,lot_size,sector,\nABC,0,1,0,1,Banks,7\n");
        Files.writeString(flow, """
                time_ns,action,symbol,cl_ord_id,side,type,price,qty,tif,stop
                1,PHASE,ABC,,,CONTINUOUS,,,,
                2,NEW,ABC,1,B,LIMIT,10,5,,9
                3,REPLACE,ABC,1,B,,11,5,IOC,
                4,REPLACE,ABC,1,B,,12,5,IOC,
                5,CANCEL,ABC,1,B,LIMIT,12,2,,
                6,MASS_CANCEL,ABC,,S,,,,,
                """);
        String[] named = {
            "ignored: sector, column 7 (it has no name)",
            "ignored: stop (did you mean stop_price?)",
            "column tif is ignored in REPLACE rows",
            "column qty is ignored in CANCEL rows",
            "column side is ignored in MASS_CANCEL rows"
        };
        assertHas(check(ExitCodes.DONE, instruments), named[0]);
        assertHas(check(ExitCodes.DONE, flow), named);
        assertEquals(
                ExitCodes.DONE,
                tally("flow", "run", flow.toString(), "--mode=engine", "--out=" + folder.resolve("out")));
        assertHas(err.toString(), named);
        assertEquals(named.length, err.toString().lines().count(), err::toString);
    }

    @Test
    void shouldNameANearMissOfARequiredColumn() throws IOException {
        Files.writeString(flow, "symbol,price_decimals,tick,qty_decimals,lot_size\nA,0,1,0,1\n");
        assertNotEquals(ExitCodes.DONE, tally("flow", "check", flow.toString()));
        assertHas(err.toString(), "column tick_size is missing (is it \"tick\"?)");
    }
}
