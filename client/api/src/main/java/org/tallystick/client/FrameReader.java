package org.tallystick.client;

import static org.tallystick.codecs.EventStreamFormat.EVENT_LENGTH_OFFSET;
import static org.tallystick.codecs.EventStreamFormat.EVENT_PREFIX_LENGTH;
import static org.tallystick.codecs.EventStreamFormat.EVENT_TOPIC_OFFSET;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.FrameSplitter;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;

/**
 * Takes frames of the event stream apart, wherever they come from. Checks that no event is missing or twice, that each
 * lies within its frame, and that the running hash is that of the events. A joined frame is handed over as one
 * transaction for each command.
 */
public final class FrameReader {
    /** Bits of all topics. */
    public static final long ALL_TOPICS = -1L;

    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    private final EventHandler handler;
    private final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final FrameHeaderDecoder header = new FrameHeaderDecoder();
    private final FrameSplitter parts = new FrameSplitter();
    private final FrameHeaderDecoder partHeader = new FrameHeaderDecoder();
    private final ExpandableArrayBuffer joined = new ExpandableArrayBuffer();
    private long topics = ALL_TOPICS;
    private long firstWanted = 1;
    private long nextSeq = 1;
    private long runningHash;
    private long logTimeNs;
    private boolean isInTransaction;
    private boolean isUnchecked;
    private boolean hasPart;
    private int eventsOffset;

    /**
     * A reader that begins with the first event ever.
     *
     * @param handler takes the events
     */
    public FrameReader(EventHandler handler) {
        this.handler = handler;
    }

    /**
     * Restricts what is handed over.
     *
     * @param topics the bits {@code 1 << topic} of the wanted topics
     * @return this
     */
    public FrameReader topics(long topics) {
        this.topics = topics;
        return this;
    }

    /**
     * Passes over events; they are checked all the same.
     *
     * @param seq first event to be handed over
     * @return this
     */
    public FrameReader from(long seq) {
        firstWanted = seq;
        return this;
    }

    /**
     * Continues behind a frame that was read before. If the place is inside a joined frame, that frame is the next; its
     * running hash is then compared, and not computed again.
     *
     * @param nextSeq     number of the next event
     * @param runningHash of the last frame read
     * @return this
     */
    public FrameReader continueAt(long nextSeq, long runningHash) {
        this.nextSeq = nextSeq;
        this.runningHash = runningHash;
        this.isInTransaction = false;
        this.isUnchecked = false;
        this.hasPart = false;
        return this;
    }

    /**
     * Continues with an event where the running hash before it is not known: the next frame's own is not checked.
     *
     * @param seq number of the next frame's first event
     */
    public void continueUnchecked(long seq) {
        continueAt(seq, 0);
        isUnchecked = true;
    }

    /** Continues behind a frame that is not read, whose running hash is believed; answers its first event's number. */
    long adopt(DirectBuffer buffer, int offset, int length) {
        frame.wrap(buffer, offset, length);
        decodeHeader(length);
        long first = header.firstSeq();
        continueAt(first + header.count(), header.runningHash());
        isInTransaction = !header.flags().lastOfTransaction();
        logTimeNs = header.logTime();
        return first;
    }

    long firstSeqOf(DirectBuffer buffer, int offset, int length) {
        frame.wrap(buffer, offset, length);
        decodeHeader(length);
        return header.firstSeq();
    }

    /** The log time of the frame that was last read or adopted. */
    long logTimeNs() {
        return logTimeNs;
    }

    /** Events of the frame that was last looked at. */
    int count() {
        return header.count();
    }

    /** Checks that a frame is the next one, as {@link #onFrame} does, and reads nothing. */
    void check(DirectBuffer buffer, int offset, int length) {
        if (firstSeqOf(buffer, offset, length) == nextSeq) {
            checkRunningHash(eventsOffset, length - eventsOffset);
        } else if (!hasInside(nextSeq, runningHash)) {
            throw wrong("a frame that begins with event " + header.firstSeq());
        }
    }

    /** Whether a checkpoint lies between two transactions of the frame that was last looked at. */
    boolean hasInside(long seq, long hash) {
        return header.firstSeq() < seq
                && header.runningHash() == hash
                && parts.wrap(frame, 0, frame.capacity()).skipTo(seq);
    }

    /** {@return the number of the next event, from 1} */
    public long nextSeq() {
        return nextSeq;
    }

    /** {@return the running hash of the last frame read, 0 before the first} */
    public long runningHash() {
        return runningHash;
    }

    /** {@return whether the last frame read ended its transaction} */
    public boolean isAtCommit() {
        return !isInTransaction;
    }

    /**
     * Reads one frame.
     *
     * @param buffer holding the frame
     * @param offset of its first byte
     * @param length in bytes
     * @throws EventStreamException where the bytes are not what an exchange writes
     */
    public void onFrame(DirectBuffer buffer, int offset, int length) {
        open(buffer, offset, length);
        while (hasPart) {
            readPart();
        }
    }

