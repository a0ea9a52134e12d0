package org.tallystick.perf.floor;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;

/**
 * One end of a UDP connection over loopback. A datagram carries a position, which counts all messages so far, so it
 * makes up for lost ones. One thread may send while another receives.
 */
final class FloorLink implements AutoCloseable {
    /** The length of a datagram, and of a message in the log. */
    static final int MESSAGE_BYTES = 96;

    private static final int SOCKET_BUFFER_BYTES = 2 << 20;

    private final DatagramChannel channel;
    private final ByteBuffer sent = ByteBuffer.allocateDirect(MESSAGE_BYTES);
    private final ByteBuffer received = ByteBuffer.allocateDirect(MESSAGE_BYTES);
    private long position;

    FloorLink() throws IOException {
        channel = DatagramChannel.open(StandardProtocolFamily.INET)
                .setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER_BYTES)
                .bind(loopback(0));
    }

    private static InetSocketAddress loopback(int port) throws IOException {
        return new InetSocketAddress(InetAddress.getByName("127.0.0.1"), port);
    }

    int port() {
        return channel.socket().getLocalPort();
    }

    void connect(int port) throws IOException {
        channel.connect(loopback(port));
    }

    /** From now on, {@link #receive} does not block. */
    void register(Selector selector) throws IOException {
        channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
    }

    void send(long count, long batchIntervalNs) throws IOException {
        channel.write(sent.clear().putLong(0, count).putLong(Long.BYTES, batchIntervalNs));
    }

    /** Returns whether there was a datagram. */
    boolean receive() throws IOException {
        boolean hasRead = channel.read(received.clear()) > 0;
        position = Math.max(position, received.getLong(0));
        return hasRead;
    }

    /** The highest position received. */
    long position() {
        return position;
    }

    /** What the other end last asked for as the least time between two batches. */
    long batchIntervalNs() {
        return received.getLong(Long.BYTES);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
