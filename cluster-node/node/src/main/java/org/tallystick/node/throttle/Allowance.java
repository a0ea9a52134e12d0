package org.tallystick.node.throttle;

import java.util.ArrayList;
import java.util.List;

/** What one participant may still send, over all its connections, and the queues in which the rest waits. */
final class Allowance {
    /** A client's usual window of unanswered messages passes at once. */
    private static final int LEAST_SHARED_BURST = 1_024;

    final int participantId;

    /** Its queues that hold messages; the first has waited longest for its turn. */
    final List<HeldMessages> waiting = new ArrayList<>();

    /** Memory of all its queues. */
    long queueBytes;

    int attachedSessions;

    /** Whether the throttle has it among those that take turns. */
    boolean isInTurn;

    long waitsSinceNs;
    long nextTurnNs;

    /** Null where the node has no shared rate. */
    private final TokenBucket shared;

    private final TokenBucket[] budgets = new TokenBucket[MessageKind.ALL.size()];
    private long limit;

    // The backlog in two parts, which needs no record of single messages. It may count up to twice too much.
    private long olderCost;
    private long olderEnd;
    private long newerCost;
    private long newerEnd;

    Allowance(int participantId, int sharedRate, long nowNs) {
        this.participantId = participantId;
        this.shared = sharedRate == 0
                ? null
                : new TokenBucket(sharedRate, Math.max(LEAST_SHARED_BURST, sharedRate / 5), nowNs);
    }

    /** Sets the orders a second, 0 for no limit. A new value fills the budgets, as it does in the engine. */
    void limit(long perSecond, long nowNs) {
        if (perSecond != limit) {
            limit = perSecond;
            for (MessageKind kind : MessageKind.ALL) {
                budgets[kind.ordinal()] = kind.newBudget(limit, nowNs);
            }
        }
    }

    boolean hasSharedToken(long nowNs) {
        return shared == null || shared.hasToken(nowNs);
    }

    boolean hasBudget(MessageKind kind, long nowNs) {
        return limit == 0 || budgets[kind.ordinal()].hasToken(nowNs);
    }

    /** The cost of its messages that are in the log behind the position that the service has applied. */
    long backlog(long appliedPosition) {
        if (appliedPosition >= olderEnd) {
            olderCost = appliedPosition >= newerEnd ? 0 : newerCost;
            olderEnd = newerEnd;
            newerCost = 0;
        }
        return olderCost + newerCost;
    }

    /** A message has entered the log, and ends at {@code position}. */
    void charge(ClientMessage message, MessageKind payer, long position, long nowNs) {
        int cost = message.cost();
        newerCost += cost;
        newerEnd = position;
        // A participant that is alone uses up its burst, but makes no debt.
        if (shared != null && shared.hasToken(nowNs)) {
            shared.take(cost);
        }
        if (limit != 0) {
            budgets[payer.ordinal()].take(message.count());
        }
    }

    /** The messages that were charged at {@link BundlingLog#NOT_YET} have entered the log, and end at this position. */
    void onAppended(long position) {
        olderEnd = Math.min(olderEnd, position);
        newerEnd = Math.min(newerEnd, position);
    }

    /** The log may have been cut below the positions that were noted. */
    void forgetBacklog() {
        olderCost = 0;
        olderEnd = 0;
        newerCost = 0;
        newerEnd = 0;
    }
}
