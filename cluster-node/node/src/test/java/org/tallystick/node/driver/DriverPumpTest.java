package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.SendChannelEndpoint;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two clients send to an ingress of the same driver, over loopback. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class DriverPumpTest {
    private static final int INGRESS = AeronCluster.Configuration.ingressStreamId();
    private static final long HOUR_MS = 3_600_000;

    private final List<Integer> received = new ArrayList<>();
    private final List<Publication> clients = new ArrayList<>();
    private MediaDriver driver;
    private DriverPump pump;
    private Aeron aeron;
    private Subscription ingress;
    private boolean isHolding;
    private boolean isLosing;

    @BeforeEach
    void connect(@TempDir Path folder) {
        driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(folder.resolve("driver").toString())
                .publicationTermBufferLength(64 << 10)
                .threadingMode(ThreadingMode.INVOKER)
                .asyncExecutorEnabled(false)
                .sendChannelEndpointSupplier(
                        (channel, status, context) -> new SendChannelEndpoint(channel, status, context) {
                            @Override
                            public int send(ByteBuffer datagram) {
                                return isLosing ? datagram.remaining() : super.send(datagram);
                            }
                        }));
        pump = new DriverPump(driver.context(), stream -> !isHolding);
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .useConductorAgentInvoker(true)
                .driverAgentInvoker(driver.sharedAgentInvoker()));
        ingress = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", INGRESS);
        runUntil(() -> ingress.resolvedEndpoint() != null);
        for (int i = 0; i < 2; i++) {
            clients.add(aeron.addExclusivePublication(ingress.tryResolveChannelEndpointPort(), INGRESS));
        }
        runUntil(() -> ingress.imageCount() == 2 && clients.stream().allMatch(client -> client.availableWindow() > 0));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(aeron, pump, driver);
    }

    @Test
    void shouldKeepTheSequenceInWhichOrdersOfSeveralClientsArrived() {
        List<Integer> numbers = List.of(1, 2, 4, 3, 6, 5, 7, 8);
        numbers.forEach(number -> send(number % 2, number));
        while (received.size() < numbers.size()) {
            pump.await(HOUR_MS);
            read();
        }
        assertEquals(numbers, received);
    }

    @Test
    void shouldSendNothingThatIsHeldBack() {
        isHolding = true;
        send(0, 1);
        long untilNs = System.nanoTime() + 20_000_000;
        runUntil(() -> System.nanoTime() - untilNs > 0);
        assertEquals(List.of(), received);
        isHolding = false;
        runUntil(() -> received.size() == 1);
    }

    @Test
    void shouldRecoverALostDatagram() {
        send(0, 1);
        isLosing = true;
        send(0, 2);
        isLosing = false;
        send(0, 3);
        runUntil(() -> received.size() == 3);
        assertEquals(List.of(1, 2, 3), received);
    }

    @Test
    void shouldCarryFarMoreThanAWindow() {
        List<Integer> numbers = IntStream.range(0, 20_000).boxed().toList();
        numbers.forEach(number -> runUntil(() -> offer(0, number)));
        runUntil(() -> received.size() == numbers.size());
        assertEquals(numbers, received);
    }

    @Test
    void shouldFreeItsPortsWhenClosed() throws IOException {
        int port = Integer.parseInt(ingress.resolvedEndpoint().split(":")[1]);
        close();
        try (DatagramSocket again = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
            assertTrue(again.isBound());
        }
    }

    private void send(int client, int number) {
        assertTrue(offer(client, number));
        pump.send();
    }

    private boolean offer(int client, int number) {
        UnsafeBuffer message = new UnsafeBuffer(new byte[Integer.BYTES]);
        message.putInt(0, number);
        return clients.get(client).offer(message) > 0;
    }

    private void read() {
        pump.receive();
        do {
            ingress.poll((bytes, at, length, header) -> received.add(bytes.getInt(at)), Integer.MAX_VALUE);
        } while (pump.receiveNext() > 0);
    }

    private void runUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            read();
            if (pump.send() + pump.maintain() + aeron.conductorAgentInvoker().invoke() == 0) {
                pump.await(1);
            }
        }
    }
}
