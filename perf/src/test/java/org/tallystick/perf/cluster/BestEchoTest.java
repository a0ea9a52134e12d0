package org.tallystick.perf.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.RoundResult;

@Tag("process")
final class BestEchoTest {
    @Test
    void shouldCompareEachValidRoundWithTheFastestEcho() throws IOException {
        BenchNotes notes = BenchNotes.begin("defaults", null);
        for (int round = 1; round <= 3; round++) {
            notes.round("echo", round, secondWith(100));
            notes.round("echo+local", round, secondWith(200 * round));
        }

        BestEcho.noteRatio(notes, Map.of(1, 100.0, 3, 300.0));

        BenchRun.Value ratio = TinyRuns.value(notes.finish(), BestEcho.RATIO);
        assertEquals(0.5, ratio.value());
        assertEquals(">=", ratio.relation());
        assertEquals("local", notes.details().get("best_echo_threading").asText());
    }

    private static RoundResult secondWith(int answers) {
        Histogram times = new Histogram(3);
        times.recordValueWithCount(1, answers);
        return RoundResult.ofTimes(0, 1_000_000_000, times);
    }
}
