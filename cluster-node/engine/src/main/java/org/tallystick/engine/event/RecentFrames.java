package org.tallystick.engine.event;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.engine.Transaction;

/**
 * Copies of the latest frames, in segments that are reused in turn. Their events are numbered from 0. Keeping a frame is one
 * copy; a segment is indexed only once an event is looked up in it.
 */
final class RecentFrames {
    private static final int SEGMENTS = 32;
    private static final int SEGMENT_BYTES = 256 << 10;
    private static final int SEGMENT_EVENTS = 4096;

    /** It never holds more events. */
    static final int MAX_EVENTS = SEGMENTS * SEGMENT_EVENTS;

    private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[SEGMENTS * SEGMENT_BYTES]);
    private final FrameHeaderDecoder header = new FrameHeaderDecoder();
    // By segment.
    private final long[] firstEvents = new long[SEGMENTS];
    private final int[] indexedEvents = new int[SEGMENTS];
    private final int[] indexedBytes = new int[SEGMENTS];
    // By slot.
    private final int[] frameOffsets = new int[MAX_EVENTS];
    private final int[] eventOffsets = new int[MAX_EVENTS];
    private final byte[] rows = new byte[MAX_EVENTS];

    private int newest;
    private int usedBytes;
    private long count;

    /** The number of the next event. */
    long count() {
        return count;
    }

    /** False where the frame needs the {@link #nextSegment}. */
    boolean add(DirectBuffer frame, int offset, int length) {
        int events = header(frame, offset).count();
        if (usedBytes + length > SEGMENT_BYTES || count + events - firstEvents[newest] > SEGMENT_EVENTS) {
            return false;
        }
        bytes.putBytes(newest * SEGMENT_BYTES + usedBytes, frame, offset, length);
        usedBytes += length;
        count += events;
        return true;
    }

    /** The first event that {@link #nextSegment} will keep. */
    long firstLasting() {
        return firstEvents[(newest + 2) % SEGMENTS];
    }

    void nextSegment() {
        newest = (newest + 1) % SEGMENTS;
        firstEvents[newest] = count;
        indexedEvents[newest] = 0;
        indexedBytes[newest] = 0;
        usedBytes = 0;
    }

    /** Returns the slot of an event that it holds. */
    int find(long event) {
        if (event >= count || event < firstEvents[(newest + 1) % SEGMENTS]) {
            throw new IllegalStateException("event " + event + " is not among the recent ones");
        }
        int segment = newest;
        while (firstEvents[segment] > event) {
            segment = (segment + SEGMENTS - 1) % SEGMENTS;
        }
        int index = (int) (event - firstEvents[segment]);
        while (indexedEvents[segment] <= index) {
            indexNextFrame(segment);
        }
        return segment * SEGMENT_EVENTS + index;
    }

    private void indexNextFrame(int segment) {
        int frame = segment * SEGMENT_BYTES + indexedBytes[segment];
        int at = frame + FrameWriter.EVENTS_OFFSET;
        int row = 0;
        for (int left = header(bytes, frame).count(); left > 0; left--) {
            int slot = segment * SEGMENT_EVENTS + indexedEvents[segment]++;
            row += bytes.getByte(at + EventStreamFormat.EVENT_STEP_OFFSET);
            frameOffsets[slot] = frame;
            eventOffsets[slot] = at + EventStreamFormat.EVENT_PREFIX_LENGTH;
            rows[slot] = (byte) row;
            at += bytes.getShort(at + EventStreamFormat.EVENT_LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN);
        }
        indexedBytes[segment] += at - frame;
    }

    private FrameHeaderDecoder header(DirectBuffer buffer, int offset) {
        return header.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, FrameHeaderDecoder.BLOCK_LENGTH, 0);
    }

    DirectBuffer bytes() {
        return bytes;
    }

    /** Where the SBE header of an event is. */
    int offset(int slot) {
        return eventOffsets[slot];
    }

    /** Fills in what caused an event. */
    void cause(int slot, Transaction into) {
        FrameHeaderDecoder frame = header(bytes, frameOffsets[slot]);
        into.begin(frame.causeKind(), frame.logPosition() + rows[slot], frame.logTime(), frame.engineTime());
        into.causedBy(frame.causeSessionId(), frame.causeClientSeq() + rows[slot]);
    }
}
