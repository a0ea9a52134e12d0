package org.tallystick.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.Selector;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sleeps last an hour, so a lost wake-up ends in the timeout. Each test has a new thread, and so a new sleeper. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class DoorbellTest {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final int TURNS = 4000;

    private final Doorbell bell = new Doorbell();

    @Test
    void shouldLoseNoWakeUpBetweenAParkedThreadAndOneInASelector() throws Exception {
        AtomicInteger turn = new AtomicInteger();
        Doorbell other = new Doorbell();
        try (Selector selector = Selector.open()) {
            FutureTask<Void> odd =
                    new FutureTask<>(() -> play(turn, 1, () -> other.listen().sleepIn(selector, HOUR_NS), bell), null);
            new Thread(odd).start();
            play(turn, 0, () -> bell.listen().sleep(HOUR_NS), other);
            odd.get();
        }
        assertEquals(TURNS, turn.get());
    }

    private static void play(AtomicInteger turn, int first, Runnable sleep, Doorbell next) {
        for (int own = first; own < TURNS; own += 2) {
            while (turn.get() != own) {
                sleep.run();
            }
            turn.setRelease(own + 1);
            next.ring();
        }
    }

    @Test
    void shouldCancelOneSleepForAllRingsBeforeIt() {
        assertTrue(bell.listen().sleep(HOUR_NS), "it may have rung before the thread listened");
        bell.ring();
        bell.ring();
        assertTrue(bell.listen().sleep(HOUR_NS));
        assertFalse(bell.listen().sleep(1));
    }

    @Test
    void shouldWakeAClientOfSeveralDriversForAnyOfThem() {
        Doorbell second = new Doorbell();
        new WakingIdle(second, new Doorbell()).idle(1);
        bell.listen().sleep(1);

        second.ring();
        assertTrue(bell.listen().sleep(HOUR_NS));
    }

    @Test
    void shouldWakeOnceForAWatchedSocketAndLetGoOfIt() throws IOException {
        Sleeper sleeper = Sleeper.current();
        Pipe pipe = Pipe.open();
        try (Pipe.SourceChannel source = pipe.source();
                Pipe.SinkChannel sink = pipe.sink()) {
            sleeper.watch(source.configureBlocking(false));
            assertFalse(sleeper.sleep(1));
            sink.write(ByteBuffer.allocate(1));
            assertTrue(sleeper.sleep(HOUR_NS));
            assertFalse(sleeper.sleep(1), "bytes that nobody reads must not keep the thread busy");
            sleeper.watch(source);
            assertTrue(sleeper.sleep(HOUR_NS));

            sleeper.releaseSockets();
            assertFalse(source.isRegistered());
        }
    }

    @Test
    void shouldNotAllocateForARingOrASleep() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 200; i++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            bell.ring();
            bell.listen().sleep(1);
            bell.listen().sleep(1);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertEquals(0, least);
    }
}
