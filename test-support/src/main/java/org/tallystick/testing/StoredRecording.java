package org.tallystick.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.archive.checksum.Checksums;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.FrameHeaderEncoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingBytes;
import org.tallystick.node.storage.RecordingFrames;

/** Reads, damages and forges the frames of a recording in the folder of a node that does not run. */
public final class StoredRecording {
    public static final int HEADER_LENGTH = RecordingBytes.HEADER_LENGTH;

    private static final int EVENTS_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH + FrameHeaderDecoder.BLOCK_LENGTH;

    private StoredRecording() {}

    /** A frame of a recording: where it stands, and its data. */
    public record Frame(long position, byte[] data) {
        public long end() {
            return position + RecordingBytes.aligned(data.length + HEADER_LENGTH);
        }
    }

    /** The first frame at or behind a position of which something is so. */
    public static Frame frame(Recording recording, long from, Predicate<Frame> condition) {
        long end = recording.isStopped() ? recording.stopPosition() : Long.MAX_VALUE;
        try (RecordingFrames frames = new RecordingFrames(recording, recording.startPosition(), end)) {
            while (frames.next()) {
                if (frames.position() >= from) {
                    byte[] data = new byte[frames.dataLength()];
                    frames.buffer().getBytes(frames.dataOffset(), data);
                    Frame frame = new Frame(frames.position(), data);
                    if (condition.test(frame)) {
                        return frame;
                    }
                }
            }
        }
        throw new AssertionError("no such frame behind " + from);
    }

    public static Frame frame(Recording recording, long from) {
        return frame(recording, from, frame -> true);
    }

    /** All frames from a position on. */
    public static List<Frame> frames(Recording recording, long from) {
        List<Frame> all = new ArrayList<>();
        try {
            frame(recording, from, frame -> {
                all.add(frame);
                return false;
            });
        } catch (AssertionError e) {
            assertTrue(!all.isEmpty(), "frames behind " + from);
        }
        return all;
    }

