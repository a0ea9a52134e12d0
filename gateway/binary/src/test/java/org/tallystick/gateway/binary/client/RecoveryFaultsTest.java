package org.tallystick.gateway.binary.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.RestartPoint;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Ending;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.client.trading.TradingException;
import org.tallystick.client.transport.FeedQuestion;
import org.tallystick.client.transport.FeedRoutes;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.client.transport.SiteCheck;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderRequestEncoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.feed.ReportsRequestEncoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.binary.BinaryGateway;
import org.tallystick.testing.Geneses;
import org.tallystick.testing.Polling;

/** Recovery of reports through a gateway, while feed processes fail and readers ask for the wrong things. */
@Tag("slow")
class RecoveryFaultsTest {
    private static final int RING_BYTES = 4096;
    private static final int IN_RING = RING_BYTES / 160;
    private static final int FILLS = Integer.getInteger("tallystick.recovery.fills", 2_000);

    private final List<AutoCloseable> opened = new ArrayList<>();
    private GatewayVenue venue;
    private ClientKey sellerKey;
    private ClientKey buyerKey;
    private Desk buyer;

    @TempDir
    private Path folder;

    /** The seller has account 1, and the buyer account 2. Both trade instrument 1. */
    private final class Desk implements SessionListener {
        private final ExchangeConnection connection;
        private final ExchangeSession session;
        private final List<String> lost = new ArrayList<>();
        private long doubtful;
        private long next;
        private long fills;
        private long cumQty;

        Desk(ExchangeEndpoint exchange, long fromReportSeq) {
            next = fromReportSeq;
            connection = exchange.connect("", new ConnectionListener() {});
            opened.add(connection);
            String participant = connection.challenge().name();
            session =
                    connection.openSession(SessionConfig.of(participant, "desk").fromReportSeq(fromReportSeq), this);
        }

        @Override
        public void onReport(ReportHeaderDecoder header) {
            assertEquals(next, header.reportSeq());
            next++;
            assertEquals(next, session.nextReportSeq());
        }

        @Override
        public void onExecutionReport(ExecutionReportDecoder report) {
            if (report.execType() == ExecType.TRADE) {
                fills++;
                cumQty = report.cumQty();
            }
        }

        @Override
        public void onReportsLost(long fromReportSeq, long nextReportSeq) {
            assertEquals(next, fromReportSeq);
            next = nextReportSeq;
            lost.add(fromReportSeq + " to " + nextReportSeq);
        }

        @Override
        public void onFillsMayBeLost(long fromReportSeq, long nextReportSeq) {
            doubtful += nextReportSeq - fromReportSeq;
        }

        void await(BooleanSupplier condition) {
            Polling.await(() -> "report " + next + ", lost " + lost, condition, () -> {
                if (connection.poll() == 0) {
                    Polling.pause();
                }
            });
        }
    }

    private static final class Fills implements TraderListener {
        private final List<String> heard = new ArrayList<>();

        @Override
        public void onFill(Dialog order, long price, long quantity) {
            heard.add(quantity + " at " + price);
        }

        @Override
        public void onFillsMayBeLost(String name, long fromReportSeq, long nextReportSeq) {
            heard.add("missing");
        }
    }

    @BeforeEach
    void start() throws IOException {
        start(folder, Geneses.withRing(RING_BYTES));
    }

    private void start(Path home, GenesisParameters genesis) throws IOException {
        venue = new GatewayVenue(home, genesis);
        sellerKey = venue.firm(KeyRole.TRADE);
        buyerKey = venue.firm(KeyRole.TRADE);
        buyer = new Desk(venue.admin.withKey(buyerKey), 1);
    }

    @AfterEach
    void stop() {
        Collections.reverse(opened);
        CloseHelper.closeAll(opened);
        venue.close();
    }

    private Desk seller(long fromReportSeq) {
        return new Desk(venue.admin.withKey(sellerKey), fromReportSeq);
    }

    /** Report 1 is of an order that is never filled completely. Returns the session. */
    private int restAndLeave() {
        Desk seller = seller(1);
        seller.await(() ->
                seller.session.order(1).account(1).sell(100_000_000).limit(100).send() > 0);
        seller.await(() -> seller.next == 2);
        seller.connection.close();
        return seller.session.sessionId();
    }

