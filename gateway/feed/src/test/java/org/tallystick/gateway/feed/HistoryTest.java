package org.tallystick.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.entry.ExecutionReportEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.feed.ReaderRequestDecoder;
import org.tallystick.codecs.feed.ReaderRequestEncoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.testing.Damage;
import org.tallystick.testing.Seeded;

/** A history of many small segments. Report N is of event 10 N. Order K is entered by report 2 K - 1, and ended 101 later. */
class HistoryTest {
    private static final int FIRM = 3;
    private static final int SEGMENT_LENGTH = 8_192;
    private static final int NAMES = 300;

    @TempDir
    private Path folder;

    private History open(long stateSeq) {
        return new History(new FeedFolder.HistoryStart(folder, 1, 99), stateSeq, SEGMENT_LENGTH);
    }

    private static History append(History history, int from, int to) {
        UnsafeBuffer bytes =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + ExecutionReportEncoder.BLOCK_LENGTH]);
        ExecutionReportEncoder report =
                new ExecutionReportEncoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderEncoder());
        for (int number = from; number <= to; number++) {
            boolean isNew = number % 2 == 1;
            long orderId = isNew ? (number + 1) / 2 : number / 2 - 50;
            report.header().reportSeq(number);
            report.orderId(orderId).clOrdId(orderId % NAMES).accountId(1).leavesQty(isNew ? 1 : 0);
            report.execType(isNew ? ExecType.NEW : ExecType.CANCELED);
            history.append(FIRM, 10L * number, 0, 0, bytes);
        }
        history.flush(10L * to).run();
        return history;
    }

    private static ReaderRequestDecoder request(UnaryOperator<ReaderRequestEncoder> terms) {
        return new ReaderRequestDecoder()
                .wrap(
                        terms.apply(ReaderLink.request(ReaderRequestKind.ORDER)).buffer(),
                        0,
                        ReaderRequestDecoder.BLOCK_LENGTH,
                        0);
    }

    private static List<Long> numbers(Collection<byte[]> batches) {
        List<Long> numbers = new ArrayList<>();
        Records record = new Records();
        for (byte[] batch : batches) {
            for (int at = 0; at < batch.length; at += record.length()) {
                numbers.add(record.wrap(new UnsafeBuffer(batch), at).reportSeq());
            }
        }
        return numbers;
    }

    private static List<Long> past(History history, long last, UnaryOperator<ReaderRequestEncoder> terms)
            throws IOException {
        List<byte[]> batches = new ArrayList<>();
        history.search(FIRM).readPast(request(terms), new ServedMarket.Cut(null, 10 * last, last), batches::add);
        return numbers(batches);
    }

    private static List<Long> order(History history, UnaryOperator<ReaderRequestEncoder> terms) throws IOException {
        return numbers(history.search(FIRM).order(request(terms)));
    }

    private static List<Long> range(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    @Test
    void shouldKeepSnapshotsThatItCannotReplaceOrRead() throws IOException {
        Path newer = Files.writeString(folder.resolve("state"), "newer");
        Path older = Files.writeString(folder.resolve("state.before"), "older");
        Files.createDirectories(folder.resolve("state.draft/obstacle"));
        try (FeedFolder files = new FeedFolder(folder, line -> {})) {
            assertThrows(UncheckedIOException.class, () -> files.save(() -> {}, out -> {}, () -> {}));
            assertEquals("newer older", Files.readString(newer) + " " + Files.readString(older));

            Files.delete(newer);
            Files.createDirectory(newer);
            assertThrows(UncheckedIOException.class, files::load);
            assertTrue(Files.exists(newer) && Files.exists(older));
        }
    }

    @Test
    void shouldFindOrdersAndReportsAcrossSegments() throws IOException {
        History history = append(open(0), 1, 2_000);

        assertTrue(Segment.in(folder.resolve("3")).size() > 50);
        for (long id = 1; id <= 950; id++) {
            long orderId = id;
            assertEquals(List.of(2 * id - 1, 2 * id + 100), order(history, terms -> terms.orderId(orderId)));
        }
        assertEquals(List.of(1_813L, 1_914L), order(history, terms -> terms.clOrdId(7)), "the last order of that name");
        assertEquals(List.of(), order(history, terms -> terms.clOrdId(7).accountId(2)));
        assertEquals(List.of(), order(history, terms -> terms.orderId(5_000)));
        assertEquals(range(1, 2_000), past(history, 2_000, terms -> terms.fromSeq(1)));
        assertEquals(range(778, 1_500), past(history, 1_500, terms -> terms.fromSeq(7_771)));
        assertEquals(
                range(1_234, 2_000),
                past(history, 2_000, terms -> terms.fromSeq(1).fromReportSeq(1_234)));
    }

    @Test
    void shouldFindOrdersAcrossTheZonesOfLargeSegments() throws IOException {
        History history = append(new History(new FeedFolder.HistoryStart(folder, 1, 99), 0, 1 << 20), 1, 8_000);

        for (long id = 1; id <= 3_950; id += 7) {
            long orderId = id;
            assertEquals(List.of(2 * id - 1, 2 * id + 100), order(history, terms -> terms.orderId(orderId)));
        }
        assertEquals(List.of(7_813L, 7_914L), order(history, terms -> terms.clOrdId(7)));
        assertEquals(range(1, 8_000), past(history, 8_000, terms -> terms.fromSeq(1)));
    }

    @Test
    void shouldReturnEveryByteOfRecordsThatDoNotCompress() throws IOException {
        long seed = Seeded.seed(1);
        Random random = new Random(seed);
        History history = new History(new FeedFolder.HistoryStart(folder, 1, 99), 0, History.SEGMENT_LENGTH);
        List<byte[]> expected = new ArrayList<>();
        for (int seq = 1; seq <= 1_000; seq++) {
            byte[] message = new byte[Math.min(EventStreamFormat.MAX_FRAME_LENGTH, 8 + random.nextInt(1_500))];
            random.nextBytes(message);
            new MessageHeaderEncoder().wrap(new UnsafeBuffer(message), 0).schemaId(0);
            long timeNs = random.nextLong();
            history.append(FIRM, seq, timeNs, seq & 0xFF, new UnsafeBuffer(message));
            UnsafeBuffer record = new UnsafeBuffer(new byte[Records.MESSAGE + message.length]);
            new Records().write(record, 0, seq, timeNs, seq & 0xFF, new UnsafeBuffer(message));
            expected.add(record.byteArray());
        }

        List<byte[]> found = new ArrayList<>();
        HistorySearch search = history.search(FIRM);
        search.scan(search.segments().get(0), (record, ordinal) -> found.add(record.bytes()));

        assertArrayEquals(expected.toArray(), found.toArray(), "seed " + seed);
    }

    /** The archive has the folder after {@code append(open(0), 1, 200)}, with uncompressed records and hash tables. */
    @Test
    void shouldContinueTheHistoryOfAnOlderRelease() throws IOException {
        Files.createDirectories(folder.resolve("3"));
        try (ZipInputStream zip =
                new ZipInputStream(HistoryTest.class.getResourceAsStream("/uncompressed-history.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.copy(zip, folder.resolve(entry.getName()));
            }
        }
        List<Segment> older = Segment.in(folder.resolve("3"));
        byte[] index = Files.readAllBytes(older.get(0).index());
        Files.delete(older.get(1).index());

        append(open(2_000), 201, 202);
        History history = append(open(2_020), 203, 400);

        for (long id = 1; id <= 150; id++) {
            long orderId = id;
            assertEquals(List.of(2 * id - 1, 2 * id + 100), order(history, terms -> terms.clOrdId(orderId)));
        }
        assertEquals(range(1, 400), past(history, 400, terms -> terms.fromSeq(1)));
        assertArrayEquals(index, Files.readAllBytes(older.get(0).index()), "a sound index is not rebuilt");
    }

    @Test
    void shouldFreeAClosedParticipantAndStillServeItsHistory() throws IOException {
        append(open(0), 1, 100);
        History history = append(open(1_000), 101, 200);
        ParticipantHistory before = history.of(FIRM);

        history.release(participantId -> true);

        assertNotSame(before, history.of(FIRM));
        assertEquals(range(1, 200), past(history, 200, terms -> terms.fromSeq(1)));
    }

    @Test
    void shouldGoOnFromItsStateAfterACrash() throws IOException {
        append(open(0), 1, 1_000);
        List<Segment> segments = Segment.in(folder.resolve("3"));
        Files.write(segments.get(segments.size() - 1).file(), new byte[] {1, 2, 3}, StandardOpenOption.APPEND);

        History history = append(open(7_000), 701, 1_200);

        assertEquals(range(1, 1_200), past(history, 1_200, terms -> terms.fromSeq(1)));
        assertEquals(List.of(699L, 800L), order(history, terms -> terms.orderId(350)));
    }

    @Test
    void shouldNameDamageAndNeverSkipAReport() throws IOException {
        History history = append(open(0), 1, 1_000);
        Path file = Segment.in(folder.resolve("3")).get(5).file();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);

        assertThrows(DamageException.class, () -> past(history, 1_000, terms -> terms.fromSeq(1)));
        assertEquals(range(900, 1_000), past(history, 1_000, terms -> terms.fromSeq(9_000)));
    }

    @Test
    void shouldNeverMisreadAFileThatIsCutOffOrHasAWrongByte() throws IOException {
        long seed = Seeded.seed(1);
        Random random = new Random(seed);
        append(open(0), 1, 200);
        Map<Path, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file, Files.readAllBytes(file));
            }
        }
        int refused = 0;
        for (int round = 0; round < 3; round++) {
            for (Map.Entry<Path, byte[]> victim : files.entrySet()) {
                Files.write(victim.getKey(), Damage.of(victim.getValue(), random));
                refused += isRefused("seed " + seed + ", round " + round + ", " + victim.getKey()) ? 1 : 0;
                for (Map.Entry<Path, byte[]> file : files.entrySet()) {
                    Files.write(file.getKey(), file.getValue());
                }
            }
        }

        assertEquals(
                3 * Segment.in(folder.resolve("3")).size(), refused, "all segments, and no index, which is rebuilt");
    }

    private boolean isRefused(String what) throws IOException {
        History history = open(2_000);
        try {
            for (long id = 1; id <= 50; id++) {
                long orderId = id;
                assertEquals(List.of(2 * id - 1, 2 * id + 100), order(history, terms -> terms.orderId(orderId)), what);
            }
            assertEquals(range(1, 200), past(history, 200, terms -> terms.fromSeq(1)), what);
            return false;
        } catch (DamageException e) {
            return true;
        }
    }

    @Test
    void shouldRefuseEveryDamageOfAFileOfNumbers() throws IOException {
        Path file = folder.resolve("start");
        NumberFile.write(file, 1, -1_234_567);
        byte[] bytes = Files.readAllBytes(file);
        Random random = new Random(Seeded.seed(1));
        for (int round = 0; round < 500; round++) {
            Files.write(file, Damage.of(bytes, random));
            assertThrows(DamageException.class, () -> NumberFile.read(file));
        }

        Files.writeString(file, "1 -5\n");
        assertArrayEquals(new long[] {1, -5}, NumberFile.read(file), "as the first release wrote it");
    }

    @Test
    void shouldRemoveOldSegmentsAndSaySo() throws IOException {
        History history = append(open(0), 1, 1_000);
        List<Segment> segments = Segment.in(folder.resolve("3"));
        for (Segment old : segments.subList(0, 10)) {
            Files.setLastModifiedTime(old.file(), FileTime.from(Instant.EPOCH));
        }

        history.expire(Duration.ofDays(1));

        HistorySearch search = history.search(FIRM);
        ServedMarket.Cut state = new ServedMarket.Cut(null, 10_000, 1_000);
        assertEquals(segments.subList(10, segments.size()), Segment.in(folder.resolve("3")));
        assertEquals(segments.get(10).firstSeq(), search.firstSeq());
        assertNull(search.order(request(terms -> terms.orderId(1))));
        assertFalse(search.covers(request(terms -> terms.fromSeq(1).fromReportSeq(1)), state));
        assertTrue(search.covers(request(terms -> terms.fromSeq(1).fromReportSeq(900)), state));
    }
}
