package org.tallystick.node.counters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RecentMaximumTest {
    private static final long SECOND = 1_000_000_000;

    private final RecentMaximum maximum = new RecentMaximum(-5 * SECOND);

    @Test
    void shouldKeepAValueForAMinuteHoweverOftenItIsRead() {
        maximum.record(9);
        maximum.record(3);
        assertEquals(9, maximum.poll(0));
        assertEquals(9, maximum.poll(0));
        maximum.record(5);
        assertEquals(9, maximum.poll(30 * SECOND));
        assertEquals(9, maximum.poll(60 * SECOND));
        assertEquals(5, maximum.poll(61 * SECOND));
        assertEquals(0, maximum.poll(91 * SECOND));
    }

    @Test
    void shouldReportAStallThatOutlastsTheMinute() {
        maximum.record(500 * SECOND);
        assertEquals(500 * SECOND, maximum.poll(500 * SECOND));
    }
}
