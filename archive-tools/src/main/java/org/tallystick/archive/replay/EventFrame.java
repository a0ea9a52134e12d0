package org.tallystick.archive.replay;

import static org.tallystick.codecs.EventStreamFormat.EVENT_LENGTH_OFFSET;
import static org.tallystick.codecs.EventStreamFormat.EVENT_PREFIX_LENGTH;
import static org.tallystick.codecs.EventStreamFormat.EVENT_TOPIC_OFFSET;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;

/**
 * The header and the events of a frame of the event stream. Checks only that they lie within the frame. Whoever needs the
 * causes of events splits a joined frame first.
 */
public final class EventFrame {
    /** Where the events begin in a frame, bytes. */
    public static final int EVENTS_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH + FrameHeaderDecoder.BLOCK_LENGTH;

    private static final int LEAST_EVENT = EVENT_PREFIX_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH;

    private final FrameHeaderDecoder header = new FrameHeaderDecoder();
    private DirectBuffer buffer;
    private int begin;
    private int end;
    private int at;
    private int length;
    private long seq;

    /** Goes before the first event of a frame. A frame that is too short for its header has no events. */
    public EventFrame wrap(DirectBuffer frame, int offset, int frameLength) {
        buffer = frame;
        begin = offset;
        end = offset + frameLength;
        at = offset + EVENTS_OFFSET;
        length = 0;
        if (hasHeader()) {
            header.wrap(
                    frame,
                    offset + MessageHeaderDecoder.ENCODED_LENGTH,
                    FrameHeaderDecoder.BLOCK_LENGTH,
                    FrameHeaderDecoder.SCHEMA_VERSION);
            seq = header.firstSeq() - 1;
        }
        return this;
    }

    /** The same for a frame that fills its buffer. */
    public EventFrame wrap(DirectBuffer frame) {
        return wrap(frame, 0, frame.capacity());
    }

    public boolean hasHeader() {
        return end - begin >= EVENTS_OFFSET;
    }

    public FrameHeaderDecoder header() {
        return header;
    }

    /** Goes to the next event; false behind the last, or if the next does not lie within the frame. */
    public boolean next() {
        at += length;
        length = 0;
        if (end - at < LEAST_EVENT) {
            return false;
        }
        int stated = uint16(at + EVENT_LENGTH_OFFSET);
        if (stated < LEAST_EVENT || stated > end - at) {
            return false;
        }
        length = stated;
        seq++;
        return true;
    }

    public DirectBuffer buffer() {
        return buffer;
    }

    public long seq() {
        return seq;
    }

    /** A value of the schema's {@code Topic}. */
    public int topic() {
        return buffer.getByte(at + EVENT_TOPIC_OFFSET) & 0xFF;
    }

    public int templateId() {
        return uint16(offset() + MessageHeaderDecoder.templateIdEncodingOffset());
    }

    /** Offset of the event's SBE header. */
    public int offset() {
        return at + EVENT_PREFIX_LENGTH;
    }

    /** Length of the event in bytes, SBE header included. */
    public int length() {
        return length - EVENT_PREFIX_LENGTH;
    }

    public int block() {
        return offset() + MessageHeaderDecoder.ENCODED_LENGTH;
    }

    /** Length of the event's fields in bytes, no more than the event holds. */
    public int blockLength() {
        int stated = uint16(offset() + MessageHeaderDecoder.blockLengthEncodingOffset());
        return Math.min(stated, length() - MessageHeaderDecoder.ENCODED_LENGTH);
    }

    private int uint16(int index) {
        return buffer.getShort(index, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }
}