    public static byte[] read(Recording recording, long position, int length) {
        long segment = recording.segmentBegin(position);
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try (FileChannel channel = FileChannel.open(recording.segment(segment), StandardOpenOption.READ)) {
            channel.read(bytes, position - segment);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.array();
    }

    public static void write(Recording recording, long position, byte[] bytes) {
        long segment = recording.segmentBegin(position);
        TestFiles.writeFile(recording.segment(segment), position - segment, bytes);
    }

    /** Turns one bit of the byte at a position. */
    public static void flip(Recording recording, long position, int bit) {
        byte[] one = read(recording, position, 1);
        one[0] ^= (byte) (1 << bit);
        write(recording, position, one);
    }

    public static void zero(Recording recording, long from, long to) {
        write(recording, from, new byte[(int) (to - from)]);
    }

    /** Loses all behind a position of its file, as if the disk had lost its last writes; later files are deleted. */
    public static void cut(Recording recording, long position) {
        long segment = recording.segmentBegin(position);
        try (FileChannel channel = FileChannel.open(recording.segment(segment), StandardOpenOption.WRITE)) {
            channel.truncate(position - segment);
            channel.write(ByteBuffer.allocate(1), recording.segmentLength() - 1L);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (long next = segment + recording.segmentLength(); ; next += recording.segmentLength()) {
            Path file = recording.segment(next);
            if (!Files.exists(file)) {
                return;
            }
            TestFiles.io(() -> Files.delete(file));
        }
    }

    /** Writes a frame at its position, with a right header and a right checksum. */
    public static void writeFrame(Recording recording, Frame frame) {
        int length = frame.data().length + HEADER_LENGTH;
        ByteBuffer bytes =
                ByteBuffer.allocateDirect(RecordingBytes.aligned(length)).order(ByteOrder.LITTLE_ENDIAN);
        bytes.put(HEADER_LENGTH, frame.data());
        UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        int crc = Checksums.crc32c().compute(buffer.addressOffset(), HEADER_LENGTH, buffer.capacity() - HEADER_LENGTH);
        bytes.putInt(0, length)
                .put(HeaderFlyweight.FLAGS_FIELD_OFFSET, (byte) 0xC0)
                .putShort(HeaderFlyweight.TYPE_FIELD_OFFSET, (short) HeaderFlyweight.HDR_TYPE_DATA)
                .putInt(DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, recording.termOffset(frame.position()))
                .putInt(DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET, crc)
                .putInt(DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, recording.streamId())
                .putInt(DataHeaderFlyweight.TERM_ID_FIELD_OFFSET, recording.termId(frame.position()));
        byte[] array = new byte[buffer.capacity()];
        bytes.get(0, array);
        write(recording, frame.position(), array);
    }

    /** Writes frames of events from a position on, as tightly as a node does, with continuous numbers and hashes. */
    public static long rechain(Recording recording, List<Frame> frames, long from, long eventSeq, long hash) {
        long position = from;
        long seq = eventSeq;
        long runningHash = hash;
        for (Frame frame : frames) {
            UnsafeBuffer data = new UnsafeBuffer(frame.data());
            FrameHeaderDecoder header = new FrameHeaderDecoder()
                    .wrap(data, MessageHeaderDecoder.ENCODED_LENGTH, FrameHeaderDecoder.BLOCK_LENGTH, 0);
            runningHash = Xxh64.hash(data, EVENTS_OFFSET, frame.data().length - EVENTS_OFFSET, runningHash);
            new FrameHeaderEncoder()
                    .wrap(data, MessageHeaderDecoder.ENCODED_LENGTH)
                    .firstSeq(seq + 1)
                    .runningHash(runningHash);
            seq += header.count();
            position = append(recording, position, frame.data());
        }
        return position;
    }

    /** Writes frames from a position on without changing them; returns where the last ends. */
    public static long append(Recording recording, List<Frame> frames, long from) {
        long position = from;
        for (Frame frame : frames) {
            position = append(recording, position, frame.data());
        }
        return position;
    }

    private static long append(Recording recording, long position, byte[] data) {
        int aligned = RecordingBytes.aligned(data.length + HEADER_LENGTH);
        int left = recording.termLength() - recording.termOffset(position);
        long begin = position;
        if (aligned > left) {
            zero(recording, position + HEADER_LENGTH, position + left);
            ByteBuffer pad = ByteBuffer.allocate(HEADER_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
            pad.putInt(0, left)
                    .put(HeaderFlyweight.FLAGS_FIELD_OFFSET, (byte) 0xC0)
                    .putInt(DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, recording.termOffset(position))
                    .putInt(DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, recording.streamId())
                    .putInt(DataHeaderFlyweight.TERM_ID_FIELD_OFFSET, recording.termId(position));
            write(recording, position, pad.array());
            begin += left;
        }
        Frame frame = new Frame(begin, data);
        writeFrame(recording, frame);
        return frame.end();
    }

    /** Where the last frame that can be read ends. */
    public static long end(Recording recording) {
        try (RecordingFrames frames = new RecordingFrames(recording, recording.startPosition(), Long.MAX_VALUE)) {
            boolean isMore = true;
            while (isMore) {
                isMore = frames.next();
            }
            return frames.end();
        }
    }

    /** Begin of the last frame that begins before a position. */
    public static long frameBefore(Recording recording, long position) {
        long found = -1;
        try (RecordingFrames frames = new RecordingFrames(recording, recording.startPosition(), Long.MAX_VALUE)) {
            while (frames.next() && frames.position() < position) {
                found = frames.position();
            }
        }
        assertTrue(found >= 0, "a frame before " + position);
        return found;
    }

    /** Changes the data of a frame, and makes its checksum right again. */
    public static void forge(Recording recording, long position, Consumer<UnsafeBuffer> change) {
        long segment = recording.segmentBegin(position);
        try (FileChannel file =
                FileChannel.open(recording.segment(segment), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer header = ByteBuffer.allocate(HEADER_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
            assertTrue(file.read(header, position - segment) == HEADER_LENGTH, "a frame");
            int length = RecordingBytes.aligned(header.getInt(0)) - HEADER_LENGTH;
            ByteBuffer data = ByteBuffer.allocateDirect(length);
            file.read(data, position - segment + HEADER_LENGTH);
            UnsafeBuffer buffer = new UnsafeBuffer(data);
            change.accept(buffer);
            int crc = Checksums.crc32c().compute(buffer.addressOffset(), 0, length);
            header.putInt(DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET, crc);
            file.write(header.clear(), position - segment);
            file.write(data.clear(), position - segment + HEADER_LENGTH);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Turns one bit of a frame's data, and makes its checksum right again. */
    public static void forge(Recording recording, long position, int at) {
        forge(recording, position, data -> data.putByte(at, (byte) (data.getByte(at) ^ 1)));
    }

    /** Position of the first frame whose data is wanted. */
    public static long find(Recording recording, Predicate<UnsafeBuffer> isWanted) {
        return frame(recording, 0, frame -> isWanted.test(new UnsafeBuffer(frame.data())))
                .position();
    }
}
