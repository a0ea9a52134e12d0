package org.tallystick.archive.store;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.archive.table.RowSink;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.codecs.schema.Names;

/** A database with the tables of an export and the place up to which they are filled, changed in one transaction. */
public abstract class RowStore implements RowSink, AutoCloseable {
    private static final String DUCKDB = "duckdb:";
    private static final int ANY_SHARD = -1;

    /** Whether it is the own schema of a {@link ShardedStore}. */
    boolean hasShards;

    private final String name;
    private final Dialect dialect;
    private Connection connection;
    private ExportOptions options;
    private int version;
    private int expectedShard = ANY_SHARD;
    private ExportCheckpoint openedAt;
    private Consumer<String> notices = text -> {};

    RowStore(String name, Dialect dialect) {
        this.name = name;
        this.dialect = dialect;
    }

    /** Whether a text is the address of a store, and not a folder. */
    public static boolean isStore(String address) {
        return address.startsWith(DUCKDB) || isPostgres(address);
    }

    /** The store at {@code duckdb:FILE} or {@code postgres://USER@HOST:PORT/DATABASE?schema=NAME}, not yet open. */
    public static RowStore at(String address) {
        if (isPostgres(address)) {
            return new PostgresStore(PostgresAddress.parse(address));
        }
        if (address.startsWith(DUCKDB) && address.length() > DUCKDB.length()) {
            return new DuckDbStore(Path.of(address.substring(DUCKDB.length())));
        }
        throw new ExportException("unknown kind of store: expected duckdb:FILE or postgres://USER@HOST:PORT/DATABASE");
    }

    /** The file of the store at an address, if that is DuckDB's. */
    public static Optional<Path> fileOf(String address) {
        return address.startsWith(DUCKDB) ? Optional.of(Path.of(address.substring(DUCKDB.length()))) : Optional.empty();
    }

    private static boolean isPostgres(String address) {
        return address.startsWith("postgres:") || address.startsWith("postgresql:");
    }

    abstract void prepare(ExportOptions wanted) throws SQLException;

    /** Why the tables cannot be all that was written up to the checkpoint; null if nothing shows that. */
    abstract String missingRows(ExportCheckpoint at) throws SQLException;

    abstract void opened(ExportCheckpoint at) throws SQLException;

    abstract void connectForReading() throws SQLException;

    abstract void begin() throws SQLException;

    /** Adds rows of one table within the present transaction. */
    abstract void append(TableRows rows) throws SQLException;

    abstract void commit() throws SQLException;

    abstract void complete() throws SQLException;

    /** See {@link OldStores#setAside}. It is not open. */
    abstract String rename(String suffix) throws SQLException, IOException;

    /** The store of one shard within this one, not yet open. */
    abstract RowStore shard(int number);

    /** The schema of that shard, as SQL names it. */
    abstract String schemaOf(int shard);

    /** Makes the views that unite these shards, which have their tables. */
    abstract void unite(List<Integer> shards) throws SQLException;

    /** Does work that the stores of other shards must not disturb. */
    void inTurn(Work work) throws SQLException {
        work.run();
    }

    @FunctionalInterface
    interface Work {
        void run() throws SQLException;
    }

    final void working(Work work) {
        try {
            inTurn(work);
        } catch (SQLException e) {
            throw new ExportException(name + ": " + e.getMessage(), e);
        }
    }

    /** Names who hears what an operator should know of while the store is opened. */
    public final RowStore tell(Consumer<String> listener) {
        notices = listener;
        return this;
    }

    /** Makes it refuse the events of a cluster whose genesis has another shard. */
    public final RowStore expect(int shard) {
        expectedShard = shard;
        return this;
    }

    /** The shards of a {@link ShardedStore}. */
    final List<Integer> shards() throws SQLException {
        checkKind();
        if (existing(List.of(StoreTables.SHARDS)) == null) {
            throw new ExportException(name + " was not created by an export: it has no table " + StoreTables.SHARDS);
        }
        return texts("SELECT shard FROM " + StoreTables.SHARDS + " ORDER BY shard").stream()
                .map(Integer::valueOf)
                .toList();
    }

    private void checkKind() throws SQLException {
        boolean isOfShards = existing(List.of(StoreTables.SHARDS)) != null;
        if (isOfShards && !hasShards) {
            throw new ExportException(
                    name + " holds several shards: name the shards' folder or --shard-file, or say with --shard"
                            + " which shard this node belongs to");
        }
        if (hasShards && !isOfShards && hasTables()) {
            throw new ExportException(
                    name + " holds one cluster, and cannot take shards: name another store, or a node of that"
                            + " cluster without --shard");
        }
    }

    /** Opens it now, so that a later {@link #open} only says where it is. */
    final void openEarly(ExportOptions wanted) {
        openedAt = open(wanted);
    }

    final void notice(String text) {
        notices.accept(name + ": " + text);
    }

