package org.tallystick.archive.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.diff.FolderDiff;
import org.tallystick.archive.diff.PlaceDiff;
import org.tallystick.archive.diff.RunDiff;
import org.tallystick.archive.dump.CommandDump;
import org.tallystick.archive.dump.DumpFilter;
import org.tallystick.archive.dump.DumpFormat;
import org.tallystick.archive.dump.RowOutput;
import org.tallystick.archive.index.Checkpoint;
import org.tallystick.archive.index.CheckpointIndex;
import org.tallystick.archive.listing.NodeLister;
import org.tallystick.archive.query.Explanation;
import org.tallystick.archive.query.Past;
import org.tallystick.archive.query.Place;
import org.tallystick.archive.query.SessionHistory;
import org.tallystick.archive.query.StateAt;
import org.tallystick.archive.replay.Plans;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.replay.ReplayResult;
import org.tallystick.archive.replay.ReplayRun;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.verify.Finding;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;

/** The tools say the same of commands in bundles as of the same commands sent alone. */
abstract class BundledLogContract {
    static final JobProgress QUIET = JobProgress.NONE;
    static final long TOKEN = 0x5a5a_5a5a_5a5a_5a5aL;

    @TempDir
    Path folder;

    final Day alone;
    final Day bundled;
    private final Supplier<Day> days;

    BundledLogContract(Supplier<Day> days) {
        this.days = days;
        alone = days.get().trade(false);
        bundled = days.get().trade(true);
    }

    /** One session whose orders rest, trade, or are rejected. */
    static final class Day {
        final Scenario log;
        final ScenarioClient client;
        final long firstSeq;
        final long begin;
        int orders;

        private final boolean hasRows;
        private final int longBundle;
        private final int[] bundles;

        Day(int rulesVersion) {
            this(rulesVersion, false);
        }

        Day(int rulesVersion, boolean hasRows) {
            this.hasRows = hasRows;
            // More than the 32 bytes to which entries are aligned, so a position inside looks like the end of an entry.
            longBundle = hasRows ? MessageLimits.MAX_ROW_COUNT : 40;
            bundles = new int[] {3, 1, longBundle, 2};
            log = new Scenario(hasRows ? ClockMode.LOG : ClockMode.FLOW).open(genesis -> {
                genesis.rulesVersion = rulesVersion;
            });
            client = log.client(Scenario.OPERATOR, "main").token(TOKEN).attach();
            client.time(Scenario.START_NS + 1_000_000_000L).instrument(1, "ABC");
            client.defineAccount(1, 1, "house");
            client.defineAccount(2, 1, "fund");
            client.tradingPhase(1, TradingPhase.CONTINUOUS);
            if (hasRows) {
                log.stopClock();
                client.time(Long.MIN_VALUE);
            }
            firstSeq = log.lastEvent() + 1;
            begin = log.logPosition();
        }

        Day trade(boolean isBundled) {
            for (int count : bundles) {
                if (isBundled) {
                    send(pack(count));
                } else {
                    order(count);
                }
            }
            return this;
        }

        byte[] pack(int count) {
            return pack(() -> order(count));
        }

        byte[] pack(Runnable commands) {
            return hasRows ? log.rows(commands) : log.packed(commands);
        }

        Day send(byte... message) {
            log.raw(client.connection(), message);
            return this;
        }

        void order(int count) {
            for (int i = 0; i < count; i++) {
                orders++;
                boolean isSell = orders % 3 == 0;
                client.limit(isSell ? 2 : 1, orders, 1, isSell ? Side.SELL : Side.BUY, 100, orders % 7);
            }
        }

        /** The log positions of the orders. */
        List<Long> positions() {
            return dump(log, DumpFormat.TEXT, new DumpFilter().fromPosition(begin + 1)).stream()
                    .map(row -> Long.valueOf(row.split(" ")[1]))
                    .toList();
        }
    }

    @Test
    void shouldReplayByteForByteUpToEveryCommand() throws IOException {
        List<Long> positions = bundled.positions();
        List<Long> others = alone.positions();
        assertEquals(IntStream.of(bundled.bundles).sum(), positions.size());
        for (int i = 0; i < positions.size(); i++) {
            ReplayResult result = replay(bundled.log, Plans.toPosition(positions.get(i)));
            ReplayResult expected = replay(alone.log, Plans.toPosition(others.get(i)));

            assertEquals(List.of(), result.doubts());
            assertEquals(positions.get(i), result.end().logPosition());
            assertEquals(expected.record().events(), result.record().events());
            assertEquals(expected.work().trades(), result.work().trades());
            assertEquals(expected.hashes().market(), result.hashes().market());
        }
        assertExactReplay(bundled);
    }

    @Test
    void shouldDumpEveryCommandWithItsOutcomeInAnyRange() {
        List<String> whole = dump(bundled.log, DumpFormat.TEXT, new DumpFilter().fromPosition(bundled.begin + 1));
        assertEquals(
                withoutPositions(dump(alone.log, DumpFormat.TEXT, new DumpFilter().fromPosition(alone.begin + 1))),
                withoutPositions(whole));

        List<Long> positions = bundled.positions();
        for (int i = 1; i < positions.size(); i++) {
            DumpFilter two = new DumpFilter().fromPosition(positions.get(i - 1)).toPosition(positions.get(i));
            assertEquals(whole.subList(i - 1, i + 1), dump(bundled.log, DumpFormat.TEXT, two));
        }
        DumpFilter second = new DumpFilter().fromSeq(bundled.firstSeq + 1).toSeq(bundled.firstSeq + 1);
        assertEquals(whole.subList(1, 2), dump(bundled.log, DumpFormat.TEXT, second));
    }

