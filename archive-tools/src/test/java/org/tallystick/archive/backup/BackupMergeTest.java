package org.tallystick.archive.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.archive.backup.BackupContents.all;
import static org.tallystick.archive.backup.BackupContents.files;
import static org.tallystick.archive.backup.BackupContents.record;
import static org.tallystick.archive.source.JobProgress.NONE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.archive.purge.Bound;
import org.tallystick.archive.restore.RecordSpan;
import org.tallystick.archive.restore.Restore;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.archive.verify.ReportText;
import org.tallystick.archive.verify.VerifyReport;
import org.tallystick.engine.session.Generations;
import org.tallystick.node.storage.StorageException;
import org.tallystick.testing.TestFiles;
import org.tallystick.testing.TestJvm;
import org.tallystick.testing.TestNode;

/** A merge changes nothing that a reader, a copy or a restore sees, wherever it is interrupted. */
@Timeout(120)
@Tag("slow")
final class BackupMergeTest {
    private static final int RUNS = 5;

    @TempDir
    private static Path shared;

    private static Backup plain;

    @TempDir
    private Path dir;

    @BeforeAll
    static void backUp() throws IOException {
        GrowingNode.record(shared.resolve("node"), 1000, 3);
        try (GrowingNode node = new GrowingNode(shared.resolve("node"), shared, RUNS);
                BackupWriter writer = BackupWriter.open(shared.resolve("plain"))) {
            for (int i = 0; i < RUNS; i++) {
                node.addTo(writer);
            }
            plain = writer.backup();
            assertEquals(3, plain.snapshots().size());
        }
    }

