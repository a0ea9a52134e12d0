package org.tallystick.flow.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

/** Which series of samples count as flat, and which as growing. */
final class TrendTest {
    private static final int SAMPLES = 120;
    private static final long MB = 1 << 20;

    /** Samples half a minute apart, of processes that end after some of them. */
    private static List<Sample> samples(Measure measure, int ofOneProcess, IntToLongFunction value) {
        List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < SAMPLES; i++) {
            long[] values = new long[Measure.values().length];
            Arrays.fill(values, Measure.NONE);
            values[measure.ordinal()] = value.applyAsLong(i);
            samples.add(new Sample(i / ofOneProcess, Duration.ofSeconds(30L * (i % ofOneProcess)), values));
        }
        return samples;
    }

    private static Trend trend(Measure measure, int ofOneProcess, IntToLongFunction value) {
        return Trend.of(measure, samples(measure, ofOneProcess, value)).orElseThrow();
    }

    @Test
    void shouldSeeALeak() {
        Trend trend = trend(Measure.OWN_BYTES, SAMPLES, i -> 340 * MB + i * MB);

        assertEquals(Trend.Verdict.GROWS, trend.verdict());
        assertEquals("memory of its own grew from 374 MB to 467 MB over the run", trend.growth());
    }

    @Test
    void shouldSeeALeakThatEveryRestartHides() {
        Trend trend = trend(Measure.OWN_BYTES, SAMPLES / 4, i -> 340 * MB + i % (SAMPLES / 4) * 4 * MB);

        assertEquals(Trend.Verdict.GROWS, trend.verdict());
        assertTrue(trend.growth().endsWith(" in a process that ran for 14 min"), trend::growth);
    }

    @Test
    void shouldSeeWhatNoRestartHeals() {
        Trend trend = trend(Measure.SNAPSHOT_RECORDINGS, 6, i -> 4 + i / 10);

        assertEquals(Trend.Verdict.GROWS, trend.verdict());
        assertEquals("snapshot recordings grew from 5 to 14 over the run", trend.growth());
    }

    @Test
    void shouldTakeNoiseForFlat() {
        Trend trend = trend(Measure.OWN_BYTES, SAMPLES / 4, i -> 340 * MB + i % 7 * 10 * MB);

        assertEquals(Trend.Verdict.FLAT, trend.verdict());
        assertEquals("", trend.growth());
        assertEquals(400 * MB, trend.greatest());
    }

    @Test
    void shouldNotCountTheFirstMinuteOfAProcess() {
        Trend trend = trend(Measure.THREADS, SAMPLES, i -> i < 2 ? 1 : 17);

        assertEquals(Trend.Verdict.FLAT, trend.verdict());
        assertEquals(17, trend.start());
    }

    @Test
    void shouldLetTheLogGrow() {
        assertEquals(
                Trend.Verdict.FREE,
                trend(Measure.LOG_BYTES, SAMPLES, i -> i * MB).verdict());
    }

    @Test
    void shouldSayWhenNoProcessRanForLongEnough() {
        assertEquals(
                Trend.Verdict.TOO_SHORT, trend(Measure.THREADS, 2, i -> 17 + i).verdict());
    }
}