    /** Each gives the seller one report. */
    private void buy(int times) {
        buyer.await(buyer.session::isEstablished);
        long last = buyer.session.nextClientSeq() + times;
        long fills = buyer.fills + times;
        buyer.await(() -> {
            buyer.connection.beginBundle();
            boolean hasRoom = true;
            while (hasRoom && buyer.session.nextClientSeq() < last) {
                hasRoom = buyer.session.order(1).account(2).buy(1).limit(100).send() > 0;
            }
            return buyer.fills == fills;
        });
    }

    private void awaitFeeds() {
        long seq = venue.eventSeq();
        Polling.await(() -> venue.servers.stream().allMatch(feed -> feed.eventSeq() >= seq));
    }

    @Test
    void shouldNameTheAnswersThatNoHistoryHas() {
        Desk first = seller(1);
        first.await(
                () -> first.session.order(1).account(1).sell(1_000).limit(100).send() > 0);
        first.await(() -> first.next == 2);
        buy(3);
        first.await(() -> first.session.listing().begin(ListKind.NOTHING).requestPage() > 0);
        first.await(() -> first.next == 6);
        buy(100);
        first.connection.close();

        Desk seller = seller(3);
        seller.await(() -> seller.next == 106);
        assertEquals(List.of("5 to 6"), seller.lost);
        assertEquals(102, seller.fills);
    }

    /** No history has the last report before the point, or the answers to the quotes. Neither hides a fill. */
    @Test
    void shouldGiveARestartedTraderItsFillsFromTheHistory() {
        ExchangeEndpoint exchange = venue.admin.withKey(sellerKey);
        TraderConfig config = TraderConfig.of(sellerKey.participant(), "desk");
        RestartPoint point;
        try (Trader seller = Trader.connect(exchange, config)) {
            point = seller.restartPoint();
            for (int i = 1; i <= 3; i++) {
                seller.answered(seller.quote(sellerKey.participant())
                                .ask(i * 1_000_000, 100)
                                .send())
                        .join();
                buy(10);
            }
        }
        buy(FILLS);
        Fills fills = new Fills();

        Trader.connect(exchange, config.restartFrom(point), fills).close();

        assertEquals(Collections.nCopies(30 + FILLS, "1 at 100"), fills.heard);
    }

    private long offer(Trader seller) {
        return seller.place(seller.order(sellerKey.participant()).sell(1_000).limit(100))
                .join()
                .id();
    }

