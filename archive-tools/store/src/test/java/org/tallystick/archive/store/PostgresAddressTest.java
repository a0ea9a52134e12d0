package org.tallystick.archive.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.archive.table.ExportException;

/** Addresses as the driver understands them; nothing connects. */
final class PostgresAddressTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "postgres://tally:x@market_db/market | market_db 5432 market tally x tallystick",
                "postgresql://tally:x@my_app_db_1.9lan:6432/m?schema=day | my_app_db_1.9lan 6432 m tally x day",
                "postgres://tally:x@[::1]:6432/a+b%20c | [::1] 6432 a+b c tally x tallystick",
                "postgres://me%40corp:p%40%2Fs+@db/m | db 5432 m me@corp p@/s+ tallystick",
                "postgres://tally:p@s:s #;&100%@db/m | db 5432 m tally p@s:s #;&100% tallystick",
                "postgres://tally:12/s?s@db/m?schema=d | db 5432 m tally 12/s?s d",
                "postgres://db:1/m?user=me@corp&password=a/b&schema=a%26b | db 1 m me@corp a/b a&b"
            })
    void shouldRead(String text, String expected) {
        PostgresAddress address = PostgresAddress.parse(text);

        Properties read = address.servers(Map.of()).get(0);
        assertEquals(
                expected,
                String.join(
                        " ",
                        read.getProperty("PGHOST"),
                        read.getProperty("PGPORT"),
                        read.getProperty("PGDBNAME"),
                        read.getProperty("user"),
                        read.getProperty("password"),
                        address.schema()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"postgres://u:hidden@db", "postgres://u:hidden@/m", "postgres://u:hidden/m", "postgres:hidden"})
    void shouldRefuseWithoutShowingThePassword(String text) {
        ExportException failure = assertThrows(ExportException.class, () -> PostgresAddress.parse(text));

        assertFalse(failure.toString().contains("hidden"), failure::toString);
    }
}
