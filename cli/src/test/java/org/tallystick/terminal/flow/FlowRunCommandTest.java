package org.tallystick.terminal.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumingThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.Typed;
import picocli.CommandLine;

final class FlowRunCommandTest {
    private static final String HEADER = "time_ns,action,symbol,cl_ord_id,side,type,price,qty\n";
    private static final String ROWS = """
            1,PHASE,ABC,,,CONTINUOUS,,
            2,NEW,ABC,1,B,,10.00,100
            3,NEW,ABC,2,S,,10.00,40
            4,NEW,ABC,2,S,,10.001,40
            5,NEW,ABC,2,S,,10.00,0
            6,CANCEL,ABC,9,,,,
            7,CANCEL,ABC,8,,,,
            """;
    private static final String INSTRUMENTS = "symbol,price_decimals,tick_size,qty_decimals,lot_size\nABC,2,0.01,0,1\n";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    private Path flow;
    private Path instruments;
    private Path results;

    @BeforeEach
    void write() throws IOException {
        flow = Files.writeString(folder.resolve("day.csv"), HEADER + ROWS);
        instruments = Files.writeString(folder.resolve("day.instruments.csv"), INSTRUMENTS);
        results = folder.resolve("new/results");
    }

    @Test
    void shouldReportLiquidationsUnderTheRulesAskedFor() throws IOException {
        Path example = Path.of("../research/src/test/resources/golden/solvency/example.flow.csv");

        assertEquals(ExitCodes.DONE, run(example, "--out", results, "--rules", "3"), err::toString);
        assertEquals(ExitCodes.DONE, run(example, "--out", results), err::toString);

        assertEquals(
                List.of(
                        "NEAR: 10 lots liquidated, 4 traded by the liquidation account, 0 deleveraged;"
                                + " haircuts 0.00 USD, budget spent 0.00 USD",
                        "NEAR: 7 lots liquidated, 4 traded by the liquidation account, 3 deleveraged;"
                                + " haircuts 0.00 USD, budget spent 0.00 USD"),
                out.toString().lines().filter(line -> line.startsWith("NEAR")).toList());
        assertTrue(Files.readString(results.resolve("summary.json")).contains("\"deleveraged_lots\" : \"3\""));
        assertTrue(
                out.toString()
                        .contains(
                                "deleveraged: 42.9%; margin that liquidated traders kept: 84.3%; result of the insurance funds: 3.29 USD"),
                out::toString);
        assertTrue(Files.readString(results.resolve("summary.json")).contains("\"margin_kept_percent\" : \"84.3\""));
        assertEquals(CommandLine.ExitCode.USAGE, run(example, "--out", results, "--rules", "8"));
        assertTrue(err.toString().contains("expected 3 to 7 but was '8'"), err::toString);
    }

    @Test
    void shouldRunAFlowThroughTheEngine() throws IOException {
        Path json = folder.resolve("figures/run.json");

        assertEquals(ExitCodes.DONE, run(flow, "--out", results, "--depth", "1", "--json", json), err::toString);

        List<String> text = out.toString().lines().toList();
        assertEquals("7 rows: 3 accepted, 4 rejected; 1 trades; 1 orders rest", text.get(0));
        assertEquals("rejected: 2 UNKNOWN_ORDER, 1 PRICE_OFF_TICK, 1 QUANTITY_NOT_POSITIVE", text.get(1));
        assertTrue(text.get(2).startsWith("  row 4, column price, PRICE_OFF_TICK"), text.get(2));
        assertTrue(text.get(6).matches("market hash [0-9a-f]{16}, state hash [0-9a-f]{16}"), text.get(6));
        assertTrue(text.get(7).matches("[0-9.]+ s"), "seven rows have no rate: " + text.get(7));
        assertEquals(results + ": trades.csv, book.csv, depth.csv, refusals.csv, summary.json", text.get(8));
        assertEquals("", err.toString());
        assertEquals(
                "seq,time_ns,symbol,price,qty,buy_cl_ord_id,sell_cl_ord_id,aggressor\n1,3,ABC,10.00,40,1,2,S\n",
                Files.readString(results.resolve("trades.csv")));
        assertEquals(
                "symbol,side,price,cl_ord_id,open_qty,displayed_qty\nABC,B,10.00,1,60,60\n",
                Files.readString(results.resolve("book.csv")));
        assertEquals(-1, Files.mismatch(json, results.resolve("summary.json")));
        assertTrue(Files.readString(json).contains("\"mode\" : \"engine\""));
    }

