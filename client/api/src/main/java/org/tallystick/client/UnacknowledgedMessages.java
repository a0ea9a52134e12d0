package org.tallystick.client;

import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.internal.Urgency;

/** Messages that the exchange has not answered yet, in order. One that is given up keeps its number. */
final class UnacknowledgedMessages {
    private static final int FIRST_MESSAGES = 16;
    private static final int FIRST_LENGTH = 2048;

    /** The reserve for cancels is one part in so many of the window. Mass cancels and kills have as much again. */
    private static final int RESERVE_PART = 8;

    private final int maxMessages;
    private final int maxLength;
    private final UnsafeBuffer buffer;
    private final SentOrders orders = new SentOrders();
    /** At their numbers modulo the length, a power of two. */
    private Message[] messages = {};

    private long firstSeq = 1;
    private long nextSeq = 1;
    private int tail;

    /** Of all messages ever kept: one for each order, or for a message without any. */
    private long answers;

    /** Answers that may be outstanding, so that they fit in the session's ring. */
    private int maxAnswers;

    /** Of all messages ever kept, those that used the reserve. */
    private long reserved;

    /** Whether the last claim found the window full. */
    private boolean isFull;

    private static final class Message {
        private int offset;
        private int length;
        private long sentNs;
        private long maxAgeNs;
        private long answersBefore;
        private long reservedBefore;
        private boolean isGivenUp;
        private boolean isUnsupported;
    }

    UnacknowledgedMessages(int maxMessages, int bufferLength) {
        if (maxMessages < 1 || !BitUtil.isPowerOfTwo(maxMessages)) {
            throw new IllegalArgumentException("maxUnacknowledged is not a power of two: " + maxMessages);
        }
        this.maxMessages = maxMessages;
        this.maxAnswers = maxMessages;
        this.maxLength = bufferLength;
        buffer = new UnsafeBuffer(new byte[Math.min(bufferLength, FIRST_LENGTH)]);
        growMessages(Math.min(maxMessages, FIRST_MESSAGES));
    }

    private void growMessages(int capacity) {
        Message[] grown = new Message[capacity];
        for (long seq = firstSeq; seq < nextSeq; seq++) {
            grown[(int) seq & capacity - 1] = at(seq);
        }
        for (int i = 0; i < capacity; i++) {
            grown[i] = grown[i] == null ? new Message() : grown[i];
        }
        messages = grown;
    }

    private Message at(long seq) {
        return messages[(int) seq & messages.length - 1];
    }

    /** Forgets everything; the next message has this number. */
    void reset(long seq) {
        firstSeq = seq;
        nextSeq = seq;
        tail = 0;
    }

    UnsafeBuffer buffer() {
        return buffer;
    }

    /** Where the next message may be encoded, -1 where there is no room for one of that length. */
    int claim(int length) {
        boolean isOpen = isEmpty() || outstandingAnswers() < maxAnswers && usedBytes() + length <= maxLength;
        int at = isOpen ? claim(length, maxLength) : -1;
        isFull = at < 0;
        return at;
    }

    /** The same beyond a full window. Once the message is encoded, {@link #admits} decides whether it may be sent. */
    int claimWithReserve(int length) {
        int at = claim(length);
        return at < 0 && !isEmpty() ? claim(length, (int) Math.min(Integer.MAX_VALUE, 4L * maxLength)) : at;
    }

    /** Whether the message of the last claim fits in the window, or may exceed it. */
    boolean admits(int offset, int length, boolean isAheadOfCancel) {
        if (!isFull) {
            return true;
        }
        long used = reserved - at(firstSeq).reservedBefore;
        int reserve = Math.max(1, maxAnswers / RESERVE_PART);
        return switch (Urgency.of(buffer, offset, length)) {
            case STOP -> used < 2L * reserve;
            case CANCEL -> used < reserve;
            // With a cancel in flight, the leader is already draining the window.
            case NONE ->
                isAheadOfCancel && used == 0 && outstandingAnswers() < 2L * maxAnswers && usedBytes() < 2L * maxLength;
        };
    }

    private long outstandingAnswers() {
        return answers - at(firstSeq).answersBefore;
    }

