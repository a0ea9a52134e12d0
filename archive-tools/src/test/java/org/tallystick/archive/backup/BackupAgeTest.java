package org.tallystick.archive.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.purge.Bound;
import org.tallystick.archive.restore.RecordSpan;
import org.tallystick.archive.restore.Restore;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.testing.TestNode;

/** Prints files and restore times after {@code -Dtallystick.backup.increments} increments, merged in both ways and not at all. */
@Tag("slow")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class BackupAgeTest {
    private static final int INCREMENTS = Integer.getInteger("tallystick.backup.increments", 100);
    private static final int RESTORES = INCREMENTS > 100 ? 7 : 1;
    private static final int ORDERS_EACH = 20;
    private static final int SNAPSHOTS = 5;
    private static final int MAX_FILES = 200;
    private static final List<String> BACKUPS = List.of("full", "merged", "following", "unmerged");

    @TempDir
    private Path dir;

    @Test
    void shouldKeepFewFilesAndRestoreWhatAFullBackupDoes() throws IOException {
        GrowingNode.record(dir.resolve("node"), INCREMENTS * ORDERS_EACH, SNAPSHOTS);
        backUp();
        BackupBranch.copy(Backup.open(dir.resolve("unmerged")), dir.resolve("merged"));
        try (BackupWriter writer = BackupWriter.open(dir.resolve("merged"))) {
            assertEquals(List.of(), writer.merge(JobProgress.NONE));
        }

        List<String> full = BackupContents.all(Backup.open(dir.resolve("full")));
        for (String name : List.of("merged", "following")) {
            Backup backup = Backup.open(dir.resolve(name));
            List<String> found = BackupContents.all(backup);
            assertEquals(INCREMENTS, backup.manifest().run());
            assertEquals(SNAPSHOTS, backup.snapshots().size());
            assertEquals(full.subList(1, full.size()), found.subList(1, found.size()));
            assertTrue(files(name) < MAX_FILES, name);
        }
        printRestores();
    }

    private void backUp() throws IOException {
        try (GrowingNode node = new GrowingNode(dir.resolve("node"), dir, INCREMENTS);
                BackupWriter unmerged =
                        new BackupWriter(dir.resolve("unmerged"), new CrashingDisk(), Integer.MAX_VALUE);
                BackupWriter following = BackupWriter.open(dir.resolve("following"));
                BackupWriter full = BackupWriter.open(dir.resolve("full"))) {
            int mostFiles = 0;
            long longestNs = 0;
            for (int i = 0; i < INCREMENTS; i++) {
                node.addTo(unmerged, following);
                mostFiles = Math.max(mostFiles, files("following"));
                long beganNs = System.nanoTime();
                following.mergeStep();
                longestNs = Math.max(longestNs, System.nanoTime() - beganNs);
            }
            System.out.printf(
                    Locale.ROOT,
                    "%,d increments; while following, at most %d files, and %d ms for a step%n",
                    INCREMENTS,
                    mostFiles,
                    longestNs / 1_000_000);
            assertTrue(mostFiles < MAX_FILES, mostFiles + " files");
            full.attach(node.attachments());
            BackupWriter.Outcome outcome;
            do {
                outcome = full.add(node, JobProgress.NONE).outcome();
            } while (outcome == BackupWriter.Outcome.MORE);
        }
    }

    private void printRestores() throws IOException {
        double[][] millis = new double[BACKUPS.size()][RESTORES];
        for (int round = 0; round < RESTORES; round++) {
            for (int i = 0; i < BACKUPS.size(); i++) {
                millis[i][round] = restore(BACKUPS.get(i)) / 1e6;
            }
        }
        for (int i = 0; i < BACKUPS.size(); i++) {
            String name = BACKUPS.get(i);
            Arrays.sort(millis[i]);
            double median = millis[i][RESTORES / 2];
            System.out.printf(
                    Locale.ROOT,
                    "%-9s %,7d files, %,12d bytes, median restore %,6.0f ms, %.2f of full%n",
                    name,
                    files(name),
                    Backup.open(dir.resolve(name)).manifest().totalBytes(),
                    median,
                    median / millis[0][RESTORES / 2]);
        }
    }

    private long restore(String name) throws IOException {
        Path target = dir.resolve("restored");
        IoUtil.delete(target.toFile(), false);
        long beganNs = System.nanoTime();
        Backup backup = Backup.open(dir.resolve(name));
        backup.verify(JobProgress.NONE);
        RecordSpan span = RecordSpan.of(backup, Long.MAX_VALUE, new Bound("all", 0, 0), JobProgress.NONE);
        Restore.run(List.of(TestNode.config(target.resolve("node"))), span, false, JobProgress.NONE);
        backup.attachments().restoreTokens(target);
        assertTrue(backup.attachments().restoreSeal(target.resolve("seal")));
        return System.nanoTime() - beganNs;
    }

    private int files(String name) throws IOException {
        return BackupContents.files(dir.resolve(name)).size();
    }
}
