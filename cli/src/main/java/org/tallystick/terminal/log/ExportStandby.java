package org.tallystick.terminal.log;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.tallystick.archive.store.StoreLock;
import org.tallystick.archive.table.ExportException;
import org.tallystick.terminal.console.ExitCodes;

/** Lets several exports share a PostgreSQL store: one feeds it, and the others wait for its lock. */
record ExportStandby(String store, ExportMetrics metrics, BooleanSupplier isStopped, Consumer<String> log) {
    private static final long POLL_NS = TimeUnit.SECONDS.toNanos(3);

    /** Runs the export whenever the store is free, until the export ends for another reason than a lost lock or server. */
    int run(IntSupplier export) {
        String told = null;
        while (!isStopped.getAsBoolean()) {
            String reason;
            try {
                Optional<String> holder = StoreLock.holderOf(store);
                metrics.onStandby(holder.isPresent());
                if (holder.isEmpty()) {
                    return export.getAsInt();
                }
                reason = "standby: the store is fed through " + holder.get();
            } catch (ExportException e) {
                if (!StoreLock.isOutOfReach(e)) {
                    throw e;
                }
                metrics.onStandby(false);
                reason = "it waits for the store: " + e.getMessage();
                metrics.onShardFailure(reason);
            }
            if (!reason.equals(told)) {
                told = reason;
                log.accept(reason);
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return ExitCodes.DONE;
    }
}
