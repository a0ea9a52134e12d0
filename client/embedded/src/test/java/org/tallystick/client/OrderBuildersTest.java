package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.client.order.Listing;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.RequestRepeatedDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ContingencyType;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.testing.Seeded;

/** What the builders write, as the engine understands it, and what the reports say of it. */
class OrderBuildersTest implements SessionListener {
    private static final int ABC = 1;
    private static final int NAMED = 2;
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final LossyExchange exchange =
            new LossyExchange((buffer, offset, length) -> {}, new Random(Seeded.seed(1)));
    private final List<String> told = new ArrayList<>();
    private ExchangeConnection connection;
    private ExchangeSession session;
    private Listing listing;
    private long nowNs = 1;

    /** The last trade is at 100; a bid rests at 98, an ask at 104. */
    @BeforeEach
    void openMarket() {
        connection = new ExchangeConnection(
                exchange::listen,
                Duration.ofSeconds(10),
                NoOpIdleStrategy.INSTANCE,
                () -> nowNs,
                new ConnectionListener() {});
        exchange.connect();
        connection.sendGenesis(GenesisParameters.of(1, ClockMode.LOG, "operator"));
        session = connection.openSession(SessionConfig.of("operator", "desk").maxAge(Duration.ZERO), this);
        heard();
        session.defineAccount(1, 1, "");
        session.defineAccount(NAMED, 1, "named");
        session.defineInstrument(ABC, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1_000_000);
        session.tradingPhase(ABC, TradingPhase.CONTINUOUS);
        session.order(ABC).buy(10).limit(98).send();
        session.order(ABC).sell(10).limit(104).send();
        trade(100);
        assertEquals(
                ExchangeSession.BACK_PRESSURED,
                session.order(ABC).buy(1).limit(99).takeProfit(110).send(),
                "the session first asks whether ABC is a derivative");
        heard();
    }

    @Test
    void shouldElectStops() {
        order(1).buy(2).stop(101).send();
        order(2).buy(2).limit(102).stop(101).send();
        order(3).sell(2).trailingStop(5, TrailUnit.TICKS).send();
        hear("1 NEW 2 stop=101 SLEEPING", "2 NEW 2 @102 stop=101 SLEEPING", "3 NEW 2 stop=95 SLEEPING");
        trade(101);
        hear(
                "1 TRIGGERED 2 TRIGGERED stop=101 ELECTED",
                "2 TRIGGERED 2 @102 TRIGGERED stop=101 ELECTED",
                "1 RESTATED 2 ACTIVATED stop=101",
                "1 TRADE 0 stop=101",
                "2 RESTATED 2 @102 ACTIVATED stop=101",
                "3 RESTATED 2 TRAILED stop=99 SLEEPING");
    }

    @Test
    void shouldWakeDarkOrdersAndAlerts() {
        order(1).buy(2).when(99).offset(5).send();
        order(2).sell(2).whenAtOrAbove(110).limit(108).send();
        session.alert().on(ABC).when(103).note("up").send();
        session.alert().account(NAMED).on(ABC).whenAtOrBelow(50).note("down").send();
        session.alert().cancel(2);
        hear("1 NEW 2 @104 stop=99 SLEEPING", "2 NEW 2 @108 stop=110 SLEEPING", "up SET", "down SET", "down CANCELLED");
        trade(99);
        hear(
                "1 TRIGGERED 2 @104 TRIGGERED stop=99 ELECTED",
                "1 RESTATED 2 @104 ACTIVATED stop=99",
                "1 TRADE 0 @104 stop=99",
                "up TRIGGERED");
        assertThrows(IllegalArgumentException.class, () -> session.alert().note("\u0141"));
        assertThrows(IllegalStateException.class, () -> session.alert().on(ABC).send());
    }

    @Test
    void shouldResendAndGiveUpAKeyWithItsMessage() {
        order(1).buy(9).limit(99).send();
        heard();
        LongSupplier reduce = () -> session.change(ABC).id(1).reduce(2);
        LongSupplier buy = () -> order(2).buy(1).limit(99).send();
        exchange.dropIngress(() -> {
            session.once(0, 1, 0, reduce);
            session.once(0, 2, 0, buy);
        });
        exchange.newLeader();
        assertEquals(Set.of("1 RESTATED 7 @99", "2 of 1 given up"), Set.copyOf(heard()));
        session.once(0, 1, 0, reduce);
        session.once(0, 2, 0, buy);
        assertThrows(IllegalStateException.class, () -> session.once(0, 1, 0, order(3)::send));
        reduce.getAsLong();
        hear("DUPLICATE_REQUEST", "2 NEW 1 @99", "1 RESTATED 5 @99");
    }

