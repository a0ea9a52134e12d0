package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.trading.CancelGroup;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Ending;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Router;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.testing.Seeded;

/** Traders on embedded exchanges: several venues, and sessions that are refused or taken away. */
@Timeout(120)
class RouterTest {
    private static final EmbeddedConfig CONFIG = EmbeddedConfig.defaults().durability(Durability.MEMORY);
    private static final TraderConfig DESK = TraderConfig.of("FIRM", "desk");

    @Test
    void shouldTradeAndWatchAtSeveralVenuesWhileOneIsDown() {
        List<String> trades = new ArrayList<>();
        CheckedDialogs heard = new CheckedDialogs();
        LossyVenue far = new LossyVenue(new Random(Seeded.seed(1)), 4096, 2);
        try (var first = EmbeddedExchange.launch(CONFIG.threading(EmbeddedConfig.Threading.CALLER));
                var second = EmbeddedExchange.launch(CONFIG);
                Router router = new Router(heard)) {
            MarketSetup.on(first)
                    .instrument("ABC")
                    .participant("FIRM", "a", "b")
                    .close();
            MarketSetup.on(second)
                    .instrument("BRK.B")
                    .instrument("ABC")
                    .participant("FIRM", "a", "b")
                    .close();
            router.add("XTAL", first, DESK)
                    .add("XLON", second, DESK)
                    .add("XFAR", far, TraderConfig.of("operator", "desk"));
            far.exchange.disconnect();
            router.watch(
                    new MarketListener() {
                        @Override
                        public void onTrade(ReplicaBook book, long id, long price, long quantity, AggressorSide side) {
                            trades.add(book.symbol());
                        }
                    },
                    "ABC.XTAL",
                    "BRK.B.XLON");
            router.await(() -> router.isReady("XTAL")
                    && router.isReady("XLON")
                    && router.book("ABC.XTAL") != null
                    && router.book("ABC.XLON") != null);

            assertEquals(
                    ExchangeSession.NOT_CONNECTED,
                    router.order("ABC.XFAR").buy(1).limit(1).send());
            for (String symbol : List.of("ABC.XTAL", "ABC.XLON", "BRK.B.XLON")) {
                router.order(symbol).sell(10).limit(100).send();
                assertEquals(
                        symbol,
                        router.execute(router.order(symbol).account(2).buy(4).market())
                                .join()
                                .symbol());
            }
            assertFalse(router.catchUp());
            assertEquals(Set.of("ABC.XTAL", "BRK.B.XLON"), Set.copyOf(trades));
            assertEquals(6, router.book("ABC.XTAL").bestAsk().quantity());
            assertEquals(2, router.accountId("b.XLON"));
            assertThrows(IllegalArgumentException.class, () -> router.order("ABC"));

            far.exchange.connect();
            router.await(router::isReady);
            router.place(router.order("ABC.XFAR").buy(1).limit(1)).join();
            far.exchange.disconnect();
            CancelGroup group = router.cancelAll();
            router.await(() -> group.cancelled() == 3);
            far.exchange.connect();
            assertEquals(4, group.done().join().cancelled());
        }
    }

    @Test
    void shouldCatchUpWithReportsThenBooksAndStopWhenItsKeyIsRevoked() {
        CheckedDialogs heard = new CheckedDialogs();
        ClientKey key = ClientKey.generate("FIRM");
        try (var exchange = EmbeddedExchange.launch(CONFIG);
                var market = MarketSetup.on(exchange).instrument("ABC").participant("FIRM", "a", "b");
                var admin =
                        exchange.withKey(exchange.developmentKey()).connect("OPERATOR", new ConnectionListener() {})) {
            ExchangeEndpoint firm = exchange.withKey(key);
            assertNotNull(assertThrows(TradingException.class, () -> Trader.connect(firm, DESK))
                    .reason());
            ExchangeSession keys = admin.openSession(SessionConfig.of("OPERATOR", "keys"), new SessionListener() {});
            admin.awaitEstablished(keys);
            keys.registerKey("FIRM", "screen", key.publicKey(), Set.of(KeyRole.VIEW));
            Trader trader = market.trader("OTHER", heard);
            trader.watch(new MarketListener() {
                @Override
                public void onBook(ReplicaBook book) {
                    heard.calls.add("book");
                    trader.cancelAll();
                }
            });
            assertFalse(trader.catchUp());
            trader.order("ABC").buy(1).limit(1).send();
            assertTrue(trader.catchUp());
            assertEquals(List.of("ABC", "ready", "placed", "book", "CANCELLED", "book"), heard.calls);

            trader.await(() -> admin.poll() == 0 && keys.unacknowledged() == 0);
            try (Trader viewer = Trader.connect(firm, DESK, heard)) {
                assertEquals(
                        RejectReason.MISSING_ROLE,
                        viewer.ended(viewer.order("ABC").buy(1).limit(1).send())
                                .join()
                                .rejectReason());
                keys.revokeKey(key.publicKey());
                assertEquals(
                        RejectReason.KEY_REVOKED,
                        assertThrows(TradingException.class, () -> viewer.await(() -> false))
                                .reason());
            }
        }
    }

    @Test
    void shouldSayWhyASessionIsRefusedOrTakenAway() {
        CheckedDialogs heard = new CheckedDialogs();
        try (var exchange = EmbeddedExchange.launch(CONFIG)) {
            assertEquals(
                    RejectReason.NO_GENESIS,
                    assertThrows(TradingException.class, () -> Trader.connect(exchange, DESK))
                            .reason());
            try (var market = MarketSetup.on(exchange, GenesisParameters.of(1, ClockMode.FLOW, "FLOW"))) {
                assertNotNull(assertThrows(TradingException.class, () -> Trader.connect(exchange, DESK))
                        .reason());
                Trader first = market.instrument("ABC").instrument("ABC").trader("FIRM", heard);
                Dialog order = first.place(first.order("ABC").buy(1).limit(1)).join();

                try (Trader second = Trader.connect(exchange, TraderConfig.of("FIRM", "trader-1"))) {
                    assertEquals(List.of(order), first.cancelAll().done().join().failed());
                    assertEquals(
                            List.of(
                                    "ABC",
                                    "ready",
                                    "placed",
                                    "SESSION_ENDED",
                                    "the session FIRM/trader-1 has ended: SUPERSEDED; another program uses its name"),
                            heard.calls);
                    long id = second.liveOrders().get(0).id();
                    market.uncross("ABC").phase("ABC", TradingPhase.CLOSED);
                    assertEquals(Ending.EXPIRED, second.ended(id).join().ending());
                }
            }
        }
    }
}
