package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.RestartException.Reason;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.access.Shard;
import org.tallystick.client.trading.Belief;
import org.tallystick.client.trading.Bust;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Discrepancy;
import org.tallystick.client.trading.MmpLimits;
import org.tallystick.client.trading.MmpTrigger;
import org.tallystick.client.trading.Router;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.TradingPhase;

/** A program that ends, misses reports, and starts again. */
class RestartTest implements TraderListener {
    private static final TraderConfig DESK = TraderConfig.of("ANN", "desk");

    private final SteppedShards shards = new SteppedShards(2);
    private final SteppedShard exchange = shards.shards.get(0);
    private final List<String> heard = new ArrayList<>();

    @BeforeEach
    void define() {
        shards.apply(0, session -> session.defineInstrument(1, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 100_000));
        shards.apply(0, session -> session.tradingPhase(1, TradingPhase.CONTINUOUS));
    }

    @Override
    public void onPlaced(Dialog order) {
        heard.add("placed " + order.symbol() + " " + order.price() + ", filled " + order.filled());
    }

    @Override
    public void onFill(Dialog order, long price, long quantity) {
        heard.add(quantity + " at " + price);
    }

    @Override
    public void onEnded(Dialog order) {
        heard.add(order.ending() + " " + order.price()
                + (order.cancelReason() == null ? "" : " " + order.cancelReason()));
    }

    @Override
    public void onBust(Bust bust) {
        heard.add("bust of " + bust.quantity() + " " + bust.symbol());
    }

    @Override
    public void onMmpTriggered(MmpTrigger trigger) {
        heard.add("protection");
    }

    @Override
    public void onDiscrepancy(Discrepancy discrepancy) {
        heard.add("discrepancy");
    }

    @Override
    public void onFillsMayBeLost(String venue, long fromReportSeq, long nextReportSeq) {
        heard.add("missing " + fromReportSeq + " to " + nextReportSeq);
    }

    @Override
    public void onReady(String venue) {
        heard.add("ready");
    }

    /** Leaves bids of 100 at 10.00 and at 9.00. */
    private RestartPoint bidAndLeave() {
        try (Trader ann = Trader.connect(exchange, DESK)) {
            ann.place(ann.order("ABC").buy(100).limit(10_00).goodTillCancel()).join();
            ann.place(ann.order("ABC").buy(100).limit(9_00).goodTillCancel()).join();
            return RestartPoint.parse(ann.restartPoint() + "\n");
        }
    }

    /** Returns the id of the last trade. */
    private long sell(long quantity, int times) {
        try (Trader bob = Trader.connect(exchange, TraderConfig.of("BOB", "taker"))) {
            Dialog order = null;
            for (int i = 0; i < times; i++) {
                order = bob.execute(bob.order("ABC").sell(quantity).market()).join();
            }
            return order.report().tradeId();
        }
    }

    /** Returns the next point. The list of calls ends before the trader closes. */
    private RestartPoint restart(TraderConfig config, String... expected) {
        heard.clear();
        try (Trader ann = Trader.connect(exchange, config, this)) {
            assertEquals(List.of(expected), heard);
            return ann.restartPoint();
        }
    }

    private void assertRejected(Reason reason, SteppedShard at, TraderConfig config) {
        heard.clear();
        RestartException rejection = assertThrows(RestartException.class, () -> Trader.connect(at, config, this));
        assertEquals(reason, rejection.reason(), rejection::getMessage);
        assertEquals(List.of(), heard);
    }

    @Test
    void shouldDeliverEachMissedReportOnceBeforeTheTraderIsReady() {
        RestartPoint point = bidAndLeave();
        long tradeId = sell(130, 1);
        shards.apply(0, "TradeBustRequest instrumentId=1 tradeId=" + tradeId);

        RestartPoint next = restart(
                DESK.restartFrom(point),
                "placed ABC 1000, filled 0",
                "100 at 1000",
                "FILLED 1000",
                "placed ABC 900, filled 0",
                "30 at 900",
                "bust of 30 ABC",
                "ready");

        sell(5, 1);
        next = restart(DESK.restartFrom(next), "placed ABC 900, filled 30", "5 at 900", "ready");
        restart(DESK.restartFrom(next), "placed ABC 900, filled 35", "ready");
        restart(DESK, "placed ABC 900, filled 35", "ready");
    }