    @Test
    void shouldListOrdersOfEveryStandingOverSeveralPages() {
        List<String> expected = new ArrayList<>();
        for (int id = 1; id <= 450; id += 3) {
            order(id).buy(1).limit(90).send();
            order(id + 1).buy(1).when(90).text("t" + id).send();
            order(id + 2).buy(1).pegged(PegType.BID, -500).send();
            expected.addAll(List.of(
                    id + " ORDER_STATUS 1 @90",
                    id + 1 + " ORDER_STATUS 1 @90 stop=90 SLEEPING t" + id,
                    id + 2 + " ORDER_STATUS 1 PARKED"));
        }
        heard();
        listing = session.listing().begin(ListKind.SESSION_ORDERS);
        long first = listing.requestPage();
        assertEquals(expected, heard());
        assertTrue(listing.isComplete());
        assertEquals(first + 2, session.nextClientSeq());
    }

    @Test
    void shouldTellWhatIsDisplayedAndWhereAPegIs() {
        order(1).sell(9).limit(102).display(5).send();
        order(2).buy(1).pegged(PegType.ASK, -3).limit(100).send();
        order(3).sell(1).pegged(PegType.ASK, 1).send();
        hear("1 NEW 9 @102 shows=5", "2 NEW 1 @99", "3 NEW 1 @103");
        session.order(ABC).buy(9).limit(102).send();
        hear(
                "1 TRADE 4 @102 shows=0",
                "1 RESTATED 4 @102 REFRESHED shows=4",
                "1 TRADE 0 @102 shows=0",
                "2 RESTATED 1 @100 REPEGGED",
                "3 RESTATED 1 @105 REPEGGED");
    }

    @Test
    void shouldTellWhyAnOrderEnded() {
        order(1).buy(11).limit(104).fillOrKill().send();
        order(2).buy(20).limit(104).atLeast(11).send();
        order(3).buy(1).market().limit(103).send();
        order(4).buy(1).limit(99).goodTill(HOUR_NS).send();
        hear(
                "1 NEW 11 @104",
                "1 CANCELED 0 @104 FOK_NOT_FILLABLE",
                "2 NEW 20 @104",
                "2 CANCELED 0 @104 MIN_QTY_NOT_FILLABLE",
                "3 NEW 1 @103",
                "3 CANCELED 0 @103 MARKET_REMAINDER",
                "4 NEW 1 @99 dated");
        nowNs += HOUR_NS;
        order(5).buy(11).marketToLimit().send();
        hear("4 EXPIRED 0 @99 dated", "5 NEW 11 @104", "5 TRADE 1 @104");
    }

    @Test
    void shouldKeepOrdersForTheirAuction() {
        order(1).buy(1).limit(99).atTheOpening().send();
        order(2).buy(1).market().atTheClose().send();
        session.tradingPhase(ABC, TradingPhase.CLOSING_AUCTION);
        session.uncross(ABC, ExchangeCommands.ABSENT);
        hear(
                "1 NEW 1 @99 AWAITING_AUCTION",
                "2 NEW 1 AWAITING_AUCTION",
                "2 RESTATED 1 ACTIVATED IN_AUCTION",
                "2 TRADE 0 IN_AUCTION");
    }

    @Test
    void shouldPreventSelfTrades() {
        session.defaultAccount(NAMED);
        session.selfTradeDefault(1, SelfTradePrevention.CANCEL_AGGRESSOR);
        order(1).sell(5).limit(101).send();
        order(2).buy(2).limit(101).send();
        order(3).buy(2).limit(101).selfTrade(SelfTradePrevention.DECREMENT).send();
        hear(
                "1 NEW 5 @101",
                "2 NEW 2 @101",
                "2 CANCELED 0 @101 SELF_TRADE",
                "3 NEW 2 @101",
                "1 RESTATED 3 @101 DECREMENTED",
                "3 CANCELED 0 @101 SELF_TRADE");
        order(4).buy(1).limit(101).selfTradeGroup(7).send();
        hear("4 NEW 1 @101", "4 TRADE 0 @101", "1 TRADE 2 @101");
    }

