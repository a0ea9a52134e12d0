package org.tallystick.gateway.socket;

import java.util.concurrent.TimeUnit;

/**
 * Decides when sockets are served. A round visits all of them, in ticks that each serve one group. Few sockets get each
 * event at once; many sockets or events get batches. The ticks are spread over the round, so each group gets fresh data,
 * and no long run of writes keeps a core from the orders.
 */
final class TickPace {
    /** The longest time between two rounds, unless there are over a hundred sockets or nothing happens. */
    static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The time between two rounds while nothing happens. */
    static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(100);

    static final int SMALLEST_GROUP = 64;

    /** The batch of a few sockets, and the pace of rounds that no event or request has asked for. */
    private static final long NS_A_SOCKET = TimeUnit.MICROSECONDS.toNanos(100);
    /** Above 10,000 events a second, each batch is longer than the last. */
    private static final long NS_AN_EVENT = TimeUnit.MICROSECONDS.toNanos(100);
    /** Keeps the writes to many sockets below 50,000 a second. */
    private static final long NS_A_WRITE = TimeUnit.MICROSECONDS.toNanos(20);
    /** After a quiet time, one event reaches a thousand sockets without a pause. */
    private static final long CREDIT_NS = 1_000 * NS_A_WRITE;
    /** Ticks pause the market for one part in so many of the time, unless that costs over {@link #NS_A_SOCKET}. */
    private static final int PAUSE_SHARE = 5;

    private static final long LONGEST_YIELD_NS = ROUND_NS / 2;

    private long batchNs;
    private long activeNs;
    private long paidUntilNs;
    private int groupSize = SMALLEST_GROUP;

    TickPace(long nowNs) {
        activeNs = nowNs;
        paidUntilNs = nowNs - CREDIT_NS;
    }

    void onActivity(long roundNs) {
        activeNs = roundNs;
    }

    /** How long the hub may sleep after the beginning of a round. Computed figures can follow their event by a round. */
    long longestGapNs(long roundNs, int sockets) {
        long activeGapNs = Math.min(REST_NS, Math.max(ROUND_NS, sockets * NS_A_SOCKET));
        return roundNs - activeNs < 2 * ROUND_NS ? activeGapNs : REST_NS;
    }

    /** The least time from the beginning of a round, which had so many new events, to that of the next. */
    long gapNs(int sockets, long events) {
        // It only doubles, so a single burst holds up nothing.
        batchNs = Math.min(Math.min(ROUND_NS, 2 * batchNs + NS_AN_EVENT), Math.max(0, events) * NS_AN_EVENT);
        return Math.max(batchNs, Math.min(ROUND_NS, sockets * NS_A_SOCKET));
    }

    /** The earliest time for the tick after one that paused the market for {@code pausedNs} of its {@code tookNs}. */
    long nextTickNs(long beginNs, long pausedNs, long tookNs, int sockets) {
        // The thread leaves a fifth of its core to others, and the market gets as much time as it was paused.
        long workNs = tookNs + Math.min(tookNs / 4, LONGEST_YIELD_NS);
        long fairNs = pausedNs + Math.min(pausedNs, LONGEST_YIELD_NS);
        long shareNs = Math.min(sockets * NS_A_SOCKET, PAUSE_SHARE * pausedNs);
        long costNs = Math.max(sockets * NS_A_WRITE, Math.max(workNs, shareNs));
        paidUntilNs = beginNs + Math.max(paidUntilNs - beginNs, -CREDIT_NS) + costNs;
        return beginNs + Math.max(paidUntilNs - beginNs, fairNs);
    }

    int groupSize() {
        return groupSize;
    }

    /** Each group needs its own messages, so groups merge while those take long to encode. */
    void onEncoded(int sockets, long encodingNs) {
        long writingNs = sockets * NS_A_WRITE;
        if (encodingNs > writingNs / 8 && groupSize < sockets) {
            groupSize *= 2;
        } else if (encodingNs < writingNs / 20 && groupSize > SMALLEST_GROUP) {
            groupSize /= 2;
        }
    }
}
