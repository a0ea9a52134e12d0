package org.tallystick.node.storage;

import org.agrona.DirectBuffer;

/** The frames of a recording, one after the other. What is handed out is valid until the next is asked for. */
public abstract class Frames implements AutoCloseable {
    protected long position;
    protected long end;
    protected String damage;
    protected DirectBuffer buffer;
    protected int dataOffset;
    protected int dataLength;
    protected byte flags;

    /** Goes to the next frame with data; false at the end of what can be read. */
    public abstract boolean next();

    /** Position at which the frame begins. */
    public final long position() {
        return position;
    }

    /** Position behind the last frame that was right. */
    public final long end() {
        return end;
    }

    /** What ended the reading; null where nothing more was written or the limit was reached. */
    public final String damage() {
        return damage;
    }

    /** Holds the frame's data. */
    public final DirectBuffer buffer() {
        return buffer;
    }

    /** Where the frame's data begin in the buffer. */
    public final int dataOffset() {
        return dataOffset;
    }

    /** Length of the frame's data in bytes. */
    public final int dataLength() {
        return dataLength;
    }

    /** Aeron's flags, which say whether a message begins and ends in the frame. */
    public final byte flags() {
        return flags;
    }

    /** Whether the data are those of another frame. */
    public final boolean hasSameData(Frames other) {
        return hasData(other.buffer(), other.dataOffset(), other.dataLength());
    }

    /** Whether the frame has these data. */
    public final boolean hasData(DirectBuffer data, int offset, int length) {
        return length == dataLength() && mismatch(data, offset, buffer(), dataOffset(), length) == length;
    }

    /** Answers how many bytes are equal before the first that differs; {@code length} where all are. */
    public static int mismatch(DirectBuffer a, int aOffset, DirectBuffer b, int bOffset, int length) {
        int i = 0;
        while (i + Long.BYTES <= length && a.getLong(aOffset + i) == b.getLong(bOffset + i)) {
            i += Long.BYTES;
        }
        while (i < length && a.getByte(aOffset + i) == b.getByte(bOffset + i)) {
            i++;
        }
        return i;
    }

    @Override
    public abstract void close();
}
