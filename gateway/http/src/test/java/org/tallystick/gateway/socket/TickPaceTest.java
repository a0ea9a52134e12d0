package org.tallystick.gateway.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class TickPaceTest {
    private final TickPace pace = new TickPace();

    @Test
    void shouldBatchByTheNumberOfSockets() {
        assertEquals(100_000, pace.gapNs(1, 1, 0));
        assertEquals(10_000_000, pace.gapNs(100, 1, 0));
        assertEquals(100_000_000, pace.gapNs(5000, 1, 0));
    }

    @Test
    void shouldBatchUnderLastingLoadButNotAfterOneBurst() {
        long gapNs = pace.gapNs(1, 5000, 0);
        assertEquals(100_000, gapNs);
        for (int i = 0; i < 10; i++) {
            gapNs = pace.gapNs(1, gapNs / 20_000, 0);
        }
        assertEquals(10_000_000, gapNs, "at 50,000 events a second");
        assertEquals(100_000, pace.gapNs(1, 1, 0));
    }

    @Test
    void shouldLeaveTheMarketTimeAfterALongTick() {
        assertEquals(4_000_000, pace.gapNs(1, 1, 2_000_000));
        assertEquals(205_000_000, pace.gapNs(1000, 1, 200_000_000));
    }

    @Test
    void shouldRestOnlyAfterTwoTicksWithoutActivity() {
        TickPace resting = new TickPace();
        resting.onActivity(0);
        assertEquals(TickPace.TICK_NS, resting.longestGapNs(TickPace.TICK_NS));
        assertEquals(TickPace.REST_NS, resting.longestGapNs(2 * TickPace.TICK_NS));

        resting.onActivity(TickPace.REST_NS);
        assertEquals(TickPace.TICK_NS, resting.longestGapNs(TickPace.REST_NS));
    }
}
