package org.tallystick.perf.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.node.Threading;
import org.tallystick.node.machine.CpuSample;

class AdviceTest {
    @ParameterizedTest
    @CsvSource({
        "1, true,   6,  99, 5.9,  0,  1, 200, DEDICATED, keeps 5 cores busy",
        "3, true,  18,  18,  18,  4,  1, 500, DEDICATED, keeps 15 cores busy",
        "1, false,  8,  99,   8,  0,  1, 200, AUTO, does not report",
        "3, true,   4,  99,   4,  0,  1, 200, AUTO, needs 5 usable cores and this machine has 4",
        "1, true,  64, 2.9, 2.9,  0,  1, 200, AUTO, needs 3 usable cores and this machine has 2",
        "1, true,   8,  99,   8, 25,  1, 200, AUTO, withholds CPU time",
        "1, true,   8,  99,   8,  0,  1, 700, AUTO, p99 of a sync",
        "3, true,  17,  99,  17,  0,  1, 200, AUTO, dedicated needs 18 usable",
        "1, true,  64,   8,   8,  0,  1, 200, AUTO, a quota shares",
        "1, true,   8,  99,   5,  0,  1, 200, AUTO, leaves 5.0 cores idle",
        "1, true,   8,  99,   8,  0, 30, 200, AUTO, not clearly more punctual"
    })
    void shouldAdviseDedicatedOnlyWhereNothingSpeaksAgainstIt(
            int nodes,
            boolean known,
            int cpus,
            double quota,
            double idleCores,
            long stolenPercent,
            long gapUs,
            long spunSyncUs,
            Threading expected,
            String reason) {
        CpuSample calm = new CpuSample(100, known, cpus, quota, idleCores, 0, 0, 0);
        CpuSample loaded = new CpuSample(100, known, cpus, quota, 0, stolenPercent, 0, 0);

        Advice advice =
                Advice.of(nodes, phase(60, calm), phase(gapUs, calm), phase(200, calm), phase(spunSyncUs, loaded));

        assertEquals(expected, advice.threading());
        assertTrue(advice.reason().contains(reason), advice.reason());
    }

    private static Phase phase(long timeUs, CpuSample cpu) {
        Histogram times = new Histogram(3);
        times.recordValue(1000 * timeUs);
        return new Phase(times, cpu);
    }
}
