package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.agrona.CloseHelper;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.Durability;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.WebClient;

/** An embedded exchange with the asset ABC, the users ALICE, BOB and OPERATOR, and any number of gateways. */
public final class GatewayFixture implements AutoCloseable {
    public static final String OPERATOR = "OPERATOR";

    private final EmbeddedExchange exchange =
            EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
    private final List<Gateway> gateways = new CopyOnWriteArrayList<>();

    public GatewayFixture() {
        this(Rules.NEWEST.version());
    }

    public GatewayFixture(int rulesVersion) {
        GenesisParameters genesis =
                GenesisParameters.of(System.nanoTime(), ClockMode.LOG, OPERATOR).rulesVersion(rulesVersion);
        try (MarketSetup market = MarketSetup.on(admin(), genesis)) {
            market.instrument("ABC").participant("ALICE").participant("BOB").participant(OPERATOR, "main");
        }
    }

    public EmbeddedExchange exchange() {
        return exchange;
    }

    /** {@return the exchange with the key that may do everything} */
    public ExchangeEndpoint admin() {
        return exchange.withKey(exchange.developmentKey());
    }

    /** Defines more, or trades, through the binary protocol. */
    public void setUp(Consumer<MarketSetup> work) {
        try (MarketSetup market = MarketSetup.on(admin())) {
            work.accept(market);
        }
    }

    /** Sends an operator's command through the binary protocol, and requires that it is applied. */
    public void operate(ToLongFunction<ExchangeSession> command) {
        operate(List.of(command));
    }

    public void operate(List<ToLongFunction<ExchangeSession>> commands) {
        try (BlockingClient<IllegalStateException> client = new BlockingClient<>(
                admin().connect(OPERATOR, new ConnectionListener() {}),
                admin().idleStrategy()::idle,
                Duration.ofSeconds(30),
                IllegalStateException::new)) {
            ExchangeSession session = client.attach(SessionConfig.of(OPERATOR, "fixture"), new SessionListener() {});
            for (ToLongFunction<ExchangeSession> command : commands) {
                assertEquals(
                        RejectReason.NONE,
                        client.request(() -> command.applyAsLong(session)).reason());
            }
        }
    }

    /** Starts a gateway of a participant, with a folder of its own and a key that only views and trades. */
    public Gateway startAs(String participant) {
        ClientKey key = ClientKey.generate(participant);
        operate(session ->
                session.registerKey(participant, "http", key.publicKey(), Set.of(KeyRole.VIEW, KeyRole.TRADE)));
        Gateway gateway = Gateway.launch(
                GatewayConfig.of(exchange.withKey(key), participant, folder().resolveSibling(participant))
                        .port(TestPorts.free())
                        .timeout(Duration.ofSeconds(30))
                        .build());
        gateways.add(gateway);
        return gateway;
    }

    public Path folder() {
        return exchange.folder().resolve("gateway");
    }

    public Gateway start() {
        return start(config -> {});
    }

    /** To start one again where another was closed, give its port. */
    public Gateway start(Consumer<GatewayConfig.Builder> changes) {
        GatewayConfig.Builder config = GatewayConfig.of(admin(), OPERATOR, folder())
                .port(TestPorts.free())
                .timeout(Duration.ofSeconds(30));
        changes.accept(config);
        Gateway gateway = Gateway.launch(config.build());
        gateways.add(gateway);
        return gateway;
    }

    /** {@return a new token to view and trade; that of the operator sets phases, too} */
    public String token(String participant) {
        return new TokenStore(folder())
                .create(participant, participant.equals(OPERATOR) ? TokenStore.ROLES : List.of("view", "trade"), "");
    }

    public WebClient user(String participant, Gateway gateway) {
        return new WebClient(gateway.address()).bearing(token(participant));
    }

    @Override
    public void close() {
        try (exchange) {
            CloseHelper.closeAll(gateways);
        }
    }
}
