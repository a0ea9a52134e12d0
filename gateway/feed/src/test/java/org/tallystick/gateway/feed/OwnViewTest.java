package org.tallystick.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamListener;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.Statement;
import org.tallystick.client.clearing.StatementEntry;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.OrderHistory;
import org.tallystick.client.market.PublicFeedConfig;
import org.tallystick.client.market.PublicFeedPublisher;
import org.tallystick.client.market.ReaderState;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.transport.FeedAddress;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.testing.Damage;
import org.tallystick.testing.Polling;
import org.tallystick.testing.Seeded;

/** A feed process beside an exchange, and readers with all kinds of keys. */
@Tag("slow")
class OwnViewTest {
    private static final int ALICE = 0;
    private static final int BOB = 1;

    private final String address = Venue.freeAddress();
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> opened = new ArrayList<>();

    @TempDir
    private Path folder;

    private EmbeddedExchange embedded;
    private Venue venue;
    private FeedServer server;

    /** All events, read without the feed process. */
    private ReaderState whole;

    private Reports wholeReports;

    /** The reports of each participant, as text. */
    private static final class Reports implements DropCopyListener {
        private final Map<Integer, List<String>> byParticipant = new HashMap<>();
        private final Map<Long, List<String>> byOrder = new TreeMap<>();
        private final Map<Long, Integer> owners = new HashMap<>();
        private final Map<String, Long> endedByText = new HashMap<>();

        List<String> of(int participantId) {
            return byParticipant.computeIfAbsent(participantId, id -> new ArrayList<>());
        }

        private void ofOrder(int participantId, long orderId, String report) {
            of(participantId).add(report);
            byOrder.computeIfAbsent(orderId, id -> new ArrayList<>()).add(report);
            owners.put(orderId, participantId);
        }

        @Override
        public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
            ofOrder(participantId, report.orderId(), report.toString());
            if (report.terms() != null && !report.terms().clOrdText().isEmpty()) {
                endedByText.put(report.terms().clOrdText(), report.leavesQty() == 0 ? report.orderId() : 0);
            }
        }

        @Override
        public void onOrderCancelReject(int participantId, OrderCancelRejectDecoder reject) {
            of(participantId).add(reject.toString());
        }

        @Override
        public void onAlertReport(int participantId, AlertReportDecoder report) {
            of(participantId).add(report.toString());
        }

        @Override
        public void onLiquidationReport(int participantId, LiquidationReportDecoder report) {
            of(participantId).add(report.toString());
        }

