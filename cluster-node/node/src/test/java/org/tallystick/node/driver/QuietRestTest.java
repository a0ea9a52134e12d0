package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;

final class QuietRestTest {
    private static final String SHORT_SLEEP = "short sleep";
    private static final String REST = "rest of 30 ms";
    private static final String NEXT_ROUND = "next round";

    private QuietRest rest;
    private String done;
    private long nowNs;
    private long commands;

    @Test
    void shouldRestOnlyOnceItsRoundsAreCompiled() {
        start(Duration.ofMillis(300));
        assertEquals(SHORT_SLEEP, after(1000, 0));
        warmUp();
        assertEquals(REST, after(100, 0));
    }

    @Test
    void shouldRestAgainRightAfterAHeartbeatOrALoneCommand() {
        startResting(Duration.ofMillis(300));
        for (int i = 0; i < 100; i++) {
            commands++;
            assertEquals(NEXT_ROUND, after(30, 96));
            assertEquals(REST, after(0, 0));
        }
    }

    @Test
    void shouldTakeShortSleepsWhileClientsTrade() {
        startResting(Duration.ofMillis(300));
        commands += 8;
        for (int i = 0; i < 1000; i++) {
            commands++;
            assertEquals(SHORT_SLEEP, after(5, 0));
        }
        after(100, 0);
        assertEquals(REST, after(100, 0));
    }

    @Test
    void shouldTakeShortSleepsAfterManyBytes() {
        startResting(Duration.ofMillis(300));
        assertEquals(NEXT_ROUND, after(1, 8192));
        assertEquals(SHORT_SLEEP, after(99, 0));
        assertEquals(REST, after(1, 0));
    }

    @Test
    void shouldNotRestInAnElection() {
        startResting(Duration.ofMillis(300));
        rest.idle(0, commands, false, nowNs);
        assertEquals(SHORT_SLEEP, done);
    }

    @Test
    void shouldRestNoLongerThanHeartbeatsAndTimersAllow() {
        startResting(Duration.ofMillis(100));
        assertEquals("rest of 10 ms", after(1, 0));
        startResting(Duration.ofSeconds(10));
        assertEquals(REST, after(1, 0));
    }

    private void startResting(Duration heartbeatTimeout) {
        start(heartbeatTimeout);
        warmUp();
        after(100, 0);
    }

    private void start(Duration heartbeatTimeout) {
        rest = new QuietRest(new ShortSleeps()::idle, this::awaitDatagram, heartbeatTimeout, nowNs);
    }

    private void awaitDatagram(long ms) {
        done = "rest of " + ms + " ms";
    }

    private void warmUp() {
        for (int i = 0; i < QuietRest.ROUNDS_BEFORE_REST; i++) {
            after(0, 0);
        }
    }

    /** What the thread does after a round that ends so much later than the last. */
    private String after(long ms, int work) {
        nowNs += ms * 1_000_000;
        done = NEXT_ROUND;
        rest.idle(work, commands, true, nowNs);
        return done;
    }

    private final class ShortSleeps implements IdleStrategy {
        @Override
        public void idle(int workCount) {
            if (workCount == 0) {
                idle();
            }
        }

        @Override
        public void idle() {
            done = SHORT_SLEEP;
        }

        @Override
        public void reset() {
            done = NEXT_ROUND;
        }
    }
}
