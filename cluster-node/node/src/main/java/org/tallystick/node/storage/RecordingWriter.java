package org.tallystick.node.storage;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes frames as an archive records them, with header, checksum and padding. A replay over the network delivers
 * neither checksums nor padding, so all of that is regenerated. The bytes are then the same from every source.
 */
public final class RecordingWriter {
    private static final int BUFFER_LENGTH = 1 << 20;
    private static final int HEADER_LENGTH = RecordingBytes.HEADER_LENGTH;

    private final Recording recording;
    private final WritableByteChannel out;
    private final byte[] bytes = new byte[BUFFER_LENGTH];
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final CRC32C checksum = new CRC32C();
    private int filled;
    private long position;

    /** Writes the bytes of a recording from the begin of a frame on. The channel stays open. */
    public RecordingWriter(Recording recording, long from, WritableByteChannel out) {
        this.recording = recording;
        this.position = from;
        this.out = out;
    }

    /** Writes the frame that was read last, and padding up to it. */
    public void write(Frames frame) throws IOException {
        padTo(frame.position());
        write(frame.flags(), frame.buffer(), frame.dataOffset(), frame.dataLength());
    }

    /** Writes a message of one frame, in the next term if it does not fit into this one. */
    public void append(DirectBuffer message) throws IOException {
        padTo(endOf(recording, position, message.capacity())
                - RecordingBytes.aligned(HEADER_LENGTH + message.capacity()));
        write(FrameDescriptor.UNFRAGMENTED, message, 0, message.capacity());
    }

    /** Where a message of one frame ends if it is appended at a position. */
    public static long endOf(Recording recording, long position, int length) {
        int aligned = RecordingBytes.aligned(HEADER_LENGTH + length);
        int remaining = recording.termLength() - recording.termOffset(position);
        return position + aligned + (remaining < aligned ? remaining : 0);
    }

    private void write(byte flags, DirectBuffer data, int offset, int dataLength) throws IOException {
        int length = HEADER_LENGTH + dataLength;
        int aligned = RecordingBytes.aligned(length);
        int at = header(HeaderFlyweight.HDR_TYPE_DATA, flags, length, aligned);
        buffer.putBytes(at + HEADER_LENGTH, data, offset, dataLength);
        checksum.reset();
        checksum.update(bytes, at + HEADER_LENGTH, aligned - HEADER_LENGTH);
        buffer.putInt(at + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET, (int) checksum.getValue(), LITTLE_ENDIAN);
    }

    /** Writes padding up to a position, where that lies ahead. */
    public void padTo(long end) throws IOException {
        while (position < end) {
            int length = (int) Math.min(end - position, recording.termLength() - recording.termOffset(position));
            int at = header(HeaderFlyweight.HDR_TYPE_PAD, FrameDescriptor.UNFRAGMENTED, length, HEADER_LENGTH);
            buffer.putInt(at + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET, recording.sessionId(), LITTLE_ENDIAN);
            for (int left = length - HEADER_LENGTH; left > 0; left -= BUFFER_LENGTH) {
                reserve(Math.min(left, BUFFER_LENGTH));
            }
        }
    }

    /** Position behind what was written. */
    public long position() {
        return position;
    }

    /** Hands all bytes to the channel. */
    public void flush() throws IOException {
        ByteBuffer pending = ByteBuffer.wrap(bytes, 0, filled);
        while (pending.hasRemaining()) {
            out.write(pending);
        }
        filled = 0;
    }

    private int header(int type, byte flags, int length, int reserved) throws IOException {
        int termOffset = recording.termOffset(position);
        int termId = recording.termId(position);
        int at = reserve(reserved);
        buffer.putInt(at + HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, length, LITTLE_ENDIAN);
        buffer.putByte(at + HeaderFlyweight.FLAGS_FIELD_OFFSET, flags);
        buffer.putShort(at + HeaderFlyweight.TYPE_FIELD_OFFSET, (short) type, LITTLE_ENDIAN);
        buffer.putInt(at + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, termOffset, LITTLE_ENDIAN);
        buffer.putInt(at + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, recording.streamId(), LITTLE_ENDIAN);
        buffer.putInt(at + DataHeaderFlyweight.TERM_ID_FIELD_OFFSET, termId, LITTLE_ENDIAN);
        return at;
    }

    /** Reserves {@code length} zeroed bytes of the buffer, and returns their offset. */
    private int reserve(int length) throws IOException {
        if (filled + length > BUFFER_LENGTH) {
            flush();
        }
        int at = filled;
        buffer.setMemory(at, length, (byte) 0);
        filled += length;
        position += length;
        return at;
    }
}
