package org.tallystick.gateway.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.tallystick.archive.history.Conversion;
import org.tallystick.archive.history.ExportViews;
import org.tallystick.archive.history.HistoryFolder;
import org.tallystick.archive.history.Manifest;
import org.tallystick.archive.segment.DamagedSegmentException;
import org.tallystick.archive.table.ExportException;
import org.tallystick.gateway.common.Worker;

/** The writer's work that queries must not wait for: it retires the DuckDB files of older releases, and updates the export's views. */
final class HistoryUpkeep {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    /** After a failure, it rests so many times as long as the attempt took. */
    private static final int REST_TO_WORK = 20;

    private final HistoryFolder folder;
    private final LongSupplier generation;
    private final Consumer<String> log;
    private final Conversion conversion;
    private final HistoryStore.Export export;
    private final ExportViews views;
    private volatile Running running;
    private boolean hasRetired;
    private boolean hasNamedViews;
    private String lastFailure;

    /** The export may be null. */
    HistoryUpkeep(HistoryFolder folder, HistoryStore.Export export, LongSupplier generation, Consumer<String> log)
            throws IOException {
        this.folder = folder;
        this.export = export;
        this.generation = generation;
        this.log = log;
        conversion = new Conversion(folder, this::isStopped, log);
        views = export == null ? null : new ExportViews(export.file(), export.shard(), folder, conversion, log);
    }

    private boolean isStopped() {
        return running.worker.isClosed();
    }

    boolean hasExport() {
        return views != null && folder.isWriter();
    }

    /** {@return whether old rows may be deleted} An export that was views of them must have copied them first. */
    boolean mayDelete() throws IOException {
        Path viewed = ExportViews.leftOver(folder);
        if (viewed != null && !hasNamedViews) {
            hasNamedViews = true;
            log.accept("no old rows are deleted while " + viewed
                    + " has views of them. An export into that file copies them. Or delete the file");
        }
        return viewed == null;
    }

    /** {@return the ending for the name of what is set aside} */
    String suffix() {
        return "_before_" + generation.getAsLong();
    }

    void withdrawViews() throws IOException {
        if (views != null) {
            views.withdraw();
        }
    }

    /** {@return the end of a sentence that names the views of a history that was set aside, if it got any} */
    String showAside(Path history, Manifest manifest) throws IOException {
        return views == null || manifest.lastSeq() == 0 || !manifest.start().isWhole()
                ? ""
                : ", with views in " + views.showAside(history, manifest);
    }

    void wake() {
        Running present = running;
        if (present != null) {
            present.worker.wake();
        }
    }

    /** Works until it is closed. The history must be the stream's. */
    Running start() {
        running = new Running();
        running.worker.start();
        return running;
    }

    /** The work for one opening of the history. */
    final class Running implements AutoCloseable {
        private final Worker worker =
                new Worker("gateway-history-upkeep", this::run, failure -> report(failure.toString()));

        /** The first end of the stream that the history has seen. */
        private volatile long caughtUpSeq = Long.MAX_VALUE;

        void onCaughtUp(long seq) {
            caughtUpSeq = Math.min(caughtUpSeq, seq);
        }

        private void run() {
            while (!worker.isClosed()) {
                long beginNs = System.nanoTime();
                if (work(false)) {
                    LockSupport.parkNanos(INTERVAL_NS);
                    continue;
                }
                long restNs = Math.max(INTERVAL_NS, REST_TO_WORK * (System.nanoTime() - beginNs));
                for (long untilNs = System.nanoTime() + restNs;
                        untilNs - System.nanoTime() > 0 && !worker.isClosed(); ) {
                    LockSupport.parkNanos(untilNs - System.nanoTime());
                }
            }
        }

        private boolean work(boolean isLast) {
            String suffix = folder.state().manifest().lastSeq() >= caughtUpSeq ? suffix() : null;
            try {
                if (folder.isWriter() && suffix != null && !hasRetired) {
                    conversion.retireOldHistories(suffix);
                    hasRetired = conversion.oldHistories().isEmpty();
                }
                if (hasExport()) {
                    views.update(suffix, isLast);
                }
                lastFailure = null;
                return true;
            } catch (CancellationException e) {
                return false;
            } catch (IOException | ExportException | DamagedSegmentException e) {
                report(e.getMessage());
                return false;
            }
        }

        /** Writes the views a last time. */
        void finish() {
            worker.close();
            work(true);
        }

        @Override
        public void close() {
            worker.close();
        }
    }

    private void report(String failure) {
        if (!failure.equals(lastFailure)) {
            lastFailure = failure;
            log.accept((export == null ? "an old history is not converted" : export.file() + " is not updated") + ": "
                    + failure);
        }
    }
}
