package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.Test;

class LogJoinTimeoutTest {
    private final CachedNanoClock clock = new CachedNanoClock();
    private boolean isJoining = true;
    private int timeouts;
    private final LogJoinTimeout timeout =
            new LogJoinTimeout(() -> isJoining, Duration.ofSeconds(10), clock, () -> timeouts++);
    private final IdleStrategy ofService = timeout.watching(NoOpIdleStrategy.INSTANCE);
    private final IdleStrategy ofRunner = timeout.watching(NoOpIdleStrategy.INSTANCE);

    @Test
    void shouldEndAWaitThatOutlastsTheTimeout() {
        waitFor(10);
        assertEquals(0, timeouts);

        waitFor(1);
        assertEquals(1, timeouts);
    }

    @Test
    void shouldNotAddUpTheWaitsOfALongReplay() {
        waitFor(9);
        ofRunner.idle(1);
        waitFor(9);
        ofService.idle(1);
        waitFor(9);
        ofService.reset();
        waitFor(9);

        assertEquals(0, timeouts);
    }

    @Test
    void shouldCountOnlyTheTimeOfTheJoin() {
        waitFor(9);
        isJoining = false;
        waitFor(60);
        isJoining = true;
        waitFor(9);

        assertEquals(0, timeouts);
    }

    private void waitFor(int seconds) {
        ofService.idle();
        clock.advance(Duration.ofSeconds(seconds).toNanos());
        ofService.idle();
    }
}
