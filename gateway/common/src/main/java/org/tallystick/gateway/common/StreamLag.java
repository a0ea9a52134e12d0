package org.tallystick.gateway.common;

import java.time.Clock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.metrics.Metrics;

/**
 * How far a server is behind the event stream. A running exchange has an event every second, so the age of the last one
 * read is the lag. It is computed at the scrape, and so grows while the reader stalls. One thread writes, any may read.
 */
public final class StreamLag {
    private final Clock clock;
    private final AtomicLong eventSeq = new AtomicLong();
    private final AtomicLong logTimeNs = new AtomicLong();

    /** Until the first event, the lag counts from now. */
    public StreamLag(Clock clock) {
        this.clock = clock;
        logTimeNs.set(TimeUnit.MILLISECONDS.toNanos(clock.millis()));
    }

    /** Records the last event read. A log time of 0 is unknown, and leaves the lag growing. */
    public void advance(long seq, long timeNs) {
        eventSeq.lazySet(seq);
        if (timeNs > 0) {
            logTimeNs.lazySet(timeNs);
        }
    }

    public long eventSeq() {
        return eventSeq.get();
    }

    public void addTo(Metrics metrics, String... labels) {
        // An event from the future ages from the first scrape on, or a stalled reader would never lag.
        logTimeNs.accumulateAndGet(TimeUnit.MILLISECONDS.toNanos(clock.millis()), Math::min);
        long lagMs = Math.max(0, clock.millis() - TimeUnit.NANOSECONDS.toMillis(logTimeNs.get()));
        metrics.add("event_sequence", "Number of the last event read.", eventSeq(), labels)
                .add("lag_seconds", "Age of the last event read; up to 1 on an idle exchange.", lagMs / 1e3, labels);
    }
}
