package org.tallystick.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.Durability;

/** What a client of the library sees of keys. */
@Timeout(120)
class EmbeddedKeysTest implements ConnectionListener, SessionListener {
    private final EmbeddedExchange exchange =
            EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
    private final ExchangeEndpoint admin = exchange.withKey(exchange.developmentKey());
    private final ExchangeConnection connection = admin.connect("OPERATOR", this);

    @AfterEach
    void close() {
        CloseHelper.closeAll(connection, exchange);
    }

    private ExchangeSession session() {
        ExchangeSession session = connection.openSession(SessionConfig.of("OPERATOR", "test"), this);
        assertTrue(connection.awaitEstablished(session));
        return session;
    }

    private void await(ExchangeConnection polled, BooleanSupplier condition) {
        IdleStrategy idle = exchange.idleStrategy();
        while (!condition.getAsBoolean()) {
            assertFalse(Thread.interrupted());
            idle.idle(polled.poll());
        }
    }

    @Test
    void shouldEndANameOnceItHasAKeyAndRejectTheOrderOfAViewer() {
        MarketSetup.on(admin).instrument("ABC").participant("ALICE", "a").close();
        ClientKey key = ClientKey.generate();
        try (ExchangeConnection byName = exchange.connect("ALICE", this)) {
            session().registerKey("ALICE", "screen", key.publicKey(), Set.of(KeyRole.VIEW));
            await(byName, () -> !byName.isOpen());
            assertEquals(RejectReason.KEY_REQUIRED, byName.refusal().reason());
        }
        try (Trader viewer = Trader.connect(exchange.withKey(key), TraderConfig.of("ALICE", "screen"))) {
            long id = viewer.order("ABC").buy(1).limit(10_00).send();
            viewer.await(() -> viewer.dialog(id).isEnded());
            assertEquals(RejectReason.MISSING_ROLE, viewer.dialog(id).rejectReason());
        }
    }

    @Test
    void shouldShowATradingKeyItsOwnFunds() {
        ClientKey key = ClientKey.generate();
        try (MarketSetup market = MarketSetup.on(admin).participant("ALICE").participant("BOB")) {
            market.asset("USD", 2);
            market.treasury().deposit("USD", 1, BigDecimal.TEN, Treasury.NO_REFERENCE);
            market.treasury().deposit("USD", 2, BigDecimal.ONE, Treasury.NO_REFERENCE);
        }
        ExchangeSession operator = session();
        operator.registerKey("ALICE", "desk", key.publicKey(), Set.of(KeyRole.TRADE));
        await(connection, () -> operator.unacknowledged() == 0);

        try (Trader alice = Trader.connect(exchange.withKey(key), TraderConfig.of("ALICE", "desk"))) {
            assertEquals(new BigDecimal("10.00"), alice.funds().available("USD").join());

            assertEquals(1, alice.funds().ledger().join().balances().size());
        }
    }

    @Test
    void shouldGoOnAfterAGenesisOfRules1() {
        long first = connection.connectionId();
        connection.sendGenesis(
                GenesisParameters.of(1, ClockMode.LOG, "OPERATOR").rulesVersion(1));
        session();
        assertNotEquals(first, connection.connectionId());
    }
}
