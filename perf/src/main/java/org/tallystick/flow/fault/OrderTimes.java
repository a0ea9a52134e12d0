package org.tallystick.flow.fault;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.tallystick.flow.run.RoundTrips;
import org.tallystick.node.local.Waiting;

/** The round trips and pauses of a client, which another thread takes interval by interval. */
final class OrderTimes extends RoundTrips {
    private final Recorder roundTripsNs = new Recorder(3);
    private final AtomicLong pauseNs = new AtomicLong();
    private long lastAnsweredNs = System.nanoTime();
    private volatile long lastDueNs = lastAnsweredNs;

    @Override
    protected void onRoundTrip(long dueNs, long tookNs) {
        long answeredNs = dueNs + tookNs;
        roundTripsNs.recordValue(tookNs);
        pauseNs.accumulateAndGet(Math.min(tookNs, answeredNs - lastAnsweredNs), Math::max);
        lastAnsweredNs = answeredNs;
        lastDueNs = dueNs;
    }

    /** Waits for the answer to an order that is not due yet; false if the time runs out. */
    boolean awaitNextOrder(Duration timeout) {
        long nowNs = System.nanoTime();
        return Waiting.until(timeout, () -> lastDueNs - nowNs > 0);
    }

    /** The longest time in which an order was waiting and none was answered, of those that ended since the last call. */
    Duration takePause() {
        return Duration.ofNanos(pauseNs.getAndSet(0));
    }

    /** The round trips that ended since the last call. */
    Histogram takeRoundTripsNs() {
        return roundTripsNs.getIntervalHistogram();
    }
}
