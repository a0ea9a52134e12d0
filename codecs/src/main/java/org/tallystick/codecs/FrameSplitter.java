package org.tallystick.codecs;

import static org.tallystick.codecs.EventStreamFormat.EVENT_LENGTH_OFFSET;
import static org.tallystick.codecs.EventStreamFormat.EVENT_PREFIX_LENGTH;
import static org.tallystick.codecs.EventStreamFormat.EVENT_STEP_OFFSET;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.FrameHeaderEncoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;

/**
 * Splits a joined frame into one frame for each transaction. Each part has the bytes that its command would have caused
 * alone, except for the running hash: every part has that of the joined frame. Any other frame is its own only part.
 * Allocates nothing for a sound frame, and checks no hash. One thread at a time.
 */
public final class FrameSplitter {
    private static final int SBE_HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int TEMPLATE = MessageHeaderDecoder.templateIdEncodingOffset();
    private static final int LEAST_EVENT = EVENT_PREFIX_LENGTH + SBE_HEADER;

    private final UnsafeBuffer whole = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer part = new UnsafeBuffer(0, 0);
    private final byte[] partBytes = new byte[EventStreamFormat.MAX_FRAME_LENGTH];
    private final FrameHeaderDecoder header = new FrameHeaderDecoder();
    private final FrameHeaderEncoder partHeader = new FrameHeaderEncoder();
    private boolean isJoined;
    private String damage;
    private int eventsOffset;
    private int at;
    private int eventsBefore;
    private int stepsBefore;
    private int allSteps;

    /** A splitter without a frame. */
    public FrameSplitter() {
        partHeader.wrap(part, SBE_HEADER);
    }

    /**
     * {@return whether an SBE header is that of a frame, joined or not}
     *
     * @param sbe at the begin of the frame
     */
    public static boolean isFrame(MessageHeaderDecoder sbe) {
        return sbe.schemaId() == FrameHeaderDecoder.SCHEMA_ID
                && (sbe.templateId() == FrameHeaderDecoder.TEMPLATE_ID
                        || sbe.templateId() == EventStreamFormat.JOINED_TEMPLATE_ID);
    }

    /**
     * Goes before the first part of a frame. A {@linkplain #damage damaged} one is not split.
     *
     * @param buffer holding the frame, which is not changed
     * @param offset of its first byte
     * @param length in bytes
     * @return this
     */
    public FrameSplitter wrap(DirectBuffer buffer, int offset, int length) {
        whole.wrap(buffer, offset, length);
        header.wrap(whole, SBE_HEADER, FrameHeaderDecoder.BLOCK_LENGTH, FrameHeaderDecoder.SCHEMA_VERSION);
        isJoined = length >= SBE_HEADER + FrameHeaderDecoder.BLOCK_LENGTH
                && (header.format() == EventStreamFormat.JOINED_FORMAT
                        || uint16(TEMPLATE) == EventStreamFormat.JOINED_TEMPLATE_ID);
        damage = isJoined ? check(length) : null;
        isJoined &= damage == null;
        at = isJoined ? eventsOffset : 0;
        eventsBefore = 0;
        stepsBefore = 0;
        return this;
    }

    /** {@return what is wrong with a joined frame; null for a sound one, and for any other format} */
    public String damage() {
        return damage;
    }

    /** {@return the log position of the frame's last command; the frame must be long enough for a header} */
    public long lastLogPosition() {
        return header.logPosition() + (isJoined ? allSteps : 0);
    }

    /** {@return whether another part follows} */
    public boolean hasNext() {
        return at < whole.capacity();
    }

    /** {@return the next part, which fills the buffer and is valid until the next call; only after {@link #hasNext}} */
    public DirectBuffer next() {
        if (!isJoined) {
            at = whole.capacity();
            return whole;
        }
        int begin = at;
        int count = 0;
        do {
            at += uint16(at + EVENT_LENGTH_OFFSET);
            count++;
        } while (hasNext() && step(at) == 0);
        if (begin == eventsOffset) {
            whole.getBytes(0, partBytes, 0, eventsOffset);
        }
        whole.getBytes(begin, partBytes, eventsOffset, at - begin);
        partBytes[eventsOffset + EVENT_STEP_OFFSET] = 0;
        part.wrap(partBytes, 0, eventsOffset + at - begin);
        part.putShort(TEMPLATE, (short) FrameHeaderDecoder.TEMPLATE_ID, ByteOrder.LITTLE_ENDIAN);
        stepsBefore += step(begin);
        partHeader
                .firstSeq(header.firstSeq() + eventsBefore)
                .logPosition(header.logPosition() + stepsBefore)
                .causeClientSeq(header.causeClientSeq() + stepsBefore)
                .count(count)
                .format((short) EventStreamFormat.FORMAT);
        eventsBefore += count;
        return part;
    }

    /**
     * Skips the parts before an event.
     *
     * @param seq its number
     * @return whether the frame is joined, and its next part now begins with that event
     */
    public boolean skipTo(long seq) {
        while (isJoined && hasNext() && header.firstSeq() + eventsBefore < seq) {
            next();
        }
        return isJoined && hasNext() && header.firstSeq() + eventsBefore == seq;
    }

    private String check(int length) {
        if (header.format() != EventStreamFormat.JOINED_FORMAT
                || uint16(TEMPLATE) != EventStreamFormat.JOINED_TEMPLATE_ID) {
            return "a joined frame of template " + uint16(TEMPLATE) + " and format " + header.format();
        }
        int blockLength = uint16(MessageHeaderDecoder.blockLengthEncodingOffset());
        if (length > partBytes.length || blockLength < FrameHeaderDecoder.BLOCK_LENGTH) {
            return "a joined frame of " + length + " bytes, with a header of " + blockLength;
        }
        if (!header.flags().firstOfTransaction() || !header.flags().lastOfTransaction()) {
            return "a joined frame with a part of a transaction";
        }
        if (header.causeClientSeq() == FrameHeaderDecoder.causeClientSeqNullValue()) {
            return "a joined frame that no command caused";
        }
        eventsOffset = SBE_HEADER + blockLength;
        allSteps = 0;
        int count = 0;
        int event = eventsOffset;
        while (length - event >= LEAST_EVENT && uint16(event + EVENT_LENGTH_OFFSET) >= LEAST_EVENT) {
            allSteps += step(event);
            event += uint16(event + EVENT_LENGTH_OFFSET);
            count++;
        }
        if (event != length || count != header.count()) {
            return "a joined frame whose " + length + " bytes are not its " + header.count() + " events";
        }
        if (allSteps == 0) {
            return "a joined frame with fewer than two transactions";
        }
        return step(eventsOffset) == 0 ? null : "a joined frame whose first event has a step";
    }

    private int step(int event) {
        return whole.getByte(event + EVENT_STEP_OFFSET) & 0xFF;
    }

    private int uint16(int index) {
        return whole.getShort(index, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }
}