    @Test
    void shouldReplayFromAReportNumberWithoutContradictingTheBeliefs() {
        List<Belief> beliefs;
        bidAndLeave();
        try (Trader ann = Trader.connect(exchange, DESK)) {
            beliefs = ann.liveOrders().stream().map(Belief::of).toList();
        }
        sell(130, 1);

        restart(
                TraderConfig.of(SessionConfig.of("ANN", "desk").fromReportSeq(1))
                        .believing(beliefs),
                "placed ABC 1000, filled 0",
                "placed ABC 900, filled 0",
                "100 at 1000",
                "FILLED 1000",
                "30 at 900",
                "ready");
    }

    @Test
    void shouldEndTheQuotesThatLaterQuotesHaveReplaced() {
        RestartPoint point;
        try (Trader ann = Trader.connect(exchange, DESK)) {
            ann.mmp()
                    .set(MmpLimits.within(Duration.ofMinutes(1)).quantityLimit("6"))
                    .join();
            point = ann.restartPoint();
            for (int i = 1; i <= 2; i++) {
                ann.answered(ann.quote("ABC").bid(10, 10_00 + i).send()).join();
                sell(i, 1);
            }
            ann.answered(ann.quote("ABC").bid(10, 10_03).send()).join();
        }

        point = restart(
                DESK.restartFrom(point),
                "placed ABC 1001, filled 0",
                "1 at 1001",
                "CANCELLED 1001 QUOTE_REPLACED",
                "placed ABC 1002, filled 0",
                "2 at 1002",
                "CANCELLED 1002 QUOTE_REPLACED",
                "placed ABC 1003, filled 0",
                "ready");

        sell(3, 1);
        restart(
                DESK.restartFrom(point),
                "placed ABC 1003, filled 0",
                "3 at 1003",
                "protection",
                "CANCELLED 1003 MMP_TRIGGERED",
                "ready");
    }

    @Test
    void shouldNameTheReportsThatNoHistoryHas() {
        RestartPoint point;
        try (Trader ann = Trader.connect(exchange, DESK)) {
            ann.place(ann.order("ABC").buy(10_000).limit(10_00)).join();
            point = ann.restartPoint();
        }
        sell(1, 1_700);

        Trader.connect(exchange, DESK.restartFrom(point), this).close();

        long fills = heard.stream().filter("1 at 1000"::equals).count();
        long lost = 1_700 - fills;
        assertTrue(lost > 0 && fills > 1_000);
        assertEquals(
                List.of(
                        "missing " + point.nextReportSeq() + " to " + (point.nextReportSeq() + lost),
                        "placed ABC 1000, filled " + lost),
                heard.subList(0, 2));
    }

    @Test
    void shouldLetASessionSendOnlyAfterItsMissedReports() {
        RestartPoint point = bidAndLeave();
        sell(130, 1);
        ExchangeSession[] session = new ExchangeSession[1];
        SessionListener listener = new SessionListener() {
            @Override
            public void onExecutionReport(ExecutionReportDecoder report) {
                heard.add(report.lastQty() + " before "
                        + session[0].restartPoint().nextReportSeq());
                if (heard.size() == 1) {
                    assertEquals(
                            ExchangeSession.NOT_ESTABLISHED,
                            session[0].order(1).account(1).buy(1).limit(1).send());
                }
            }

            @Override
            public void onEstablished(ExchangeSession established) {
                heard.add("established");
            }
        };

        try (ExchangeConnection connection = exchange.open("ANN", new ConnectionListener() {})) {
            session[0] = connection
                    .openSession(SessionConfig.of("ANN", "desk"), listener)
                    .restartFrom(point);
            assertEquals(point, session[0].restartPoint());
            assertTrue(connection.awaitEstablished(session[0]));
            assertThrows(IllegalStateException.class, session[0]::cancelOnExit);
        }

        long next = point.nextReportSeq();
        assertEquals(List.of("100 before " + (next + 1), "30 before " + (next + 2), "established"), heard);
    }