    @Test
    void shouldRunAFlowThroughAnExchange() throws IOException {
        assertEquals(
                ExitCodes.DONE,
                run(flow, "--out", results, "--mode", "embedded", "--durability", "memory", "--rate", "1000"),
                err::toString);

        String text = out.toString();
        assertTrue(text.startsWith("7 rows: 3 accepted, 4 rejected; 1 trades; 1 orders rest"), text);
        assertFalse(text.contains("round trips"), "seven rows have no percentiles: " + text);
        assertEquals("", err.toString());
        String json = Files.readString(results.resolve("summary.json"));
        assertTrue(json.contains("\"mode\" : \"embedded\""), json);
        assertTrue(json.contains("\"durability\" : \"memory\""), json);
        assertTrue(json.contains("\"rate_per_second\" : 1000"), json);
        assertTrue(json.contains("\"p99.9\" : "), json);
    }

    @Test
    void shouldGoOnInTheExchangeOfAnEarlierFlow() throws IOException {
        Path data = folder.resolve("data");
        Object[] options = {
            flow, "--out", results, "--mode", "embedded", "--durability", "memory", "--dir", data,
        };
        assertEquals(ExitCodes.DONE, run(options), err::toString);
        assertTrue(Files.isDirectory(data));
        assertTrue(
                out.toString()
                        .contains("the exchange's time is now 1970-01-01T00:00:00.000000007Z, as the flow has it"),
                out::toString);

        assertEquals(ExitCodes.DONE, run(options), err::toString);
        assertTrue(
                out.toString()
                        .contains("orders from earlier flows: 1; this one is participant FLOW-2, times moved by 1 day"),
                out::toString);

        Files.writeString(instruments, INSTRUMENTS.replace("0.01", "0.02"));
        assertEquals(ExitCodes.DONE, run(options), err::toString);
        assertTrue(err.toString().contains("tick_size 0.02 instead of 0.01. Its rows fit"), err::toString);

        err.getBuffer().setLength(0);
        Files.writeString(instruments, INSTRUMENTS.replace("2,0.01", "3,0.01"));
        assertFailure("an earlier flow has defined ABC otherwise; this one has price_decimals 3 instead of 2", options);
        assertFalse(Files.exists(results.resolve("trades.csv")));
    }

    @Test
    void shouldSayThatPriceBandsAreNotEnforced() throws IOException {
        Files.writeString(
                instruments,
                "symbol,price_decimals,tick_size,qty_decimals,lot_size,price_band_pct\n"
                        + "ABC,2,0.01,0,1,10\nDEF,2,0.01,0,1,\nGHI,2,0.01,0,1,5\n");

        assertEquals(ExitCodes.DONE, run(flow, "--out", results), err::toString);

        assertEquals(
                "tally: " + instruments + ": price_band_pct is enforced only with --price-bands (ABC and 1 more)",
                err.toString().strip());
    }

    @Test
    void shouldNameFilesThatAreMissing() throws IOException {
        Path none = folder.resolve("none.csv");
        assertFailure(none + ": no such file or directory", none, "--out", results);
        assertFailure(none + ": no such file", none, "--instruments", instruments, "--out", results);
        assertFailure(none + ": no such file", flow, "--instruments", none, "--out", results);
        Files.delete(instruments);
        assertFailure(
                instruments
                        + ": no such file, nor instruments.csv beside it; one of them holds the flow's instruments, or"
                        + " name them with --instruments",
                flow,
                "--out",
                results);
    }

    @Test
    void shouldTakeTheInstrumentsOfTheFolder() throws IOException {
        Files.move(instruments, folder.resolve("instruments.csv"));

        assertEquals(ExitCodes.DONE, run(flow, "--out", results), err::toString);
    }

    @Test
    void shouldNameFilesThatCannotBeRead() throws IOException {
        assertFailure(folder + ": is a directory, not a file", folder, "--instruments", instruments, "--out", results);
        assertFailure(folder + ": is a directory, not a file", flow, "--instruments", folder, "--out", results);
        Path gzip =
                Files.write(folder.resolve("day.csv.gz"), new byte[] {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, 0, 5});
        assertFailure(gzip + ": ends in the middle of its compressed data", gzip, "--out", results);

        assertTrue(flow.toFile().setReadable(false));
        // Root still reads it.
        assumingThat(
                !Files.isReadable(flow),
                () -> assertFailure(flow + ": may not be read (permission denied)", flow, "--out", results));
    }

    @Test
    void shouldNameAFolderThatCannotBeWritten() throws IOException {
        Path taken = Files.writeString(folder.resolve("taken"), "");
        assertFailure(taken + ": already exists, and is not a directory", flow, "--out", taken);
    }

