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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.diff.PlaceDiff;
import org.tallystick.archive.diff.RunDiff;
import org.tallystick.archive.diff.RunDiffResult;
import org.tallystick.archive.dump.CommandDump;
import org.tallystick.archive.dump.DumpFilter;
import org.tallystick.archive.dump.DumpFormat;
import org.tallystick.archive.dump.EventDump;
import org.tallystick.archive.dump.RowOutput;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.replay.ReplayRun;
import org.tallystick.archive.scenario.ClearedDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.scenario.SolventDay;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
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
                // A snapshot supplies the names.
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
                "scenario has recorded no liquidation of FIRM/di",
                assertThrows(StorageException.class, () -> closeOut("di")).getMessage());
        assertTrue(assertThrows(IllegalArgumentException.class, () -> closeOut("eve"))
                .getMessage()
                .startsWith("there is no account eve"));
    }

    @Test
    void shouldFindTheDeleveragingsOfAnAccount() {
        Scenario day = new SolventDay(ClockMode.LOG).node;
        CloseOutSearch search = new CloseOutSearch(day, JobProgress.NONE);

        assertEquals(
                "DELEVERAGED SWAP kim -4 @ 93 of=-4 mark=94 spare=124.00",
                Explanation.of(
                                Past.withoutIndex(day),
                                search.deleveragingsOf("kim").get(0),
                                JobProgress.NONE)
                        .line());
        assertEquals(
                "scenario has recorded no deleveraging of FUND/ida",
                assertThrows(StorageException.class, () -> search.deleveragingsOf("ida"))
                        .getMessage());
    }

    @Test
    void shouldShowNewMarginsAndSafeguardsAsDifferences() {
        Scenario day = new SolventDay(ClockMode.LOG).node;
        long snapshot = day.snapshots().get(1).logPosition();

        String changes = String.join(
                "\n",
                PlaceDiff.compare(day, snapshot, Long.MAX_VALUE, 10, JobProgress.NONE)
                        .lines());

        assertTrue(changes.contains("house_range_ppm=60000 from=0.00 initial_ppm=200000"), changes);
        assertTrue(changes.contains("max_price_age_ms=5000 max_jump=10% budget=20.00 STALE"), changes);
    }

    @Test
    void shouldShowTheMoneyOfAnAccountAtAPlace() {
        Place place = Place.event(closeOut("cy"));
        try (StateAt state = StateAt.reach(Past.withoutIndex(DAY), place, JobProgress.NONE)) {
            assertEquals(
                    List.of(
                            "USD of FIRM/di: 1042.00 hold=0.00 margin=65.80 available=976.20",
                            "position of FIRM/di in FUT: -7 unsettled=0.00 maintenance=32.90 liquidation=232"),
                    BookAt.of(place, state, new BookAt.Wish(List.of(), 1, false, null, null, "di"))
                            .money());
        }
    }

    @Test
    void shouldGiveReplayedTradesTheirAccountsAndFeesFromTheFirstAssetOn(@TempDir Path folder) throws IOException {
        Scenario node = new Scenario(ClockMode.LOG).open(ClearedDay::withClearing);
        ScenarioClient ops = node.client(Scenario.OPERATOR, "main");
        ops.defineParticipant(2, "EARLY", 1);
        ops.defineAccount(1, 2, "");
        ops.instrument(1, "ABC").tradingPhase(1, TradingPhase.CONTINUOUS);
        node.client("EARLY", "early").limit(1, 1, 1, Side.BUY, 100, 1).limit(1, 2, 1, Side.SELL, 100, 1);

        new ReplayRun(new ClearedDay(node).node, ReplayPlan.all().writing(folder, false), JobProgress.NONE).run();

        List<String> trades = Files.readAllLines(folder.resolve("trades.csv")).stream()
                .map(line -> line.split(",", 8)[7])
                .toList();
        assertEquals(
                List.of("aggressor,buy_account,sell_account,buy_fee,sell_fee", "S,,,,", "B,ann,bob,0.10,0.04"),
                trades.subList(0, 3));
        assertEquals("S,di,the house,0.00,0.00", trades.get(6));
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

    /**
     * The ids of orders and trades also appear in transfers, and as the client order ids of the liquidation account.
     */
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
