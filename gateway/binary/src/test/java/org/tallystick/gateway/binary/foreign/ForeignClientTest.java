package org.tallystick.gateway.binary.foreign;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.zip.CRC32;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.market.PublicFeedConfig;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.TradingPhase;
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

/** What the manual tells the author of a client holds at a real exchange, feed process and gateway. */
@Tag("slow")
@Tag("process")
final class ForeignClientTest {
    private static final int FUTURE = 1;
    private static final int SPOT = 2;
    private static final int BOB = 1;
    private static final int ALICE = 2;
    private static final int ALICE_PARTICIPANT = 3;
    private static final ClientKey KEY = ClientKey.generate("ALICE");

    @TempDir
    static Path folder;

    private static EmbeddedExchange embedded;
    private static FeedServer feed;
    private static ExchangeEndpoint exchange;
    private static byte[] state;

    private record WithFeed(ExchangeEndpoint exchange, String address) implements ExchangeEndpoint {
        @Override
        public ConnectionConfig connectionConfig(String principal) {
            return exchange.connectionConfig(principal);
        }

        @Override
        public EventStreamConfig eventStreamConfig() {
            return exchange.eventStreamConfig().feeds(List.of(address));
        }

        @Override
        public PublicFeedConfig publicFeedConfig() {
            return exchange.publicFeedConfig();
        }

