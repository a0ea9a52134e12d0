package org.tallystick.archive.store;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyManager;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ColumnKind;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;
import org.tallystick.codecs.schema.FieldKind;

/**
 * A schema of a PostgreSQL database. An export holds an advisory lock, which the server releases when the process ends.
 * Indexes are created after the first load, because loading without them is faster.
 */
final class PostgresStore extends RowStore {
    /** The first version with exact numbers from timestamps, and with checks of the client's connection. */
    private static final int OLDEST_SERVER = 14;

    private static final int LONGEST_NAME = 63;

    /** An export counts the rows of so many last events; to count all would take longer with every day. */
    private static final long COUNTED_EVENTS = 100_000;

    private static final Pattern VIEW = Pattern.compile("CREATE OR REPLACE VIEW (\\w+)");
    private static final Pattern INDEX = Pattern.compile("INDEX IF NOT EXISTS (\\w+)");

    /** The tables whose rows change, unless they have a key or a replica identity. */
    private static final String WITHOUT_IDENTITY = """
            SELECT relname FROM pg_class
            WHERE oid IN (to_regclass('%s'), to_regclass('%s')) AND relkind = 'r' AND relreplident = 'd'
                AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = pg_class.oid AND indisprimary)""".formatted(StoreTables.CHECKPOINT, StoredBooks.TABLE);

    private final PostgresAddress address;

    private final CopyRows rows = new CopyRows();

    /** Marks the session that has the lock. */
    private final String token = UUID.randomUUID().toString();

    private final SessionWatch watch = new SessionWatch(() -> this.session, SessionWatch.INTERVAL);
    private volatile PostgresSession session;
    private Connection connection;

    PostgresStore(PostgresAddress address) {
        super(address.toString(), Dialect.POSTGRES);
        this.address = address;
    }

    @Override
    void prepare(ExportOptions wanted) throws SQLException {
        connectAndLock();
        // Even with IF NOT EXISTS, the statement needs the right to create schemas.
        if (number("SELECT count(*) FROM pg_namespace WHERE nspname = CAST(? AS name)", address.schema()) == 0) {
            if (number("SELECT CAST(has_database_privilege(current_database(), 'CREATE') AS INTEGER)") == 0) {
                throw new ExportException(name() + ": there is no such schema, and this role may not create one."
                        + " The owner of the database can: CREATE SCHEMA " + schema() + " AUTHORIZATION role");
            }
            run("CREATE SCHEMA " + schema());
            connection.commit();
        }
        createTables(wanted);
        identifyRows();
    }

