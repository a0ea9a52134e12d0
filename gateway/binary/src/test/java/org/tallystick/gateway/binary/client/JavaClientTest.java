package org.tallystick.gateway.binary.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.GatewayEndpoint;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.testing.Polling;

/** The Java client through real gateways. */
@Tag("slow")
class JavaClientTest {
    @TempDir
    static Path dir;

    private static GatewayVenue venue;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @BeforeAll
    static void start() throws IOException {
        venue = new GatewayVenue(dir);
    }

    @AfterEach
    void closeOpened() {
        CloseHelper.closeAll(opened);
    }

    @AfterAll
    static void stop() {
        CloseHelper.close(venue);
    }

    private <T extends AutoCloseable> T keep(T resource) {
        opened.push(resource);
        return resource;
    }

    private Trader trader(ExchangeEndpoint exchange, ClientKey key) {
        return keep(Trader.connect(
                exchange.withKey(key),
                TraderConfig.of(key.participant(), venue.name()).timeout(Polling.TIMEOUT)));
    }

    @Test
    void shouldTradeOverTlsAndPlainTcpWithoutAMediaDriver() {
        ClientKey seller = venue.firm(KeyRole.TRADE);
        String symbol = seller.participant();
        RemoteExchange tls =
                keep(RemoteExchange.at(venue.gateway.url()).trust(venue.pem).open());
        Trader selling = trader(tls, seller);
        Trader buying = trader(GatewayEndpoint.at(keep(venue.launch(null)).url()), venue.firm(KeyRole.TRADE));

        selling.place(selling.order(symbol).sell(5).limit(100)).join();

        assertEquals(
                5, buying.execute(buying.order(symbol).buy(7).market()).join().filled());
        assertNull(tls.aeronFolder());
    }
}
