package org.tallystick.client.transport;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.tallystick.base.Sleeper;
import org.tallystick.base.SourceAddress;

/** A TCP connection that never waits. Its next bytes wake the thread that read it last. */
final class ClientSocket implements AutoCloseable {
    private final CompletableFuture<List<InetSocketAddress>> targets;
    private final int turn;
    private int tried;
    private SocketChannel socket;
    private Sleeper sleeper;

    /** Of a name with several addresses, {@code turn} chooses the one that is tried first. */
    ClientSocket(String hostAndPort, int turn) {
        targets = HostLookup.all(hostAndPort);
        this.turn = turn;
    }

    /** Continues connecting, and returns whether it is done. */
    boolean connect() throws IOException {
        if (!targets.isDone()) {
            return false;
        }
        List<InetSocketAddress> all = targets.join();
        if (all.isEmpty()) {
            throw new IOException("its host is not known");
        }
        try {
            if (socket == null) {
                InetSocketAddress target = all.get(Math.floorMod(turn + tried, all.size()));
                tried++;
                socket = SocketChannel.open();
                InetSocketAddress source = SourceAddress.bindingFor(target);
                if (source != null) {
                    socket.bind(source);
                }
                socket.configureBlocking(false);
                socket.setOption(StandardSocketOptions.TCP_NODELAY, true).connect(target);
            }
            return socket.isConnected() || socket.finishConnect();
        } catch (IOException | UnsupportedAddressTypeException e) {
            if (tried >= all.size()) {
                throw new IOException(Objects.toString(e.getMessage(), "this machine cannot reach such an address"), e);
            }
            close();
            socket = null;
            return false;
        }
    }

    /** What to throw when nothing has come for too long. */
    IOException silence() {
        return new IOException(targets.isDone() ? "it is silent" : "the name server does not answer");
    }

    /** Returns the number of bytes, and throws at the end of the stream. */
    int read(ByteBuffer into) throws IOException {
        int count = socket.read(into);
        if (count < 0) {
            throw closedByPeer();
        }
        Sleeper current = Sleeper.current();
        if (!current.equals(sleeper)) {
            unwatch();
            sleeper = current;
        }
        current.watch(socket);
        return count;
    }

    static IOException closedByPeer() {
        return new EOFException("it has closed the connection");
    }

    /** Returns whether nothing remains. */
    boolean write(ByteBuffer bytes) throws IOException {
        if (bytes.hasRemaining()) {
            socket.write(bytes);
        }
        return !bytes.hasRemaining();
    }

    private void unwatch() {
        if (sleeper != null) {
            sleeper.releaseSockets();
            sleeper = null;
        }
    }

    @Override
    public void close() {
        unwatch();
        CloseHelper.quietClose(socket);
    }
}
