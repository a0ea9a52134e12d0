package org.tallystick.gateway.fix.reader;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A list of the exchange that is read again when somebody needs what is newer. All who ask meanwhile share one reading, and
 * readings take a bounded share of the time, so that no client can keep the exchange listing.
 */
public final class SharedReading {
    private static final int PAUSES_PER_READING = 3;

    private final Supplier<CompletableFuture<?>> reader;
    private CompletableFuture<?> reading;
    private long begun;
    private long wanted;
    private long finished;
    private long beganNs;
    private long nextNs = System.nanoTime();

    SharedReading(Supplier<CompletableFuture<?>> reader) {
        this.reader = reader;
    }

    /** The number of the next reading to begin. It will show all that is committed now. */
    public long next() {
        return begun + 1;
    }

    /** Whether that reading has been done. If not, it will be. */
    public boolean has(long number) {
        wanted = Math.max(wanted, number);
        return finished >= number;
    }

    boolean isBusy() {
        return finished < wanted;
    }

    void work(long nowNs) {
        if (reading != null && reading.isDone()) {
            finished = reading.isCompletedExceptionally() ? finished : begun;
            nextNs = nowNs + Math.min(PAUSES_PER_READING * (nowNs - beganNs), TimeUnit.SECONDS.toNanos(1));
            reading = null;
        }
        if (reading == null && isBusy() && nowNs - nextNs >= 0) {
            begun++;
            beganNs = nowNs;
            reading = reader.get();
        }
    }
}
