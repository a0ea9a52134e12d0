package org.tallystick.archive.feed;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.agrona.DirectBuffer;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.archive.table.RowSink;
import org.tallystick.archive.table.TableRows;
import org.tallystick.base.Daemons;
import org.tallystick.base.Pulse;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.SiteStateChangedDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.SiteState;

/**
 * Makes rows of events while another thread writes the batch before, so that memory is bounded. Batches hold whole
 * transactions. With samples of books it first rebuilds the books: from those that the store has saved, else from the first event.
 */
public final class ExportFeed implements EventHandler, AutoCloseable {
    /** Events of a batch: a row group of DuckDB, about 30 MB. */
    public static final int BATCH_EVENTS = 122_880;

    /** Events of a batch beside a running exchange. DuckDB syncs each batch at once, and a node on the same disk waits meanwhile. */
    public static final int LIVE_BATCH_EVENTS = 20_000;

    /** Events of a batch that is written at once. Its rows stay in the CPU's cache until they are copied. */
    private static final int DIRECT_BATCH_EVENTS = 1_000;

    /** Saved books are written again after an event for so many of their bytes, so large books do not slow an export. */
    private static final int BOOK_BYTES_AN_EVENT = 16;

    private final RowSink sink;
    private final RowMaker rows;
    private final ExportCheckpoint from;
    private final int batchEvents;
    private final boolean hasBooks;

    /** Null if the reader's thread writes. */
    private final ExecutorService thread;

    private Future<?> written = CompletableFuture.completedFuture(null);
    private RowBatch batch;
    private RowBatch other;
    private long batchBeginSeq;
    private boolean isRebuilding;
    private long untilNs = Long.MAX_VALUE;
    private long resetBeforeUntil;
    private boolean isOver;
    private long takeoverId;
    private ExportCheckpoint firstNeeded;
    private boolean savesBooks;
    private long savedBooksSeq;
    private long savedBooksLength;

    /** Passes the rows behind a place to a sink; the names are those of the same place. */
    public ExportFeed(ExportOptions options, Names names, ExportCheckpoint from, RowSink sink) {
        this(options, names, from, sink, BATCH_EVENTS);
    }

    /** The same with batches of about so many events. */
    public ExportFeed(ExportOptions options, Names names, ExportCheckpoint from, RowSink sink, int batchEvents) {
        this(
                options,
                names,
                from,
                sink,
                batchEvents,
                Executors.newSingleThreadExecutor(Daemons.named("export-writer")));
    }

    /** A feed without a second thread, for a sink that takes little time. */
    public static ExportFeed direct(ExportOptions options, Names names, ExportCheckpoint from, RowSink sink) {
        return new ExportFeed(options, names, from, sink, DIRECT_BATCH_EVENTS, null);
    }

    ExportFeed(
            ExportOptions options,
            Names names,
            ExportCheckpoint from,
            RowSink sink,
            int batchEvents,
            ExecutorService thread) {
        this.thread = thread;
        this.sink = sink;
        this.from = from;
        this.batchEvents = batchEvents;
        this.rows = new RowMaker(options, names);
        this.hasBooks = options.hasBooks();
        this.isRebuilding = hasBooks && from.lastSeq() > 0;
        this.firstNeeded = isRebuilding ? ExportCheckpoint.START : from;
        this.other = new RowBatch(options.tables());
        begin(new RowBatch(options.tables()), firstNeeded);
    }

    /**
     * Goes on from the books that the store has saved, and saves them with later batches. To be called before {@link #begin()}.
     *
     * @param books   null where the store has none
     * @param notices hears why they are of no use
     */
    public ExportFeed resume(byte[] books, Consumer<String> notices) {
        savesBooks = hasBooks;
        if (books == null || !isRebuilding) {
            return this;
        }
        try {
            SavedBooks saved = SavedBooks.of(books);
            boolean isAtEnd = saved.at().equals(from);
            if (!isAtEnd
                    && (saved.at().clusterId() != from.clusterId() || saved.at().lastSeq() >= from.lastSeq())) {
                throw new IllegalArgumentException("they are of another store");
            }
            rows.restore(saved);
            firstNeeded = saved.at();
            isRebuilding = !isAtEnd;
            savedBooksSeq = firstNeeded.lastSeq();
            savedBooksLength = books.length;
            begin(batch, firstNeeded);
        } catch (IllegalArgumentException e) {
            notices.accept("the saved books are rebuilt from the first event: " + e.getMessage());
        }
        return this;
    }