    @Test
    void shouldRejectThePointOfAnotherSessionOrExchange() {
        RestartPoint point = bidAndLeave();

        assertRejected(
                Reason.OTHER_SESSION, exchange, TraderConfig.of("ANN", "other").restartFrom(point));
        assertRejected(
                Reason.OTHER_SESSION, exchange, TraderConfig.of("BOB", "desk").restartFrom(point));
        // The other exchange first has fewer reports than the point, and then more.
        for (int i = 0; i < 4; i++) {
            assertRejected(Reason.OTHER_EXCHANGE, shards.shards.get(1), DESK.restartFrom(point));
        }
        assertRejected(Reason.OTHER_EXCHANGE, exchange, DESK.restartFrom(changed(point, "log=\\d+", "log=1")));
        assertRejected(Reason.FUTURE, exchange, DESK.restartFrom(changed(point, "next=\\d+", "next=1000")));
    }

    private static RestartPoint changed(RestartPoint point, String field, String value) {
        return RestartPoint.parse(point.toString().replaceFirst(field, value));
    }

    @Test
    void shouldRejectThePointOfARemovedSession() {
        RestartPoint point;
        try (Trader ann = Trader.connect(exchange, DESK)) {
            point = ann.restartPoint();
        }
        shards.apply(0, "SessionRemovalRequest participantId=2 targetSessionId=" + point.sessionId());

        assertRejected(Reason.OTHER_SESSION, exchange, DESK.restartFrom(point));
    }

    @Test
    void shouldContinueAfterARestoreOnlyIfTheBackupHasAllThatWasProcessed() {
        RestartPoint inBackup = bidAndLeave();
        sell(10, 1);
        SteppedShard.Backup backup = exchange.backUp();
        sell(20, 1);
        RestartPoint lost = restart(
                DESK.restartFrom(inBackup),
                "placed ABC 1000, filled 0",
                "10 at 1000",
                "20 at 1000",
                "placed ABC 900, filled 0",
                "ready");

        exchange.restore(backup, false);

        assertRejected(Reason.LOST_IN_RESTORE, exchange, DESK.restartFrom(lost));
        restart(
                DESK.restartFrom(inBackup),
                "placed ABC 1000, filled 0",
                "10 at 1000",
                "placed ABC 900, filled 0",
                "ready");
        // Now the new history has a report under every number of the lost point.
        sell(1, 20);
        assertRejected(Reason.LOST_IN_RESTORE, exchange, DESK.restartFrom(lost));
        assertRejected(Reason.LOST_IN_RESTORE, exchange, DESK.restartFrom(changed(inBackup, "log=\\d+", "log=0")));
    }

    @Test
    void shouldKeepTheOldGenerationInThePointOfATraderThatARestoreHasStopped() {
        bidAndLeave();
        SteppedShard.Backup backup = exchange.backUp();
        Trader ann = Trader.connect(exchange, DESK);
        RestartPoint before = ann.restartPoint();

        exchange.restore(backup, false);
        assertThrows(RuntimeException.class, () -> ann.await(() -> false));

        assertEquals(before, ann.restartPoint());
    }

    @Test
    void shouldRejectAPointFromBeforeATakeoverAndRefuseTheOldSite() {
        RestartPoint old = bidAndLeave();
        SteppedShard.Backup backup = exchange.backUp();

        exchange.takeOver(backup, 7);
        assertRejected(Reason.BEFORE_TAKEOVER, exchange, DESK.restartFrom(old));
        RestartPoint fresh = restart(DESK, "placed ABC 1000, filled 0", "placed ABC 900, filled 0", "ready");
        assertEquals(7, fresh.takeoverId());

        exchange.restore(backup, false);
        assertThrows(
                OutdatedSiteException.class,
                () -> Trader.connect(exchange, DESK.restartFrom(fresh).timeout(Duration.ofMillis(200))));
    }

