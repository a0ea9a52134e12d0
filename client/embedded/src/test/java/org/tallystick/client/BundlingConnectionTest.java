package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.client.trading.CancelGroup;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.testing.Seeded;

/** What leaves a connection when, and in which bundles, against the real engine. */
@Timeout(60)
final class BundlingConnectionTest implements SessionListener {
    private final List<Long> answered = new ArrayList<>();
    private LossyVenue venue;
    private ExchangeConnection connection;
    private ExchangeSession session;
    private long lastId;
    private long throwingId;

    private void connect(int rulesVersion) {
        venue = new LossyVenue(new Random(Seeded.seed(1)), 256 << 10, rulesVersion);
        connection = venue.open("operator", new ConnectionListener() {});
        session = connection.openSession(SessionConfig.of("operator", "desk"), this);
        while (!session.isEstablished() || !venue.other.isEstablished()) {
            connection.poll();
        }
        venue.exchange.applyAndDropAnswers();
    }

    private long order() {
        long result = session.newOrder(1, lastId + 1, 1, Side.BUY, OrdType.LIMIT, TimeInForce.GTC, 100, 1, 0);
        lastId += result > 0 ? 1 : 0;
        return result;
    }

    private void orders(int count) {
        for (int i = 0; i < count; i++) {
            assertTrue(order() > 0);
        }
    }

    private void assertUnderWay(Integer... counts) {
        assertEquals(List.of(counts), venue.exchange.bundlesUnderWay());
    }

    /** The clock is frozen, so nothing is sent again or asked for again. */
    private void assertAllAnswered() {
        for (int i = 0; i < 1_000 && answered.size() < lastId; i++) {
            connection.poll();
        }
        assertEquals(LongStream.rangeClosed(1, lastId).boxed().toList(), answered);
    }

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        answered.add(report.clOrdId());
        if (report.clOrdId() == throwingId) {
            throw new IllegalStateException("the listener fails");
        }
    }

    @Test
    void shouldSendALoneOrderAsItIs() {
        connect(3);
        orders(1);
        assertUnderWay(0);
        connection.beginBundle();
        orders(1);
        connection.endBundle();
        assertUnderWay(0, 0);
        assertAllAnswered();
    }

    @Test
    void shouldSendAFullBundleAndLeaveTheRestToThePoll() {
        connect(3);
        connection.beginBundle();
        orders(70);
        assertUnderWay(64);
        assertAllAnswered();
        assertEquals(2, venue.exchange.appliedBundles);
    }

    @Test
    void shouldLetBundlesGrowWhileTheExchangeIsBehind() {
        connect(3);
        orders(1);
        assertAllAnswered();
        venue.exchange.isBehind = true;
        ordersBetweenPolls(8 + 5);
        assertUnderWay(0, 0, 0, 0, 0, 0, 0, 0);

        venue.idle();
        connection.poll();
        assertUnderWay(0, 0, 0, 0, 0, 0, 0, 0, 5);
        ordersBetweenPolls(2);
        connection.endBundle();
        assertUnderWay(0, 0, 0, 0, 0, 0, 0, 0, 5, 2);

        ordersBetweenPolls(3);
        venue.exchange.isBehind = false;
        assertAllAnswered();
    }

    @Test
    void shouldFillABundleWhileItsSessionHasABacklog() {
        connect(3);
        orders(1);
        assertAllAnswered();
        venue.exchange.isBehind = true;
        connection.beginBundle();
        orders(256);
        connection.endBundle();

        ordersBetweenPolls(3);
        assertUnderWay(64, 64, 64, 64);
        venue.idle();
        connection.poll();
        assertUnderWay(64, 64, 64, 64, 3);

        ordersBetweenPolls(2);
        venue.exchange.isBehind = false;
        assertAllAnswered();
    }

    private void ordersBetweenPolls(int count) {
        for (int i = 0; i < count; i++) {
            connection.beginBundle();
            orders(1);
            connection.poll();
        }
    }

    @Test
    void shouldSendNoBundleUnderOlderRules() {
        connect(2);
        connection.beginBundle();
        orders(3);
        assertUnderWay(0, 0, 0);
        assertAllAnswered();
    }

    @Test
    void shouldSendWhatItHasCollectedWhenItCloses() {
        connect(3);
        connection.beginBundle();
        orders(3);
        assertUnderWay();
        connection.close();
        assertUnderWay(3);
    }

    @Test
    void shouldNotLetTheEndOfASessionOvertakeItsOrders() {
        connect(3);
        connection.beginBundle();
        orders(3);
        session.terminate();
        assertUnderWay(3, 0);
    }

    @Test
    void shouldKeepOneBundleUnderBackPressure() {
        connect(3);
        venue.exchange.isBackPressured = true;
        connection.beginBundle();
        orders(64);
        assertEquals(ExchangeSession.BACK_PRESSURED, order());
        connection.endBundle();
        assertEquals(ExchangeSession.BACK_PRESSURED, order());
        venue.exchange.isBackPressured = false;
        orders(1);
        assertUnderWay(64, 0);
        assertAllAnswered();
    }

    @Test
    void shouldDeliverTheRestOfABundleAfterAListenerHasThrown() {
        connect(3);
        throwingId = 2;
        connection.beginBundle();
        orders(5);
        assertThrows(IllegalStateException.class, this::assertAllAnswered);
        assertEquals(List.of(1L, 2L), answered);
        connection.poll();
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L), answered);
    }

    @Test
    void shouldBundleRequestsThatWaitTogether() {
        connect(3);
        RequestClient requests = new RequestClient(session, Duration.ofSeconds(1), () -> 0);
        requests.submit(this::order);
        requests.work();
        requests.submit(this::order);
        requests.submit(this::order);
        requests.work();
        assertUnderWay(0, 2);

        connection.beginBundle();
        requests.submit(this::order);
        requests.submit(this::order);
        requests.work();
        orders(1);
        connection.endBundle();
        assertUnderWay(0, 2, 3);
        assertAllAnswered();
    }

    @Test
    void shouldBundleWhatATraderSendsTogether() {
        venue = new LossyVenue(new Random(Seeded.seed(1)), 256 << 10, 3);
        try (Trader trader = Trader.connect(venue, TraderConfig.of("operator", "desk"))) {
            venue.exchange.applyAndDropAnswers();
            Runnable bid = () -> trader.order("ABC").buy(1).limit(100).send();
            bid.run();
            trader.together(() -> {
                bid.run();
                bid.run();
            });
            assertThrows(
                    IllegalArgumentException.class,
                    () -> trader.together(() -> {
                        bid.run();
                        bid.run();
                        trader.order("NONE");
                    }));
            assertUnderWay(0, 2, 2);
            trader.await(() -> trader.pendingRequests() == 0);
            venue.exchange.applyAndDropAnswers();

            CancelGroup group = trader.cancelAll();
            assertUnderWay(5);
            assertEquals(5, group.done().join().cancelled());
        }
    }
}
