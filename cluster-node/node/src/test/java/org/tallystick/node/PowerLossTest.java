package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.node.storage.DataCheck;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.HighWaterMarkFile;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageConfig;
import org.tallystick.node.storage.StorageException;
import org.tallystick.testing.Polling;
import org.tallystick.testing.Seeded;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;
import org.tallystick.testing.TestFiles;
import org.tallystick.testing.TestNode;

/** With durability disk, a power loss may leave anything in the event recording after its last force. */
@Timeout(120)
@Tag("slow")
class PowerLossTest {
    private static final int SEGMENT_LENGTH = EventStreamFormat.TERM_LENGTH;
    private static final int SECTOR = 512;
    private static final int PAGE = 4096;

    /** Their events reach into a third file. */
    private static final int ORDERS = 46_000;

    @TempDir
    static Path folder;

    private static StoredNode original;
    private static long forced;
    private static long end;

    private enum Loss {
        ZEROED_PAGES,
        STALE_PAGES,
        STALE_FRAME,
        TORN_FRAME,
        MISSING_FILE,
        SHORT_FILE
    }

    @BeforeAll
    static void recordATailAfterTheMark() {
        original = new StoredNode(folder.resolve("original"));
        try (TestNode node = start(original)) {
            node.open().bid(1, 500).snapshot().bid(501, 500);
        }
        HighWaterMark mark = original.mark();
        try (TestNode node = start(original)) {
            node.join().bid(1_001, ORDERS);
        }
        original.writeMark(mark);
        forced = mark.eventPosition();
        end = original.events().stopPosition();
        assertTrue(end > 2L * SEGMENT_LENGTH, () -> "ends at " + end);
    }

    @ParameterizedTest
    @EnumSource
    void shouldRegenerateTheSameBytes(Loss loss) {
        for (int round = 0; round < Integer.getInteger("tallystick.holes.rounds", 1); round++) {
            long seed = Seeded.seed(0) + round * 7 + loss.ordinal();
            SplittableRandom random = new SplittableRandom(seed);
            StoredNode copy = original.copyTo(folder.resolve("seed-" + seed));
            // Otherwise the catalog is ahead of the data.
            if (seed % 2 == 0) {
                copy.killed();
            }
            lose(copy.events(), loss, random);

            List<String> notes = check(copy);
            assertFalse(notes.toString().contains("short"), notes::toString);
            assertTrue(StoredRecording.end(copy.events()) >= forced, "seed " + seed);
            // The power fails again before anything is forced.
            zeroPage(copy.events(), random.nextLong(forced, SEGMENT_LENGTH));
            start(copy).close();

            assertSameFrames(copy, "seed " + seed);
        }
    }

    @Test
    void shouldLeaveNoShortFile() {
        StoredNode copy = original.copyTo(folder.resolve("short")).killed();
        copy.events().files().values().forEach(file -> shorten(file, SEGMENT_LENGTH - 1));

        check(copy);

        for (Path file : copy.events().files().values()) {
            assertEquals(SEGMENT_LENGTH, file.toFile().length(), file::toString);
        }
    }

    @Test
    void shouldReportAHoleInTheForcedPart() {
        StoredNode copy = original.copyTo(folder.resolve("before-mark")).killed();
        StoredRecording.zero(copy.events(), forced - 2 * PAGE, forced - PAGE);
        String notes = check(copy).toString();
        assertTrue(notes.contains("is short") && notes.contains("but the recorded end is " + forced), notes);

        StoredRecording.forge(copy.events(), StoredRecording.frameBefore(copy.events(), forced - 3 * PAGE), 100);
        String forged = assertThrows(StorageException.class, () -> check(copy)).getMessage();
        assertTrue(forged.contains("its running hash is"), forged);

        StoredRecording.zero(copy.events(), PAGE, 2 * PAGE);
        String lost = assertThrows(StorageException.class, () -> check(copy)).getMessage();
        assertTrue(lost.contains("the snapshot needs it"), lost);
    }

