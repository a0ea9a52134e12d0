package org.tallystick.gateway;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.gateway.door.ApiTokens;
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
        return new ApiTokens(folder())
                .create(participant, participant.equals(OPERATOR) ? ApiTokens.ROLES : List.of("view", "trade"), "");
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
