package org.tallystick.archive.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.diff.FolderDiff;
import org.tallystick.archive.dump.DumpFilter;
import org.tallystick.archive.dump.DumpFormat;
import org.tallystick.archive.dump.DumpResult;
import org.tallystick.archive.dump.EventDump;
import org.tallystick.archive.dump.EventTail;
import org.tallystick.archive.dump.RowOutput;
import org.tallystick.archive.export.FileExport;
import org.tallystick.archive.export.StoreExport;
import org.tallystick.archive.export.TestPostgres;
import org.tallystick.archive.reconcile.CheckReport;
import org.tallystick.archive.reconcile.StoreCheck;
import org.tallystick.archive.scenario.ChangingDay;
import org.tallystick.archive.scenario.ClearedDay;
import org.tallystick.archive.scenario.FairDay;
import org.tallystick.archive.scenario.OrderTypesDay;
import org.tallystick.archive.scenario.QuotingDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.scenario.SolventDay;
import org.tallystick.archive.scenario.TakeoverDay;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.store.FileFormat;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.verify.Problem;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.client.EventHandler;
import org.tallystick.client.FrameReader;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.node.storage.Frames;

/**
 * Sends every event of the schema through every reader. An engine makes the events, so that they agree with each other
 * and with the log. A new event fails here until the recorded day leads to it.
 */
@Tag("slow")
final class EveryEventTest {
    private static final WireSchema SCHEMA = WireSchema.events();
    private static final long SECOND_NS = 1_000_000_000L;

    /** Names of the recorded events, in their order. */
    private static final List<String> EVENTS = new ArrayList<>();

    @TempDir
    private static Path folder;

    private static Scenario day;
    private static NodeFolder node;

    @BeforeAll
    static void record() throws IOException {
        day = new OrderTypesDay(ClockMode.LOG).node;
        ScenarioClient operator = day.client(Scenario.OPERATOR, "more");
        addOrders(operator);
        addSessions();
        addBlocks(day.client(Scenario.OPERATOR, "hashes"));
        addProtection(operator);
        new SolventDay(new ClearedDay(day).withReset()).withClockReset().withoutJoining();
        new ChangingDay(day);
        ClearedDay.reconciled(day);
        new FairDay(OrderTypesDay.countReports(day));
        new QuotingDay(day);
        ScenarioClient zones = day.client(Scenario.OPERATOR, "zones");
        OrderTypesDay.upgradeMembers(day, zones, 7);
        zones.command("CalendarZoneRequest calendar=DAY zone=Pacific/Auckland");
        VerifyingKey key = new VerifyingKey("b".repeat(64));
        ScenarioClient admin = day.client(Scenario.OPERATOR, "keys", new VerifyingKey("a".repeat(64)), true);
        admin.registerKey("ALICE", "desk", key, Set.of(KeyRole.VIEW));
        admin.revokeKey(key);
        admin.registerToken("c".repeat(64), "ALICE", Set.of(KeyRole.TRADE), "a bot", 1);
        admin.revokeToken("c".repeat(64), "ALICE");
        admin.logOut(7, 9);
        TakeoverDay.retire(day, 1);
        read((seq, topic, templateId, buffer, offset, length) -> EVENTS.add(SCHEMA.nameOf(templateId)));
        node = NodeFolder.open(day.writeTo(folder.resolve("node")));
    }

    private static void addOrders(ScenarioClient operator) {
        ScenarioClient bob = day.client("BOB", "b2");
        operator.tradingPhase(1, TradingPhase.OPENING_AUCTION);
        bob.limit(2, 90_001, 1, Side.BUY, 1_050, 10).reduce(2, 90_001, ScenarioClient.ABSENT, 1, 3);
        day.timer(1);
        bob.massCancel(2, 90_002, 1, Side.BUY);
        bob.massCancel(1, 90_003, 1, Side.BUY);
    }

