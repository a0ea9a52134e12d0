package org.tallystick.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.clearing.Liquidation;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReaderState;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.EntryIds;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.MmpReportDecoder;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.feed.OwnTransactionDecoder;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.testing.Polling;

/**
 * What owners, other participants and the public learn of a position that shrinks, is liquidated, is deleveraged, or expires; and of
 * market maker protection.
 */
@Tag("slow")
class LiquidationViewTest {
    private static final int ALICE = 0;
    private static final int BOB = 1;
    private static final int CAROL = 2;
    private static final String SYMBOL = "FUT";

    private final String address = Venue.freeAddress();
    private final List<MarketFeed> feeds = new ArrayList<>();
    private final ReaderState whole = new ReaderState();
    private EmbeddedExchange embedded;
    private Venue venue;
    private FeedServer server;

    /** A participant's view, with the events and reports of liquidation that it received. */
    private final class View implements DropCopyListener {
        private final int firm;
        private final MarketFeed feed = new MarketFeed();
        private final List<String> told = new ArrayList<>();
        private long nextReportSeq;

        /** From report 0 on it also takes events. */
        View(int firm, long fromReportSeq) {
            this.firm = firm;
            nextReportSeq = Math.max(1, fromReportSeq);
            if (fromReportSeq == 0) {
                feed.tap((seq, topic, templateId, buffer, offset, length) -> Stream.of(
                                "ClosedOut",
                                "Deleveraged",
                                "LiquidationEnded",
                                "DebtChanged",
                                "PositionExpired",
                                "MmpSet",
                                "MmpGroupSet",
                                "MmpTriggered",
                                "MmpReset",
                                "CurrentPriceSet")
                        .filter(WireSchema.events().message(templateId).name()::equals)
                        .forEach(told::add));
            }
            feed.dropCopy().subscribe(Venue.FIRMS.get(firm), nextReportSeq, this);
            feeds.add(feed.connect(
                    embedded.eventStreamConfig().key(venue.keys.get(firm)).feeds(List.of(address))));
            assertTrue(feed.awaitCaughtUp(Venue.TIMEOUT));
        }

        @Override
        public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
            assertEquals(nextReportSeq, report.header().reportSeq());
            nextReportSeq++;
        }

        @Override
        public void onLiquidationReport(int participantId, LiquidationReportDecoder report) {
            assertEquals(nextReportSeq - 1, report.header().reportSeq());
            assertEquals(SYMBOL, feed.names().instrument(report.instrumentId()).text());
            told.add(report.positionCause() + " "
                    + Liquidation.of(report, SYMBOL).change());
        }

        @Override
        public void onMmpReport(int participantId, MmpReportDecoder report) {
            assertEquals(nextReportSeq - 1, report.header().reportSeq());
            told.add("MMP " + report.mmpGroup());
        }

