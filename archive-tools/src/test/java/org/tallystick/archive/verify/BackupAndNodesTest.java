package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.backup.BackupWriter;
import org.tallystick.archive.export.RecordedEvents;
import org.tallystick.archive.internal.FolderEvents;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;
import org.tallystick.testing.TestFiles;

/** Backups and purged nodes, alone and together. */
@Timeout(300)
@Tag("slow")
final class BackupAndNodesTest {
    @TempDir
    private Path folder;

    @Test
    void shouldFindABackupAndNodesThatArePurgedDifferentlyClean() throws IOException {
        Path backup = backUp(RecordedCluster.get().node(0), "backup");
        Path first = purged(1, 0);
        Path second = purged(2, 1);

        assertNoWarning(backup, first, second);
        assertNoWarning(second);
    }

    @Test
    void shouldBackUpAPurgedNodeFromWhereItBegins() throws IOException {
        Path node = purged(1, 1);

        Path backup = backUp(node, "backup");

        assertEquals(
                new StoredNode(node).log().startPosition(),
                Backup.open(backup).log().startPosition());
        assertTrue(Backup.open(backup).manifest().firstEventSeq() > 1);
        Backup.open(backup).verify(JobProgress.NONE);
        assertNoWarning(backup, node);
    }

    @Test
    void shouldReportAndRefuseAGapBehindABackup() throws IOException {
        StoredNode shorter = new StoredNode(RecordedCluster.get().node(0))
                .copyTo(folder.resolve("shorter"))
                .withoutMark();
        long end = StoredRecording.frame(shorter.events(), 0, frame -> frame.position() > 100_000)
                .position();
        StoredRecording.cut(shorter.events(), end);
        shorter.catalog().writeStopPosition(shorter.events(), end);
        Path backup = backUp(shorter.path, "backup");
        Path node = purged(1, 1);

        VerifyReport report = new RecordVerification(List.of(backup, node), true, JobProgress.NONE).run();

        assertEquals(List.of(Problem.RECORD_GAP, Problem.RECORD_GAP), bad(report), () -> text(report));
        String refusal = assertThrows(StorageException.class, () -> backUp(node, "backup"))
                .getMessage();
        assertTrue(refusal.contains("has purged what"), refusal);
    }

    @Test
    void shouldNameAChangedFileOfABackupOnce() throws IOException {
        Path backup = backUp(RecordedCluster.get().node(0), "backup");
        Path file = Backup.open(backup).events().segment(0);
        TestFiles.flipFile(file, 100_000, 1);

        VerifyReport report = new RecordVerification(List.of(backup), true, JobProgress.NONE).run();

        assertEquals(List.of(Problem.BACKUP_FILE_WRONG), bad(report), () -> text(report));
        assertEquals(file, report.findings().get(0).place().file());
    }

    @Test
    void shouldContinueAReaderThatStoppedJustBeforeTheOldestFrame() {
        NodeFolder node = NodeFolder.open(purged(0, 0));
        try (EventReader whole =
                        new EventReader(NodeFolder.open(RecordedCluster.get().node(0)));
                EventReader rest = new EventReader(node)) {
            whole.seekSeq(rest.firstSeq());
            Checkpoint place = whole.place();
            Checkpoint diverged = new Checkpoint(node.events().startPosition(), place.nextSeq(), ~place.runningHash());
            FolderEvents events = new FolderEvents(node.path());

            new RecordedEvents(node).check(new ExportCheckpoint(0, place, 0, 0));
            try (EventRecord.Cursor cursor = events.read(place, EventRecord.NO_HANDLER)) {
                assertTrue(cursor.poll() > 0);
            }
            assertThrows(ContradictingNodesException.class, () -> events.read(diverged, EventRecord.NO_HANDLER));
        }
    }

    /** A copy of a node whose log begins before its older or newer snapshot, and whose events begin with their second term. */
    private Path purged(int id, int fromOldest) {
        StoredNode node = new StoredNode(RecordedCluster.get().node(id)).copyTo(folder.resolve("node-" + id));
        Recording log = node.log();
        node.purge(log, node.snapshots().get(1 - fromOldest).logPosition() & -log.termLength());
        node.purge(node.events(), node.events().termLength());
        return node.path;
    }

    private Path backUp(Path node, String name) throws IOException {
        try (BackupWriter writer = BackupWriter.open(folder.resolve(name))) {
            writer.add(NodeFolder.open(node), JobProgress.NONE);
        }
        return folder.resolve(name);
    }

    private static void assertNoWarning(Path... folders) {
        VerifyReport report = new RecordVerification(List.of(folders), false, JobProgress.NONE).run();
        assertEquals(List.of(), bad(report), () -> text(report));
    }

    private static List<Problem> bad(VerifyReport report) {
        return report.findings().stream()
                .filter(finding -> finding.severity() != Severity.NOTE)
                .map(Finding::problem)
                .toList();
    }

    private static String text(VerifyReport report) {
        return String.join("\n", ReportText.lines(report));
    }
}