    /** If a database publishes its tables, it rejects an update of rows that have no replica identity. */
    private void identifyRows() throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet table = statement.executeQuery(WITHOUT_IDENTITY)) {
            while (table.next()) {
                run("ALTER TABLE " + table.getString(1) + " REPLICA IDENTITY FULL");
            }
        }
    }

    @Override
    void inTurn(Work work) throws SQLException {
        watch.during(work);
    }

    @Override
    String missingRows(ExportCheckpoint at) throws SQLException {
        return missingEvents(Math.max(0, at.lastSeq() - COUNTED_EVENTS), at);
    }

    /**
     * Replacing a view waits for all who read it, so an equal one stays. Replacing a function waits for no reader.
     */
    @Override
    void opened(ExportCheckpoint at) throws SQLException {
        identifyRows();
        define(dialect().views());
    }

    @Override
    RowStore shard(int number) {
        String schema = address.schema() + "_shard_" + number;
        if (schema.getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME) {
            throw new ExportException(name() + ": PostgreSQL would cut the name " + schema + "; name a shorter schema");
        }
        return new PostgresStore(address.withSchema(schema)).expect(number);
    }

    @Override
    String schemaOf(int shard) {
        return quoted(address.schema() + "_shard_" + shard);
    }

    /** Others may feed other shards, so the lock of the whole ends here. */
    @Override
    void unite(List<Integer> shards) throws SQLException {
        define(UnionViews.of(this, shards));
        connection.close();
    }

    @Override
    String rename(String suffix) throws SQLException {
        String old = address.schema() + suffix;
        if ("public".equals(address.schema())) {
            throw new ExportException(
                    name() + ": the schema public is shared, and is not renamed. Export into another one");
        }
        connectAndLock();
        for (int shard : hasShards ? shards() : List.<Integer>of()) {
            renameSchema(schemaOf(shard), quoted(old + "_shard_" + shard));
        }
        renameSchema(schema(), quoted(old));
        connection.commit();
        return "the schema " + old;
    }

    /** The takeovers stay at the address, because the export of an old site may be waiting for the lock. */
    private void renameSchema(String from, String to) throws SQLException {
        run("ALTER SCHEMA " + from + " RENAME TO " + to);
        String table = "." + StoredTakeovers.TABLE;
        if (number("SELECT count(to_regclass(?))", to + table) == 1) {
            run("CREATE SCHEMA " + from);
            run("CREATE TABLE " + from + table + " AS TABLE " + to + table);
        }
    }

    private void define(List<String> views) throws SQLException {
        for (String definition : views) {
            Matcher view = VIEW.matcher(definition);
            if (!view.find() || !isAsDefined(view.group(1), view.replaceFirst("CREATE VIEW export_candidate"))) {
                run(definition);
            }
        }
        connection.commit();
    }

    /** Lets the server compare a view with one that is made on trial, because it keeps no view as it was written. */
    private boolean isAsDefined(String view, String trial) throws SQLException {
        if (!exists(view)) {
            return false;
        }
        Savepoint before = connection.setSavepoint();
        run(trial);
        boolean isEqual = number("SELECT count(*) WHERE pg_get_viewdef(to_regclass('" + view + "'))"
                        + " = pg_get_viewdef(to_regclass('export_candidate'))")
                == 1;
        connection.rollback(before);
        return isEqual;
    }

    private boolean exists(String relation) throws SQLException {
        return number("SELECT count(to_regclass('" + relation + "'))") == 1;
    }

    @Override
    void connectForReading() throws SQLException {
        connect(false);
        run("SET work_mem TO '256MB'");
        connection.commit();
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        connection.setReadOnly(true);
    }

    private void connect(boolean writes) throws SQLException {
        session = PostgresSession.open(address, writes);
        connection = session.connection();
        use(connection);
        int version = connection.getMetaData().getDatabaseMajorVersion();
        if (version < OLDEST_SERVER) {
            throw new ExportException(
                    name() + " is PostgreSQL " + version + ": " + OLDEST_SERVER + " or newer is needed");
        }
        connection.setAutoCommit(false);
        run("SET search_path TO " + schema());
        run("SET TimeZone TO 'UTC'");
        connection.commit();
    }

    private void connectAndLock() throws SQLException {
        connect(true);
        StoreLock.take(connection, address.schema(), name());
        run("SET tallystick.export TO '" + token + "'");
        connection.commit();
    }

    private String schema() {
        return quoted(address.schema());
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** Without auto-commit, the first statement begins a transaction. A pooler may have changed its mode since the login. */
    @Override
    void begin() throws SQLException {
        if (number("SELECT count(*) WHERE current_setting('tallystick.export', true) = '" + token + "'") == 0) {
            throw new SQLException(PostgresSession.sharedSession(), PostgresFailures.REJECTED);
        }
    }

    @Override
    void append(TableRows added) throws SQLException {
        rows.copy(connection.unwrap(PGConnection.class).getCopyAPI(), added);
    }

    @Override
    void commit() throws SQLException {
        connection.commit();
    }

    @Override
    void complete() throws SQLException {
        run("SET maintenance_work_mem TO '256MB'");
        for (ExportTable table : ExportTable.values()) {
            for (String definition : StoreTables.indexes(table)) {
                // Even with IF NOT EXISTS, the statement locks the table first.
                Matcher index = INDEX.matcher(definition);
                if (!index.find() || !exists(index.group(1))) {
                    run(definition);
                }
                connection.commit();
            }
            run("ANALYZE (SKIP_LOCKED) " + table.tableName());
            connection.commit();
        }
    }

    /** Writes rows to PostgreSQL in the binary format of {@code COPY}, which the server need not parse. */
    private static final class CopyRows {
        private static final byte[] SIGNATURE = {'P', 'G', 'C', 'O', 'P', 'Y', '\n', (byte) 0xFF, '\r', '\n', 0};
        private static final int CHUNK_BYTES = 1 << 16;

        /** From the epoch of Unix to that of PostgreSQL, 2000-01-01. */
        private static final long EPOCH_MICROS = 946_684_800_000_000L;

        private static final int NUMERIC_BASE = 10_000;
        private static final short NUMERIC_DIGITS = 5;
        private static final short NUMERIC_NEGATIVE = 0x4000;
        private static final int DIGITS_PER_PLACE = 4;
        private static final long FIRST_NUMERIC_PLACE = 10_000_000_000_000_000L;

        /** Has room for a row behind a full chunk. */
        private final ByteBuffer buffer = ByteBuffer.allocate(2 * CHUNK_BYTES);

        void copy(CopyManager manager, TableRows rows) throws SQLException {
            List<Column> columns = rows.table().columns();
            List<String> names = new ArrayList<>();
            List<byte[][]> words = new ArrayList<>();
            for (Column column : columns) {
                names.add(column.storeName());
                if (column.kind() == ColumnKind.TIME) {
                    names.add(column.timestampName());
                }
                words.add(column.words().stream()
                        .map(word -> word == null ? null : word.getBytes(StandardCharsets.US_ASCII))
                        .toArray(byte[][]::new));
            }
            CopyIn copy = manager.copyIn("COPY " + rows.table().tableName() + " (" + String.join(", ", names)
                    + ") FROM STDIN (FORMAT BINARY)");
            try {
                buffer.clear().put(SIGNATURE).putInt(0).putInt(0);
                for (int row = 0; row < rows.count(); row++) {
                    buffer.putShort((short) names.size());
                    put(rows, row, columns, words);
                    if (buffer.position() >= CHUNK_BYTES) {
                        copy.writeToCopy(buffer.array(), 0, buffer.position());
                        buffer.clear();
                    }
                }
                buffer.putShort((short) -1);
                copy.writeToCopy(buffer.array(), 0, buffer.position());
                long copied = copy.endCopy();
                if (copied != rows.count()) {
                    throw new SQLException("COPY took " + copied + " rows of " + rows.count());
                }
            } finally {
                if (copy.isActive()) {
                    copy.cancelCopy();
                }
            }
        }

        private void put(TableRows rows, int row, List<Column> columns, List<byte[][]> words) {
            for (int i = 0; i < columns.size(); i++) {
                ColumnKind kind = columns.get(i).kind();
                if (kind.isWide() && rows.text(row, i) != null) {
                    putWhole(new BigInteger(rows.text(row, i)));
                    continue;
                }
                if (kind.isText()) {
                    String text = rows.text(row, i);
                    putBytes(text == null ? null : text.getBytes(StandardCharsets.UTF_8));
                    continue;
                }
                long value = rows.number(row, i);
                if (value == TableRows.ABSENT) {
                    putBytes(null);
                    continue;
                }
                switch (kind) {
                    case ID -> buffer.putInt(Integer.BYTES).putInt((int) value);
                    case FLAG -> buffer.putInt(1).put((byte) value);
                    case DECIMAL -> putNumeric(value);
                    case WORD -> putBytes(words.get(i)[(int) value]);
                    case TIME -> {
                        buffer.putInt(Long.BYTES).putLong(value);
                        buffer.putInt(Long.BYTES).putLong(Math.floorDiv(value, 1_000L) - EPOCH_MICROS);
                    }
                    default -> buffer.putInt(Long.BYTES).putLong(value);
                }
            }
        }

        /** A NUMERIC has digits to the base 10,000, so the last one holds the four decimals. No decimal is negative. */
        private void putNumeric(long value) {
            buffer.putInt((4 + NUMERIC_DIGITS) * Short.BYTES);
            buffer.putShort(NUMERIC_DIGITS).putShort((short) (NUMERIC_DIGITS - 2));
            buffer.putShort((short) 0).putShort((short) FieldKind.DECIMALS);
            for (long place = FIRST_NUMERIC_PLACE; place > 0; place /= NUMERIC_BASE) {
                buffer.putShort((short) (value / place % NUMERIC_BASE));
            }
        }

        /** A whole number as a NUMERIC, whose digits to the base 10,000 come the highest first. */
        private void putWhole(BigInteger value) {
            String digits = value.abs().toString();
            int count = (digits.length() + DIGITS_PER_PLACE - 1) / DIGITS_PER_PLACE;
            buffer.putInt((4 + count) * Short.BYTES).putShort((short) count).putShort((short) (count - 1));
            buffer.putShort(value.signum() < 0 ? NUMERIC_NEGATIVE : 0).putShort((short) 0);
            for (int behind = count - 1; behind >= 0; behind--) {
                int end = digits.length() - behind * DIGITS_PER_PLACE;
                buffer.putShort((short) Integer.parseInt(digits, Math.max(0, end - DIGITS_PER_PLACE), end, 10));
            }
        }

        private void putBytes(byte[] bytes) {
            if (bytes == null) {
                buffer.putInt(-1);
            } else {
                buffer.putInt(bytes.length).put(bytes);
            }
        }
    }
}
