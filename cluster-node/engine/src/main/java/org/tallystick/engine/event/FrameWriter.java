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
 * next event does not fit or the transaction ends, for only then it is known whether it is the transaction's last.
 */
final class FrameWriter {
    static final int EVENTS_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH + FrameHeaderEncoder.BLOCK_LENGTH;

    private static final int EVENT_OVERHEAD = EventPrefixEncoder.BLOCK_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH;

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    // The bits of FrameFlags.
    private static final int FIRST = 1;
    private static final int LAST = 2;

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

    FrameWriter(FrameSink sink) {
        this.sink = sink;
        new FrameHeaderEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .format((short) EventStreamFormat.FORMAT);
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
        if (count > 0) {
            flush(true);
        }
        isOpen = false;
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
        flush(false);
    }

    private void flush(boolean isLast) {
        runningHash = Xxh64.hash(buffer, EVENTS_OFFSET, limit - EVENTS_OFFSET, runningHash);
        byte[] bytes = this.bytes;
        Transaction cause = transaction;
        OwnBytes.putByte(
                bytes, HEADER + FrameHeaderEncoder.flagsEncodingOffset(), (isFirst ? FIRST : 0) | (isLast ? LAST : 0));
        OwnBytes.putByte(bytes, HEADER + FrameHeaderEncoder.causeKindEncodingOffset(), cause.causeKind.value());
        // The version and the count, of two bytes each.
        OwnBytes.putInt(
                bytes, HEADER + FrameHeaderEncoder.rulesVersionEncodingOffset(), rulesVersion | count << Short.SIZE);
        OwnBytes.putInt(bytes, HEADER + FrameHeaderEncoder.causeSessionIdEncodingOffset(), cause.sessionId);
        OwnBytes.putLong(bytes, HEADER + FrameHeaderEncoder.causeClientSeqEncodingOffset(), cause.clientSeq);
        OwnBytes.putLong(bytes, HEADER + FrameHeaderEncoder.engineTimeEncodingOffset(), cause.engineTimeNs);
        OwnBytes.putLong(bytes, HEADER + FrameHeaderEncoder.logTimeEncodingOffset(), cause.logTimeNs);
        OwnBytes.putLong(bytes, HEADER + FrameHeaderEncoder.logPositionEncodingOffset(), cause.logPosition);
        OwnBytes.putLong(bytes, HEADER + FrameHeaderEncoder.firstSeqEncodingOffset(), eventSeq - count + 1);
        OwnBytes.putLong(bytes, HEADER + FrameHeaderEncoder.runningHashEncodingOffset(), runningHash);
        int length = limit;
        limit = EVENTS_OFFSET;
        count = 0;
        isFirst = false;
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
