package org.tallystick.archive.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ColumnKind;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.OwnerOnly;

/**
 * A DuckDB file that answers like a store, but whose tables are views of Parquet files. It is changed by replacing it with
 * a changed copy, so it is never locked, and keeps what its users have added.
 */
public final class ViewFile {
    /** The only cluster of a venue without shards. */
    public static final int NO_SHARD = -1;

    /** A variable of DuckDB. While it is set, the views end with that event. */
    static final String LAST_SEQ = "last_seq";

    /** A larger file is not copied just to see whether it has a store's tables. */
    private static final long MAX_COPY_LENGTH = 16 << 20;

    private final Path file;
    private final int shard;
    private ViewScales scales;

    /**
     * Where the views find their rows.
     *
     * @param listed     files that must exist
     * @param later      a directory of segments that is listed for each query, with at least one file of every table
     * @param checkpoint a file with the {@link #line} of the present checkpoint
     */
    public record Sources(Map<ExportTable, List<Path>> listed, Path later, Path checkpoint) {}

    public ViewFile(Path file, int shard) {
        this.file = file.toAbsolutePath();
        this.shard = shard;
    }

    /** {@return the file whose lock gives a writer of the views its turn} It is deleted when the views become tables. */
    public static Path turnOf(Path file) {
        return Path.of(file + ".lock");
    }

    /** {@return a row of the table of the checkpoint, as CSV} */
    public static String line(ExportCheckpoint at) {
        return String.join(
                        ",",
                        ExportCheckpoint.hex(at.clusterId()),
                        Long.toString(at.place().nextSeq()),
                        Long.toString(at.place().position()),
                        ExportCheckpoint.hex(at.place().runningHash()),
                        Long.toString(at.logPosition()),
                        Long.toString(at.engineTimeNs()),
                        Integer.toString(ExportTable.VERSION),
                        ExportOptions.ALL.asText())
                + "\n";
    }

    /** {@return whether a process has the file open for writing, whose changes a replacement would lose} */
    public boolean isInUse() throws IOException {
        if (Files.notExists(file)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        }
    }

    /** {@return whether views may replace the file: it has no store's tables, is not of another kind of venue, and is not damaged} */
    public boolean isReplaceable() throws IOException {
        if (Files.notExists(file) || Files.size(file) > MAX_COPY_LENGTH) {
            return Files.notExists(file) || isReplaceable(file);
        }
        // Opening the file itself locks writers out for a moment.
        try (AtomicFile copy = copyOf(file)) {
            return isReplaceable(copy.draft());
        }
    }

    private boolean isReplaceable(Path database) {
        try (DuckDbStore store = new DuckDbStore(database)) {
            store.connect(database, true);
            String ofOtherKind = shard == NO_SHARD ? StoreTables.SHARDS : StoreTables.CHECKPOINT;
            boolean isOfShards = store.existing(List.of(StoreTables.SHARDS)) != null;
            return schemasWith(store, "duckdb_tables() WHERE table_name").isEmpty()
                    && (isOfShards == (shard != NO_SHARD) || store.existing(List.of(ofOtherKind)) == null);
        } catch (SQLException e) {
            if (DuckDb.isOfEnvironment(e)) {
                throw new ExportException(file + ": " + e.getMessage(), e);
            }
            return false;
        }
    }

    private static AtomicFile copyOf(Path database) throws IOException {
        AtomicFile copy = AtomicFile.of(database, AtomicFile.DRAFT).forced();
        Files.deleteIfExists(DuckDb.logOf(copy.draft()));
        if (Files.exists(database)) {
            Files.copy(database, copy.draft());
            if (Files.exists(DuckDb.logOf(database))) {
                Files.copy(DuckDb.logOf(database), DuckDb.logOf(copy.draft()));
            }
        }
        return copy;
    }

    /**
     * Makes a file of views, or changes the views of this shard in one. No other shard may do so meanwhile.
     *
     * @param target this file if it is replaceable, or one that will be renamed to it
     * @param refits whether the decimals of the other views may have changed. Finding them reads all orders and trades
     * @return the shards that it has
     */
    public List<Integer> write(Path target, Sources sources, boolean refits) throws IOException {
        try (AtomicFile next = copyOf(target)) {
            List<Integer> shards = change(next.draft(), sources, refits);
            OwnerOnly.keepGroupAccess(file, next.draft());
            Files.deleteIfExists(DuckDb.logOf(target));
            next.commit();
            return shards;
        } catch (SQLException e) {
            scales = null;
            throw new ExportException(file + ": " + e.getMessage(), e);
        }
    }

    private List<Integer> change(Path draft, Sources sources, boolean refits) throws SQLException, IOException {
        try (DuckDbStore store = new DuckDbStore(draft)) {
            store.hasShards = shard != NO_SHARD;
            store.connect(draft, false);
            OwnerOnly.claimFile(draft);
            store.shareMachine();
            boolean isNew =
                    !schemasWith(store, "duckdb_views() WHERE view_name").contains(schema(store));
            store.run("BEGIN TRANSACTION");
            define(store, sources);
            store.run("COMMIT");
            List<Integer> shards = store.hasShards ? store.shards() : List.of();
            if (refits || isNew) {
                scales = store.fitViews(shards, isNew ? null : scales);
            }
            store.run("CHECKPOINT");
            return shards;
        }
    }

