package org.tallystick.node.throttle;

import java.util.List;

/** What a client's message is to the throttle. A participant with a rate limit has a budget for each kind. */
enum MessageKind {
    /** Enters or replaces orders. */
    ORDER(0, 1_000),
    /** Queries, administration, the session layer, and bytes that are no message. */
    OTHER(0, 1_000),
    /** Cancels or reduces one order. Its budget also pays for the messages that wait ahead of it. */
    CANCEL(200, 10_000),
    /** A mass cancel, trading block or kill, or the end of an attachment. Its burst pays for all that can wait ahead of it. */
    STOP(200, 25_000);

    static final List<MessageKind> ALL = List.of(values());

    /** The margin above a limit, so that the engine rejects a small excess and its sender learns why. */
    private static final int TOLERANCE_PERCENT = 10;

    /** Keeps responses coming under the smallest limit: a client that receives nothing drops its connection. */
    private static final int LEAST_RATE = 20;

    private final int extraRate;
    private final int extraBurst;

    MessageKind(int extraRate, int extraBurst) {
        this.extraRate = extraRate;
        this.extraBurst = extraBurst;
    }

    /** The budget of a participant that may send {@code limit} orders a second. */
    TokenBucket newBudget(long limit, long nowNs) {
        long rate = limit + limit * TOLERANCE_PERCENT / 100 + LEAST_RATE + extraRate;
        return new TokenBucket(rate, limit + extraBurst, nowNs);
    }
}
