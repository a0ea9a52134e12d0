package org.tallystick.archive.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.replay.RecordedMarket;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;

/** What is just being written to files, and what is truly damaged. */
@Timeout(60)
final class LiveFramesTest {
    private static final int FIRST_BYTE_OF_DATA = 32;
    private static final int TAIL_BYTES = 1 << 16;

    @TempDir
    private static Path recorded;

    @TempDir
    private Path folder;

    private Recording recording;
    private long last;
    private long count;

    @BeforeAll
    static void record() {
        try (RecordedMarket market = new RecordedMarket(recorded.resolve("node"), ClockMode.LOG)) {
            market.trade(1, 50);
        }
    }

    @BeforeEach
    void copy() {
        NodeFolder node = NodeFolder.open(new StoredNode(recorded.resolve("node")).copyTo(folder.resolve("node")).path);
        recording = node.events();
        try (Frames frames = node.frames(recording, 0, Long.MAX_VALUE)) {
            while (frames.next()) {
                last = frames.position();
                count++;
            }
        }
    }

    private static long readAll(Frames frames) {
        long read = 0;
        while (frames.next()) {
            read++;
        }
        return read;
    }

    @Test
    void shouldWaitForAFrameThatIsBeingWritten() throws InterruptedException {
        StoredRecording.flip(recording, last + FIRST_BYTE_OF_DATA, 0);
        try (LiveFrames frames = new LiveFrames(recording, 0, Long.MAX_VALUE)) {
            for (long i = 1; i < count; i++) {
                assertTrue(frames.next());
            }
            Thread writer = new Thread(() -> StoredRecording.flip(recording, last + FIRST_BYTE_OF_DATA, 0));
            writer.start();

            assertTrue(frames.next());
            assertEquals(last, frames.position());

            assertNull(frames.damage());
            writer.join();
        }
    }

    @Test
    void shouldCallDamagedWhatStaysSo() {
        StoredRecording.flip(recording, last + FIRST_BYTE_OF_DATA, 0);
        long beginNs = System.nanoTime();
        try (LiveFrames frames = new LiveFrames(recording, 0, Long.MAX_VALUE)) {
            assertEquals(count - 1, readAll(frames));
            assertTrue(frames.damage().contains(Long.toString(last)), frames.damage());
            assertEquals(last, frames.end());
        }
        assertTrue(System.nanoTime() - beginNs >= TimeUnit.SECONDS.toNanos(1), "it was looked at for a second");
    }

    @Test
    void shouldGoOnWhenAskedAgainAtTheEnd() throws IOException {
        StoredRecording.cut(recording, last);
        try (LiveFrames frames = new LiveFrames(recording, 0, Long.MAX_VALUE)) {
            assertEquals(count - 1, readAll(frames));
            assertNull(frames.damage());
            assertFalse(frames.next());

            restore();

            assertTrue(frames.next());
            assertEquals(last, frames.position());
            assertFalse(frames.next());
        }
    }

    /** Writes what was cut off, in place. */
    private void restore() throws IOException {
        String name = recording.segment(0).getFileName().toString();
        try (FileChannel in = FileChannel.open(recorded.resolve("node/archive").resolve(name));
                FileChannel out = FileChannel.open(recording.segment(0), StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.allocate(TAIL_BYTES);
            in.read(bytes, last);
            out.write(bytes.flip(), last);
        }
    }
}
