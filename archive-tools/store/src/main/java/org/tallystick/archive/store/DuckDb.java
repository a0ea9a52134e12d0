package org.tallystick.archive.store;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.duckdb.DuckDBConnection;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;
import org.tallystick.base.NativeLibraries;

/** Starts the embedded DuckDB, and translates paths, rows and failures between it and Java. */
public final class DuckDb {
    /** The file format that DuckDB 1.x writes by default. Those tools cannot open a file in the default format of 2.0. */
    private static final String STORAGE_VERSION = "v0.10.2";

    private static final Path MAPS = Path.of("/proc/self/maps");
    private static final Pattern OF_ENVIRONMENT = Pattern.compile("(?i)(could not|cannot|failed to) "
            + "(write|open file|fsync|truncate|create directory|remove|rename|move|allocate|pin|offload)"
            + "|fsync failed|out ?of ?memory|in use by another process");

    private DuckDb() {}

    /** {@return a new database in memory, which spills into a directory} */
    public static DuckDBConnection start(int memoryMb, int threads, Path temporary) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("memory_limit", memoryMb + "MB");
        properties.setProperty("threads", Integer.toString(threads));
        properties.setProperty("temp_directory", temporary.toAbsolutePath().toString());
        properties.setProperty("storage_compatibility_version", STORAGE_VERSION);
        properties.setProperty("autoinstall_known_extensions", "false");
        DuckDBConnection connection;
        try {
            connection = (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:", properties);
        } catch (LinkageError e) {
            throw new ExportException(NativeLibraries.problem("DuckDB", e), new IOException(e));
        }
        removeLibraryFile();
        return connection;
    }

    /** Removes the driver's unpacked library of about 70 MB, which a killed process would leave behind. */
    private static void removeLibraryFile() {
        if (!Files.isReadable(MAPS)) {
            return;
        }
        try {
            for (String map : Files.readAllLines(MAPS, StandardCharsets.ISO_8859_1)) {
                if (map.contains("/") && map.contains("libduckdb_java") && !map.endsWith("(deleted)")) {
                    Files.deleteIfExists(Path.of(map.substring(map.indexOf('/'))));
                }
            }
        } catch (IOException ignored) {
            // The driver removes it when the process ends in order.
        }
    }

    /** Whether DuckDB lacked its library, disk space, memory or access. That says nothing about a file's content. */
    public static boolean isOfEnvironment(Exception failure) {
        return failure.getCause() instanceof IOException
                || OF_ENVIRONMENT.matcher(String.valueOf(failure.getMessage())).find();
    }

    /** DuckDB's write-ahead log, whose ending stands before the first question mark of the name. */
    public static Path logOf(Path database) {
        return database.resolveSibling(database.getFileName().toString().replaceFirst("\\?|\\z", ".wal$0"));
    }

    /** A path in SQL. It is absolute, because DuckDB gives a meaning to beginnings such as {@code ~} and {@code s3:}. */
    static String literal(Path path) {
        return literal(path.toAbsolutePath().toString());
    }

    static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** A path that DuckDB's readers of files do not take for a pattern. */
    static String escaped(String path) {
        return path.replaceAll("[*?\\[]", "[$0]");
    }

    /** {@return the table function that reads these files} */
    static String readParquet(List<Path> files) {
        return readParquet(files.stream()
                .map(file -> literal(escaped(file.toAbsolutePath().toString())))
                .collect(Collectors.joining(", ", "[", "]")));
    }

    static String readParquet(String list) {
        return "read_parquet(" + list + ", hive_partitioning = false)";
    }

    static String columns(ExportTable table) {
        return table.columns().stream().map(Column::storeName).collect(Collectors.joining(", "));
    }

    /** {@return a query with the columns of a table, and no rows} */
    static String noRows(ExportTable table) {
        return table.columns().stream()
                .map(column -> "CAST(NULL AS " + Dialect.DUCKDB.valueType(column) + ") AS " + column.storeName())
                .collect(Collectors.joining(", ", "(SELECT ", " WHERE false)"));
    }

    /** Adds the present row of a result that has all columns of the table. */
    public static void read(ResultSet row, TableRows into) throws SQLException {
        into.begin();
        int at = 0;
        for (Column column : into.table().columns()) {
            Object value = row.getObject(++at);
            if (value == null) {
                into.number(TableRows.ABSENT);
            } else if (column.kind().isText()) {
                into.text((String) value);
            } else if (value instanceof Boolean flag) {
                into.number(flag ? 1 : 0);
            } else if (value instanceof BigDecimal decimal) {
                into.number(TableRows.units(decimal));
            } else if (value instanceof Number number) {
                into.number(number.longValue());
            } else if (column.words().contains(value)) {
                into.number(column.words().indexOf(value));
            } else {
                throw new ExportException("the column " + column.name() + " has the unknown value " + value);
            }
        }
        into.end();
    }
}
