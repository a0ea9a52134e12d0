package org.tallystick.simulation.venue;

import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/** The true time, in ns since the epoch. */
public final class SimulatedClock implements NanoClock {
    private long nowNs =
            TimeUnit.SECONDS.toNanos(Instant.parse("2027-01-04T08:00:00Z").getEpochSecond());

    @Override
    public long nanoTime() {
        return nowNs;
    }

    public void advance(long durationNs) {
        nowNs += durationNs;
    }
}
