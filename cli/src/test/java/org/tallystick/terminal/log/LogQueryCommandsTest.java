package org.tallystick.terminal.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.Typed;

/** The commands that look into the past of a node, on the folder of an exchange that ran a small flow. */
@Tag("slow")
final class LogQueryCommandsTest {
    private static final String FLOW = """
            time_ns,action,symbol,account,cl_ord_id,side,type,price,qty
            1000000000,PHASE,ABC,,,,CONTINUOUS,,
            2000000000,NEW,ABC,ALICE,1,B,,10.00,100
            3000000000,NEW,ABC,BOB,2,S,,10.00,40
            3000000000,NEW,ABC,BOB,3,S,,10.05,1500
            4000000000,NEW,ABC,BOB,4,S,,10.001,40
            5000000000,NEW,ABC,BOB,5,S,,10.00,0
            6000000000,CANCEL,ABC,ALICE,1,,,,
            7000000000,NEW,ABC,,6,B,,9.50,70
            """;
    private static final String INSTRUMENTS = "symbol,price_decimals,tick_size,qty_decimals,lot_size\nABC,2,0.01,0,1\n";

    @TempDir
    private static Path folder;

    private static Path node;

    private StringWriter out;
    private StringWriter err;

    @BeforeAll
    static void runFlow() throws IOException {
        Path flow = Files.writeString(folder.resolve("day.csv"), FLOW);
        Files.writeString(folder.resolve("day.instruments.csv"), INSTRUMENTS);
        node = folder.resolve("node");
        int exit = Tally.commandLine()
                .setOut(new PrintWriter(new StringWriter()))
                .execute(
                        "flow",
                        "run",
                        flow.toString(),
                        "--mode",
                        "embedded",
                        "--durability",
                        "memory",
                        "--dir",
                        node.toString(),
                        "--out",
                        folder.resolve("run").toString());
        assertEquals(ExitCodes.DONE, exit);
    }

    @BeforeEach
    void begin() {
        out = new StringWriter();
        err = new StringWriter();
    }

    private int log(Object... arguments) {
        List<String> all = new ArrayList<>(List.of("log"));
        Stream.of(arguments).map(Object::toString).forEach(all::add);
        all.addAll(List.of("--dir", node.toString()));
        return Typed.execute(out, err, all.toArray(String[]::new));
    }

    @Test
    void shouldShowTheBookAtATime() throws IOException {
        Path csv = folder.resolve("book.csv");

        assertEquals(ExitCodes.DONE, log("book-at", "1970-01-01T00:00:03Z", "--orders", "--csv", csv), err::toString);

        String text = out.toString();
        assertTrue(text.startsWith("state at 1970-01-01T00:00:03Z\n  engine time 1970-01-01T00:00:03Z"), text);
        assertTrue(text.contains("ABC         CONTINUOUS  10.00  60 @ 10.00  1500 @ 10.05       2"), text);
        assertTrue(text.contains("order #1 of FLOW/ALICE, cl 1: BUY 60 @ 10.00"), text);
        assertEquals("", err.toString());
        assertEquals(
                "symbol,side,price,cl_ord_id,open_qty,displayed_qty\nABC,B,10.00,1,60,60\nABC,S,10.05,3,1500,1500\n",
                Files.readString(csv));
        assertFalse(Files.exists(folder.resolve("node.index")), "a short log needs no index");
    }

    @Test
    void shouldShowOpenOrdersOfAnAccountAndAPlaceByEventAsJson() {
        assertEquals(ExitCodes.DONE, log("book-at", "--seq", "14", "--account", "ALICE", "--json"), err::toString);

        String json = out.toString();
        assertTrue(json.startsWith("{\n  \"asked\" : \"event 14\","), json);
        assertTrue(json.contains("\"openOrders\" : [ {\n    \"orderId\" : 1,"), json);
    }

