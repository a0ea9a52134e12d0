package org.tallystick.gateway.feed;

import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.tallystick.base.Daemons;
import org.tallystick.gateway.common.WriteFailures;

/** Repeats background work for which the disk has no space, while the feed keeps serving. */
final class WriteRetry {
    private static final int PAUSE_STEPS = 100;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private WriteRetry() {}

    /** Starts the work on its own thread. The result completes when the work is done or closed, or with any other failure. */
    static CompletableFuture<Void> start(String name, FeedConfig config, BooleanSupplier isClosed, Runnable work) {
        return CompletableFuture.runAsync(
                () -> run(config, isClosed, work),
                task -> Daemons.named(name).newThread(task).start());
    }

    private static void run(FeedConfig config, BooleanSupplier isClosed, Runnable work) {
        boolean isLogged = false;
        while (!isClosed.getAsBoolean()) {
            try {
                work.run();
                return;
            } catch (UncheckedIOException e) {
                if (WriteFailures.reasonOf(e, config.folder()) == null) {
                    throw e;
                }
                if (!isLogged) {
                    config.log().accept("the history stays incomplete until it can be written: " + e.getMessage());
                }
                isLogged = true;
            }
            for (int step = 0; step < PAUSE_STEPS && !isClosed.getAsBoolean(); step++) {
                LockSupport.parkNanos(STEP_NS);
            }
        }
    }
}
