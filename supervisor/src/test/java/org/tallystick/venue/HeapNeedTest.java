package org.tallystick.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default heaps, and the other files that name them. */
final class HeapNeedTest {
    @Test
    void shouldGrowWithTheShardsThatAPartServes() {
        assertEquals("4g", PartKind.HTTP.heap.byDefault(1));
        assertEquals("8g", PartKind.HTTP.heap.byDefault(2));
        assertEquals("1g", PartKind.EXPORT.heap.byDefault(2));
        assertEquals("256m", PartKind.RELAY.heap.byDefault(2));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HTTP   | scripts/tally                             | gateway\\) size=%s
            FIX    | scripts/tally                             | fix\\) size=%s
            HTTP   | scripts/kubernetes/tallystick/values.yaml | \\ngateway:(\\n .*){0,5}\\n  heap: %s
            FIX    | scripts/kubernetes/tallystick/values.yaml | \\nfix:(\\n .*){0,5}\\n  heap: %s
            BINARY | scripts/kubernetes/tallystick/values.yaml | \\nbinary:(\\n .*){0,5}\\n  heap: %s
            FEED   | scripts/kubernetes/tallystick/values.yaml | \\nfeed:(\\n .*){0,5}\\n  heap: %s
            FEED   | compose.yaml                              | \\["feed".*\\n.*\\n.*-Xmx%s
            FEED   | docs/reference/units.md                   | -Xmx%s.*\\n.*tally feed
            BINARY | docs/reference/units.md                   | -Xmx%s.*\\n.*\\n.*tally binary
            """)
    void shouldBeTheDefaultEverywhere(PartKind kind, String file, String pattern) throws IOException {
        Pattern expected = Pattern.compile(pattern.formatted(kind.heap.byDefault(1)));

        assertTrue(expected.matcher(Files.readString(Path.of("..", file))).find(), expected + " in " + file);
    }
}
