package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Ending;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdStatus;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.Side;
import org.tallystick.testing.Seeded;

/** A trader on a bad network, with listeners that call back and throw: its dialogs say what the event stream says. */
class RandomDialogsTest {
    private static final int SEEDS = Integer.getInteger("tallystick.lossy.seeds", 60);
    private static final int STEPS = 1_000;

    @Test
    @Tag("slow")
    @Tag("smoke")
    void shouldKeepEveryDialogRight() {
        long first = Seeded.seed("tallystick.lossy.seed", 1);
        Map<String, Integer> calls = new TreeMap<>();
        for (long seed = first; seed < first + SEEDS; seed++) {
            try {
                Run run = new Run(seed);
                run.run();
                run.calls.forEach(call -> calls.merge(call.contains(" at ") ? "fill" : call, 1, Integer::sum));
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("-Dtallystick.lossy.seed=" + seed + ": " + e.getMessage(), e);
            }
        }
        System.out.println(calls);
        assertTrue(calls.keySet()
                .containsAll(List.of(
                        "FILLED",
                        "CANCELLED",
                        "REJECTED",
                        "GIVEN_UP",
                        "GONE",
                        "lost fills",
                        "KEPT",
                        "triggered",
                        "changed",
                        "ignored")));
    }

    private record Truth(long clOrdId, long price, long open, long filled, OrdStatus status) {}

    private static final class Run extends CheckedDialogs {
        private final Random random;
        private final boolean losesReports;
        private final boolean hasQuotes;
        private final LossyVenue venue;
        private final Trader trader;
        private final Map<Long, Truth> truths = new HashMap<>();
        private final List<Long> ids = new ArrayList<>();
        private final List<Long> cancelled = new ArrayList<>();
        private final List<CompletableFuture<?>> futures = new ArrayList<>();
        private boolean isCalm;

        private Run(long seed) {
            random = new Random(seed);
            losesReports = seed % 2 == 0;
            hasQuotes = seed % 4 < 2;
            venue = new LossyVenue(random, losesReports ? 4096 : 1 << 22, hasQuotes ? 3 : 2);
            venue.feed.dropCopy().subscribeAll((participant, report) -> {
                if (report.accountId() == 1 && report.execType() != ExecType.REJECTED) {
                    truths.put(
                            report.orderId(),
                            new Truth(
                                    report.clOrdId(),
                                    report.price(),
                                    report.leavesQty(),
                                    report.cumQty(),
                                    report.ordStatus()));
                }
            });
            SessionConfig session = SessionConfig.of("operator", "desk")
                    .maxUnacknowledged(seed % 5 == 0 ? 4 : 64)
                    .retryAfter(Duration.ofMillis(50))
                    .idleInterval(Duration.ofMillis(100))
                    .maxAge(seed % 3 == 0 ? Duration.ZERO : SessionConfig.UNLIMITED);
            trader = Trader.connect(venue, TraderConfig.of(session).maxHeld(40).maxEnded(1 + random.nextInt(8)), this);
        }

        private void run() {
            LossyExchange exchange = venue.exchange;
            exchange.loss(random.nextDouble() * 0.06);
            int outage = 0;
            for (int step = 0; step < STEPS || outage >= 0; step++) {
                if (--outage < 0 && !exchange.isConnected()) {
                    exchange.connect();
                } else if (outage < 0 && exchange.isWithoutLeader()) {
                    exchange.newLeader();
                } else if (outage < 0 && random.nextInt(120) == 0) {
                    outage = random.nextInt(20);
                    (random.nextBoolean() ? (Runnable) exchange::disconnect : (Runnable) exchange::loseLeader).run();
                }
                act();
                if (random.nextInt(3) == 0) {
                    sided(venue.other.order(1)).limit(price()).send();
                }
                step();
            }
            isCalm = true;
            exchange.loss(0);
            for (int i = 0; i < 3_000; i++) {
                step();
            }
            check();
        }

        private void step() {
            try {
                trader.idle(trader.poll());
            } catch (ArithmeticException planted) {
                for (Throwable other : planted.getSuppressed()) {
                    assertInstanceOf(ArithmeticException.class, other, other::toString);
                }
            }
        }

        @Override
        public void onFillsMayBeLost(String name, long fromReportSeq, long nextReportSeq) {
            assertTrue(losesReports);
        }

        @Override
        public void onRequestFailed(long requestId, TradingException cause) {
            assertTrue(losesReports, cause::getMessage);
        }

        @Override
        void after(Dialog order) {
            switch (isCalm ? -1 : random.nextInt(25)) {
                case 0, 1 -> act();
                case 2 -> trader.cancel(order.id());
                case 3 -> throw new ArithmeticException();
                default -> {}
            }
        }

