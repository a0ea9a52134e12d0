package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.GatewayEndpoint;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.codecs.entry.ListedSessionStateDecoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.binary.BinaryConfig;
import org.tallystick.gateway.binary.BinaryGateway;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.testing.Geneses;
import org.tallystick.testing.Polling;

/** A cluster of processes with a feed process, gateways, and firms that each sell an instrument of their own. */
final class SellersVenue implements AutoCloseable {
    static final boolean IS_FULL = Boolean.getBoolean("tallystick.recovery.full");
    static final int RING_BYTES = IS_FULL ? 256 << 10 : 16 << 10;

    private static final int WINDOW = IS_FULL ? 512 : 64;

    final LocalCluster cluster;
    final Access withFeed;
    final Access withoutFeed;
    final Access withStoppedFeed;

    private final Path folder;
    private final List<Firm> firms = new ArrayList<>();
    private int names;

    enum Client {
        DIRECT,
        TLS,
        CPP,
        TRADER,
        TLS_TRADER
    }

    /** The cluster and a gateway, which know of the same feed processes. */
    record Access(RemoteExchange exchange, BinaryGateway gateway) implements AutoCloseable {
        static Access of(RemoteExchange exchange, Path folder, Duration silence) throws IOException {
            InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.next());
            ServerCertificate certificate = ServerCertificate.development(folder.resolve("tls"));
            return new Access(
                    exchange,
                    BinaryGateway.launch(
                            new BinaryConfig(List.of(exchange), address, certificate, 100, silence, news -> {})));
        }