    /** Opens it for an export, creating what is missing, and returns up to where it was fed. One process at a time. */
    public final ExportCheckpoint open(ExportOptions wanted) {
        if (openedAt != null) {
            return openedAt;
        }
        ExportCheckpoint[] found = new ExportCheckpoint[1];
        working(() -> {
            prepare(wanted);
            found[0] = readCheckpoint();
            if (!wanted.equals(options)) {
                throw new ExportException(name + " was begun with \"" + options.asText() + "\", this export has \""
                        + wanted.asText() + "\": continue with the same, or export into a new store");
            }
            String missing = missingRows(found[0]);
            if (missing != null) {
                throw new ExportException(name + " is incomplete: " + missing + ". Export into a new store");
            }
            if (version < ExportTable.VERSION) {
                migrate();
            }
            if (options.hasBooks()) {
                new StoredBooks(this).create();
            }
            opened(found[0]);
        });
        return found[0];
    }

    /** Whether the tables in a schema are not yet migrated. */
    final boolean hasOlderTables(String schema) throws SQLException {
        return number("SELECT schema_version FROM " + schema + "." + StoreTables.CHECKPOINT) < ExportTable.VERSION;
    }

    /** The tables that exports fill and that its version has. */
    final Set<ExportTable> filledTables() {
        return options.ofVersion(version).tables();
    }

    /** Compares the rows of the events behind a number with the checkpoint, as far as the filled tables allow it. */
    final String missingEvents(long afterSeq, ExportCheckpoint at) throws SQLException {
        if (at.lastSeq() > 0 && number("SELECT count(*) FROM controls WHERE kind = 'GENESIS'") == 0) {
            return "its checkpoint is at event " + at.lastSeq() + ", but it lacks the first events";
        }
        if (!options.tables().containsAll(ExportTable.OF_EVENTS)) {
            return null;
        }
        long rows = 0;
        for (ExportTable table : filledTables()) {
            rows += table.isOfEvents()
                    ? number("SELECT count(*) FROM " + table.tableName() + " WHERE seq > " + afterSeq)
                    : 0;
        }
        return rows == at.lastSeq() - afterSeq
                ? null
                : "its checkpoint is at event " + at.lastSeq() + ", but its tables have " + rows + " rows from event "
                        + (afterSeq + 1) + " on";
    }

