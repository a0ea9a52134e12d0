package org.tallystick.gateway.fix.reader;

import java.util.NavigableMap;
import java.util.TreeMap;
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
    private final NavigableMap<Long, CompletableFuture<Void>> awaited = new TreeMap<>();
    private CompletableFuture<?> reading;
    private long required;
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

    /** The exchange has announced a change. The next reading begins without a pause, because orders wait for it. */
    void outdate() {
        required = next();
        has(required);
    }

    /** The first reading that shows all announced changes. */
    public long required() {
        return required;
    }

    /** Completes with the next reading. */
    CompletableFuture<Void> fresh() {
        has(next());
        return awaited.computeIfAbsent(next(), number -> new CompletableFuture<>());
    }

    boolean isBusy() {
        return finished < wanted;
    }

    void work(long nowNs) {
        if (reading != null && reading.isDone()) {
            finished = reading.isCompletedExceptionally() ? finished : begun;
            nextNs = nowNs + Math.min(PAUSES_PER_READING * (nowNs - beganNs), TimeUnit.SECONDS.toNanos(1));
            reading = null;
            while (!awaited.isEmpty() && awaited.firstKey() <= finished) {
                awaited.pollFirstEntry().getValue().complete(null);
            }
        }
        if (reading == null && isBusy() && (nowNs - nextNs >= 0 || required > begun || awaited.containsKey(next()))) {
            begun++;
            beganNs = nowNs;
            reading = reader.get();
        }
    }
}
