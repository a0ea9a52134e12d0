package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader that always has an order waiting, on a simulated machine that allows so many syncs in each tenth of a second. */
final class BatchPacerTest {
    private static final long MS = 1_000_000;
    private static final long PERIOD_NS = 100 * MS;
    private static final long COMMIT_NS = 400_000;

    private long nowNs;
    private long withheldNs;
    private long logEnd;
    private BatchInterval interval;
    private BatchPacer pacer;

    @BeforeEach
    void start() {
        start(BatchInterval.DEFAULT_LONGEST);
    }

    private void start(Duration longest) {
        interval = new BatchInterval(longest, () -> withheldNs);
        pacer = new BatchPacer(interval, nowNs);
    }

    @Test
    void shouldNeverHoldABatchOnAMachineWithoutLimits() {
        assertEquals(0, trade(10, Integer.MAX_VALUE, true));
        assertEquals(0, interval.nanos());
    }

    @Test
    void shouldSettleNearTheLimitOfAHost() {
        trade(5, 140, true);
        assertTrue(trade(20, 140, true) < 0.02, "unpaced, it stalls for 44 % of the time");
        assertEquals(PERIOD_NS / 140.0, interval.nanos(), 60_000);
    }

    @Test
    void shouldPaceADiskThatStallsWithoutStolenTime() {
        trade(5, 100, false);
        assertTrue(trade(20, 100, false) < 0.25, "unpaced, it stalls for 60 % of the time");
    }

    @Test
    void shouldIgnoreShortStallsOfOtherCauses() {
        assertTrue(trade(10, 240, false) > 0.03);
        assertEquals(0, interval.nanos());
    }

    @Test
    void shouldStopPacingWhenTheLimitIsGone() {
        trade(5, 140, true);
        trade(70, Integer.MAX_VALUE, true);
        assertEquals(0, interval.nanos());
    }

    @Test
    void shouldKeepToItsBounds() {
        trade(20, 50, true);
        assertEquals(3 * COMMIT_NS, interval.nanos(), COMMIT_NS / 5.0);
        start(Duration.ofMillis(1));
        trade(20, 70, true);
        assertEquals(MS, interval.nanos());
        start(Duration.ZERO);
        trade(5, 140, true);
        assertEquals(0, interval.nanos());
    }

    @Test
    void shouldLetABurstPassAfterAPauseAndKeepTheArchiveFromTheRest() {
        trade(5, 140, true);
        nowNs += PERIOD_NS;
        long before = logEnd;
        do {
            logEnd++;
        } while (pacer.release(logEnd, nowNs));
        assertEquals(before + 9, pacer.releasedEnd());
        assertEquals(pacer.releasedEnd(), pacer.recordingLimit(nowNs));
        assertEquals(Long.MAX_VALUE, pacer.recordingLimit(nowNs + 3 * MS));
    }

    /** Returns the share of the time in which the machine was stopped. */
    private double trade(int seconds, int syncsAPeriod, boolean isStolen) {
        long lengthNs = seconds * 1000 * MS;
        long endNs = nowNs + lengthNs;
        long stoppedNs = 0;
        long period = -1;
        int syncs = 0;
        while (nowNs < endNs) {
            nowNs += Math.max(0, pacer.remainingNs(nowNs));
            logEnd++;
            assertTrue(pacer.release(logEnd, nowNs));
            syncs = nowNs / PERIOD_NS == period ? syncs + 1 : 1;
            period = nowNs / PERIOD_NS;
            long stallNs = syncs > syncsAPeriod ? PERIOD_NS - nowNs % PERIOD_NS : 0;
            stoppedNs += stallNs;
            withheldNs += isStolen ? stallNs : 0;
            nowNs += stallNs + COMMIT_NS;
            pacer.onRound(logEnd, true, nowNs);
        }
        return (double) stoppedNs / lengthNs;
    }
}
