package org.tallystick.archive.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.RunningNode;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.archive.verify.ReportText;
import org.tallystick.archive.verify.VerifyReport;
import org.tallystick.node.storage.StorageException;
import org.tallystick.testing.Polling;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.TestFiles;
import org.tallystick.testing.TestJvm;
import org.tallystick.testing.TestNode;

/** Backups of one node: what they hold, what they reject, and what a failure leaves. */
@Timeout(120)
@Tag("slow")
final class BackupTest {
    private static final int ORDERS = 10_000;
    private static final long SHORT_RUN = 600_000;

    @TempDir
    private static Path shared;

    /** The node after its orders and a snapshot, and after one percent more orders. */
    private static Path early;

    private static Path late;

    @TempDir
    private Path folder;

    @BeforeAll
    static void record() {
        late = shared.resolve("late");
        early = shared.resolve("early");
        try (TestNode node = TestNode.start(late)) {
            node.open().bid(1, ORDERS / 10).snapshot().bid(ORDERS / 10 + 1, ORDERS - ORDERS / 10);
        }
        new StoredNode(late).copyTo(early);
        try (TestNode node = TestNode.start(late)) {
            node.join().bid(ORDERS + 1, ORDERS / 100);
        }
    }

    @Test
    void shouldReadAndWriteAboutOnePercentOfARecordThatGrewByOnePercent() throws IOException {
        BackupWriter.Result first = add(early, new Disk(), Long.MAX_VALUE / 4);
        // An incremental backup that read older data again could not do without it.
        Path older = Files.createDirectory(folder.resolve("older"));
        BackupWriter.Result second;
        try (BackupWriter writer = BackupWriter.open(to())) {
            Files.move(to().resolve("data/000/000"), older.resolve("000"));
            second = writer.add(NodeFolder.open(late), JobProgress.NONE);
        }

        assertTrue(
                second.bytesRead() > first.bytesRead() / 200 && second.bytesRead() < first.bytesRead() / 60,
                first + " " + second);
        assertTrue(second.bytesWritten() < first.bytesWritten() / 60, first + " " + second);
        assertEquals(second.bytesWritten(), size(to()) - Files.size(new BackupFolder(to()).manifestFile(1)));
    }

