package org.tallystick.archive.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.archive.table.ExportTable.TRADES;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.segment.DamagedSegmentException;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.segment.Where;
import org.tallystick.archive.store.RowRange;
import org.tallystick.archive.store.SegmentScans;
import org.tallystick.archive.store.StoreQueries;
import org.tallystick.archive.table.EventRow;
import org.tallystick.testing.Seeded;
import org.tallystick.testing.TestJvm;

@Tag("slow")
final class SegmentStoreTest {
    private final long seed = Seeded.seed(102);
    private final Random random = new Random(seed);
    private final List<String> log = new ArrayList<>();

    @TempDir
    private Path directory;

    /** A gateway's part of the history. */
    private final class Reader implements AutoCloseable {
        final HistoryFolder folder = new HistoryFolder(directory);
        final SegmentStore store;
        long seq;

        Reader() throws IOException {
            seq = folder.load().manifest().lastSeq();
            store = new SegmentStore(folder, SegmentStore.MEMORY_MB, log::add);
        }

        Reader write(int events) {
            store.write(TradeRows.batch(seq, events));
            seq += events;
            return this;
        }

        Segment commit(int events) {
            write(events).store.commit();
            return folder.state().segments().get(folder.state().segments().size() - 1);
        }

        List<Long> page(int instrumentId, RowRange range) {
            return new StoreQueries(store.scans(seq))
                    .trades(instrumentId, range).stream().map(EventRow::seq).toList();
        }

        @Override
        public void close() {
            store.close();
            folder.close();
        }
    }

    @Test
    void shouldShowEveryRowOnceToGatewaysThatTakeOverFromEachOther() throws IOException {
        Reader[] readers = {new Reader(), new Reader()};
        for (int step = 0; step < 200; step++) {
            int index = random.nextInt(2);
            Reader reader = readers[index].write(1 + random.nextInt(20));
            int choice = random.nextInt(20);
            if (choice == 0) {
                reader.close();
                readers[index] = new Reader();
            } else if (choice < 6) {
                try {
                    reader.store.commit();
                } catch (SegmentStore.HandoverException e) {
                    reader.close();
                    readers[index] = new Reader();
                }
            } else if (choice < 16) {
                SegmentScans scans = reader.store.scans(reader.seq);
                assertEquals(
                        TradeRows.upTo(reader.seq),
                        scans.numbers("SELECT seq FROM " + scans.from(TRADES, Where.between("seq", 1, reader.seq))
                                + " ORDER BY seq"),
                        "seed " + seed + ", step " + step);
            }
        }
        for (Reader reader : readers) {
            reader.close();
        }

        try (Reader last = new Reader()) {
            assertTrue(last.seq > 500);
            assertEquals(TradeRows.upTo(last.seq), TradeRows.committed(last.folder));
        }
    }

    @Test
    void shouldKeepFewSegmentsAndPageThroughThemInBothDirections() throws IOException {
        try (Reader reader = new Reader()) {
            for (int commit = 0; commit < 200; commit++) {
                reader.commit(commit == 120 ? (int) Merges.FINISHED_EVENTS : 1 + random.nextInt(100));
                assertTrue(reader.folder.state().segments().size() <= 15, "seed " + seed);
            }
            assertEquals(
                    Merges.FINISHED_EVENTS,
                    reader.folder.state().segments().get(1).events());
            reader.write(10);

            for (int i = 0; i < 40; i++) {
                long after = random.nextBoolean() ? 0 : random.nextLong(reader.seq);
                long last = random.nextBoolean() ? reader.seq : random.nextLong(after, reader.seq);
                RowRange range = RowRange.upTo(last, random.nextBoolean(), 1 + random.nextInt(3_000))
                        .after(after);
                assertEquals(
                        LongStream.rangeClosed(after + 1, last)
                                .filter(seq -> TradeRows.instrumentOf(seq) == 3)
                                .boxed()
                                .sorted(range.isForward() ? Comparator.naturalOrder() : Comparator.reverseOrder())
                                .limit(range.limit())
                                .toList(),
                        reader.page(3, range),
                        "seed " + seed + ", " + range);
            }
        }
        try (Reader again = new Reader()) {
            assertEquals(
                    again.folder.state().segments().size() + 1,
                    again.folder.directory().toFile().list().length,
                    "merged segments are deleted");
        }
    }