    /** A batch without rows, which lets a new store begin after a saved {@link MarketFeed} of the whole market. */
    public static RowBatch firstBatch(ExportOptions options, byte[] savedFeed) {
        MarketFeed feed = MarketFeed.restore(savedFeed);
        return firstBatch(
                options,
                savedFeed,
                new ExportCheckpoint(feed.names().clusterId(), feed.checkpoint(), feed.logPosition(), feed.timeNs()));
    }

    /** The same for a store that begins at an earlier place. Its samples of books still begin after the saved feed. */
    public static RowBatch firstBatch(ExportOptions options, byte[] savedFeed, ExportCheckpoint at) {
        RowBatch first = new RowBatch(options.tables());
        first.begin(at);
        first.books(new SavedBooks(at, TableRows.ABSENT, TableRows.ABSENT, Map.of(), savedFeed).bytes());
        return first;
    }

    /** The place from which this needs events. */
    public ExportCheckpoint begin() {
        return firstNeeded;
    }

    /** The last event that its books have, which is later than {@link #begin()} if the store began before them. */
    public long booksSeq() {
        return rows.booksSeq();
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

    /**
     * Lets events whose time a clock reset took back count at the time of the reset, for the {@link #from} and {@link #until} that were given.
     *
     * @param lastReset gives the log position of the last reset to a time or an earlier one, or 0
     */
    public ExportFeed acrossClockResets(LongUnaryOperator lastReset) {
        rows.fromPosition = rows.fromNs == Long.MIN_VALUE ? 0 : lastReset.applyAsLong(rows.fromNs - 1);
        resetBeforeUntil = untilNs == Long.MAX_VALUE ? 0 : lastReset.applyAsLong(untilNs - 1);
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
        isOver |= frame.engineTime() >= untilNs && frame.logPosition() >= resetBeforeUntil && !isRebuilding;
        if (!isOver) {
            rows.onBegin(frame);
        }
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (!isOver) {
            rows.onEvent(seq, topic, templateId, buffer, offset, length);
            if (templateId == SiteStateChangedDecoder.TEMPLATE_ID) {
                SiteStateChangedDecoder site =
                        new SiteStateChangedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
                takeoverId = site.siteState() == SiteState.RETIRED ? takeoverId : site.takeoverId();
            }
        }
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        if (!isOver) {
            rows.onCommit(frame);
        }
    }

    /** Of the last takeover among the events that it has taken; 0 for none. */
    public long takeoverId() {
        return takeoverId;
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
        saveBooksAfter(1);
        if (batch.nextSeq() > batchBeginSeq || batch.books() != null) {
            handOver();
        }
        awaitWritten();
        return last;
    }

    /** Ends; without {@link #finish} the present rows are not written. */
    @Override
    public void close() {
        if (thread == null) {
            return;
        }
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

    private void saveBooksAfter(long events) {
        long seq = batch.checkpoint().lastSeq();
        if (savesBooks && seq - savedBooksSeq >= events) {
            byte[] books = rows.saveBooks();
            batch.books(books);
            savedBooksSeq = seq;
            savedBooksLength = books.length;
        }
    }

    private void handOver() {
        saveBooksAfter(Math.max(thread == null ? BATCH_EVENTS : batchEvents, savedBooksLength / BOOK_BYTES_AN_EVENT));
        if (thread == null) {
            sink.write(batch);
            begin(batch, batch.checkpoint());
            return;
        }
        awaitWritten();
        RowBatch full = batch;
        written = thread.submit(() -> sink.write(full));
        begin(other, full.checkpoint());
        other = full;
    }

    private void awaitWritten() {
        // The store may be locked or unavailable for any time.
        Pulse.excuseWait();
        try {
            written.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ExportException("the export was interrupted", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ExportException failure
                    ? failure
                    : new ExportException("the export cannot continue: " + e.getCause(), e);
        }
    }
}
