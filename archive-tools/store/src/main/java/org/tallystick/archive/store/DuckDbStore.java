package org.tallystick.archive.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.agrona.IoUtil;
import org.duckdb.DuckDBConnection;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;
import org.tallystick.base.NativeLibraries;
import org.tallystick.base.OwnerOnly;

/**
 * A DuckDB file. DuckDB lets one process at a time open it. It needs no indexes: DuckDB keeps the least and the greatest
 * value of each block of a column, and rows are in the order of their events.
 */
final class DuckDbStore extends RowStore {
    /** Each checkpoint compresses the newest rows again, and visits all row groups. So the log may grow to a quarter of the memory. */
    private static final int LEAST_LOG_MB = 16;

    /** The file format that DuckDB 1.x writes by default. Those tools cannot open a file in the default format of 2.0. */
    private static final String STORAGE_VERSION = "v0.10.2";

    private static final int EXPORT_MB = 1000;

    private static final Path MAPS = Path.of("/proc/self/maps");

    /** The name of the file within the connection. */
    private static final String CATALOG = "store";

    private static final String MAIN = "main";

    /** A table of one row: how many rows the other tables had at which checkpoint. */
    private static final String ROW_COUNT = "export_row_count";

    private final Path file;
    private final boolean isCache;
    private final int memoryMb;
    private final String schema;

    /** The store that has the file open: this one, or that of all shards. */
    private final DuckDbStore whole;

    /** DuckDB refuses a checkpoint while another connection writes. */
    private final Lock turn = new ReentrantLock(true);

    /** Those of the views; empty until all have their tables. */
    private List<Integer> united = List.of();

    private DuckDBConnection connection;
    private DuckDbRows batchRows;
    private Object fileKey;
    private long rowCount;
    private ViewScales scales;
    private boolean areViewsDue;
    private boolean hasNewInstruments;

    DuckDbStore(Path file) {
        this(file, false, EXPORT_MB);
    }

    DuckDbStore(Path file, boolean isCache, int memoryMb) {
        super("duckdb:" + file, Dialect.DUCKDB);
        this.file = file;
        this.isCache = isCache;
        this.memoryMb = memoryMb;
        schema = MAIN;
        whole = this;
    }

    private DuckDbStore(DuckDbStore whole, String schema) {
        super(whole.name() + ", schema " + schema, Dialect.DUCKDB);
        this.whole = whole;
        this.schema = schema;
        file = whole.file;
        isCache = false;
        memoryMb = whole.memoryMb;
    }

    @Override
    RowStore shard(int number) {
        return new DuckDbStore(this, schemaOf(number)).expect(number);
    }

    @Override
    String schemaOf(int shard) {
        return "shard_" + shard;
    }

    @Override
    boolean hasComments() {
        return !isCache;
    }

    private boolean isShard() {
        return !MAIN.equals(schema);
    }

    @Override
    void inTurn(Work work) throws SQLException {
        whole.turn.lock();
        try {
            work.run();
        } finally {
            whole.turn.unlock();
        }
    }

    @Override
    void unite(List<Integer> shards) throws SQLException {
        united = shards;
        areViewsDue = true;
        makeViews();
    }

    /** A shard has a connection of its own to the open file. */
    private void join() throws SQLException {
        connection = whole.connection.duplicate();
        fileKey = whole.fileKey;
        use(connection);
        run("SET TimeZone = 'UTC'");
    }

    private void prepareShard(ExportOptions wanted) throws SQLException {
        join();
        run("SET checkpoint_threshold = '0KB'");
        run("CREATE SCHEMA IF NOT EXISTS " + CATALOG + "." + schema);
        run("USE " + CATALOG + "." + schema);
        begin();
        createTables(wanted);
        run("COMMIT");
    }

    @Override
    void prepare(ExportOptions wanted) throws SQLException {
        if (isShard()) {
            prepareShard(wanted);
            return;
        }
        if (file.toAbsolutePath().getParent().toString().contains("?")) {
            throw new ExportException(
                    file + ": DuckDB cannot write in a folder whose path has a '?'; name another one");
        }
        try {
            if (!Files.exists(file)) {
                create(wanted);
            } else if (Files.exists(logOf(file)) && !isWhole()) {
                dropForeignLog();
            }
            OwnerOnly.claimFile(file);
        } catch (IOException e) {
            throw new ExportException("cannot make " + file + ": " + e, e);
        }
        connect(file, false);
        fileKey = keyOfFile();
        // A migration goes straight into the file, for the reason of create().
        run("SET checkpoint_threshold = '0KB'");
    }