    @Test
    void shouldKeepEveryIncrementsManifestAndStateTheTrueSize() throws IOException {
        Backup merged = merged();

        assertEquals(all(plain), all(merged));
        for (int run = 1; run <= RUNS; run++) {
            assertEquals(plain.manifest(run), merged.manifest(run));
        }
        assertEquals(dataBytes(), merged.manifest().totalBytes());
        assertTrue(BackupBranch.isBeginningOf(plain, to()));
        assertClean(shared.resolve("node"));
        assertTrue(
                Files.readString(to().resolve("manifests/999/999/999999999.json"))
                        .contains("{\"format\":2}"),
                "what older releases reject");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLoseNothingAtAnyStep(boolean isOnlyFull) throws IOException {
        List<Path> merged = files(merged().path());
        List<String> expected = record(plain);
        int steps = 0;
        CrashingDisk disk;
        do {
            reset(plain.path());
            disk = new CrashingDisk(steps++, isOnlyFull);
            attempt(disk, this::merge);
            if (!isOnlyFull) {
                disk.losePower(new Random(steps));
            } else if (new BackupFolder(to()).newestMergedRun() == 0) {
                assertEquals(plain.manifest().totalBytes(), dataBytes(), "a failed merge takes no space");
                assertEquals(List.of(), BackupFolder.list(to().resolve("drafts"), ".*"));
            }
            assertEquals(expected, record(Backup.open(to())), "step " + steps);
            assertEquals(List.of(), merge(new CrashingDisk()));
            assertEquals(merged, files(to()), "step " + steps);
        } while (disk.hasFailed());
        assertTrue(steps > 30, "steps: " + steps);
    }

    @Test
    @Tag("process")
    void shouldContinueAfterItsProcessWasKilled() throws IOException, InterruptedException {
        List<Path> merged = files(merged().path());
        reset(plain.path());
        Process process = TestJvm.of(List.of("-XX:TieredStopAtLevel=1"), BackupMergeTest.class, to().toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertEquals('!', process.getInputStream().read());
        } finally {
            process.destroyForcibly().waitFor();
        }

        assertEquals(all(plain), all(Backup.open(to())));
        merge(new Disk());
        assertEquals(merged, files(to()));
    }

    /** Merges, and waits to be killed with half of the old manifests deleted. */
    public static void main(String[] arguments) throws IOException {
        Disk waiting = new Disk() {
            @Override
            void delete(Path file) throws IOException {
                if (file.endsWith("000000002.json")) {
                    System.out.print('!');
                    System.out.flush();
                    System.in.readAllBytes();
                }
                super.delete(file);
            }
        };
        new BackupWriter(Path.of(arguments[0]), waiting, Integer.MAX_VALUE).merge(NONE);
    }

    @Test
    void shouldDeleteNothingIfAnInputIsDamagedOrTheOutputReadsWrong() throws IOException {
        for (Path file : files(plain.path())) {
            // Only the newest settings are read.
            if (file.toString().matches("data.*000000002-(?!settings).*")) {
                reset(plain.path());
                TestFiles.flipFile(to().resolve(file), 40, 1);
                assertTrue(merge(new CrashingDisk()).get(0).startsWith(to().resolve(file) + " was changed"));
                assertEquals(files(plain.path()), files(to()));
            }
        }
        reset(plain.path());
        List<String> damage = merge(new CrashingDisk() {
            @Override
            void rename(Path draft, Path file) throws IOException {
                if (file.toString().contains("-events-")) {
                    TestFiles.flipFile(draft, 40, 1);
                }
                super.rename(draft, file);
            }
        });
        assertEquals(1, damage.size());
        assertTrue(files(to()).containsAll(files(plain.path())));

        Backup complete = Backup.open(to(), true, NONE);
        assertEquals(all(plain), all(complete));
        BackupBranch.dropLater(complete);
        assertEquals(all(plain), all(Backup.open(to())));
    }

    @Test
    void shouldNameEachDamagedFileAndNeverBeginAgainOverMergedData() throws IOException {
        BackupFolder folder = merged().folder;
        for (Manifest.DataFile data : folder.read(RUNS).files()) {
            Path file = folder.dataFile(data);
            TestFiles.flipFile(file, 40, 1);
            assertRejected(file + " was changed", () -> Backup.open(to()).verify(NONE));
            assertRejected(file + " was changed", () -> Backup.open(to(), true, NONE));
            TestFiles.flipFile(file, 40, 1);
        }
        Files.delete(folder.manifestFile(RUNS));
        assertRejected("has the data of later increments", () -> BackupWriter.open(to()));
    }

    @Test
    void shouldFollowARestoreIntoAMergedIncrement() throws IOException {
        Backup merged = merged();
        Attachments.addMissing(to(), Map.of("takeovers/mark", new byte[1]));
        Path restored = dir.resolve("restored");
        long position = RecordSpan.positionOfEvent(merged, merged.manifest(3).eventSeq() + 20);
        Restore.run(
                List.of(TestNode.config(restored)),
                RecordSpan.of(merged, position, new Bound("all", 0, 0), NONE),
                false,
                Generations.PLAIN_RESTORE,
                NONE);
        try (TestNode node = TestNode.start(restored)) {
            node.join().bid(5000, 10);
        }
        try (BackupWriter writer = BackupWriter.open(to())) {
            writer.followRestores();
            writer.add(NodeFolder.open(restored), NONE);
            assertEquals(List.of(), writer.merge(NONE));
            assertEquals(4, writer.backup().manifest().run());
            assertEquals(plain.manifest(3), writer.backup().manifest(3));
        }

        assertClean(restored);
        assertEquals(
                all(plain),
                all(Backup.open(
                        BackupFolder.list(to().resolve("superseded"), ".*").get(0))));
        assertTrue(Files.exists(to().resolve("takeovers/mark")));
        assertThrows(StorageException.class, () -> record(merged), "a reader of the old history");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void shouldCutAMergedIncrementDespiteACrashAtAnyStep(int lastRun) throws IOException {
        Path merged = Files.move(merged().path(), dir.resolve("merged"));
        List<String> whole = record(plain);
        Action cut = disk -> BackupBranch.cut(new BackupFolder(to()), lastRun, 1, disk);
        int steps = 0;
        CrashingDisk disk;
        do {
            reset(merged);
            disk = new CrashingDisk(steps++, false);
            attempt(disk, cut);
            disk.losePower(new Random(steps));
            if (new BackupFolder(to()).newestRun() != lastRun) {
                assertEquals(whole, record(Backup.open(to())));
                cut.run(new CrashingDisk());
            }
            assertEquals(List.of(), merge(new CrashingDisk()));
            assertEquals(lastRun, new BackupFolder(to()).newestRun());
            if (lastRun > 0) {
                assertEquals(record(new Backup(plain.folder, lastRun)), record(Backup.open(to())));
            }
            assertEquals(whole, record(Backup.open(to().resolve("superseded/1"))));
        } while (disk.hasFailed());
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("tallystick.backup.seeds", 3));
    }

    /** Between random increments, merges and crashes, the three steps of the manual's off-site recipe run in turn. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldServeOldReadersAndCopiesThatNeverDelete(long seed) throws IOException {
        Random random = new Random(seed);
        long finalBytes = 10_000L << seed % 3 * 3 + random.nextInt(3);
        Path copy = dir.resolve("off-site");
        List<Backup> readers = new ArrayList<>();
        List<Path> listed = List.of();
        int recipe = 0;
        try (GrowingNode node = new GrowingNode(shared.resolve("node"), dir, 60);
                BackupWriter twin = new BackupWriter(dir.resolve("twin"), new CrashingDisk(), Integer.MAX_VALUE)) {
            for (int run = 1; run <= 60; run++) {
                try (BackupWriter writer = new BackupWriter(to(), new CrashingDisk(), Integer.MAX_VALUE)) {
                    node.addTo(writer, twin);
                }
                readers.add(Backup.open(to()));
                CrashingDisk disk = new CrashingDisk(random.nextInt(60), false);
                attempt(disk, failing -> merge(failing, finalBytes, random.nextInt(15) == 0));
                disk.losePower(random);
                merge(new CrashingDisk(), finalBytes, false);
                switch (random.nextBoolean() ? recipe++ % 3 : -1) {
                    case 0 -> {
                        listed = files(to().resolve("manifests"));
                    }
                    case 1 -> copy(to().resolve("data"), files(to().resolve("data")), copy.resolve("data"));
                    case 2 -> {
                        copy(to().resolve("manifests"), listed, copy.resolve("manifests"));
                        if (Backup.hasIncrement(copy)) {
                            assertEquals(all(asOf(twin, Backup.open(copy))), all(Backup.open(copy)));
                        }
                    }
                    default -> {
                        Backup old = readers.get(random.nextInt(run));
                        assertEquals(record(asOf(twin, old)), record(old));
                    }
                }
            }
            Backup old = readers.get(random.nextInt(readers.size()));
            BackupBranch.copy(old, dir.resolve("linked"));
            assertEquals(record(old), record(Backup.open(dir.resolve("linked"))));
            merge(new CrashingDisk(), finalBytes, true);
            assertEquals(all(twin.backup()), all(Backup.open(to())));
        }
    }

    @Test
    void shouldBeReadWhileItIsMerged() throws Exception {
        try (GrowingNode node = new GrowingNode(shared.resolve("node"), dir, 80);
                BackupWriter writer = new BackupWriter(to(), new CrashingDisk(), Integer.MAX_VALUE)) {
            node.addTo(writer);
            FutureTask<Void> writing = new FutureTask<>(() -> {
                for (int run = 2; run <= 80; run++) {
                    node.addTo(writer);
                    assertEquals(List.of(), writer.merge(NONE));
                }
                return null;
            });
            new Thread(writing).start();
            try {
                long seen = 0;
                while (!writing.isDone()) {
                    Backup backup = Backup.open(to(), seen % 2 == 0, NONE);
                    assertTrue(backup.manifest().run() >= seen);
                    seen = backup.manifest().run();
                    backup.checkFiles((recording, file, wrong) -> assertNull(wrong));
                    backup.recordings().forEach(each -> backup.verify(each, 0, each.stopPosition(), NONE));
                    assertTrue(all(backup).get(1).startsWith(backup.committed() + " "));
                    try (SealCopy seal = new SealCopy(dir.resolve("extracted"))) {
                        assertTrue(seal.open("").size() >= backup.manifest().eventSeq());
                    }
                }
            } finally {
                writing.get();
            }
        }
    }

    @Test
    void shouldLeaveLargeIncrementsAlone() throws IOException {
        reset(plain.path());
        try (BackupWriter writer = new BackupWriter(to(), new Disk(), Integer.MAX_VALUE, 1000)) {
            assertFalse(writer.mergeStep());
            writer.merge(NONE);
        }
        assertEquals(files(plain.path()), files(to()));
    }

    @Test
    void shouldKeepLargeFilesUnreadAndLeaveTheirDamageToVerify() throws IOException {
        List<Path> events = files(plain.path()).stream()
                .filter(file -> file.toString().contains("-events-"))
                .toList();
        long smallest = events.stream()
                .mapToLong(file -> plain.path().resolve(file).toFile().length())
                .min()
                .orElseThrow();
        reset(plain.path());
        Path damaged = to().resolve(events.get(1));
        TestFiles.flipFile(damaged, 40, 1);

        merge(new CrashingDisk(), 8 * smallest, true);

        assertTrue(new BackupFolder(to()).range(2).isMerged());
        assertFalse(Files.exists(new BackupFolder(to()).manifestFile(RunRange.single(2))), "the sweep has run");
        assertTrue(files(to()).containsAll(events));
        assertRejected(damaged + " was changed", () -> Backup.open(to()).verify(NONE));
        TestFiles.flipFile(damaged, 40, 1);
        assertEquals(all(plain), all(Backup.open(to())));
    }

    @Test
    void shouldMergeAcrossDirectoriesButNotAcrossBlocks() throws IOException {
        BackupFolder folder = merged().folder;
        // Renumbering the merged increment saves writing thousands.
        ManifestFile last = folder.read(RUNS);
        Manifest first = last.manifest();
        Manifest late = first;
        while (late.run() < RunRange.BLOCK - 4) {
            late = late.next("");
        }
        Files.write(
                folder.manifestFile(new RunRange(1, late.run(), true)),
                ManifestFile.bytes(
                        late.since(first, first.log(), first.events(), first.snapshots())
                                .plusBytes(dataBytes()),
                        last.attachments(),
                        last.merged()));
        last = folder.read(folder.newestRun());
        while (last.range().last() < RunRange.BLOCK) {
            Path file = folder.manifestFile(last.range().last() + 1);
            byte[] bytes = ManifestFile.bytes(last.manifest().next(last.link()), last.attachments());
            Files.createDirectories(file.getParent());
            last = ManifestFile.parse(Files.write(file, bytes), bytes);
        }
        List<String> expected = all(Backup.open(to()));

        assertEquals(List.of(), merge(new CrashingDisk()));

        Backup backup = Backup.open(to());
        assertEquals(expected, all(backup));
        assertEquals(dataBytes(), backup.manifest().totalBytes());
        assertEquals(new RunRange(1, RunRange.BLOCK - 1, true), backup.folder.range(1));
        assertEquals(3, files(to().resolve("manifests")).size());
    }

    @FunctionalInterface
    private interface Action {
        void run(Disk disk) throws IOException;
    }

    private static void attempt(CrashingDisk disk, Action action) {
        try {
            action.run(disk);
            assertFalse(disk.hasFailed());
        } catch (IOException e) {
            assertTrue(e.getMessage().contains("No space left"), e::toString);
        }
    }

    private static Backup asOf(BackupWriter twin, Backup other) {
        return new Backup(twin.backup().folder, other.manifest().run());
    }

    private Path to() {
        return dir.resolve("backup");
    }

    private long dataBytes() throws IOException {
        Path data = to().resolve("data");
        return files(data).stream()
                .mapToLong(file -> data.resolve(file).toFile().length())
                .sum();
    }

    private Backup merged() throws IOException {
        reset(plain.path());
        assertEquals(List.of(), merge(new CrashingDisk()));
        return Backup.open(to());
    }

    private List<String> merge(Disk disk) throws IOException {
        try (BackupWriter writer = new BackupWriter(to(), disk, Integer.MAX_VALUE)) {
            return writer.merge(NONE);
        }
    }

    private void merge(Disk disk, long finalBytes, boolean isThorough) throws IOException {
        try (BackupWriter writer = new BackupWriter(to(), disk, Integer.MAX_VALUE, finalBytes)) {
            if (isThorough) {
                assertEquals(List.of(), writer.merge(NONE));
            }
            for (int steps = 0; writer.mergeStep(); steps++) {
                assertTrue(steps < 20, "merging ends");
            }
        }
    }

    private void reset(Path from) throws IOException {
        IoUtil.delete(to().toFile(), false);
        copy(from, files(from), to());
    }

    /** As {@code rclone copy --immutable --files-from}, which skips what has gone. */
    private static void copy(Path from, List<Path> names, Path to) throws IOException {
        for (Path name :
                names.stream().filter(each -> Files.exists(from.resolve(each))).toList()) {
            if (Files.exists(to.resolve(name))) {
                assertEquals(-1, Files.mismatch(from.resolve(name), to.resolve(name)), name::toString);
            } else {
                Files.createDirectories(to.resolve(name).getParent());
                Files.copy(from.resolve(name), to.resolve(name));
            }
        }
    }

    private void assertClean(Path node) {
        VerifyReport report = new RecordVerification(List.of(to(), node), false, NONE).run();
        assertEquals(VerifyReport.Verdict.CLEAN, report.verdict(), () -> String.join("\n", ReportText.lines(report)));
    }

    private static void assertRejected(String text, Executable action) {
        String message = assertThrows(StorageException.class, action).getMessage();
        assertTrue(message.contains(text), message);
    }
}
