package org.tallystick.archive.store;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ColumnKind;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.OwnerOnly;
import org.tallystick.codecs.schema.CsvText;

/** Writes the rows of an open DuckDB store to files, each under another name until it is complete. Returns their numbers. */
public record RowFiles(RowStore store, FileFormat format) {
    public long write(ExportTable table, Path file) {
        List<String> wide = table.columns().stream()
                .filter(column -> column.kind().isWide())
                .map(Column::name)
                .toList();
        return copy(select(table), table.key(), wide, file);
    }

    /** Writes a view or a function of DuckDB, ordered by columns that commas separate. */
    public long write(String view, String order, Path file) {
        return copy("SELECT * FROM " + view, order, List.of(), file);
    }

    /** The wide columns are numbers, though DuckDB has them as text. */
    private long copy(String select, String order, List<String> wide, Path file) {
        try (AtomicFile next = AtomicFile.of(file, ".unfinished");
                Statement statement = store.connection().createStatement()) {
            // By the stored values, not by their text in the file.
            String sorted = "(" + select + ") stored ORDER BY stored." + order.replace(", ", ", stored.");
            long rows = statement.executeUpdate("COPY (SELECT " + columns(select, wide) + " FROM " + sorted + ") TO "
                    + DuckDb.literal(OwnerOnly.claimFile(next.draft())) + " (USE_TMP_FILE false, " + format.options
                    + ")");
            OwnerOnly.keepGroupAccess(file, next.draft());
            next.commit();
            return rows;
        } catch (SQLException | IOException e) {
            throw new ExportException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /** The columns of a query as the format has them. */
    private String columns(String select, List<String> wide) throws SQLException {
        List<String> columns = new ArrayList<>();
        try (Statement statement = store.connection().createStatement();
                ResultSet row = statement.executeQuery("DESCRIBE " + select)) {
            while (row.next()) {
                String name = '"' + row.getString("column_name") + '"';
                String stored = "stored." + name;
                boolean isWide = wide.contains(row.getString("column_name"));
                columns.add((isWide ? stored : value(stored, row.getString("column_type"))) + " AS " + name);
            }
        }
        return String.join(", ", columns);
    }

    /** JSON has no decimals and no timestamps, so they become texts. */
    private String value(String column, String type) {
        if (format == FileFormat.JSONL && type.startsWith("DECIMAL")) {
            return "CAST(" + column + " AS TEXT)";
        }
        if (format == FileFormat.JSONL && type.equals("TIMESTAMP WITH TIME ZONE")) {
            return "strftime(" + column + ", '" + FileFormat.TIMESTAMP + "')";
        }
        return format == FileFormat.CSV && type.equals("VARCHAR") ? marked(column) : column;
    }

    /** The rule of {@link CsvText} in SQL. None of the exchange's own words begins like a formula. */
    private static String marked(String column) {
        String starts =
                CsvText.FORMULA_STARTS.chars().mapToObj(Integer::toString).collect(Collectors.joining(", "));
        return "CASE WHEN ascii(ltrim(%1$s, chr(%3$d))) IN (%2$s) THEN chr(%3$d) || %1$s ELSE %1$s END"
                .formatted(column, starts, (int) CsvText.MARK);
    }

    private static String select(ExportTable table) {
        List<String> columns = new ArrayList<>();
        Set<ColumnKind> kinds = EnumSet.noneOf(ColumnKind.class);
        for (Column column : table.columns()) {
            if (column.kind() == ColumnKind.TIME) {
                columns.add("t." + column.timestampName());
            }
            kinds.add(column.kind());
            columns.add(withDecimals("t." + column.storeName(), column.kind()) + " AS " + column.name());
        }
        String from = " FROM " + table.tableName() + " t";
        if (kinds.contains(ColumnKind.PRICE) || kinds.contains(ColumnKind.QUANTITY)) {
            from += " LEFT JOIN instrument_factors i ON i.instrument_id = t.instrument_id";
        }
        if (kinds.contains(ColumnKind.AMOUNT) || kinds.stream().anyMatch(ColumnKind::isWide)) {
            from += table.columns().stream().anyMatch(column -> "asset_id".equals(column.name()))
                    ? " LEFT JOIN asset_units a ON a.asset_id = t.asset_id"
                    : " LEFT JOIN contract_units a ON a.instrument_id = t.instrument_id";
        }
        return "SELECT " + String.join(", ", columns) + from;
    }

    private static String withDecimals(String units, ColumnKind kind) {
        String decimal = "CAST(" + units + " AS DECIMAL(38, 0))";
        return switch (kind) {
            case PRICE -> decimal + " * i.price_factor";
            case QUANTITY -> decimal + " * i.qty_factor";
            case AMOUNT -> decimal + " * a.amount_unit";
            case WIDE_AMOUNT -> "with_point(" + units + ", a.decimals)";
            case WIDE_QUANTITY -> "with_point(" + units + ", a.qty_decimals)";
            default -> units;
        };
    }
}