    @Test
    void shouldHoldTheNodesRecordInRunsThatEndWithWholeEntries() throws IOException {
        add(late, new Disk(), SHORT_RUN);

        Backup backup = Backup.open(to());
        assertTrue(backup.manifest().run() > 2);
        assertSame(late, backup);
        assertEquals(1, backup.snapshots().size());
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(to())));
        for (long run = 1; run <= backup.manifest().run(); run++) {
            Backup part = new Backup(new BackupFolder(to()), run);
            try (LogReplay replay = LogReplay.fromBeginning(part, part.committed(), FrameHandler.NONE)) {
                while (replay.next()) {
                    assertTrue(replay.logPosition() <= part.committed());
                }
                assertEquals(part.mark().eventSeq(), replay.engine().eventSeq());
                assertEquals(part.mark().runningHash(), replay.engine().runningHash());
            }
        }
    }

    @Test
    void shouldNameEveryFileThatIsMissingCutOffOrChanged() throws IOException {
        add(early, new Disk(), Long.MAX_VALUE / 4);
        add(late, new Disk(), Long.MAX_VALUE / 4);
        Path newest = new BackupFolder(to()).manifestFile(2);
        for (Path file : files(to())) {
            byte[] bytes = Files.readAllBytes(file);
            TestFiles.flipFile(file, bytes.length / 2, 3);
            assertNamed(file);
            TestFiles.setLength(file, bytes.length / 2);
            assertNamed(file);
            Files.delete(file);
            if (file.equals(newest)) {
                Notices notices = new Notices();
                assertEquals(1, Backup.open(to(), false, notices).manifest().run());
                assertTrue(notices.all.get(0).startsWith(newest + " is missing"), notices.all::toString);
            } else {
                assertNamed(file);
            }
            Files.write(file, bytes);
        }
        assertSame(late, Backup.open(to()));
    }

    @Test
    void shouldTakeTheLastCompleteRunOnlyWhereAskedAndCheckOnlyARange() throws IOException {
        add(late, new Disk(), SHORT_RUN);
        Backup backup = Backup.open(to());
        Manifest.Part second = backup.manifest(2).events();
        Path lost = backup.events().segment(second.from());
        Files.delete(lost);

        backup.verify(backup.events(), 0, second.from(), JobProgress.NONE);
        backup.verify(backup.events(), second.end(), backup.events().stopPosition(), JobProgress.NONE);
        assertRefused(
                lost + " is missing", () -> backup.verify(backup.events(), 0, second.from() + 1, JobProgress.NONE));
        assertRefused(
                lost + " is missing",
                () -> backup.frames(backup.events(), second.from(), Long.MAX_VALUE)
                        .next());
        Notices notices = new Notices();
        assertEquals(1, Backup.open(to(), true, notices).manifest().run());
        assertTrue(notices.all.get(0).contains("The last complete increment is 1"), notices.all::toString);
    }

    @Test
    void shouldRefuseOtherClustersHistoriesFoldersAndWritersAndWriteNothing() throws IOException {
        add(late, new Disk(), SHORT_RUN);
        List<Path> before = files(to());
        Path other = folder.resolve("other");
        try (TestNode node = TestNode.start(other)) {
            node.open(5);
        }
        Path forked = new StoredNode(early).copyTo(folder.resolve("forked")).path;
        try (TestNode node = TestNode.start(forked)) {
            node.join().bid(2L * ORDERS, ORDERS / 50);
        }

        assertRefused("is of cluster 5", () -> add(other, new Disk(), SHORT_RUN));
        assertRefused("that diverged from", () -> add(forked, new Disk(), SHORT_RUN));
        assertEquals(
                BackupWriter.Outcome.BEHIND, add(early, new Disk(), SHORT_RUN).outcome());
        assertRefused("is not a backup and is not empty", () -> BackupWriter.open(other));
        try (BackupWriter writer = BackupWriter.open(to())) {
            assertRefused("is writing to " + writer.backup().name(), () -> BackupWriter.open(to()));
        }
        assertEquals(before, files(to()));
    }

    @Test
    void shouldLoseNothingWhereTheDiskFailsFromAnyStepOn() throws IOException {
        int steps = 0;
        for (boolean hasFailed = true; hasFailed; steps++) {
            IoUtil.delete(to().toFile(), false);
            try {
                add(late, new FailingDisk(steps), Long.MAX_VALUE / 4);
                hasFailed = false;
            } catch (IOException e) {
                assertEquals("No space left on device", e.getMessage());
            }
            add(late, new Disk(), Long.MAX_VALUE / 4);
            Backup backup = Backup.open(to());
            assertSame(late, backup);
            assertEquals(backup.manifest().files().size() + 1, files(to()).size(), "nothing is left over");
        }
        assertTrue(steps > 15, "steps: " + steps);
    }

    @Test
    @Tag("process")
    void shouldGoOnAfterItsProcessWasKilled() throws IOException, InterruptedException {
        Process process = TestJvm.of(
                        List.of("-XX:TieredStopAtLevel=1"), BackupTest.class, late.toString(), to().toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertEquals('!', process.getInputStream().read());
            assertRefused("is writing to", () -> BackupWriter.open(to()));
        } finally {
            process.destroyForcibly().waitFor();
        }
        Backup.open(to()).verify(JobProgress.NONE);

        add(late, new Disk(), SHORT_RUN);

        assertSame(late, Backup.open(to()));
    }

    /** Backs a node up, and waits to be killed before its second manifest gets its name. */
    public static void main(String[] arguments) throws IOException {
        Disk waiting = new Disk() {
            @Override
            void rename(Path draft, Path file) throws IOException {
                if (file.endsWith("000000002.json")) {
                    System.out.print('!');
                    System.out.flush();
                    System.in.readAllBytes();
                }
                super.rename(draft, file);
            }
        };
        add(Path.of(arguments[0]), Path.of(arguments[1]), waiting, SHORT_RUN);
    }

    @Test
    void shouldFollowANodeOverTheNetworkThroughARestart() throws Exception {
        Path dir = folder.resolve("node");
        Notices notices = new Notices();
        try (RunningNode node = new RunningNode(dir);
                BackupWriter writer = BackupWriter.open(to());
                BackupSources sources = new BackupSources(List.of(), List.of(ArchiveAddress.parse(node.archive())))) {
            BackupJob job = new BackupJob(writer, sources, notices, (backup, result) -> {});
            FutureTask<Void> following = new FutureTask<>(() -> {
                job.follow(Duration.ofMillis(20));
                return null;
            });
            new Thread(following).start();
            try {
                node.bids(1, 100).snapshot();
                Polling.await(() -> following.isDone()
                        || job.status().newest() != null
                                && job.status().newest().allSnapshots().count() == 1);
                long before = job.status().newest().eventSeq();
                node.stop();
                node.start();
                node.rejoin();
                node.bids(101, 100);
                Polling.await(() -> following.isDone() || job.status().newest().eventSeq() >= before + 100);
            } finally {
                job.stop();
                following.get();
            }
        }
        VerifyReport report = new RecordVerification(List.of(to(), dir), false, JobProgress.NONE).run();
        assertEquals(VerifyReport.Verdict.CLEAN, report.verdict(), () -> String.join("\n", ReportText.lines(report)));
    }

    private Path to() {
        return folder.resolve("backup");
    }

    private BackupWriter.Result add(Path node, Disk disk, long runLength) throws IOException {
        return add(node, to(), disk, runLength);
    }

    private static BackupWriter.Result add(Path node, Path to, Disk disk, long runLength) throws IOException {
        try (BackupWriter writer = new BackupWriter(to, disk, runLength)) {
            BackupWriter.Result result;
            do {
                result = writer.add(NodeFolder.open(node), JobProgress.NONE);
            } while (result.outcome() == BackupWriter.Outcome.MORE);
            return result;
        }
    }

    private static void assertSame(Path dir, Backup backup) {
        backup.verify(JobProgress.NONE);
        NodeFolder node = NodeFolder.open(dir);
        assertEquals(node.committed(), backup.committed());
        try (EventReader reader = new EventReader(node)) {
            reader.seekEnd();
            assertEquals(reader.runningHash(), backup.mark().runningHash());
        }
    }

    private void assertNamed(Path file) {
        assertRefused(file.toString(), () -> Backup.open(to()).verify(JobProgress.NONE));
    }

    private static void assertRefused(String text, Executable action) {
        String message = assertThrows(StorageException.class, action).getMessage();
        assertTrue(message.contains(text), message);
    }

    private static List<Path> files(Path backup) throws IOException {
        try (Stream<Path> all = Files.walk(backup)) {
            return all.filter(file -> Files.isRegularFile(file) && !file.endsWith("lock"))
                    .sorted()
                    .toList();
        }
    }

    private static long size(Path backup) throws IOException {
        return files(backup).stream().mapToLong(file -> file.toFile().length()).sum();
    }

    private static final class Notices implements JobProgress {
        private final List<String> all = new CopyOnWriteArrayList<>();

        @Override
        public void onProgress(String stage, String unit, long done, long total) {
            // Only notices count here.
        }

        @Override
        public void onNotice(String text) {
            all.add(text);
        }
    }

    /** Fails at a step and at all that follow, so nothing is tidied up either. */
    private static final class FailingDisk extends Disk {
        private int left;

        private FailingDisk(int steps) {
            this.left = steps;
        }

        private void step() throws IOException {
            if (left-- <= 0) {
                throw new IOException("No space left on device");
            }
        }

        @Override
        WritableByteChannel create(Path file) throws IOException {
            step();
            OutputStream out = Channels.newOutputStream(super.create(file));
            return Channels.newChannel(new FilterOutputStream(out) {
                private boolean hasBytes;

                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    out.write(bytes, offset, length / 2);
                    if (!hasBytes) {
                        hasBytes = true;
                        step();
                    }
                    out.write(bytes, offset + length / 2, length - length / 2);
                }
            });
        }

        @Override
        void finish(Path file, long length) throws IOException {
            step();
            super.finish(file, length);
        }

        @Override
        void rename(Path draft, Path file) throws IOException {
            step();
            super.rename(draft, file);
        }

        @Override
        void force(Path path) throws IOException {
            step();
            super.force(path);
        }

        @Override
        void delete(Path file) throws IOException {
            if (left < 0) {
                step();
            }
            super.delete(file);
        }
    }
}
