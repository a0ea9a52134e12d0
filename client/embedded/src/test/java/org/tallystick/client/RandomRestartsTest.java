package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Discrepancy;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.testing.Seeded;

/** A trader on a bad network stores its fills and its point in random callbacks, and is killed at random steps. */
class RandomRestartsTest {
    private static final int RUNS = 12;
    private static final String MISSING = "missing";

    private int missedFills;
    private int playsWithLosses;

    @Test
    void shouldCountEachFillOnceOrNameItsLoss() {
        for (long seed : Seeded.seeds(Integer.getInteger("tallystick.restarts.seeds", 16))) {
            assertDoesNotThrow(() -> new Play(seed).play(), "seed " + seed);
        }
        assertTrue(missedFills > 0 && playsWithLosses > 0, missedFills + " missed fills, " + playsWithLosses);
    }

    private static String fillOf(ExecutionReportDecoder report) {
        return report.tradeId() + " " + report.side() + " " + report.lastQty() + " at " + report.lastPx();
    }

    private final class Play implements TraderListener {
        private final Random random;
        private final boolean hasSmallRing;
        private final boolean cancelsOnExit;
        private final LossyVenue venue;
        private final List<String> truth = new ArrayList<>();
        private final List<String> fills = new ArrayList<>();
        private Trader trader;
        private int storedFills;
        private RestartPoint storedPoint;

        Play(long seed) {
            random = new Random(seed);
            hasSmallRing = seed % 4 == 0;
            cancelsOnExit = seed % 3 == 0;
            venue = new LossyVenue(random, hasSmallRing ? 4096 : 1 << 22, Rules.NEWEST.version());
            venue.feed.dropCopy().subscribeAll((participant, report) -> {
                if (report.accountId() == 1 && report.execType() == ExecType.TRADE) {
                    truth.add(fillOf(report));
                }
            });
        }

        void play() {
            start();
            trader.await(trader::isReady);
            store();
            venue.exchange.loss(random.nextDouble() * 0.05);
            for (int run = 0; run < RUNS; run++) {
                trade(random.nextInt(250));
                restart();
            }
            venue.exchange.loss(0);
            trader.await(() -> trader.isReady() && venue.other.isEstablished());
            trader.catchUp();
            if (fills.removeIf(MISSING::equals)) {
                assertTrue(hasSmallRing);
                playsWithLosses++;
                truth.retainAll(fills);
            }
            assertEquals(truth, fills);
            assertFalse(cancelsOnExit && !trader.liveOrders().isEmpty(), "an order has outlived its run");
        }

        private void start() {
            SessionConfig session = SessionConfig.of("operator", "desk")
                    .retryAfter(Duration.ofMillis(50))
                    .idleInterval(Duration.ofMillis(100));
            TraderConfig config = TraderConfig.of(session).restartFrom(storedPoint);
            trader = Trader.open(venue, cancelsOnExit ? config.cancelOnExit() : config, this);
        }

        private void restart() {
            venue.exchange.disconnect();
            if (random.nextBoolean()) {
                venue.exchange.closeOldConnections();
            }
            tradeWithoutTheProgram(random.nextInt(3) == 0 ? 150 : 0);
            fills.subList(storedFills, fills.size()).clear();
            start();
        }

        private void tradeWithoutTheProgram(int steps) {
            ExchangeConnection connection = venue.open("operator", new ConnectionListener() {});
            for (int step = 0; step < steps; step++) {
                OrderBuilder order = venue.other.order(1).market();
                (random.nextBoolean() ? order.buy(1) : order.sell(1)).send();
                venue.idle(connection.poll());
            }
            venue.exchange.disconnect();
        }

        private void trade(int steps) {
            for (int step = 0; step < steps; step++) {
                switch (random.nextInt(100)) {
                    case 0 -> {
                        venue.exchange.loseLeader();
                        venue.exchange.newLeader();
                    }
                    case 1 -> {
                        venue.exchange.disconnect();
                        venue.exchange.connect();
                    }
                    default -> act();
                }
                trader.idle(trader.poll());
                mayStore();
            }
        }

        private void act() {
            switch (random.nextInt(8)) {
                case 0 -> priced(trader.order("ABC")).send();
                case 1 ->
                    trader.quote("ABC")
                            .bid(1 + random.nextInt(40), 97 + random.nextInt(3))
                            .ask(1 + random.nextInt(40), 101 + random.nextInt(3))
                            .send();
                case 2, 3, 4 -> priced(venue.other.order(1)).immediateOrCancel().send();
                default -> trader.liveOrders().stream().skip(6).findFirst().ifPresent(this::cancel);
            }
        }

        private void cancel(Dialog order) {
            if (!order.isCancelPending()) {
                trader.cancel(order.id());
            }
        }

        private OrderBuilder priced(OrderBuilder order) {
            long quantity = 1 + random.nextInt(5);
            return (random.nextBoolean() ? order.buy(quantity) : order.sell(quantity)).limit(96 + random.nextInt(9));
        }

        private void mayStore() {
            if (storedPoint != null && random.nextInt(12) == 0) {
                store();
            }
        }

        private void store() {
            storedFills = fills.size();
            storedPoint = RestartPoint.parse(trader.restartPoint().toString());
        }

        @Override
        public void onFill(Dialog order, long price, long quantity) {
            if (price != Dialog.ABSENT) {
                fills.add(fillOf(order.report()));
                missedFills += order.isRecovered() && !trader.isReady() ? 1 : 0;
            }
            mayStore();
        }

        @Override
        public void onPlaced(Dialog order) {
            mayStore();
        }

        @Override
        public void onEnded(Dialog order) {
            mayStore();
        }

        @Override
        public void onDiscrepancy(Discrepancy discrepancy) {
            mayStore();
        }

        @Override
        public void onFillsMayBeLost(String name, long fromReportSeq, long nextReportSeq) {
            fills.add(MISSING);
            mayStore();
        }

        @Override
        public void onIgnored(long dialogId, Dialog order) {}

        @Override
        public void onStopped(String name, TradingException cause) {
            throw cause;
        }
    }
}
