package org.tallystick.terminal.log;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.tallystick.archive.store.PostgresFailures;
import org.tallystick.archive.store.StoreLock;
import org.tallystick.archive.table.ExportException;
import org.tallystick.terminal.console.ExitCodes;

/** Lets a following export wait for its PostgreSQL store: through an outage, and while another export feeds the store. */
record ExportStandby(String store, ExportMetrics metrics, BooleanSupplier isStopped, Consumer<String> log) {
    private static final long POLL_NS = TimeUnit.SECONDS.toNanos(3);
    private static final String WAITS = "it waits for the store: ";

    /**
     * Runs the export whenever the store is free, until the export ends for another reason than a lost lock or server.
     *
     * @param standsBy false if the export fails when another has the lock at its start. After an outage it waits for the
     *     lock too, which its own lost session may still hold
     */
    int run(boolean standsBy, IntSupplier export) {
        boolean awaitsLock = standsBy;
        String told = null;
        while (!isStopped.getAsBoolean()) {
            String reason;
            try {
                Optional<String> holder = awaitsLock ? StoreLock.holderOf(store) : Optional.empty();
                metrics.onStandby(standsBy && holder.isPresent());
                if (holder.isEmpty()) {
                    if (told != null) {
                        log.accept("the store is available: it continues from the store's checkpoint");
                        told = null;
                    }
                    return export.getAsInt();
                }
                reason = (standsBy ? "standby: the store is fed through " : WAITS + "its lock is held by ")
                        + holder.get();
            } catch (ExportException e) {
                if (!(awaitsLock ? StoreLock.isOutOfReach(e) : PostgresFailures.isOutage(e))) {
                    throw e;
                }
                awaitsLock = true;
                metrics.onStandby(false);
                reason = WAITS + e.getMessage();
            }
            metrics.onShardFailure(reason);
            if (!reason.equals(told)) {
                told = reason;
                log.accept(reason);
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return ExitCodes.DONE;
    }
}
