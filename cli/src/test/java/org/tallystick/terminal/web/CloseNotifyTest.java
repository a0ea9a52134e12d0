package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.GatewayEndpoint;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.testing.Polling;

/** A client ends TLS before it closes its socket, here because the server answers its Hello with garbage. */
@Tag("process")
class CloseNotifyTest {
    private final ClientKey key = ClientKey.generate("ALICE");
    private Server server;
    private Path pem;

    @TempDir
    private Path folder;

    /** TLS reads up to the end of the TCP stream only if no close_notify has come before. */
    private static final class WatchedSocket extends Socket {
        private boolean isAtEnd;

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] into, int offset, int length) throws IOException {
                    int count = super.read(into, offset, length);
                    isAtEnd |= count < 0;
                    return count;
                }
            };
        }
    }

    private static final class Server extends ServerSocket {
        private final ServerCertificate certificate;

        Server(ServerCertificate certificate) throws IOException {
            super(0, 1, InetAddress.getLoopbackAddress());
            this.certificate = certificate;
            setSoTimeout((int) Polling.TIMEOUT.toMillis());
        }

        String url() {
            return "tls://127.0.0.1:" + getLocalPort();
        }

        /** Returns whether the next client has closed without close_notify. */
        boolean isCutOff() {
            try (WatchedSocket tcp = new WatchedSocket()) {
                implAccept(tcp);
                try (Socket tls = certificate.context().getSocketFactory().createSocket(tcp, null, false)) {
                    tls.getInputStream().readNBytes(1);
                    tls.getOutputStream().write(new byte[64]);
                    tls.getInputStream().readAllBytes();
                    return tcp.isAtEnd;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @BeforeEach
    void listen() throws IOException {
        server = new Server(ServerCertificate.development(folder));
        pem = folder.resolve(ServerCertificate.DEVELOPMENT_PEM);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void shouldBeSentByJava() {
        CompletableFuture<Boolean> isCutOff = CompletableFuture.supplyAsync(server::isCutOff);
        try (ExchangeConnection connection =
                GatewayEndpoint.at(server.url()).trust(pem).withKey(key).open("", new ConnectionListener() {})) {
            Polling.await(isCutOff::isDone, connection::poll);
        }
        assertFalse(isCutOff.join());
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldBeSentByCpp() throws IOException, InterruptedException {
        CppPrograms.build();
        Path file = folder.resolve("alice.key");
        key.write(file);
        Process client = CppPrograms.start(
                Map.of(
                        "TALLY_GATEWAY",
                        server.url(),
                        "TALLY_TLS_CA",
                        pem.toString(),
                        "TALLY_KEY",
                        file.toString(),
                        "SESSION",
                        "desk",
                        "FROM_REPORT",
                        "0",
                        "WINDOW",
                        "1"),
                CppPrograms.TESTS,
                "liveRecovery");
        try {
            client.outputWriter().append("read 1\n").flush();
            assertFalse(server.isCutOff());
        } finally {
            client.destroyForcibly().onExit().join();
        }
    }
}
