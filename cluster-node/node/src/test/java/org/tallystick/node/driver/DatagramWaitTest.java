package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** On a new thread, which no earlier test has left a wake-up for. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class DatagramWaitTest {
    @Test
    void shouldWaitUntilADatagramHasComeAndLeaveItToTheDriver(@TempDir Path folder) throws IOException {
        MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(folder.resolve("driver").toString())
                .threadingMode(ThreadingMode.INVOKER)
                .asyncExecutorEnabled(false);
        try (MediaDriver driver = MediaDriver.launch(context);
                Aeron aeron = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(driver.aeronDirectoryName())
                        .useConductorAgentInvoker(true)
                        .driverAgentInvoker(driver.sharedAgentInvoker()));
                DatagramSocket sender = new DatagramSocket()) {
            Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
            String endpoint;
            while ((endpoint = subscription.resolvedEndpoint()) == null) {
                driver.sharedAgentInvoker().invoke();
            }
            DatagramWait wait = new DatagramWait(driver.context());
            long beganNs = System.nanoTime();
            wait.await(20);
            assertTrue(System.nanoTime() - beganNs >= TimeUnit.MILLISECONDS.toNanos(15), "nothing has come");

            int port = Integer.parseInt(endpoint.substring(endpoint.indexOf(':') + 1));
            sender.send(new DatagramPacket(new byte[1], 1, InetAddress.getByName("127.0.0.1"), port));
            beganNs = System.nanoTime();
            wait.await(20_000);
            wait.await(20_000);
            assertTrue(System.nanoTime() - beganNs < TimeUnit.SECONDS.toNanos(20), "both waits found the datagram");
        }
    }
}
