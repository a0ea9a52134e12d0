package org.tallystick.archive.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ColumnKind;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;

/** Definitions of the tables. */
final class StoreTables {
    static final String CHECKPOINT = "export_checkpoint";

    static final List<String> CHECKPOINT_COLUMNS = List.of(
            "cluster_id TEXT",
            "next_seq BIGINT",
            "event_position BIGINT",
            "running_hash TEXT",
            "log_position BIGINT",
            "engine_time_ns BIGINT",
            "schema_version INTEGER",
            "options TEXT");

    /** The only table in the own schema of a store of shards. */
    static final String SHARDS = "export_shards";

    private StoreTables() {}

    static void create(Connection connection, Dialect dialect, ExportOptions options) throws SQLException {
        String zero = ExportCheckpoint.hex(0);
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE " + CHECKPOINT + " (" + String.join(" NOT NULL, ", CHECKPOINT_COLUMNS)
                    + " NOT NULL)");
            statement.execute("INSERT INTO " + CHECKPOINT + " VALUES ('" + zero + "', 1, 0, '" + zero + "', 0, 0, "
                    + ExportTable.VERSION + ", '" + options.asText() + "')");
            for (ExportTable table : ExportTable.values()) {
                statement.execute(creation(dialect, table));
            }
        }
    }

    static String creation(Dialect dialect, ExportTable table) {
        // In one call: there are more than two hundred comments.
        List<String> definitions = new ArrayList<>();
        definitions.add(definition(dialect, table));
        definitions.add(comment("TABLE " + table.tableName(), table.meaning()));
        for (Column column : table.columns()) {
            definitions.add(comment("COLUMN " + table.tableName() + "." + column.storeName(), meaning(column)));
        }
        return String.join(";\n", definitions);
    }

    private static String definition(Dialect dialect, ExportTable table) {
        List<String> columns = new ArrayList<>();
        for (Column column : table.columns()) {
            columns.add(column.storeName() + " " + dialect.type(column));
            if (column.kind() == ColumnKind.TIME) {
                columns.add(dialect.timestamp(column));
            }
        }
        return "CREATE TABLE " + table.tableName() + " (" + String.join(", ", columns) + ")";
    }

    static String addition(Dialect dialect, ExportTable table, Column column) {
        return "ALTER TABLE " + table.tableName() + " ADD COLUMN " + column.storeName() + " " + dialect.type(column)
                + ";" + comment("COLUMN " + table.tableName() + "." + column.storeName(), meaning(column));
    }

    private static String comment(String on, String text) {
        return "COMMENT ON " + on + " IS '" + text.replace("'", "''") + "'";
    }

    static String meaning(Column column) {
        return switch (column.kind()) {
            case PRICE -> column.meaning() + "; in units of 10^-price_decimals of the instrument";
            case AMOUNT, WIDE_AMOUNT -> column.meaning() + "; in units of the asset";
            case QUANTITY, WIDE_QUANTITY -> column.meaning() + "; in units of 10^-qty_decimals of the instrument";
            default -> column.meaning();
        };
    }

    /** A table's indexes: its key, the columns that users search by, and block ranges of times and log positions. */
    static List<String> indexes(ExportTable table) {
        String name = table.tableName();
        List<String> definitions = new ArrayList<>();
        definitions.add("CREATE UNIQUE INDEX IF NOT EXISTS " + name + "_key ON " + name + " (" + table.key() + ")");
        definitions.add("CREATE INDEX IF NOT EXISTS " + name + "_places ON " + name
                + " USING brin (engine_time, engine_time_ns, log_position)");
        if (table.id() != null) {
            definitions.add("CREATE UNIQUE INDEX IF NOT EXISTS " + name + "_id ON " + name + " (" + table.id() + ")");
        }
        for (String columns : table.indexes()) {
            // Users search by timestamps.
            String timestamps = columns.replace("_time_ns", "_time");
            definitions.add("CREATE INDEX IF NOT EXISTS " + name + "_by_" + timestamps.replace(", ", "_") + " ON "
                    + name + " (" + timestamps + ")");
        }
        return definitions;
    }
}
