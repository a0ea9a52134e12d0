package org.tallystick.systemtests;

import io.aeron.ChannelUri;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.SendChannelEndpointSupplier;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Delays or drops the data that the media drivers of this process send to one host, without privileges. That direction carries
 * the whole round trip.
 */
final class DistantHost implements BeforeEachCallback, AfterEachCallback {
    /** Aeron creates the supplier from its name. */
    private static final AtomicReference<DistantHost> CURRENT = new AtomicReference<>();

    private final ScheduledExecutorService link = Executors.newSingleThreadScheduledExecutor();
    private volatile String host = "";
    private volatile long roundTripNs;
    private volatile boolean isCut;

    void place(String address, Duration roundTrip) {
        roundTripNs = roundTrip.toNanos();
        host = address;
    }

    void cut() {
        isCut = true;
    }

    void heal() {
        isCut = false;
    }

    @Override
    public void beforeEach(ExtensionContext test) {
        CURRENT.set(this);
        System.setProperty(Configuration.SEND_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME, Endpoints.class.getName());
    }

    @Override
    public void afterEach(ExtensionContext test) {
        System.clearProperty(Configuration.SEND_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME);
        host = "";
        link.shutdownNow();
    }

    /** Supplies the sending sockets of a media driver. */
    public static final class Endpoints implements SendChannelEndpointSupplier {
        @Override
        public SendChannelEndpoint newInstance(UdpChannel channel, AtomicCounter status, MediaDriver.Context driver) {
            return CURRENT.get().new Endpoint(channel, status, driver);
        }
    }

    private final class Endpoint extends SendChannelEndpoint {
        private final List<InetSocketAddress> targets = new ArrayList<>();

        Endpoint(UdpChannel channel, AtomicCounter status, MediaDriver.Context driver) {
            super(channel, status, driver);
            if (connectAddress != null) {
                targets.add(connectAddress);
            }
        }

        @Override
        public void addDestination(ChannelUri channel, InetSocketAddress address, long registrationId) {
            super.addDestination(channel, address, registrationId);
            targets.add(address);
        }

        @Override
        public int send(ByteBuffer datagram) {
            for (InetSocketAddress target : targets) {
                if (!target.getAddress().getHostAddress().equals(host)) {
                    send(datagram.duplicate(), target);
                } else if (!isCut) {
                    ByteBuffer copy = ByteBuffer.allocate(datagram.remaining())
                            .put(datagram.duplicate())
                            .flip();
                    // A socket that has closed meanwhile fails only this task.
                    link.schedule(() -> sendDatagramChannel.send(copy, target), roundTripNs, TimeUnit.NANOSECONDS);
                }
            }
            return datagram.remaining();
        }
    }
}
