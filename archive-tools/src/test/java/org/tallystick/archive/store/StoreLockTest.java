package org.tallystick.archive.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.archive.export.TestPostgres;
import org.tallystick.archive.table.ExportException;
import org.tallystick.node.local.TestPorts;

/** The lock of a PostgreSQL store, on a real server. */
@Tag("process")
final class StoreLockTest {
    private static final String SETTINGS = """
            SELECT concat_ws(' ', current_setting('tcp_keepalives_idle'), current_setting('tcp_keepalives_interval'),
                current_setting('tcp_keepalives_count'), current_setting('tcp_user_timeout'))""";

    @ParameterizedTest
    @CsvSource({"'', 10 5 3 25000", "&options=-c%20tcp_keepalives_idle=7, 7 5 3 25000"})
    void shouldLetTheServerNoticeASilentHostUnlessTheOperatorHasChosen(String options, String expected)
            throws SQLException {
        PostgresAddress address = PostgresAddress.parse(TestPostgres.newAddress() + options);
        try (Connection connection = PostgresSession.open(address, true).connection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);

            StoreLock.take(connection, address.schema(), "the store");

            connection.rollback();
            try (ResultSet row = statement.executeQuery(SETTINGS)) {
                if (!row.next()) {
                    fail("the server shows no settings");
                }
                assertEquals(expected, row.getString(1));
            }
        }
    }

    @Test
    void shouldWaitForAServerThatIsDownButNotForAWrongUser() {
        String down = "postgres://postgres@127.0.0.1:" + TestPorts.free() + "/postgres";
        String wrongUser = TestPostgres.newAddress().replace("postgres:secret", "nobody:secret");

        assertTrue(StoreLock.isOutOfReach(assertThrows(ExportException.class, () -> StoreLock.holderOf(down))));
        assertFalse(StoreLock.isOutOfReach(assertThrows(ExportException.class, () -> StoreLock.holderOf(wrongUser))));
    }
}
