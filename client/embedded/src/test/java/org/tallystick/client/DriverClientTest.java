package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.transport.DriverClient;
import org.tallystick.testing.Polling;

class DriverClientTest {
    @Test
    void shouldNoticeAtTheFirstPollThatItHasTimedOut(@TempDir Path dir) {
        MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(dir.resolve("driver").toString())
                .threadingMode(ThreadingMode.SHARED)
                .clientLivenessTimeoutNs(TimeUnit.SECONDS.toNanos(3));
        try (MediaDriver driver = MediaDriver.launch(context);
                DriverClient client =
                        new DriverClient(driver.aeronDirectoryName(), "paused", new SleepingMillisIdleStrategy())) {
            Polling.await("it connects", () -> client.connect(0));
            client.aeron().asyncAddSubscription("aeron:ipc", 1);
            AtomicCounter timeouts = context.systemCounters().get(SystemCounterDescriptor.CLIENT_TIMEOUTS);
            Polling.await("the driver drops it", () -> timeouts.get() > 0);

            assertTrue(client.hasDied(0));
        }
    }
}
