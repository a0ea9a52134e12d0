package org.tallystick.gateway.polling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.DialogListener;
import org.tallystick.client.trading.Ending;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.connector.ConnectorConfig;
import org.tallystick.connector.HttpCredentials;
import org.tallystick.connector.HttpVenue;
import org.tallystick.connector.OrderTicket;
import org.tallystick.connector.PollingConnector;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayFixture;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Seeded;

/** Two connectors trade with each other through unruly proxies, while their gateways restart. The events judge them. */
@Tag("slow")
final class ConnectorCampaignTest {
    private static final int ORDERS = Integer.getInteger("tallystick.orders", 2000);
    private static final long SEED = Seeded.seed(1);
    private static final int RESTARTS = Math.min(8, 1 + ORDERS / 2000);
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** The story of each order, by client id. */
    private final Map<String, String> told = new HashMap<>();

    private final Random random = new Random(SEED);
    private final Map<UnrulyProxy.Mischief, Integer> mischief = new ConcurrentHashMap<>();
    private final Map<Ending, Integer> endings = new EnumMap<>(Ending.class);
    private int sent;
    private int ended;
    private long fills;

    private final class Strategy implements DialogListener {
        private final PollingConnector connector;
        private final ArrayDeque<Long> recent = new ArrayDeque<>();

        Strategy(HttpVenue venue) {
            ConnectorConfig config = ConnectorConfig.defaults()
                    .timeout(Duration.ofSeconds(2))
                    .maxRequests(32)
                    .maxOrders(400);
            connector = new PollingConnector(venue, config, this).logTo(line -> {});
        }

        int work() {
            long id = sent < ORDERS ? connector.place(ticket()) : 0;
            if (id > 0) {
                sent++;
                connector.cancel(random.nextInt(10) == 0 ? id - random.nextInt(20) : -id);
            }
            while (recent.size() > (sent < ORDERS ? 100 : 0)) {
                connector.cancel(recent.remove());
            }
            return connector.poll() + (id > 0 ? 1 : 0);
        }

        private OrderTicket ticket() {
            Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
            OrderTicket limit = OrderTicket.limit(
                    "ABC", side, 1 + random.nextInt(100), (side == Side.BUY ? 997 : 998) + random.nextInt(8));
            return switch (random.nextInt(16)) {
                case 0 -> OrderTicket.market("ABC", side, limit.quantity());
                case 1 -> limit.timeInForce(TimeInForce.IOC);
                case 2 -> limit.timeInForce(TimeInForce.FOK);
                case 3, 4 -> limit.postOnly();
                default -> limit;
            };
        }

        private void add(Dialog order, String step) {
            told.merge(connector.clientId(order.id()), step, String::concat);
        }

        @Override
        public void onPlaced(Dialog order) {
            recent.add(order.id());
            add(order, "placed as " + order.orderId());
        }

        @Override
        public void onFill(Dialog order, long price, long quantity) {
            fills++;
            add(order, ", " + quantity + " at " + price + " leaves " + order.open());
        }

        @Override
        public void onChanged(Dialog order) {
            add(order, ", changed");
        }

        @Override
        public void onEnded(Dialog order) {
            ended++;
            endings.merge(order.ending(), 1, Integer::sum);
            add(order, ", " + order.ending() + " " + (order.isPlaced() ? order.cancelReason() : order.rejectReason()));
        }
    }

    private static Map<String, String> happened(GatewayFixture fixture) {
        Map<String, String> stories = new HashMap<>();
        try (MarketFeed feed = new MarketFeed().connect(fixture.admin().eventStreamConfig())) {
            feed.dropCopy()
                    .subscribeAll((participantId, report) ->
                            stories.merge(report.terms().clOrdText(), step(report), String::concat));
            assertTrue(feed.awaitCaughtUp(PATIENCE));
        }
        return stories;
    }

    private static String step(ExecutionReportDecoder report) {
        return switch (report.execType()) {
            case NEW -> "placed as " + report.orderId();
            case TRADE ->
                ", " + report.lastQty() + " at " + report.lastPx() + " leaves " + report.leavesQty()
                        + (report.leavesQty() == 0 ? ", FILLED null" : "");
            case CANCELED -> ", CANCELLED " + report.cancelReason();
            default -> ", " + report.execType() + " " + report.rejectReason();
        };
    }

    private static Gateway start(GatewayFixture fixture, int port) {
        return fixture.start(config -> config.port(port).rateLimit(100_000));
    }

    @Test
    @Timeout(1800)
    void shouldTellEveryDialogAsTheEventStreamHasIt() throws IOException {
        try (GatewayFixture fixture = new GatewayFixture()) {
            Gateway[] gateways = {start(fixture, TestPorts.free()), start(fixture, TestPorts.free())};
            try (UnrulyProxy one = new UnrulyProxy(gateways[0].address(), SEED, mischief);
                    UnrulyProxy two = new UnrulyProxy(gateways[1].address(), -SEED, mischief);
                    HttpVenue alice = HttpVenue.connect(
                            List.of(one.address(), two.address()), HttpCredentials.token(fixture.token("ALICE")));
                    HttpVenue bob =
                            HttpVenue.connect(List.of(one.address()), HttpCredentials.token(fixture.token("BOB")))) {
                one.isUnruly = true;
                two.isUnruly = true;
                trade(new Strategy(alice), new Strategy(bob), turn -> {
                    int port = gateways[turn % 2].address().getPort();
                    gateways[turn % 2].close();
                    gateways[turn % 2] = start(fixture, port);
                });
            }

            Map<String, String> happened = happened(fixture);
            assertEquals(ORDERS, happened.size());
            happened.forEach((clientId, story) -> assertEquals(story, told.get(clientId), clientId));
            assertEquals(Set.of(Ending.FILLED, Ending.CANCELLED, Ending.REJECTED), endings.keySet());
            assertEquals(Set.of(UnrulyProxy.Mischief.values()), mischief.keySet());
            System.out.printf(
                    "%d dialogs equal the events: %d fills, %s; %d restarts; requests %s%n",
                    ORDERS, fills, endings, RESTARTS, new TreeMap<>(mischief));
        }
    }

    private void trade(Strategy alice, Strategy bob, IntConsumer restart) {
        IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        CompletableFuture<Void> restarting = CompletableFuture.completedFuture(null);
        int restarts = 0;
        long progressNs = System.nanoTime();
        while (ended < ORDERS && !restarting.isCompletedExceptionally()) {
            int before = ended;
            idle.idle(alice.work() + bob.work());
            progressNs = ended > before ? System.nanoTime() : progressNs;
            assertTrue(
                    System.nanoTime() - progressNs < PATIENCE.toNanos(),
                    () -> "stuck with " + alice.connector.liveOrders() + bob.connector.liveOrders());
            if (restarts < RESTARTS && ended > ORDERS / (RESTARTS + 2) * (restarts + 1)) {
                int turn = restarts++;
                restarting = restarting.thenRunAsync(() -> restart.accept(turn));
            }
        }
        restarting.join();
    }
}
