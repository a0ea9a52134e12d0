package org.tallystick.archive.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.tallystick.archive.segment.DamagedSegmentException;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.segment.SegmentWriter;
import org.tallystick.archive.segment.SegmentWriter.RowFilter;
import org.tallystick.archive.store.DuckDb;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.store.SegmentScans;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.archive.table.RowSink;

/**
 * A history with its unfinished segment. That segment is cut into parts when queries need its rows, and costs no sync until it is
 * committed. A gateway that is not the history's writer keeps its parts until the writer has committed the same events.
 *
 * <p>One thread at a time. After an {@link UncheckedIOException} or a {@link HandoverException} it can only be closed.
 */
public final class SegmentStore implements RowSink, AutoCloseable {
    /** Megabytes of memory that DuckDB may use by default. */
    public static final int MEMORY_MB = 256;

    /** Retention and a merge of parts rewrite a segment in one step. */
    private static final long MAX_SEGMENT_EVENTS = 1 << 21;

    private final HistoryFolder folder;
    private final int memoryMb;
    private final Consumer<String> log;
    private final Path scratch;
    private final SegmentWriter writer;
    private final List<Segment> parts = new ArrayList<>();
    private final Set<Segment> damaged = new HashSet<>();
    private HistoryFolder.State committed;
    private ExportCheckpoint reached;

    /** The last event of the committed segments and the parts. */
    private long cutSeq;

    private byte[] books;
    private Connection database;

