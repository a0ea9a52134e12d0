package org.tallystick.archive.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.archive.dump.DumpFilter;
import org.tallystick.archive.dump.DumpFormat;
import org.tallystick.archive.dump.EventDump;
import org.tallystick.archive.dump.RowOutput;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.purge.KeptPart;
import org.tallystick.archive.query.Past;
import org.tallystick.archive.query.Place;
import org.tallystick.archive.query.StateAt;
import org.tallystick.archive.scenario.OrderTypesDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.scenario.SolventDay;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowSink;
import org.tallystick.archive.verify.Problem;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.client.EventHandler;
import org.tallystick.client.access.LogOuts;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.events.FrameHeaderEncoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;

/** A record in which engine time jumps a year and is set back, twice, and which then outlives the wrong date. */
final class ClockResetLogTest {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final long YEAR_NS = 365 * 24 * HOUR_NS;

    private final SolventDay day = new SolventDay(ClockMode.LOG);
    private final Scenario log = day.node;

    /** By right times, the last event up to each. */
    private final NavigableMap<Long, Long> moments = new TreeMap<>();

    @TempDir
    private Path folder;

    private void passMoment() {
        log.pass(HOUR_NS).timer(10);
        moments.put(log.timeNs(), log.lastEvent());
        log.pass(HOUR_NS).timer(10).snapshot();
    }

    private void record() {
        passMoment();
        day.withClockReset();
        passMoment();
        day.withClockReset();
        passMoment();
        log.pass(YEAR_NS);
        passMoment();
    }

    @Test
    void shouldFindEachRightTime() {
        record();
        moments.forEach((timeNs, seq) -> {
            try (EventReader reader = new EventReader(log);
                    StateAt state = StateAt.reach(Past.withoutIndex(log), Place.time(timeNs), JobProgress.NONE)) {
                reader.seekEngineTime(timeNs + 1);
                assertEquals(seq + 1, reader.nextSeq());
                assertEquals(seq, state.engine().eventSeq());
            }
        });
    }

    @Test
    void shouldDumpAndExportEachEventInOnePeriod() {
        record();
        moments.headMap(moments.lastKey()).forEach((afterNs, seq) -> {
            long toNs = moments.higherKey(afterNs);
            DumpFilter period =
                    new DumpFilter().fromTime(EngineTime.text(afterNs + 1)).toTime(EngineTime.text(toNs));
            try (RowOutput output = RowOutput.to(folder.resolve("dump" + seq))) {
                assertEquals(
                        moments.get(toNs) - seq,
                        new EventDump(log, period, DumpFormat.JSONL)
                                .run(output, JobProgress.NONE)
                                .rows());
            }
            assertEquals(exportedRows(0, toNs + 1) - exportedRows(0, afterNs + 1), exportedRows(afterNs + 1, toNs + 1));
        });
    }

    private long exportedRows(long fromNs, long untilNs) {
        AtomicLong rows = new AtomicLong();
        RowSink sink = batch -> ExportTable.OF_EVENTS.stream()
                .filter(table -> !ExportTable.REFERENCE.contains(table))
                .forEach(table -> rows.addAndGet(batch.rows(table).count()));
        try (ExportFeed feed = new ExportFeed(
                new ExportOptions(ExportTable.OF_EVENTS, 0, 1), new Names(), ExportCheckpoint.START, sink)) {
            feed.from(fromNs).until(untilNs).acrossClockResets(timeNs -> EventReader.lastClockReset(log, timeNs));
            read(feed);
            assertEquals(moments.get(untilNs - 1), feed.finish().lastSeq());
        }
        return rows.get();
    }

    private void read(EventHandler handler) {
        try (EventReader reader = new EventReader(log, handler)) {
            while (reader.next()) {
                handler.onCheckpoint(reader.place());
            }
        }
    }

    @Test
    void shouldUpgradeAndResetWhileTimeStalls() {
        Scenario old = new Scenario(ClockMode.LOG).open(genesis -> {
            genesis.rulesVersion = 3;
        });
        ScenarioClient operator = old.client(Scenario.OPERATOR, "night");
        old.pass(YEAR_NS).timer(1).pass(-YEAR_NS);
        IntStream.range(0, 3).forEach(member -> old.connect("tallystick-node-" + member + "/3r4"));
        OrderTypesDay.upgrade(old, operator, 4);
        operator.command(OperatorCommand.of("ClockResetRequest").set("operatorTime", old.timeNs()));
        assertEquals(old.timeNs(), old.engine().engineTimeNs());
    }

    @Test
    void shouldGiveAReplicaTheEnginesAnchorTime() {
        day.withClockReset();
        LedgerReplica replica = new LedgerReplica();
        read(replica);
        assertEquals(
                log.engine()
                        .venue()
                        .exchange()
                        .instruments()
                        .get(SolventDay.SWAP)
                        .cleared()
                        .guard()
                        .anchorNs,
                replica.instrument(SolventDay.SWAP).safeguards().anchorTimeNs());
    }

    @Test
    void shouldKeepALogOutThatOnlyTheWrongClockHasEnded() {
        long expiresNs = log.timeNs() + HOUR_NS;
        day.ops.logOut(1, expiresNs);
        log.pass(YEAR_NS);
        day.ops.logOut(2, expiresNs);
        LogOuts logOuts = new LogOuts(seq -> {});
        read(logOuts);
        assertTrue(logOuts.has(1, 1));
    }

    private List<String> brokenFrames() throws IOException {
        return new RecordVerification(List.of(log.writeTo(folder.resolve("node"))), false, JobProgress.NONE)
                .run().findings().stream()
                        .filter(finding -> finding.problem() == Problem.EVENT_FRAME_BROKEN)
                        .map(Object::toString)
                        .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldRejectTimeThatFallsWithoutTheEvent(int statedResets) throws IOException {
        day.withClockReset();
        log.forging(frame -> {
            new FrameHeaderEncoder()
                    .wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH)
                    .engineTime(Scenario.START_NS);
            frame.putByte(MessageHeaderEncoder.ENCODED_LENGTH + FrameHeaderEncoder.flagsEncodingOffset(), (byte)
                    (statedResets << 2 | 3));
        });
        day.ops.logOut(1, 1);
        List<String> found = brokenFrames();
        assertEquals(1, found.size(), found::toString);
        assertTrue(found.get(0).contains("engine time " + Scenario.START_NS), found::toString);
    }

    private void fillTerm() {
        for (long end = eventsEnd() + EventStreamFormat.TERM_LENGTH; eventsEnd() < end; ) {
            IntStream.range(0, 5_000).forEach(id -> day.ops.logOut(id, 1));
        }
    }

    private long eventsEnd() {
        try (EventReader reader = new EventReader(log)) {
            reader.seekEnd();
            return reader.position();
        }
    }

    @Test
    @Tag("slow")
    void shouldPurgeByTheRightAge() {
        fillTerm();
        log.pass(100 * YEAR_NS);
        fillTerm();
        assertEquals(0, KeptPart.parse("30000d").of(log).events());

        log.pass(-100 * YEAR_NS);
        fillTerm();
        log.pass(2 * HOUR_NS);
        fillTerm();
        assertEquals(
                3L * EventStreamFormat.TERM_LENGTH, KeptPart.parse("1h").of(log).events());
    }
}
