package org.tallystick.gateway.socket;

import java.util.concurrent.TimeUnit;

/** Decides how soon a tick may follow another. Few sockets get each event at once; many sockets or events get batches. */
final class TickPace {
    /** The longest time between two ticks, unless there are over a hundred sockets or nothing happens. */
    static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The time between two ticks while nothing happens. */
    static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long MAX_TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Keeps the writes near 10,000 a second. */
    private static final long NS_A_SOCKET = TimeUnit.MICROSECONDS.toNanos(100);
    /** Above 10,000 events a second, each batch is longer than the last. */
    private static final long NS_AN_EVENT = TimeUnit.MICROSECONDS.toNanos(100);

    private long batchNs;
    private long activeNs = System.nanoTime();

    void onActivity(long tickNs) {
        activeNs = tickNs;
    }

    /** How long the hub may sleep after a tick. Computed figures can follow their event by a tick. */
    long longestGapNs(long tickNs) {
        return tickNs - activeNs < 2 * TICK_NS ? TICK_NS : REST_NS;
    }

    /** The least time from the beginning of a tick, which had so many new events, to that of the next. */
    long gapNs(int sockets, long events, long tookNs) {
        // It only doubles, so a single burst holds up nothing.
        batchNs = Math.min(Math.min(TICK_NS, 2 * batchNs + NS_AN_EVENT), Math.max(0, events) * NS_AN_EVENT);
        // The market is paused during a tick, and gets as much time afterwards.
        long fairNs = tookNs + Math.min(tookNs, TICK_NS / 2);
        return Math.max(Math.max(batchNs, fairNs), Math.min(MAX_TICK_NS, sockets * NS_A_SOCKET));
    }
}
