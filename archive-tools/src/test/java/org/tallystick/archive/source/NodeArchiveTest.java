package org.tallystick.archive.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.Threading;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.storage.ArchiveCatalog;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.testing.StoredRecording;

/** A running node read over its archive, held against its folder. */
@Timeout(180)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(1)
@Tag("slow")
final class NodeArchiveTest {
    /** More than a term of the event stream. */
    private static final int ORDERS = 25_000;

    @TempDir
    private static Path folder;

    private static RunningNode running;

    @BeforeAll
    static void start() {
        running = new RunningNode(folder).bids(1, 100).snapshot().bids(101, ORDERS);
    }

    @AfterAll
    static void stop() {
        running.close();
    }

    @Test
    @Order(1)
    void shouldListWhatTheFolderHas() {
        try (NodeArchive archive = NodeArchive.connect(ArchiveAddress.parse(running.archive()));
                NodeFolder node = NodeFolder.open(folder)) {
            assertEquals(running.archive(), archive.name());
            assertTrue(archive.isLive());
            assertEquals(
                    node.recordings().stream().map(Recording::id).toList(),
                    archive.recordings().stream().map(Recording::id).toList());
            assertEquals(node.log().id(), archive.log().id());
            assertEquals(node.events().id(), archive.events().id());
            assertEquals(node.snapshots(), archive.snapshots());
            assertEquals(1, archive.snapshots().size());
            assertNull(archive.mark());
            assertTrue(archive.committed() <= node.committed());
        }
    }

    @Test
    @Order(2)
    void shouldGiveTheSameFramesAsTheFiles() {
        try (NodeArchive archive = NodeArchive.connect(ArchiveAddress.parse(running.archive()));
                NodeFolder node = NodeFolder.open(folder)) {
            long end = archive.recorded(archive.events());
            assertTrue(end > EventStreamFormat.TERM_LENGTH, "position " + end);
            long committed = archive.committed();
            assertSame(node, archive, node.events(), 0, end);
            assertSame(node, archive, node.events(), EventStreamFormat.TERM_LENGTH, end);
            assertSame(node, archive, node.log(), 0, committed);
            for (LogEntries.Snapshot snapshot : archive.snapshots()) {
                assertSame(node, archive, node.recording(snapshot.serviceRecordingId()), 0, Long.MAX_VALUE);
            }
            try (Frames none = archive.frames(archive.events(), end, end)) {
                assertFalse(none.next());
            }
        }
    }

    @Test
    void shouldNotListASnapshotThatEndsBeforeItsFooter(@TempDir Path other) {
        try (RunningNode node = new RunningNode(other).bids(1, 100).snapshot().snapshot()) {
            node.stop();
            NodeFolder files = NodeFolder.open(other);
            Recording older = files.recording(files.snapshots().get(1).serviceRecordingId());
            ArchiveCatalog.read(NodeFolder.archive(other))
                    .writeStopPosition(older, StoredRecording.frameBefore(older, older.stopPosition()));
            node.start();

            try (NodeArchive archive = NodeArchive.connect(ArchiveAddress.parse(node.archive()))) {
                assertEquals(files.snapshots().subList(0, 1), archive.snapshots());
            }
        }
    }

    private static void assertSame(NodeSource files, NodeSource archive, Recording recording, long from, long limit) {
        try (Frames expected = files.frames(recording, from, limit);
                Frames actual = archive.frames(archive.recording(recording.id()), from, limit)) {
            while (expected.next()) {
                assertTrue(actual.next(), "a frame at " + expected.position());
                assertEquals(expected.position(), actual.position());
                assertEquals(expected.end(), actual.end());
                assertEquals(expected.flags(), actual.flags());
                assertEquals(List.of(), differences(expected, actual));
            }
            assertFalse(actual.next());
            assertEquals(expected.end(), actual.end());
            assertNull(actual.damage());
        }
    }

