package org.tallystick.archive.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.segment.SegmentWriter;
import org.tallystick.archive.segment.SegmentWriter.RowFilter;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ColumnKind;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.archive.table.TableRows;
import org.tallystick.testing.Seeded;

/** A batch passes its columns as literals or through a table function, and must store exactly its values. */
@Tag("slow")
final class StoredValuesTest {
    private static final List<String> TEXTS = List.of("", "NULL", "it's \"?\"); --", "a\0b", "\uFFFD", "007", " x ");
    private static final long[] NUMBERS = {0, -1, 1, Long.MAX_VALUE, Long.MIN_VALUE + 1, 0xFFFF_FFFFL};

    private final Random random = new Random(Seeded.seed(1));

    @ParameterizedTest
    @ValueSource(ints = {1, 2049})
    void shouldKeepConstantAndVaryingColumnsOfEveryTableInAStoreAndInAMergedSegment(int count, @TempDir Path folder)
            throws SQLException, IOException {
        try (RowStore store = RowStore.at("duckdb:" + folder.resolve("store.duckdb"));
                SegmentWriter writer = new SegmentWriter(folder)) {
            store.open(ExportOptions.ALL);
            RowBatch batch = new RowBatch(ExportOptions.ALL.tables());
            for (ExportTable table : ExportOptions.ALL.tables()) {
                fill(batch.rows(table), count);
            }
            store.write(batch);
            for (ExportTable table : ExportOptions.ALL.tables()) {
                assertStored(store, batch.rows(table), table.tableName());
                writer.add(batch.rows(table), RowFilter.ALL);
            }

            Segment merged = writer.merge(List.of(writer.finish(0, count)), RowFilter.ALL, 0, count);
            for (ExportTable table : ExportOptions.ALL.tables()) {
                assertStored(store, batch.rows(table), DuckDb.readParquet(List.of(merged.verifiedFile(table))));
            }
        }
    }

    private void fill(TableRows rows, int count) {
        List<Column> columns = rows.table().columns();
        int[] constants = random.ints(columns.size(), -1000, 1000).toArray();
        for (int row = 0; row < count; row++) {
            rows.begin().number(row);
            for (int i = 1; i < columns.size(); i++) {
                put(rows, columns.get(i), constants[i] < 0 ? random.nextInt(1000) : constants[i]);
            }
            rows.end();
        }
    }

    private static void put(TableRows rows, Column column, int choice) {
        boolean isNull = column.isOptional() && choice > 700;
        if (column.kind().isText()) {
            rows.text(isNull ? null : TEXTS.get(choice % TEXTS.size()));
        } else if (isNull) {
            rows.number(TableRows.ABSENT);
        } else if (column.kind() == ColumnKind.WORD) {
            int word = choice % column.words().size();
            rows.number(column.words().get(word) == null ? column.words().size() - 1 : word);
        } else {
            rows.number(column.kind() == ColumnKind.TIME ? choice : NUMBERS[choice % NUMBERS.length]);
        }
    }

    private static void assertStored(RowStore store, TableRows rows, String source) throws SQLException {
        List<Column> columns = rows.table().columns();
        String query = columns.stream()
                .map(column -> "CAST(" + column.storeName() + " AS TEXT)")
                .collect(Collectors.joining(", ", "SELECT ", " FROM " + source + " ORDER BY seq"));
        try (Statement statement = store.connection().createStatement();
                ResultSet stored = statement.executeQuery(query + " LIMIT 200")) {
            int row = 0;
            while (stored.next()) {
                for (int i = 0; i < columns.size(); i++) {
                    assertEquals(expected(rows, row, i), stored.getString(i + 1), columns.get(i)::name);
                }
                row++;
            }
        }
        assertEquals(rows.count(), store.number("SELECT count(*) FROM " + source));
    }

    private static String expected(TableRows rows, int row, int column) {
        boolean isId = rows.table().columns().get(column).kind() == ColumnKind.ID;
        return isId && rows.number(row, column) != TableRows.ABSENT
                ? Integer.toString((int) rows.number(row, column))
                : rows.shown(row, column);
    }
}
