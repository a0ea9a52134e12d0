package org.tallystick.terminal.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

final class FiguresTest {
    private static String percentiles(int samples) {
        Histogram ns = new Histogram(3);
        for (int i = 0; i < samples; i++) {
            ns.recordValue(2_000);
        }
        return Figures.percentiles(ns, 50, 99, 99.9);
    }

    @Test
    void shouldGivePercentilesThatTenSamplesLieBeyond() {
        assertEquals("", percentiles(0));
        assertEquals("", percentiles(19));
        assertEquals("p50 2 µs, max 2 µs", percentiles(20));
        assertEquals("p50 2 µs, max 2 µs", percentiles(999));
        assertEquals("p50 2 µs, p99 2 µs, max 2 µs", percentiles(1_000));
        assertEquals("p50 2 µs, p99 2 µs, p99.9 2 µs, max 2 µs", percentiles(10_000));
    }

    @Test
    void shouldGiveTheRateOfAThousandCommands() {
        assertEquals("2.00 s", Figures.time(2_000_000_000L, 999, "rows"));
        assertEquals("2.00 s, 500 rows a second", Figures.time(2_000_000_000L, 1_000, "rows"));
    }
}
