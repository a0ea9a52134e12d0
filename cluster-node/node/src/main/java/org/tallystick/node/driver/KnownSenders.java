package org.tallystick.node.driver;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.SetupFlyweight;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.function.BiPredicate;
import org.agrona.LangUtil;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.node.internal.JdkDatagrams;

/**
 * Receives the datagrams of one IPv4 socket without allocating. The JDK remembers only the last sender's address, and a
 * leader hears its followers in turn. No public method avoids that, so this takes the JDK's own steps one by one, where Java
 * was started with {@link #FLAG}. It takes no lock: Aeron closes a socket only when it reads it no more.
 */
public final class KnownSenders {
    /** Without it, or on a Java whose steps were not looked at, sockets are read as Aeron reads them. */
    public static final String FLAG = JdkDatagrams.FLAG;

    /** With one more, all are forgotten. */
    private static final int MOST = 1024;

    /** By the first eight bytes of a {@code sockaddr_in}: family, port and host. */
    private final Long2ObjectHashMap<InetSocketAddress> senders = new Long2ObjectHashMap<>();

    private final int most;

    KnownSenders(int most) {
        this.most = most;
    }

    /**
     * Lets a driver read its receiving sockets so, where that is possible and the operator has named no other endpoints. A
     * stream whose setup frame {@code mayBegin} denies gets no buffer; its sender repeats the frame.
     */
    public static void install(MediaDriver.Context context, BiPredicate<SetupFlyweight, InetSocketAddress> mayBegin) {
        if (System.getProperty(Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME) != null) {
            return;
        }
        context.receiveChannelEndpointSupplier((channel, dispatcher, status, driver) ->
                new ReceiveChannelEndpoint(channel, dispatcher, status, driver) {
                    private final KnownSenders known = of(channel);

                    @Override
                    public InetSocketAddress receive(ByteBuffer buffer) {
                        return known == null ? super.receive(buffer) : known.receive(receiveDatagramChannel, buffer);
                    }

                    @Override
                    public void onSetupMessage(
                            SetupFlyweight setup,
                            UnsafeBuffer buffer,
                            int length,
                            InetSocketAddress sender,
                            int transport) {
                        if (mayBegin.test(setup, sender)) {
                            super.onSetupMessage(setup, buffer, length, sender, transport);
                        }
                    }
                });
    }

    /** For a socket that is not connected; null where it cannot be read so. */
    static KnownSenders of(UdpChannel channel) {
        return isPossible() && isIpv4(channel) ? new KnownSenders(MOST) : null;
    }

    static boolean isPossible() {
        return JdkDatagrams.isAvailable();
    }

    private static boolean isIpv4(UdpChannel channel) {
        return channel.protocolFamily() == StandardProtocolFamily.INET;
    }

    /** Reads from a socket that neither blocks nor is connected; answers the sender, or null where nothing has come. */
    InetSocketAddress receive(DatagramChannel socket, ByteBuffer buffer) {
        buffer.clear();
        try {
            if (socket.isOpen() && JdkDatagrams.receive(socket, buffer)) {
                return senderOf(socket);
            }
        } catch (Throwable e) {
            LangUtil.rethrowUnchecked(e);
        }
        return null;
    }

    private InetSocketAddress senderOf(DatagramChannel socket) throws Throwable {
        long key = JdkDatagrams.senderKey(socket);
        InetSocketAddress sender = senders.get(key);
        if (sender == null) {
            if (senders.size() == most) {
                senders.clear();
            }
            sender = JdkDatagrams.decodeSender(socket);
            senders.put(key, sender);
        }
        return sender;
    }
}