        private void act() {
            long id = ids.isEmpty() ? 1 : ids.get(Math.max(0, ids.size() - 1 - random.nextInt(12)));
            OrderBuilder order = sided(trader.order("ABC"));
            switch (random.nextInt(hasQuotes ? 21 : 16)) {
                case 16, 17, 18 -> quote();
                case 19 -> send(order.limit(price()).or().stop(price()).oneReducesOther(), 2);
                case 20 -> {
                    if (random.nextInt(10) == 0) {
                        futures.add(
                                trader.cancel(trader.cancelWhere().account(1).side(Side.BUY)));
                    }
                }
                case 0, 1, 2 -> {
                    trader.cancel(id);
                    cancelled.add(id);
                }
                case 3 ->
                    trader.change(id).limit(price()).total(random.nextInt(20)).replace();
                case 4 -> trader.change(id).reduce(random.nextInt(5));
                case 5 -> send(order.limit(price()).or().stop(price()), 2);
                case 6 -> send(order.limit(price()).takeProfit(price()).stopLoss(price()), 3);
                case 7 -> send(order.when(price()).offset(1), 1);
                case 8 -> send(order.limit(price()).display(3), 1);
                case 9 -> send(random.nextBoolean() ? order.pegged(PegType.MID) : order.marketToLimit(), 1);
                case 10 -> send(order.limit(price()).id(1 + (losesReports ? ids.size() : random.nextInt(4))), 1);
                case 11 ->
                    futures.add(
                            switch (random.nextInt(40)) {
                                case 0 -> trader.refresh();
                                case 1 -> trader.cancelAll().done();
                                case 2 -> trader.place(trader.alert("ABC").when(price()));
                                default -> trader.answered(id);
                            });
                default -> send(order.limit(price()), 1);
            }
        }

        /** Few prices and quantities, so that many sides are kept. */
        private void quote() {
            int bid = 4 * random.nextInt(4);
            int ask = 4 * random.nextInt(4);
            long id = trader.quote("ABC")
                    .bid(bid, 97 + 3 * random.nextInt(2))
                    .ask(ask, 100 + 2 * random.nextInt(2))
                    .send();
            note(id, Integer.signum(bid) + Integer.signum(ask));
        }

        private void send(OrderBuilder order, int legs) {
            note(order.send(), legs);
        }

        private void note(long id, int legs) {
            for (int i = 0; id > 0 && i < legs; i++) {
                ids.add(id + i);
            }
        }

        private OrderBuilder sided(OrderBuilder order) {
            return random.nextBoolean() ? order.buy(random.nextInt(20)) : order.sell(random.nextInt(20));
        }

        private long price() {
            return 95 + random.nextInt(10);
        }

        private void check() {
            assertTrue(trader.isReady(), "ready");
            assertEquals(0, trader.pendingRequests(), "pending");
            assertTrue(futures.stream().allMatch(CompletableFuture::isDone), "futures");
            assertTrue(lives.keySet().equals(Set.copyOf(ids)), "one dialog for each order");
            assertTrue(losesReports || discrepancies.isEmpty(), discrepancies::toString);
            cancelled.forEach(id -> assertTrue(id == 1 || lives.get(id).ending != null, "a cancel is never lost"));
            Set<Long> gone = new HashSet<>();
            lives.forEach((id, life) -> {
                Truth truth = truths.remove(life.orderId);
                if (life.ending == null) {
                    Dialog order = trader.dialog(id);
                    assertEquals(
                            truth,
                            new Truth(
                                    order.clOrdId(),
                                    order.price(),
                                    order.open(),
                                    life.filled,
                                    life.filled == 0 ? OrdStatus.NEW : OrdStatus.PARTIALLY_FILLED));
                } else if (life.ending == Ending.GONE) {
                    assertTrue(truth == null || truth.open == 0 && truth.filled >= life.filled, "gone");
                    gone.add(life.clOrdId);
                } else if (life.ending == Ending.REJECTED
                        || life.ending == Ending.GIVEN_UP
                        || life.ending == Ending.KEPT) {
                    assertNull(truth);
                } else {
                    assertEquals(truth.filled, life.filled);
                    assertEquals(life.ending == Ending.FILLED ? OrdStatus.FILLED : OrdStatus.CANCELED, truth.status);
                }
            });
            truths.values()
                    .forEach(truth ->
                            assertTrue(truth.open == 0 && gone.contains(truth.clOrdId), "unheard of: " + truth));
        }
    }
}