    @Test
    void shouldFailOnlyTheQueriesThatNeedADamagedFile() throws IOException {
        try (Reader reader = new Reader()) {
            Path file = reader.commit(100).file(TRADES);
            reader.commit(100);
            byte[] whole = Files.readAllBytes(file);
            FileTime written = Files.getLastModifiedTime(file);
            byte[] flipped = whole.clone();
            flipped[40] ^= 1;
            // A failing disk changes no attribute.
            Files.setLastModifiedTime(Files.write(file, flipped), written);

            assertFails(reader, file + " is damaged");
            Files.delete(file);
            assertFails(reader, file + " is missing");
            for (int i = 0; i < 12; i++) {
                reader.commit(100);
            }
            assertEquals(List.of(file + " is missing, so its segment is not merged"), log);
            assertTrue(reader.folder.state().segments().size() < 8, "the others are merged");

            Files.write(file, whole);
            assertEquals(List.of(1L, 2L), reader.page(0, RowRange.upTo(reader.seq, true, 2)));
            Files.writeString(file.resolveSibling("index.json"), "{}");
        }
        try (Reader again = new Reader()) {
            assertFails(again, again.folder.state().segments().get(0).directory() + "/index.json is damaged");
        }
    }

    private static void assertFails(Reader reader, String message) {
        assertEquals(
                message,
                assertThrows(DamagedSegmentException.class, () -> reader.page(0, RowRange.upTo(reader.seq, true, 2)))
                        .getMessage());
        assertEquals(
                List.of(101L), reader.page(0, RowRange.upTo(reader.seq, true, 1).after(100)));
    }

    @Test
    void shouldContinueAtTheLastCommitAfterAFailedOne() throws IOException {
        try (Reader reader = new Reader()) {
            reader.commit(10);
            // The segment is in its place, but the manifest cannot be replaced.
            Path obstacle = Files.createDirectories(reader.folder.directory().resolve("manifest.json.draft/full"));
            assertThrows(UncheckedIOException.class, () -> reader.commit(5));
            assertTrue(Files.exists(obstacle.getParent().resolveSibling("000000000011-000000000015")));
        }

        try (Reader again = new Reader()) {
            assertEquals(10, again.seq);
            again.commit(7);
            assertEquals(TradeRows.upTo(17), TradeRows.committed(again.folder));
            assertFalse(Files.exists(again.folder.directory().resolve("000000000011-000000000015")));
        }
    }

    @Test
    void shouldDeleteNoSegmentWhoseManifestIsLost() throws IOException {
        Path file;
        try (Reader reader = new Reader()) {
            file = reader.commit(10).file(TRADES);
        }
        Files.delete(directory.resolve("history/manifest.json"));

        try (HistoryFolder folder = new HistoryFolder(directory)) {
            assertThrows(HistoryFolder.LostManifestException.class, folder::load);
        }
        assertTrue(Files.exists(file));
    }

    @Test
    @Tag("process")
    void shouldKeepEveryCommittedRowOnceWhenItsWriterIsKilled() throws IOException, InterruptedException {
        for (int round = 0; round < 2; round++) {
            Process writer = TestJvm.of(
                            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djava.io.tmpdir=" + directory),
                            TradeRows.class,
                            directory.toString())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            long acknowledged = 0;
            try (BufferedReader commits = writer.inputReader()) {
                for (int left = 4 + random.nextInt(30); left > 0; left--) {
                    acknowledged = Long.parseLong(commits.readLine());
                }
                LockSupport.parkNanos(random.nextInt(10_000_000));
            } finally {
                writer.destroyForcibly().waitFor();
            }

            try (Reader reader = new Reader()) {
                assertTrue(reader.seq >= acknowledged, "seed " + seed);
                assertEquals(TradeRows.upTo(reader.seq), TradeRows.committed(reader.folder), "seed " + seed);
            }
        }
    }
}
