package org.tallystick.archive.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ColumnKind;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;

/**
 * A DuckDB file. DuckDB lets one process at a time open it. It needs no indexes: DuckDB keeps the least and the greatest
 * value of each block of a column, and rows are in the order of their events.
 */
final class DuckDbStore extends RowStore {
    /** Log size before DuckDB works it into the file. With the default, 16 MB, an export takes three times as long. */
    private static final String CHECKPOINT_THRESHOLD = "256MB";

    private static final Path MAPS = Path.of("/proc/self/maps");

    private final Path file;
    private final boolean isCache;
    private DuckDBConnection connection;
    private Scales scales;
    private boolean areViewsDue;
    private boolean hasNewInstruments;

    DuckDbStore(Path file, boolean isCache) {
        super("duckdb:" + file, Dialect.DUCKDB);
        this.file = file;
        this.isCache = isCache;
    }

    @Override
    void prepare(ExportOptions wanted) throws SQLException {
        if (!Files.exists(file)) {
            create(wanted);
        }
        connect(file, "automatic");
        // A migration goes straight into the file, for the reason of create().
        run("SET checkpoint_threshold = '0KB'");
    }

    /** Creates the file under another name: DuckDB cannot always recover definitions of tables from its own log. */
    private void create(ExportOptions wanted) throws SQLException {
        Path unfinished = file.toAbsolutePath().resolveSibling(file.getFileName() + ".unfinished");
        try {
            Files.createDirectories(unfinished.getParent());
            Files.deleteIfExists(unfinished);
            Files.deleteIfExists(unfinished.resolveSibling(unfinished.getFileName() + ".wal"));
            connect(unfinished, "automatic");
            begin();
            createTables(wanted);
            run("COMMIT");
            run("CHECKPOINT");
            connection.close();
            Files.move(unfinished, file);
        } catch (IOException e) {
            throw new ExportException("cannot make " + file + ": " + e, e);
        }
    }

    @Override
    void opened(ExportCheckpoint at) throws SQLException {
        run("SET checkpoint_threshold = '" + (isCache ? "16MB" : CHECKPOINT_THRESHOLD) + "'");
        areViewsDue = true;
        if (at.lastSeq() > 0) {
            makeViews();
        }
    }

    /** Fits the types of the views to the present rows; in a transaction without rows, for the reason of {@link #create}. */
    private void makeViews() throws SQLException {
        if (!areViewsDue || isCache) {
            return;
        }
        areViewsDue = false;
        Scales needed = Scales.read(connection);
        if (!needed.equals(scales)) {
            begin();
            createViews(needed::fill);
            run("COMMIT");
            run("CHECKPOINT");
            scales = needed;
        }
    }

    @Override
    void connectForReading() throws SQLException {
        if (!Files.exists(file)) {
            throw new ExportException(file + ": no such file; expected a DuckDB file that an export made");
        }
        connect(file, "read_only");
    }

    private void connect(Path to, String access) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("memory_limit", isCache ? "256MB" : "1GB");
        properties.setProperty("threads", isCache ? "1" : "2");
        properties.setProperty("access_mode", access);
        try {
            connection = (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:" + to, properties);
        } catch (SQLException e) {
            if (String.valueOf(e.getMessage()).contains("Could not set lock on file")) {
                throw new ExportException(
                        file + " is in use by another process: one at a time can open a DuckDB file", e);
            }
            throw e;
        }
        use(connection);
        removeLibraryFile();
        run("SET TimeZone = 'UTC'");
    }

