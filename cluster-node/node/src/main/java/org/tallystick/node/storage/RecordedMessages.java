package org.tallystick.node.storage;

import io.aeron.logbuffer.FrameDescriptor;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** The messages of a recording, put together where they take several frames. */
public final class RecordedMessages implements AutoCloseable {
    /** Aeron's own bound: whatever a client sent stands in the log. */
    private static final int MAX_MESSAGE_LENGTH = 16 << 20;

    private final Frames frames;
    private final ExpandableArrayBuffer whole = new ExpandableArrayBuffer();
    private DirectBuffer buffer;
    private int offset;
    private int length;
    private long begin;
    private long end;
    private String damage;

    /** Reads frames, which are closed with this. */
    public RecordedMessages(Frames frames) {
        this.frames = frames;
        this.end = frames.end();
    }

    /** Goes to the next message; false at the end of what can be read. */
    public boolean next() {
        boolean isBegun = false;
        while (damage == null && frames.next()) {
            byte flags = frames.flags();
            boolean begins = (flags & FrameDescriptor.BEGIN_FRAG_FLAG) != 0;
            if (begins == isBegun) {
                damage = begins
                        ? "a message begins at " + frames.position() + ", before the one at " + begin + " has ended"
                        : "a part of a message is at " + frames.position() + " without its start";
                return false;
            }
            if ((flags & FrameDescriptor.UNFRAGMENTED) == FrameDescriptor.UNFRAGMENTED) {
                begin = frames.position();
                return take(frames.buffer(), frames.dataOffset(), frames.dataLength());
            }
            if (begins) {
                begin = frames.position();
                length = 0;
                isBegun = true;
            }
            if (length + frames.dataLength() > MAX_MESSAGE_LENGTH) {
                damage = "the message at " + begin + " is longer than " + MAX_MESSAGE_LENGTH + " bytes";
                return false;
            }
            whole.putBytes(length, frames.buffer(), frames.dataOffset(), frames.dataLength());
            length += frames.dataLength();
            if ((flags & FrameDescriptor.END_FRAG_FLAG) != 0) {
                return take(whole, 0, length);
            }
        }
        return false;
    }

    public long begin() {
        return begin;
    }

    /** Position behind the last whole message. */
    public long end() {
        return end;
    }

    /** What ended the reading; null where nothing more was written or the limit was reached. */
    public String damage() {
        return damage == null ? frames.damage() : damage;
    }

    /** Holds the message, until the next is asked for. */
    public DirectBuffer buffer() {
        return buffer;
    }

    public int offset() {
        return offset;
    }

    public int length() {
        return length;
    }

    /** Whether the message has the bytes of another. */
    public boolean isSame(RecordedMessages other) {
        return length == other.length && Frames.mismatch(buffer, offset, other.buffer, other.offset, length) == length;
    }

    @Override
    public void close() {
        frames.close();
    }

    private boolean take(DirectBuffer from, int at, int bytes) {
        buffer = from;
        offset = at;
        length = bytes;
        end = frames.end();
        return true;
    }
}
