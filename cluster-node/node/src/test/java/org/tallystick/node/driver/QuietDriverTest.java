package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.base.WakingIdle;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.Threading;

@Timeout(120)
final class QuietDriverTest {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final int MESSAGES = 500;

    @Test
    void shouldWakeAClientThatHasNoTimerForEachMessage() {
        try (ClientDriver driver = ClientDriver.launch(Threading.QUIET)) {
            assertEquals(MESSAGES, sendToItself(driver, 1, idle -> WakingIdle.awaitDriver(idle, HOUR_NS, HOUR_NS)));
        }
    }

    @Test
    void shouldLetTwoThreadsDriveOneDriver() throws Exception {
        try (ClientDriver driver = ClientDriver.launchDrivenQuietly()) {
            FutureTask<Integer> other = new FutureTask<>(() -> sendToItself(driver, 2, IdleStrategy::idle));
            new Thread(other).start();
            assertEquals(2 * MESSAGES, sendToItself(driver, 1, IdleStrategy::idle) + other.get());
        }
    }

    /** Sends each message over UDP once the last has come, and returns how many came in their order. */
    private static int sendToItself(ClientDriver driver, int streamId, Consumer<IdleStrategy> await) {
        IdleStrategy idle = driver.idleStrategy();
        try (Aeron aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.folder())
                .useConductorAgentInvoker(true)
                .awaitingIdleStrategy(idle))) {
            Subscription in = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", streamId);
            while (in.resolvedEndpoint() == null) {
                idle.idle();
            }
            Publication out = aeron.addExclusivePublication(in.tryResolveChannelEndpointPort(), streamId);
            while (!in.isConnected()) {
                idle.idle(aeron.conductorAgentInvoker().invoke());
            }
            UnsafeBuffer message = new UnsafeBuffer(new byte[Integer.BYTES]);
            AtomicInteger next = new AtomicInteger();
            for (int i = 0; i < MESSAGES; i++) {
                aeron.conductorAgentInvoker().invoke();
                message.putInt(0, i);
                while (out.offer(message) < 0) {
                    idle.idle();
                }
                WakingIdle.wakeDriver(idle);
                while (in.poll((bytes, at, length, header) -> count(next, bytes.getInt(at)), 1) == 0) {
                    await.accept(idle);
                }
            }
            return next.get();
        }
    }

    private static void count(AtomicInteger next, int number) {
        next.compareAndSet(number, number + 1);
    }
}
