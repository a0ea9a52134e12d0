package org.tallystick.archive.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.duckdb.DuckDBColumnType;
import org.duckdb.DuckDBDataChunkWriter;
import org.duckdb.DuckDBFunctions;
import org.duckdb.DuckDBTableFunction;
import org.duckdb.DuckDBTableFunctionBindInfo;
import org.duckdb.DuckDBTableFunctionBuilder;
import org.duckdb.DuckDBTableFunctionCallInfo;
import org.duckdb.DuckDBTableFunctionInitInfo;
import org.duckdb.DuckDBWritableVector;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ColumnKind;
import org.tallystick.archive.table.TableRows;

/**
 * A table function through which DuckDB reads the rows of a batch. The driver's appender costs the same for every cell,
 * and plans a statement for every 2,048 rows. Here one statement inserts a table's rows, and a column that has one value
 * in all of them is a literal. Texts never are, so no participant's text becomes SQL. One insert runs at a time.
 */
final class DuckDbRows implements DuckDBTableFunction<Void, Void, Void> {
    private static final String FUNCTION = "tallystick_batch";

    private record Insert(String sql, PreparedStatement statement) {}

    private final Map<String, Insert> lastInserts = new HashMap<>();
    private TableRows rows;
    /** The indexes of the columns that the function returns. */
    private int[] supplied;

    private int nextRow;

    private DuckDbRows() {}

    /** Makes the function known to all connections of a database. */
    static DuckDbRows register(Connection connection) throws SQLException {
        DuckDbRows function = new DuckDbRows();
        try (DuckDBTableFunctionBuilder builder = DuckDBFunctions.tableFunction()) {
            builder.withName(FUNCTION).withFunction(function).register(connection);
        }
        return function;
    }

    void insert(Connection connection, String table, TableRows batch) throws SQLException {
        rows = batch;
        int width = batch.table().columns().size();
        try {
            supplied = IntStream.range(0, width).filter(this::isSupplied).toArray();
            String values = IntStream.range(0, width).mapToObj(this::valueOf).collect(Collectors.joining(", "));
            prepare(connection, table, "INSERT INTO " + table + " SELECT " + values + " FROM " + FUNCTION + "()")
                    .execute();
        } finally {
            rows = null;
        }
    }

    /** Large batches mostly repeat a table's statement. Its connection closes the last one. */
    private PreparedStatement prepare(Connection connection, String table, String sql) throws SQLException {
        Insert last = lastInserts.get(table);
        if (last == null || !last.sql.equals(sql) || last.statement.isClosed()) {
            if (last != null) {
                last.statement.close();
            }
            last = new Insert(sql, connection.prepareStatement(sql));
            lastInserts.put(table, last);
        }
        return last.statement;
    }

    private Column column(int index) {
        return rows.table().columns().get(index);
    }

    /** A function needs at least one column. */
    private boolean isSupplied(int index) {
        return index == 0 || rows.text(0, index) != null || rows.varies(index);
    }

    private String valueOf(int index) {
        ColumnKind kind = column(index).kind();
        if (IntStream.of(supplied).anyMatch(each -> each == index)) {
            return kind == ColumnKind.WORD ? wordOf(index) : "c" + index;
        }
        long number = rows.number(0, index);
        if (number == TableRows.ABSENT) {
            return "NULL";
        }
        // An unsigned id keeps its 32 bits.
        return "'" + (kind == ColumnKind.ID ? Integer.toString((int) number) : rows.shown(0, index)) + "'";
    }

    /** The word for the number in a supplied column. The words come from the schema, and have no quotes. */
    private String wordOf(int index) {
        List<String> words = column(index).words();
        boolean[] isListed = new boolean[words.size()];
        for (int row = 0; row < rows.count(); row++) {
            long word = rows.number(row, index);
            if (word != TableRows.ABSENT) {
                isListed[(int) word] = true;
            }
        }
        return IntStream.range(0, words.size())
                .filter(word -> isListed[word])
                .mapToObj(word -> "WHEN " + word + " THEN '" + words.get(word) + "'")
                .collect(Collectors.joining(" ", "CASE c" + index + " ", " END"));
    }

    private static DuckDBColumnType typeOf(ColumnKind kind) {
        return switch (kind) {
            case ID, WORD, FLAG -> DuckDBColumnType.INTEGER;
            default -> kind.isText() || kind == ColumnKind.DECIMAL ? DuckDBColumnType.VARCHAR : DuckDBColumnType.BIGINT;
        };
    }

    @Override
    public Void bind(DuckDBTableFunctionBindInfo info) {
        for (int index : supplied) {
            info.addResultColumn("c" + index, typeOf(column(index).kind()));
        }
        return null;
    }

    @Override
    public Void init(DuckDBTableFunctionInitInfo info) {
        info.setMaxThreads(1);
        nextRow = 0;
        return null;
    }

    @Override
    public long apply(DuckDBTableFunctionCallInfo info, DuckDBDataChunkWriter chunk) {
        int count = (int) Math.min(chunk.capacity(), rows.count() - nextRow);
        for (int i = 0; i < supplied.length && count > 0; i++) {
            fill(chunk.vector(i), supplied[i], count);
        }
        nextRow += count;
        return count;
    }

    private void fill(DuckDBWritableVector vector, int index, int count) {
        DuckDBColumnType type = typeOf(column(index).kind());
        if (type == DuckDBColumnType.VARCHAR) {
            String[] texts = new String[count];
            for (int i = 0; i < count; i++) {
                texts[i] = rows.shown(nextRow + i, index);
            }
            vector.setStrings(0, texts);
            return;
        }
        for (int i = 0; i < count; i++) {
            long value = rows.number(nextRow + i, index);
            if (value == TableRows.ABSENT) {
                vector.setNull(i);
            } else if (type == DuckDBColumnType.INTEGER) {
                vector.setInt(i, (int) value);
            } else {
                vector.setLong(i, value);
            }
        }
    }
}
