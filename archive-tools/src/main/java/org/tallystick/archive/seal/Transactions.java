package org.tallystick.archive.seal;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.FrameReader;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;

/**
 * The whole transactions that one node has given and that are not sealed yet, as the bytes of their frames. Those of a
 * joined frame count as one.
 */
final class Transactions implements EventHandler {
    /** No more is read while so many bytes wait. It fits the CPU cache. */
    private static final int ENOUGH = 128 << 10;

    // A transaction begins with its length. Each of its frames has its length before it.
    private static final int POSITION = Long.BYTES;
    private static final int NEXT_SEQ = POSITION + Long.BYTES;
    private static final int FRAMES = NEXT_SEQ + Long.BYTES;

    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer(2 * ENOUGH);
    private final FrameHeaderDecoder header = new FrameHeaderDecoder();
    private int head;

    /** Where the whole transactions end, and the unfinished one begins. */
    private int tail;

    private int end = FRAMES;
    private long nextFrameSeq;
    private long nextSeq;
    private boolean isAtCommit;

    /** Forgets all; the next event will have this number. */
    void clear(long seq) {
        head = 0;
        tail = 0;
        end = FRAMES;
        nextSeq = seq;
        isAtCommit = false;
    }

    @Override
    public void onRecordedFrame(DirectBuffer frame) {
        header.wrap(frame, MessageHeaderDecoder.ENCODED_LENGTH, FrameHeaderDecoder.BLOCK_LENGTH, 0);
        nextFrameSeq = header.firstSeq() + header.count();
        bytes.putInt(end, frame.capacity());
        bytes.putBytes(end + Integer.BYTES, frame, 0, frame.capacity());
        end += Integer.BYTES + frame.capacity();
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer frame, int offset, int length) {}

    @Override
    public void onCommit(FrameHeaderDecoder last) {
        isAtCommit = true;
    }

    /** Does nothing within a transaction or a frame. */
    @Override
    public void onCheckpointAt(long position, long seq, long runningHash) {
        if (isAtCommit && seq == nextFrameSeq) {
            isAtCommit = false;
            bytes.putInt(tail, end - tail);
            bytes.putLong(tail + POSITION, position);
            bytes.putLong(tail + NEXT_SEQ, seq);
            nextSeq = seq;
            tail = end;
            end += FRAMES;
        }
    }

    /** The event after the last whole transaction that was read. */
    long nextSeq() {
        return nextSeq;
    }

    boolean isFull() {
        return tail - head >= ENOUGH;
    }

    void compact() {
        if (head > 0) {
            bytes.checkLimit(end);
            System.arraycopy(bytes.byteArray(), head, bytes.byteArray(), 0, end - head);
            tail -= head;
            end -= head;
            head = 0;
        }
    }

    /** Drops the transactions before an event, and returns whether another is waiting. */
    boolean hasFrom(long seq) {
        while (head < tail && bytes.getLong(head + NEXT_SEQ) <= seq) {
            head += bytes.getInt(head);
        }
        return head < tail;
    }

    /** Whether the first transactions of both are the same, byte for byte. */
    boolean beginsLike(Transactions other) {
        return Arrays.equals(
                bytes.byteArray(),
                head + FRAMES,
                head + bytes.getInt(head),
                other.bytes.byteArray(),
                other.head + FRAMES,
                other.head + other.bytes.getInt(other.head));
    }

    /** Passes the first transaction to a reader, and returns the archive position after it. */
    long readFirst(FrameReader reader) {
        int last = head + bytes.getInt(head);
        for (int at = head + FRAMES; at < last; at += Integer.BYTES + bytes.getInt(at)) {
            reader.onFrame(bytes, at + Integer.BYTES, bytes.getInt(at));
        }
        return bytes.getLong(head + POSITION);
    }
}
