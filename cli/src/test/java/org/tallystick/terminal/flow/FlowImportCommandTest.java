package org.tallystick.terminal.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.Typed;

final class FlowImportCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    private Path messages(final String text) throws IOException {
        return Files.writeString(folder.resolve("AAPL_2012-06-21_34200000_57600000_message_1.csv"), text);
    }

    private int run(final Object... options) {
        final String[] args = new String[options.length + 2];
        args[0] = "flow";
        args[1] = "import";
        for (int i = 0; i < options.length; i++) {
            args[i + 2] = options[i].toString();
        }
        return Typed.execute(out, err, args);
    }

    @Test
    void shouldSettleTheDoubtsAboutSideFilesByOptions() throws IOException {
        Path levels = Files.writeString(folder.resolve("levels.csv"), """
                symbol,timestamp,is_snapshot,side,price,amount
                ABC,2026-01-04 23:59,true,bid,100,5
                ABC,2026-01-04 23:59,true,ask,101,5
                ABC,2026-01-05 00:01,false,ask,101,6
                """);
        Path trades = Files.writeString(
                folder.resolve("trades.csv"), "timestamp,side,price,amount\n2026-01-05 00:00,sell,20,300\n");
        Path rates = Files.writeString(folder.resolve("rates.csv"), "time,funding_rate\n2026-01-05 09:00,0.01\n");
        Path flow = folder.resolve("flow.csv");
        String command = "--format|tardis|" + levels + "|--trades|" + trades + "|--funding|" + rates + "|--out|" + flow
                + "|--zone|Asia/Tokyo";

        assertEquals(ExitCodes.FAILED, run((Object[]) command.split("\\|")), out::toString);
        assertTrue(err.toString().contains("accept it with --trust " + trades), err::toString);
        assertTrue(err.toString().contains("give --rate-unit percent"), err::toString);
        assertFalse(Files.exists(flow));

        String settled = command + "|--rate-unit|percent|--trades-unit|0.01|--trust|";
        assertEquals(ExitCodes.DONE, run((Object[]) (settled + trades).split("\\|")), err::toString);
        assertFalse(out.toString().contains("warning"), out::toString);
        assertTrue(Files.readString(flow).matches("(?s).*,IOC,20,3,.*,FUNDING,ABC,.*,0\\.0001\\n.*"));

        assertEquals(ExitCodes.WRONG_USAGE, run((Object[]) (settled + flow).split("\\|")));
    }

    @Test
    void shouldImportVerifyAndRun() throws IOException {
        final Path messages = messages("34200,1,1,10,5853000,1\n34201,4,1,10,5853000,1\n34202,5,0,1,5853000,1\n");
        final Path orderbook = Files.writeString(folder.resolve("book.csv"), "5854000,100,5853000,10\n");
        final Path flow = folder.resolve("new/aapl.csv.gz");
        final Path json = folder.resolve("import.json");

        assertEquals(
                ExitCodes.DONE,
                run(
                        "--format",
                        "lobster",
                        messages,
                        "--orderbook",
                        orderbook,
                        "--trust",
                        orderbook,
                        "--out",
                        flow,
                        "--verify",
                        "--json",
                        json),
                err::toString);
        assertEquals(
                ExitCodes.DONE,
                Typed.execute(
                        out,
                        err,
                        "flow",
                        "run",
                        flow.toString(),
                        "--out",
                        folder.resolve("run").toString()),
                err::toString);

        assertTrue(out.toString().startsWith(flow + ": 4 rows"), out::toString);
        assertTrue(out.toString().contains("skipped: execution of a hidden order"), out::toString);
        assertTrue(
                out.toString()
                        .contains("verified: 1 of 1 recorded executions reproduced, 100 % (0 different, 0 missing)"),
                out::toString);
        final String figures = Files.readString(json);
        assertTrue(figures.contains("\"HIDDEN\" : {"), figures);
        assertTrue(figures.contains("\"reproduced\" : 1"), figures);
        assertEquals("", err.toString());
    }

    @Test
    void shouldImportTheTwoTablesOfShenzhen() throws IOException {
        final Path orders = Files.writeString(
                folder.resolve("20240102_orders.csv"),
                "ApplSeqNum,SecurityID,Side,OrdType,Price,OrderQty,TransactTime\n1,000001,1,2,10.5,300,09:30:00.000\n");
        final Path trades = Files.writeString(
                folder.resolve("trades.csv"),
                "ApplSeqNum,SecurityID,BidApplSeqNum,OfferApplSeqNum,LastPx,LastQty,ExecType,TransactTime\n");
        final Path flow = folder.resolve("a.csv");

        assertEquals(ExitCodes.DONE, run("--format", "szse", orders, "--trades", trades, "--out", flow), err::toString);
        assertTrue(Files.readString(flow).contains("1704159000000000000,NEW,000001,1,B,"));
        assertWrongUsage("--trades belongs to", "--format", "mbo", orders, "--trades", trades, "--out", flow);
    }

    @Test
    void shouldFailWhereTooFewExecutionsAreReproduced() throws IOException {
        final Path messages = messages(
                "34200,1,1,10,5853000,1\n34200,1,2,10,5853000,1\n34201,4,2,10,5853000,1\n34202,4,1,20,5853000,1\n");
        final Path flow = folder.resolve("a.csv");

        assertEquals(ExitCodes.FAILED, run("--format", "lobster", messages, "--out", flow, "--verify"));
        assertTrue(out.toString().contains("0 of 2 recorded executions reproduced, 0 %"), out::toString);
        assertTrue(out.toString().contains("1 executions out of turn"), out::toString);
        assertTrue(out.toString().contains("first difference: aggressor "), out::toString);
        assertEquals(ExitCodes.DONE, run("--format", "lobster", messages, "--out", flow, "--verify-at-least", "0"));
        assertEquals(ExitCodes.DONE, run("--format", "lobster", messages, "--out", flow));
    }

    @Test
    void shouldFailWhereTheFlowMakesATradeThatWasNotRecorded() throws IOException {
        final Path messages = messages("34200,1,1,10,5853000,1\n34201,4,1,5,5853000,1\n34202,1,2,5,5853000,-1\n");

        assertEquals(
                ExitCodes.FAILED, run("--format", "lobster", messages, "--out", folder.resolve("a.csv"), "--verify"));
        assertTrue(out.toString().contains("1 of 1 recorded executions reproduced, 50 %"), out::toString);
        assertTrue(out.toString().contains("1 trades that were not recorded"), out::toString);
    }

    @Test
    void shouldTellMalformedInputInOneLine() throws IOException {
        final Path messages = messages("34200,1,1,10,5853000,1\n34200,9,2,10,5853000,1\n");

        assertEquals(ExitCodes.FAILED, run("--format", "lobster", messages, "--out", folder.resolve("a.csv")));
        assertEquals(
                "tally: " + messages + " row 2, column type: \"9\" is not a type of event from 1 to 7",
                err.toString().strip());
        err.getBuffer().setLength(0);
        final Path missing = folder.resolve("01302019.NASDAQ_ITCH50");
        assertEquals(ExitCodes.FAILED, run("--format", "itch", missing, "--out", folder.resolve("a.csv")));
        assertEquals("tally: " + missing + ": no such file", err.toString().strip());
    }

    @Test
    void shouldCallBadOptionsWrongUsage() {
        final Path flow = folder.resolve("a.csv");
        assertWrongUsage("--date is needed", "--format", "itch", "x", "--out", flow);
        assertWrongUsage("--symbol is needed", "--format", "lobster", "x", "--out", flow, "--date", "2012-06-21");
        assertWrongUsage("--orderbook belongs to", "--format", "mbo", "x", "--out", flow, "--orderbook", "y");
        assertWrongUsage("ends in neither", "--format", "mbo", "x", "--out", folder.resolve("a.txt"));
        assertWrongUsage("price decimals must be", "--format", "mbo", "x", "--out", flow, "--price-decimals", "10");
        assertWrongUsage("must be from 0 to 100", "--format", "mbo", "x", "--out", flow, "--verify-at-least", "101");
        assertWrongUsage("Missing required", "x", "--out", flow);
    }

    private void assertWrongUsage(final String message, final Object... options) {
        err.getBuffer().setLength(0);
        assertEquals(ExitCodes.WRONG_USAGE, run(options), err::toString);
        assertTrue(err.toString().contains(message), err::toString);
    }

    @Test
    void shouldSayThatTimesInNoKnownUnitLieIn1970() throws IOException {
        final Path table = messages("ts_event,action,side,price,size,order_id,symbol\n45453.5625,A,B,0.25,300,1,E\n");
        assertEquals(ExitCodes.DONE, run("--format", "mbo", table, "--out", folder.resolve("flow.csv")), err::toString);
        assertTrue(out.toString().contains("the flow begins in 1970: its first time, 45453,"), out::toString);
    }
}
