package org.tallystick.archive.export;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.internal.FolderEvents;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.store.Dialect;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.store.StoredTakeovers;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.archive.table.RowSink;

/** Feeds a store, which it opens and closes, from the place where the last export ended. May be killed at any moment. */
public record StoreExport(RowStore store, ExportOptions options, JobProgress progress, int batchEvents) {
    public StoreExport(RowStore store, ExportOptions options, JobProgress progress) {
        this(store, options, progress, ExportFeed.BATCH_EVENTS);
    }

    /** Adds what a node has recorded, up to an engine time ({@link Long#MAX_VALUE} for all) or until it is stopped. */
    public ExportResult recorded(NodeSource node, long untilNs, BooleanSupplier isStopped) {
        long beginNs = System.nanoTime();
        try (store) {
            ExportCheckpoint from = open();
            try (ExportFeed feed = feed(from, untilNs, store, batchEvents)) {
                feed.acrossClockResets(timeNs -> EventReader.lastClockReset(node, timeNs));
                String damage = new RecordedEvents(node).read(feed, progress, isStopped);
                ExportCheckpoint to = feed.isRebuilding() && isStopped.getAsBoolean() ? from : feed.finish();
                if (feed.takeoverId() > 0) {
                    StoredTakeovers takeovers = new StoredTakeovers(store);
                    takeovers.seen().add(to.clusterId(), feed.takeoverId());
                    takeovers.save();
                }
                long loadedNs = System.nanoTime();
                if (!isStopped.getAsBoolean()) {
                    finish();
                }
                return new ExportResult(from, to, loadedNs - beginNs, System.nanoTime() - loadedNs, damage);
            }
        }
    }

    /** The same, and reads what the nodes have purged from a backup's directory, unless that is null. */
    public ExportResult live(
            List<ArchiveAddress> archives,
            Path backup,
            long untilNs,
            BooleanSupplier isStopped,
            Consumer<ExportCheckpoint> onWritten) {
        long beginNs = System.nanoTime();
        try (store) {
            ExportCheckpoint from = open();
            store.shareMachine();
            StoredTakeovers takeovers = new StoredTakeovers(store);
            FinishedWhenCaughtUp sink = new FinishedWhenCaughtUp(onWritten, takeovers);
            boolean isDuckDb = store.dialect() == Dialect.DUCKDB;
            int events = isDuckDb ? Math.min(batchEvents, ExportFeed.LIVE_BATCH_EVENTS) : batchEvents;
            try (ExportFeed feed = feed(from, untilNs, sink, events)) {
                new LiveEvents(archives, backup == null ? null : new FolderEvents(backup), progress, takeovers.seen())
                        .inFullBatches(isDuckDb)
                        .read(feed, isStopped, () -> sink.isCaughtUp = true);
                ExportCheckpoint to = feed.isRebuilding() ? from : feed.finish();
                return new ExportResult(from, to, System.nanoTime() - beginNs - sink.indexNs, sink.indexNs, null);
            } catch (ExportException e) {
                if (e.isOfDivergedHistory()) {
                    takeovers.save();
                }
                throw e;
            }
        }
    }

    private ExportCheckpoint open() {
        progress.onProgress("opening " + store.name(), "", 0, 0);
        return store.tell(progress::onNotice).open(options);
    }

    private ExportFeed feed(ExportCheckpoint from, long untilNs, RowSink sink, int events) {
        return new ExportFeed(options, store.owners(), from, sink, events)
                .resume(store.books(), progress::onNotice)
                .until(untilNs);
    }

    private void finish() {
        progress.onProgress("indexing", "", 0, 0);
        store.finish();
    }

    /** Builds the indexes once, on the writing thread, after the backlog is written. */
    private final class FinishedWhenCaughtUp implements RowSink {
        private final Consumer<ExportCheckpoint> onWritten;
        private final StoredTakeovers takeovers;
        private volatile boolean isCaughtUp;
        private volatile long indexNs;
        private boolean isFinished;

        FinishedWhenCaughtUp(Consumer<ExportCheckpoint> onWritten, StoredTakeovers takeovers) {
            this.takeovers = takeovers;
            this.onWritten = onWritten;
        }

        @Override
        public void write(RowBatch batch) {
            takeovers.save();
            store.write(batch);
            onWritten.accept(batch.checkpoint());
            if (isCaughtUp && !isFinished) {
                long beginNs = System.nanoTime();
                finish();
                indexNs = System.nanoTime() - beginNs;
                isFinished = true;
            }
        }
    }

    /** What an export added to a store, the times for rows and for indexes, and what ended the reading early, or null. */
    public record ExportResult(ExportCheckpoint from, ExportCheckpoint to, long loadNs, long indexNs, String damage) {
        public long events() {
            return to.lastSeq() - from.lastSeq();
        }
    }
}
