package org.tallystick.gateway.fix.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.apache.mina.core.buffer.IoBuffer;
import org.apache.mina.core.service.IoHandlerAdapter;
import org.apache.mina.core.session.IoSession;
import org.apache.mina.filter.ssl.SslFilter;
import org.apache.mina.transport.socket.nio.NioSocketAcceptor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.gateway.common.ServerCertificate;

/** Listens for clients. MINA's threads only move bytes and do TLS. */
public final class FixAcceptor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FixAcceptor.class);
    /** Those of TLS 1.3, and those of 1.2 with forward secrecy and authenticated encryption. */
    private static final Pattern CIPHERS =
            Pattern.compile("TLS_((EC)?DHE_(RSA|ECDSA)_WITH_)?(AES_..._GCM|CHACHA20)_.*");

    private static final int BACKLOG = 1024;
    private static final int MOST_READ_BYTES = 32 << 10;

    private final NioSocketAcceptor acceptor;
    private final Queue<FixSocket> accepted = new ConcurrentLinkedQueue<>();

    /** TLS may be null. {@code wake} is called after anything has happened. */
    public FixAcceptor(InetSocketAddress address, ServerCertificate tls, Runnable wake) throws IOException {
        acceptor = new NioSocketAcceptor(Math.max(1, Runtime.getRuntime().availableProcessors() / 4));
        acceptor.setReuseAddress(true);
        acceptor.setBacklog(BACKLOG);
        acceptor.getSessionConfig().setTcpNoDelay(true);
        acceptor.getSessionConfig().setKeepAlive(true);
        acceptor.getSessionConfig().setMaxReadBufferSize(MOST_READ_BYTES);
        if (tls != null) {
            // JSSE has no such switch for one server. It reads this one at the first handshake of the process.
            System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
            acceptor.setFilterChainBuilder(chain -> chain.addLast("tls", filterOf(tls.context())));
        }
        acceptor.setHandler(new Handler(wake));
        try {
            acceptor.bind(address);
        } catch (IOException e) {
            acceptor.dispose();
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IOException(
                    "cannot listen on " + address.getHostString() + ":" + address.getPort() + ": " + cause.getMessage(),
                    e);
        }
    }

    private static SslFilter filterOf(SSLContext tls) {
        SslFilter filter = new SslFilter(tls);
        filter.setEnabledCipherSuites(Stream.of(tls.getServerSocketFactory().getDefaultCipherSuites())
                .filter(CIPHERS.asMatchPredicate())
                .toArray(String[]::new));
        return filter;
    }

    private final class Handler extends IoHandlerAdapter {
        private final Runnable wake;

        Handler(Runnable wake) {
            this.wake = wake;
        }

        private static FixSocket socketOf(IoSession io) {
            return (FixSocket) io.getAttribute(FixSocket.class);
        }

        @Override
        public void sessionCreated(IoSession io) {
            FixSocket socket = new FixSocket(io);
            io.setAttribute(FixSocket.class, socket);
            accepted.add(socket);
            wake.run();
        }

        @Override
        public void messageReceived(IoSession io, Object message) {
            socketOf(io).onReceived((IoBuffer) message);
            wake.run();
        }

        @Override
        public void messageSent(IoSession io, Object message) {
            socketOf(io).onSent();
        }

        @Override
        public void sessionClosed(IoSession io) {
            socketOf(io).onClosed();
            wake.run();
        }

        @Override
        public void exceptionCaught(IoSession io, Throwable cause) {
            if (cause instanceof IOException && !(cause instanceof SSLException)) {
                LOG.debug("lost the connection from {}", socketOf(io), cause);
            } else {
                socketOf(io).onFailure(cause);
                LOG.warn("closing the connection from {}", socketOf(io), cause);
            }
            io.closeNow();
        }
    }

    public InetSocketAddress address() {
        return acceptor.getLocalAddress();
    }

    /** A new connection, or null. */
    public FixSocket accept() {
        return accepted.poll();
    }

    @Override
    public void close() {
        acceptor.dispose(true);
    }
}