        @Override
        public void close() {
            CloseHelper.closeAll(gateway, exchange);
        }
    }

    /** A participant with an instrument of its name, and its own buyer: one sweep can use up a buyer's allowance. */
    final class Firm {
        private final Client client;
        private final Access access;
        private final Seller.Desk desk;
        private final Seller.Desk buyer;
        private final Path key;
        Seller seller;

        Firm(Client client, Access access, MarketSetup market) {
            this.client = client;
            this.access = access;
            names++;
            String name = "F" + names;
            desk = addParticipant(market.instrument(name), name, name);
            buyer = addParticipant(market, "B" + names, name);
            key = CppPrograms.newKey(withFeed.exchange, name, folder);
        }

        /** A new process, in place of the last. */
        void start(long fromReportSeq, CancelOnDisconnect cancels) {
            CloseHelper.close(seller);
            SessionConfig usual = SessionConfig.of(desk.name(), "desk");
            SessionConfig config = new SessionConfig(
                    usual.participant(),
                    usual.session(),
                    fromReportSeq,
                    cancels,
                    Duration.ZERO,
                    WINDOW,
                    usual.bufferLength(),
                    usual.retryAfter(),
                    usual.idleInterval(),
                    usual.maxAge());
            String url = access.gateway.url();
            ExchangeEndpoint direct = access.exchange.withKey(ClientKey.read(key));
            ExchangeEndpoint tls = GatewayEndpoint.at(url).trust(pem()).withKey(ClientKey.read(key));
            seller = switch (client) {
                case DIRECT -> new Seller.OfSession(direct, desk, config);
                case TLS -> new Seller.OfSession(tls, desk, config);
                case TRADER -> new Seller.OfTrader(direct, desk, config);
                case TLS_TRADER -> new Seller.OfTrader(tls, desk, config);
                case CPP -> new Seller.OfCpp(cppVariables(), desk, config);
            };
        }

        private Path pem() {
            return folder.resolve("tls").resolve(ServerCertificate.DEVELOPMENT_PEM);
        }

        Map<String, String> cppVariables() {
            return Map.of(
                    "TALLY_GATEWAY",
                    access.gateway.url(),
                    "TALLY_TLS_CA",
                    pem().toString(),
                    "TALLY_KEY",
                    key.toString());
        }

        /** Counts from 0, on a new connection. That gets no bundles, in which a socket's buffer would hold a whole sweep. */
        void restart() {
            if (seller instanceof Seller.OfTrader) {
                // A new one would not know the orders as its own.
                seller.fills = 0;
            } else {
                start(seller.nextReportSeq, CancelOnDisconnect.NEVER);
                seller.read(0);
            }
        }

        void assertGets(long fills, long cancels) {
            seller.read(fills + cancels);
            assertEquals(fills + " fills, " + cancels + " cancels, 0 lost", seller.toString(), client::name);
        }
    }

    /** A client that is silent for so long loses its connection. */
    SellersVenue(Path folder, int nodes, String reportBacklog, Duration silence)
            throws IOException, InterruptedException {
        CppPrograms.build();
        this.folder = folder;
        cluster = LocalCluster.start(LocalClusterConfig.builder(folder.resolve("cluster"))
                .nodes(nodes)
                .durability(Durability.MEMORY)
                .heap("1g")
                .setting("heartbeatTimeout", "3s")
                .setting("connectionTimeout", silence.toSeconds() + "s")
                .setting("reportBacklog", reportBacklog)
                .build());
        cluster.feed().want(IS_FULL ? "1g" : null, null);
        cluster.feed().startMissing(Tally.class.getName());
        withFeed = Access.of(RemoteExchange.at(cluster).timeout(Polling.TIMEOUT).open(), folder, silence);
        withoutFeed = Access.of(RemoteExchange.at(cluster).feeds(List.of()).open(), folder, silence);
        withStoppedFeed = Access.of(
                RemoteExchange.at(cluster)
                        .feeds(List.of("127.0.0.1:" + TestPorts.next()))
                        .open(),
                folder,
                silence);
        MarketSetup.on(withFeed.exchange, Geneses.withRing(RING_BYTES)).close();
        assertTrue(cluster.feed().awaitListening(Polling.TIMEOUT));
    }

    /** Stops the clients. */
    void clear() {
        firms.forEach(firm -> CloseHelper.close(firm.seller));
        firms.clear();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(withFeed, withoutFeed, withStoppedFeed, cluster);
    }

    void define(Access access, Client... clients) {
        try (MarketSetup market = MarketSetup.on(withFeed.exchange)) {
            Stream.of(clients).forEach(client -> firms.add(new Firm(client, access, market)));
        }
    }

    /** All at once, so that none falls silent while it waits for the others. */
    void forAll(Consumer<Firm> action) {
        firms.stream().map(firm -> inThread(() -> action.accept(firm))).toList().forEach(CompletableFuture::join);
    }

    static CompletableFuture<Void> inThread(Runnable action) {
        return CompletableFuture.runAsync(action, task -> new Thread(task).start());
    }

    void rest(int orders, CancelOnDisconnect cancels) {
        forAll(firm -> {
            firm.start(1, cancels);
            firm.seller.rest(orders);
        });
    }

    private static Seller.Desk addParticipant(MarketSetup market, String name, String symbol) {
        try (Trader trader = market.participant(name).trader(name)) {
            return new Seller.Desk(
                    name, trader.accountId("main"), trader.instrument(symbol).id());
        }
    }

    /** With one order for each firm. */
    void buy(int lots) {
        for (Firm firm : firms) {
            try (BlockingClient<IllegalStateException> buyer = connect(firm.buyer.name())) {
                ExchangeSession session =
                        buyer.attach(SessionConfig.of(firm.buyer.name(), "sweeps"), new SessionListener() {});
                session.defaultAccount(firm.buyer.accountId());
                buyer.send(session.order(firm.buyer.instrumentId()).buy(lots).limit(Seller.PRICE)::send);
                buyer.awaitAnswers();
            }
        }
    }

    private BlockingClient<IllegalStateException> connect(String participant) {
        return new BlockingClient<>(
                withFeed.exchange.connect(participant, new ConnectionListener() {}),
                withFeed.exchange.idleStrategy()::idle,
                Seller.PATIENCE,
                IllegalStateException::new);
    }

    /** The exchange closes the connections of clients that do not poll. */
    void awaitAbsence() {
        try (BlockingClient<IllegalStateException> operator = connect("OPERATOR")) {
            ExchangeSession session = operator.attach(SessionConfig.of("OPERATOR", "watch"), new SessionListener() {});
            Polling.await(() ->
                    operator.list(session.listing().begin(ListKind.SESSIONS), ListedSessionStateDecoder::new).stream()
                            .noneMatch(each -> each.attached() == 1 && "desk".equals(each.name())));
        }
    }
}
