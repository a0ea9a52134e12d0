package org.tallystick.archive.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.agrona.IoUtil;
import org.duckdb.DuckDBConnection;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.segment.SegmentWriter;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;
import org.tallystick.base.OwnerOnly;

/**
 * A DuckDB file. DuckDB lets one process at a time open it. It needs no indexes: DuckDB keeps the least and the greatest
 * value of each block of a column, and rows are in the order of their events.
 */
final class DuckDbStore extends RowStore {
    private static final int MEMORY_MB = 1000;

    /** Each checkpoint compresses the newest rows again, and visits all row groups. So the log may grow this far. */
    private static final int LOG_MB = MEMORY_MB / 4;

    /** The name of the file within the connection. */
    static final String CATALOG = "store";

    static final String MAIN = "main";

    /** A table of one row: how many rows the other tables had at which checkpoint. */
    private static final String ROW_COUNT = "export_row_count";

    private final Path file;
    private final String schema;

    /** The store that has the file open: this one, or that of all shards. */
    private final DuckDbStore whole;

    /** DuckDB refuses a checkpoint while another connection writes. */
    private final Lock turn = new ReentrantLock(true);

    /** Those of the views; empty until all have their tables. */
    private List<Integer> united = List.of();

    private DuckDBConnection connection;

    /** Takes the rows of the present transaction: DuckDB reads Parquet much faster than it takes rows from Java. */
    private SegmentWriter batchRows;

    private Object fileKey;
    private long rowCount;
    private ViewScales scales;
    private boolean areViewsDue;
    private boolean hasNewInstruments;

    DuckDbStore(Path file) {
        super("duckdb:" + file, Dialect.DUCKDB);
        this.file = file;
        schema = MAIN;
        whole = this;
    }

    private DuckDbStore(DuckDbStore whole, String schema) {
        super(whole.name() + ", schema " + schema, Dialect.DUCKDB);
        this.whole = whole;
        this.schema = schema;
        file = whole.file;
    }

    @Override
    RowStore shard(int number) {
        return new DuckDbStore(this, schemaOf(number)).expect(number);
    }

    @Override
    String schemaOf(int shard) {
        return "shard_" + shard;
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
            } else if (Files.exists(DuckDb.logOf(file)) && !isWhole()) {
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
        if (wanted.equals(ExportOptions.ALL)) {
            ViewFile.turnIntoTables(this);
            try {
                Files.deleteIfExists(ViewFile.turnOf(file.toRealPath()));
            } catch (IOException e) {
                throw new SQLException(e.getMessage(), e);
            }
        }
    }

    /** Creates the file under another name: DuckDB cannot always recover definitions of tables from its own log. */
    private void create(ExportOptions wanted) throws SQLException, IOException {
        Path unfinished = beside(file, ".unfinished");
        OwnerOnly.createDirectory(unfinished.getParent());
        // DuckDB would replay the log of a deleted file into the new one.
        for (Path left : List.of(DuckDb.logOf(file), unfinished, DuckDb.logOf(unfinished))) {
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
            if (String.valueOf(e.getMessage()).contains("WAL") && !DuckDb.isOfEnvironment(e)) {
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
        Path log = DuckDb.logOf(file);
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
        noteRowCount(at);
        run("SET checkpoint_threshold = '" + LOG_MB + "MB'");
        areViewsDue = true;
        if (at.lastSeq() > 0) {
            makeViews();
        }
    }

    /** Fits the types of the views to the present rows; in a transaction without rows, for the reason of {@link #create}. */
    private void makeViews() throws SQLException {
        if (!areViewsDue) {
            return;
        }
        areViewsDue = false;
        whole.scales = whole.fitViews(whole.united, whole.scales);
    }

    /** Makes the views of these shards, or of the only cluster, unless their scales are still right. Returns the scales. */
    ViewScales fitViews(List<Integer> shards, ViewScales present) throws SQLException {
        List<String> schemas = hasShards ? shards.stream().map(this::schemaOf).toList() : List.of(MAIN);
        ViewScales needed = ViewScales.read(connection, schemas);
        if (!schemas.isEmpty() && !needed.equals(present)) {
            run("BEGIN TRANSACTION");
            for (String each : schemas) {
                run("USE " + CATALOG + "." + each);
                for (String definition : dialect().views()) {
                    run(needed.fill(hasShards ? UnionViews.inSchema(definition, each) : definition));
                }
            }
            run("USE " + CATALOG + "." + MAIN);
            for (String definition : hasShards ? UnionViews.of(this, shards) : List.<String>of()) {
                run(definition);
            }
            run("COMMIT");
            run("CHECKPOINT");
        }
        return schemas.isEmpty() ? present : needed;
    }

    /** A {@link ViewFile} grows while it is read. */
    @Override
    void readUpTo(ExportCheckpoint at) throws SQLException {
        run("SET VARIABLE " + ViewFile.LAST_SEQ + " = " + at.lastSeq());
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
    void connect(Path to, boolean isReadOnly) throws SQLException {
        connection = DuckDb.start(MEMORY_MB, 2, beside(to, ".tmp"));
        use(connection);
        try {
            run("ATTACH " + DuckDb.literal(to) + " AS " + CATALOG + " (TYPE duckdb"
                    + (isReadOnly ? ", READ_ONLY)" : ")"));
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
        if (batchRows != null) {
            insertRows();
        }
        super.update(checkpoint);
        noteRowCount(checkpoint);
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
        try {
            if (batchRows == null) {
                IoUtil.delete(scratch().toFile(), true);
                batchRows = new SegmentWriter(OwnerOnly.createDirectory(scratch()));
            }
            batchRows.add(rows, SegmentWriter.RowFilter.ALL);
        } catch (IOException | UncheckedIOException e) {
            throw new SQLException(e.getMessage(), e);
        }
    }

    private Path scratch() {
        return beside(file, "." + schema + ".rows");
    }

    private void insertRows() throws SQLException {
        try {
            Segment segment = batchRows.finish(0, 0);
            for (ExportTable table : segment.tables()) {
                run("INSERT INTO " + CATALOG + "." + schema + "." + table.tableName() + " BY NAME FROM "
                        + DuckDb.readParquet(List.of(segment.file(table))));
            }
            IoUtil.delete(segment.directory().toFile(), true);
        } catch (IOException e) {
            throw new SQLException(e.getMessage(), e);
        }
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
            if (batchRows != null) {
                batchRows.close();
                IoUtil.delete(scratch().toFile(), true);
            }
            super.close();
        }
    }
}