    private void restartFeed() {
        venue.servers.set(0, venue.launchFeed(venue.feeds.get(0)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetNoRestartTradeWhileTheFeedProcessesAreDown(boolean isThroughGateway) {
        ExchangeEndpoint exchange = (isThroughGateway ? venue.admin : venue.withFeeds()).withKey(sellerKey);
        TraderConfig config = TraderConfig.of(sellerKey.participant(), "desk");
        RestartPoint point;
        try (Trader seller = Trader.connect(exchange, config)) {
            offer(seller);
            point = seller.restartPoint();
        }
        buy(100);
        CloseHelper.closeAll(venue.servers);
        Fills fills = new Fills();

        try (ExchangeConnection connection = exchange.connect(sellerKey.participant(), new ConnectionListener() {})) {
            ExchangeSession session = connection
                    .recoveryTimeout(Duration.ofMillis(300))
                    .openSession(SessionConfig.of(sellerKey.participant(), "desk"), new SessionListener() {})
                    .restartFrom(point);
            Polling.await(() -> session.isEnded() || session.isEstablished(), connection::poll);
            assertEquals(RejectReason.HISTORY_LOST, session.endReason());
            assertEquals(point, session.restartPoint());
        }
        TraderConfig impatient = config.restartFrom(point).timeout(Duration.ofMillis(300));
        // On a busy machine, an attempt may time out before it has asked for the history.
        Polling.await(() -> assertThrows(TradingException.class, () -> Trader.connect(exchange, impatient, fills))
                .getMessage()
                .contains("only a feed process keeps, and none answers"));
        try (Trader patient = Trader.open(exchange, config.restartFrom(point), fills)) {
            restartFeed();
            patient.await(patient::isReady);
        }

        assertEquals(Collections.nCopies(100, "1 at 100"), fills.heard);
    }

    @Test
    void shouldLetARunningTraderCancelWhileItsFillsWaitForAFeedProcess() {
        BinaryGateway first = venue.launch(venue.certificate);
        opened.add(first);
        Fills fills = new Fills();
        TraderConfig watching =
                TraderConfig.of(sellerKey.participant(), "watch").wholeParticipant();
        try (Trader seller = Trader.connect(
                        venue.at(first.url(), venue.gateway.url()).withKey(sellerKey),
                        TraderConfig.of(sellerKey.participant(), "desk"),
                        fills);
                Trader watcher = Trader.connect(venue.admin.withKey(sellerKey), watching)) {
            long id = offer(seller);
            first.close();
            buy(100);
            CloseHelper.closeAll(venue.servers);
            seller.await(() -> !seller.isReady());

            seller.cancel(id);
            seller.await(() -> {
                watcher.refresh().join();
                return watcher.liveOrders().isEmpty();
            });
            assertEquals(List.of(), fills.heard);
            restartFeed();

            assertEquals(Ending.CANCELLED, seller.ended(id).join().ending());
            assertEquals(Collections.nCopies(100, "1 at 100"), fills.heard);
        }
    }

    /** Under version 4, a list leaves no trace, so the fills before it have no certain numbers. */
    @Test
    void shouldWarnOfTheFillsThatOlderRulesLeftWithoutNumbers() throws IOException {
        stop();
        opened.clear();
        start(
                Files.createDirectories(folder.resolve("old")),
                Geneses.withRing(RING_BYTES).rulesVersion(4));
        restAndLeave();
        buy(2);
        Desk lister = seller(4);
        lister.await(lister.session::isEstablished);
        buy(3);
        lister.await(() -> lister.session.listing().begin(ListKind.NOTHING).requestPage() > 0);
        lister.await(() -> lister.next == 8);
        lister.session.terminate();
        lister.await(() -> lister.session.endReason() != null);
        buy(100);
        try (ExchangeConnection operator = venue.admin.connect("OPERATOR", new ConnectionListener() {})) {
            Polling.await(() -> venue.rulesVersion() == 5, () -> {
                operator.sendRulesUpgrade(5);
                operator.poll();
            });
        }

        Desk seller = seller(2);
        seller.await(() -> seller.next == 108);

        assertEquals(102, seller.fills);
        assertEquals(List.of("4 to 8"), seller.lost);
        assertEquals(4, seller.doubtful);
    }

    @Test
    void shouldContinueAtTheNextFeedProcessAndAfterAListenerHasThrown() {
        restAndLeave();
        buy(FILLS);
        Desk seller = seller(2);
        seller.await(() -> seller.fills > 0);
        venue.servers.get(0).close();
        seller.next--;
        assertThrows(AssertionError.class, () -> seller.await(() -> false));
        seller.next += 2;
        seller.fills++;

        seller.await(() -> seller.fills == FILLS);
        assertEquals(List.of(), seller.lost);
        assertEquals(FILLS, seller.cumQty);
    }

    /** More reports come than it holds, so it asks for those again, and they have left the ring too. */
    @Test
    void shouldCatchUpWhileNewReportsEvictTheRing() {
        int more = 64_000;
        restAndLeave();
        buy(100);
        // The only feed process that responds has never seen these reports.
        try (GatewayVenue other = new GatewayVenue(Files.createDirectories(folder.resolve("other")))) {
            List<String> feeds = List.of(other.feeds.get(0), venue.feeds.get(1));
            venue.servers.get(1).close();
            Desk seller = seller(2);
            seller.connection.recoveryTimeout(Duration.ofMinutes(5));
            seller.connection.recoverFrom(
                    () -> venue.withFeeds().eventStreamConfig().feeds(feeds));
            for (int bought = 0; bought < more; bought += 200) {
                buy(200);
                seller.await(() -> seller.connection.poll() == 0);
            }
            assertEquals(0, seller.fills, "it waits");

            venue.servers.get(0).close();
            venue.servers.set(1, venue.launchFeed(feeds.get(1)));
            seller.await(() -> seller.fills == 100 + more);
            assertEquals(List.of(), seller.lost);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldGiveUpOnAFeedProcessThatStaysBehind() throws IOException {
        restAndLeave();
        buy(100);
        try (GatewayVenue other = new GatewayVenue(Files.createDirectories(folder.resolve("other")))) {
            Desk seller = seller(2);
            seller.connection.recoveryTimeout(Duration.ofSeconds(1));
            seller.connection.recoverFrom(() -> other.withFeeds().eventStreamConfig());
            seller.await(() -> seller.next == 102);
            assertEquals(List.of("2 to " + (102 - IN_RING)), seller.lost);
        }
    }

    @Test
    void shouldPreferTheLongerHistoryAndNameWhatAShortOneLacks() {
        restAndLeave();
        buy(100);
        awaitFeeds();
        venue.servers.get(0).close();
        venue.servers.set(0, venue.launchFeed(venue.feeds.get(0)));
        venue.servers.get(0).ready().join();
        buy(100);

        Desk seller = seller(2);
        seller.await(() -> seller.next == 202);
        assertEquals(List.of(), seller.lost);

        venue.servers.get(1).close();
        Desk again = seller(2);
        again.await(() -> again.next == 202);
        assertEquals(List.of("2 to 102"), again.lost);
    }

    @Test
    void shouldRecoverOnceADamagedHistoryIsRebuilt() throws IOException {
        restAndLeave();
        buy(FILLS);
        awaitFeeds();
        venue.servers.get(1).close();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".reports")
                            && each.toFile().length() > 999)
                    .toList()) {
                byte[] bytes = Files.readAllBytes(file);
                bytes[999] ^= 1;
                Files.write(file, bytes);
            }
        }

        Desk seller = seller(2);
        seller.await(() -> seller.next == FILLS + 2);
        assertEquals(List.of(), seller.lost);
    }

    private static ReaderRequestEncoder request(int sessionId, long from, long to) {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[ReportsRequestEncoder.BLOCK_LENGTH]);
        new ReportsRequestEncoder()
                .wrap(bytes, 0)
                .kind(ReaderRequestKind.REPORTS)
                .clientVersion(Rules.NEWEST.schemaVersion())
                .sessionId(sessionId)
                .fromReportSeq(from)
                .toReportSeq(to);
        return new ReaderRequestEncoder().wrap(bytes, 0);
    }

