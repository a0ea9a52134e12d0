package org.tallystick.node.counters;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The greatest value of the last minute. Any thread records; one thread polls, and dates the values by doing so. */
final class RecentMaximum {
    /** A whole minute, and the second that has begun. */
    private static final int SECONDS = 61;

    private final AtomicLong sincePoll = new AtomicLong();
    private final long[] bySecond = new long[SECONDS];
    private final long startNs;
    private long second;

    RecentMaximum(long nowNs) {
        startNs = nowNs;
    }

    void record(long value) {
        if (value > sincePoll.get()) {
            sincePoll.accumulateAndGet(value, Math::max);
        }
    }

    long poll(long nowNs) {
        while (second < TimeUnit.NANOSECONDS.toSeconds(nowNs - startNs)) {
            bySecond[(int) (++second % SECONDS)] = 0;
        }
        int slot = (int) (second % SECONDS);
        bySecond[slot] = Math.max(bySecond[slot], sincePoll.getAndSet(0));
        long greatest = 0;
        for (long value : bySecond) {
            greatest = Math.max(greatest, value);
        }
        return greatest;
    }
}
