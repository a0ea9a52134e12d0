package org.tallystick.node.throttle;

import org.agrona.ExpandableRingBuffer;

/** The messages of one participant on one connection that wait for the log, in the order of their arrival. */
final class HeldMessages {
    /** Every queue may have this much, so a flood on other connections keeps no kill out. */
    static final int LEAST_BYTES = 8 << 10;

    /** About 18,000 orders. */
    static final int MOST_BYTES = 2 << 20;

    /** Rows are smaller than orders, and the budget of a kill must pay for all that waits ahead of it. */
    static final int MOST_COMMANDS = 24_000;

    /** The inverse of the fraction of a queue that is reserved for urgent messages. Half of it is for mass cancels and kills. */
    private static final int URGENT_PART = 16;

    final long connectionId;
    Allowance allowance;

    /** Whether its connection gets back pressure because of it, and since when. */
    boolean isFull;

    long fullSinceNs;

    /** Whether its connection has asked to close. */
    boolean isClosing;

    /** Whether it has needed more than the least memory since the last {@link #hasBeenShort}. */
    private boolean wasLong;

    private final ExpandableRingBuffer ring = new ExpandableRingBuffer(0, 2 * MOST_BYTES, false);
    private ClientMessage first;
    private final ExpandableRingBuffer.MessageConsumer peek = (buffer, offset, length, head) -> {
        first.wrap(buffer, offset, length);
        return false;
    };
    private int count;
    private int cancels;
    private int stops;

    /** Rows of the first message that are in the log already. */
    private int appendedRows;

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

    int cancels() {
        return cancels;
    }

    boolean isStopping() {
        return stops > 0 || isClosing;
    }

    /** Returns false if the queue is full. It may grow by {@code spareBytes} beyond its minimum size. */
    boolean add(ClientMessage message, long spareBytes) {
        int capacity = Math.max(ring.capacity(), LEAST_BYTES);
        boolean mayGrow = capacity < MOST_BYTES && capacity <= spareBytes;
        // A message is never split at the ring's end, so it may need twice its length.
        int needed = 2 * (message.length() + 2 * ExpandableRingBuffer.HEADER_LENGTH);
        int newCancels = message.cancels();
        int keptHalves = message.isStop() ? 0 : newCancels > 0 ? 1 : 2;
        if (count + message.count() > usable(MOST_COMMANDS, keptHalves)
                || !mayGrow && ring.size() + needed > usable(capacity, keptHalves)) {
            return false;
        }
        if (ring.capacity() == 0) {
            ring.reset(LEAST_BYTES);
        }
        ring.append(message.buffer(), message.offset(), message.length());
        wasLong |= ring.size() + needed > LEAST_BYTES;
        count += message.count();
        cancels += newCancels;
        stops += message.isStop() ? 1 : 0;
        return true;
    }

    private static int usable(int whole, int keptHalves) {
        return whole - whole / URGENT_PART / 2 * keptHalves;
    }

    /** Shows the first message in this view, until the queue changes. */
    ClientMessage first(ClientMessage view) {
        first = view;
        ring.forEach(peek, 1);
        view.skipRows(appendedRows);
        return view;
    }

    /** Removes the first message, or those of its rows that the view shows. */
    void remove(ClientMessage view) {
        count -= view.count();
        cancels -= cancels == 0 ? 0 : view.cancels();
        stops -= view.isStop() ? 1 : 0;
        appendedRows += view.count();
        if (view.reachesEnd()) {
            appendedRows = 0;
            ring.consume((buffer, offset, length, head) -> true, 1);
        }
        isFull &= ring.size() > ring.capacity() / 2 || count > MOST_COMMANDS / 2;
    }

    /** Whether it is empty, and the least memory was enough since the last call. */
    boolean hasBeenShort() {
        boolean isShort = count == 0 && !wasLong;
        wasLong = false;
        return isShort;
    }

    /** Drops all messages, and gives back the memory beyond the least. */
    void clear() {
        ring.reset(Math.min(ring.capacity(), LEAST_BYTES));
        count = 0;
        cancels = 0;
        stops = 0;
        appendedRows = 0;
        isFull = false;
    }
}
