package org.tallystick.node.throttle;

import java.util.ArrayList;
import java.util.List;

/** What one participant may still send, over all its connections, and the queues in which the rest waits. */
final class Allowance {
    /** Queries that it may have in the log ahead of the service. A window that suits orders would admit thousands. */
    static final int MOST_QUERIES = 16;

    private static final int EXPRESS_RATE = 1_000;
    private static final int EXPRESS_BURST = 64;

    final int participantId;
    final Budgets budgets;

    /** The cost of cancels and kills that may pass a full {@link CommitWindow}. */
    final TokenBucket express;

    /** Its queues that hold messages; the first has waited longest for its turn. */
    final List<HeldMessages> waiting = new ArrayList<>();

    /** Memory of all its queues. */
    long queueBytes;

    int attachedSessions;

    /** Whether the throttle has it among those that take turns. */
    boolean isInTurn;

    /** The cost that it may still append in its turn. A debt is carried over to the next. */
    int deficit;

    /** Work that its orders have caused, and that its next turns pay for. {@link Usage} lets it fade. */
    double workDebt;

    /** Cost a second, as {@link Usage} averages it. */
    double rate;

    long tradesUntilNs;
    long busyUntilNs;
    long waitsSinceNs;
    long nextTurnNs;

    // The backlog in two parts, which needs no record of single messages. It may count up to twice too much.
    private long olderCost;
    private long olderEnd;
    private long newerCost;
    private long newerEnd;

    /** What the window had admitted after each of its latest queries; a ring. */
    private final long[] queryEnds = new long[MOST_QUERIES];

    private int oldestQuery;

    Allowance(int participantId, MessageRates rates, long nowNs) {
        this.participantId = participantId;
        this.budgets = new Budgets(rates, nowNs);
        this.express = new TokenBucket(EXPRESS_RATE, EXPRESS_BURST, nowNs);
    }

    /** Its part of the cost in the window. */
    long backlog(CommitWindow window) {
        if (window.applied() >= olderEnd) {
            olderCost = window.applied() >= newerEnd ? 0 : newerCost;
            olderEnd = newerEnd;
            newerCost = 0;
        }
        return olderCost + newerCost;
    }

    boolean mayQuery(CommitWindow window) {
        return window.applied() >= queryEnds[oldestQuery];
    }

    /** The window has just admitted a query of this participant. */
    void onQuery(CommitWindow window) {
        queryEnds[oldestQuery] = window.admitted();
        oldestQuery = (oldestQuery + 1) % MOST_QUERIES;
    }

    /** The window has just admitted a message of this participant. */
    void onAdmitted(CommitWindow window, int cost) {
        backlog(window);
        newerCost += cost;
        newerEnd = window.admitted();
    }
}