    /** Another gateway has replaced the history, or left it to this one. Its end must be compared with the stream again. */
    public static final class HandoverException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        HandoverException() {
            super("another gateway has written it");
        }
    }

    /** Continues a folder that is loaded. */
    public SegmentStore(HistoryFolder folder, int memoryMb, Consumer<String> log) throws IOException {
        this.folder = folder;
        this.memoryMb = memoryMb;
        this.log = log;
        scratch = folder.scratch("parts");
        writer = new SegmentWriter(scratch);
        continueAt(folder.state());
    }

    private void continueAt(HistoryFolder.State state) {
        committed = state;
        reached = state.manifest().checkpoint();
        cutSeq = reached.lastSeq();
    }

    /** {@return what was committed when this store last looked} */
    public Manifest manifest() {
        return committed.manifest();
    }

    /** Lets an empty history begin at a batch without rows, or gives any other new books at its checkpoint. Only for the writer. */
    public void restartBooks(RowBatch first, HistoryStart booksStart) throws IOException {
        synchronized (folder) {
            Manifest present = folder.state().manifest();
            ExportCheckpoint at = first.checkpoint();
            folder.commit(
                    present.lastSeq() == 0
                            ? Manifest.begin(at, new HistoryStart(at.lastSeq(), at.engineTimeNs()), booksStart)
                            : present.with(present.start(), booksStart),
                    folder.state().segments(),
                    first.books().array());
            continueAt(folder.state());
        }
    }

    @Override
    public void write(RowBatch batch) {
        RowFilter isNew = RowFilter.after(committed.manifest().lastSeq());
        for (ExportTable table : ExportTable.values()) {
            if (batch.rows(table) != null && batch.rows(table).count() > 0) {
                writer.add(batch.rows(table), isNew);
            }
        }
        reached = batch.checkpoint();
        books = batch.books() == null ? books : batch.books().array();
        long unfinishedFrom = folder.isWriter() ? committed.manifest().lastSeq() : cutSeq;
        if (reached.lastSeq() - unfinishedFrom >= MAX_SEGMENT_EVENTS) {
            commit();
        }
    }

    public boolean hasUncommitted() {
        return reached.lastSeq() > manifest().lastSeq();
    }

    /** {@return whether a commit would give a segment that needs no merge} */
    public boolean hasFinishedSegment() {
        return reached.lastSeq() - manifest().lastSeq() >= Merges.FINISHED_EVENTS;
    }

    /** Makes all rows durable and visible to other readers, merges small segments, and deletes replaced ones. */
    public void commit() {
        try {
            if (folder.takeOver()) {
                throw new HandoverException();
            }
            catchUp();
            cut();
            if (!folder.isWriter()) {
                return;
            }
            synchronized (folder) {
                if (!parts.isEmpty()) {
                    mergeParts(parts);
                    folder.append(parts.remove(0), reached, books);
                    books = null;
                    mergeSmallSegments();
                } else if (books != null && reached.equals(manifest().checkpoint())) {
                    folder.commit(folder.state().manifest(), folder.state().segments(), books);
                    books = null;
                }
                committed = folder.state();
            }
            folder.sweep();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Takes over what the writer has committed, and drops the same rows from the parts. */
    private void catchUp() throws IOException {
        HistoryFolder.State now = folder.refresh();
        if (!now.manifest().id().equals(committed.manifest().id())) {
            throw new HandoverException();
        }
        long lastSeq = now.manifest().lastSeq();
        if (lastSeq > committed.manifest().lastSeq()) {
            cut();
            while (!parts.isEmpty() && parts.get(0).entry().lastSeq() <= lastSeq) {
                delete(parts.remove(0));
            }
            if (!parts.isEmpty()) {
                Segment part = parts.get(0);
                parts.set(
                        0,
                        writer.merge(
                                List.of(part),
                                RowFilter.after(lastSeq),
                                lastSeq + 1,
                                part.entry().lastSeq()));
                delete(part);
            }
            cutSeq = Math.max(cutSeq, lastSeq);
        }
        committed = now;
    }

    private void cut() throws IOException {
        if (reached.lastSeq() > cutSeq) {
            parts.add(writer.finish(cutSeq + 1, reached.lastSeq()));
            cutSeq = reached.lastSeq();
        }
    }

    /** Replaces some of the parts, given as a view of their list, by one. */
    private void mergeParts(List<Segment> some) throws IOException {
        if (some.size() > 1) {
            Segment merged = merge(some);
            some.forEach(SegmentStore::delete);
            some.clear();
            some.add(merged);
        }
    }

    private Segment merge(List<Segment> segments) throws IOException {
        return writer.merge(
                segments,
                RowFilter.ALL,
                segments.get(0).entry().firstSeq(),
                segments.get(segments.size() - 1).entry().lastSeq());
    }

    private void mergeSmallSegments() throws IOException {
        List<Segment> all = new ArrayList<>(folder.state().segments());
        List<Segment> due = Merges.next(all, damaged::contains);
        if (due.isEmpty()) {
            return;
        }
        try {
            Segment merged = merge(due);
            due.clear();
            due.add(merged);
            folder.commit(folder.state().manifest(), all, null);
        } catch (DamagedSegmentException e) {
            log.accept(e.getMessage() + ", so its segment is not merged");
            due.stream().filter(e::isOf).forEach(damaged::add);
        }
    }

    private static void delete(Segment part) {
        IoUtil.delete(part.directory().toFile(), true);
    }

    /** {@return scans that see every row up to an event that was written} */
    public SegmentScans scans(long seq) {
        try {
            catchUp();
            if (seq > cutSeq) {
                cut();
                mergeParts(Merges.next(parts, part -> false));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new SegmentScans(this::database, new AbstractList<>() {
            // A view, because a query may wait for a second one, and the parts change meanwhile.
            @Override
            public Segment get(int index) {
                int count = committed.segments().size();
                return index < count ? committed.segments().get(index) : parts.get(index - count);
            }

            @Override
            public int size() {
                return committed.segments().size() + parts.size();
            }
        });
    }

    private Connection database() {
        if (database == null) {
            try {
                database = DuckDb.start(memoryMb, 1, scratch.resolve("spill"));
                try (Statement statement = database.createStatement()) {
                    statement.execute("SET parquet_metadata_cache = true; SET enable_external_file_cache = false");
                }
            } catch (SQLException e) {
                throw new ExportException(e.getMessage(), e);
            }
        }
        return database;
    }

    /** Commits, and then lets the writer's retention do some work. */
    public void retain(Retention.Work work) {
        commit();
        if (!folder.isWriter()) {
            return;
        }
        try {
            synchronized (folder) {
                work.with(new Retention(folder, writer, this::database));
                committed = folder.state();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (DamagedSegmentException e) {
            log.accept(e.getMessage() + ", so no old rows are deleted");
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(writer, database);
        IoUtil.delete(scratch.toFile(), true);
    }
}
