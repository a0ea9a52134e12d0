package org.tallystick.terminal.web;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.market.PublicFeedConfig;
import org.tallystick.gateway.binary.BinaryConfig;
import org.tallystick.gateway.binary.BinaryGateway;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.feed.FeedConfig;
import org.tallystick.gateway.feed.FeedServer;

/** The demo's binary gateway, and the feed process behind it. Key, certificate and port outlast each exchange. */
final class DemoBinary {
    private static final long SHORTEST_PAUSE_NS = 250_000;
    private static final long LONGEST_PAUSE_NS = 4_000_000;

    final ClientKey key = ClientKey.generate("ALICE");

    private final Path folder;
    private final Path keyFile;
    private final Consumer<String> log;
    private final FutureTask<ServerCertificate> certificate;
    private int port;
    private FeedServer feed;
    private BinaryGateway gateway;

    /** The certificate takes a second, so it is created while the exchange starts. */
    DemoBinary(Path folder, int port, Consumer<String> log) {
        this.folder = folder;
        this.port = port;
        this.log = log;
        keyFile = folder.resolve("alice.key");
        key.write(keyFile);
        certificate = new FutureTask<>(() -> ServerCertificate.development(folder));
        new Thread(certificate, "demo-certificate").start();
    }

    /** Serves an exchange until {@link #stop}, and returns the messages for the user. */
    List<String> start(ExchangeEndpoint admin) throws IOException, InterruptedException {
        ServerCertificate ready;
        try {
            ready = certificate.get();
        } catch (ExecutionException e) {
            // A trimmed Java runtime has no keytool, and the rest of the demo needs none.
            return List.of("There is no binary gateway: " + e.getCause().getMessage());
        }
        WithFeed exchange = new WithFeed(admin, "127.0.0.1:" + anyPort());
        feed = FeedServer.launch(FeedConfig.of(exchange, folder.resolve("feed"), exchange.feed)
                .channel("aeron:ipc?term-length=1m")
                .fromPeer(false)
                .log(progress -> {})
                .build());
        try {
            gateway = launch(exchange, port, ready);
        } catch (IllegalStateException taken) {
            gateway = launch(exchange, 0, ready);
        }
        port = gateway.address().getPort();
        return List.of(
                "To trade as ALICE over the binary protocol, from C++, Java or 'tally shell', set these. See docs/operating/binary.md.",
                "",
                "  export TALLY_GATEWAY=" + gateway.url() + " TALLY_TLS_CA="
                        + folder.resolve(ServerCertificate.DEVELOPMENT_PEM) + " TALLY_KEY=" + keyFile);
    }

    private BinaryGateway launch(ExchangeEndpoint exchange, int at, ServerCertificate ready) {
        return BinaryGateway.launch(BinaryConfig.of(exchange, at, ready, log));
    }

    private static int anyPort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Throws what has stopped the gateway or the feed process. */
    void check() {
        if (gateway != null) {
            gateway.ended().getNow(null);
            feed.ended().getNow(null);
        }
    }

    /** Deletes the feed's history: the demo's next exchange is another one. */
    void stop() {
        CloseHelper.quietCloseAll(gateway, feed);
        gateway = null;
        feed = null;
        IoUtil.delete(folder.resolve("feed").toFile(), true);
    }

    private record WithFeed(ExchangeEndpoint exchange, String feed) implements ExchangeEndpoint {
        @Override
        public Takeovers takeovers() {
            return exchange.takeovers();
        }

        @Override
        public ConnectionConfig connectionConfig(String principal) {
            return exchange.connectionConfig(principal);
        }

        @Override
        public EventStreamConfig eventStreamConfig() {
            return exchange.eventStreamConfig().feeds(List.of(feed));
        }

        @Override
        public PublicFeedConfig publicFeedConfig() {
            return new PublicFeedConfig(
                    exchange.eventStreamConfig().aeronFolder(), List.of("aeron:ipc?tether=false"), idleStrategy());
        }

        /** The embedded exchange's own would wake the feed 10,000 times a second. */
        @Override
        public IdleStrategy idleStrategy() {
            return new BackoffIdleStrategy(0, 0, SHORTEST_PAUSE_NS, LONGEST_PAUSE_NS);
        }
    }
}