    private String schema(DuckDbStore store) {
        return store.hasShards ? store.schemaOf(shard) : DuckDbStore.MAIN;
    }

    /** The schemas in which a catalog lists the table of orders. */
    private static List<String> schemasWith(RowStore store, String catalog) throws SQLException {
        return store.texts(
                "SELECT schema_name FROM " + catalog + " = 'orders' AND database_name = '" + DuckDbStore.CATALOG + "'");
    }

    private void define(DuckDbStore store, Sources sources) throws SQLException {
        String schema = schema(store);
        if (store.hasShards) {
            store.run("CREATE SCHEMA IF NOT EXISTS " + schema + "; CREATE TABLE IF NOT EXISTS " + StoreTables.SHARDS
                    + " (shard INTEGER NOT NULL); INSERT INTO " + StoreTables.SHARDS + " SELECT " + shard
                    + " EXCEPT FROM " + StoreTables.SHARDS);
        }
        String view = "CREATE OR REPLACE VIEW " + schema + ".";
        store.run(view + StoreTables.CHECKPOINT + " AS SELECT * FROM read_csv("
                + paths(List.of(relative(sources.checkpoint)))
                + ", auto_detect = false, header = false, hive_partitioning = false, columns = "
                + StoreTables.CHECKPOINT_COLUMNS.stream()
                        .map(column -> "'" + column.replace(" ", "': '") + "'")
                        .collect(Collectors.joining(", ", "{", "})")));
        for (ExportTable table : ExportTable.values()) {
            List<String> files = new ArrayList<>();
            files.add(relative(sources.later) + "/*/" + Segment.fileName(table));
            sources.listed.getOrDefault(table, List.of()).forEach(each -> files.add(files.size() - 1, relative(each)));
            // An export samples no books unless it is asked to.
            String rows = table.isOfEvents() ? DuckDb.readParquet(paths(files)) : DuckDb.noRows(table);
            store.run(view + table.tableName() + " AS SELECT " + columns(table) + " FROM " + rows
                    + " WHERE seq <= coalesce(getvariable('" + LAST_SEQ + "'), " + Long.MAX_VALUE + ")");
        }
    }

    private static String columns(ExportTable table) {
        StringJoiner columns = new StringJoiner(", ");
        for (Column column : table.columns()) {
            columns.add(column.storeName());
            if (column.kind() == ColumnKind.TIME) {
                columns.add("make_timestamptz(" + column.name() + " // 1000) AS " + column.timestampName());
            }
        }
        return columns.toString();
    }

    private String relative(Path path) {
        return DuckDb.escaped(directory().relativize(path.toAbsolutePath()).toString());
    }

    private Path directory() {
        return file.getParent();
    }

    /**
     * A list of paths that are relative to the file, so that a venue can be moved or mounted elsewhere. A view learns the file's
     * directory only from the default of a setting. If the file is attached, or has another name, its first directory counts.
     */
    private String paths(List<String> relative) {
        String setting = "current_setting('temp_directory')";
        String ending = file.getFileName() + ".tmp";
        return "[CASE WHEN parse_filename(" + setting + ") = " + DuckDb.literal(ending) + " THEN regexp_replace(left("
                + setting + ", -length(" + DuckDb.literal(ending) + ")), '[*?[]', '[\\0]', 'g') ELSE "
                + DuckDb.literal(DuckDb.escaped(directory() + "/")) + " END || part FOR part IN "
                + relative.stream().map(DuckDb::literal).collect(Collectors.joining(", ", "[", "]]"));
    }

    /** Copies the rows of views into tables of the same names, so that an export can continue. A store of tables stays as it is. */
    static void turnIntoTables(DuckDbStore store) throws SQLException {
        List<String> schemas = new ArrayList<>(schemasWith(store, "duckdb_views() WHERE view_name"));
        if (store.existing(List.of(StoreTables.SHARDS)) != null) {
            schemas.remove(DuckDbStore.MAIN);
        }
        for (String schema : schemas) {
            store.notice("copying the rows behind its views into it");
            store.run("USE " + DuckDbStore.CATALOG + "." + schema + "; BEGIN TRANSACTION");
            store.run("ALTER VIEW " + StoreTables.CHECKPOINT + " RENAME TO viewed_checkpoint");
            for (ExportTable table : ExportTable.values()) {
                store.run("ALTER VIEW " + table.tableName() + " RENAME TO viewed_" + table.tableName());
            }
            StoreTables.create(store.connection(), Dialect.DUCKDB, ExportOptions.ALL);
            store.run(
                    "DELETE FROM %1$s; INSERT INTO %1$s FROM viewed_checkpoint; DROP VIEW viewed_checkpoint; SET VARIABLE %2$s = (SELECT next_seq - 1 FROM %1$s)"
                            .formatted(StoreTables.CHECKPOINT, LAST_SEQ));
            for (ExportTable table : ExportTable.values()) {
                store.run("INSERT INTO %1$s (%2$s) SELECT %2$s FROM viewed_%1$s; DROP VIEW viewed_%1$s"
                        .formatted(table.tableName(), DuckDb.columns(table)));
            }
            store.run("COMMIT; USE " + DuckDbStore.CATALOG + "." + DuckDbStore.MAIN);
        }
    }
}