    /** The number that a query of one row gives. */
    final long number(String sql, String... values) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                query.setString(i + 1, values[i]);
            }
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        }
    }

    /** The first column of a query's rows. */
    final List<String> texts(String sql) throws SQLException {
        List<String> texts = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            while (row.next()) {
                texts.add(row.getString(1));
            }
        }
        return texts;
    }

    /** Older events have nothing for the new tables and columns, so adding those is all. */
    private void migrate() throws SQLException {
        notice("migrating its tables from version " + version + "; this waits for readers with open transactions");
        begin();
        for (ExportTable table : ExportTable.values()) {
            if (table.since() > version) {
                run(StoreTables.creation(dialect, table));
            }
            for (Column column : laterColumns(table)) {
                run(StoreTables.addition(dialect, table, column));
            }
        }
        run("UPDATE " + StoreTables.CHECKPOINT + " SET schema_version = " + ExportTable.VERSION);
        commit();
        version = ExportTable.VERSION;
    }

    /** The columns that a table lacks because it is of an older version. */
    public final List<Column> laterColumns(ExportTable table) throws SQLException {
        if (version == ExportTable.VERSION) {
            return List.of();
        }
        List<Column> later = new ArrayList<>(table.columns());
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery("SELECT * FROM " + table.tableName() + " LIMIT 0")) {
            for (int i = 1; i <= none.getMetaData().getColumnCount(); i++) {
                String present = none.getMetaData().getColumnName(i);
                later.removeIf(column -> column.storeName().equals(present));
            }
        }
        return later;
    }

    /** Opens it for reading, and returns up to where it was fed. */
    public final ExportCheckpoint openForReading() {
        ExportCheckpoint[] found = new ExportCheckpoint[1];
        working(() -> {
            connectForReading();
            found[0] = readCheckpoint();
            options = options.ofVersion(version);
            readUpTo(found[0]);
        });
        return found[0];
    }

    /** Hides the rows that come after a checkpoint, unless a lock or a transaction does. */
    void readUpTo(ExportCheckpoint at) throws SQLException {}

    /** Tells an open store that it runs beside an exchange, where its CPU time matters more than its speed. */
    public void shareMachine() {
        // A database server has settings of its own.
    }

    public final void finish() {
        working(this::complete);
    }

    final void use(Connection opened) {
        connection = opened;
    }

    final void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Creates the tables, unless an export has done so. */
    final void createTables(ExportOptions wanted) throws SQLException {
        checkKind();
        if (hasTables() || hasShards && existing(List.of(StoreTables.SHARDS)) != null) {
            return;
        }
        String other = existing(
                Arrays.stream(ExportTable.values()).map(ExportTable::tableName).toList());
        if (other != null) {
            throw new ExportException(
                    name + " has a table " + other + " that no export made: name another schema or another file");
        }
        if (hasShards) {
            run("CREATE TABLE " + StoreTables.SHARDS + " (shard INTEGER NOT NULL)");
        } else {
            StoreTables.create(connection, dialect, wanted);
        }
    }

    private boolean hasTables() throws SQLException {
        return existing(List.of(StoreTables.CHECKPOINT)) != null;
    }

    final String existing(List<String> tables) throws SQLException {
        List<String> found = texts("SELECT table_name FROM information_schema.tables"
                + " WHERE table_schema = current_schema() AND table_name IN ('" + String.join("', '", tables)
                + "') LIMIT 1");
        return found.isEmpty() ? null : found.get(0);
    }

    final ExportCheckpoint readCheckpoint() throws SQLException {
        checkKind();
        if (!hasTables()) {
            throw new ExportException(
                    name + " was not created by an export: it has no table " + StoreTables.CHECKPOINT);
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT cluster_id, next_seq, event_position, running_hash,"
                        + " log_position, engine_time_ns, schema_version, options FROM " + StoreTables.CHECKPOINT)) {
            if (!row.next()) {
                throw lostCheckpoint();
            }
            version = row.getInt(7);
            if (version < 1 || version > ExportTable.VERSION) {
                throw new ExportException(
                        name + " has tables of version " + version + ", this release those of version "
                                + ExportTable.VERSION + ": export into a new store, the recordings hold everything");
            }
            options = ExportOptions.parse(row.getString(8));
            return new ExportCheckpoint(
                    bits(row.getString(1)),
                    new Checkpoint(row.getLong(3), row.getLong(2), bits(row.getString(4))),
                    row.getLong(5),
                    row.getLong(6));
        }
    }

    private static long bits(String text) {
        return HexFormat.fromHexDigitsToLong(text);
    }

    private ExportException lostCheckpoint() {
        return new ExportException(name + " has lost its checkpoint: export into a new store");
    }

    @Override
    public void write(RowBatch batch) {
        checkShard(batch.rows(ExportTable.CONTROLS));
        working(() -> {
            begin();
            for (ExportTable table : options.tables()) {
                if (batch.rows(table).count() > 0) {
                    append(batch.rows(table));
                }
            }
            if (batch.books() != null) {
                new StoredBooks(this).write(batch.books());
            }
            update(batch.checkpoint());
            commit();
        });
    }

    private static int controlsColumn(String name) {
        return ExportTable.CONTROLS.columns().stream()
                .map(Column::name)
                .toList()
                .indexOf(name);
    }

    private void checkShard(TableRows controls) {
        int column = controlsColumn("shard");
        for (int row = 0; expectedShard != ANY_SHARD && row < controls.count(); row++) {
            long shard = controls.number(row, column);
            if (shard != TableRows.ABSENT && shard != expectedShard) {
                throw new ExportException("this cluster was named as shard " + expectedShard
                        + ", but its genesis says shard " + shard + ". Nothing of it was exported");
            }
        }
    }

    /** The books that an export has saved, at the checkpoint or before it; null if there are none. */
    public final byte[] books() {
        byte[][] found = new byte[1][];
        if (options.hasBooks()) {
            working(() -> found[0] = new StoredBooks(this).read());
        }
        return found[0];
    }

    /** Moves the checkpoint within the present transaction. */
    void update(ExportCheckpoint checkpoint) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement("UPDATE " + StoreTables.CHECKPOINT
                + " SET cluster_id = ?, next_seq = ?, event_position = ?, running_hash = ?, log_position = ?,"
                + " engine_time_ns = ?")) {
            update.setString(1, ExportCheckpoint.hex(checkpoint.clusterId()));
            update.setLong(2, checkpoint.place().nextSeq());
            update.setLong(3, checkpoint.place().position());
            update.setString(4, ExportCheckpoint.hex(checkpoint.place().runningHash()));
            update.setLong(5, checkpoint.logPosition());
            update.setLong(6, checkpoint.engineTimeNs());
            if (update.executeUpdate() != 1) {
                throw lostCheckpoint();
            }
        }
    }

    /** What a reader of the events knows at the checkpoint. It leaves out closed accounts, and sessions that were removed long ago. */
    public final Names owners() {
        Names names = new Names();
        working(() -> StoredOwners.read(connection, filledTables().contains(ExportTable.CLOSURES), names));
        return names;
    }

    public String name() {
        return name;
    }

    public ExportOptions options() {
        return options;
    }

    public Connection connection() {
        return connection;
    }

    public Dialect dialect() {
        return dialect;
    }

    @Override
    public void close() {
        if (connection != null) {
            working(connection::close);
        }
    }
}
