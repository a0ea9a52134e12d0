package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.ReseedNote;
import org.tallystick.node.storage.StorageException;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;

/** Folders that are whole are found to be so, and what cannot be checked of them is said. */
@Timeout(300)
@Tag("slow")
class VerificationTest {
    private static final int ROUNDS = 4;
    private static final long SNAPSHOT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(300);

    @TempDir
    Path folder;

    @Test
    void shouldFindThreeStoppedNodesCleanAndTouchNothing() throws IOException {
        List<Path> folders = IntStream.range(0, RecordedCluster.NODES)
                .mapToObj(RecordedCluster.get()::node)
                .toList();
        Map<Path, FileTime> before = times(folders);

        VerifyReport report = new RecordVerification(folders, false, JobProgress.NONE).run();

        assertClean(report);
        assertEquals(
                List.of(),
                Stream.concat(report.across().stream(), report.nodes().stream().flatMap(node -> node.results.stream()))
                        .filter(check -> check.outcome() != VerifyReport.Outcome.OK)
                        .toList());
        assertEquals(2, report.nodes().get(0).view.snapshots().size());
        assertTrue(report.nodes().get(0).log.entries > 30_000);
        assertEquals(before, times(folders));
    }

    @Test
    void shouldFindCleanWhatADeadNodeLeft() {
        StoredNode node = copy(0).killed();

        assertClean(verify(false, node));
    }

    @Test
    void shouldFindCleanWhatAnArchiveNotedAfterACrash() {
        StoredNode node = copy(0);
        Planting.noteEndAfterCrash(node, node.log(), node.log().stopPosition());
        Planting.noteEndAfterCrash(node, node.events(), node.events().stopPosition());

        assertClean(verify(true, node));
    }

    @Test
    void shouldNoteATailThatIsNotKnownToBeCommitted() {
        StoredNode node = copy(1);
        Recording log = node.log();
        StoredRecording.Frame entry = StoredRecording.frame(log, log.stopPosition() - 2_000);
        StoredRecording.Frame tail = new StoredRecording.Frame(log.stopPosition(), entry.data());
        StoredRecording.writeFrame(log, tail);
        node.catalog().writeStopPosition(log, tail.end());

        VerifyReport report = verify(false, node);

        assertClean(report);
        assertNote(report, Problem.TAIL_UNCOMMITTED, (tail.end() - tail.position()) + " bytes");
    }

    @Test
    void shouldNoteEventsThatAKilledNodeHadNotRecordedYet() {
        StoredNode node = copy(1).killed();
        Recording events = node.events();
        List<StoredRecording.Frame> frames = StoredRecording.frames(
                events, StoredRecording.frame(events, 6_300_000).position());
        StoredRecording.Frame last = frames.get(frames.size() - 3);
        long[] place = Frames.before(events, last.position());
        StoredRecording.cut(events, last.position());
        HighWaterMark mark = node.mark();
        node.writeMark(new HighWaterMark(
                mark.clusterId(),
                mark.memberId(),
                mark.isSynced(),
                mark.logPosition(),
                mark.leadershipTermId(),
                mark.candidateTermId(),
                frames.get(frames.size() - 4).end(),
                place[0],
                place[1],
                mark.notedAtNs()));

        VerifyReport report = verify(false, node);

        assertClean(report);
        assertNote(report, Problem.EVENTS_BEHIND, "the log gives 3 more frames");
    }

    @Test
    void shouldReplayFromASnapshotWhereTheLogWasPurged() {
        StoredNode node = copy(2);
        Recording log = node.log();
        long snapshot = node.snapshots().get(1).logPosition();
        node.purge(log, snapshot / log.termLength() * log.termLength());

        VerifyReport report = verify(false, node);

        assertClean(report);
        assertEquals(VerifyReport.Outcome.PARTLY, result(report, "replay").outcome());
        assertNote(report, Problem.NOT_CHECKED, "were not compared with the log, which begins at");
    }

    @Test
    void shouldSayThatNothingCanBeReplayedBehindTheLastSnapshot() {
        StoredNode node = copy(2);
        Recording log = node.log();
        long snapshot = node.snapshots().get(0).logPosition();
        node.purge(log, (snapshot / log.termLength() + 1) * log.termLength());

        VerifyReport report = verify(false, node);

        assertClean(report);
        assertEquals(VerifyReport.Outcome.NOT_CHECKED, result(report, "replay").outcome());
        assertTrue(result(report, "replay").summary().contains("no snapshot that can be read"));
    }

    @Test
    void shouldNoteAReseedThatHasNotEnded() throws IOException {
        StoredNode node = copy(0);
        ReseedNote.write(node.path, 4_711);

        VerifyReport report = verify(true, node);

        assertClean(report);
        assertNote(report, Problem.RESEED_UNFINISHED, "4711");
    }

    @Test
    void shouldSaySoWhereOnlyTheStructureIsAskedFor() {
        VerifyReport report = verify(true, copy(0));

        assertClean(report);
        assertTrue(report.isQuick());
        assertEquals(VerifyReport.Outcome.NOT_CHECKED, result(report, "replay").outcome());
        assertTrue(ReportText.lines(report)
                .get(ReportText.lines(report).size() - 1)
                .contains("the log not replayed"));
    }

