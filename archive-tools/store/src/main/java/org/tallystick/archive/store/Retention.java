package org.tallystick.archive.store;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ColumnKind;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;

/**
 * Deletes the old rows of an open {@linkplain RowStore#cache cache}, and knows where its history begins. An order keeps all its
 * rows until its end is old, too.
 */
public final class Retention {
    private static final String TABLE = "export_start";
    private static final String BOOKS_TABLE = "export_books_start";

    /** Queries wait while rows are deleted. */
    private static final int EVENTS_A_STEP = 200_000;

    private static final Set<ExportTable> OF_ORDERS =
            Set.of(ExportTable.ORDERS, ExportTable.ORDER_EVENTS, ExportTable.TRADES, ExportTable.TRADE_BUSTS);

    /** Their rows stay until the instrument's delisting is old. */
    private static final Set<ExportTable> OF_LISTINGS =
            Set.of(ExportTable.INSTRUMENTS, ExportTable.CLEARING_TERMS, ExportTable.AMENDMENTS);

    /** In this order, since each looks at what the ones before have left. */
    private static final List<String> DELETIONS = List.of(
            """
            DELETE FROM orders WHERE seq <= %1$d AND order_id IN (
              SELECT order_id FROM order_events WHERE seq <= %1$d AND leaves_qty_units = 0
              UNION ALL SELECT buy_order_id FROM trades WHERE seq <= %1$d AND buy_leaves_qty_units = 0
              UNION ALL SELECT sell_order_id FROM trades WHERE seq <= %1$d AND sell_leaves_qty_units = 0)""",
            "DELETE FROM order_events WHERE seq <= %1$d AND order_id NOT IN (SELECT order_id FROM orders WHERE seq <= %1$d)",
            """
            DELETE FROM trades WHERE seq <= %1$d AND buy_order_id NOT IN (SELECT order_id FROM orders WHERE seq <= %1$d)
              AND sell_order_id NOT IN (SELECT order_id FROM orders WHERE seq <= %1$d)""",
            "DELETE FROM trade_busts WHERE seq <= %1$d AND trade_id NOT IN (SELECT trade_id FROM trades WHERE seq <= %1$d)");

    private final DuckDbStore store;
    private HistoryStart start;
    private HistoryStart booksStart;

    public Retention(RowStore cache) {
        store = (DuckDbStore) cache;
        try {
            start = select("SELECT after_seq, after_ns FROM " + TABLE);
            booksStart = select("SELECT after_seq, after_ns FROM " + BOOKS_TABLE);
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    static void create(RowStore cache) throws SQLException {
        for (String table : List.of(TABLE, BOOKS_TABLE)) {
            cache.run(
                    "CREATE TABLE IF NOT EXISTS " + table + " AS SELECT 0::BIGINT AS after_seq, 0::BIGINT AS after_ns");
        }
    }

    public HistoryStart start() {
        return start;
    }

    /** Where the order book samples begin. */
    public HistoryStart booksStart() {
        return start.orLater(booksStart);
    }

    /** Notes that the order book samples begin later than the other rows. */
    public void beginBooksAt(HistoryStart next) {
        try {
            store.begin();
            update(BOOKS_TABLE, next);
            store.commit();
            booksStart = next;
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    private void update(String table, HistoryStart to) throws SQLException {
        store.run("UPDATE " + table + " SET after_seq = " + to.afterSeq() + ", after_ns = " + to.afterNs());
    }

    /** Deletes rows from before an engine time. Returns whether more may be left for another call. */
    public boolean deleteBefore(long timeNs) {
        long limit = start.afterSeq() + EVENTS_A_STEP;
        String time = ResetTimes.of(store, Long.MAX_VALUE).sql();
        String old = ExportTable.OF_EVENTS.stream()
                .map(table -> "SELECT seq, " + time + " AS time_ns FROM " + table.tableName() + " WHERE seq > "
                        + start.afterSeq() + " AND seq <= " + limit + " AND " + time + " < " + timeNs)
                .collect(Collectors.joining(" UNION ALL "));
        HistoryStart next;
        try {
            next = select("SELECT max(seq), max(time_ns) FROM (" + old + ")");
        } catch (SQLException e) {
            throw failure(e);
        }
        if (!next.isWhole()) {
            beginAt(next);
        }
        return next.afterSeq() == limit;
    }

    /** Notes where the history begins, and deletes the rows before that. */
    public void beginAt(HistoryStart next) {
        List<String> deletions = new ArrayList<>(DELETIONS);
        OF_LISTINGS.forEach(table -> deletions.add("DELETE FROM " + table.tableName()
                + " WHERE instrument_id IN (SELECT instrument_id FROM delistings WHERE seq <= %d)"));
        store.filledTables().stream()
                .filter(table ->
                        !OF_ORDERS.contains(table) && !OF_LISTINGS.contains(table) && table != ExportTable.CONTROLS)
                .forEach(table -> deletions.add("DELETE FROM " + table.tableName() + " WHERE seq <= %d"));
        try (Statement statement = store.connection().createStatement()) {
            store.begin();
            long deleted = 0;
            for (String deletion : deletions) {
                deleted += statement.executeUpdate(String.format(Locale.ROOT, deletion, next.afterSeq()));
            }
            store.count(-deleted);
            update(TABLE, next);
            store.commit();
            start = next;
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** Adds the rows of instruments that were listed before the history begins, unless it has them. */
    public void keepListings(List<EventRow> listings) {
        List<EventRow> old =
                listings.stream().filter(row -> row.seq() <= start.afterSeq()).toList();
        if (old.isEmpty()) {
            return;
        }
        try (Statement statement = store.connection().createStatement()) {
            Set<Long> stored = new HashSet<>();
            try (ResultSet rows = statement.executeQuery(OF_LISTINGS.stream()
                    .map(table -> "SELECT seq FROM " + table.tableName())
                    .collect(Collectors.joining(" UNION ALL ")))) {
                while (rows.next()) {
                    stored.add(rows.getLong(1));
                }
            }
            List<EventRow> missing =
                    old.stream().filter(row -> !stored.contains(row.seq())).toList();
            store.begin();
            for (EventRow row : missing) {
                insert(row);
            }
            store.count(missing.size());
            store.commit();
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    private void insert(EventRow row) throws SQLException {
        List<Column> columns = row.table().columns();
        String names = columns.stream().map(Column::storeName).collect(Collectors.joining(", "));
        try (PreparedStatement insert = store.connection()
                .prepareStatement("INSERT INTO " + row.table().tableName() + " (" + names + ") VALUES (?"
                        + ", ?".repeat(columns.size() - 1) + ")")) {
            for (int i = 0; i < columns.size(); i++) {
                Column column = columns.get(i);
                long number = row.number(column.name());
                boolean isText =
                        column.kind().isText() || column.kind() == ColumnKind.WORD || number == TableRows.ABSENT;
                insert.setObject(i + 1, isText ? row.text(column.name()) : number);
            }
            insert.executeUpdate();
        }
    }

    private HistoryStart select(String sql) throws SQLException {
        try (Statement statement = store.connection().createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.next() && row.getLong(1) > 0
                    ? new HistoryStart(row.getLong(1), row.getLong(2))
                    : HistoryStart.WHOLE;
        }
    }

    private ExportException failure(SQLException cause) {
        return new ExportException(store.name() + ": " + cause.getMessage(), cause);
    }
}
