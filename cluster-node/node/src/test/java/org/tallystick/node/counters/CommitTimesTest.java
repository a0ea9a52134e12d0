package org.tallystick.node.counters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

class CommitTimesTest {
    private final CachedNanoClock clock = new CachedNanoClock();
    private final CommitTimes times = new CommitTimes(clock);

    @Test
    void shouldCountEachMessageWhenItsBatchIsCommitted() {
        times.onAppend(100);
        times.onAppend(200);
        times.afterRound(0);
        clock.update(1_000);
        times.onAppend(300);
        times.afterRound(100);
        assertEquals(0, total());

        clock.update(4_096);
        times.afterRound(200);
        clock.update(5_097);
        times.afterRound(300);
        times.afterRound(400);

        assertEquals(2, times.count(0));
        assertEquals(1, times.count(1));
        assertEquals(2 * 4_096 + 4_097, times.sumNs());
    }

    @Test
    void shouldForgetTheMessagesOfAnEarlierTerm() {
        times.onAppend(100);
        clock.update(1_000);
        times.onNewTerm();
        times.onAppend(200);
        clock.update(1_007);
        times.afterRound(200);

        assertEquals(1, total());
        assertEquals(7, times.sumNs());
    }

    @Test
    void shouldMissNoMessageOfALongStall() {
        int messages = 3 * CommitTimes.MAX_BATCHES;
        for (int position = 1; position <= messages; position++) {
            times.onAppend(position);
            times.afterRound(10);
            clock.advance(1);
        }
        times.afterRound(messages);

        assertEquals(messages, total());
        assertEquals(messages - 10, times.greatestNs());
    }

    private long total() {
        return IntStream.range(0, TimeMetric.BUCKETS).mapToLong(times::count).sum();
    }
}