    @Test
    void shouldVerifyANodeThatRunsWithoutAFalseAlarm() {
        Path live = folder.resolve("live");
        try (OtherCluster cluster = OtherCluster.start(live, 5)) {
            cluster.bid(2_000);
            cluster.snapshot();
            AtomicReference<Throwable> thrown = new AtomicReference<>();
            List<VerifyReport> reports = new ArrayList<>();
            Thread verifier = new Thread(() -> {
                for (int i = 0; i < ROUNDS; i++) {
                    reports.add(new RecordVerification(List.of(live), false, JobProgress.NONE).run());
                }
            });
            verifier.setUncaughtExceptionHandler((thread, e) -> thrown.set(e));
            verifier.start();
            long snapshotNs = 0;
            while (verifier.isAlive()) {
                cluster.bid(200);
                if (System.nanoTime() - snapshotNs > SNAPSHOT_INTERVAL_NS) {
                    // The node keeps the newest two, and removes the others.
                    cluster.snapshot();
                    snapshotNs = System.nanoTime();
                }
            }
            assertEquals(null, thrown.get());
            reports.forEach(VerificationTest::assertClean);
            assertEquals("running", reports.get(0).nodes().get(0).state());
            assertTrue(reports.get(ROUNDS - 1).nodes().get(0).log.entries
                    > reports.get(0).nodes().get(0).log.entries);
        }
        assertClean(new RecordVerification(List.of(live), false, JobProgress.NONE).run());
    }

    @Test
    void shouldRefuseWhatIsNoFolderOfANode() {
        assertTrue(assertThrows(StorageException.class, () -> verify(false, new StoredNode(folder.resolve("none"))))
                .getMessage()
                .contains("is not a directory"));
        assertTrue(assertThrows(StorageException.class, () -> verify(false, new StoredNode(folder)))
                .getMessage()
                .contains("is not the folder of a node's data"));
    }

    @Test
    void shouldTellHowFarItIs() {
        AtomicLong last = new AtomicLong();
        AtomicLong most = new AtomicLong();

        new RecordVerification(List.of(RecordedCluster.get().node(0)), false, (stage, unit, done, total) -> {
                    assertTrue(done >= last.get() && done <= total, () -> done + " of " + total);
                    last.set(done);
                    most.set(total);
                })
                .run();

        assertEquals(most.get(), last.get());
    }

    @Test
    void shouldStopWhereItIsInterrupted() {
        StoredNode node = copy(0);
        Thread.currentThread().interrupt();
        try {
            assertThrows(CancellationException.class, () -> verify(false, node));
        } finally {
            assertTrue(Thread.interrupted(), "the thread knows that it was interrupted");
        }
    }

    @Test
    void shouldWriteAReportForPrograms() {
        StoredNode node = copy(1);
        long position = FrameDamage.LOG_PAYLOAD_BIT.plant(node);

        JsonNode json = ReportJson.of(verify(false, node));

        assertEquals(1, json.get("format").asInt());
        assertEquals("damaged", json.get("verdict").asText());
        assertEquals(1, json.get("damages").asInt());
        JsonNode finding = json.get("findings").get(0);
        assertEquals("payload-changed", finding.get("problem").asText());
        assertEquals(position, finding.get("position").asLong());
        assertEquals("log frames", finding.get("check").asText());
        JsonNode checks = json.get("nodes").get(0).get("checks");
        assertEquals("log frames", checks.get(5).get("check").asText());
        assertEquals("found", checks.get(5).get("outcome").asText());
    }

    private StoredNode copy(int id) {
        return new StoredNode(RecordedCluster.get().node(id)).copyTo(folder.resolve("node-" + id));
    }

    private static VerifyReport verify(boolean isQuick, StoredNode node) {
        return new RecordVerification(List.of(node.path), isQuick, JobProgress.NONE).run();
    }

    private static CheckRun result(VerifyReport report, String check) {
        return report.nodes().get(0).results.stream()
                .filter(result -> result.check.equals(check))
                .findFirst()
                .orElseThrow();
    }

    static void assertClean(VerifyReport report) {
        assertEquals(VerifyReport.Verdict.CLEAN, report.verdict(), () -> text(report));
    }

    private static void assertNote(VerifyReport report, Problem problem, String text) {
        assertTrue(
                report.findings().stream()
                        .anyMatch(finding ->
                                finding.problem() == problem && finding.found().contains(text)),
                () -> text(report));
    }

    private static String text(VerifyReport report) {
        return String.join("\n", ReportText.lines(report));
    }

    private static Map<Path, FileTime> times(List<Path> folders) throws IOException {
        Map<Path, FileTime> times = new HashMap<>();
        for (Path each : folders) {
            try (Stream<Path> files = Files.walk(each)) {
                for (Path file : (Iterable<Path>) files::iterator) {
                    times.put(file, Files.getLastModifiedTime(file));
                }
            }
        }
        return times;
    }
}
