package org.tallystick.archive.store;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.PGProperty;
import org.tallystick.archive.table.ExportException;

/** A connection to the first suitable host of an address, with a server process that no other client shares. */
final class PostgresSession implements AutoCloseable {
    private static final Driver DRIVER = new Driver();
    private static final String BACKEND = "SELECT pg_backend_pid()";

    /** A pooler that lends its sessions shows that within so many rounds, even under load. */
    private static final int POOLER_ROUNDS = 30;

    /** A pooler in session mode lets a second client wait if its pool is used up. */
    private static final int POOLER_WAIT_MS = 5_000;

    static {
        // The driver's warnings quote lines of a service's file, which may hold a password.
        DRIVER.getParentLogger().setLevel(Level.OFF);
    }

    private final Properties server;
    private final Connection connection;
    private String backend;
    private boolean isProxied;

    private PostgresSession(Properties server) throws SQLException {
        this.server = server;
        connection = logIn();
    }

    /**
     * Tries the hosts in their order. The driver could do so too, but it gives all hosts one timeout, which a silent host
     * uses up, and one {@code sslmode}. It also finds no password for a list, and reports only the last host's failure.
     *
     * @param writes whether only a primary is suitable
     */
    static PostgresSession open(PostgresAddress address, boolean writes) throws SQLException {
        List<Properties> servers = address.servers(System.getenv());
        StringJoiner problems = new StringJoiner("; ");
        SQLException last = null;
        for (Properties server : servers) {
            try {
                return open(server, writes);
            } catch (SQLException e) {
                String host = PGProperty.PG_HOST.getOrDefault(server) + ":" + PGProperty.PG_PORT.getOrDefault(server);
                problems.add((servers.size() > 1 ? host + ": " : "") + explain(e));
                last = new SQLException(problems.toString(), e.getSQLState(), e);
                if (!PostgresFailures.isOutage(last)) {
                    break;
                }
            }
        }
        throw last;
    }

    private static PostgresSession open(Properties server, boolean writes) throws SQLException {
        try {
            PostgresSettings.secure(server, Path.of(System.getProperty("user.home"), ".postgresql"));
        } catch (SQLException e) {
            throw new SQLException(e.getMessage(), PostgresFailures.REJECTED, e);
        }
        server.putIfAbsent(PGProperty.TCP_KEEP_ALIVE.getName(), "true");
        server.putIfAbsent(PGProperty.SOCKET_FACTORY.getName(), KeepAliveSockets.class.getName());
        PostgresSession session = new PostgresSession(server);
        try {
            session.verify(writes);
            return session;
        } catch (SQLException | ExportException e) {
            session.close();
            throw e;
        }
    }

    private static String explain(SQLException failure) {
        String message = failure.getMessage();
        if (message.contains("does not support SSL")) {
            return message + " Turn on TLS there. If a tunnel encrypts, or the network is private, state"
                    + " sslmode=disable in the address";
        }
        Throwable reason =
                failure.getCause() == null ? null : failure.getCause().getCause();
        return PostgresFailures.isOfNetwork(reason) ? message + " (" + reason + ")" : message;
    }

    /** The new connection waits for each answer only as long as for its socket. */
    private Connection logIn() throws SQLException {
        Properties settings = new Properties(server);
        PGProperty.SOCKET_TIMEOUT.set(settings, PGProperty.CONNECT_TIMEOUT.getInt(server));
        try {
            return DRIVER.connect("jdbc:postgresql://", settings);
        } catch (SQLException e) {
            throw new SQLException(e.getMessage(), PostgresFailures.stateOfLogin(e), e);
        }
    }

    /** Changes nothing in the session, because other clients of a pooler may get it next. */
    private void verify(boolean writes) throws SQLException {
        if (writes && "on".equals(ask(connection, "SHOW transaction_read_only"))) {
            throw new SQLException("the server is a replica, or read-only", PostgresFailures.READ_ONLY);
        }
        backend = ask(connection, BACKEND);
        isProxied = !backend.equals(
                Integer.toString(connection.unwrap(PGConnection.class).getBackendPID()));
        if (isProxied && isShared()) {
            throw new SQLException(sharedSession(), PostgresFailures.REJECTED);
        }
        // An index or a migration may take any time.
        connection.setNetworkTimeout(
                Runnable::run, (int) TimeUnit.SECONDS.toMillis(PGProperty.SOCKET_TIMEOUT.getInt(server)));
    }

    static String sharedSession() {
        return "a pooler lends this connection's session to other clients, as PgBouncer does in transaction mode."
                + " The store's lock and settings need a session of their own: name the server's own port, or a pool"
                + " in session mode";
    }

    /** A pooler lends either its last used session, which a second client then gets, or each session in turn. */
    private boolean isShared() throws SQLException {
        boolean isLent = false;
        try (Connection other = logIn()) {
            other.setNetworkTimeout(Runnable::run, POOLER_WAIT_MS);
            for (int round = 0; round < POOLER_ROUNDS && !isLent; round++) {
                // Two clients that take turns could keep their sessions in a pool of two.
                isLent = round % 3 == 0
                        ? backend.equals(ask(other, BACKEND))
                        : !backend.equals(ask(connection, BACKEND));
            }
            return isLent;
        } catch (SQLException e) {
            // The pool has no second session, and has not lent this one.
            return isLent || !backend.equals(ask(connection, BACKEND));
        }
    }

    /** Asks through a new connection whether the server is silent, or has ended this session. For any thread. */
    boolean isLost() {
        try (Connection other = logIn()) {
            // In a pool that is used up, the query would wait.
            return !isProxied && "0".equals(ask(other, "SELECT count(*) FROM pg_stat_activity WHERE pid = " + backend));
        } catch (SQLException e) {
            return PostgresFailures.isOfNetwork(e);
        }
    }

    private static String ask(Connection through, String query) throws SQLException {
        try (Statement statement = through.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() ? row.getString(1) : "";
        }
    }

    Connection connection() {
        return connection;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