    @Test
    void shouldReachAndExplainEveryEventFromStatesAtEndsOfEntries() {
        long end = bundled.log.committed();
        CheckpointIndex index = CheckpointIndex.open(bundled.log, folder, end, true, new CheckpointIndex.Spacing(2, 0));
        assertTrue(index.build(QUIET));
        List<Long> states =
                index.checkpoints().stream().map(Checkpoint::logPosition).toList();
        assertTrue(states.contains(bundled.positions().get(3 + bundled.longBundle)), states::toString);

        Past past = new Past(bundled.log, index, end);
        Past other = Past.withoutIndex(alone.log);
        for (long seq = bundled.firstSeq; seq <= alone.log.lastEvent(); seq++) {
            try (StateAt state = StateAt.reach(past, Place.event(seq), QUIET);
                    StateAt expected = StateAt.reach(other, Place.event(seq), QUIET)) {
                assertEquals(List.of(), state.notes());
                assertEquals(expected.engine().eventSeq(), state.engine().eventSeq());
                assertEquals(expected.engine().marketHash(), state.engine().marketHash());
            }
            assertEquals(explanation(other, seq), explanation(past, seq));
        }
    }

    @Test
    void shouldTellTheSameHistoryOfASession() {
        List<String> history = history(bundled.log);

        assertEquals(history(alone.log), history);
        assertTrue(history.size() > 2 * bundled.longBundle, history::toString);
    }

    @Test
    void shouldCompareRunsAndPlacesInsideABundle() {
        assertTrue(RunDiff.compare(alone.log, bundled.log, 5, QUIET).isSame());
        assertEquals(changes(alone), changes(bundled));
    }

    @Test
    void shouldNameTheMessageInWhichTwoBundlesDiffer() {
        Day other = days.get();
        other.send(other.pack(() -> {
            other.order(1);
            other.client.limit(1, 2, 1, Side.BUY, 101, 2);
            other.orders++;
            other.order(1);
        }));

        String difference =
                FolderDiff.compare(bundled.log, other.log, QUIET).parts().get(1).difference();

        assertTrue(difference.contains("B 2 @ 1.00") && difference.contains("B 2 @ 1.01"), difference);
    }

    @Test
    @Tag("process")
    void shouldVerifyAndCountABundleAsOneEntry() throws IOException {
        assertEquals(findings(alone, "alone"), findings(bundled, "bundled"));
        assertEquals(entries("alone") - alone.orders + bundled.bundles.length, entries("bundled"));
    }

    static String essence(String row) throws IOException {
        JsonNode json = new ObjectMapper().readTree(row);
        return json.get("logPosition") + " " + json.findValuesAsText("clOrdId") + json.findValuesAsText("orderQty");
    }

    static List<String> python(String what, Path node) throws IOException, InterruptedException {
        Path script = Path.of(System.getProperty("tallystick.root", ".."), "client/python/read_recording.py");
        Process python;
        try {
            python = new ProcessBuilder("python3", script.toString(), what, node.toString())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            return Assumptions.abort("python3 is not installed");
        }
        String output = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, python.waitFor(), output);
        return output.lines().toList();
    }

    static void assertExactReplay(Day day) throws IOException {
        ReplayResult result = replay(day.log, ReplayPlan.all());

        assertEquals(List.of(), result.doubts());
        assertEquals(day.log.lastEvent(), result.record().events());
        assertEquals(day.log.engine().counts().commands(), result.work().commands());
        assertEquals(day.log.engine().stateHash(), result.hashes().state());
    }

    static ReplayResult replay(NodeSource node, ReplayPlan plan) throws IOException {
        return new ReplayRun(node, plan, QUIET).run();
    }

    List<String> findings(Day day, String name) throws IOException {
        List<String> problems = new ArrayList<>();
        Path node = day.log.writeTo(folder.resolve(name));
        for (Finding finding :
                new RecordVerification(List.of(node), false, QUIET).run().findings()) {
            problems.add(finding.problem() + " in " + finding.check());
        }
        return problems;
    }

    long entries(String name) {
        try (NodeFolder node = NodeFolder.open(folder.resolve(name))) {
            return NodeLister.list(node, true, QUIET).log().entries();
        }
    }

    static List<String> changes(Day day) {
        List<Long> positions = day.positions();
        return withoutPositions(PlaceDiff.compare(day.log, positions.get(6), positions.get(20), 50, QUIET)
                .lines());
    }

    static List<String> explanation(Past past, long seq) {
        StringWriter text = new StringWriter();
        Explanation.of(past, seq, QUIET).print(new PrintWriter(text));
        return withoutPositions(text.toString().lines().toList());
    }

    static List<String> history(NodeSource node) {
        StringWriter text = new StringWriter();
        new SessionHistory(Past.withoutIndex(node), "main", QUIET)
                .print(new SessionHistory.Range(null, Place.END), false, new PrintWriter(text), QUIET);
        return withoutPositions(text.toString().lines().toList());
    }

    static List<String> dump(NodeSource node, DumpFormat format, DumpFilter filter) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (RowOutput output = RowOutput.to(new PrintStream(bytes, false, StandardCharsets.UTF_8))) {
            new CommandDump(node, filter, format).run(output, QUIET);
        }
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }

    static List<String> withoutPositions(List<String> lines) {
        return lines.stream()
                .map(line -> line.replaceAll("(log position |logPosition=|logPosition\":|^\\S+Z )[\\d,]+", "$1"))
                .toList();
    }
}
