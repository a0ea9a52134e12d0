package org.tallystick.perf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.perf.rig.BenchNotes;

/** Long work takes several steps, and an engine that starts in the middle of it comes to the same end. */
class LongWorkBenchmarkTest {
    @Test
    void shouldEndAlikeFromASnapshotInTheMiddle() throws IOException {
        BenchNotes notes = BenchNotes.begin("steps", null);

        new LongWorkBenchmark(15_000, 50_000, 1).run(null, notes, (what, unit, done, total) -> {});

        assertEquals(0, notes.details().path("doubts").asInt(-1));
        assertEquals(5, notes.table().size());
        for (List<String> row : notes.table().subList(1, 5)) {
            assertTrue(Integer.parseInt(row.get(1)) >= 3, row::toString);
        }
    }
}
