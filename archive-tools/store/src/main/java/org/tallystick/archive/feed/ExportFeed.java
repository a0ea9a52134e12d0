package org.tallystick.archive.feed;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.archive.table.RowSink;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.Names;

/**
 * Makes rows of events while another thread writes the batch before, so that memory is bounded. Batches hold whole
 * transactions. With samples of books it needs the events from the beginning, to rebuild the books.
 */
public final class ExportFeed implements EventHandler, AutoCloseable {
    /** Events of a batch: a row group of DuckDB, about 30 MB. */
    public static final int BATCH_EVENTS = 122_880;

    private final RowSink sink;
    private final RowMaker rows;
    private final ExportCheckpoint from;
    private final int batchEvents;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
        Thread writer = new Thread(task, "export-writer");
        writer.setDaemon(true);
        return writer;
    });
    private Future<?> written = CompletableFuture.completedFuture(null);
    private RowBatch batch;
    private RowBatch other;
    private long batchBeginSeq;
    private boolean isRebuilding;
    private long untilNs = Long.MAX_VALUE;
    private boolean isOver;

    /** Passes the rows behind a place to a sink; the names are those of the same place. */
    public ExportFeed(ExportOptions options, Names names, ExportCheckpoint from, RowSink sink) {
        this(options, names, from, sink, BATCH_EVENTS);
    }

    /** The same with batches of about so many events. */
    public ExportFeed(ExportOptions options, Names names, ExportCheckpoint from, RowSink sink, int batchEvents) {
        this.sink = sink;
        this.from = from;
        this.batchEvents = batchEvents;
        this.rows = new RowMaker(options, names);
        this.isRebuilding = options.hasBooks() && from.lastSeq() > 0;
        this.other = new RowBatch(options.tables());
        begin(new RowBatch(options.tables()), begin());
    }

    /** The place from which this needs events. */
    public ExportCheckpoint begin() {
        return isRebuilding ? ExportCheckpoint.START : from;
    }

    /** The place up to which the store was fed before. */
    public ExportCheckpoint fed() {
        return from;
    }

    /** Ends before the first transaction at or after this engine time. */
    public ExportFeed until(long engineTimeNs) {
        untilNs = engineTimeNs;
        return this;
    }

    /** Only tables of reference get rows of events before this engine time. */
    public ExportFeed from(long engineTimeNs) {
        rows.fromNs = engineTimeNs;
        return this;
    }

    /** The last place between transactions that was read; it may not be written yet. */
    public ExportCheckpoint reached() {
        return batch.checkpoint();
    }

    public boolean isOver() {
        return isOver;
    }

    public boolean isRebuilding() {
        return isRebuilding;
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        isOver |= frame.engineTime() >= untilNs && !isRebuilding;
        if (!isOver) {
            rows.onBegin(frame);
        }
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (!isOver) {
            rows.onEvent(seq, topic, templateId, buffer, offset, length);
        }
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        if (!isOver) {
            rows.onCommit(frame);
        }
    }

    /** The end of a frame was reached. */
    @Override
    public void onCheckpoint(Checkpoint place) {
        if (isOver || !rows.isAtCommit) {
            return;
        }
        rows.commit(place);
        if (isRebuilding) {
            batch.begin(batch.checkpoint());
            batchBeginSeq = place.nextSeq();
            if (place.nextSeq() >= from.place().nextSeq()) {
                from.checkCluster(batch.checkpoint().clusterId());
                from.checkHistory(place);
                isRebuilding = false;
            }
        } else if (place.nextSeq() - batchBeginSeq >= batchEvents) {
            handOver();
        }
    }

    /** Passes on the present rows if the writer is idle. */
    public void flush() {
        if (!isRebuilding && batch.nextSeq() > batchBeginSeq && written.isDone() && rows.isAtCommit) {
            handOver();
        }
    }

    /** Writes the rest without an unfinished transaction, and returns the place behind the last row. */
    public ExportCheckpoint finish() {
        if (isRebuilding) {
            throw new ExportException(
                    "the stream ends before event " + from.lastSeq() + ", up to which the store was fed");
        }
        batch.rollback();
        ExportCheckpoint last = batch.checkpoint();
        if (batch.nextSeq() > batchBeginSeq) {
            handOver();
        }
        awaitWritten();
        return last;
    }

    /** Ends; without {@link #finish} the present rows are not written. */
    @Override
    public void close() {
        thread.shutdown();
        try {
            thread.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void begin(RowBatch next, ExportCheckpoint at) {
        batch = next;
        batch.begin(at);
        batchBeginSeq = at.place().nextSeq();
        rows.batch = batch;
    }

    private void handOver() {
        awaitWritten();
        RowBatch full = batch;
        written = thread.submit(() -> sink.write(full));
        begin(other, full.checkpoint());
        other = full;
    }

    private void awaitWritten() {
        try {
            written.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ExportException("the export was interrupted", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ExportException failure
                    ? failure
                    : new ExportException("the export cannot go on: " + e.getCause(), e);
        }
    }
}
