package org.tallystick.archive.store;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.segment.SegmentWriter;
import org.tallystick.archive.segment.Where;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;

/** A DuckDB file of tables, an export's or that of a gateway up to 0.5.0, opened to become segments. It is never changed. */
public final class DuckDbSource implements AutoCloseable {
    private static final long SEGMENT_EVENTS = 1 << 19;
    private static final int BATCH_ROWS = 4_096;
    private static final String EVENT = "seq, log_position, engine_time_ns";

    private final DuckDbStore whole;
    private final RowStore store;
    private final ExportCheckpoint checkpoint;
    private final List<Integer> shards;

    /** Throws an {@link ExportException} if the file lacks the shard or some rows, or cannot be read. */
    public DuckDbSource(Path file, int shard) {
        whole = new DuckDbStore(file);
        whole.hasShards = shard != ViewFile.NO_SHARD;
        store = whole.hasShards ? whole.shard(shard) : whole;
        boolean isOpen = false;
        try {
            if (whole.hasShards) {
                whole.connectForReading();
            }
            shards = whole.hasShards ? whole.shards() : List.of();
            checkpoint = store.openForReading();
            store.shareMachine();
            String missing = start().isWhole() ? store.missingRows(checkpoint) : null;
            if (missing != null) {
                throw new ExportException(file + " is incomplete: " + missing);
            }
            isOpen = true;
        } catch (SQLException e) {
            throw failure(e);
        } finally {
            if (!isOpen) {
                close();
            }
        }
    }

    public ExportCheckpoint checkpoint() {
        return checkpoint;
    }

    public List<Integer> shards() {
        return shards;
    }

    public HistoryStart start() {
        return startIn("export_start");
    }

    public HistoryStart booksStart() {
        return startIn("export_books_start");
    }

    private HistoryStart startIn(String table) {
        try {
            long afterSeq =
                    store.existing(List.of(table)) == null ? 0 : store.number("SELECT max(after_seq) FROM " + table);
            return afterSeq == 0
                    ? HistoryStart.WHOLE
                    : new HistoryStart(afterSeq, store.number("SELECT max(after_ns) FROM " + table));
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** {@return its saved books, or null} */
    public byte[] books() {
        try {
            return store.existing(List.of(StoredBooks.TABLE)) == null ? null : store.books();
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    public boolean hasAllTables() {
        return store.options().asText().startsWith("tables=all");
    }

    /** {@return whether it has samples of books, or tables and views that its users have made} */
    public boolean hasMoreThanEvents() {
        try {
            List<String> own = new ArrayList<>(
                    whole.texts("SELECT table_name FROM information_schema.tables" + " WHERE table_catalog = '"
                            + DuckDbStore.CATALOG + "' AND NOT starts_with(table_name, 'export_')"));
            own.removeAll(UnionViews.relations(Dialect.DUCKDB));
            return store.options().hasBooks() || !own.isEmpty();
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** {@return its rows up to an event as segments, each compared with its origin} The check runs before each, and may throw. */
    public List<Segment> copy(long lastSeq, boolean withBooks, SegmentWriter writer, Runnable check)
            throws IOException {
        List<Segment> segments = new ArrayList<>();
        List<ExportTable> tables = tables(withBooks);
        long skipped = start().afterSeq();
        for (long after = 0; after < lastSeq; ) {
            check.run();
            long last = Math.min(lastSeq, Math.max(after, skipped) + SEGMENT_EVENTS);
            Where range = Where.between("seq", after + 1, last);
            tables.forEach(table -> copy(table, range, writer));
            Segment segment = writer.finish(after + 1, last);
            if (!isSame(List.of(segment), range, tables, this::columns, DuckDb::columns)) {
                throw new ExportException(store.name() + ": the copy of its events up to " + last + " differs");
            }
            segments.add(segment);
            after = last;
        }
        return segments;
    }

    private List<ExportTable> tables(boolean withBooks) {
        return store.options().tables().stream()
                .filter(table -> withBooks || table.isOfEvents())
                .toList();
    }

    private void copy(ExportTable table, Where range, SegmentWriter writer) {
        TableRows rows = new TableRows(table);
        try (Statement statement = store.connection().createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT " + columns(table) + " FROM " + table.tableName() + " WHERE " + range.sql())) {
            while (row.next()) {
                DuckDb.read(row, rows);
                if (rows.count() == BATCH_ROWS) {
                    writer.add(rows, SegmentWriter.RowFilter.ALL);
                    rows.clear();
                }
            }
            writer.add(rows, SegmentWriter.RowFilter.ALL);
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** Columns that an older version lacks are NULL. */
    private String columns(ExportTable table) {
        try {
            List<Column> later = store.laterColumns(table);
            return table.columns().stream()
                    .map(column -> later.contains(column) ? "NULL" : column.storeName())
                    .collect(Collectors.joining(", "));
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** {@return whether segments have the same events at the same times, from after one event to its own last} */
    public boolean hasSameEvents(List<Segment> segments, long afterSeq) {
        for (long after = afterSeq; after < checkpoint.lastSeq(); after += 16 * SEGMENT_EVENTS) {
            Where range = Where.between("seq", after + 1, Math.min(checkpoint.lastSeq(), after + 16 * SEGMENT_EVENTS));
            if (!isSame(segments, range, tables(false), table -> EVENT, table -> EVENT)) {
                return false;
            }
        }
        return true;
    }

    private boolean isSame(
            List<Segment> segments,
            Where range,
            Iterable<ExportTable> tables,
            Function<ExportTable, String> ownColumns,
            Function<ExportTable, String> theirColumns) {
        SegmentScans scans = new SegmentScans(store::connection, segments);
        String digest = "SELECT count(*) || ' ' || coalesce(sum(hash(%s)), 0) FROM ";
        try {
            for (ExportTable table : tables) {
                List<String> own = store.texts(
                        digest.formatted(ownColumns.apply(table)) + table.tableName() + " WHERE " + range.sql());
                List<String> theirs = scans.mayHave(table, range)
                        ? store.texts(digest.formatted(theirColumns.apply(table)) + scans.from(table, range))
                        : List.of("0 0");
                if (!own.equals(theirs)) {
                    return false;
                }
            }
            return true;
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    private ExportException failure(SQLException cause) {
        return new ExportException(store.name() + ": " + cause.getMessage(), cause);
    }

    @Override
    public void close() {
        try (whole) {
            store.close();
        }
    }
}
