package org.tallystick.archive.reconcile;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ColumnKind;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.archive.table.RowSink;
import org.tallystick.archive.table.TableRows;

/** Holds the rows of a store against those that the stream gives, one by one, instead of writing them. */
final class RowComparison implements RowSink {
    private static final int FETCH_ROWS = 4096;

    private final RowStore store;
    private final Differences differences;
    private long beginSeq = 1;

    RowComparison(RowStore store, Differences differences) {
        this.store = store;
        this.differences = differences;
    }

    @Override
    public void write(RowBatch batch) {
        try {
            for (ExportTable table : store.options().tables()) {
                compare(batch.rows(table), batch.nextSeq());
            }
            beginSeq = batch.nextSeq();
        } catch (SQLException e) {
            throw new ExportException(store.name() + ": " + e.getMessage(), e);
        }
    }

    private void compare(TableRows expected, long endSeq) throws SQLException {
        ExportTable table = expected.table();
        // A sample of books belongs to the transaction before the one with which it is made.
        int shift = table.isOfEvents() ? 0 : 1;
        // DuckDB plans a query twice if it has parameters.
        String query = select(table) + " WHERE seq >= " + (beginSeq - shift) + " AND seq < " + (endSeq - shift)
                + " ORDER BY " + table.key();
        try (Statement statement = store.connection().createStatement()) {
            statement.setFetchSize(FETCH_ROWS);
            try (ResultSet found = statement.executeQuery(query)) {
                compare(expected, found);
            }
        }
    }

    private String select(ExportTable table) throws SQLException {
        List<String> columns = new ArrayList<>();
        List<Column> later = store.laterColumns(table);
        for (Column column : table.columns()) {
            String value = column.kind().isWide() ? "CAST(" + column.storeName() + " AS TEXT)" : column.storeName();
            columns.add(later.contains(column) ? "NULL" : value);
        }
        for (Column column : table.columns()) {
            if (column.kind() == ColumnKind.TIME) {
                columns.add(store.dialect().micros(column.timestampName()));
            }
        }
        return "SELECT " + String.join(", ", columns) + " FROM " + table.tableName();
    }

    /** Both are in the order of the table's key. */
    private void compare(TableRows expected, ResultSet found) throws SQLException {
        ExportTable table = expected.table();
        int row = 0;
        boolean hasFound = found.next();
        while (hasFound || row < expected.count()) {
            int order = !hasFound ? 1 : row == expected.count() ? -1 : order(expected, row, found);
            if (order < 0) {
                differences.add(
                        table.tableName() + " rows too many",
                        where(table, found.getLong(1)),
                        "the store has a row that the stream does not give, or has it twice");
                hasFound = found.next();
            } else if (order > 0) {
                differences.add(
                        table.tableName() + " rows missing",
                        where(table, expected.number(row, 0)),
                        "the row is missing in the store");
                row++;
            } else {
                compareColumns(expected, row, found);
                row++;
                hasFound = found.next();
            }
        }
    }

    private static String where(ExportTable table, long seq) {
        return table.tableName() + " event " + seq;
    }

    /** Below 0 where the row that was found comes before the one expected. */
    private static int order(TableRows expected, int row, ResultSet found) throws SQLException {
        int bySeq = Long.compare(found.getLong(1), expected.number(row, 0));
        if (bySeq != 0 || expected.table().isOfEvents()) {
            return bySeq;
        }
        List<Column> columns = expected.table().columns();
        for (String name : expected.table().key().split(", ")) {
            int column = 0;
            while (!columns.get(column).name().equals(name)) {
                column++;
            }
            // Words are in the order of their letters, in the store and by their numbers.
            int order = columns.get(column).kind() == ColumnKind.WORD
                    ? found.getString(column + 1).compareTo(expected.shown(row, column))
                    : Long.compare(found.getLong(column + 1), expected.number(row, column));
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    private void compareColumns(TableRows expected, int row, ResultSet found) throws SQLException {
        List<Column> columns = expected.table().columns();
        int timestamp = columns.size();
        for (int i = 0; i < columns.size(); i++) {
            Column column = columns.get(i);
            boolean isSame = column.kind().isText() || column.kind() == ColumnKind.WORD
                    ? Objects.equals(found.getString(i + 1), expected.shown(row, i))
                    : number(column, found, i + 1) == expected.number(row, i);
            if (!isSame) {
                altered(expected, row, column.storeName(), found.getString(i + 1), expected.shown(row, i));
            }
            if (column.kind() == ColumnKind.TIME) {
                long micros = Math.floorDiv(expected.number(row, i), 1_000L);
                if (found.getLong(++timestamp) != micros) {
                    altered(
                            expected,
                            row,
                            column.timestampName() + " in microseconds",
                            found.getString(timestamp),
                            Long.toString(micros));
                }
            }
        }
    }

    private void altered(TableRows expected, int row, String column, String found, String wanted) {
        differences.add(
                expected.table().tableName() + " rows altered",
                where(expected.table(), expected.number(row, 0)),
                column + " is " + found + " in the store, " + wanted + " in the stream");
    }

    private static long number(Column column, ResultSet found, int at) throws SQLException {
        if (column.kind() == ColumnKind.DECIMAL) {
            return TableRows.units(found.getBigDecimal(at));
        }
        long value = column.kind() == ColumnKind.FLAG ? (found.getBoolean(at) ? 1 : 0) : found.getLong(at);
        return found.wasNull() ? TableRows.ABSENT : value;
    }
}
