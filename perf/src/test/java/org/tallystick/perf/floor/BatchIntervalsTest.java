package org.tallystick.perf.floor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class BatchIntervalsTest {
    private final BatchIntervals intervals = new BatchIntervals();

    /** A disk that is throttled below 700 µs. */
    private static long p99Ns(long intervalNs) {
        return intervalNs < 700_000 ? 10_000_000 : intervalNs + 400_000;
    }

    @Test
    void shouldSkipIntervalsThatCannotWin() {
        intervals.search(intervalNs -> intervalNs == 0 ? BatchIntervals.FAILED : intervalNs + 200_000);

        assertEquals("0: failed; 125: 325; 250: 450", intervals.describe());
        assertEquals(125_000, intervals.bestNs());
    }

    @Test
    void shouldIgnoreOneLuckyTrial() {
        Set<Long> tried = new HashSet<>();

        intervals.search(intervalNs -> tried.add(intervalNs) && intervalNs == 0 ? 400_000 : p99Ns(intervalNs));

        assertEquals(700_000, intervals.bestNs());
    }

    @Test
    void shouldReplaceAnIntervalOnlyIfItsRoundsStaySlow() {
        intervals.search(BatchIntervalsTest::p99Ns);

        intervals.add(700_000, 9_000_000);
        assertEquals(700_000, intervals.bestNs());
        intervals.add(700_000, 9_000_000);
        intervals.add(700_000, 9_000_000);
        assertEquals(1_000_000, intervals.bestNs());
    }
}