    /**
     * Checks a frame, for a caller that reads it with {@link #readPart} and may stop between two transactions.
     *
     * @param buffer holding the frame; it must not change until the first part is read
     * @param offset of its first byte
     * @param length in bytes
     * @throws EventStreamException where the bytes are not what an exchange writes
     */
    public void open(DirectBuffer buffer, int offset, int length) {
        check(buffer, offset, length);
        if (header.format() == EventStreamFormat.JOINED_FORMAT
                || messageHeader.templateId() == EventStreamFormat.JOINED_TEMPLATE_ID) {
            joined.putBytes(0, buffer, offset, length);
            frame.wrap(joined, 0, length);
            if (parts.wrap(frame, 0, length).damage() != null || isInTransaction) {
                throw wrong(isInTransaction ? "a joined frame inside a transaction" : parts.damage());
            }
            parts.skipTo(nextSeq);
        }
        if (header.firstSeq() + header.count() > firstWanted) {
            handler.onRecordedFrame(frame);
        }
        hasPart = true;
    }

    /** {@return whether the frame that was opened is not read to its end} */
    public boolean hasPart() {
        return hasPart;
    }

    /**
     * Reads the next transaction of a joined frame, or all of another frame; only after {@link #hasPart}.
     *
     * @throws EventStreamException where the bytes are not what an exchange writes
     */
    public void readPart() {
        if (header.format() == EventStreamFormat.JOINED_FORMAT) {
            partHeader.wrap(parts.next(), HEADER_LENGTH, eventsOffset - HEADER_LENGTH, header.actingVersion());
            hasPart = parts.hasNext();
            read(partHeader);
        } else {
            hasPart = false;
            read(header);
        }
    }

    private void read(FrameHeaderDecoder header) {
        boolean isWanted = nextSeq + header.count() > firstWanted;
        if (header.flags().firstOfTransaction() || isWanted && !isInTransaction) {
            isInTransaction = true;
            if (isWanted) {
                handler.onBegin(header);
            }
        }
        readEvents(header.buffer(), eventsOffset, header.count());
        runningHash = header.runningHash();
        logTimeNs = header.logTime();
        isUnchecked = false;
        if (header.flags().lastOfTransaction()) {
            isInTransaction = false;
            if (isWanted) {
                handler.onCommit(header);
            }
        }
    }

    private void decodeHeader(int length) {
        if (length < HEADER_LENGTH + FrameHeaderDecoder.BLOCK_LENGTH) {
            throw wrong("a frame of " + length + " bytes");
        }
        messageHeader.wrap(frame, 0);
        if (!FrameSplitter.isFrame(messageHeader)
                || messageHeader.blockLength() < FrameHeaderDecoder.BLOCK_LENGTH
                || HEADER_LENGTH + messageHeader.blockLength() > length) {
            throw wrong("no frame header");
        }
        header.wrap(frame, HEADER_LENGTH, messageHeader.blockLength(), messageHeader.version());
        if (header.format() != EventStreamFormat.FORMAT && header.format() != EventStreamFormat.JOINED_FORMAT) {
            throw wrong("frame format " + header.format() + " is unknown");
        }
        eventsOffset = HEADER_LENGTH + messageHeader.blockLength();
    }

    private void readEvents(DirectBuffer frame, int begin, int count) {
        int end = frame.capacity();
        int at = begin;
        for (int i = 0; i < count; i++) {
            if (end - at < EVENT_PREFIX_LENGTH + HEADER_LENGTH) {
                throw wrong("the frame ends at " + end + ", in the prefix of an event");
            }
            int length = frame.getShort(at + EVENT_LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
            if (length < EVENT_PREFIX_LENGTH + HEADER_LENGTH || length > end - at) {
                throw wrong("an event of " + length + " bytes, where the frame has " + (end - at));
            }
            if (frame.getByte(at + EventStreamFormat.EVENT_STEP_OFFSET) != 0) {
                throw wrong("an event with a step in a frame that is not joined");
            }
            int topic = frame.getByte(at + EVENT_TOPIC_OFFSET) & 0xFF;
            long seq = nextSeq++;
            if (seq >= firstWanted && (topics & 1L << topic) != 0) {
                int message = at + EVENT_PREFIX_LENGTH;
                messageHeader.wrap(frame, message);
                handler.onEvent(seq, topic, messageHeader.templateId(), frame, message, length - EVENT_PREFIX_LENGTH);
            }
            at += length;
        }
        if (at != end) {
            throw wrong((end - at) + " bytes after the last event");
        }
    }

    /** The events of a frame hash to what its header says, seeded with the running hash of the frame before. */
    private void checkRunningHash(int offset, int length) {
        if (!isUnchecked && Xxh64.hash(frame, offset, length, runningHash) != header.runningHash()) {
            throw wrong("the running hash is not that of the events");
        }
    }

    private EventStreamException wrong(String what) {
        return new EventStreamException("event stream, at event " + nextSeq + ": " + what);
    }
}
