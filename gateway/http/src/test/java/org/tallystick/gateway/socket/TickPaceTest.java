package org.tallystick.gateway.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class TickPaceTest {
    private static final long US = 1_000;
    private static final long MS = 1_000_000;

    private final TickPace pace = new TickPace(0);
    private long nowNs;

    /** Runs a round of equal ticks for 50 sockets each, and returns its duration. */
    private long round(int sockets, long pausedNs, long tookNs) {
        long beginNs = nowNs;
        for (int served = 0; served < sockets; served += 50) {
            nowNs = Math.max(nowNs + tookNs, pace.nextTickNs(nowNs, pausedNs, tookNs, 50));
        }
        return nowNs - beginNs;
    }

    private long lastingRound(int sockets, long pausedNs, long tookNs) {
        round(100 * sockets, pausedNs, tookNs);
        return round(sockets, pausedNs, tookNs);
    }

    @Test
    void shouldBatchByTheNumberOfSockets() {
        assertEquals(100 * US, pace.gapNs(1, 1));
        assertEquals(10 * MS, pace.gapNs(100, 1));
        assertEquals(10 * MS, pace.gapNs(5000, 1));
        assertEquals(20 * MS, lastingRound(1000, 50 * US, 300 * US));
        assertEquals(40 * MS, lastingRound(2000, 50 * US, 300 * US));
    }

    @Test
    void shouldServeAThousandSocketsWithoutAPauseAfterAQuietTime() {
        lastingRound(1000, 50 * US, 300 * US);
        nowNs += TickPace.REST_NS;

        assertEquals(20 * 300 * US, round(1000, 50 * US, 300 * US));
    }

    @Test
    void shouldBatchUnderLastingLoadButNotAfterOneBurst() {
        long gapNs = pace.gapNs(1, 5000);
        assertEquals(100 * US, gapNs);
        for (int i = 0; i < 10; i++) {
            gapNs = pace.gapNs(1, gapNs / 20_000);
        }
        assertEquals(10 * MS, gapNs, "at 50,000 events a second");
        assertEquals(100 * US, pace.gapNs(1, 1));
    }

    @Test
    void shouldLeaveTheMarketTimeAfterALongTick() {
        assertEquals(4 * MS, pace.nextTickNs(0, 2 * MS, 2 * MS, 1));
        assertEquals(1205 * MS, pace.nextTickNs(1000 * MS, 200 * MS, 200 * MS, 1000));
    }

    @Test
    void shouldSlowDownForCostlyWritesAndForLongPausesOfTheMarket() {
        assertEquals(50 * MS, lastingRound(1000, 50 * US, 2 * MS), "four fifths of a core");
        assertEquals(50 * MS, lastingRound(1000, 500 * US, 800 * US), "a fifth of the market's time");
        assertEquals(100 * MS, lastingRound(1000, 2 * MS, 2 * MS), "at most 0.1 ms a socket for that");
    }

    @Test
    void shouldMergeGroupsWhileEncodingIsCostly() {
        pace.onEncoded(1000, 2 * MS);
        assertEquals(TickPace.SMALLEST_GROUP, pace.groupSize());
        for (int i = 0; i < 40; i++) {
            pace.onEncoded(1000, 3 * MS);
        }
        assertEquals(1024, pace.groupSize());
        pace.onEncoded(1000, 2 * MS);
        assertEquals(1024, pace.groupSize());
        for (int i = 0; i < 40; i++) {
            pace.onEncoded(1000, 0);
        }
        assertEquals(TickPace.SMALLEST_GROUP, pace.groupSize());
    }

    @Test
    void shouldRestOnlyAfterTwoRoundsWithoutActivity() {
        assertEquals(TickPace.ROUND_NS, pace.longestGapNs(TickPace.ROUND_NS, 1));
        assertEquals(50 * MS, pace.longestGapNs(TickPace.ROUND_NS, 500));
        assertEquals(TickPace.REST_NS, pace.longestGapNs(2 * TickPace.ROUND_NS, 1));

        pace.onActivity(TickPace.REST_NS);
        assertEquals(TickPace.ROUND_NS, pace.longestGapNs(TickPace.REST_NS, 1));
    }
}
