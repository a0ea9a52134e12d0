package org.tallystick.perf.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;

/** What the benchmarks would notice: a message that is lost, answered twice, out of order, or refused. */
final class SteadyLoadTest {
    private final Rehearsal peer = new Rehearsal();
    private final SteadyLoad load = new SteadyLoad(peer, YieldingIdleStrategy.INSTANCE, 1_000);

    @Test
    void shouldTimeEveryAnswer() {
        load.run(TimeUnit.MILLISECONDS.toNanos(50));
        peer.answers.onAnswer(0, Peer.Answers.NOT_KNOWN);
        peer.answers.onAnswer(1, Peer.Answers.NOT_KNOWN);

        assertEquals(2, load.answered());
        assertEquals(2, load.answersNs().size());
        assertTrue(load.takeTimes().getMaxValue() >= TimeUnit.MILLISECONDS.toNanos(49));
    }

    @Test
    void shouldSendAndTimeWhatWasDueDuringAPauseAtTheEndOfARound() {
        long pauseNs = TimeUnit.MILLISECONDS.toNanos(40);
        long resumeNs = System.nanoTime() + pauseNs;
        peer.onPoll = () -> {
            while (System.nanoTime() - resumeNs < 0) {
                LockSupport.parkNanos(pauseNs);
            }
            while (load.answered() < peer.sent) {
                peer.answers.onAnswer(load.answered(), Peer.Answers.NOT_KNOWN);
            }
        };

        Histogram times = load.round(TimeUnit.MILLISECONDS.toNanos(20));

        assertEquals(20, times.getTotalCount());
        assertTrue(times.getMinValue() >= pauseNs / 2);
        assertEquals(List.of(), load.doubts());
    }

    @Test
    void shouldDoubtWhatIsNotAnswered() {
        load.run(TimeUnit.MILLISECONDS.toNanos(5));

        assertEquals(List.of(peer.sent + " messages were sent, 0 answered"), load.doubts());
    }

    @Test
    void shouldDoubtWhatIsAnsweredTwiceOrOutOfOrderOrRefused() {
        for (long number : new long[] {0, 0, 2}) {
            peer.answers.onAnswer(number, Peer.Answers.NOT_KNOWN);
        }
        peer.answers.onRefused(2);

        assertTrue(load.doubts().contains("2 answers were repeated or out of order"), () -> "" + load.doubts());
        assertTrue(load.doubts().contains("1 messages were rejected"), () -> "" + load.doubts());
    }

    /** Takes everything and answers nothing by itself. */
    private static final class Rehearsal implements Peer {
        private Answers answers;
        private long sent;
        private Runnable onPoll = () -> {};

        @Override
        public void begin(Answers next, long count) {
            answers = next;
        }

        @Override
        public boolean send(long number, long dueNs) {
            sent++;
            return true;
        }

        @Override
        public int poll() {
            onPoll.run();
            return 0;
        }

        @Override
        public void close() {}
    }
}