    /** Creates the file under another name: DuckDB cannot always recover definitions of tables from its own log. */
    private void create(ExportOptions wanted) throws SQLException, IOException {
        Path unfinished = beside(file, ".unfinished");
        OwnerOnly.createDirectory(unfinished.getParent());
        // DuckDB would replay the log of a deleted file into the new one.
        for (Path left : List.of(logOf(file), unfinished, logOf(unfinished))) {
            Files.deleteIfExists(left);
        }
        IoUtil.delete(beside(file, ".tmp").toFile(), true);
        connect(unfinished, false);
        OwnerOnly.claimFile(unfinished);
        begin();
        createTables(wanted);
        if (!hasShards) {
            createRowCount();
        }
        run("COMMIT");
        run("CHECKPOINT");
        connection.close();
        Files.move(unfinished, file);
    }

    /** The checkpoint empties its log, so that one move takes all of it. */
    @Override
    String rename(String suffix) throws SQLException, IOException {
        connect(file, false);
        run("CHECKPOINT");
        connection.close();
        String name =
                file.getFileName().toString().replaceFirst("\\.\\w+\\z|\\z", Matcher.quoteReplacement(suffix) + "$0");
        return Files.move(file, file.resolveSibling(name)).toString();
    }

    private void createRowCount() throws SQLException {
        run("CREATE TABLE IF NOT EXISTS " + ROW_COUNT + " AS SELECT 1::BIGINT AS next_seq, 0::BIGINT AS row_count");
    }

    /** Whether the file and its log give a whole store. DuckDB replays the log in memory for this, and writes nothing. */
    private boolean isWhole() throws SQLException {
        try {
            connect(file, true);
            return hasShards ? areShardsWhole() : missingRows(readCheckpoint()) == null;
        } catch (SQLException e) {
            if (String.valueOf(e.getMessage()).contains("WAL") && !StoreQueries.isOfEnvironment(e)) {
                return false;
            }
            throw e;
        } finally {
            super.close();
        }
    }

    private boolean areShardsWhole() throws SQLException {
        for (int number : shards()) {
            try (RowStore shard = shard(number)) {
                if (shard.missingRows(shard.openForReading()) != null) {
                    return false;
                }
            }
        }
        return true;
    }

    /** DuckDB replays any log that has the file's name, also one that was written before the file was replaced. */
    private void dropForeignLog() throws SQLException, IOException {
        Path log = logOf(file);
        Path aside = Files.move(log, beside(log, ".aside"), StandardCopyOption.REPLACE_EXISTING);
        boolean isForeign = false;
        try {
            isForeign = isWhole();
        } finally {
            if (!isForeign) {
                Files.move(aside, log);
            }
        }
        if (isForeign) {
            Files.delete(aside);
            notice("removed " + log.getFileName() + ", which does not belong to this file");
        }
    }

    /** DuckDB's write-ahead log, whose ending stands before the first question mark of the name. */
    private static Path logOf(Path database) {
        return database.resolveSibling(database.getFileName().toString().replaceFirst("\\?|\\z", ".wal$0"));
    }

    private static Path beside(Path path, String ending) {
        return path.toAbsolutePath().resolveSibling(path.getFileName() + ending);
    }

