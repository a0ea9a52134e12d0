package org.tallystick.flow.paper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Small numbers as the times of a latency file. A slash stands for the end of a line. */
final class LatencyTimesTest {
    private static final long START_NS = 1_767_603_600_000_000_000L;

    @TempDir
    private Path folder;

    private long delayAtStart(String rows, long startNs) throws IOException {
        Path file = Files.writeString(folder.resolve("latency.csv"), "time;entry_ns\n" + rows.replace('/', '\n'));
        Latency latency = Latency.read(file, warning -> {});
        latency.misses(startNs);
        return latency.delayNs(Latency.Leg.ENTRY, startNs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            46027.375;1/46027.5;2/        | 1
            46027,375;1/46027,5;2/        | 1
            46027;1/46028;2/              | 1
            0.375;1/0.5;2/                | 1
            0;1/46027.5;2/                | 2
            2026-01-05 09:00;1/46028;2/   | 2
            """)
    void shouldRejectDayNumbers(String rows, int row) {
        String said = assertThrows(IOException.class, () -> delayAtStart(rows, START_NS))
                .getMessage();

        assertTrue(said.contains("latency.csv row " + row) && said.contains("day number"), said);
    }

    @ParameterizedTest
    @CsvSource({
        "46027;7/46028;2/, 46027",
        "0;7/," + START_NS,
        "46027.375;7/," + START_NS,
        "46027;7/2026-01-05 12:00;2/," + START_NS
    })
    void shouldReadSmallTimesThatCannotMislead(String rows, long startNs) throws IOException {
        assertEquals(7, delayAtStart(rows, startNs));
    }
}
