package org.tallystick.archive.store;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ColumnKind;
import org.tallystick.archive.table.TableRows;

/**
 * Adds the rows of a batch to a DuckDB table. The driver's appender costs the same for every cell, NULL or not, and most columns have
 * one value in a whole batch. So a large batch passes only the columns that vary through a temporary table.
 *
 * @param columns those that the stored table has
 */
record DuckDbRows(DuckDBConnection connection, TableRows rows, List<Column> columns) {
    /** Below this number of rows, the temporary table costs more than it saves. */
    static final int LEAST_STAGED_ROWS = 4096;

    private static final String STAGE = "staged_rows";

    void appendTo(String catalog, String schema) throws SQLException {
        String table = rows.table().tableName();
        if (rows.count() < LEAST_STAGED_ROWS) {
            try (DuckDBAppender appender = connection.createAppender(catalog, schema, table)) {
                append(appender, IntStream.range(0, columns.size()).toArray(), false);
            }
        } else {
            stage(catalog + "." + schema + "." + table);
        }
    }

    private void stage(String table) throws SQLException {
        int[] varying = IntStream.range(0, columns.size()).filter(rows::varies).toArray();
        run(IntStream.of(varying)
                .mapToObj(i -> "c" + i + " " + stagedType(columns.get(i)))
                .collect(Collectors.joining(", ", "CREATE TEMP TABLE " + STAGE + " (", ")")));
        try (DuckDBAppender appender = connection.createAppender("temp", "main", STAGE)) {
            append(appender, varying, true);
        }
        StringJoiner values = new StringJoiner(", ");
        List<String> constants = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            if (rows.varies(i)) {
                values.add(columns.get(i).kind() == ColumnKind.WORD ? wordOf(i) : "c" + i);
            } else {
                values.add("?");
                constants.add(constantOf(i));
            }
        }
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO " + table + " SELECT " + values + " FROM temp." + STAGE)) {
            for (int i = 0; i < constants.size(); i++) {
                insert.setString(i + 1, constants.get(i));
            }
            insert.execute();
        }
        run("DROP TABLE temp." + STAGE);
    }

    /** As the appender stores it: an unsigned id keeps its 32 bits. */
    private String constantOf(int column) {
        long number = rows.number(0, column);
        return columns.get(column).kind() == ColumnKind.ID && number != TableRows.ABSENT
                ? Integer.toString((int) number)
                : rows.shown(0, column);
    }

    private static String stagedType(Column column) {
        return column.kind() == ColumnKind.WORD
                ? "INTEGER"
                : Dialect.DUCKDB.type(column).replace(" NOT NULL", "");
    }

    /** The word for the number in a staged column. The words come from the schema, and have no quotes. */
    private String wordOf(int column) {
        return IntStream.range(0, rows.count())
                .map(row -> rows.number(row, column) == TableRows.ABSENT ? -1 : (int) rows.number(row, column))
                .filter(word -> word >= 0)
                .distinct()
                .mapToObj(word ->
                        "WHEN " + word + " THEN '" + columns.get(column).words().get(word) + "'")
                .collect(Collectors.joining(" ", "CASE c" + column + " ", " END"));
    }

    private void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void append(DuckDBAppender appender, int[] chosen, boolean hasWordNumbers) throws SQLException {
        ColumnKind[] kinds = columns.stream()
                .map(column -> hasWordNumbers && column.kind() == ColumnKind.WORD ? ColumnKind.ID : column.kind())
                .toArray(ColumnKind[]::new);
        for (int row = 0; row < rows.count(); row++) {
            appender.beginRow();
            for (int column : chosen) {
                append(appender, kinds[column], row, column);
            }
            appender.endRow();
        }
    }

    private void append(DuckDBAppender appender, ColumnKind kind, int row, int column) throws SQLException {
        if (kind.isText()) {
            appender.append(rows.text(row, column));
            return;
        }
        long value = rows.number(row, column);
        if (value == TableRows.ABSENT) {
            appender.appendNull();
            return;
        }
        switch (kind) {
            case ID -> appender.append((int) value);
            case FLAG -> appender.append(value != 0);
            case DECIMAL -> appender.append(TableRows.decimal(value));
            case WORD -> appender.append(columns.get(column).words().get((int) value));
            default -> appender.append(value);
        }
    }
}
