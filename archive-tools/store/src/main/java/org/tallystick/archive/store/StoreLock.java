package org.tallystick.archive.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.tallystick.archive.table.ExportException;

/** The advisory lock that lets only one export feed a PostgreSQL schema. The server releases it when the session ends. */
public final class StoreLock {
    /** One half of the lock's key; the other is of the schema. */
    private static final int KEY = 7110;

    /** A server takes a moment to notice that a process was killed. A lock_timeout of the user's takes precedence. */
    private static final String TIMEOUT = "10s";

    private static final String NOT_AVAILABLE = "55P03";
    private static final int QUERY_TIMEOUT_MS = 15_000;

    /** With these, the server ends the session of a host that has been silent for 25 s. An operator's own values stay. */
    private static final String KEEP_ALIVE = """
            SELECT set_config(name, wanted, false)
            FROM pg_settings JOIN (VALUES ('tcp_keepalives_idle', '10'), ('tcp_keepalives_interval', '5'),
                ('tcp_keepalives_count', '3'), ('tcp_user_timeout', '25000')) AS own(name, wanted) USING (name)
            WHERE source = 'default' OR reset_val = '0'""";

    private static final String HOLDER = """
            SELECT concat('backend ', pid, ' for ' || host(client_addr), ', connected since ' || date_trunc('second', backend_start))
            FROM pg_locks LEFT JOIN pg_stat_activity USING (pid)
            WHERE locktype = 'advisory' AND granted AND pid <> pg_backend_pid() AND objsubid = 2 AND classid = %d
                AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
                AND objid IN (CAST(hashtext(?) AS oid), CAST(hashtext(?) AS oid))""".formatted(KEY);

    private StoreLock() {}

    /** Takes the lock of a schema for the rest of the session, and commits. */
    static void take(Connection connection, String schema, String storeName) throws SQLException {
        try (Statement settings = connection.createStatement();
                PreparedStatement lock =
                        connection.prepareStatement("SELECT pg_advisory_lock(" + KEY + ", hashtext(?))")) {
            settings.execute("SET client_connection_check_interval TO '1s'");
            settings.execute(KEEP_ALIVE);
            settings.execute("SELECT set_config('lock_timeout', '" + TIMEOUT
                    + "', true) WHERE current_setting('lock_timeout') = '0'");
            lock.setString(1, schema);
            lock.execute();
            connection.commit();
        } catch (SQLException e) {
            if (!NOT_AVAILABLE.equals(e.getSQLState())) {
                throw e;
            }
            connection.rollback();
            throw new ExportException(
                    storeName + " is being fed by another process"
                            + holder(connection, schema, schema)
                                    .map(holder -> " (" + holder + ")")
                                    .orElse("")
                            + ": only one at a time can do that",
                    e);
        }
    }

    /** Who feeds the store at an address, or its first shard. Empty if nobody does, and for a DuckDB file. */
    public static Optional<String> holderOf(String store) {
        if (RowStore.fileOf(store).isPresent()) {
            return Optional.empty();
        }
        PostgresAddress address = PostgresAddress.parse(store);
        try (PostgresSession session = PostgresSession.open(address, true)) {
            Connection connection = session.connection();
            connection.setNetworkTimeout(Runnable::run, QUERY_TIMEOUT_MS);
            return holder(connection, address.schema(), address.schema() + "_shard_0");
        } catch (SQLException e) {
            throw new ExportException(address + ": " + e.getMessage(), e);
        }
    }

    private static Optional<String> holder(Connection connection, String schema, String otherSchema)
            throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(HOLDER)) {
            query.setString(1, schema);
            query.setString(2, otherSchema);
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
            }
        }
    }

    /** Whether a failure only means that another export has the lock, or that the server cannot be written now. */
    public static boolean isOutOfReach(Throwable failure) {
        // With 42P06, another export has just set the schema aside.
        return PostgresFailures.isOutage(failure)
                || PostgresFailures.stateOf(failure).matches("42P06|" + NOT_AVAILABLE);
    }
}
