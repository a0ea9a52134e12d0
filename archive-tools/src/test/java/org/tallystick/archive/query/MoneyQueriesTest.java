package org.tallystick.archive.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.archive.diff.PlaceDiff;
import org.tallystick.archive.diff.RunDiff;
import org.tallystick.archive.diff.RunDiffResult;
import org.tallystick.archive.dump.CommandDump;
import org.tallystick.archive.dump.DumpFilter;
import org.tallystick.archive.dump.DumpFormat;
import org.tallystick.archive.dump.EventDump;
import org.tallystick.archive.dump.RowOutput;
import org.tallystick.archive.scenario.ClearedDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.node.storage.StorageException;
import org.tallystick.testing.Golden;

/** Dumps, searches and differences of a day with money. */
final class MoneyQueriesTest {
    private static final Scenario DAY = new ClearedDay(ClockMode.LOG).node;

    private static String dump(DumpFilter filter, DumpFormat format, boolean ofEvents) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (RowOutput out = RowOutput.to(new PrintStream(bytes))) {
            if (ofEvents) {
                new EventDump(DAY, filter, format).run(out, JobProgress.NONE);
            } else {
                new CommandDump(DAY, filter, format).run(out, JobProgress.NONE);
            }
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static long closeOut(String account) {
        return new CloseOutSearch(DAY, JobProgress.NONE).of(account).get(0);
    }

    @Test
    void shouldDumpAmountsWithTheDecimalsAndSymbolsOfTheirAssets() throws IOException {
        String json = String.join(
                "",
                dump(new DumpFilter().type("ClearingSet"), DumpFormat.JSONL, true),
                dump(new DumpFilter().type("MarkSet").symbol("PERP"), DumpFormat.JSONL, true),
                dump(new DumpFilter().type("TransferBooked").symbol("GOLD").limit(1), DumpFormat.JSONL, true),
                // A snapshot tells the names.
                dump(new DumpFilter().type("ClosedOut").fromSeq(closeOut("bob")), DumpFormat.JSONL, true));
        Golden.check(
                "money/dumps.txt",
                json.replaceAll("\"engineTime.*\"topic\"", "\"topic\"")
                        + dump(new DumpFilter().type("ClosedOut"), DumpFormat.CSV, true)
                        + dump(new DumpFilter().order("1"), DumpFormat.TEXT, true)
                        + dump(new DumpFilter().topic("money").limit(6), DumpFormat.TEXT, false));
    }

    @Test
    void shouldFindTheCloseOutsOfAnAccount() {
        List<String> lines = new CloseOutSearch(DAY, JobProgress.NONE)
                .of("FIRM/cy").stream()
                        .map(seq -> Explanation.of(Past.withoutIndex(DAY), seq, JobProgress.NONE)
                                .line()
                                .substring(0, 18))
                        .toList();

        assertEquals(List.of("CLOSED_OUT FUT cy ", "CLOSED_OUT PERP cy"), lines);
        assertEquals(
                "scenario has recorded no close-out of FIRM/di",
                assertThrows(StorageException.class, () -> closeOut("di")).getMessage());
        assertTrue(assertThrows(IllegalArgumentException.class, () -> closeOut("eve"))
                .getMessage()
                .startsWith("there is no account eve"));
    }

    @Test
    void shouldTellTheLifeOfAnOrderOfTheHouse() {
        StringWriter text = new StringWriter();
        new OrderSearch(DAY, JobProgress.NONE).byOrderId(10).print(new PrintWriter(text, true));

        assertTrue(text.toString().startsWith("order #10: SELL FUT, account the house, session none"), text::toString);
    }

    @Test
    void shouldShowWhatARunChangedOfMoneyAndPositions() throws IOException {
        long after = Explanation.of(Past.withoutIndex(DAY), closeOut("cy"), JobProgress.NONE)
                .at()
                .logPosition();
        PlaceDiff.Result run = PlaceDiff.compare(DAY, after - 1, after, 10, JobProgress.NONE);

        Golden.check(
                "money/run-diff.txt",
                String.join("\n", run.lines().subList(2, run.lines().size())) + "\n");
    }

    @Test
    void shouldNotCallTwoPlacesTheSameThatDifferByADeposit() {
        Scenario node = new ClearedDay(ClockMode.LOG).node;
        long before = node.logPosition();
        node.client(Scenario.OPERATOR, "late").command("DepositRequest assetId=99 accountId=11 amount=1");

        assertFalse(PlaceDiff.compare(node, before, Long.MAX_VALUE, 10, JobProgress.NONE)
                .isSame());
    }

    /** The ids of orders and trades also stand in transfers, and as the client order ids of the house. */
    @Test
    void shouldFindNoDifferenceInARunWithOtherIds() {
        Scenario other = new Scenario(ClockMode.LOG).open(genesis -> {
            genesis.rulesVersion = 3;
            genesis.shard = 5;
        });

        RunDiffResult result = RunDiff.compare(DAY, new ClearedDay(other).node, 5, JobProgress.NONE);

        assertTrue(result.isSame(), () -> String.join("\n", result.lines()));
    }
}
