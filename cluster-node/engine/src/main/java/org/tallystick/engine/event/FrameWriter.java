package org.tallystick.engine.event;

import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.events.EventPrefixEncoder;
import org.tallystick.codecs.events.FrameHeaderEncoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;
import org.tallystick.codecs.types.Topic;
import org.tallystick.engine.FrameSink;
import org.tallystick.engine.Transaction;

/**
 * Puts events into frames, numbers them, and chains the frames by their running hash. A frame is held back until the
 * next event does not fit or the transaction ends, for only then it is known whether it is the transaction's last. The
 * transactions of rows may be held back further, and then share a joined frame.
 */
final class FrameWriter {
    static final int EVENTS_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH + FrameHeaderEncoder.BLOCK_LENGTH;

    private static final int EVENT_OVERHEAD = EventPrefixEncoder.BLOCK_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH;

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    // The bits of FrameFlags.
    private static final int FIRST = 1;
    private static final int LAST = 2;

    /** Gets each frame before the sink; may be null. */
    FrameSink copies;

    private final FrameSink sink;
    private final byte[] bytes = new byte[EventStreamFormat.MAX_FRAME_LENGTH];
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);

    private Transaction transaction;
    private int limit = EVENTS_OFFSET;
    private int count;
    private boolean isOpen;
    private boolean isFirst;
    private long eventSeq;
    private long runningHash;
    private int rulesVersion;
    // Of the whole transactions that are held back at the start of the frame.
    private int heldLimit = EVENTS_OFFSET;
    private int heldCount;
    private long firstHeldSeq;
    private long lastHeldSeq;

    FrameWriter(FrameSink sink) {
        this.sink = sink;
        new FrameHeaderEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    }

    void begin(Transaction transaction) {
        if (isOpen) {
            throw new IllegalStateException("the transaction before has not ended");
        }
        if (this.transaction != transaction) {
            this.transaction = transaction;
        }
        isOpen = true;
        isFirst = true;
    }

    /** Ends the transaction; one without events leaves no trace. */
    void end() {
        if (!isOpen) {
            throw new IllegalStateException("no transaction has begun");
        }
        if (heldCount > 0) {
            flushHeld();
        }
        if (count > 0) {
            flush(true);
        }
        isOpen = false;
    }

    /** Ends the transaction of a row, and begins another. One that has needed several frames is never joined. */
    void next(boolean joins) {
        if (count == heldCount) {
            return;
        }
        if (joins && isFirst) {
            hold(transaction.clientSeq);
        } else {
            flush(true);
            isFirst = true;
        }
    }

    private void hold(long clientSeq) {
        if (heldCount == 0) {
            firstHeldSeq = clientSeq;
        } else {
            bytes[heldLimit + EventStreamFormat.EVENT_STEP_OFFSET] = (byte) (clientSeq - lastHeldSeq);
        }
        lastHeldSeq = clientSeq;
        heldLimit = limit;
        heldCount = count;
    }

    /** Events that the sink has not been given yet. */
    int pendingEvents() {
        return count;
    }

    /** Makes room for the next event, numbers it, writes its SBE header, and answers where its block goes. */
    int claim(Topic topic, int templateId, int version, int blockLength, int groupLength) {
        int length = EVENT_OVERHEAD + blockLength + groupLength;
        if (!isOpen || limit + length > EventStreamFormat.MAX_FRAME_LENGTH) {
            makeRoom(length);
        }
        int offset = limit;
        // Length, topic, and a reserved byte that is 0.
        OwnBytes.putInt(bytes, offset, length | topic.value() << Byte.SIZE * EventPrefixEncoder.topicEncodingOffset());
        long header = OwnBytes.header(blockLength, templateId, MessageHeaderEncoder.SCHEMA_ID, version);
        OwnBytes.putLong(bytes, offset + EventPrefixEncoder.BLOCK_LENGTH, header);
        limit = offset + length;
        count++;
        eventSeq++;
        return offset + EVENT_OVERHEAD;
    }

    private void makeRoom(int length) {
        if (!isOpen || length > EventStreamFormat.MAX_FRAME_LENGTH - EVENTS_OFFSET) {
            throw new IllegalStateException("event of " + length + " bytes" + (isOpen ? "" : " outside a transaction"));
        }
        if (heldCount > 0) {
            flushHeld();
        }
        if (limit + length > EventStreamFormat.MAX_FRAME_LENGTH) {
            flush(false);
        }
    }

    /** Emits the transactions that were held back. The events of the present one move to the front. */
    private void flushHeld() {
        describeHeld();
        emit(heldLimit);
        System.arraycopy(bytes, heldLimit, bytes, EVENTS_OFFSET, limit - heldLimit);
        limit -= heldLimit - EVENTS_OFFSET;
        count -= heldCount;
        heldLimit = EVENTS_OFFSET;
        heldCount = 0;
    }

    void showHeld(FrameSink to) {
        if (heldCount > 0) {
            describeHeld();
            to.onFrame(buffer, 0, heldLimit);
        }
    }

    private void describeHeld() {
        int format = firstHeldSeq == lastHeldSeq ? EventStreamFormat.FORMAT : EventStreamFormat.JOINED_FORMAT;
        describe(heldCount, FIRST | LAST, format, transaction.clientSeq - firstHeldSeq);
    }

    private void flush(boolean isLast) {
        describe(count, (isFirst ? FIRST : 0) | (isLast ? LAST : 0), EventStreamFormat.FORMAT, 0);
        emit(limit);
        limit = EVENTS_OFFSET;
        count = 0;
        isFirst = false;
    }

    /** Writes the header for the first events. Its cause is the command so many rows before the present one. */
    private void describe(int events, int flags, int format, long rowsBack) {
        byte[] bytes = this.bytes;
        Transaction cause = transaction;
        OwnBytes.putByte(bytes, HEADER + FrameHeaderEncoder.flagsEncodingOffset(), flags | cause.clockFlags);
        OwnBytes.putByte(bytes, HEADER + FrameHeaderEncoder.formatEncodingOffset(), format);
        OwnBytes.putByte(
                bytes,
                MessageHeaderEncoder.templateIdEncodingOffset(),
                format == EventStreamFormat.FORMAT
                        ? FrameHeaderEncoder.TEMPLATE_ID
                        : EventStreamFormat.JOINED_TEMPLATE_ID);
        OwnBytes.putByte(bytes, HEADER + FrameHeaderEncoder.causeKindEncodingOffset(), cause.causeKind.value());
        // The version and the count, of two bytes each.
        OwnBytes.putInt(
                bytes, HEADER + FrameHeaderEncoder.rulesVersionEncodingOffset(), rulesVersion | events << Short.SIZE);
        OwnBytes.putInt(bytes, HEADER + FrameHeaderEncoder.causeSessionIdEncodingOffset(), cause.sessionId);
        OwnBytes.putLong(bytes, HEADER + FrameHeaderEncoder.causeClientSeqEncodingOffset(), cause.clientSeq - rowsBack);
        OwnBytes.putLong(bytes, HEADER + FrameHeaderEncoder.engineTimeEncodingOffset(), cause.engineTimeNs);
        OwnBytes.putLong(bytes, HEADER + FrameHeaderEncoder.logTimeEncodingOffset(), cause.logTimeNs);
        OwnBytes.putLong(bytes, HEADER + FrameHeaderEncoder.logPositionEncodingOffset(), cause.logPosition - rowsBack);
        OwnBytes.putLong(bytes, HEADER + FrameHeaderEncoder.firstSeqEncodingOffset(), eventSeq - count + 1);
    }

    private void emit(int length) {
        runningHash = Xxh64.hash(buffer, EVENTS_OFFSET, length - EVENTS_OFFSET, runningHash);
        OwnBytes.putLong(bytes, HEADER + FrameHeaderEncoder.runningHashEncodingOffset(), runningHash);
        if (copies != null) {
            copies.onFrame(buffer, 0, length);
        }
        sink.onFrame(buffer, 0, length);
    }

    UnsafeBuffer buffer() {
        return buffer;
    }

    byte[] bytes() {
        return bytes;
    }

    long eventSeq() {
        return eventSeq;
    }

    /** Hash over all frames that were given to the sink. */
    long runningHash() {
        return runningHash;
    }

    int rulesVersion() {
        return rulesVersion;
    }

    void rulesVersion(int rulesVersion) {
        this.rulesVersion = rulesVersion;
    }

    void restore(long eventSeq, long runningHash, int rulesVersion) {
        if (isOpen) {
            throw new IllegalStateException("restoring within a transaction");
        }
        this.eventSeq = eventSeq;
        this.runningHash = runningHash;
        this.rulesVersion = rulesVersion;
    }
}