    private int usedBytes() {
        int head = at(firstSeq).offset;
        return tail > head ? tail - head : buffer.capacity() - head + tail;
    }

    private int claim(int length, int maxCapacity) {
        if (nextSeq - firstSeq == messages.length) {
            growMessages(2 * messages.length);
        }
        int at = room(length);
        while (at < 0 && growBuffer(maxCapacity)) {
            at = room(length);
        }
        return at;
    }

    private int room(int length) {
        if (isEmpty()) {
            tail = 0;
            return length <= buffer.capacity() ? 0 : -1;
        }
        int head = at(firstSeq).offset;
        if (tail > head) {
            if (tail + length <= buffer.capacity()) {
                return tail;
            }
            return length < head ? 0 : -1;
        }
        return tail + length < head ? tail : -1;
    }

    private boolean growBuffer(int maxCapacity) {
        int length = buffer.capacity();
        if (length >= maxCapacity) {
            return false;
        }
        byte[] grown = new byte[(int) Math.min(maxCapacity, 2L * length)];
        int at = 0;
        for (long seq = firstSeq; seq < nextSeq; seq++) {
            Message message = at(seq);
            buffer.getBytes(message.offset, grown, at, message.length);
            message.offset = at;
            at += message.length;
        }
        tail = at;
        buffer.wrap(grown);
        return true;
    }

    /** Keeps the message that was encoded where {@link #claim} said, under the next number. */
    void keep(int offset, int length, long nowNs) {
        Message message = at(nextSeq);
        message.offset = offset;
        message.length = length;
        message.sentNs = nowNs;
        message.maxAgeNs = Long.MAX_VALUE;
        message.isGivenUp = false;
        message.isUnsupported = false;
        message.answersBefore = answers;
        message.reservedBefore = reserved;
        if (isFull && Urgency.of(buffer, offset, length) != Urgency.NONE) {
            reserved++;
        }
        answers += Math.max(1, orders(nextSeq).count());
        if (orders.haveTerms()) {
            expectLongReports();
        }
        tail = offset + length;
        nextSeq++;
    }

    /** The exchange has answered all messages below this number. */
    void acknowledgeBelow(long seq) {
        firstSeq = Math.max(firstSeq, Math.min(seq, nextSeq));
    }

    /** The session has orders with terms: from now on any answer, that of a cancel too, may be twice as long. */
    void expectLongReports() {
        maxAnswers = maxMessages / 2;
    }

    /** A view of a message, valid until the next is asked for or kept. */
    SentOrders orders(long seq) {
        return orders.wrap(buffer, at(seq).offset);
    }

    /** The rules of the exchange do not know a message; returns whether that is news. */
    boolean markUnsupported(long seq) {
        if (seq < firstSeq || seq >= nextSeq || isGivenUp(seq) || isUnsupported(seq)) {
            return false;
        }
        at(seq).isUnsupported = true;
        return true;
    }

    boolean isUnsupported(long seq) {
        return at(seq).isUnsupported;
    }

    /** Gives a message of any kind a maximum age of its own. Does nothing if the message is acknowledged. */
    void limitAge(long seq, long ageNs) {
        if (seq >= firstSeq && seq < nextSeq) {
            at(seq).maxAgeNs = ageNs;
        }
    }

    /** Whether a message has reached the age that {@link #limitAge} gave it. */
    boolean isExpired(long seq, long nowNs) {
        return nowNs - at(seq).sentNs >= at(seq).maxAgeNs;
    }

    void giveUp(long seq) {
        at(seq).isGivenUp = true;
    }

    boolean isGivenUp(long seq) {
        return at(seq).isGivenUp;
    }

    boolean isEmpty() {
        return firstSeq == nextSeq;
    }

    /** Oldest number kept; the next where nothing is. */
    long firstSeq() {
        return firstSeq;
    }

    long nextSeq() {
        return nextSeq;
    }

    int offset(long seq) {
        return at(seq).offset;
    }

    int length(long seq) {
        return at(seq).length;
    }

    /** When the message was first sent. */
    long sentNs(long seq) {
        return at(seq).sentNs;
    }
}