    @Test
    void shouldGiveEachShardItsOwnPoint() {
        List<Shard> all = List.of(new Shard(0, exchange), new Shard(1, shards.shards.get(1)));
        bidAndLeave();
        List<RestartPoint> points;
        try (Router router = Router.connect(all, DESK, new TraderListener() {})) {
            assertThrows(IllegalStateException.class, router::restartPoint);
            points = router.venues().stream().map(router::restartPoint).toList();
        }
        sell(1, 1);

        assertThrows(IllegalArgumentException.class, () -> Router.connect(all, DESK.restartFrom(points.get(0)), this));
        try (Router router = new Router(this)) {
            all.forEach(shard -> router.addShard(shard, DESK.restartFrom(points.get(shard.number()))));
            router.await(router::isReady);
        }
        assertTrue(heard.contains("1 at 1000"), heard::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "restart-2 ANN desk cluster=1 takeover=0 generation=0 session=1 next=1 log=0 time=0",
                "restart-1 ANN desk cluster=1 takeover=0 generation=0 session=1 next=1",
                "restart-1 ANN desk cluster=1 takeover=0 generation=0 session=1 next=0 log=0 time=0",
                "restart-1 ANN desk cluster=1 takeover=0 generation=0 session=4294967297 next=1 log=0 time=0"
            })
    void shouldRejectTextThatIsNoPoint(String text) {
        String message = assertThrows(IllegalArgumentException.class, () -> RestartPoint.parse(text))
                .getMessage();
        assertTrue(message.startsWith("not a restart point"), message);
    }

    @Test
    void shouldCancelAtAnExceptionAllButTheOrdersThatAreMarkedToStay() {
        assertThrows(ArithmeticException.class, () -> {
            try (Trader ann = Trader.connect(exchange, DESK.cancelOnExit())) {
                ann.quote("ABC").bid(10, 10_00).ask(10, 11_00).send();
                ann.place(ann.order("ABC").buy(1).limit(5_00).keepOnDisconnect())
                        .join();
                throw new ArithmeticException();
            }
        });

        restart(DESK, "placed ABC 500, filled 0", "ready");
    }

    /** The exchange has not noticed the end of the first trader's connection. */
    @Test
    void shouldCancelWhatAKilledRunHasLeftBeforeTheNextRunTrades() {
        Trader killed = Trader.open(exchange, DESK.cancelOnExit(), new TraderListener() {});
        assertNull(killed.restartPoint());
        killed.await(killed::isReady);
        killed.answered(killed.quote("ABC").bid(10, 10_00).send()).join();
        RestartPoint point = killed.restartPoint();
        sell(4, 1);

        restart(
                DESK.cancelOnExit().restartFrom(point),
                "placed ABC 1000, filled 0",
                "4 at 1000",
                "CANCELLED 1000 DISCONNECT",
                "ready");
    }

    @Test
    void shouldKeepTheOrdersOfASupersededSessionWithoutCancelOnExit() {
        SessionConfig session = SessionConfig.of("ANN", "desk");
        TraderConfig both = TraderConfig.of(session.cancelOnDisconnect(CancelOnDisconnect.BOTH, Duration.ZERO));
        Trader first = Trader.connect(exchange, both);
        assertFalse(first.place(first.order("ABC").buy(1).limit(5_00)).join().isEnded());

        restart(both, "placed ABC 500, filled 0", "ready");

        TraderConfig late = TraderConfig.of(session.cancelOnDisconnect(CancelOnDisconnect.BOTH, Duration.ofSeconds(1)));
        assertThrows(IllegalStateException.class, () -> Trader.connect(exchange, late.cancelOnExit()));
    }
}
