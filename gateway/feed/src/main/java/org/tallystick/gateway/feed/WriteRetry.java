package org.tallystick.gateway.feed;

import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.tallystick.gateway.common.WriteFailures;

/** Repeats background work for which the disk has no space, while the feed keeps serving. */
final class WriteRetry {
    private static final int PAUSE_STEPS = 100;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private WriteRetry() {}

    /** Returns when the work is done or closed. Any other failure is thrown. */
    static void run(FeedConfig config, BooleanSupplier isClosed, Runnable work) {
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
