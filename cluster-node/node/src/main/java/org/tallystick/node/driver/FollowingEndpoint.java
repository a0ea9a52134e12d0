package org.tallystick.node.driver;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.media.WildcardPortManager;
import io.aeron.protocol.StatusMessageFlyweight;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.tallystick.base.SourceAddress;

/**
 * A sending socket that follows the host names of receivers to new addresses. Aeron resolves a name again only after 5
 * s of silence, and each new publication on the socket restarts that timer. So a client that retries every 3 s would
 * never find a member that has moved. The callbacks run on the thread of the driver's sender.
 */
public final class FollowingEndpoint extends SendChannelEndpoint {
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Function<String, InetAddress> names;
    private final NanoClock clock;

    /** Null if Aeron's own code reads the socket. */
    private final KnownSenders senders;

    private NamedTarget[] targets = new NamedTarget[0];

    private FollowingEndpoint(UdpChannel channel, AtomicCounter status, MediaDriver.Context driver, HostNames names) {
        super(channel, status, driver);
        this.names = names::poll;
        clock = driver.senderCachedNanoClock();
        senders = connectAddress == null ? KnownSenders.of(channel) : null;
        if (connectAddress != null && !channel.isMulticast()) {
            add(channel.channelUri(), connectAddress);
        }
    }

    /** Makes a driver resolve through {@code names}, and use this endpoint unless the operator has set a supplier. */
    public static void install(MediaDriver.Context context, HostNames names) {
        context.nameResolver(names).senderPortManager(new SenderPorts(context.senderWildcardPortRange()));
        if (System.getProperty(Configuration.SEND_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME) == null) {
            context.reResolutionCheckIntervalNs(CHECK_INTERVAL_NS)
                    .sendChannelEndpointSupplier(
                            (channel, status, driver) -> new FollowingEndpoint(channel, status, driver, names));
        }
    }

    /** Binds a sending socket to the {@link SourceAddress}, unless its channel names an address. */
    private static final class SenderPorts extends WildcardPortManager {
        SenderPorts(String range) {
            super(parsePortRange(range), true);
        }

        @Override
        public InetSocketAddress getManagedPort(UdpChannel channel, InetSocketAddress wanted) throws BindException {
            InetSocketAddress source =
                    wanted.getPort() == 0 && wanted.getAddress().isAnyLocalAddress()
                            ? SourceAddress.bindingFor(channel.remoteData())
                            : null;
            return super.getManagedPort(channel, source == null ? wanted : source);
        }
    }

    @Override
    public void addDestination(ChannelUri channelUri, InetSocketAddress address, long registrationId) {
        super.addDestination(channelUri, address, registrationId);
        add(channelUri, address);
    }

    private void add(ChannelUri channel, InetSocketAddress address) {
        NamedTarget target =
                NamedTarget.of(channel.get(CommonContext.ENDPOINT_PARAM_NAME, ""), address, clock.nanoTime());
        if (target != null) {
            targets = Arrays.copyOf(targets, targets.length + 1);
            targets[targets.length - 1] = target;
        }
    }

    @Override
    public void onStatusMessage(
            StatusMessageFlyweight message,
            UnsafeBuffer buffer,
            int length,
            InetSocketAddress sender,
            DriverConductorProxy conductor) {
        for (NamedTarget target : targets) {
            target.onStatus(sender, clock.nanoTime());
        }
        super.onStatusMessage(message, buffer, length, sender, conductor);
    }

    @Override
    public void checkForReResolution(long nowNs, DriverConductorProxy conductor) {
        for (NamedTarget target : targets) {
            InetSocketAddress address = target.move(names, nowNs);
            if (address != null) {
                resolutionChange(target.endpoint, address);
            }
        }
    }

    @Override
    public InetSocketAddress receive(ByteBuffer buffer) {
        return senders == null ? super.receive(buffer) : senders.receive(receiveDatagramChannel, buffer);
    }
}