    /** Removes the driver's unpacked library of 57 MB, which a killed process would leave behind. */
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
        } catch (IOException e) {
            // The driver removes it when the process ends in order.
            return;
        }
    }

    /** The driver's own switch of auto-commit does not reach an appender. */
    @Override
    void begin() throws SQLException {
        if (hasNewInstruments) {
            hasNewInstruments = false;
            makeViews();
        }
        run("BEGIN TRANSACTION");
    }

    @Override
    void commit() throws SQLException {
        run("COMMIT");
        areViewsDue = true;
    }

    @Override
    void append(TableRows rows) throws SQLException {
        hasNewInstruments |= rows.table() == ExportTable.INSTRUMENTS;
        List<Column> columns = rows.table().columns();
        try (DuckDBAppender appender =
                connection.createAppender("main", rows.table().tableName())) {
            for (int row = 0; row < rows.count(); row++) {
                appender.beginRow();
                for (int i = 0; i < columns.size(); i++) {
                    append(appender, columns.get(i), rows, row, i);
                }
                appender.endRow();
            }
        }
    }

    private static void append(DuckDBAppender appender, Column of, TableRows rows, int row, int column)
            throws SQLException {
        if (of.kind() == ColumnKind.TEXT) {
            appender.append(rows.text(row, column));
            return;
        }
        long value = rows.number(row, column);
        if (value == TableRows.ABSENT) {
            appender.appendNull();
            return;
        }
        switch (of.kind()) {
            case ID -> appender.append((int) value);
            case FLAG -> appender.append(value != 0);
            case WORD -> appender.append(of.words().get((int) value));
            default -> appender.append(value);
        }
    }

    @Override
    void complete() throws SQLException {
        makeViews();
        run("CHECKPOINT");
    }

    @Override
    public void close() {
        try {
            if (areViewsDue) {
                finish();
            }
        } finally {
            super.close();
        }
    }

    /** Decimals of the views' columns of 38 digits; the notional is less than 0 where its sum has no room. */
    private record Scales(int price, int qty, int notional, int volume) {
        private static final int DIGITS = 38;

        /** Floating point may find an amount a little below a power of ten that it reaches. */
        private static final double MARGIN = 1 + 1e-9;

        /** What all trades are worth, and the greatest volume of one instrument; an account may be on both sides of a trade. */
        private static final String GREATEST =
                "SELECT coalesce(max(price_decimals), 0), coalesce(max(qty_decimals), 0),"
                        + " coalesce(sum(notional), 0), coalesce(max(volume), 0) FROM ("
                        + " SELECT price_decimals, qty_decimals, 0 AS notional, 0 AS volume FROM instruments"
                        + " UNION ALL"
                        + " SELECT 0, 0, sum(abs(CAST(price_units AS DOUBLE)) * qty_units) / pow(10, price_decimals + qty_decimals),"
                        + " 2 * sum(CAST(qty_units AS DOUBLE)) / pow(10, qty_decimals)"
                        + " FROM trades JOIN instruments USING (instrument_id) GROUP BY instrument_id, price_decimals, qty_decimals"
                        + " UNION ALL"
                        + " SELECT 0, 0, 0, sum(CAST(qty_units AS DOUBLE)) / pow(10, qty_decimals)"
                        + " FROM orders JOIN instruments USING (instrument_id) GROUP BY instrument_id, qty_decimals) amounts";

        static Scales read(Connection connection) throws SQLException {
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery(GREATEST)) {
                row.next();
                int price = row.getInt(1);
                int qty = row.getInt(2);
                return new Scales(price, qty, fitting(price + qty, row.getDouble(3)), fitting(qty, row.getDouble(4)));
            }
        }

        private static int fitting(int wanted, double greatest) {
            int wholeDigits = greatest < 1 ? 0 : (int) Math.log10(greatest * MARGIN) + 1;
            return Math.min(wanted, DIGITS - wholeDigits);
        }

        /** Fills them into the definitions of the views. */
        String fill(String views) {
            return views.replace("${price_scale}", Integer.toString(price))
                    .replace("${qty_scale}", Integer.toString(qty))
                    .replace("${notional_scale}", Integer.toString(Math.max(0, notional)))
                    .replace("${volume_scale}", Integer.toString(volume))
                    .replace("${turnover}", notional < 0 ? "DOUBLE" : "DECIMAL(" + DIGITS + ", " + notional + ")");
        }
    }
}