    private static List<Integer> differences(Frames expected, Frames actual) {
        List<Integer> different = new ArrayList<>();
        DirectBuffer left = expected.buffer();
        DirectBuffer right = actual.buffer();
        assertEquals(expected.dataLength(), actual.dataLength());
        for (int i = 0; i < expected.dataLength(); i++) {
            if (left.getByte(expected.dataOffset() + i) != right.getByte(actual.dataOffset() + i)) {
                different.add(i);
            }
        }
        return different;
    }

    @Test
    @Order(3)
    void shouldSeekAndReplayAsInAFolder() {
        try (NodeArchive archive = NodeArchive.connect(ArchiveAddress.parse(running.archive()));
                EventReader reader = new EventReader(archive, (seq, topic, templateId, buffer, offset, length) -> {})) {
            reader.seekSeq(ORDERS / 2);
            assertTrue(reader.next());
            assertEquals(ORDERS / 2 + 1L, reader.nextSeq());
            reader.seekEnd();
            long last = reader.nextSeq() - 1;
            try (LogReplay replay = LogReplay.fromSnapshot(
                    archive, archive.snapshots().get(0), archive.committed(), FrameHandler.NONE)) {
                while (replay.next()) {
                    // To the end.
                }
                assertNull(replay.damage());
                assertTrue(replay.engine().eventSeq() >= last);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "localhost", ":9000", "localhost:", "localhost:x", "localhost:0", "h:70000", "::1:90"})
    @Order(4)
    void shouldRefuseWhatIsNoAddress(String text) {
        assertThrows(IllegalArgumentException.class, () -> ArchiveAddress.parse(text));
    }

    @Test
    @Order(5)
    void shouldSayThatNobodyAnswers() {
        String nobody = "127.0.0.1:" + TestPorts.next();
        NodeLostException lost =
                assertThrows(NodeLostException.class, () -> NodeArchive.connect(ArchiveAddress.parse(nobody)));
        assertTrue(lost.getMessage().startsWith("no archive answers at " + nobody + " within 5 s."), lost::getMessage);
        assertEquals("[::1]:90", ArchiveAddress.parse("[::1]:90").toString());
    }

    /** An archive closes the session of a client that reads nothing: after some minutes, here after seconds. */
    @Test
    @Order(6)
    void shouldKeepItsSessionWhileItAsksForNothing(@TempDir Path other) {

        try (RunningNode node = impatientNode(other);
                NodeArchive archive = NodeArchive.connect(ArchiveAddress.parse(node.archive()));
                ClientDriver driver = ClientDriver.launch(Threading.AUTO);
                AeronArchive silent = AeronArchive.connect(new AeronArchive.Context()
                        .aeronDirectoryName(driver.folder())
                        .controlRequestChannel("aeron:udp?endpoint=" + node.archive())
                        .controlResponseChannel("aeron:udp?endpoint=127.0.0.1:0"))) {
            IdleStrategy idle = driver.idleStrategy();
            while (silent.controlResponsePoller().subscription().isConnected()) {
                idle.idle(0);
            }

            assertTrue(archive.recorded(archive.events()) > 0);
        }
    }

    private static RunningNode impatientNode(Path folder) {
        String interval = Archive.Configuration.SESSION_LIVENESS_CHECK_INTERVAL_PROP_NAME;
        System.setProperty(interval, "4ms");
        try {
            return new RunningNode(folder);
        } finally {
            System.clearProperty(interval);
        }
    }

    /** The last test: the node is not there any more. */
    @Test
    @Order(7)
    void shouldSayHowFarItCameWhenTheNodeIsLost() {
        try (NodeArchive archive = NodeArchive.connect(ArchiveAddress.parse(running.archive()));
                Frames frames = archive.frames(archive.events(), 0, Long.MAX_VALUE)) {
            assertTrue(frames.next());
            running.stop();

            NodeLostException lost = assertThrows(NodeLostException.class, () -> {
                while (frames.next()) {
                    // What is under way still comes.
                }
            });

            assertTrue(
                    lost.getMessage()
                            .startsWith("the connection to " + running.archive() + " was lost at position "
                                    + frames.end() + " of recording "
                                    + archive.events().id() + ": "),
                    lost::getMessage);
            assertThrows(NodeLostException.class, () -> archive.recorded(archive.events()));
        }
    }
}
