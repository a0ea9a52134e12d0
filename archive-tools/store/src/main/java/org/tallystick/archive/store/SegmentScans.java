package org.tallystick.archive.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.segment.Where;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;

/** Runs DuckDB on segments, and shows each statement only the files that can have its rows. */
public final class SegmentScans {
    private static final int TIMEOUT_S = 10;

    /** A search begins with about so many rows of its largest table. */
    private static final long FIRST_STEP_ROWS = 2_048;

    private static final int STEP_GROWTH = 16;

    private final Supplier<Connection> database;
    private final List<Segment> segments;

    /** The files that were shown to DuckDB since its last result. */
    private final Map<Segment, List<ExportTable>> shown = new HashMap<>();

    /** Turns the present row of a result into a value. */
    @FunctionalInterface
    public interface Reading<T> {
        T of(ResultSet row) throws SQLException;
    }

    /** The database is not needed while no file can match. */
    public SegmentScans(Supplier<Connection> database, List<Segment> segments) {
        this.database = database;
        this.segments = segments;
    }

    private List<Segment> candidates(ExportTable table, Where where) {
        return segments.stream()
                .filter(segment -> segment.mayMatch(table, where))
                .toList();
    }

    public boolean mayHave(ExportTable table, Where where) {
        return segments.stream().anyMatch(segment -> segment.mayMatch(table, where));
    }

    /** {@return what follows {@code FROM} in a query of the rows that meet a condition} */
    public String from(ExportTable table, Where where) {
        List<Segment> needed = candidates(table, where);
        needed.forEach(segment ->
                shown.computeIfAbsent(segment, key -> new ArrayList<>()).add(table));
        return (needed.isEmpty()
                        ? DuckDb.noRows(table)
                        : DuckDb.readParquet(needed.stream()
                                .map(segment -> segment.verifiedFile(table))
                                .toList()))
                + " WHERE " + where.sql();
    }

    /** {@return all rows that meet a condition, the oldest first} */
    public List<EventRow> rows(ExportTable table, Where where) {
        List<EventRow> rows = read(table, where, "");
        rows.sort(Comparator.comparingLong(EventRow::seq));
        return rows;
    }

    private List<EventRow> read(ExportTable table, Where where, String ending, Object... values) {
        if (!mayHave(table, where)) {
            return new ArrayList<>();
        }
        TableRows one = new TableRows(table);
        return select(
                "SELECT " + DuckDb.columns(table) + " FROM " + from(table, where) + ending,
                row -> {
                    DuckDb.read(row, one);
                    return new EventRow(one);
                },
                values);
    }

    /** The same as {@link #page} for conditions that few rows meet, and that rule out most files by themselves. */
    List<EventRow> few(Map<ExportTable, Where> tables, RowRange range) {
        Where within = range.seqs().and(range.times("engine_time_ns"));
        List<EventRow> found = new ArrayList<>();
        tables.forEach((table, where) -> found.addAll(read(table, where.and(within), range.orderedBy("seq"))));
        return found.stream().sorted(range.order()).limit(range.limit()).toList();
    }

    List<EventRow> page(ExportTable table, Where where, RowRange range, Object... values) {
        return page(Map.of(table, where), range, values);
    }

    /** Searches tables from the range's near end, in growing steps, so that a page costs the same however long the history is. */
    List<EventRow> page(Map<ExportTable, Where> tables, RowRange range, Object... values) {
        List<EventRow> found = new ArrayList<>();
        long after = range.afterSeq();
        long last = range.lastSeq();
        Where times = range.times("engine_time_ns");
        long rows = Math.max(FIRST_STEP_ROWS, range.limit());
        while (found.size() < range.limit()) {
            Where rest = Where.between("seq", after + 1, last).and(times);
            long edge = edge(tables, rest, range.isForward(), after, last, rows);
            if (edge < 0) {
                break;
            }
            Where step = Where.between("seq", (range.isForward() ? after : edge) + 1, range.isForward() ? edge : last);
            RowRange wanted = RowRange.upTo(last, range.isForward(), range.limit() - found.size());
            boolean isSmall = rows == FIRST_STEP_ROWS;
            int before = found.size();
            tables.forEach(
                    (table, where) -> found.addAll(first(table, where.and(step).and(times), wanted, isSmall, values)));
            after = range.isForward() ? edge : after;
            last = range.isForward() ? last : edge;
            rows = nextStep(rows, found.size() - before, range.limit() - found.size());
        }
        return found.stream().sorted(range.order()).limit(range.limit()).toList();
    }