    private RejectReason rejectOf(ClientKey key, ReaderRequestEncoder request) {
        try (FeedQuestion question = new FeedQuestion(venue.admin.withKey(key).eventStreamConfig(), request)) {
            byte[] answer = question.await();
            AccessRefusedException refusal = question.refusal();
            assertTrue(refusal != null || answer.length == 1);
            return refusal == null ? RejectReason.get((short) (answer[0] & 0xFF)) : refusal.reason();
        }
    }

    @Test
    void shouldRejectARequestForReportsThatNeverExistedOrAreAnothers() {
        int session = restAndLeave();
        awaitFeeds();

        assertEquals(RejectReason.BAD_SEQUENCE, rejectOf(sellerKey, request(session, 1, 1_000)));
        assertEquals(RejectReason.BAD_VALUE, rejectOf(sellerKey, request(session, 0, 1)));
        assertEquals(RejectReason.BAD_VALUE, rejectOf(sellerKey, request(session, 5, 5)));
        assertEquals(RejectReason.UNKNOWN_SESSION, rejectOf(sellerKey, request(9_999, 1, 2)));
        assertEquals(RejectReason.NOT_AUTHORIZED, rejectOf(buyerKey, request(session, 1, 2)));
        assertEquals(
                RejectReason.NOT_AUTHORIZED,
                rejectOf(buyerKey, request(session, 1, 2).participantId(2)));
        assertEquals(
                RejectReason.UNKNOWN_SESSION,
                rejectOf(buyerKey, request(session, 1, 2).participantId(3)));
    }

    @Test
    void shouldServeOthersWhileOneAsksForItsWholeHistoryAgainAndAgain() throws IOException {
        restAndLeave();
        buy(FILLS);
        buyer.await(() -> buyer.session.listing().begin(ListKind.NOTHING).requestPage() > 0);
        buyer.await(() -> buyer.session.unacknowledged() == 0);
        awaitFeeds();
        venue.servers.get(1).close();
        FeedRoutes routes =
                new FeedRoutes(venue.admin.withKey(buyerKey).eventStreamConfig(), new SiteCheck(new Takeovers()));
        ReaderLink[] links = new ReaderLink[8];
        opened.add(() -> CloseHelper.closeAll(links));
        int[] answers = {0};
        Runnable pester = () -> {
            for (int i = 0; i < links.length; i++) {
                try {
                    links[i] = links[i] == null
                            ? routes.open(request(buyer.session.sessionId(), 1, 2L * FILLS))
                            : links[i];
                    answers[0] += links[i].poll() == ReaderFrame.END ? 1 : 0;
                } catch (IOException e) {
                    CloseHelper.close(links[i]);
                    links[i] = null;
                }
            }
        };
        Polling.await(() -> answers[0] >= links.length, pester);

        Desk seller = seller(2);
        seller.await(() -> {
            pester.run();
            return seller.fills == FILLS;
        });
        assertEquals(List.of(), seller.lost);
    }
}
