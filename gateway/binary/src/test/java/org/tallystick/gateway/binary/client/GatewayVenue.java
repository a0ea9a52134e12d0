package org.tallystick.gateway.binary.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.GatewayEndpoint;
import org.tallystick.client.market.PublicFeedConfig;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.gateway.binary.BinaryConfig;
import org.tallystick.gateway.binary.BinaryGateway;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.feed.FeedConfig;
import org.tallystick.gateway.feed.FeedServer;
import org.tallystick.node.Durability;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;

/** An exchange with two feed processes that require no keys, and gateways in front. It is set up through a gateway. */
final class GatewayVenue implements AutoCloseable {
    final EmbeddedExchange exchange;
    final List<String> feeds = List.of("127.0.0.1:" + TestPorts.next(), "127.0.0.1:" + TestPorts.next());
    final ServerCertificate certificate;
    final Path pem;
    final BinaryGateway gateway;
    final GatewayEndpoint admin;
    final MarketSetup market;

    final List<FeedServer> servers = new ArrayList<>();

    private final Path folder;
    private int names;

    GatewayVenue(Path folder) throws IOException {
        this(folder, null);
    }

    /** With a genesis, only its rings hold reports: the leader keeps no backlog. */
    GatewayVenue(Path folder, GenesisParameters genesis) throws IOException {
        this.folder = folder;
        EmbeddedConfig usual = EmbeddedConfig.defaults().durability(Durability.MEMORY);
        exchange = EmbeddedExchange.launch(genesis == null ? usual : usual.reportBacklog(0));
        certificate = ServerCertificate.development(folder);
        pem = folder.resolve(ServerCertificate.DEVELOPMENT_PEM);
        gateway = launch(certificate);
        admin = at(gateway.url()).withKey(exchange.developmentKey());
        market = genesis == null ? MarketSetup.on(admin) : MarketSetup.on(admin, genesis);
        feeds.forEach(address -> servers.add(launchFeed(address)));
    }

    /** With an empty directory. It takes the snapshot of the other feed process if that runs, and else reads all events. */
    FeedServer launchFeed(String address) {
        return FeedServer.launch(
                FeedConfig.of(withFeeds().withKey(exchange.developmentKey()), folder.resolve(name()), address)
                        .open(true)
                        .fromPeer(servers.size() == feeds.size())
                        .build());
    }

    /** Another gateway, which the caller closes; plain without a certificate. */
    BinaryGateway launch(ServerCertificate shown) {
        return BinaryGateway.launch(BinaryConfig.of(withFeeds(), TestPorts.next(), shown, news -> {}));
    }

    ExchangeEndpoint withFeeds() {
        return new ExchangeEndpoint() {
            @Override
            public ConnectionConfig connectionConfig(String principal) {
                return exchange.connectionConfig(principal);
            }

            @Override
            public EventStreamConfig eventStreamConfig() {
                return exchange.eventStreamConfig().feeds(feeds);
            }

            @Override
            public PublicFeedConfig publicFeedConfig() {
                return exchange.publicFeedConfig();
            }

            @Override
            public IdleStrategy idleStrategy() {
                return exchange.idleStrategy();
            }
        };
    }

    GatewayEndpoint at(String... urls) {
        return GatewayEndpoint.at(String.join(",", urls)).trust(pem).timeout(Polling.TIMEOUT);
    }

    String name() {
        names++;
        return "N" + names;
    }

    /** The key of a new participant, with an instrument of the same name. */
    ClientKey firm(KeyRole... roles) {
        String name = name();
        market.instrument(name).participant(name);
        ClientKey key = ClientKey.generate(name);
        operate(session -> session.registerKey(name, "main", key.publicKey(), Set.of(roles)));
        return key;
    }

    RequestOutcome operate(ToLongFunction<ExchangeSession> command) {
        try (BlockingClient<IllegalStateException> operator = new BlockingClient<>(
                admin.connect("OPERATOR", new ConnectionListener() {}),
                admin.idleStrategy()::idle,
                Polling.TIMEOUT,
                IllegalStateException::new)) {
            ExchangeSession session = operator.attach(SessionConfig.of("OPERATOR", name()), new SessionListener() {});
            RequestOutcome outcome = operator.request(() -> command.applyAsLong(session));
            assertEquals(RejectReason.NONE, outcome.reason());
            return outcome;
        }
    }

    /** The number of the newest event. */
    long eventSeq() {
        return listEnd().eventSeq();
    }

    int rulesVersion() {
        return listEnd().rulesVersion();
    }

    private ListEndDecoder listEnd() {
        return operate(session -> session.listing().begin(ListKind.NOTHING).requestPage())
                .first(ListEndDecoder::new);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(market, gateway);
        CloseHelper.closeAll(servers);
        exchange.close();
    }
}
