package org.tallystick.archive.scenario;

import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderEncoder;
import io.aeron.archive.codecs.RecordingState;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;

/** A recording in memory, of whole messages. */
final class MemoryRecording {
    private static final int HEADER_LENGTH = 32;
    private static final byte UNFRAGMENTED = (byte) 0xC0;

    final Recording recording;
    private final List<Message> messages = new ArrayList<>();
    private long end;

    private record Message(long begin, long end, byte[] bytes) {}

    MemoryRecording(long id, int termLength, int streamId) {
        recording = new Recording(
                Path.of("memory"), id, 0, -1, 0, termLength, termLength, 8192, 1, streamId, "aeron:ipc", -1, null);
    }

    long add(DirectBuffer buffer, int offset, int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        long begin = beginOf(length);
        end = begin + aligned(length);
        messages.add(new Message(begin, end, bytes));
        return end;
    }

    long end() {
        return end;
    }

    private long beginOf(int length) {
        long left = recording.termLength() - (end & recording.termLength() - 1);
        return aligned(length) > left ? end + left : end;
    }

    private static long aligned(int length) {
        return BitUtil.align(length + HEADER_LENGTH, HEADER_LENGTH);
    }

    /** Writes the segment file, which must be the only one, as an archive does. */
    void writeSegment(Path archive) throws IOException {
        UnsafeBuffer bytes = new UnsafeBuffer(ByteBuffer.allocateDirect((int) end));
        DataHeaderFlyweight header = new DataHeaderFlyweight();
        for (Message message : messages) {
            int at = (int) message.begin();
            bytes.putBytes(at + HEADER_LENGTH, message.bytes());
            int checksum = Checksums.crc32c()
                    .compute(bytes.addressOffset(), at + HEADER_LENGTH, (int) message.end() - at - HEADER_LENGTH);
            header.wrap(bytes, at, HEADER_LENGTH);
            header.sessionId(checksum)
                    .streamId(recording.streamId())
                    .termOffset(at)
                    .headerType(DataHeaderFlyweight.HDR_TYPE_DATA)
                    .flags((short) (UNFRAGMENTED & 0xFF))
                    .frameLength(HEADER_LENGTH + message.bytes().length);
        }
        Path segment = archive.resolve(recording.id() + "-0.rec");
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            file.write(bytes.byteBuffer());
            file.write(ByteBuffer.allocate(1), recording.segmentLength() - 1L);
        }
    }

    /** Writes its entry of the catalog into a buffer outside the heap. */
    void describe(UnsafeBuffer entry, String alias) {
        int headerLength = RecordingDescriptorHeaderEncoder.BLOCK_LENGTH;
        int length = entry.capacity() - headerLength;
        new RecordingDescriptorEncoder()
                .wrap(entry, headerLength)
                .recordingId(recording.id())
                .stopPosition(end)
                .segmentFileLength(recording.segmentLength())
                .termBufferLength(recording.termLength())
                .mtuLength(recording.mtuLength())
                .sessionId(EventStreamFormat.SESSION_ID)
                .streamId(recording.streamId())
                .strippedChannel("aeron:ipc")
                .originalChannel("aeron:ipc?alias=" + alias)
                .sourceIdentity("aeron:ipc");
        new RecordingDescriptorHeaderEncoder()
                .wrap(entry, 0)
                .length(length)
                .state(RecordingState.VALID)
                .checksum(Checksums.crc32c().compute(entry.addressOffset(), headerLength, length));
    }

    Frames frames(long from, long limit) {
        return new MemoryFrames(from, limit);
    }

    private final class MemoryFrames extends Frames {
        private final long limit;
        private int next;

        MemoryFrames(long from, long limit) {
            this.limit = limit;
            position = from;
            end = from;
            buffer = new UnsafeBuffer(0, 0);
            flags = UNFRAGMENTED;
            while (next < messages.size() && messages.get(next).begin() < from) {
                next++;
            }
        }

        @Override
        public boolean next() {
            if (next == messages.size() || messages.get(next).begin() >= limit) {
                return false;
            }
            Message message = messages.get(next++);
            buffer.wrap(message.bytes());
            dataLength = buffer.capacity();
            position = message.begin();
            end = message.end();
            return true;
        }

        @Override
        public void close() {}
    }
}
