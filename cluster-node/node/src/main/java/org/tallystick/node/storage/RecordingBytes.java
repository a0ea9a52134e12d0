package org.tallystick.node.storage;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.StringJoiner;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** The bytes of a recording, mapped into memory a file at a time, whatever they are. */
public final class RecordingBytes implements AutoCloseable {
    /** Length of a frame's header in bytes. */
    public static final int HEADER_LENGTH = DataHeaderFlyweight.HEADER_LENGTH;

    /** Frames begin at multiples of this, in bytes. */
    public static final int ALIGNMENT = 32;

    private static final ByteBuffer ZEROS = ByteBuffer.allocate(1 << 14).asReadOnlyBuffer();

    private final Recording recording;
    private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private final Checksum checksum = Checksums.crc32c();
    private ByteBuffer segment;
    private boolean isShown;
    private long segmentBegin = -1;
    private long segmentEnd;

    public RecordingBytes(Recording recording) {
        this.recording = recording;
    }

    /** What a frame of a length takes of the recording, in bytes. */
    public static int aligned(int length) {
        return BitUtil.align(length, ALIGNMENT);
    }

    /** Shows bytes that the caller has read from a position on, in place of their mapped file. The buffer must be direct. */
    void show(ByteBuffer bytes, long begin) {
        close();
        buffer.wrap(bytes, 0, bytes.limit());
        segment = bytes;
        isShown = true;
        segmentBegin = begin;
        segmentEnd = Long.MAX_VALUE;
    }

    /** Bytes that the file of a position has from there on; 0 where there is no such file. */
    public int available(long position) {
        return isMapped(position) ? Math.max(0, (int) (buffer.capacity() - (position - segmentBegin))) : 0;
    }

    /** Holds the file of the position that was asked for last. */
    public UnsafeBuffer buffer() {
        return buffer;
    }

    /** Where a position is in the buffer; its file must be there. */
    public int offset(long position) {
        if (!isMapped(position)) {
            throw new IllegalStateException("there is no file of position " + position);
        }
        return (int) (position - segmentBegin);
    }

    /** Whether a header of that place stands at a position. */
    public boolean isHeaderRight(long position) {
        return available(position) >= HEADER_LENGTH && isHeaderRight(position, offset(position));
    }

    private boolean isHeaderRight(long position, int offset) {
        int length = buffer.getInt(offset + HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, LITTLE_ENDIAN);
        int termOffset = recording.termOffset(position);
        int left = recording.termLength() - termOffset;
        int type = buffer.getShort(offset + HeaderFlyweight.TYPE_FIELD_OFFSET, LITTLE_ENDIAN);
        return length >= HEADER_LENGTH
                && length <= left
                && aligned(length) <= left
                && (type == HeaderFlyweight.HDR_TYPE_PAD
                        || type == HeaderFlyweight.HDR_TYPE_DATA && length <= recording.mtuLength())
                && buffer.getInt(offset + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, LITTLE_ENDIAN) == termOffset
                && buffer.getInt(offset + DataHeaderFlyweight.TERM_ID_FIELD_OFFSET, LITTLE_ENDIAN)
                        == recording.termId(position)
                && buffer.getInt(offset + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, LITTLE_ENDIAN)
                        == recording.streamId();
    }

    /** Tells which fields of a header cannot be those of the frame at a position; empty where all can. */
    public String wrong(long position) {
        StringJoiner wrong = new StringJoiner("; ");
        int length = length(position);
        int type = type(position);
        int left = recording.termLength() - recording.termOffset(position);
        int longest = type == HeaderFlyweight.HDR_TYPE_PAD ? left : Math.min(left, recording.mtuLength());
        if (length < HEADER_LENGTH || length > longest) {
            wrong.add("its length is " + length + ", expected " + HEADER_LENGTH + " to " + longest);
        }
        if (type != HeaderFlyweight.HDR_TYPE_PAD && type != HeaderFlyweight.HDR_TYPE_DATA) {
            wrong.add("its type is " + type + ", expected " + HeaderFlyweight.HDR_TYPE_DATA + " or "
                    + HeaderFlyweight.HDR_TYPE_PAD);
        }
        add(wrong, "term offset", termOffset(position), recording.termOffset(position));
        add(wrong, "term id", termId(position), recording.termId(position));
        add(wrong, "stream id", streamId(position), recording.streamId());
        return wrong.toString();
    }

    /** The same for what reading ignores, and no checksum covers. The frame must be whole. */
    public String wrongUnusedFields(long position) {
        int offset = offset(position);
        int length = length(position);
        int version = buffer.getByte(offset + HeaderFlyweight.VERSION_FIELD_OFFSET);
        int flags = flags(position) & 0xFF;
        long reserved = buffer.getLong(offset + DataHeaderFlyweight.RESERVED_VALUE_OFFSET, LITTLE_ENDIAN);
        long end = position + aligned(length);
        if (version != 0) {
            return "its version is " + version;
        }
        if ((flags & ~DataHeaderFlyweight.BEGIN_AND_END_FLAGS) != 0) {
            return "its flags are 0x" + Integer.toHexString(flags);
        }
        if (reserved != 0) {
            return "its reserved value is " + reserved;
        }
        return firstByte(position + length, end) < end ? "its length is " + length + ", and data follows that" : "";
    }

