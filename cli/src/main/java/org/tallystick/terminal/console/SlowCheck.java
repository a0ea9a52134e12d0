package org.tallystick.terminal.console;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.tallystick.base.Daemons;

/** A check that may hang, as on a dead network disk. It runs on demand, on another thread, so that probes still respond. */
public final class SlowCheck<T> {
    private static final long WAIT_MS = 500;
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long HUNG_NS = TimeUnit.SECONDS.toNanos(10);

    private final Supplier<T> check;
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private long beganNs = System.nanoTime() - FRESH_NS;
    private volatile T last;

    /** The initial value holds until the first result. */
    public SlowCheck(T initial, Supplier<T> check) {
        this.check = check;
        last = initial;
    }

    /** The present result, or the last one if that takes long. */
    public synchronized T get() {
        if (running.isDone() && System.nanoTime() - beganNs >= FRESH_NS) {
            beganNs = System.nanoTime();
            running = CompletableFuture.runAsync(
                    () -> {
                        last = check.get();
                    },
                    task -> Daemons.named("probe").newThread(task).start());
            running.copy()
                    .completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
        return last;
    }

    synchronized boolean hangs() {
        return !running.isDone() && System.nanoTime() - beganNs > HUNG_NS;
    }
}