        @Override
        public IdleStrategy idleStrategy() {
            return exchange.idleStrategy();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        embedded = EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
        ExchangeEndpoint admin = embedded.withKey(embedded.developmentKey());
        define(admin);
        long eventSeq = trade(admin);
        String address = "127.0.0.1:" + TestPorts.next();
        feed = FeedServer.launch(FeedConfig.of(admin, folder.resolve("feed"), address)
                .log(line -> {})
                .build());
        feed.ready().get(Polling.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        // Starts the publisher before a reader waits for it.
        embedded.publicFeedConfig();
        exchange = new WithFeed(embedded, address);
        try (ReaderLink link = new ReaderLink(
                address,
                exchange.eventStreamConfig().key(KEY),
                ReaderLink.request(ReaderRequestKind.FOLLOW).leastSeq(eventSeq))) {
            Polling.await(() -> assertDoesNotThrow(link::poll) == ReaderFrame.STATE);
            state = link.copy();
        }
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(feed, embedded);
    }

    /** The symbols are not in the order of their ids. */
    private static void define(ExchangeEndpoint admin) {
        try (MarketSetup market = MarketSetup.on(admin)) {
            int usd = market.asset("USD", 2).id();
            int shares = market.asset("SHARE", 0).id();
            market.instrument(
                    "FUT",
                    ClearingTerms.derivative(
                            ClearingKind.FUTURE, usd, 0, 0, List.of(new ClearingTerms.Tier(0, 100_000, 50_000))));
            market.instrument("ABC", ClearingTerms.spot(shares, usd, 0, 2_000));
            market.participant("BOB").participant("ALICE");
            market.treasury().mark("FUT", BigDecimal.TEN);
            market.treasury().budget("FUT", new BigDecimal(77));
            market.treasury().deposit("SHARE", BOB, new BigDecimal(500), Treasury.NO_REFERENCE);
            market.treasury().deposit("USD", BOB, new BigDecimal(9_000), Treasury.NO_REFERENCE);
            market.treasury().deposit("USD", ALICE, new BigDecimal(9_000), Treasury.NO_REFERENCE);
        }
    }

    /** Gives ALICE's state every optional part, and returns the last event. */
    private static long trade(ExchangeEndpoint admin) {
        try (var operator = attach(admin, "OPERATOR");
                var bob = attach(admin, "BOB");
                var alice = attach(admin, "ALICE")) {
            operator.request(
                    () -> operator.session().registerKey("ALICE", "main", KEY.publicKey(), Set.of(KeyRole.TRADE)));
            operator.request(() -> operator.session()
                    .command(OperatorCommand.of("ProtectionRequest")
                            .set("instrumentId", FUTURE)
                            .set("dynamicBand", 50_000)
                            .set("auctionSeconds", 3_600)));
            bob.request(bob.session().order(SPOT).account(BOB).sell(300).limit(10_05)::send);
            bob.request(bob.session().order(FUTURE).account(BOB).sell(8).limit(10_00)::send);
            alice.request(alice.session()
                    .order(SPOT)
                    .account(ALICE)
                    .buy(5)
                    .limit(9_00)
                    .term(OrderField.ALGO_ID, 7)::send);
            alice.request(alice.session().order(FUTURE).account(ALICE).buy(8).limit(10_00)::send);
            alice.request(alice.session()
                    .order(FUTURE)
                    .account(ALICE)
                    .buy(2)
                    .stop(12_00)
                    .limit(12_50)::send);
            alice.request(alice.session()
                    .order(FUTURE)
                    .account(ALICE)
                    .sell(3)
                    .limit(11_00)
                    .reduceOnly()::send);
            // Beyond the band, so an auction begins, and there is a next phase.
            bob.request(bob.session().order(FUTURE).account(BOB).buy(1).limit(11_00)::send);
            return operator.request(operator.session().listing()::requestPage)
                    .first(ListEndDecoder::new)
                    .eventSeq();
        }
    }

    private static BlockingClient<IllegalStateException> attach(ExchangeEndpoint admin, String name) {
        BlockingClient<IllegalStateException> client = new BlockingClient<>(
                admin.connect(name, new ConnectionListener() {}),
                admin.idleStrategy()::idle,
                Polling.TIMEOUT,
                IllegalStateException::new);
        client.attach(SessionConfig.of(name, "desk"), new SessionListener() {});
        return client;
    }

    @Test
    void shouldServeAClientInGo() throws Exception {
        assumeTrue(GoClient.hasCompiler(), "needs Go 1.19 or later (Debian: golang-go)");
        GoClient.build();
        Path key = folder.resolve("alice.key");
        KEY.write(key);
        try (BinaryGateway gateway =
                BinaryGateway.launch(BinaryConfig.of(exchange, 0, ServerCertificate.development(folder), line -> {}))) {
            assertEquals(
                    """
                    ALICE has account 2
                    ABC is instrument 2 with 2 decimals
                    version 0, block 141: order 101, execType 0, leaves 100
                    version 2, block 350: order 101, execType F, leaves 0, 100 at 1005, fee 201
                    version 0, block 141: order 102, execType 0, leaves 20
                    version 0, block 141: order 102, execType 4, leaves 0
                    version 0, block 141: order 103, execType 8, leaves 0
                    version 1, block 304: order 104, execType 0, leaves 50, displays 10
                    version 2, block 350: order 105, execType 0, leaves 50, displays 10, tagged 7
                    book [{1000 20 2} {900 5 1} {1005 200 1}]
                    drop copy 6 to 12
                    """,
                    GoClient.trade(
                            gateway.address().getPort(), folder.resolve(ServerCertificate.DEVELOPMENT_PEM), key));
        }
    }

    @Test
    void shouldSendAStateInTheLayoutOfThePage() throws IOException {
        PageLayout read = new PageLayout("state", state);
        CRC32 crc = new CRC32();
        crc.update(state, 0, state.length - Integer.BYTES);
        assertValues(read, "state.checksum", (int) crc.getValue());
        assertValues(read, "state.viewer", ALICE_PARTICIPANT);
        assertValues(read, "order.price", 9_00, 10_05, 12_50, 11_00, 11_00);
        assertValues(read, "order.leavesQty", 5, 300, 2, 1, 3);
        assertValues(read, "order.accountId", ALICE, -1, ALICE, -1, ALICE);
        assertValues(read, "book.indicativePrice", Long.MIN_VALUE, 11_00);
        assertValues(read, "book.tradedNotional", 0, 80_00);
        assertValues(read, "trade.buyAccountId", ALICE);
        assertValues(read, "position.cash", -80_00);
        assertValues(read, "position.basisCost", 80_00 * 1_000_000_000L);
        assertValues(read, "dropCopy.lastReportSeq", 5);
        assertValues(read, "protection.auctionSeconds", 3_600);
        assertValues(read, "protection.randomEndSeconds", Integer.MIN_VALUE);
        assertValues(read, "protection.nextPhase", TradingPhase.CONTINUOUS.value());
        assertValues(read, "clearedInstrument.markPrice", 10_00, Long.MIN_VALUE);
        assertValues(read, "clearedPosition.lots", 8);
        assertValues(read, "clearedPosition.cost", 80_00);

        // The last two pairs are the account's hold and its other cash.
        List<Long> values = read.all("pair.value");
        int count = values.size() - 2;
        assertEquals(List.of(45_09L, 8_954_91L), values.subList(count, values.size()));
        ByteBuffer joined = ByteBuffer.allocate(count * Long.BYTES);
        values.subList(0, count).forEach(joined::putLong);
        PageLayout safeguards = new PageLayout("safeguards", joined.array());
        assertValues(safeguards, "tier.maintenancePpm", 50_000);
        assertValues(safeguards, "derivative.budget", 77_00);
        assertValues(safeguards, "settlement.liquidationFeePpm", 5_000);
        assertValues(safeguards, "settlement.nextFundingTime", Long.MIN_VALUE + 1);
        assertValues(safeguards, "derivative.heldPrice", Long.MIN_VALUE + 1);
        assertValues(
                safeguards,
                "safeguards.reduceOnlyOrderIds",
                read.all("order.orderId").get(4));
    }

    private static void assertValues(PageLayout read, String field, long... expected) {
        assertEquals(LongStream.of(expected).boxed().toList(), read.all(field), field);
    }
}
