package org.tallystick.archive.source;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.archive.dump.DumpFilter;
import org.tallystick.archive.dump.DumpFormat;
import org.tallystick.archive.export.RecordedEvents;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.purge.Bound;
import org.tallystick.archive.query.Past;
import org.tallystick.archive.query.Place;
import org.tallystick.archive.query.StateAt;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.replay.Plans;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.replay.live.LivePlay;
import org.tallystick.archive.replay.live.PlayResult;
import org.tallystick.archive.replay.live.Speed;
import org.tallystick.archive.restore.RecordSpan;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.seal.RecordedRange;
import org.tallystick.archive.seal.SealSource;
import org.tallystick.archive.seal.SealTerms;
import org.tallystick.archive.seal.SealWriter;
import org.tallystick.archive.seal.Sealer;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowSink;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.ReaderState;
import org.tallystick.client.seal.InclusionProof;
import org.tallystick.client.seal.Leaves;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.FrameJoining;
import org.tallystick.codecs.types.Side;
import org.tallystick.node.storage.Frames;

/** Rows and joined frames, as the tools and the library read them. */
final class JoinedLogTest extends BundledLogContract {
    JoinedLogTest() {
        super(() -> new Day(4, true));
    }

    @Test
    void shouldSeekEveryPlaceThatReadingPasses() {
        assertEquals(3, joinedFrames(bundled.log));
        try (EventReader reader = new EventReader(bundled.log);
                EventReader seeker = new EventReader(bundled.log)) {
            reader.seekSeq(bundled.firstSeq);
            for (long position : bundled.positions()) {
                seeker.seekLogPosition(position);
                assertEquals(reader.place(), seeker.place());
                assertTrue(reader.next());
                seeker.seekSeq(reader.nextSeq());
                assertEquals(reader.place(), seeker.place());
                assertEquals(position, seeker.logPositionBefore());
            }
            assertFalse(reader.next());
        }
    }

    @Test
    void shouldPublishTheSamePacketsAndDropCopiesAcrossRestarts() {
        List<String> expected = published(alone.log, false);

        assertTrue(expected.size() > alone.orders, expected::toString);
        assertEquals(expected, published(bundled.log, false));
        assertEquals(expected, published(bundled.log, true));
    }

