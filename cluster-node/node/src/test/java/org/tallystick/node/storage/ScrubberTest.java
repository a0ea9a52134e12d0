package org.tallystick.node.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.NodeSettings;
import org.tallystick.testing.Polling;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;
import org.tallystick.testing.StoredRecording.Frame;
import org.tallystick.testing.TestNode;

/** The checks of a node's old files, on copies of a folder with small files. */
@Tag("slow")
final class ScrubberTest {
    private static final int FILE = 128 << 10;

    @TempDir
    private static Path shared;

    @TempDir
    private Path folder;

    private final List<String> said = new ArrayList<>();
    private StoredNode node;
    private Recording log;

    @BeforeAll
    static void trade() {
        try (TestNode running = TestNode.start(config(shared))) {
            running.open().bid(1, 3_000).snapshot().bid(3_001, 10);
        }
    }

    private static NodeConfig config(Path path) {
        return NodeSettings.read(
                null,
                Map.of(
                        "TALLYSTICK_FOLDER",
                        path.toString(),
                        "TALLYSTICK_DURABILITY",
                        "memory",
                        "TALLYSTICK_LOG_TERM_LENGTH",
                        "128k",
                        "TALLYSTICK_SEGMENT_LENGTH",
                        "128k"),
                new Properties());
    }

    @BeforeEach
    void copy() {
        node = new StoredNode(shared).copyTo(folder.resolve("node"));
        log = node.log();
    }

    private Scrubber scrubber() {
        return new Scrubber(node.path, Long.MAX_VALUE, said::add);
    }

    private ScrubNote pass(Scrubber scrubber) throws IOException {
        boolean hasMore = true;
        while (hasMore) {
            hasMore = scrubber.checkNext();
        }
        return ScrubNote.read(node.path);
    }

    @Test
    void shouldPlaceEveryFlippedBitOfAHeader() {
        assertEquals(List.of(), LogsComparison.doubtsIn(List.of(shared, node.path)));
        FileCheck check = new FileCheck(node.path, length -> {});
        SettledFile file = SettledFile.at(SettledFile.firstOfEach(node.path), new FilePlace(log.id(), 0));
        List<Frame> frames = StoredRecording.frames(log, 0).stream()
                .filter(frame -> frame.position() < FILE)
                .toList();
        for (Frame frame : List.of(frames.get(0), frames.get(1), frames.get(frames.size() - 1))) {
            for (int bit = 0; bit < Byte.SIZE * (RecordingBytes.HEADER_LENGTH + 1); bit++) {
                StoredRecording.flip(log, frame.position() + bit / Byte.SIZE, bit % Byte.SIZE);
                String found = check.damageIn(file);
                if (found == null && bit < 5 && frame.position() > FILE / 2) {
                    found = LogsComparison.doubtsIn(List.of(shared, node.path)).toString();
                }
                assertTrue(
                        String.valueOf(found).contains("at position " + frame.position()),
                        "bit " + bit + " at " + frame.position() + ": " + found);
                StoredRecording.flip(log, frame.position() + bit / Byte.SIZE, bit % Byte.SIZE);
            }
        }
    }

    @Test
    void shouldFindDamageOfEachKindAndFile() throws IOException {
        StoredRecording.zero(log, 0, 4_096);
        Files.delete(log.segment(FILE));
        StoredRecording.flip(node.events(), node.events().stopPosition() - 40, 0);
        StoredRecording.cut(node.recording(node.snapshots().get(0).serviceRecordingId()), 1_000);

        String found = FileCheck.all(node.path).toString();

        for (String part :
                List.of("a frame is missing", "the file is missing", "the event stream is", "a snapshot is")) {
            assertTrue(found.contains(part), found);
        }
    }

    @Test
    void shouldWaitForTheDirectoriesOfANewNode(@TempDir Path empty) throws IOException {
        assertFalse(new Scrubber(empty, Scrubber.DEFAULT_RATE, said::add).checkNext());
    }

