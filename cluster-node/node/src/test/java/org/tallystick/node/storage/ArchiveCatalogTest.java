package org.tallystick.node.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.aeron.archive.codecs.CatalogHeaderEncoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderEncoder;
import io.aeron.archive.codecs.RecordingState;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The catalog of a node that has run for years: many recordings, most of them removed, in a file with room for more. */
@Timeout(10)
class ArchiveCatalogTest {
    private static final int RECORDINGS = 10_000;

    /** Every so many-th recording was not removed. */
    private static final int KEPT = 100;

    private static final int ALIGNMENT = 64;
    private static final int DESCRIPTOR_LENGTH = 448;
    private static final int HEADER_LENGTH = RecordingDescriptorHeaderEncoder.BLOCK_LENGTH;

    @TempDir
    Path folder;

    @BeforeEach
    void write() throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(folder.resolve("archive.catalog").toFile(), "rw")) {
            byte[] bytes = new byte[CatalogHeaderEncoder.BLOCK_LENGTH + RECORDINGS * DESCRIPTOR_LENGTH];
            UnsafeBuffer buffer = new UnsafeBuffer(bytes);
            new CatalogHeaderEncoder().wrap(buffer, 0).alignment(ALIGNMENT);
            for (int id = 0; id < RECORDINGS; id++) {
                int at = CatalogHeaderEncoder.BLOCK_LENGTH + id * DESCRIPTOR_LENGTH;
                new RecordingDescriptorHeaderEncoder()
                        .wrap(buffer, at)
                        .length(DESCRIPTOR_LENGTH - HEADER_LENGTH)
                        .state(id % KEPT == 0 ? RecordingState.VALID : RecordingState.DELETED);
                new RecordingDescriptorEncoder()
                        .wrap(buffer, at + HEADER_LENGTH)
                        .recordingId(id)
                        .stopPosition(id)
                        .segmentFileLength(1 << 20)
                        .termBufferLength(1 << 16)
                        .strippedChannel("aeron:ipc")
                        .originalChannel("aeron:ipc?alias=" + id)
                        .sourceIdentity("aeron:ipc");
            }
            file.write(bytes);
            file.setLength(Integer.MAX_VALUE);
        }
    }

    @Test
    void shouldReadTheGreatestThatAnArchiveWrites() {
        ArchiveCatalog catalog = ArchiveCatalog.read(folder);

        assertEquals(
                LongStream.range(0, RECORDINGS)
                        .filter(id -> id % KEPT == 0)
                        .boxed()
                        .toList(),
                catalog.recordings().stream().map(Recording::id).toList());
        assertEquals("aeron:ipc?alias=9900", catalog.find(9900).channel());
    }

    @Test
    void shouldReadOneRecordingAgain() {
        ArchiveCatalog catalog = ArchiveCatalog.read(folder);
        Recording recording = catalog.find(9900);
        assertEquals(9900, recording.stopPosition());

        catalog.writeStopPosition(recording, 711);

        assertEquals(711, ArchiveCatalog.readAgain(recording).stopPosition());
        assertEquals(711, ArchiveCatalog.read(folder).find(9900).stopPosition());
    }

    @Test
    void shouldNotTakeAnotherRecordingForTheOneThatMoved() {
        Recording recording = ArchiveCatalog.read(folder).find(9900);

        for (int offset : new int[] {-DESCRIPTOR_LENGTH, ALIGNMENT, RECORDINGS * DESCRIPTOR_LENGTH}) {
            assertNull(ArchiveCatalog.readAgain(at(recording, recording.descriptorOffset() + offset)));
        }
    }

    private static Recording at(Recording recording, int descriptorOffset) {
        return new Recording(
                recording.folder(),
                recording.id(),
                recording.startPosition(),
                recording.stopPosition(),
                recording.initialTermId(),
                recording.segmentLength(),
                recording.termLength(),
                recording.mtuLength(),
                recording.sessionId(),
                recording.streamId(),
                recording.channel(),
                descriptorOffset,
                null);
    }
}