    @Test
    void shouldLinkPairsAndBrackets() {
        order(1).buy(2).limit(104).takeProfit(110).id(2).stopLoss(90).id(3).send();
        hear(
                "1 NEW 2 @104",
                "2 NEW 2 @110 HELD",
                "3 NEW 2 stop=90 HELD",
                "1 TRADE 0 @104",
                "2 RESTATED 2 @110 ENTRY_FILLED ELECTED",
                "3 RESTATED 2 ENTRY_FILLED stop=90 SLEEPING",
                "2 RESTATED 2 @110 ACTIVATED");
        order(4).sell(2).limit(98).or().stop(80).id(5).send();
        hear("4 NEW 2 @98", "5 NEW 2 stop=80 SLEEPING", "4 TRADE 0 @98", "5 CANCELED 0 OCO stop=80 SLEEPING");
    }

    @Test
    void shouldLetALegKeepSideAndTimeOfTheFirstUntilOthersAreSaid() {
        order(1).sellShort(2).limit(110).goodTill(HOUR_NS).or().stop(90).id(2).send();
        order(3).sellShort(2)
                .stop(90)
                .goodTill(HOUR_NS)
                .or()
                .buy(3)
                .stop(110)
                .goodTillCancel()
                .id(4)
                .send();
        hear(
                "1 NEW 2 @110 short dated",
                "2 NEW 2 short stop=90 dated SLEEPING",
                "3 NEW 2 short stop=90 dated SLEEPING",
                "4 NEW 3 stop=110 SLEEPING");
    }

    @Test
    void shouldChangeAnOrderByItsText() {
        order(1).sell(10).stop(90).limit(89).text("hedge 7").send();
        session.change(ABC)
                .text("hedge 7")
                .stop(95)
                .limit(94)
                .total(8)
                .newId(2)
                .newText("h8")
                .replace();
        session.change(ABC).text("hedge 7").reduce(3);
        session.change(ABC).id(1).status();
        session.change(ABC).text("h8").cancel();
        session.change(ABC).text("h8").cancel();
        hear(
                "1 NEW 10 @89 stop=90 SLEEPING hedge 7",
                "2 REPLACED 8 @94 stop=95 SLEEPING h8",
                "2 RESTATED 5 @94 stop=95 SLEEPING h8",
                "2 ORDER_STATUS 5 @94 stop=95 SLEEPING h8",
                "2 CANCELED 0 @94 REQUESTED stop=95 SLEEPING h8",
                "h8 UNKNOWN_ORDER");
    }

    @Test
    void shouldNameTheFieldOfAContradiction() {
        order(1).buy(5).limit(99).display(2).immediateOrCancel().send();
        order(2).buy(5).market().postOnly().send();
        order(3).buy(5).limit(104).postOnly().send();
        order(4).buy(5).limit(99).text("\u0141").send();
        hear(
                "1 REJECTED 0 @99 ICEBERG_CANNOT_REST DISPLAY_QTY",
                "2 REJECTED 0 CANNOT_REST FLAGS",
                "3 REJECTED 0 @104 WOULD_TRADE",
                "4 REJECTED 0 @99 BAD_TEXT CL_ORD_TEXT");
    }

    @Test
    void shouldSendNothingOfAnUnfinishedOrder() {
        assertThrows(IllegalStateException.class, () -> order(1).limit(99).send());
        assertThrows(IllegalStateException.class, () -> order(1).buy(1).send());
        assertThrows(
                IllegalStateException.class,
                () -> order(1).buy(1)
                        .limit(99)
                        .takeProfit(110)
                        .link(ContingencyType.ONE_CANCELS_OTHER)
                        .send());
        assertThrows(IllegalArgumentException.class, () -> order(1).text("x".repeat(37)));
        assertEquals(0, session.unacknowledged());
    }

    @Test
    void shouldGiveUpEveryOrderOfALostMessage() {
        exchange.dropIngress(() -> {
            order(1).buy(1).limit(99).text("late").send();
            order(2).sell(1).limit(110).or().stop(90).id(3).send();
            order(4).account(NAMED)
                    .buy(1)
                    .limit(99)
                    .takeProfit(110)
                    .id(5)
                    .stopLoss(90)
                    .id(6)
                    .send();
            session.change(ABC).text("late").cancel();
        });
        exchange.newLeader();
        hear(
                "1 of 1 given up",
                "2 of 1 given up",
                "3 of 1 given up",
                "4 of 2 given up",
                "5 of 2 given up",
                "6 of 2 given up",
                "late UNKNOWN_ORDER");
    }

