package org.tallystick.node.throttle;

import java.util.Arrays;
import org.agrona.ExpandableRingBuffer;

/** The messages of one participant on one connection that wait for the log, in the order of their arrival. */
final class HeldMessages {
    /** Every queue may have this much, so a flood on other connections keeps no kill out. */
    static final int LEAST_BYTES = 8 << 10;

    /** About 18,000 orders. */
    static final int MOST_BYTES = 2 << 20;

    /** One part in so many of a queue that cannot grow is kept for urgent messages. */
    private static final int URGENT_PART = 16;

    final long connectionId;
    Allowance allowance;

    /** Whether its connection gets back pressure because of it, and since when. */
    boolean isFull;

    long fullSinceNs;

    private final ExpandableRingBuffer ring = new ExpandableRingBuffer(0, 2 * MOST_BYTES, false);
    private final int[] counts = new int[MessageKind.ALL.size()];
    private final ClientMessage first = new ClientMessage();
    private final ExpandableRingBuffer.MessageConsumer peek = (buffer, offset, length, head) -> {
        first.wrap(buffer, offset, length);
        return false;
    };
    private int count;

    HeldMessages(long connectionId, Allowance allowance) {
        this.connectionId = connectionId;
        this.allowance = allowance;
    }

    int count() {
        return count;
    }

    int capacity() {
        return ring.capacity();
    }

    boolean holds(MessageKind kind) {
        return counts[kind.ordinal()] > 0;
    }

    /** False where there is no room. {@code spareBytes} is the memory by which it may grow beyond the least. */
    boolean add(ClientMessage message, long spareBytes) {
        int capacity = Math.max(ring.capacity(), LEAST_BYTES);
        boolean mayGrow = capacity < MOST_BYTES && capacity <= spareBytes;
        // A message is never split at the ring's end, so it may need its room twice.
        int needed = 2 * (message.length() + 2 * ExpandableRingBuffer.HEADER_LENGTH);
        int kept = message.kind().isUrgent() ? 0 : capacity / URGENT_PART;
        if (!mayGrow && ring.size() + needed + kept > capacity) {
            return false;
        }
        if (ring.capacity() == 0) {
            ring.reset(LEAST_BYTES);
        }
        ring.append(message.buffer(), message.offset(), message.length());
        counts[message.kind().ordinal()]++;
        count++;
        return true;
    }

    /** Valid until the queue changes. */
    ClientMessage first() {
        ring.forEach(peek, 1);
        return first;
    }

    void removeFirst() {
        counts[first().kind().ordinal()]--;
        count--;
        ring.consume((buffer, offset, length, head) -> true, 1);
        isFull &= ring.size() > ring.capacity() / 2;
    }

    /** Drops all messages, and gives back the memory beyond the least. */
    void clear() {
        ring.reset(Math.min(ring.capacity(), LEAST_BYTES));
        Arrays.fill(counts, 0);
        count = 0;
        isFull = false;
    }
}