    private static void addProtection(ScenarioClient operator) {
        IntStream.range(0, 3).forEach(member -> day.connect("tallystick-node-" + member + "/3r4"));
        OrderTypesDay.upgrade(day, operator, 3);
        operator.calendar(
                "DAY",
                ScenarioClient.ABSENT,
                List.of(new ScheduledStep(day.timeNs() + 60 * SECOND_NS, TradingPhase.CLOSED, 5)));
        operator.command("ScheduleRequest instrumentId=2 calendar=DAY")
                .command("StepRequest instrumentId=2 stepAction=SKIP")
                .command("ProtectionRequest instrumentId=2 collar=2.5")
                .command(OperatorCommand.of("ReferencePriceRequest")
                        .set("instrumentId", 2)
                        .set("price", 1_000));
        long tradeId = day.engine().venue().exchange().nextTradeId();
        day.client("ALICE", "a2").limit(1, 90_006, 2, Side.SELL, 1_000, 1);
        day.client("BOB", "b4").limit(2, 90_007, 2, Side.BUY, 1_000, 1);
        operator.command("TradeBustRequest instrumentId=2 tradeId=" + tradeId)
                .command("LimitRequest participantId=3 limitKind=DAY_VALUE limitValue=0.0001")
                .command("KillRequest participantId=3")
                .command("SharesRequest reservePercent=20 guaranteedPercent=2");
        operator.removeSession(3, day.client("BOB", "b5").terminate().sessionId());
    }

    private static void addSessions() {
        ScenarioClient bob = day.client("BOB", "b3")
                .terms(CancelOnDisconnect.BOTH, SECOND_NS)
                .attach();
        long next = bob.nextClientSeq();
        bob.nextClientSeq(next + 1).limit(2, 90_004, 1, Side.BUY, 900, 10).sequenceFill(next + 2);
        bob.negotiate("ALICE", "other", 9).token(5).limit(2, 90_005, 1, Side.BUY, 900, 10);
        day.disconnect(bob.connection()).newTerm(2).timer(12);
    }

    /** Three members state hashes of three blocks: one differs, then all agree, then all differ. */
    private static void addBlocks(ScenarioClient client) {
        long[] members = IntStream.range(0, 3)
                .mapToLong(member -> day.connect(NodePrincipal.of(member)))
                .toArray();
        long block = 1;
        for (long[] hashes : new long[][] {{1, 2, 1}, {3, 3, 3}, {4, 5, 6}}) {
            day.timer(10);
            block++;
            for (int member = 0; member < members.length; member++) {
                client.connection(members[member]).blockHash(member, members.length, block, hashes[member]);
            }
        }
    }

    /** No log of a test is long enough to forget references. The users of {@link SolventDay#withForgottenReferences} read that event. */
    @Test
    void shouldHaveEveryEventOfTheSchema() {
        assertEquals(
                List.of("FrameHeader", "EventPrefix", "ReferencesForgotten"),
                SCHEMA.messages().stream()
                        .map(WireMessage::name)
                        .filter(name -> !EVENTS.contains(name))
                        .toList());
    }

    private static void read(EventHandler handler) {
        try (EventReader reader = new EventReader(day, handler)) {
            while (reader.next()) {
                // The handler takes the events.
            }
            assertNull(reader.damage());
        }
    }

    @Test
    void shouldExportAndCheckInDuckDb() {
        assertExportsAndChecks("duckdb:" + folder.resolve("day.duckdb"));
    }

    @Test
    @Tag("process")
    void shouldExportAndCheckInPostgres() {
        assertExportsAndChecks(TestPostgres.newAddress());
    }

    private static void assertExportsAndChecks(String address) {
        ExportOptions withBooks = new ExportOptions(ExportTable.OF_EVENTS, 1_000_000, 3);
        new StoreExport(RowStore.at(address), withBooks, JobProgress.NONE).recorded(node, Long.MAX_VALUE, () -> false);

        CheckReport report = new StoreCheck(node, RowStore.at(address), true, JobProgress.NONE).run();

        assertEquals(List.of(), report.differences());
        assertEquals(
                EVENTS.size(),
                report.tables().stream().mapToLong(CheckReport.Table::inStore).sum());
    }

    @Test
    void shouldExportFiles() {
        List<String> tables =
                ExportTable.OF_EVENTS.stream().map(ExportTable::tableName).toList();
        FileExport.Request request =
                new FileExport.Request(FileFormat.CSV, tables, 0, 0, 60, Long.MIN_VALUE, Long.MAX_VALUE);

        List<FileExport.Written> files =
                new FileExport(folder.resolve("files"), request, JobProgress.NONE).run(node, () -> false);

        assertEquals(
                EVENTS.size(),
                files.stream().mapToLong(FileExport.Written::rows).sum());
    }

