package org.tallystick.node.throttle;

import java.util.Arrays;

/** The rates that hold for one participant, however much capacity is spare. */
final class Budgets {
    /** A client's usual window of unanswered messages passes at once. */
    private static final int LEAST_SHARED_BURST = 1_024;

    /** Applies while others trade; null if the node has no such rate. */
    private final TokenBucket shared;

    private final boolean isSharedForAll;
    private final TokenBucket[] byKind = new TokenBucket[MessageKind.ALL.size()];

    /** What the last {@link #affordable} would take of each kind's budget. */
    private final int[] due = new int[byKind.length];

    private long limit;

    Budgets(MessageRates rates, long nowNs) {
        isSharedForAll = rates.shared() > 0;
        int rate = isSharedForAll ? rates.shared() : rates.costly();
        shared = rate == 0 ? null : new TokenBucket(rate, Math.max(LEAST_SHARED_BURST, rate / 5), nowNs);
    }

    /** Sets the orders a second, 0 for no limit. A new value fills the budgets, as it does in the engine. */
    void limit(long perSecond, long nowNs) {
        if (perSecond != limit) {
            limit = perSecond;
            for (MessageKind kind : MessageKind.ALL) {
                byKind[kind.ordinal()] = kind.newBudget(limit, nowNs);
            }
        }
    }

    /** How many commands of a queue's next message can be paid for. It takes nothing, because the log may be full. */
    int affordable(ClientMessage message, HeldMessages queue, boolean isAnotherTrading, long nowNs) {
        int most = message.commands();
        if (isAnotherTrading && isShared(message)) {
            most = (int) Math.min(most, shared.tokens(nowNs));
        }
        if (limit == 0) {
            return most;
        }
        Arrays.fill(due, 0);
        int cancels = queue.cancels();
        for (int i = 0; i < most; i++) {
            MessageKind kind = message.kind(i);
            if (!reserve(kind, message, nowNs)
                    && !(cancels > 0 && reserve(MessageKind.CANCEL, message, nowNs))
                    && !(queue.isStopping() && reserve(MessageKind.STOP, message, nowNs))) {
                return i;
            }
            cancels -= kind == MessageKind.CANCEL ? 1 : 0;
        }
        return most;
    }

    private boolean reserve(MessageKind payer, ClientMessage message, long nowNs) {
        boolean hasToken = byKind[payer.ordinal()].tokens(nowNs) > due[payer.ordinal()];
        due[payer.ordinal()] += hasToken ? message.tokensOfCommand() : 0;
        return hasToken;
    }

    /** Whether a message is affordable even if this cost is paid first. */
    boolean covers(ClientMessage message, int costBefore, boolean isAnotherTrading, long nowNs) {
        return (!isAnotherTrading || !isShared(message) || shared.tokens(nowNs) > costBefore)
                && (limit == 0 || byKind[message.kind(0).ordinal()].tokens(nowNs) > costBefore);
    }

    /** Pays for the commands that were last found {@link #affordable}. */
    void pay(ClientMessage message, long nowNs) {
        // A participant that is alone uses up its burst, but makes no lasting debt.
        if (isShared(message) && shared.tokens(nowNs) > 0) {
            shared.take(message.cost());
        }
        for (int i = 0; limit != 0 && i < due.length; i++) {
            byKind[i].take(due[i]);
        }
    }

    private boolean isShared(ClientMessage message) {
        return shared != null && (isSharedForAll || message.isCostly());
    }
}