    private static List<String> published(Scenario node, boolean isRestarted) {
        List<String> told = new ArrayList<>();
        ReaderState state = new ReaderState();
        while (state.feed().seq() < node.lastEvent()) {
            state.onPacket(packet -> {
                byte[] bytes = new byte[packet.capacity()];
                packet.getBytes(0, bytes);
                told.add(Arrays.toString(bytes));
            });
            state.feed().dropCopy().subscribeAll(new DropCopyListener() {
                @Override
                public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
                    told.add(report.toString().replaceAll("logPosition=\\d+", ""));
                }
            });
            try (EventReader reader = new EventReader(node, state.feed().input())) {
                reader.seekSeq(state.feed().seq() + 1);
                assertEquals(state.feed().checkpoint(), reader.place());
                do {
                    assertTrue(reader.next());
                    state.feed().input().onCheckpoint(reader.place());
                } while (!isRestarted && reader.nextSeq() <= node.lastEvent());
            }
            state = ReaderState.restore(state.save());
        }
        return told;
    }

    @Test
    void shouldExportTheSameRowsOnceAcrossRestarts() {
        List<String> expected = exported(alone.log, Integer.MAX_VALUE);

        assertEquals(alone.log.lastEvent(), expected.size());
        assertEquals(expected, exported(bundled.log, 7));
    }

    private static List<String> exported(Scenario node, int transactionsALife) {
        List<String> rows = new ArrayList<>();
        Names names = new Names();
        ExportCheckpoint at = ExportCheckpoint.START;
        ExportOptions options = new ExportOptions(ExportTable.OF_EVENTS, 0, 1);
        RowSink sink = batch -> ExportTable.OF_EVENTS.forEach(table -> addRows(batch.rows(table), rows));
        while (at.lastSeq() < node.lastEvent()) {
            new RecordedEvents(node).check(at);
            try (ExportFeed feed = new ExportFeed(options, names, at, sink);
                    EventReader reader = new EventReader(node, feed)) {
                reader.seekSeq(at.lastSeq() + 1);
                for (int i = 0; i < transactionsALife && reader.next(); i++) {
                    feed.onCheckpoint(reader.place());
                }
                at = feed.finish();
            }
        }
        return rows.stream().sorted().toList();
    }

    /** Leaves out the second column, the log position. */
    private static void addRows(TableRows table, List<String> to) {
        IntStream.range(0, table.count())
                .forEach(
                        row -> to.add(IntStream.range(0, table.table().columns().size())
                                .filter(column -> column != 1)
                                .mapToObj(column -> table.shown(row, column))
                                .toList()
                                .toString()));
    }

    @Test
    void shouldSealTheSameTreeWithAndWithoutJoining() throws IOException {
        Day plain = switched(FrameJoining.OFF).trade(true).trade(true);
        Day joined = switched(FrameJoining.ON).trade(true);
        seal(joined.log);
        SealFolder seal = seal(joined.trade(true).log);
        Leaves leaves = new Leaves(seal.salt());
        RecordedRange record = new RecordedRange(List.of(() -> joined.log));

        assertEquals(0, joinedFrames(plain.log));
        assertEquals(plain.log.lastEvent(), seal.state().size());
        new RecordedRange(List.of(() -> plain.log))
                .read(plain.firstSeq + 1, plain.firstSeq + 20, (seq, topic, templateId, frame, offset, length) -> {
                    InclusionProof proof = seal.inclusion(seq, Leaves.Part.WHOLE, record);
                    assertEquals(seq, proof.verify(seal.key()).seq());
                    assertArrayEquals(
                            leaves.of(seq, topic, frame, offset, length).extra(Leaves.Part.WHOLE), proof.extra());
                });
    }

    private static Day switched(FrameJoining joining) {
        Day day = new Day(4, true);
        day.client.command(OperatorCommand.of("FrameJoiningRequest").set("joining", joining.value()));
        return day;
    }

    private SealFolder seal(NodeSource node) throws IOException {
        try (SealWriter writer = SealWriter.open(new SealTerms(folder.resolve("seal"), null, null, 0))) {
            new Sealer(writer, Duration.ofMinutes(1), QUIET)
                    .run(List.of(SealSource.of("node", () -> node)), List.of(), false);
        }
        return SealFolder.open(folder.resolve("seal"));
    }

    @Test
    void shouldRestoreUpToTheRowsBeforeAnEvent() {
        long inside = RecordSpan.positionOfEvent(bundled.log, bundled.firstSeq + 20);
        RecordSpan span = RecordSpan.of(bundled.log, inside, new Bound("all", 0, 0), QUIET);

        assertEquals(bundled.positions().get(3), span.logTo());
        try (StateAt state = StateAt.reach(Past.withoutIndex(bundled.log), Place.position(span.logTo()), QUIET)) {
            assertEquals(state.replay().eventPosition(), span.eventsTo().position());
            assertEquals(state.engine().runningHash(), span.eventsTo().runningHash());
        }
    }

    @Test
    void shouldNameTheRowWhoseEventWasForged() throws IOException {
        Day day = new Day(4, true);
        day.log.forging(frame -> {
            EventFrame events = new EventFrame().wrap(frame);
            assertTrue(events.next() && events.next());
            frame.putByte(events.block(), (byte) 99);
        });
        day.send(day.pack(3));
        long second = day.log.logPosition() - 1;

        for (ReplayPlan plan : List.of(ReplayPlan.all(), Plans.toPosition(second))) {
            assertEquals(second, replay(day.log, plan).record().difference().logPosition());
        }
    }

    @Test
    void shouldReadRowsOfSeveralFramesAlsoIfTheNodeWasKilledBetweenThem() throws IOException {
        assertExactReplay(sweep(1_000));
        List<String> findings = findings(sweep(1), "killed");

        assertTrue(findings.removeIf(finding -> finding.startsWith("TAIL_UNCOMMITTED")), findings::toString);
        assertEquals(findings(alone, "alone"), findings);
        try (NodeFolder node = NodeFolder.open(folder.resolve("killed"))) {
            assertEquals(List.of(), replay(node, ReplayPlan.all()).doubts());
        }
    }

    /** The third of five rows has more trades than a frame holds. */
    private static Day sweep(long recordedEvents) {
        Day day = new Day(4, true);
        IntStream.range(0, 100).forEach(i -> day.client.limit(1, 1_000 + i, 1, Side.BUY, 100, 1));
        day.log.recordingUpTo(day.log.lastEvent() + recordedEvents);
        return day.send(day.pack(() -> {
            day.order(2);
            day.client.limit(2, 999, 1, Side.SELL, 100, 100);
            day.order(2);
        }));
    }

    /** Three rows: cut, with an unknown kind, inside a bundle, sound, and repeated. */
    private static Day damaged() {
        Day day = new Day(4, true);
        byte[] rows = day.pack(3);
        byte[] unknownKind = rows.clone();
        unknownKind[64] = 9;
        // No writer puts rows into a bundle, so the template is changed afterwards. Packing doubles it.
        byte[] disguised = rows.clone();
        disguised[2]++;
        byte[] nested = day.log.packed(() -> day.send(disguised).client.sequence(1));
        nested[14] -= 2;
        return day.send(Arrays.copyOf(rows, rows.length - 1))
                .send(unknownKind)
                .send(nested)
                .send(rows)
                .send(rows);
    }

    @Test
    void shouldTreatRowsThatTheExchangeRefusedAsOneMessage() throws IOException {
        for (Day day : List.of(damaged(), new Day(3, true).trade(true))) {
            List<String> lines = dump(day.log, DumpFormat.TEXT, new DumpFilter().fromPosition(day.begin + 1));

            assertExactReplay(day);
            lines.subList(0, 3).forEach(line -> assertTrue(line.matches(".*REFUSED \\w+ CommandRows.*"), line));
            assertFalse(lines.toString().contains("5a5a"), lines::toString);
        }
    }

    @Test
    @Tag("slow")
    void shouldPlayRowsLive() throws IOException {
        ReplayPlan plan = Plans.toPosition(bundled.positions().get(20));
        PlayResult result = new LivePlay(bundled.log, plan, Speed.MAX, null, QUIET).run();

        assertTrue(result.isSame(), result::toString);
        assertEquals(0, result.notPlayed().notApplied());
        assertEquals(
                replay(bundled.log, plan).work().trades(), result.original().trades());
    }

    @Test
    @Tag("process")
    void shouldReadTheSameInPython() throws IOException, InterruptedException {
        change(alone.client);
        bundled.send(bundled.pack(() -> change(bundled.client)));
        Path one = alone.log.writeTo(folder.resolve("alone"));
        Path other = bundled.log.writeTo(folder.resolve("rows"));
        for (String what : List.of("commands", "events")) {
            assertEquals(withoutPositions(python(what, one)), withoutPositions(python(what, other)));
        }
        for (Day day : List.of(damaged(), new Day(3, true).trade(true))) {
            List<Long> positions = python("commands", day.log.writeTo(folder.resolve("of" + day.orders))).stream()
                    .map(row -> Long.valueOf(row.split("[:,]")[1]))
                    .filter(position -> position > day.begin)
                    .toList();
            assertEquals(day.positions(), positions);
        }
    }

    @Test
    @Tag("process")
    void shouldReadMarkedRowsInPython() throws IOException, InterruptedException {
        Day single = new Day(5, true);
        mark(single.client);
        Day rows = new Day(5, true);
        rows.send(rows.pack(() -> mark(rows.client)));

        List<String> read = python("commands", rows.log.writeTo(folder.resolve("rows")));

        assertEquals(
                withoutPositions(python("commands", single.log.writeTo(folder.resolve("single")))),
                withoutPositions(read));
        assertTrue(read.get(read.size() - 2).contains("[\"postOnly\",\"keepOnDisconnect\"]"), read::toString);
    }

    private static void mark(ScenarioClient client) {
        client.order(1).account(1).id(1).buy(1).limit(99).mmp().send();
        client.order(1)
                .account(1)
                .id(2)
                .buy(1)
                .limit(98)
                .postOnly()
                .keepOnDisconnect()
                .send();
        client.change(1).account(1).orderId(1).cancel();
    }

    private static void change(ScenarioClient client) {
        client.cancel(1, 34, Long.MIN_VALUE, 1);
        client.reduce(1, Long.MIN_VALUE, 28, 1, 1);
        client.change(1).account(1).orderId(27).limit(99).replace();
        client.change(1).account(1).orderId(27).cancel();
    }

    private static int joinedFrames(NodeSource node) {
        int count = 0;
        try (Frames frames = node.frames(node.events(), 0, Long.MAX_VALUE)) {
            while (frames.next()) {
                EventFrame frame = new EventFrame().wrap(frames.buffer(), frames.dataOffset(), frames.dataLength());
                count += frame.header().format() == EventStreamFormat.JOINED_FORMAT ? 1 : 0;
            }
        }
        return count;
    }
}