    @Test
    void shouldDumpAndTail() {
        for (DumpFormat format : DumpFormat.values()) {
            List<String> dumped =
                    lines(out -> new EventDump(node, new DumpFilter(), format).run(out, JobProgress.NONE));
            List<String> tailed = lines(out -> new EventTail(new DumpFilter(), format, out).show(node, 1, 0));

            assertEquals(dumped, tailed);
            if (format != DumpFormat.TEXT) {
                assertNames(dumped.subList(format == DumpFormat.CSV ? 1 : 0, dumped.size()));
            }
        }
    }

    private static List<String> lines(Function<RowOutput, DumpResult> writing) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (RowOutput out = RowOutput.to(new PrintStream(bytes))) {
            assertEquals(new DumpResult(EVENTS.size(), null), writing.apply(out));
        }
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private static void assertNames(List<String> lines) {
        assertEquals(EVENTS.size(), lines.size(), lines::toString);
        for (int i = 0; i < lines.size(); i++) {
            assertTrue(lines.get(i).contains(EVENTS.get(i)), lines.get(i));
        }
    }

    @Test
    void shouldExplain() {
        for (String event : Set.copyOf(EVENTS)) {
            Explanation explanation =
                    Explanation.of(Past.withoutIndex(day), EVENTS.indexOf(event) + 1, JobProgress.NONE);

            assertEquals(event, explanation.at().event());
            assertFalse(explanation.rules().isEmpty(), event);
        }
    }

    @Test
    void shouldTellTheLifeOfEveryOrder() {
        OrderView view = new OrderView();
        Set<Long> orders = new TreeSet<>();
        read((seq, topic, templateId, buffer, offset, length) -> {
            if (OrderView.isIn(templateId)) {
                orders.add(view.of(templateId, buffer, offset).orderId());
            }
        });

        for (long order : orders) {
            assertEquals(
                    1,
                    new OrderSearch(day, JobProgress.NONE)
                            .byOrderId(order)
                            .orders()
                            .size());
        }
    }

    @Test
    void shouldVerifyAndCompare() {
        // The folder has no high-water mark and no vote, and its term and the hashes of its members are made up.
        Set<Problem> expected = Set.of(
                Problem.MARK_MISSING,
                Problem.VOTE_MISSING,
                Problem.BLOCK_REPORT_DIFFERS,
                Problem.ENTRY_UNREADABLE,
                Problem.RECORDING_LOG_DAMAGED);

        assertEquals(
                List.of(),
                new RecordVerification(List.of(node.path()), false, JobProgress.NONE)
                        .run().findings().stream()
                                .filter(finding -> !expected.contains(finding.problem()))
                                .toList());
        assertTrue(FolderDiff.compare(node, node, JobProgress.NONE).isSame());
    }

    @Test
    void shouldRebuildTheMarketInTheClientLibrary() {
        try (MarketFeed feed = new MarketFeed();
                Frames frames = day.frames(day.events(), 0, Long.MAX_VALUE)) {
            FrameReader reader = new FrameReader(feed.input());
            while (frames.next()) {
                reader.onFrame(frames.buffer(), frames.dataOffset(), frames.dataLength());
            }

            assertEquals(EVENTS.size(), feed.seq());
            assertEquals(day.engine().marketHash(), feed.market().marketHash());
            assertEquals(
                    feed.market().marketHash(),
                    MarketFeed.restore(feed.save()).market().marketHash());
        }
    }

    @Test
    @Tag("process")
    void shouldReadInPython() throws IOException, InterruptedException {
        Path script = Path.of(System.getProperty("tallystick.root", ".."), "client/python/read_recording.py");
        Process python;
        try {
            python = new ProcessBuilder(
                            "python3", script.toString(), "events", node.path().toString())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            python = Assumptions.abort("python3 is not installed");
        }
        String output = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(0, python.waitFor(), output);
        assertNames(output.lines().toList());
        assertTrue(
                output.contains("\"settledValue\":" + BigInteger.valueOf(10_000).shiftLeft(124) + ","), output);
        assertTrue(output.contains("\"change\":-7,"), output);
    }
}
