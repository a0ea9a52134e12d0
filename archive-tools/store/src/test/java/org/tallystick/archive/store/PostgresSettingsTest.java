package org.tallystick.archive.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.archive.table.ExportException;

/** What the driver gets of libpq's parameters and variables; nothing connects. */
final class PostgresSettingsTest {
    @TempDir
    private Path ownFolder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.1/m                             |                                  | sslmode=prefer
            [::1]/m                                 | PGSSLMODE=                       | sslmode=prefer
            10.0.0.1/m                              |                                  | sslmode=require
            10.0.0.1/m?sslmode=disable              | PGSSLMODE=require                | sslmode=disable
            10.0.0.1/m                              | PGSSLMODE=disable                | sslmode=disable
            10.0.0.1/m?ssl=true                     |                                  | sslmode=verify-full
            127.0.0.1/m                             | PGSSLMODE=verify-full            | sslmode=verify-full
            127.0.0.1/m?ssl_mode=verify-full        |                                  | sslmode=verify-full
            127.0.0.1/m                             | PGREQUIRESSL=1                   | sslmode=require
            127.0.0.1/m?sslmode=require             | PGSSLROOTCERT=ca.pem             | sslmode=verify-ca
            127.0.0.1/m?sslrootcert=ca.pem          |                                  | sslmode=verify-ca
            127.0.0.1/m?sslrootcert=system          |                                  | sslmode=verify-full
            127.0.0.1/m                             | PGSSLCERT=me.crt                 | sslcert=me.crt
            127.0.0.1/m                             | PGSSLKEY=me.key                  | sslkey=me.key
            127.0.0.1/m?channel_binding=require     |                                  | channelBinding=require
            127.0.0.1/m                             | PGCHANNELBINDING=require         | channelBinding=require
            127.0.0.1/m                             | PGGSSENCMODE=require             | gssEncMode=require
            127.0.0.1/m                             | PGREQUIREAUTH=md5                | requireAuth=md5
            127.0.0.1/m?target_session_attrs=standby|                                  | targetServerType=secondary
            127.0.0.1/m?options=-c+a=1%20-c+b=2     |                                  | options=-c a=1 -c b=2
            127.0.0.1/m                             | PGSSLMINPROTOCOLVERSION=TLSv1.2  | PGDBNAME=m
            127.0.0.1/m                             | PGDATA=/var/lib/postgresql       | PGPORT=5432
            127.0.0.1/m                             | PGPORT=6432                      | PGPORT=6432
            127.0.0.1:7432/m                        | PGPORT=6432                      | PGPORT=7432
            ann@127.0.0.1/m                         | PGPASSWORD=a&b                   | password=a&b
            """)
    void shouldHonour(String address, String variable, String expected) throws SQLException {
        String name = expected.split("=")[0];

        assertEquals(expected, name + "=" + servers(address, variable).get(0).getProperty(name));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.1/m?sslmod=require              |                                  | parameter sslmod
            127.0.0.1/m?sslcrl=revoked.pem          |                                  | parameter sslcrl
            127.0.0.1/m?ssl=yes                     |                                  | parameter ssl
            127.0.0.1/m?host=10.0.0.1               |                                  | parameter host
            127.0.0.1/m?target_session_attrs=best   |                                  | any, primary or standby
            127.0.0.1/m?password=a&hidden           |                                  | after the password
            127.0.0.1/m?ssl=true                    | PGSSLMODE=prefer                 | allows plain text
            127.0.0.1/m?sslmode=prefer              | PGSSLROOTCERT=ca.pem             | would ignore sslrootcert
            127.0.0.1/m?sslmode=require             | PGSSLROOTCERT=system             | needs sslmode=verify-full
            127.0.0.1/m                             | PGSSLCRL=revoked.pem             | variable PGSSLCRL
            127.0.0.1/m                             | PGREQUIREPEER=postgres           | variable PGREQUIREPEER
            127.0.0.1/m                             | PGHOSTADDR=10.0.0.1              | variable PGHOSTADDR
            127.0.0.1/m                             | PGSSLMINPROTOCOLVERSION=TLSv1.3  | variable PGSSLMINPROTOCOLVERSION
            ann:hidden@127.0.0.1/m                  | PGSERVICE=of_no_file             | the service of_no_file
            ann:hidden@127.0.0.1:99999/m            |                                  | 1 to 65535
            """)
    void shouldRefuseWhatTheDriverWouldIgnore(String address, String variable, String cause) {
        ExportException failure = assertThrows(ExportException.class, () -> servers(address, variable));

        assertTrue(failure.getMessage().contains(cause), failure::getMessage);
        assertFalse(failure.getMessage().contains("hidden"), failure::getMessage);
    }

    @Test
    void shouldGiveEachHostOfAListItsOwnPortAndMode() throws SQLException {
        assertEquals(
                List.of("127.0.0.1 5432 prefer", "[fd00::1] 6432 require", "[fd00::2] 5432 require"),
                servers("127.0.0.1,[fd00::1]:6432,[fd00::2]/m", null).stream()
                        .map(server -> server.get("PGHOST") + " " + server.get("PGPORT") + " " + server.get("sslmode"))
                        .toList());
    }

    @Test
    void shouldTreatTheUsersOwnFilesAsLibpqDoes() throws IOException, SQLException {
        Files.createFile(ownFolder.resolve("root.crt"));
        assertEquals("verify-ca", servers("10.0.0.1/m", null).get(0).getProperty("sslmode"));

        Files.createFile(ownFolder.resolve("root.crl"));
        assertThrows(ExportException.class, () -> servers("10.0.0.1/m", null));
    }

    @Test
    void shouldPassOnSettingsButNoPassword() {
        assertEquals(
                Map.of("PGSSLMODE", "a", "PGPASSFILE", "b"),
                PostgresSettings.withoutPasswords(Map.of(
                        "PGSSLMODE", "a", "PGPASSFILE", "b", "PGPASSWORD", "c", "PGSSLPASSWORD", "d", "HOME", "e")));
    }

    private List<Properties> servers(String address, String variable) throws SQLException {
        List<Properties> servers = PostgresAddress.parse("postgres://" + address)
                .servers(variable == null ? Map.of() : Map.of(variable.split("=")[0], variable.split("=", 2)[1]));
        for (Properties server : servers) {
            PostgresSettings.secure(server, ownFolder);
        }
        return servers;
    }
}
