package org.tallystick.perf.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rounds against a peer that answers at once, unless told otherwise. */
@Tag("slow")
final class LoopsTest {
    private static final Duration STEADY = Duration.ofMillis(400);
    private static final Duration WARM_UP = Duration.ofMillis(100);

    private final Rehearsal peer = new Rehearsal();

    private RoundResult open(long rate) {
        return LoadDriver.atRate(
                peer, YieldingIdleStrategy.INSTANCE, new Round(rate, WARM_UP, STEADY, Duration.ofMillis(100), 1));
    }

    @Test
    void shouldSendEveryMessageOnceInOrderAndCountTheSteadyPart() {
        RoundResult result = open(1_000);

        assertEquals(500, peer.taken);
        assertEquals(400, result.sent());
        assertEquals(400, result.answered());
        assertEquals(0, result.lost());
        assertEquals(0, result.outOfOrder());
        assertEquals(1, result.intervals().length);
    }

    @Test
    void shouldSendAMessageNoEarlierThanItIsDue() {
        open(1_000);

        assertTrue(peer.earliestNs >= 0, () -> peer.earliestNs + " ns");
    }

    @Test
    void shouldChargeAPeerThatTakesNothingForAWhileWithAllThatWasDueMeanwhile() {
        // Given a peer that takes nothing for 100 ms of the steady part
        peer.closedFrom = 200;
        peer.closedNs = TimeUnit.MILLISECONDS.toNanos(100);

        RoundResult result = open(1_000);

        // Then about a hundred messages have waited, the first for all of it
        assertTrue(result.times().getMaxValue() >= TimeUnit.MILLISECONDS.toNanos(99));
        long waited = result.times().getTotalCount()
                - result.times().getCountBetweenValues(0, TimeUnit.MILLISECONDS.toNanos(10));
        assertTrue(waited >= 85, () -> waited + " messages");
    }

    @Test
    void shouldGiveUpAPeerThatTakesNothingAnyMore() {
        peer.closedFrom = 200;
        peer.closedNs = Long.MAX_VALUE;

        RoundResult result = open(1_000);

        assertEquals(100, result.sent());
        assertFalse(result.isGood());
        assertTrue(result.verdict().contains("of 1,000 messages a second"), result.verdict());
    }

    @Test
    void shouldFindWhatAPeerDoesNotAnswer() {
        peer.forgets = 300;

        RoundResult result = open(1_000);

        assertEquals(1, result.lost());
        assertEquals(1, result.outOfOrder());
    }

    @Test
    void shouldKeepNoMoreUnderWayThanTheWindow() {
        peer.delayed = 16;
        Round round = new Round(0, Duration.ofMillis(50), Duration.ofSeconds(2), Duration.ofSeconds(2), 1);

        RoundResult result = LoadDriver.atFullLoad(peer, YieldingIdleStrategy.INSTANCE, round, 16);

        assertEquals(16, peer.mostUnderWay);
        assertTrue(result.isGood(), result::verdict);
        assertTrue(result.achievedPerSecond() > 0);
    }

    /** Answers what is {@code delayed} messages old, or everything when nothing more comes. */
    private static final class Rehearsal implements Peer {
        private final ArrayDeque<Long> underWay = new ArrayDeque<>();
        private Answers answers;
        private long taken;
        private long earliestNs = Long.MAX_VALUE;
        private long closedFrom = Long.MAX_VALUE;
        private long closedNs;
        private long closedSinceNs;
        private long forgets = -1;
        private int delayed;
        private int mostUnderWay;
        private long lastTaken;

        @Override
        public void begin(Answers hearer, long count) {
            answers = hearer;
        }

        @Override
        public boolean send(long number, long dueNs) {
            long nowNs = System.nanoTime();
            if (number >= closedFrom) {
                closedSinceNs = closedSinceNs == 0 ? nowNs : closedSinceNs;
                if (nowNs - closedSinceNs < closedNs) {
                    return false;
                }
            }
            assertEquals(taken, number);
            taken++;
            earliestNs = Math.min(earliestNs, nowNs - dueNs);
            if (number != forgets) {
                underWay.add(number);
            }
            mostUnderWay = Math.max(mostUnderWay, underWay.size());
            return true;
        }

        @Override
        public int poll() {
            int least = taken == lastTaken ? 0 : delayed;
            lastTaken = taken;
            int work = 0;
            while (underWay.size() > least) {
                answers.onAnswer(underWay.poll(), Answers.NOT_KNOWN);
                work++;
            }
            return work;
        }

        @Override
        public void close() {}
    }
}
