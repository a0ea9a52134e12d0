package org.tallystick.gateway.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HistoryPaceTest {
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SPAN_NS = TimeUnit.SECONDS.toNanos(100);

    private long nowNs;
    private long seq;
    private long writingNs;
    private long eventsPerMs = 200;
    private double load = 1;

    /** Each case follows a time of saturation, so that it also shows the end of the pauses. */
    @ParameterizedTest
    @CsvSource({"200, 1.0, 0.05", "200, 0.8, 1", "200, -1, 1", "10, 1.0, 1"})
    void shouldYieldOnlyWhileABusyMarketSaturatesTheMachine(long laterEventsPerMs, double laterLoad, double share) {
        HistoryPace pace = new HistoryPace(() -> seq, () -> load, nowNs);
        assertEquals(0.05, workingShare(pace), 0.01);

        eventsPerMs = laterEventsPerMs;
        load = laterLoad;

        assertEquals(share, workingShare(pace), 0.01);
    }

    @Test
    void shouldCountTheTimeOfTheWriter() {
        writingNs = 4 * ROUND_NS;

        assertEquals(0.05, workingShare(new HistoryPace(() -> seq, () -> load, nowNs)), 0.02);
    }

    private double workingShare(HistoryPace pace) {
        long workedNs = 0;
        for (long endNs = nowNs + SPAN_NS; nowNs < endNs; workedNs += ROUND_NS + writingNs) {
            pace.onWritten(writingNs);
            long passedNs = ROUND_NS + pace.pauseNs(nowNs);
            nowNs += passedNs;
            seq += eventsPerMs * TimeUnit.NANOSECONDS.toMillis(passedNs);
        }
        return (double) workedNs / SPAN_NS;
    }
}