    @Test
    void shouldCallAnAccountWithoutANameByItsParticipants() {
        assertEquals(ExitCodes.DONE, log("book-at", "--account", "FLOW"), err::toString);
        assertTrue(out.toString().contains("open orders\n"), out::toString);
        assertTrue(out.toString().endsWith("  1 in all\n"), out::toString);

        out.getBuffer().setLength(0);
        assertEquals(ExitCodes.DONE, log("order", "--cl-ord-id", "6", "--account", "FLOW"), err::toString);
        assertTrue(out.toString().contains("ACCEPTED #4 ABC B 70 @ 9.50"), out::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1970-01-01T00:00:03", "yesterday"})
    void shouldRefuseATimeWithoutAZone(String time) {
        assertEquals(ExitCodes.WRONG_USAGE, log("book-at", time));
        assertTrue(err.toString().contains("'" + time + "'"), err::toString);
        assertTrue(err.toString().contains("zone"), err::toString);
    }

    @Test
    void shouldRefuseTwoPlaces() {
        assertEquals(ExitCodes.WRONG_USAGE, log("book-at", "1970-01-01T00:00:03Z", "--seq", "9"));
        assertTrue(err.toString().contains("mutually exclusive"), err::toString);
    }

    @Test
    void shouldSayInOneLineThatThereIsNoSuchName() {
        assertEquals(ExitCodes.FAILED, log("book-at", "--symbol", "DEF"));
        assertEquals(
                "tally: there is no instrument DEF; there are: ABC",
                err.toString().strip());
    }

    @Test
    void shouldSayInOneLineThatThereIsNoSuchEvent() {
        assertEquals(ExitCodes.FAILED, log("book-at", "--seq", "5000"));
        assertTrue(err.toString().startsWith("tally: there is no event 5,000 yet: the last one is "), err::toString);
    }

    @Test
    void shouldMakeAndCheckAnIndex() {
        Path index = folder.resolve("index");

        assertEquals(ExitCodes.DONE, log("index", "--index", index), err::toString);
        assertTrue(out.toString().startsWith(index + ": 0 snapshots, 0 bytes, of "), out::toString);
        assertEquals(ExitCodes.DONE, log("index", "--index", index, "--check"), err::toString);
        assertEquals(ExitCodes.DONE, log("book-at", "--index", index), err::toString);
    }

    @Test
    void shouldRefuseAnIndexInTheNodesFolder() {
        assertEquals(ExitCodes.FAILED, log("index", "--index", node.resolve("index")));
        assertTrue(err.toString().startsWith("tally: the index cannot be in the node's own folder"), err::toString);
    }

    @Test
    void shouldTellTheLifeOfAnOrder() {
        assertEquals(ExitCodes.DONE, log("order", "1"), err::toString);
        assertTrue(
                out.toString().startsWith("order #1: BUY ABC, account FLOW/ALICE, session FLOW/flow"), out::toString);
        assertTrue(
                out.toString().contains("100 entered, 40 filled at 10.00 on average, 0 open: cancelled (REQUESTED)"),
                out::toString);
    }

    @Test
    void shouldSearchForAnOrderWithoutAnIndexButKeepNoneInTheNodesFolder() {
        assertEquals(ExitCodes.DONE, log("order", "1", "--no-index"), err::toString);
        assertTrue(out.toString().startsWith("order #1: BUY ABC"), out::toString);

        assertEquals(ExitCodes.WRONG_USAGE, log("order", "1", "--index=" + node.resolve("index")));
        assertTrue(err.toString().contains("lies in the folder of the node"), err::toString);
    }

    @Test
    void shouldTellTheLifeOfAnOrderByItsClientsName() {
        assertEquals(
                ExitCodes.DONE, log("order", "--cl-ord-id", "3", "--account", "FLOW/BOB", "--json"), err::toString);
        assertTrue(out.toString().contains("\"end\" : \"LIVE\""), out::toString);
    }

    @Test
    void shouldSayThatThereIsNoSuchOrder() {
        assertEquals(ExitCodes.FAILED, log("order", "99"));
        assertEquals("tally: " + node + " has no order #99", err.toString().strip());
        assertEquals(ExitCodes.WRONG_USAGE, log("order", "abc"));
        assertEquals(ExitCodes.WRONG_USAGE, log("order"));
        assertEquals(ExitCodes.WRONG_USAGE, log("order", "1", "--cl-ord-id", "1"));
        assertEquals(ExitCodes.WRONG_USAGE, log("order", "1", "--cl-ord-text", "a"));
        assertEquals(ExitCodes.WRONG_USAGE, log("order", "--cl-ord-text", ""));
        assertEquals(ExitCodes.FAILED, log("order", "--cl-ord-text", "a"));
        assertTrue(err.toString().contains("has no order with the text id a"), err::toString);
    }

    @Test
    void shouldTellASession() {
        assertEquals(ExitCodes.DONE, log("session", "FLOW/flow"), err::toString);
        assertTrue(out.toString().startsWith("session FLOW/flow, number 1\n"), out::toString);
        assertTrue(out.toString().contains("NEGOTIATE FLOW/flow attach="), out::toString);
        assertTrue(out.toString().contains("REJECTED ABC S 0 "), out::toString);
    }

    @Test
    void shouldTellAPartOfASessionAsJsonLines() {
        assertEquals(
                ExitCodes.DONE,
                log("session", "flow", "--from", "1970-01-01T00:00:06Z", "--to", "1970-01-01T00:00:06Z", "--json"),
                err::toString);
        assertTrue(out.toString().contains("\"message\":\"OrderCancelRequest\""), out::toString);
        assertTrue(out.toString().lines().allMatch(line -> line.startsWith("{\"kind\":\"")), out::toString);
    }

    @Test
    void shouldSayThatThereIsNoSuchSession() {
        assertEquals(ExitCodes.FAILED, log("session", "x"));
        assertEquals(
                "tally: there is no session x; there are: FLOW/flow",
                err.toString().strip());
    }

    @Test
    void shouldExplainAnEvent() {
        assertEquals(ExitCodes.DONE, log("explain", "9", "--no-index"), err::toString);
        assertTrue(out.toString().startsWith("event 9: "), out::toString);
        assertTrue(out.toString().contains("  rule   docs/reference/matching-rules.md, "), out::toString);
        assertEquals(ExitCodes.DONE, log("explain", "9", "--json"), err::toString);
        assertTrue(out.toString().contains("\"why\" : ["), out::toString);
    }

    @Test
    void shouldSayThatThereIsNoSuchEventToExplain() {
        assertEquals(ExitCodes.FAILED, log("explain", "7000"));
        Matcher said = Pattern.compile("has no event 7,000: it recorded events 1 to (\\d+)\\. .*\\R  tally (.*)")
                .matcher(err.toString());
        assertTrue(said.find(), err::toString);
        assertTrue(said.group(2).startsWith("log explain " + said.group(1) + " --dir "), err::toString);
        assertEquals(
                ExitCodes.DONE,
                Tally.commandLine()
                        .setOut(new PrintWriter(out))
                        .execute(said.group(2).split(" ")));
        assertEquals(ExitCodes.WRONG_USAGE, log("explain", "0"));
    }

    @Test
    void shouldExplainEitherAnEventOrTheCloseOutOfAnAccount() {
        assertEquals(ExitCodes.WRONG_USAGE, log("explain"));
        assertEquals(ExitCodes.WRONG_USAGE, log("explain", "9", "--close-out", "nobody"));
        assertEquals(ExitCodes.FAILED, log("explain", "--close-out", "nobody"));
        assertTrue(err.toString().contains("there is no account nobody"), err::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"book-at", "explain", "index", "order", "session"})
    void shouldExplainItselfWithExamplesAndExitCodes(String command) {
        assertEquals(ExitCodes.DONE, log(command, "--help"));
        assertTrue(out.toString().contains("Exit codes:"), out::toString);
        assertTrue(out.toString().contains("  tally log " + command + " "), out::toString);
    }

    @Test
    void shouldSayThatAFolderIsNoNode() {
        assertEquals(
                ExitCodes.FAILED,
                Tally.commandLine()
                        .setErr(new PrintWriter(err, true))
                        .execute("log", "explain", "1", "--dir", folder.toString()));
        assertTrue(err.toString().contains("is not the folder of a node's data"), err::toString);
    }
}
