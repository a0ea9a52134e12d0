package org.tallystick.gateway.binary.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.Reconnection;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.GatewayEndpoint;
import org.tallystick.client.access.Shard;
import org.tallystick.client.clearing.StatementEntry;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.OrderHistory;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.transport.FeedQuestion;
import org.tallystick.client.transport.GatewayAddress;
import org.tallystick.client.transport.GatewayConnection;
import org.tallystick.client.transport.Gateways;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.feed.FeedPacketDecoder;
import org.tallystick.codecs.feed.MessageHeaderDecoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.internal.GatewayFrames;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.binary.BinaryConfig;
import org.tallystick.gateway.binary.BinaryGateway;
import org.tallystick.node.local.TestPorts;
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

    private MarketFeed caughtUp(MarketFeed feed) {
        assertTrue(keep(feed).awaitCaughtUp(Polling.TIMEOUT), feed::obstacle);
        return feed;
    }

    private static void awaitBid(MarketFeed feed, String symbol, long quantity) {
        assertTrue(
                feed.pollUntil(
                        () -> feed.isCaughtUp()
                                && feed.book(symbol) != null
                                && feed.book(symbol).bestBid() != null
                                && feed.book(symbol).bestBid().quantity() == quantity,
                        Polling.TIMEOUT),
                feed::obstacle);
    }

    @Test
    void shouldContinueOrdersAndFeedsAtTheNextGateway() throws IOException {
        ClientKey key = venue.firm(KeyRole.TRADE);
        String symbol = key.participant();
        BinaryGateway first = keep(venue.launch(venue.certificate));
        GatewayEndpoint both = venue.at(first.url(), venue.gateway.url()).withKey(key);
        List<Long> copied = new ArrayList<>();
        MarketFeed view = new MarketFeed();
        view.dropCopy().subscribe(key.participant(), (id, report) -> copied.add(report.orderId()));
        caughtUp(view.connect(both.eventStreamConfig()));
        MarketFeed everybodys = caughtUp(new MarketFeed().connect(both.publicFeedConfig()));
        Trader trader = trader(both, key);

        CompletableFuture<Void> stopped = CompletableFuture.completedFuture(null);
        for (int i = 0; i < 3000; i++) {
            trader.await(trader::isReady);
            assertTrue(trader.order(symbol).buy(1).limit(100).send() > 0);
            trader.poll();
            stopped = i == 500 ? CompletableFuture.runAsync(first::close, task -> new Thread(task).start()) : stopped;
        }
        CompletableFuture<Void> gone = stopped;
        Polling.await(
                () -> gone.isDone() && trader.isReady(),
                () -> trader.idle(trader.poll() + view.poll() + everybodys.poll()));
        trader.catchUp();
        trader.place(trader.order(symbol).buy(1).limit(100)).join();

        awaitBid(view, symbol, 3001);
        awaitBid(everybodys, symbol, 3001);
        awaitBid(caughtUp(new MarketFeed().connect(both.eventStreamConfig())), symbol, 3001);
        assertEquals(3001, copied.size());
        assertEquals(3001, Set.copyOf(copied).size());
        List<Long> found = new ArrayList<>();
        OrderHistory.byId(copied.get(7))
                .including(view.seq())
                .read(both.eventStreamConfig().timeout(Polling.TIMEOUT), (id, report) -> found.add(report.orderId()));
        assertEquals(List.of(copied.get(7)), found);
    }

    @Test
    void shouldGiveTheBootstrapKeyAParticipantsViewAndNeverTheWholeMarket() {
        String name = venue.firm(KeyRole.TRADE).participant();
        venue.market.asset("USD", 2);
        Trader trader = keep(Trader.connect(venue.admin, TraderConfig.of(name, venue.name())));
        int accountId = trader.funds().accountId();
        venue.market.treasury().deposit("USD", accountId, BigDecimal.TEN, Treasury.NO_REFERENCE);
        List<StatementEntry> entries = new ArrayList<>();
        trader.funds().statement(1, entries::add).join();
        assertEquals(
                List.of(new BigDecimal("10.00")),
                entries.stream().map(StatementEntry::amount).toList());

        MarketFeed operators = caughtUp(new MarketFeed().connect(venue.admin.eventStreamConfig()));
        assertFalse(operators.hasWholeMarket());
        assertFails("does not serve the event stream", () -> venue.admin.events(operators.input()));
        MarketFeed whole = caughtUp(new MarketFeed().connect(venue.exchange.eventStreamConfig()));
        assertFails(
                "use a new feed",
                () -> whole.connect(venue.admin.eventStreamConfig()).poll());
    }

    @Test
    void shouldDemandKeyAndRolesOfARelayedReaderWhereKeysAreOptional() {
        ClientKey key = venue.firm(KeyRole.TRADE);
        assertRefused(RejectReason.KEY_REQUIRED, () -> view(null, new MarketFeed()));
        assertRefused(RejectReason.UNKNOWN_KEY, () -> view(ClientKey.generate(), new MarketFeed().viewOf(1)));
        assertRefused(RejectReason.NOT_AUTHORIZED, () -> view(key, new MarketFeed().viewOf(1)));
        assertRefused(RejectReason.MISSING_ROLE, () -> view(venue.firm(KeyRole.MONEY), new MarketFeed()));
        FeedQuestion all = keep(new FeedQuestion(
                venue.admin.withKey(key).eventStreamConfig().timeout(Polling.TIMEOUT),
                ReaderLink.request(ReaderRequestKind.MARKET_STATE)));
        assertNull(all.await());
        assertEquals(RejectReason.MISSING_ROLE, all.refusal().reason());

        MarketFeed own = view(key, new MarketFeed().preferViewOf(1));
        ExchangeConnection orders = connect(venue.admin.withKey(key));
        venue.operate(session -> session.revokeKey(key.publicKey()));

        assertRefused(RejectReason.KEY_REVOKED, () -> own.pollUntil(() -> false, Polling.TIMEOUT));
        Polling.await(() -> orders.poll() == 0 && !orders.isOpen());
        assertEquals(RejectReason.KEY_REVOKED, orders.refusal().reason());
    }

    private MarketFeed view(ClientKey key, MarketFeed feed) {
        return caughtUp(feed.connect(venue.admin.withKey(key).eventStreamConfig()));
    }

    private ExchangeConnection connect(ExchangeEndpoint exchange) {
        return keep(exchange.connect("", new ConnectionListener() {}));
    }

    @Test
    void shouldRefuseAnImpostorOnEveryServiceAndTakeTheGoodGateway() {
        String elsewhere = keep(BinaryGateway.launch(new BinaryConfig(
                        List.of(venue.withFeeds()),
                        new InetSocketAddress("127.0.0.2", TestPorts.next()),
                        venue.certificate,
                        10,
                        BinaryConfig.TIMEOUT,
                        news -> {})))
                .url();
        String plain = keep(venue.launch(null)).url().replace("tcp:", "tls:");
        long clusterId = connect(venue.admin).challenge().clusterId();

        assertAllFail("--tls-ca", GatewayEndpoint.at(venue.gateway.url()));
        assertAllFail("not for the host name 127.0.0.2", venue.at(elsewhere));
        assertAllFail("takes tcp://", venue.at(plain));
        assertAllFail("use tls://", GatewayEndpoint.at(venue.gateway.url().replace("tls:", "tcp:")));
        assertAllFail("not cluster", venue.admin.clusterId(clusterId + 1));
        useAll(venue.at(elsewhere, plain, venue.gateway.url()).clusterId(clusterId))
                .forEach(Assertions::assertDoesNotThrow);
    }

    @Test
    void shouldAskForItsShardOnEveryService() {
        useAll(venue.admin.shard(0)).forEach(Assertions::assertDoesNotThrow);
        useAll(new Shard(3, venue.admin).exchange()).forEach(use -> assertRefused(RejectReason.WRONG_SHARD, use));
    }

    @Test
    void shouldLeaveAGatewayWhoseSnapshotIsBehind() throws IOException {
        ClientKey key = venue.firm(KeyRole.TRADE);
        BinaryGateway plain = keep(venue.launch(null));
        byte[] old = recordSnapshot(plain.url());
        Trader trader = trader(venue.admin, key);
        trader.place(trader.order(key.participant()).buy(2).limit(100)).join();
        MarketFeed feed = keep(new MarketFeed().connect(venue.admin.publicFeedConfig()));
        awaitBid(feed, key.participant(), 2);

        ServerSocket lagging = keep(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        feed.connect(GatewayEndpoint.at("tcp://127.0.0.1:" + lagging.getLocalPort() + "," + plain.url())
                        .publicFeedConfig())
                .poll();
        Socket reader = keep(lagging.accept());
        CompletableFuture.runAsync(() ->
                Assertions.assertDoesNotThrow(() -> reader.getOutputStream().write(old)));

        assertTrue(
                feed.pollUntil(() -> String.valueOf(feed.obstacle()).contains("behind this reader"), Polling.TIMEOUT));
        awaitBid(feed, key.participant(), 2);
    }

    /** A gateway's frames up to the end of its first snapshot. */
    private static byte[] recordSnapshot(String url) throws IOException {
        ExpandableArrayBuffer frames = new ExpandableArrayBuffer();
        int end = 0;
        try (GatewayConnection connection =
                new Gateways(GatewayAddress.parse(url), Reconnection.DEFAULT).openPublicFeed()) {
            GatewayConnection.Event event;
            DirectBuffer message = connection.message();
            do {
                event = Polling.until(
                        () -> Assertions.assertDoesNotThrow(() -> connection.poll(System.nanoTime())),
                        Objects::nonNull);
                GatewayFrames.putHeader(frames, end, message.capacity());
                frames.putBytes(end + GatewayFrames.HEADER_LENGTH, message, 0, message.capacity());
                end += GatewayFrames.HEADER_LENGTH + message.capacity();
            } while (event != GatewayConnection.Event.MESSAGE
                    || new FeedPacketDecoder()
                                    .wrapAndApplyHeader(message, 0, new MessageHeaderDecoder())
                                    .last()
                            == 0);
        }
        return Arrays.copyOf(frames.byteArray(), end);
    }

    private List<Executable> useAll(ExchangeEndpoint keyless) {
        ExchangeEndpoint exchange = keyless.withKey(venue.exchange.developmentKey());
        return List.of(
                () -> connect(exchange),
                () -> caughtUp(new MarketFeed().connect(exchange.eventStreamConfig())),
                () -> caughtUp(new MarketFeed().connect(exchange.publicFeedConfig())));
    }

    private void assertAllFail(String words, ExchangeEndpoint exchange) {
        useAll(exchange).forEach(use -> assertFails(words, use));
    }

    private static void assertFails(String words, Executable use) {
        String message = assertThrows(IllegalStateException.class, use).getMessage();
        assertTrue(message.contains(words), message);
    }

    private static void assertRefused(RejectReason reason, Executable use) {
        assertEquals(reason, assertThrows(AccessRefusedException.class, use).reason());
    }
}
