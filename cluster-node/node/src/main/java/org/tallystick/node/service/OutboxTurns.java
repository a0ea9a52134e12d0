package org.tallystick.node.service;

import java.util.ArrayDeque;

/** Gives the connections their turns to send. One with a few new messages goes before those that work off a backlog. */
final class OutboxTurns {
    /** Messages of one connection before the next has its turn. */
    private static final int TURN = 256;

    /** Blocked connections that are tried again in one round. */
    private static final int BLOCKED_TRIED = 2;

    private final OutboxSender sender;
    private final ArrayDeque<Outbox> fresh = new ArrayDeque<>();

    /** Those that had more than a turn takes. */
    private final ArrayDeque<Outbox> busy = new ArrayDeque<>();

    private final ArrayDeque<Outbox> blocked = new ArrayDeque<>();

    /** Blocked for a whole firing of the timer. They are kept apart, so that they do not delay the retries of a reader. */
    private final ArrayDeque<Outbox> stalled = new ArrayDeque<>();

    private final ArrayDeque<Outbox> withPaused = new ArrayDeque<>();
    private long skipped;

    OutboxTurns(OutboxSender sender) {
        this.sender = sender;
    }

    /** An outbox may have something to send. */
    void add(Outbox outbox) {
        if (!outbox.isQueued) {
            outbox.isQueued = true;
            fresh.addLast(outbox);
        }
    }

    /** Sends up to about {@code budget} messages, and returns how many. */
    int drain(int budget) {
        int sent = 0;
        while (sent < budget && !fresh.isEmpty()) {
            sent += turn(fresh.pollFirst(), false);
        }
        for (int i = Math.min(BLOCKED_TRIED, blocked.size()); i > 0; i--) {
            sent += turn(blocked.pollFirst(), false);
        }
        if (!stalled.isEmpty()) {
            sent += turn(stalled.pollFirst(), true);
        }
        // One of them has a turn in any case, so that new messages cannot starve it.
        for (boolean isFirst = true; (isFirst || sent < budget) && !busy.isEmpty(); isFirst = false) {
            sent += turn(busy.pollFirst(), false);
        }
        return sent;
    }

    /** Lets every blocked connection and every paused session try again. */
    void onTimer() {
        while (!withPaused.isEmpty()) {
            Outbox outbox = withPaused.pollFirst();
            outbox.resumePaused();
            add(outbox);
        }
        for (int i = stalled.size(); i > 0; i--) {
            turn(stalled.pollFirst(), true);
        }
        for (int i = blocked.size(); i > 0; i--) {
            Outbox outbox = blocked.pollFirst();
            boolean wasReading = outbox.hasSent;
            outbox.hasSent = false;
            turn(outbox, !wasReading);
        }
    }

    private int turn(Outbox outbox, boolean isStalled) {
        boolean wasBlocked = outbox.isBlocked;
        boolean hadPaused = !outbox.paused.isEmpty();
        int sent = sender.drain(outbox, TURN);
        if (!hadPaused && !outbox.paused.isEmpty()) {
            withPaused.addLast(outbox);
        }
        if (outbox.isEmpty()) {
            outbox.isQueued = false;
        } else if (outbox.isBlocked) {
            skipped += wasBlocked && sent == 0 ? 0 : 1;
            (sent == 0 && isStalled ? stalled : blocked).addLast(outbox);
        } else {
            busy.addLast(outbox);
        }
        return sent;
    }

    /** Sessions whose connection takes no more. */
    int blockedSessions() {
        return sessionsOf(blocked) + sessionsOf(stalled);
    }

    private static int sessionsOf(ArrayDeque<Outbox> outboxes) {
        int sessions = 0;
        for (int i = outboxes.size(); i > 0; i--) {
            Outbox outbox = outboxes.pollFirst();
            sessions += outbox.cursors.size();
            outboxes.addLast(outbox);
        }
        return sessions;
    }

    long skipped() {
        return skipped;
    }
}
