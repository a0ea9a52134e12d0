package org.tallystick.gateway.polling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.DialogListener;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.Side;
import org.tallystick.connector.ConnectorConfig;
import org.tallystick.connector.HttpCredentials;
import org.tallystick.connector.HttpVenue;
import org.tallystick.connector.OrderTicket;
import org.tallystick.connector.PolledExchange;
import org.tallystick.connector.PollingConnector;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayFixture;

@Timeout(120)
@Tag("slow")
final class HttpVenueTest implements DialogListener {
    private static GatewayFixture fixture;
    private static Gateway gateway;

    private final List<String> told = new ArrayList<>();

    @BeforeAll
    static void start() {
        fixture = new GatewayFixture();
        gateway = fixture.start();
    }

    @AfterAll
    static void stop() {
        fixture.close();
    }

    @Override
    public void onPlaced(Dialog order) {
        told.add("placed");
    }

    @Override
    public void onChanged(Dialog order) {
        told.add("changed to " + order.quantity());
    }

    @Override
    public void onEnded(Dialog order) {
        told.add(String.valueOf(order.isPlaced() ? order.cancelReason() : order.rejectReason()));
    }

    private void expect(PollingConnector connector, String... steps) {
        while (told.size() < steps.length && !Thread.currentThread().isInterrupted()) {
            new SleepingMillisIdleStrategy(1).idle(connector.poll());
        }
        assertEquals(List.of(steps), told);
        told.clear();
    }

    @Test
    void shouldFindASymbolThatWasListedAgain() throws IOException {
        fixture.setUp(market -> market.instrument("AGAIN"));
        try (HttpVenue venue =
                        HttpVenue.connect(List.of(gateway.address()), HttpCredentials.token(fixture.token("BOB")));
                PollingConnector connector = new PollingConnector(venue, ConnectorConfig.defaults(), this)) {
            OrderTicket bid = OrderTicket.limit("AGAIN", Side.BUY, 5, 10_05);
            connector.place(bid);
            expect(connector, "placed");
            fixture.user(GatewayFixture.OPERATOR, gateway).post("/assets/AGAIN/admin/delist", "{}");
            expect(connector, "DELISTED");
            fixture.setUp(market -> market.instrument("AGAIN", 3, 1, 0, 1));
            connector.place(bid);
            expect(connector, "UNKNOWN_INSTRUMENT");

            long id = connector.place(bid);

            expect(connector, "placed");
            assertEquals(10_05, connector.dialog(id).price());
            connector.cancel(id);
            expect(connector, "REQUESTED");
        }
    }

    @Test
    void shouldTradeWithSignedRequests() throws IOException {
        ClientKey key = ClientKey.generate("BOB");
        try (ExchangeConnection admin = fixture.admin().connect(GatewayFixture.OPERATOR, new ConnectionListener() {})) {
            ExchangeSession session =
                    admin.openSession(SessionConfig.of(GatewayFixture.OPERATOR, "keys"), new SessionListener() {});
            admin.awaitEstablished(session);
            assertTrue(
                    session.registerKey("BOB", "connector", key.publicKey(), Set.of(KeyRole.VIEW, KeyRole.TRADE)) > 0);
            while (session.unacknowledged() > 0 && !Thread.currentThread().isInterrupted()) {
                fixture.admin().idleStrategy().idle(admin.poll());
            }
        }
        try (HttpVenue venue = HttpVenue.connect(List.of(gateway.address()), HttpCredentials.key(key));
                PollingConnector connector = new PollingConnector(venue, ConnectorConfig.defaults(), this)) {
            connector.place(OrderTicket.market("ABC", Side.BUY, 5));
            expect(connector, "placed", "MARKET_REMAINDER");
            connector.place(OrderTicket.limit("NEW", Side.BUY, 5, 10_05));
            expect(connector, "UNKNOWN_INSTRUMENT");

            fixture.setUp(market -> market.instrument("NEW"));
            long id = connector.place(OrderTicket.limit("NEW", Side.BUY, 5, 10_05));
            expect(connector, "placed");
            fixture.user("BOB", gateway)
                    .post(
                            "/assets/NEW/orders/reduceOrder/"
                                    + connector.dialog(id).orderId(),
                            "{\"qty\":2}");
            expect(connector, "changed to 3");
            connector.watch("NEW", 5, book -> told.add(book.bids().toString()));
            expect(connector, "[Quote[price=1005, quantity=3, orders=1]]");
            connector.unwatch("NEW");
            connector.cancel(id);
            expect(connector, "REQUESTED");
        }
    }

    @Test
    void shouldSayWhyItCannotConnect() {
        List<URI> address = List.of(gateway.address());
        HttpCredentials alice = HttpCredentials.token(fixture.token("ALICE"));
        assertTrue(assertThrows(IOException.class, () -> HttpVenue.connect(address, HttpCredentials.token("wrong")))
                .getMessage()
                .contains("401"));
        assertTrue(assertThrows(IOException.class, () -> HttpVenue.connect(address, alice, "none"))
                .getMessage()
                .contains("no account"));
    }

    @Test
    void shouldRefuseAnEndlessAnswerAndLeaveASilentGateway() throws IOException {
        HttpCredentials alice = HttpCredentials.token(fixture.token("ALICE"));
        try (UnrulyProxy proxy = new UnrulyProxy(gateway.address(), 1, new ConcurrentHashMap<>());
                HttpVenue venue = HttpVenue.connect(List.of(proxy.address(), gateway.address()), alice);
                PollingConnector connector =
                        new PollingConnector(venue, ConnectorConfig.defaults().timeout(Duration.ofSeconds(1)), this)) {
            proxy.fixedAnswer = UnrulyProxy.response("200 OK", " ".repeat(33 << 20) + "[]");
            assertThrows(IOException.class, () -> HttpVenue.connect(List.of(proxy.address()), alice));
            proxy.fixedAnswer = UnrulyProxy.response("429 Too Many Requests\r\nRetry-After: 7", "");
            Throwable throttled = assertThrows(CompletionException.class, venue.openOrders()::join)
                    .getCause();
            assertEquals(Duration.ofSeconds(7), ((PolledExchange.Throttled) throttled).pause());

            proxy.fixedAnswer = "";
            connector.cancel(connector.place(OrderTicket.limit("ABC", Side.BUY, 5, 10_05)));
            expect(connector, "placed", "REQUESTED");
        }
    }
}