    /** Twice the rows that the missing matches would need, if they were as frequent as in the last step. */
    private static long nextStep(long rows, int matches, int missing) {
        long most = rows * STEP_GROWTH;
        return matches == 0 ? most : Math.max(FIRST_STEP_ROWS, Math.min(most, 2 * rows * missing / matches));
    }

    /** The far end of a step with about so many rows, as the last event before it or in it; -1 if no file can match. */
    private long edge(Map<ExportTable, Where> tables, Where rest, boolean isForward, long after, long last, long rows) {
        long edge = -1;
        double left = rows;
        for (int i = 0; i < segments.size() && left > 0 && after < last; i++) {
            Segment segment = segments.get(isForward ? i : segments.size() - 1 - i);
            long most = 0;
            for (Map.Entry<ExportTable, Where> table : tables.entrySet()) {
                if (segment.mayMatch(table.getKey(), rest.and(table.getValue()))) {
                    most = Math.max(most, segment.rows(table.getKey()));
                }
            }
            if (most > 0) {
                long before = Math.max(after, segment.entry().firstSeq() - 1);
                long end = Math.min(last, segment.entry().lastSeq());
                double rowsAnEvent = (double) most / segment.events();
                long events = (long) Math.min(end - before, Math.ceil(left / rowsAnEvent));
                left -= events < end - before ? left : events * rowsAnEvent;
                edge = isForward ? before + events : end - events;
            }
        }
        return edge;
    }

    /** In a large step, it finds the rows by few columns first: sorting whole rows takes many times as long. */
    private List<EventRow> first(ExportTable table, Where where, RowRange range, boolean isSmall, Object... values) {
        if (isSmall || !mayHave(table, where)) {
            return read(table, where, range.orderedBy("seq"), values);
        }
        return rows(
                table,
                Where.in("seq", numbers("SELECT seq FROM " + from(table, where) + range.orderedBy("seq"), values)));
    }

    /** {@return the first column of a result} */
    public List<Long> numbers(String sql, Object... values) {
        return select(sql, row -> row.getLong(1), values);
    }

    public <T> List<T> select(String sql, Reading<T> reading, Object... values) {
        // DuckDB binds a prepared statement twice, which reads the first file's schema again.
        try (Statement statement = values.length == 0
                ? database.get().createStatement()
                : database.get().prepareStatement(sql)) {
            statement.setQueryTimeout(TIMEOUT_S);
            List<T> found = new ArrayList<>();
            try (ResultSet rows = execute(statement, sql, values)) {
                while (rows.next()) {
                    found.add(reading.of(rows));
                }
            }
            return found;
        } catch (SQLTimeoutException e) {
            throw new ExportException(e.getMessage(), e);
        } catch (SQLException e) {
            // DuckDB does not always say which file it could not read.
            shown.forEach((segment, tables) -> {
                segment.distrust();
                tables.forEach(segment::verifiedFile);
            });
            throw new ExportException(e.getMessage(), e);
        } finally {
            shown.clear();
        }
    }

    private static ResultSet execute(Statement statement, String sql, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            ((PreparedStatement) statement).setObject(i + 1, values[i]);
        }
        return values.length == 0 ? statement.executeQuery(sql) : ((PreparedStatement) statement).executeQuery();
    }
}