    byte flags(long position) {
        return buffer.getByte(offset(position) + HeaderFlyweight.FLAGS_FIELD_OFFSET);
    }

    private static void add(StringJoiner wrong, String field, int found, int expected) {
        if (found != expected) {
            wrong.add("its " + field + " is " + found + ", expected " + expected);
        }
    }

    /** Length that the header at a position states, its own included; 0 where nothing was written. */
    public int length(long position) {
        return available(position) < HEADER_LENGTH ? 0 : field(position, HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET);
    }

    public boolean isPadding(long position) {
        return type(position) == HeaderFlyweight.HDR_TYPE_PAD;
    }

    private int type(long position) {
        return field(position, HeaderFlyweight.TYPE_FIELD_OFFSET) & 0xFFFF;
    }

    public int streamId(long position) {
        return field(position, DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET);
    }

    public int termId(long position) {
        return field(position, DataHeaderFlyweight.TERM_ID_FIELD_OFFSET);
    }

    private int termOffset(long position) {
        return field(position, DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET);
    }

    /** Position at which the frame here would belong in a recording, by its header. */
    public long home(long position, Recording other) {
        long term = termId(position) - other.initialTermId();
        return term * other.termLength() + termOffset(position);
    }

    /** Checksum that the archive has written into the header at a position, where the session id was. */
    public int statedChecksum(long position) {
        return field(position, DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET);
    }

    private int field(long position, int field) {
        return buffer.getInt(offset(position) + field, LITTLE_ENDIAN);
    }

    /** Whether the checksum in the header at a position is that of a frame of so many bytes, header included. */
    public boolean isChecksumRight(long position, long aligned) {
        return aligned >= HEADER_LENGTH
                && aligned <= available(position)
                && checksum(position, (int) aligned) == statedChecksum(position);
    }

    /** Checksum over the data of a frame of so many bytes, header included. */
    public int checksum(long position, int aligned) {
        int data = offset(position) + HEADER_LENGTH;
        return checksum.compute(buffer.addressOffset(), data, aligned - HEADER_LENGTH);
    }

    /** Whether a whole frame of that place stands at a position. */
    public boolean isFrame(long position) {
        return isHeaderRight(position) && (isPadding(position) || isChecksumRight(position, aligned(length(position))));
    }

    /** Position of the first byte that is not zero; {@code to} where there is none before that. */
    public long firstByte(long from, long to) {
        long at = from;
        while (at < to) {
            long end = Math.min(to, recording.segmentEnd(at));
            long readable = Math.min(end, at + available(at));
            while (at + ZEROS.capacity() <= readable
                    && segment.slice(offset(at), ZEROS.capacity()).mismatch(ZEROS) < 0) {
                at += ZEROS.capacity();
            }
            while (at + Long.BYTES <= readable && buffer.getLong(offset(at)) == 0) {
                at += Long.BYTES;
            }
            for (; at < readable; at++) {
                if (buffer.getByte(offset(at)) != 0) {
                    return at;
                }
            }
            at = end;
        }
        return to;
    }

    @Override
    public void close() {
        if (segment != null) {
            buffer.wrap(0, 0);
            if (!isShown) {
                IoUtil.unmap(segment);
            }
            isShown = false;
            segment = null;
        }
        segmentBegin = -1;
    }

    private boolean isMapped(long position) {
        if (segmentBegin >= 0 && position >= segmentBegin && position < segmentEnd) {
            return true;
        }
        close();
        if (recording.layout() == null) {
            long begin = recording.segmentBegin(position);
            return open(new Recording.Span(recording.segment(begin), begin, recording.segmentEnd(begin)));
        }
        // A merge may replace the file of a backup just before it is opened.
        Recording.Span tried = null;
        Recording.Span span = recording.layout().at(position);
        while (!span.equals(tried)) {
            if (open(span)) {
                return true;
            }
            tried = span;
            span = recording.layout().at(position);
        }
        return false;
    }

    private boolean open(Recording.Span span) {
        Path file = span.file();
        long begin = span.begin();
        if (file == null || !Files.exists(file)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            segmentEnd = span.end();
            long size = channel.size();
            long offset = Math.min(size, span.offset());
            long length = Math.min(size - offset, segmentEnd - begin);
            segment = channel.map(FileChannel.MapMode.READ_ONLY, offset, length);
            buffer.wrap(segment);
            segmentBegin = begin;
            return true;
        } catch (IOException e) {
            if (e instanceof NoSuchFileException && recording.layout() != null) {
                return false;
            }
            throw new UncheckedIOException(
                    "cannot read recording " + recording.id() + " at " + begin + ": " + e.getMessage(), e);
        }
    }
}