        void assertTold(String... expected) {
            long seq = venue.eventSeq();
            assertTrue(feed.pollUntil(() -> feed.seq() >= seq, Venue.TIMEOUT));
            assertTrue(whole.feed().pollUntil(feed.seq(), Venue.TIMEOUT));
            assertEquals(List.of(expected), told);
            assertArrayEquals(whole.saveViewOf(Venue.FIRST_FIRM + firm), feed.save());
            assertEquals(
                    whole.feed().ledger().positions(firm + 1), feed.ledger().positions());
        }
    }

    @BeforeEach
    void start(@TempDir Path folder) {
        embedded = EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
        venue = new Venue(embedded.withKey(embedded.developmentKey()), 1);
        feeds.add(whole.feed().connect(embedded.eventStreamConfig()));
        server = FeedServer.launch(FeedConfig.of(venue.exchange, folder, address)
                .channel("aeron:ipc?term-length=1m")
                .log(line -> {})
                .build());
        server.ready().join();
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(feeds);
        CloseHelper.closeAll(server, venue, embedded);
    }

    private void enter(int firm, UnaryOperator<OrderBuilder> terms) {
        BlockingClient<IllegalStateException> client = venue.firms.get(firm);
        assertEquals(
                RejectReason.NONE,
                client.request(terms.apply(client.session().order(Venue.FUTURE).account(firm + 1))::send)
                        .reason());
    }

    @Test
    void shouldTellOnlyTheOwnerLiveAndFromTheHistory() {
        List<View> live = List.of(new View(ALICE, 0), new View(BOB, 0), new View(CAROL, 0));
        enter(BOB, order -> order.sell(250).limit(10_00));
        enter(ALICE, order -> order.buy(250).limit(10_00));
        assertShrinksInItsPlace();
        long next = whole.feed().dropCopy().lastReportSeq(Venue.FIRST_FIRM + ALICE) + 1;

        venue.market.treasury().mark(SYMBOL, new BigDecimal("8.00"));

        for (List<View> views : List.of(live, List.of(new View(ALICE, 0), new View(BOB, 0), new View(CAROL, 0)))) {
            views.get(ALICE).assertTold("DebtChanged", "CLOSE_OUT -200", "ClosedOut", "DebtChanged");
            views.get(BOB).assertTold("DELEVERAGING 200", "Deleveraged");
            views.get(CAROL).assertTold();
        }
        new View(ALICE, next).assertTold("CLOSE_OUT -200");
        new View(ALICE, next + 1).assertTold();
    }

    @Test
    void shouldStateTheWholeChargeAndItsRefund() throws IOException {
        try (ReaderLink link = follow(Long.MAX_VALUE, 0)) {
            money(link, ReaderFrame.END);
            enter(BOB, order -> order.sell(250).limit(10_00));
            enter(ALICE, order -> order.buy(250).limit(10_00));
            enter(CAROL, order -> order.buy(250).limit(9_20));
            venue.market.treasury().mark(SYMBOL, new BigDecimal("9.20"));

            assertEquals("event 9875, CLOSE_OUT 9875, REFUND 8725", money(link, null));
        }
        assertEquals("report 9875, event 9875, CLOSE_OUT 9875, REFUND 8725", pastMoney(0));
        assertEquals("report 9875", pastMoney(1));
    }

    @ParameterizedTest
    @CsvSource({"FOLLOW, 3", "FOLLOW, 9223372036854775807", "ORDER, 0", "DROP_COPY, 3", "REPORTS, 3"})
    void shouldTellAnOldReaderToUpdate(ReaderRequestKind kind, long statedVersion) throws IOException {
        try (ReaderLink link = new ReaderLink(
                address,
                embedded.eventStreamConfig().key(venue.keys.get(ALICE)),
                ReaderLink.request(kind).greatestSeq(statedVersion))) {
            IOException rejection = assertThrows(IOException.class, () -> {
                while (link.poll() == null) {
                    Polling.pause();
                }
            });
            assertEquals(StatedSchema.TOO_OLD, rejection.getMessage());
        }
    }

    private ReaderLink follow(long fromSeq, long fromReportSeq) throws IOException {
        return new ReaderLink(
                address,
                embedded.eventStreamConfig().key(venue.keys.get(ALICE)),
                ReaderLink.request(ReaderRequestKind.FOLLOW).fromSeq(fromSeq).fromReportSeq(fromReportSeq));
    }

    private String pastMoney(long fromReportSeq) throws IOException {
        try (ReaderLink link = follow(1, fromReportSeq)) {
            return money(link, ReaderFrame.END);
        }
    }

    /** The liquidation charges and refunds up to a kind of frame; for null, those of the first frame that has any. */
    private static String money(ReaderLink link, ReaderFrame last) {
        List<String> amounts = new ArrayList<>();
        Polling.await("the charges", () -> {
            ReaderFrame kind = assertDoesNotThrow(link::poll);
            if (kind == ReaderFrame.PAST || kind == ReaderFrame.TRANSACTION) {
                UnsafeBuffer frame = new UnsafeBuffer(link.copy());
                int at = kind == ReaderFrame.PAST ? 0 : OwnTransactionDecoder.BLOCK_LENGTH;
                int end = at == 0
                        ? frame.capacity()
                        : at + new OwnTransactionDecoder().wrap(frame, 0, at, 0).recordsLength();
                for (Records found = new Records(); at < end; at += found.length()) {
                    addMoney(found.wrap(frame, at), amounts);
                }
            }
            return last == null ? !amounts.isEmpty() : kind == last;
        });
        return String.join(", ", amounts);
    }

    private static void addMoney(Records found, List<String> amounts) {
        LiquidationReportDecoder report = new LiquidationReportDecoder();
        ClosedOutDecoder event = new ClosedOutDecoder();
        TransferBookedDecoder transfer = new TransferBookedDecoder();
        if (found.holds(report)) {
            amounts.add("report " + report.charge());
        } else if (found.holds(event)) {
            amounts.add("event " + event.charge());
        } else if (found.holds(transfer)
                && (transfer.transferKind() == TransferKind.REFUND
                        || transfer.transferKind() == TransferKind.CLOSE_OUT)) {
            amounts.add(transfer.transferKind() + " " + transfer.amount());
        }
    }

    private void command(OperatorCommand command) {
        assertEquals(
                RejectReason.NONE,
                venue.operator
                        .request(() -> venue.operator.session().command(command))
                        .reason());
    }

    private static OperatorCommand ofGroup(String message) {
        return OperatorCommand.of(message).set("accountId", BOB + 1).set("mmpGroup", "g");
    }

    @Test
    void shouldTellOnlyTheOwnerOfItsProtection() {
        View maker = new View(BOB, 0);
        View taker = new View(ALICE, 0);
        command(ofGroup("MmpRequest").set("netLimit", 1).set("windowMs", 1));
        command(ofGroup("MmpGroupRequest").set("instrumentId", Venue.FUTURE));
        enter(BOB, order -> order.sell(9).limit(10_00).mmp());
        enter(ALICE, order -> order.buy(1).limit(10_00));
        command(ofGroup("MmpResetRequest"));
        command(OperatorCommand.of("ReferencePriceRequest")
                .set("instrumentId", Venue.SPOT)
                .set("price", 100));

        maker.assertTold("MmpSet", "MmpGroupSet", "MMP g", "MmpTriggered", "MmpReset");
        taker.assertTold();
        new View(BOB, 3).assertTold("MMP g");
        new View(BOB, 4).assertTold();
    }

    @Test
    void shouldShowTheDisplayedQuantityAheadInAView() {
        View view = new View(ALICE, 0);
        List<Long> entryIds = new ArrayList<>();
        view.feed.dropCopy().subscribeAll((participantId, report) -> entryIds.add(EntryIds.of(report)));
        enter(BOB, order -> order.buy(50).limit(10_00).display(7));
        enter(ALICE, order -> order.buy(5).limit(10_00));
        enter(CAROL, order -> order.buy(3).limit(10_00));
        view.assertTold();

        assertEquals(7, view.feed.book(SYMBOL).quantityAhead(Side.BUY, 10_00, entryIds.get(0)));
    }

    @Test
    void shouldTellOnlyTheOwnerOfADelistedPositionAndItsDebt() {
        List<View> live = List.of(new View(ALICE, 0), new View(BOB, 0), new View(CAROL, 0));
        enter(BOB, order -> order.sell(250).limit(10_00));
        enter(ALICE, order -> order.buy(250).limit(10_00));
        OperatorCommand delisting = OperatorCommand.of("DelistRequest")
                .set("instrumentId", Venue.FUTURE)
                .set("price", 8_00);

        venue.operator.request(() -> venue.operator.session().command(delisting));

        for (List<View> views : List.of(live, List.of(new View(ALICE, 0), new View(BOB, 0), new View(CAROL, 0)))) {
            views.get(ALICE).assertTold("DebtChanged", "EXPIRY -250", "PositionExpired", "DebtChanged");
            views.get(BOB).assertTold("EXPIRY 250", "PositionExpired");
            views.get(CAROL).assertTold();
        }
    }

    private void assertShrinksInItsPlace() {
        MarketFeed stranger = new MarketFeed().connect(embedded.publicFeedConfig());
        feeds.add(stranger);
        assertTrue(stranger.awaitCaughtUp(Venue.TIMEOUT));
        enter(ALICE, order -> order.sell(250).limit(11_00).reduceOnly());
        enter(ALICE, order -> order.sell(250).stop(5_00).onMark().reduceOnly());
        enter(CAROL, order -> order.sell(1).limit(11_00));
        enter(BOB, order -> order.buy(50).limit(10_00));
        enter(ALICE, order -> order.sell(50).limit(10_00));

        assertTrue(whole.feed().pollUntil(venue.eventSeq(), Venue.TIMEOUT));
        assertTrue(stranger.pollUntil(whole.packetSeq(), Venue.TIMEOUT));
        ReplicaOrder first = stranger.book(SYMBOL).bestAsk().first();
        assertEquals(
                List.of(200L, 1L, 0, ReplicaOrder.ANONYMOUS),
                List.of(first.displayedQty(), first.next().displayedQty(), first.flags(), first.accountId()));
        assertEquals(List.of(), stranger.book(SYMBOL).waitingOrders());
        assertEquals(Displayed.of(whole.feed()), Displayed.of(stranger));
    }
}
