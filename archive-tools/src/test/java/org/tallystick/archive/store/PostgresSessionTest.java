package org.tallystick.archive.store;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.tallystick.archive.export.TestPostgres;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;

/** Connections to a real server: lists of hosts, TLS, poolers and lost sessions. */
@Tag("process")
final class PostgresSessionTest {
    private static final Path PGBOUNCER = Path.of("/usr/sbin/pgbouncer");
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

    @TempDir
    private Path folder;

    private final String address = TestPostgres.newAddress();

    @Test
    void shouldPassOverHostsThatAreDownOrSilent() throws IOException {
        try (ServerSocket silent = new ServerSocket(TestPorts.free(), 1, InetAddress.getLoopbackAddress())) {
            String hosts = "@127.0.0.1:" + TestPorts.free() + ",127.0.0.1:" + silent.getLocalPort() + ",";

            assertEquals(
                    Optional.empty(),
                    StoreLock.holderOf(address.replace("@", hosts) + "&connect_timeout=3&sslmode=disable"));
        }
    }

    @Test
    void shouldNotWaitForAnotherHostAfterARejectedLogin() {
        String wrong = address.replace("postgres:secret", "nobody:secret")
                .replace("/postgres?", ",127.0.0.1:" + TestPorts.free() + "/postgres?");

        assertFalse(PostgresFailures.isOutage(assertThrows(ExportException.class, () -> StoreLock.holderOf(wrong))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sslmode=require", "sslmode=misspelt", "channel_binding=require", "require_auth=md5"})
    void shouldNotWaitForAServerThatLacksAProtection(String setting) {
        assertFalse(PostgresFailures.isOutage(
                assertThrows(ExportException.class, () -> StoreLock.holderOf(address + "&" + setting))));
    }

    @Test
    void shouldLetASlowStatementEnd() throws SQLException {
        try (PostgresSession session = PostgresSession.open(PostgresAddress.parse(address), true);
                Statement statement = session.connection().createStatement()) {
            new SessionWatch(() -> session, CHECK_INTERVAL).during(() -> statement.execute("SELECT pg_sleep(0.3)"));

            assertTrue(session.connection().isValid(0));
        }
    }

    /** The session does not learn of its end, because it reads nothing, as behind a cut link. */
    @Test
    void shouldAbortTheConnectionOfASessionThatTheServerHasEnded() throws SQLException {
        try (PostgresSession session = PostgresSession.open(PostgresAddress.parse(address), true);
                Connection other = TestPostgres.connect(address);
                Statement statement = other.createStatement()) {
            Connection watched = session.connection();
            statement.execute("SELECT pg_terminate_backend("
                    + watched.unwrap(PGConnection.class).getBackendPID() + ")");
            assertFalse(isClosed(watched));

            new SessionWatch(() -> session, CHECK_INTERVAL).during(() -> Polling.await(() -> isClosed(watched)));
        }
    }

    private static boolean isClosed(Connection connection) {
        return assertDoesNotThrow(connection::isClosed);
    }

    @Test
    void shouldWriteNothingInASessionThatAnotherClientHasReset() throws SQLException {
        try (RowStore store = RowStore.at(address)) {
            store.open(ExportOptions.ALL);
            store.begin();
            store.run("RESET ALL");

            assertTrue(
                    assertThrows(SQLException.class, store::begin).getMessage().contains("pooler"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"transaction", "transaction\nserver_round_robin = 1\nmin_pool_size = 2", "statement"})
    void shouldRefuseAPoolerThatLendsSessions(String mode) throws IOException, InterruptedException {
        throughPooler(mode, pooled -> {
            try (RowStore store = RowStore.at(pooled)) {
                ExportException failure = assertThrows(ExportException.class, () -> store.open(ExportOptions.ALL));

                assertTrue(failure.getMessage().contains("a pooler lends"), failure::getMessage);
                assertFalse(StoreLock.isOutOfReach(failure));
            }
            assertEquals(Optional.empty(), StoreLock.holderOf(address));
        });
    }

    @Test
    void shouldHoldTheLockThroughAPoolerInSessionMode() throws IOException, InterruptedException {
        throughPooler("session", pooled -> {
            try (RowStore store = RowStore.at(pooled)) {
                store.open(ExportOptions.ALL);

                assertTrue(StoreLock.holderOf(address).isPresent());
            }
        });
    }

    private void throughPooler(String mode, Consumer<String> test) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(PGBOUNCER), PGBOUNCER + " is not installed");
        int serverPort = URI.create(address).getPort();
        int port = TestPorts.free();
        Path settings = Files.writeString(folder.resolve("pool.ini"), """
                [databases]
                postgres = host=127.0.0.1 port=%d user=postgres
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = %s
                %s
                """.formatted(
                        serverPort, port, mode, "root".equals(System.getProperty("user.name")) ? "user = nobody" : ""));
        Process pooler = new ProcessBuilder(PGBOUNCER.toString(), settings.toString())
                .redirectError(folder.resolve("pool.log").toFile())
                .start();
        try {
            Polling.await(() -> listens(port));
            test.accept(address.replace("localhost:" + serverPort, "127.0.0.1:" + port));
        } finally {
            pooler.destroyForcibly().waitFor();
        }
    }

    private static boolean listens(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }
}