    /** What tells the file from another one of its name; null if it is gone. */
    private Object keyOfFile() {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        } catch (IOException e) {
            return null;
        }
    }

    /** An older release moves the checkpoint without the count of rows, which then says nothing. */
    @Override
    String missingRows(ExportCheckpoint at) throws SQLException {
        rowCount = number(filledTables().stream()
                .map(table -> "SELECT count(*) AS n FROM " + table.tableName())
                .collect(Collectors.joining(" UNION ALL ", "SELECT CAST(sum(n) AS BIGINT) FROM (", ")")));
        long written = existing(List.of(ROW_COUNT)) == null
                ? -1
                : number("SELECT coalesce(max(row_count), -1) FROM " + ROW_COUNT + " WHERE next_seq = "
                        + at.place().nextSeq());
        if (written < 0) {
            return missingEvents(0, at);
        }
        return written == rowCount
                ? null
                : written + " rows were written up to event " + at.lastSeq() + ", but its tables have " + rowCount;
    }

    @Override
    void opened(ExportCheckpoint at) throws SQLException {
        createRowCount();
        if (isCache) {
            Retention.create(this);
        }
        noteRowCount(at);
        run("SET checkpoint_threshold = '" + Math.max(LEAST_LOG_MB, memoryMb / 4) + "MB'");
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
        whole.fitViews();
    }

    private void fitViews() throws SQLException {
        List<String> schemas = hasShards ? united.stream().map(this::schemaOf).toList() : List.of(MAIN);
        ViewScales needed = ViewScales.read(connection, schemas);
        if (!schemas.isEmpty() && !needed.equals(scales)) {
            run("BEGIN TRANSACTION");
            for (String each : schemas) {
                run("USE " + CATALOG + "." + each);
                for (String definition : dialect().views()) {
                    run(needed.fill(hasShards ? UnionViews.inSchema(definition, each) : definition));
                }
            }
            run("USE " + CATALOG + "." + MAIN);
            for (String definition : hasShards ? UnionViews.of(this, united) : List.<String>of()) {
                run(definition);
            }
            run("COMMIT");
            run("CHECKPOINT");
            scales = needed;
        }
    }

    @Override
    void connectForReading() throws SQLException {
        if (isShard()) {
            join();
            run("USE " + CATALOG + "." + schema);
            return;
        }
        if (!Files.exists(file)) {
            throw new ExportException(file + ": no such file; expected a DuckDB file that an export made");
        }
        connect(file, true);
    }

    /** Attaches the file to a database in memory, because the driver cuts its own address at a semicolon. */
    private void connect(Path to, boolean isReadOnly) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("memory_limit", memoryMb + "MB");
        properties.setProperty("threads", isCache ? "1" : "2");
        properties.setProperty("temp_directory", beside(to, ".tmp").toString());
        properties.setProperty("storage_compatibility_version", STORAGE_VERSION);
        properties.setProperty("autoinstall_known_extensions", "false");
        try {
            connection = (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:", properties);
        } catch (LinkageError e) {
            // An IOException shows a cache that its file is not at fault.
            throw new ExportException(NativeLibraries.problem("DuckDB", e), new IOException(e));
        }
        use(connection);
        removeLibraryFile();
        batchRows = DuckDbRows.register(connection);
        try {
            run("ATTACH " + literal(to) + " AS " + CATALOG + " (TYPE duckdb" + (isReadOnly ? ", READ_ONLY)" : ")"));
        } catch (SQLException e) {
            String message = String.valueOf(e.getMessage());
            if (message.contains("Could not set lock on file") || message.contains("file handle conflict")) {
                throw new ExportException(
                        file + " is in use by another process: only one at a time can open a DuckDB file", e);
            }
            throw e;
        }
        run("USE " + CATALOG);
        run("SET TimeZone = 'UTC'");
    }

    /** A path in SQL. It is absolute, because DuckDB gives a meaning to beginnings such as {@code ~} and {@code s3:}. */
    static String literal(Path path) {
        return "'" + path.toAbsolutePath().toString().replace("'", "''") + "'";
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
        } catch (IOException e) {
            // The driver removes it when the process ends in order.
            return;
        }
    }

    @Override
    void begin() throws SQLException {
        if (hasNewInstruments) {
            hasNewInstruments = false;
            makeViews();
        }
        run("BEGIN TRANSACTION");
    }

    @Override
    void update(ExportCheckpoint checkpoint) throws SQLException {
        super.update(checkpoint);
        noteRowCount(checkpoint);
    }

    /** Keeps the count of rows right, within the transaction that inserts or deletes some. */
    void count(long change) throws SQLException {
        rowCount += change;
        run("UPDATE " + ROW_COUNT + " SET row_count = " + rowCount);
    }

    private void noteRowCount(ExportCheckpoint at) throws SQLException {
        run("UPDATE " + ROW_COUNT + " SET next_seq = " + at.place().nextSeq() + ", row_count = " + rowCount);
    }

    @Override
    void commit() throws SQLException {
        if (!Objects.equals(fileKey, keyOfFile())) {
            areViewsDue = false;
            throw new ExportException(file + " was deleted or replaced during the export: export again");
        }
        run("COMMIT");
        areViewsDue = true;
    }

    @Override
    void append(TableRows rows) throws SQLException {
        rowCount += rows.count();
        hasNewInstruments |= rows.table() == ExportTable.INSTRUMENTS || rows.table() == ExportTable.ASSETS;
        String table = CATALOG + "." + schema + "." + rows.table().tableName();
        whole.batchRows.insert(connection, table, rows);
    }

    /** While a second thread works, the driver spins. On a busy machine that costs more than the work itself. */
    @Override
    public void shareMachine() {
        working(() -> run("SET threads = 1"));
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
}