        @Override
        public void onTradeBustReport(int participantId, TradeBustReportDecoder report) {
            ofOrder(participantId, report.orderId(), report.toString());
        }
    }

    @BeforeEach
    void start() {
        startExchange(1);
        startServer();
    }

    private void startExchange(long seed) {
        embedded = EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
        venue = new Venue(embedded.withKey(embedded.developmentKey()), seed);
        whole = new ReaderState();
        wholeReports = new Reports();
        whole.feed().connect(embedded.eventStreamConfig()).dropCopy().subscribeAll(wholeReports);
    }

    private void startServer() {
        server = FeedServer.launch(FeedConfig.of(venue.exchange, folder, address)
                .channel("aeron:ipc?term-length=1m")
                .log(log::add)
                .build());
        server.ready().orTimeout(Venue.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(opened);
        CloseHelper.closeAll(server, whole.feed(), venue, embedded);
    }

    private EventStreamConfig config(ClientKey key) {
        return embedded.eventStreamConfig().key(key).feeds(List.of(address));
    }

    private MarketFeed connect(MarketFeed feed, ClientKey key) {
        opened.add(feed);
        return feed.connect(config(key));
    }

    /** Brings a feed and the whole market to the same event, which may be a later one than the newest. */
    private void level(MarketFeed feed) {
        long seq = venue.eventSeq();
        assertTrue(feed.pollUntil(
                () -> feed.isCaughtUp()
                        && feed.seq() >= Math.max(seq, whole.feed().seq()),
                Venue.TIMEOUT));
        assertTrue(whole.feed().pollUntil(feed.seq(), Venue.TIMEOUT));
        assertEquals(whole.feed().seq(), feed.seq());
    }

    private void assertIsViewOf(int firm, MarketFeed feed) {
        level(feed);
        assertFalse(feed.hasWholeMarket());
        assertArrayEquals(whole.saveViewOf(Venue.FIRST_FIRM + firm), feed.save());
    }

    @Test
    void shouldKeepAParticipantsViewAndReportsThroughARestartAndAResume() {
        venue.trade(300);
        Reports reports = new Reports();
        List<StatementEntry> statement = new ArrayList<>();
        List<StatementEntry> wholeStatement = new ArrayList<>();
        List<Asset> assets = venue.market.treasury().ledger().assets();
        whole.feed().tap(new Statement(BOB + 1, assets, wholeStatement::add));
        MarketFeed bob =
                connect(new MarketFeed(), venue.keys.get(BOB)).tap(new Statement(BOB + 1, assets, statement::add));
        bob.dropCopy().subscribe("BOB", reports);
        assertIsViewOf(BOB, bob);
        ReplicaBook book = bob.book("ABC");
        for (int i = 0; i < 20; i++) {
            venue.trade(30);
            assertIsViewOf(BOB, bob);
        }

        server.close();
        venue.trade(100);
        assertTrue(bob.pollUntil(() -> !bob.isCaughtUp(), Venue.TIMEOUT));
        startServer();
        assertIsViewOf(BOB, bob);
        assertEquals(book, bob.book("ABC"), "what it has handed out goes on");
        assertEquals(wholeStatement, statement);
        assertTrue(log.stream().anyMatch(line -> line.startsWith("continuing from the snapshot")), log::toString);

        byte[] saved = bob.save();
        venue.trade(100);
        MarketFeed resumed = MarketFeed.restore(saved);
        resumed.dropCopy().subscribe("BOB", resumed.dropCopy().lastReportSeq(Venue.FIRST_FIRM + BOB) + 1, reports);
        assertIsViewOf(BOB, connect(resumed, venue.keys.get(BOB)));
        assertEquals(wholeReports.of(Venue.FIRST_FIRM + BOB), reports.of(Venue.FIRST_FIRM + BOB));
        assertEquals(Set.of(Venue.FIRST_FIRM + BOB), reports.byParticipant.keySet());
        assertEquals(whole.feed().ledger().balances(BOB + 1), resumed.ledger().balances());
    }

    /** The one transaction is longer than what may wait for a reader that does not read. */
    @Test
    void shouldKeepAReaderConnectedThroughASweep() {
        int orders = Integer.getInteger("tallystick.burst", 50_000);
        List<String> lost = new ArrayList<>();
        AtomicInteger reports = new AtomicInteger();
        MarketFeed bob = new MarketFeed();
        opened.add(bob);
        bob.connect(config(venue.keys.get(BOB)), new EventStreamListener() {
            @Override
            public void onNodeLost(String place, String why) {
                lost.add(why);
            }
        });
        bob.dropCopy().subscribe("BOB", new DropCopyListener() {
            @Override
            public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
                reports.incrementAndGet();
            }
        });
        level(bob);
        Runnable reading = () -> {
            venue.poll();
            bob.poll();
        };
        ExchangeSession seller = venue.firms.get(BOB).session();
        for (int i = 1; i <= orders; i++) {
            OrderBuilder sell =
                    seller.order(Venue.SPOT).account(BOB + 1).id(i).sell(1).limit(10_00);
            Polling.await(() -> sell.send() > 0, reading);
        }
        Polling.await(() -> reports.get() == orders, reading);

        ExchangeSession buyer = venue.firms.get(ALICE).session();
        assertTrue(buyer.order(Venue.SPOT)
                        .account(ALICE + 1)
                        .buy(orders)
                        .limit(10_00)
                        .send()
                > 0);

        Polling.await(() -> reports.get() == 2 * orders, reading);
        assertEquals(List.of(), lost);
    }

    @Test
    void shouldFollowJoinedFramesAndResumeInsideOne() {
        Reports reports = new Reports();
        MarketFeed bob = connect(new MarketFeed(), venue.keys.get(BOB));
        bob.dropCopy().subscribe("BOB", reports);
        assertIsViewOf(BOB, bob);
        List<Long> causes = new ArrayList<>();
        List<Long> lastSeqs = new ArrayList<>();
        bob.tap(new EventHandler() {
            @Override
            public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {}

            @Override
            public void onCommit(FrameHeaderDecoder header) {
                if (header.causeClientSeq() > 0) {
                    causes.add(header.causeClientSeq());
                    lastSeqs.add(bob.seq());
                }
            }
        });
        sendRows(ALICE, order -> order.sell(2));
        List<Long> sent = sendRows(BOB, order -> order.buy(3));
        assertIsViewOf(BOB, bob);
        assertEquals(sent, causes);
        assertEquals(wholeReports.of(Venue.FIRST_FIRM + BOB), reports.of(Venue.FIRST_FIRM + BOB));

        MarketFeed first = new MarketFeed().connect(embedded.eventStreamConfig());
        opened.add(first);
        assertTrue(first.pollUntil(lastSeqs.get(3), Venue.TIMEOUT));
        assertEquals(lastSeqs.get(3), first.seq());
        MarketFeed resumed = MarketFeed.restore(first.save()).connect(embedded.eventStreamConfig());
        opened.add(resumed);
        assertTrue(resumed.pollUntil(lastSeqs.get(4), Venue.TIMEOUT));
        assertEquals(first.checkpoint().position(), resumed.checkpoint().position(), "both are in one frame");
        for (MarketFeed feed : List.of(first, resumed)) {
            assertTrue(feed.pollUntil(whole.feed().seq(), Venue.TIMEOUT));
            assertEquals(whole.feed().checkpoint(), feed.checkpoint());
            assertEquals(whole.feed().market().marketHash(), feed.market().marketHash());
        }
    }

    /** Returns their numbers. */
    private List<Long> sendRows(int firm, Consumer<OrderBuilder> side) {
        BlockingClient<IllegalStateException> client = venue.firms.get(firm);
        List<Long> sent = new ArrayList<>();
        client.connection().beginBundle();
        for (int i = 0; i < 10; i++) {
            OrderBuilder order = client.session().order(Venue.SPOT).account(firm + 1);
            side.accept(order);
            sent.add(order.limit(10_00).send());
        }
        client.connection().endBundle();
        client.request(client.session().listing()::requestPage);
        return sent;
    }

    @Test
    void shouldWaitForAFeedProcessThatIsNotThereYet() {
        server.close();
        List<String> lost = new ArrayList<>();
        MarketFeed bob = new MarketFeed().viewOf(Venue.FIRST_FIRM + BOB);
        opened.add(bob);
        Duration timeout = Duration.ofMillis(500);
        bob.connect(config(venue.keys.get(BOB)).timeout(timeout), new EventStreamListener() {
            @Override
            public void onNodeLost(String place, String why) {
                lost.add(place);
            }
        });

        // It tries ten times a second, so this is beyond its time-out.
        assertTrue(bob.pollUntil(() -> Collections.frequency(lost, address) > 7, Venue.TIMEOUT));
        assertTrue(bob.obstacle().startsWith("no feed process answers (" + address), bob::obstacle);
        startServer();
        assertIsViewOf(BOB, bob);
        assertNull(bob.obstacle());
    }

    @Test
    void shouldSendNoByteOfWhatAnotherHides() throws IOException {
        long[] secrets = {7_654_321, 8_765_432, 9_876_543, 5_432_109, 4_321_098_765L};
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        enterSecrets(secrets, 0);
        try (ReaderLink link = new ReaderLink(
                address,
                config(venue.keys.get(BOB)),
                ReaderLink.request(ReaderRequestKind.FOLLOW).fromSeq(1))) {
            Polling.await("the past", () -> receive(link, bytes) == ReaderFrame.END);
            enterSecrets(secrets, 1);
            BlockingClient<IllegalStateException> bob = venue.firms.get(BOB);
            bob.request(bob.session().order(Venue.SPOT).account(BOB + 1).buy(7).limit(10_00)::send);
            bob.request(bob.session()
                    .order(Venue.SPOT)
                    .account(BOB + 1)
                    .text("the end")
                    .buy(1)
                    .limit(1)::send);
            Polling.await(
                    "the last order",
                    () -> receive(link, bytes) != null
                            && bytes.toString(StandardCharsets.ISO_8859_1).contains("the end"));
        }

        String seen = bytes.toString(StandardCharsets.ISO_8859_1);
        assertFalse(seen.contains("ALICE") || seen.contains("CAROL") || seen.contains("hush"));
        for (long secret : secrets) {
            for (ByteOrder order : List.of(ByteOrder.BIG_ENDIAN, ByteOrder.LITTLE_ENDIAN)) {
                byte[] form = ByteBuffer.allocate(Long.BYTES)
                        .order(order)
                        .putLong(secret)
                        .array();
                assertFalse(seen.contains(new String(form, StandardCharsets.ISO_8859_1)), "the number " + secret);
            }
        }
        MarketFeed view = connect(new MarketFeed(), venue.keys.get(BOB));
        level(view);
        ReplicaLevel ask = view.book("ABC").bestAsk();
        assertEquals(
                List.of(10_00L, 8L, ReplicaOrder.ANONYMOUS),
                List.of(ask.price(), ask.quantity(), ask.first().accountId()));
        assertEquals(List.of(), view.book("ABC").waitingOrders());
        assertEquals(6, whole.feed().market().openOrders() - view.market().openOrders());
    }

    private static ReaderFrame receive(ReaderLink link, ByteArrayOutputStream bytes) {
        try {
            ReaderFrame kind = link.poll();
            if (kind != null) {
                bytes.writeBytes(link.copy());
            }
            return kind;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void enterSecrets(long[] secrets, int round) {
        BlockingClient<IllegalStateException> alice = venue.firms.get(ALICE);
        ExchangeSession session = alice.session();
        List<LongSupplier> requests = List.of(
                () -> session.order(Venue.SPOT)
                        .account(1)
                        .buy(1)
                        .stop(secrets[0])
                        .send(),
                () -> session.order(Venue.SPOT)
                        .account(1)
                        .buy(1)
                        .whenAtOrAbove(secrets[1])
                        .send(),
                () -> session.order(Venue.SPOT)
                        .account(1)
                        .id(secrets[4] - round)
                        .text("hush" + round)
                        .sell(secrets[2])
                        .limit(10_00)
                        .display(5)
                        .send(),
                () -> session.alert()
                        .account(1)
                        .on(Venue.SPOT)
                        .whenAtOrAbove(secrets[3])
                        .note("hush")
                        .send());
        requests.forEach(request ->
                assertEquals(RejectReason.NONE, alice.request(request).reason()));
    }

    @Test
    void shouldFindEveryOrderByItsIdsAndOnlyForItsOwner() throws IOException {
        venue.trade(250);
        long seq = venue.eventSeq();
        assertTrue(whole.feed().pollUntil(seq, Venue.TIMEOUT));
        wholeReports.byOrder.remove(Long.MIN_VALUE);

        for (long orderId :
                wholeReports.byOrder.keySet().stream().filter(id -> id % 4 == 0).toList()) {
            boolean isBobs = wholeReports.owners.get(orderId) == Venue.FIRST_FIRM + BOB;
            assertEquals(
                    isBobs ? wholeReports.byOrder.get(orderId) : List.of(),
                    find(OrderHistory.byId(orderId).including(seq), BOB));
        }
        Map<String, Long> ended = new HashMap<>(wholeReports.endedByText);
        ended.entrySet().removeIf(each -> !each.getKey().startsWith("ALICE") || each.getValue() <= 0);
        assertFalse(ended.isEmpty());
        for (Map.Entry<String, Long> each : ended.entrySet()) {
            assertEquals(wholeReports.byOrder.get(each.getValue()), find(OrderHistory.byText(each.getKey()), ALICE));
            assertEquals(List.of(), find(OrderHistory.byText(each.getKey()), BOB));
        }
        assertEquals(
                RejectReason.NOT_AUTHORIZED,
                assertThrows(
                                AccessRefusedException.class,
                                () -> find(OrderHistory.byId(1).participant(Venue.FIRST_FIRM), BOB))
                        .reason());
    }

    private List<String> find(OrderHistory search, int firm) throws IOException {
        Reports found = new Reports();
        search.read(config(venue.keys.get(firm)), found);
        return found.of(0);
    }

    @Test
    void shouldStartAnAuditorFromAStateUnlessAListenerWouldMissEvents() {
        venue.trade(200);
        ClientKey auditor = venue.register("CAROL", "audit", KeyRole.VIEW);
        long seq = venue.eventSeq();
        assertTrue(connect(new MarketFeed(), venue.keys.get(BOB)).pollUntil(seq, Venue.TIMEOUT));
        List<Long> fromState = new ArrayList<>();
        List<Long> fromStart = new ArrayList<>();
        MarketFeed late = connect(new MarketFeed(), auditor)
                .startAt(Long.MAX_VALUE)
                .tap((at, topic, id, buffer, offset, length) -> fromState.add(at));
        MarketFeed early =
                connect(new MarketFeed(), auditor).tap((at, topic, id, buffer, offset, length) -> fromStart.add(at));

        assertTrue(late.awaitCaughtUp(Venue.TIMEOUT));
        venue.trade(50);
        level(late);
        assertArrayEquals(whole.feed().save(), late.save());
        assertTrue(fromState.get(0) > seq);
        level(early);
        assertEquals(1, fromStart.get(0));

        ReaderState copy = ReaderState.restore(ReaderState.fetch(config(auditor), log::add));
        level(connect(copy.feed(), auditor));
        assertArrayEquals(whole.save(), copy.save());
        assertEquals(null, ReaderState.fetch(config(venue.keys.get(BOB)), log::add));
    }

    @Test
    void shouldIgnoreTheStateOfAnotherExchangeAndRebuildItsOwn() throws IOException {
        venue.trade(50);
        ClientKey foreignKey = embedded.developmentKey();
        try (EmbeddedExchange other =
                        EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
                Venue otherVenue = new Venue(other.withKey(other.developmentKey()), 2);
                MarketFeed feed = new MarketFeed()
                        .connect(other.eventStreamConfig().key(foreignKey).feeds(List.of(address)))) {
            otherVenue.trade(200);
            long hash = otherVenue
                    .operator
                    .request(otherVenue.operator.session()::hash)
                    .first(HashReportDecoder::new)
                    .marketHash();
            assertTrue(feed.awaitCaughtUp(Venue.TIMEOUT));
            assertTrue(feed.pollUntil(otherVenue.eventSeq(), Venue.TIMEOUT));
            assertEquals(hash, feed.market().marketHash());
        }

        server.close();
        CloseHelper.closeAll(whole.feed(), venue, embedded);
        startExchange(3);
        venue.trade(200);
        startServer();
        assertTrue(log.stream().anyMatch(line -> line.contains("history has diverged")), log::toString);
        assertHasAllReports();

        server.close();
        byte[] state = Files.readAllBytes(folder.resolve("state"));
        state[state.length / 2] ^= 1;
        Files.write(folder.resolve("state"), state);
        startServer();
        assertTrue(log.stream().anyMatch(line -> line.contains("does not match its checksum")), log::toString);
        assertHasAllReports();
    }

    @Test
    void shouldRefuseDamagedStatesAndRebuildADamagedHistoryWhileItServes() throws IOException {
        venue.trade(100);
        assertHasAllReports();
        server.close();
        Random random = new Random(Seeded.seed(1));
        byte[] state = Files.readAllBytes(folder.resolve("state"));
        for (int round = 0; round < 500; round++) {
            assertThrows(IllegalArgumentException.class, () -> ReaderState.restore(Damage.of(state, random)));
            assertThrows(
                    IllegalArgumentException.class,
                    () -> MarketFeed.restore(Damage.of(ReaderState.feedIn(ByteBuffer.wrap(state)), random)));
        }
        Path segment =
                Segment.in(folder.resolve("history/" + Venue.FIRST_FIRM)).get(0).file();
        Files.write(segment, Damage.of(Files.readAllBytes(segment), random));

        startServer();
        venue.trade(30);
        Polling.await("the rebuild", () -> log.contains("the history of the participants [2] is rebuilt"));
        venue.trade(30);
        assertHasAllReports();
        long first = wholeReports.owners.keySet().stream()
                .filter(id -> id > 0 && wholeReports.owners.get(id) == Venue.FIRST_FIRM)
                .min(Long::compare)
                .orElseThrow();
        assertEquals(wholeReports.byOrder.get(first), find(OrderHistory.byId(first), ALICE));
        server.close();
        startServer();
        assertHasAllReports();
        assertEquals(1, log.stream().filter(line -> line.contains("damaged")).count(), log::toString);
    }

    private void assertHasAllReports() {
        Reports reports = new Reports();
        MarketFeed alice = connect(new MarketFeed(), venue.keys.get(ALICE));
        alice.dropCopy().subscribe("ALICE", reports);
        assertIsViewOf(ALICE, alice);
        assertEquals(wholeReports.of(Venue.FIRST_FIRM), reports.of(Venue.FIRST_FIRM));
    }

    @Test
    void shouldRefuseKeysWithoutARoleCutRevokedOnesAndOutliveStrangers() throws IOException {
        MarketFeed bob = connect(new MarketFeed(), venue.keys.get(BOB));
        level(bob);
        InetSocketAddress place = FeedAddress.resolve(address);
        for (int i = 0; i < 8; i++) {
            Socket stranger = new Socket(place.getAddress(), place.getPort());
            opened.add(stranger);
            stranger.getOutputStream()
                    .write(i % 2 == 0 ? new byte[0] : "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        }
        venue.trade(20);
        assertIsViewOf(BOB, bob);
        assertIsViewOf(ALICE, connect(new MarketFeed(), venue.keys.get(ALICE)));

        assertRefused(
                RejectReason.MISSING_ROLE, connect(new MarketFeed(), venue.register("BOB", "risk", KeyRole.RISK)));
        assertEquals(
                RejectReason.UNKNOWN_KEY,
                assertThrows(
                                AccessRefusedException.class,
                                () -> OrderHistory.byId(1).read(config(ClientKey.generate()), new Reports()))
                        .reason());
        venue.operator.request(
                () -> venue.operator.session().revokeKey(venue.keys.get(BOB).publicKey()));
        assertRefused(RejectReason.KEY_REVOKED, bob);
    }

    private static void assertRefused(RejectReason reason, MarketFeed feed) {
        assertEquals(
                reason,
                assertThrows(AccessRefusedException.class, () -> feed.pollUntil(() -> false, Venue.TIMEOUT))
                        .reason());
    }

    @Test
    void shouldTakeAStateFromAPeerAndSayWhereItsHistoryBegins(@TempDir Path secondFolder) {
        venue.trade(100);
        level(connect(new MarketFeed(), venue.keys.get(BOB)));
        String second = Venue.freeAddress();
        ExchangeEndpoint withPeer = new ExchangeEndpoint() {
            @Override
            public ConnectionConfig connectionConfig(String principal) {
                return venue.exchange.connectionConfig(principal);
            }

            @Override
            public EventStreamConfig eventStreamConfig() {
                return config(embedded.developmentKey());
            }

            @Override
            public IdleStrategy idleStrategy() {
                return embedded.idleStrategy();
            }
        };
        opened.add(FeedServer.launch(FeedConfig.of(withPeer, secondFolder, second)
                .channel("aeron:ipc?term-length=1m")
                .log(log::add)
                .build()));
        try (MarketFeed now =
                        new MarketFeed().connect(config(venue.keys.get(BOB)).feeds(List.of(address, second)));
                MarketFeed past = MarketFeed.restore(whole.saveViewOf(Venue.FIRST_FIRM + BOB));
                MarketFeed all =
                        new MarketFeed().connect(config(venue.keys.get(BOB)).feeds(List.of(second)))) {
            level(now);
            Polling.await(
                    "the second feed", () -> log.stream().anyMatch(line -> line.startsWith("serving at " + second)));
            server.close();
            venue.trade(50);
            assertIsViewOf(BOB, now);
            assertIsViewOf(BOB, past.connect(config(venue.keys.get(BOB)).feeds(List.of(second))));

            all.dropCopy().subscribe("BOB", new Reports());
            assertTrue(assertThrows(EventsPurgedException.class, () -> all.awaitCaughtUp(Venue.TIMEOUT))
                            .oldestSeq()
                    > 100);
        }
    }

    @Test
    void shouldServeThePublicFeedOfAnEmbeddedExchangeWithoutAFeedProcess() {
        venue.trade(100);
        try (MarketFeed feed = new MarketFeed().connect(embedded.publicFeedConfig())) {
            assertTrue(feed.awaitCaughtUp(Venue.TIMEOUT));
            venue.trade(200);
            assertTrue(whole.feed().pollUntil(venue.eventSeq(), Venue.TIMEOUT));
            assertTrue(feed.pollUntil(whole.packetSeq(), Venue.TIMEOUT));
            assertEquals(Displayed.of(whole.feed()), Displayed.of(feed));
        }
    }

    @Test
    void shouldReadPublicPacketsThatTakeSeveralFrames() {
        PublicFeedConfig usual = embedded.publicFeedConfig();
        String channel = "aeron:ipc?term-length=1m|mtu=128|session-id=7";
        try (PublicFeedPublisher publisher =
                        new PublicFeedPublisher(whole, usual.aeronFolder(), channel, usual.idle());
                MarketFeed feed = new MarketFeed()
                        .connect(new PublicFeedConfig(usual.aeronFolder(), List.of(channel), usual.idle()))) {
            for (int round = 0; round < 2; round++) {
                venue.trade(100);
                long seq = venue.eventSeq();
                Polling.await(
                        () -> whole.feed().seq() >= seq && feed.isCaughtUp() && feed.seq() >= whole.packetSeq(),
                        () -> usual.idle().idle(whole.feed().poll() + publisher.poll() + feed.poll()));
                assertEquals(Displayed.of(whole.feed()), Displayed.of(feed));
            }
        }
    }
}
