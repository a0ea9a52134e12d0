package org.tallystick.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PartPlanTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http = 127.0.0.1:8080; export = duckdb:export.duckdb                                    | 0 | 1
            http = 127.0.0.1:8080, 127.0.0.1:8081; export = duckdb:export.duckdb                    | 0 | 2
            http = off; export = duckdb:export.duckdb                                               | 1 | 0
            http = 127.0.0.1:8080; export = duckdb:own.duckdb                                       | 1 | 0
            http = 127.0.0.1:8080; export = duckdb:export.duckdb; export.options = --books 1s       | 1 | 0
            http = 127.0.0.1:8080; export = duckdb:export.duckdb; http.options = --keep-history=30d | 1 | 0
            http = 127.0.0.1:8080; export = off                                                     | 0 | 0
            """)
    void shouldRunAnExportOnlyIfTheHistoryCannotStandForIt(
            String conf, int exports, long gateways, @TempDir Path home) {
        Venue venue =
                new Venue(home, new ConfFile(home.resolve("venue.conf"), "nodes = 1\n" + conf.replace("; ", "\n")));

        assertEquals(exports, venue.parts(PartKind.EXPORT).size());
        assertEquals(
                gateways,
                venue.parts.stream().filter(part -> part.hasOption(Part.VIEWS)).count());
    }
}
