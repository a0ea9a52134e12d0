package org.tallystick.node.status;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.tallystick.base.Daemons;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.node.Member;
import org.tallystick.node.access.TakeoverMark;

/**
 * Serves operators over TCP on a member's first port, one request for each connection. Its one thread never waits for a
 * client, and pauses after each step, so a flood takes only a part of a core.
 */
public final class StatusServer implements AutoCloseable {
    /** Beyond this limit the oldest is closed, so idle connections cannot keep an operator out. */
    static final int MAX_CONNECTIONS = 64;

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long ACCEPT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long ANSWER_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final long SWEEP_MS = 500;

    private final OwnStatus status;
    private final Consumer<String> warnings;
    private final ServerSocketChannel listener;
    private final Selector selector;
    private final SecureRandom random = new SecureRandom();
    private final Deque<Connection> connections = new ArrayDeque<>();

    private record Connection(SocketChannel channel, String greeting, ByteBuffer request, long beganNs) {}

    private StatusServer(OwnStatus status, Consumer<String> warnings) throws IOException {
        this.status = status;
        this.warnings = warnings;
        this.listener = ServerSocketChannel.open();
        this.selector = Selector.open();
    }

    /**
     * Starts it at the member's address, which is resolved if it is null. Warns and returns null if the port is taken:
     * the node can trade without it.
     */
    public static StatusServer launch(OwnStatus status, InetAddress address, Consumer<String> warnings) {
        Member self = status.config().self();
        StatusServer server = null;
        try {
            server = new StatusServer(status, warnings);
            server.start(new InetSocketAddress(
                    address == null ? InetAddress.getByName(self.host()) : address, self.basePort()));
            return server;
        } catch (IOException e) {
            CloseHelper.quietClose(server);
            warnings.accept("TCP port " + self.basePort() + " cannot be bound (" + e.getMessage()
                    + "): 'tally cluster status --members' will not reach this node");
            return null;
        }
    }

    private void start(InetSocketAddress address) throws IOException {
        listener.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                .bind(address, MAX_CONNECTIONS)
                .configureBlocking(false)
                .register(selector, SelectionKey.OP_ACCEPT);
        Daemons.named("status-" + status.config().memberId())
                .newThread(this::run)
                .start();
    }

    /** The port is free when this returns. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(selector, listener);
    }

    private void run() {
        try {
            while (selector.isOpen()) {
                selector.select(connections.isEmpty() ? 0 : SWEEP_MS);
                // Outside the selector's lock, for which a closing node would wait.
                for (SelectionKey key : selector.selectedKeys().toArray(SelectionKey[]::new)) {
                    serve((Connection) key.attachment());
                }
                selector.selectedKeys().clear();
                while (!connections.isEmpty() && System.nanoTime() - connections.peek().beganNs > TIMEOUT_NS) {
                    end(connections.peek());
                }
            }
        } catch (ClosedSelectorException | IOException e) {
            if (selector.isOpen()) {
                warnings.accept("its status is no longer served: " + e);
            }
        } finally {
            connections.forEach(connection -> CloseHelper.quietClose(connection.channel));
        }
    }

    /** Null stands for the listener. */
    private void serve(Connection connection) {
        if (connection == null) {
            accept();
            LockSupport.parkNanos(ACCEPT_PAUSE_NS);
            return;
        }
        try {
            if (read(connection)) {
                end(connection);
            }
        } catch (IOException e) {
            end(connection);
        } catch (IllegalStateException | IllegalArgumentException | UncheckedIOException e) {
            warnings.accept("its status could not be read: " + e);
            end(connection);
        }
    }

    private void accept() {
        Connection connection = null;
        try {
            SocketChannel channel = listener.accept();
            if (channel != null) {
                byte[] nonce = new byte[Handshake.NONCE_LENGTH];
                random.nextBytes(nonce);
                connection = new Connection(
                        channel,
                        StatusRequest.GREETING + HexFormat.of().formatHex(nonce),
                        ByteBuffer.allocate(TakeoverMark.MAX_LENGTH),
                        System.nanoTime());
                connections.add(connection);
                if (connections.size() > MAX_CONNECTIONS) {
                    end(connections.peek());
                }
                channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, connection);
                write(connection, connection.greeting + "\n");
            }
        } catch (IOException e) {
            if (connection != null) {
                end(connection);
            }
        }
    }

    /** Returns whether the connection is finished. */
    private boolean read(Connection connection) throws IOException {
        ByteBuffer bytes = connection.request;
        boolean hasEnded = connection.channel.read(bytes) < 0;
        String text = new String(bytes.array(), 0, bytes.position(), StandardCharsets.ISO_8859_1);
        int end = text.indexOf('\n');
        boolean isRetirement = text.startsWith(TakeoverMark.PREFIX);
        if (end < 0) {
            return hasEnded || text.length() >= (isRetirement ? TakeoverMark.MAX_LENGTH : StatusRequest.MAX_LENGTH);
        }
        if (isRetirement) {
            retire(connection, text.substring(0, end));
            return true;
        }
        StatusRequest request = StatusRequest.parse(text.substring(0, end));
        if (request != null) {
            write(connection, status.answer(request, connection.greeting).encode());
            LockSupport.parkNanos(ANSWER_PAUSE_NS);
        }
        return true;
    }

    private void retire(Connection connection, String line) throws IOException {
        String sender = connection.channel.socket().getInetAddress().getHostAddress();
        write(connection, status.answerRetirement(line, sender).encode());
        LockSupport.parkNanos(ANSWER_PAUSE_NS);
    }

    /** All of it fits into the socket's buffer. */
    private static void write(Connection connection, String text) throws IOException {
        connection.channel.write(StandardCharsets.UTF_8.encode(text));
    }

    private void end(Connection connection) {
        connections.removeIf(other -> other.channel.equals(connection.channel));
        CloseHelper.quietClose(connection.channel);
    }
}