    @Test
    void shouldContinueAfterARestartAndForgetWhatIsRepairedOrPurged() throws IOException {
        Scrubber first = scrubber();
        while (!ScrubNote.read(node.path).next.equals(new FilePlace(log.id(), FILE))) {
            assertTrue(first.checkNext());
        }
        StoredRecording.flip(log, 40, 0);
        StoredRecording.flip(log, FILE + 40, 0);
        assertEquals(1, pass(scrubber()).damagedFiles());
        assertEquals(2, pass(scrubber()).damagedFiles());
        assertEquals(2, said.size(), said::toString);

        StoredRecording.flip(log, FILE + 40, 0);
        scrubber().reviewDamages();
        assertEquals(1, ScrubNote.read(node.path).damagedFiles());
        node.purge(log, FILE);
        scrubber().reviewDamages();
        assertNull(ScrubNote.read(node.path).warning());
    }

    @Test
    void shouldRaiseNoAlarmForAFileThatIsPurgedMeanwhileOrAnUncommittedTail() {
        SettledFile file = SettledFile.at(SettledFile.firstOfEach(node.path), new FilePlace(log.id(), 0));
        node.purge(log, FILE);
        StoredRecording.flip(log, node.mark().logPosition(), 0);

        assertNull(new FileCheck(node.path, length -> {}).damageIn(file));
        assertEquals(List.of(), FileCheck.all(node.path));
    }

    @Test
    void shouldCheckTheFileOfAFailedReplayAtOnce() {
        StoredRecording.flip(log, FILE + 40, 0);
        try (Scrubber scrubber = new Scrubber(node.path, 0, text -> {})) {
            scrubber.start();
            scrubber.onError(new IllegalStateException(
                    "CRC checksum mismatch, segmentFile=" + log.segment(FILE).getFileName()));
            Polling.await(() -> ScrubNote.read(node.path).damagedFiles() == 1);
        }
    }

    @Test
    void shouldReadNoFasterThanItsRate() throws IOException {
        long beganNs = System.nanoTime();
        pass(new Scrubber(node.path, 10 * log.stopPosition(), said::add));
        assertTrue(System.nanoTime() - beganNs >= TimeUnit.MILLISECONDS.toNanos(100));
    }

    @Test
    void shouldSlowDownWhileTheNodeTradesAndStillFindDamage() throws IOException {
        StoredRecording.flip(log, node.mark().logPosition() - 1, 0);
        Scrubber scrubber = new Scrubber(node.path, 80 * log.stopPosition(), said::add);
        long beganNs = System.nanoTime();
        scrubber.onCommands(1, beganNs + TimeUnit.HOURS.toNanos(1));

        ScrubNote note = pass(scrubber);

        assertTrue(System.nanoTime() - beganNs >= TimeUnit.MILLISECONDS.toNanos(100));
        assertEquals(1, note.damagedFiles(), said::toString);
        assertTrue(note.passedSeconds() > 0);
    }

    @Test
    void shouldLeaveNewFilesToTheNextPass() throws IOException {
        Scrubber scrubber = scrubber();
        assertTrue(scrubber.checkNext());
        try (TestNode running = TestNode.start(config(node.path))) {
            running.join().bid(5_001, 3_000);
        }
        StoredRecording.flip(node.log(), log.segmentEnd(log.stopPosition()) + 40, 0);

        assertEquals(0, pass(scrubber).damagedFiles());
        assertEquals(1, pass(scrubber).damagedFiles());
    }

    @Test
    void shouldDeleteAtTheStartWhatAKilledPurgeHasLeft() throws IOException {
        byte[] first = Files.readAllBytes(log.segment(0));
        node.purge(log, FILE);
        Files.write(log.segment(0), first);

        try (TestNode running = TestNode.start(config(node.path))) {
            running.join().bid(5_001, 1);
        }

        assertFalse(Files.exists(log.segment(0)));
        assertEquals(List.of(), FileCheck.all(node.path));
    }
}