    @Test
    void shouldNoteNoMarkForEventsThatCannotBeForced() {
        StoredNode copy = original.copyTo(folder.resolve("unforceable"));
        NodeConfig config = config(copy);
        FailStop failStop = new FailStop((part, warning) -> {}, cause -> "");
        try (DataFolder data = DataFolder.take(copy.path);
                NodeStorage storage = new NodeStorage(data, config, config.storage(), failStop, note -> {})) {
            storage.onEventRecording(copy.events());
            assertFalse(storage.areEventsForced(SEGMENT_LENGTH / 2));
            storage.forceEventsInTurn(SEGMENT_LENGTH / 2);
            Polling.await(() -> storage.areEventsForced(SEGMENT_LENGTH / 2), Polling::pause);
            assertFalse(storage.areEventsForced(SEGMENT_LENGTH));
            storage.forceEvents(SEGMENT_LENGTH);
            Polling.await(() -> storage.areEventsForced(SEGMENT_LENGTH), Polling::pause);

            TestFiles.delete(copy.events().segment(SEGMENT_LENGTH));
            storage.note(new HighWaterMark(TestNode.CLUSTER_ID, 0, true, 1, 0, 0, end, 1, 1, 1));
            Polling.await(() -> failStop.failure() != null, Polling::pause);

            assertThrows(AgentTerminationException.class, () -> storage.areEventsForced(end));
        }
        assertEquals(forced, copy.mark().eventPosition());
    }

    private static void lose(Recording events, Loss loss, SplittableRandom random) {
        long at = random.nextLong(forced + PAGE, end);
        Path file = events.segment(events.segmentBegin(at));
        switch (loss) {
            case ZEROED_PAGES -> random.longs(5, forced, end).forEach(page -> zeroPage(events, page));
            case STALE_PAGES -> StoredRecording.write(events, at & -PAGE, StoredRecording.read(events, PAGE, PAGE));
            case STALE_FRAME ->
                StoredRecording.forge(
                        events,
                        StoredRecording.frameBefore(events, at),
                        MessageHeaderDecoder.ENCODED_LENGTH + FrameHeaderDecoder.runningHashEncodingOffset());
            case TORN_FRAME -> StoredRecording.cut(events, at & -SECTOR);
            case MISSING_FILE -> TestFiles.delete(events.segment(random.nextLong(1, 3) * SEGMENT_LENGTH));
            case SHORT_FILE -> shorten(file, (int) at % SEGMENT_LENGTH & -PAGE);
        }
    }

    private static void shorten(Path file, int length) {
        TestFiles.io(() -> Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length)));
    }

    private static void zeroPage(Recording events, long position) {
        long begin = position & -PAGE;
        StoredRecording.zero(events, Math.max(forced, begin), begin + PAGE);
    }

    private static void assertSameFrames(StoredNode copy, String message) {
        for (long begin = 0; begin < end; begin += SEGMENT_LENGTH) {
            int length = (int) Math.min(SEGMENT_LENGTH, end - begin);
            assertArrayEquals(
                    StoredRecording.read(original.events(), begin, length),
                    StoredRecording.read(copy.events(), begin, length),
                    message);
        }
    }

    private static List<String> check(StoredNode node) {
        try (DataFolder data = DataFolder.take(node.path)) {
            return new DataCheck(
                            data,
                            0,
                            StorageConfig.alone(StorageConfig.NO_LOSS, 2),
                            HighWaterMarkFile.read(node.path, true))
                    .run();
        }
    }

    private static TestNode start(StoredNode node) {
        return TestNode.start(config(node));
    }

    private static NodeConfig config(StoredNode node) {
        return NodeConfig.builder(node.path)
                .buffers(new NodeConfig.Buffers(8192, 1 << 20, 1 << 20, SEGMENT_LENGTH, 0, 256 << 20))
                .build();
    }
}