    @ParameterizedTest
    @CsvSource({"plain,1024", "stop,512", "bracket,171"})
    void shouldHaveNoMoreUnderWayThanTheExchangeKeepsReportsFor(String kind, int messages) {
        long firstReport = session.nextReportSeq();
        long result;
        do {
            OrderBuilder order = session.order(ABC).buy(1).limit(99);
            if (kind.equals("stop")) {
                order.stop(200);
            } else if (kind.equals("bracket")) {
                order.takeProfit(110).stopLoss(90);
            }
            result = order.send();
        } while (result > 0);
        assertEquals(ExchangeSession.WINDOW_FULL, result);
        assertEquals(messages, session.unacknowledged());
        heard();
        assertEquals(0, session.unacknowledged());
        assertTrue(exchange.engine().oldestReportSeq(session.sessionId()) <= firstReport);
    }

    @Test
    void shouldAllocateNothing() {
        listing = session.listing();
        LongSupplier alert = () -> session.alert().on(ABC).when(200).note("far").send();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long[] least = {Long.MAX_VALUE};
        // The first round makes the buffers grow.
        for (int round = 0; round < 3; round++) {
            exchange.dropIngress(() -> {
                long before = threads.getCurrentThreadAllocatedBytes();
                session.order(ABC).sell(100).limit(110).postOnly().send();
                session.order(ABC).buy(1).pegged(PegType.MID).text("peg").send();
                session.order(ABC).sell(1).limit(110).or().stop(90).send();
                session.order(ABC).buy(1).limit(99).takeProfit(110).stopLoss(90).send();
                session.change(ABC).text("peg").newText("other").limit(99).replace();
                session.once(1, 2, 3, alert);
                listing.begin(ListKind.NOTHING).requestPage();
                least[0] = Math.min(least[0], threads.getCurrentThreadAllocatedBytes() - before);
            });
            assertEquals(7, session.unacknowledged());
            exchange.newLeader();
            heard();
        }
        assertEquals(0, least[0]);
    }

    private OrderBuilder order(long clOrdId) {
        return session.order(ABC).id(clOrdId);
    }

    private void trade(long price) {
        session.order(ABC).buy(1).limit(price).send();
        session.order(ABC).sell(1).limit(price).send();
    }

    private void hear(String... expected) {
        assertEquals(List.of(expected), heard());
    }

    private List<String> heard() {
        told.clear();
        for (int i = 0; i < 200; i++) {
            nowNs += 1_000;
            connection.poll();
        }
        return told;
    }

    /** Of the orders that the test has numbered: id, what happened, open quantity, and whatever else is set. */
    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        if (report.clOrdId() > Integer.MAX_VALUE) {
            return;
        }
        String line =
                report.clOrdId() + " " + report.execType() + " " + report.leavesQty() + number("@", report.price())
                        + (report.flags().shortSale() ? " short" : "") + word(report.cancelReason())
                        + word(report.rejectReason()) + word(report.rejectField()) + word(report.restateReason());
        OrderTermsDecoder terms = report.terms();
        if (terms != null) {
            line += number("stop=", terms.stopPx()) + number("shows=", terms.displayedQty())
                    + (terms.expireTime() == HOUR_NS ? " dated" : "") + word(terms.standing()) + " "
                    + terms.clOrdText();
        }
        told.add(line.strip());
    }

    @Override
    public void onOrderCancelReject(OrderCancelRejectDecoder reject) {
        told.add(reject.origClOrdText() + word(reject.reason()));
    }

    @Override
    public void onAlertReport(AlertReportDecoder report) {
        told.add(report.alert().note() + word(report.status()));
    }

    @Override
    public void onRequestRepeated(RequestRepeatedDecoder report) {
        told.add(report.reason().name());
    }

    @Override
    public void onListEnd(ListEndDecoder end) {
        if (listing.advance(end) && !listing.isComplete()) {
            listing.requestPage();
        }
    }

    @Override
    public void onOrderGivenUp(long clientSeq, int accountId, long clOrdId) {
        told.add(clOrdId + " of " + accountId + " given up");
    }

    private static String number(String name, long value) {
        return value == ExchangeCommands.ABSENT ? "" : " " + name + value;
    }

    private static String word(Enum<?> value) {
        return value.name().matches("NONE|NULL_VAL|ACTIVE") ? "" : " " + value;
    }
}
