package org.tallystick.node.throttle;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The queues that hold messages, in the order of their participants' turns, and the memory of all queues. */
final class HeldQueues {
    static final long BYTES_OF_A_PARTICIPANT = 2L * HeldMessages.MOST_BYTES;
    static final long BYTES_IN_ALL = 64L << 20;

    private static final long TRIM_NS = TimeUnit.SECONDS.toNanos(5);

    private final Deque<Allowance> turns = new ArrayDeque<>();

    /** The queues with more than the least memory. */
    private final List<HeldMessages> grown = new ArrayList<>();

    private long trimmedNs;
    private long bytes;
    private long messages;

    /** Messages that wait now. */
    long messages() {
        return messages;
    }

    /** Participants that have a turn coming. */
    int turns() {
        return turns.size();
    }

    /** The participant whose turn it is. */
    Allowance current() {
        return turns.getFirst();
    }

    /** The current participant goes to the back, or leaves if none of its messages waits any more. */
    void endTurn() {
        Allowance done = turns.removeFirst();
        done.isInTurn = !done.waiting.isEmpty();
        if (done.isInTurn) {
            turns.addLast(done);
        }
    }

    /** Returns false if the queue is full. */
    boolean add(HeldMessages queue, ClientMessage message, long nowNs) {
        Allowance owner = queue.allowance;
        int before = queue.capacity();
        if (!queue.add(message, Math.min(BYTES_OF_A_PARTICIPANT - owner.queueBytes, BYTES_IN_ALL - bytes))) {
            return false;
        }
        account(owner, queue.capacity() - before);
        if (before <= HeldMessages.LEAST_BYTES && queue.capacity() > HeldMessages.LEAST_BYTES) {
            grown.add(queue);
        }
        messages += message.count();
        if (queue.count() == message.count()) {
            owner.waitsSinceNs = owner.waiting.isEmpty() ? nowNs : owner.waitsSinceNs;
            enlist(queue);
        }
        return true;
    }

    /** The first message of a queue, or some of its rows, have entered the log. */
    void remove(HeldMessages queue, ClientMessage first) {
        queue.remove(first);
        messages -= first.count();
    }

    /** A queue was served, so the participant's other queues come first now. */
    void rotate(HeldMessages queue) {
        queue.allowance.waiting.remove(queue);
        if (queue.count() > 0) {
            queue.allowance.waiting.add(queue);
        }
    }

    /** Takes back memory that is no longer needed. A busy queue often empties, and must not allocate each time. */
    void trim(long nowNs) {
        if (nowNs - trimmedNs < TRIM_NS) {
            return;
        }
        trimmedNs = nowNs;
        for (int i = grown.size() - 1; i >= 0; i--) {
            if (grown.get(i).hasBeenShort()) {
                clear(grown.get(i));
            }
        }
    }

    /** Gives a queue to another participant, with what it holds. */
    void transfer(HeldMessages queue, Allowance to) {
        Allowance from = queue.allowance;
        if (!from.equals(to)) {
            account(from, -queue.capacity());
            account(to, queue.capacity());
            queue.allowance = to;
            if (from.waiting.remove(queue)) {
                to.waitsSinceNs = to.waiting.isEmpty() ? from.waitsSinceNs : to.waitsSinceNs;
                enlist(queue);
            }
        }
    }

    /** The queue's connection is closed. */
    void release(HeldMessages queue) {
        clear(queue);
        account(queue.allowance, -queue.capacity());
    }

    void clearAll() {
        for (Allowance owner : turns) {
            List.copyOf(owner.waiting).forEach(this::clear);
        }
    }

    private void clear(HeldMessages queue) {
        int before = queue.capacity();
        messages -= queue.count();
        queue.clear();
        grown.remove(queue);
        queue.allowance.waiting.remove(queue);
        account(queue.allowance, queue.capacity() - before);
    }

    private void enlist(HeldMessages queue) {
        Allowance owner = queue.allowance;
        owner.waiting.add(queue);
        // This queue may have a budget that the others lack.
        owner.nextTurnNs = 0;
        if (!owner.isInTurn) {
            owner.isInTurn = true;
            turns.addLast(owner);
        }
    }

    private void account(Allowance owner, int change) {
        owner.queueBytes += change;
        bytes += change;
    }
}
