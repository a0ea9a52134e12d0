package org.tallystick.archive.store;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Properties;
import javax.net.SocketFactory;
import jdk.net.ExtendedSocketOptions;

/** Sockets that fail after 25 s without an answer to their keep-alives. Public only for the PostgreSQL driver. */
public final class KeepAliveSockets extends SocketFactory {
    private final int idleSeconds;
    private final int intervalSeconds;
    private final int count;

    /** Takes libpq's {@code keepalives_idle}, {@code keepalives_interval} and {@code keepalives_count}, if given. */
    public KeepAliveSockets(Properties settings) {
        idleSeconds = Integer.parseInt(settings.getProperty("keepalivesidle", "10"));
        intervalSeconds = Integer.parseInt(settings.getProperty("keepalivesinterval", "5"));
        count = Integer.parseInt(settings.getProperty("keepalivescount", "3"));
    }

    @Override
    public Socket createSocket() throws IOException {
        Socket socket = new Socket()
                .setOption(ExtendedSocketOptions.TCP_KEEPIDLE, idleSeconds)
                .setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, intervalSeconds)
                .setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, count);
        // Without a limit, closing a TLS socket waits for a thread that is blocked in a write.
        socket.setSoLinger(true, 1);
        return socket;
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw onlyUnconnected();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
        throw onlyUnconnected();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw onlyUnconnected();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
        throw onlyUnconnected();
    }

    private static UnsupportedOperationException onlyUnconnected() {
        return new UnsupportedOperationException("the driver connects its sockets itself");
    }
}