    @Test
    void shouldNameFileRowColumnAndWhatWasExpected() throws IOException {
        Files.writeString(flow, HEADER + ROWS + "8,NEW,DEF,3,B,,10.00,100\n");
        assertFailure(
                flow + " row 8, column symbol: \"DEF\" is not a symbol of the instruments file",
                flow,
                "--out",
                results);
        Files.writeString(flow, HEADER + "1,NEW,ABC,3,X,,10.00,100\n");
        assertFailure(flow + " row 1, column side: \"X\" is not one of B, S", flow, "--out", results);
        Files.writeString(flow, HEADER + "1,NEW,ABC,3,B,,10,00,100\n");
        assertFailure(flow + " row 1: 9 fields, but the header has 8", flow, "--out", results);
        Files.writeString(flow, "time_ns,action,symbol,cl_ord_id,side,type,price\n");
        assertFailure(flow + " header: column qty is missing; it must name the columns ", flow, "--out", results);
        Files.writeString(flow, "");
        assertFailure(flow + " header: missing; it must name the columns ", flow, "--out", results);
        Files.writeString(flow, HEADER);
        Files.writeString(instruments, "symbol,price_decimals,tick_size,qty_decimals\nABC,2,0.01,0\n");
        assertFailure(instruments + " header: column lot_size is missing; ", flow, "--out", results);
        Files.writeString(instruments, INSTRUMENTS.replace("0.01", "0"));
        assertFailure(
                instruments + " row 1, column tick_size: \"0\" is not a decimal number from ", flow, "--out", results);
    }

    @Test
    void shouldTellTheSameInAnExchange() throws IOException {
        Files.writeString(flow, HEADER + ROWS + "8,NEW,DEF,3,B,,10.00,100\n");
        assertFailure(
                flow + " row 8, column symbol: \"DEF\" is not a symbol of the instruments file",
                flow,
                "--out",
                results,
                "--mode",
                "embedded",
                "--durability",
                "memory");
    }

    @Test
    void shouldCallBadOptionsWrongUsage() throws IOException {
        assertWrongUsage("Missing required parameter: 'FLOW'", "--out", results);
        assertWrongUsage("Missing required option: '--out=DIR'", flow);
        assertWrongUsage("--depth must be 0 or more but was -1", flow, "--out", results, "--depth", "-1");
        assertWrongUsage("'deep' is not an int", flow, "--out", results, "--depth", "deep");
        assertWrongUsage("expected one of [engine, embedded, cluster]", flow, "--out", results, "--mode", "far");
        assertWrongUsage("--mode cluster needs --cluster DIR", flow, "--out", results, "--mode", "cluster");
        assertWrongUsage("--cluster DIR, which is for no other mode", flow, "--out", results, "--cluster", folder);
        assertWrongUsage("--rate is for --mode embedded", flow, "--out", results, "--rate", "5");
        assertWrongUsage("--durability is for --mode embedded", flow, "--out", results, "--durability", "disk");
        assertWrongUsage("--dir is for --mode embedded", flow, "--out", results, "--dir", folder);
        assertWrongUsage(
                "--rate must be 1 or more but was 0", flow, "--out", results, "--mode", "embedded", "--rate", "0");
        Path text = Files.writeString(folder.resolve("day.data"), HEADER);
        assertWrongUsage("name its instruments with --instruments", text, "--out", results);
    }

    @Test
    void shouldExplainItself() {
        assertEquals(ExitCodes.DONE, run("--help"));
        assertTrue(out.toString().startsWith("Usage: tally flow run "), out::toString);
        assertTrue(out.toString().contains("Exit codes:"), out::toString);
    }

    /** One line on standard error, and nothing on standard output. */
    private void assertFailure(String message, Object... options) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        assertEquals(ExitCodes.FAILED, run(options), err::toString);
        assertTrue(err.toString().startsWith("tally: " + message), err::toString);
        assertEquals(1, err.toString().strip().lines().count(), err::toString);
        assertEquals("", out.toString());
    }

    private void assertWrongUsage(String message, Object... options) {
        err.getBuffer().setLength(0);
        assertEquals(ExitCodes.WRONG_USAGE, run(options), err::toString);
        assertTrue(err.toString().contains(message), err::toString);
        assertTrue(err.toString().contains("See 'tally flow run --help'."), err::toString);
        assertEquals(2, err.toString().lines().count(), err::toString);
        assertFalse(Files.exists(results));
    }

    private int run(Object... options) {
        List<String> args = new ArrayList<>(List.of("flow", "run"));
        for (Object option : options) {
            args.add(option.toString());
        }
        return Typed.execute(out, err, args.toArray(String[]::new));
    }
}
