package org.tallystick.node.throttle;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The queues that hold messages, in the order of their participants' turns, and the memory of all queues. */
final class HeldQueues {
    static final long BYTES_OF_A_PARTICIPANT = 2L * HeldMessages.MOST_BYTES;
    static final long BYTES_IN_ALL = 64L << 20;

    private final Deque<Allowance> turns = new ArrayDeque<>();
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

    /** The participant whose turn it is; it goes to the back. Null if none of its messages waits any more. */
    Allowance nextTurn() {
        Allowance next = turns.removeFirst();
        next.isInTurn = !next.waiting.isEmpty();
        if (!next.isInTurn) {
            return null;
        }
        turns.addLast(next);
        return next;
    }

    /** False where the queue has no room. */
    boolean add(HeldMessages queue, ClientMessage message, long nowNs) {
        Allowance owner = queue.allowance;
        int before = queue.capacity();
        if (!queue.add(message, Math.min(BYTES_OF_A_PARTICIPANT - owner.queueBytes, BYTES_IN_ALL - bytes))) {
            return false;
        }
        account(owner, queue.capacity() - before);
        messages++;
        if (queue.count() == 1) {
            owner.waitsSinceNs = owner.waiting.isEmpty() ? nowNs : owner.waitsSinceNs;
            enlist(queue);
        }
        // The new message may have a budget that those before it lack.
        owner.nextTurnNs = nowNs;
        return true;
    }

    /** The first message of a queue has entered the log. The participant's other queues come first now. */
    void removeFirst(HeldMessages queue) {
        queue.removeFirst();
        messages--;
        queue.allowance.waiting.remove(queue);
        if (queue.count() > 0) {
            queue.allowance.waiting.add(queue);
        } else {
            clear(queue);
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
        queue.allowance.waiting.remove(queue);
        account(queue.allowance, queue.capacity() - before);
    }

    private void enlist(HeldMessages queue) {
        Allowance owner = queue.allowance;
        owner.waiting.add(queue);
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
