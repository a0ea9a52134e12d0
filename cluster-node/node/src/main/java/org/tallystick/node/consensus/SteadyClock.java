package org.tallystick.node.consensus;

import io.aeron.cluster.service.ClusterClock;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.HighResolutionClock;

/**
 * Nanoseconds since the epoch that never jump: a node's wall clock that is set, by hand or by a time service, would else
 * end every connection at once and hold up all that waits for a time. It follows the wall clock by at most one part in a
 * thousand, and is for one thread at a time.
 *
 * <p>Nor does it jump when the thread that asks it was held up, by a collection, a snapshot or other threads: a member that
 * looked at the time first would take its leader for silent, whose heartbeats lie unread. So it makes up for such a time in
 * steps, between which what has come is read; that takes less than a millisecond.
 */
public final class SteadyClock implements ClusterClock {
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long GREATEST_STEP_NS = CHECK_INTERVAL_NS / 1000;

    /** Longest step from one question to the next, unless it is further behind; a fraction of any heartbeat timeout. */
    private static final long LONGEST_STRIDE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Steps in which it makes up for a longer time, about. */
    private static final int STRIDES = 16;

    private final LongSupplier wallClock;
    private final LongSupplier ticks;
    private volatile long offsetNs;
    private long checkedAt;
    private long toldTicks;

    public SteadyClock() {
        this(HighResolutionClock::epochNanos, System::nanoTime);
    }

    public SteadyClock(LongSupplier wallClock, LongSupplier ticks) {
        this.wallClock = wallClock;
        this.ticks = ticks;
        checkedAt = ticks.getAsLong();
        toldTicks = checkedAt;
        offsetNs = wallClock.getAsLong() - checkedAt;
    }

    @Override
    public TimeUnit timeUnit() {
        return TimeUnit.NANOSECONDS;
    }

    @Override
    public long time() {
        long now = ticks.getAsLong();
        if (now - checkedAt >= CHECK_INTERVAL_NS) {
            checkedAt = now;
            long difference = wallClock.getAsLong() - now - offsetNs;
            offsetNs = offsetNs + Math.max(-GREATEST_STEP_NS, Math.min(GREATEST_STEP_NS, difference));
        }
        long behindNs = now - toldTicks;
        toldTicks += Math.min(behindNs, Math.max(LONGEST_STRIDE_NS, behindNs / STRIDES));
        return toldTicks + offsetNs;
    }

    /** The time that it has once it has made up for any delay. For any thread. */
    public long exactNs() {
        return ticks.getAsLong() + offsetNs;
    }

    /** The system's clock, which may have been set since the start. For any thread. */
    public long wallNs() {
        return wallClock.getAsLong();
    }

    long ticksNs() {
        return ticks.getAsLong();
    }

    /** Jumps to the system's clock. Only before a consensus module uses it. */
    public void reset() {
        toldTicks = ticks.getAsLong();
        offsetNs = wallClock.getAsLong() - toldTicks;
    }
}
