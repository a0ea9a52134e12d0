package org.tallystick.connector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.DialogListener;
import org.tallystick.client.trading.Ending;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.testing.Seeded;

final class PollingConnectorTest implements DialogListener {
    private static final OrderTicket BUY = OrderTicket.limit("ABC", Side.BUY, 10, 100);

    private final Map<Long, String> told = new HashMap<>();
    private final List<String> log = new ArrayList<>();
    private UnrulyExchange exchange;
    private PollingConnector connector;
    private Runnable afterFill = () -> {};

    PollingConnectorTest() {
        connect(0, ConnectorConfig.defaults());
    }

    private void connect(long seed, ConnectorConfig config) {
        told.clear();
        exchange = new UnrulyExchange(seed);
        connector = new PollingConnector(exchange, config, this, () -> exchange.nowNs).logTo(log::add);
    }

    @Override
    public void onPlaced(Dialog order) {
        told.merge(order.id(), "placed ", String::concat);
    }

    @Override
    public void onFill(Dialog order, long price, long quantity) {
        told.merge(order.id(), quantity + "@" + (price == Dialog.ABSENT ? "?" : price) + " ", String::concat);
        afterFill.run();
    }

    @Override
    public void onChangeRefused(Dialog order, ChangeKind request, RejectReason reason) {
        told.merge(order.id(), reason + " ", String::concat);
    }

    @Override
    public void onChanged(Dialog order) {
        told.merge(order.id(), "now " + order.quantity() + " ", String::concat);
    }

    @Override
    public void onEnded(Dialog order) {
        told.merge(order.id(), order.ending().name(), String::concat);
    }

    private void run(long ms) {
        for (long i = 0; i < ms; i += 10) {
            connector.poll();
            exchange.advance(10);
        }
    }

    private long placed() {
        long id = connector.place(BUY);
        run(100);
        return id;
    }

    @Test
    @Tag("slow")
    @Tag("smoke")
    void shouldTellEveryDialogAsItWasWhateverTheAnswers() {
        int orders = 150;
        for (long seed : Seeded.seeds(Integer.getInteger("tallystick.seeds", 60))) {
            connect(seed, ConnectorConfig.defaults().timeout(Duration.ofMillis(300)));
            exchange.faults = 0.1 * (seed % 3 + 1);
            exchange.hasVersions = seed % 2 == 0;
            Random random = exchange.random;
            List<Long> books = new ArrayList<>();
            connector.watch("ABC", 5, book -> books.add(book.version()));
            for (int sent = 1; sent <= orders; sent++) {
                connector.place(OrderTicket.limit("ABC", Side.BUY, random.nextInt(20), 100));
                connector.cancel(random.nextInt(3) == 0 ? sent - random.nextInt(20) : -1);
                for (int i = 0; i < 5 && !exchange.histories.isEmpty(); i++) {
                    exchange.change(
                            1 + random.nextInt(exchange.histories.size()),
                            1 + random.nextInt(4),
                            random.nextInt(30) == 0 ? Ending.EXPIRED : null);
                }
                run(random.nextInt(300));
            }
            connector.liveOrders().forEach(order -> connector.cancel(order.id()));
            for (int second = 0; second < 600 && connector.questions.size() > 0; second++) {
                run(1000);
                if (connector.liveOrders().isEmpty() && books.contains((long) exchange.histories.size())) {
                    connector.unwatch("ABC");
                }
            }

            for (long id = 1; id <= orders; id++) {
                assertEquals(truth(id), told.get(id), "seed " + seed + ", dialog " + id);
            }
            assertEquals(0, connector.liveOrders().size() + connector.questions.size(), "seed " + seed);
            assertEquals(exchange.histories.size(), books.get(books.size() - 1), "seed " + seed);
            assertEquals(books.stream().distinct().sorted().toList(), books);
        }
    }

    private String truth(long id) {
        Long orderId = exchange.orderIds.get(connector.clientId(id));
        if (orderId == null) {
            return "REJECTED";
        }
        PolledOrder order = exchange.truth(orderId);
        return order.fills().stream()
                .map(fill -> fill.quantity() + "@" + fill.price() + " ")
                .collect(Collectors.joining("", "placed ", String.valueOf(order.ending())));
    }

    @Test
    void shouldKeepAnOrderThatTheListLacksAndEndOneThatItStillShows() {
        exchange.frozenList = List.of();
        long id = placed();
        run(120_000);
        assertEquals("placed ", told.get(id));

        exchange.frozenList = List.of(exchange.truth(1));
        run(1000);
        exchange.change(1, 4, Ending.CANCELLED);
        run(31_000);
        assertEquals("placed 4@100 CANCELLED", told.get(id));
    }

    @Test
    void shouldAskForNoInfoWhileTheListShowsNoChangeAndMakeFillsFromVolumes() {
        exchange.hasFillPrices = false;
        long id = placed();
        run(5000);
        assertFalse(exchange.requests.contains("info"));
        exchange.change(1, 4, null);
        run(500);
        assertEquals("placed 4@? ", told.get(id));
    }

    @Test
    void shouldPollBooksPastABacklogOfOrders() {
        List<PolledBook> books = new ArrayList<>();
        Collections.nCopies(1000, BUY).forEach(connector::place);
        connector.watch("ABC", 5, books::add);
        run(50);
        assertEquals(1, books.size());
    }

    @Test
    void shouldHoldAnEarlyCancelAndLogUnknownAndLateOnes() {
        long id = connector.place(BUY);
        assertTrue(connector.cancel(id));
        run(100);
        assertFalse(connector.cancel(id) || connector.cancel(77));
        run(50);

        assertEquals(Map.of(id, "placed CANCELLED"), told);
        assertEquals(List.of("place", "cancel", "info"), exchange.requests);
        assertEquals(
                List.of(
                        "ignored a cancel of order (dialog) 1: it has ended",
                        "ignored a cancel of order (dialog) 77: it is unknown"),
                log);
    }

    @Test
    void shouldSendOnlyCancelsWhileThrottledAndTellTheirRefusal() {
        long id = placed();
        exchange.outage = new PolledExchange.Throttled(Duration.ofSeconds(5));
        run(300);
        exchange.outage = new PolledExchange.Refusal(RejectReason.NOT_ALLOWED_IN_PHASE, "");
        exchange.requests.clear();
        connector.cancel(id);
        run(4000);
        assertEquals(List.of("cancel"), exchange.requests);
        assertEquals("placed NOT_ALLOWED_IN_PHASE ", told.get(id));
    }

    @Test
    void shouldEndNothingInAnOutageAndBelieveALastingDenialAfterIt() {
        long lost = placed();
        exchange.outage = new IllegalStateException("down");
        long old = connector.place(BUY);
        run(600_000);
        assertEquals(2, connector.liveOrders().size());
        assertEquals(1, log.size());

        exchange.outage = null;
        exchange.histories.clear();
        run(70_000);
        assertEquals(Map.of(lost, "placed GONE", old, "GIVEN_UP"), told);
        assertEquals(Map.of(), exchange.histories);
    }

    @Test
    void shouldBoundItsOrdersAndFinishDialogsWhenAListenerClosesAndThrows() {
        connect(0, ConnectorConfig.defaults().maxOrders(2));
        long first = placed();
        long second = placed();
        assertEquals(ExchangeSession.BACK_PRESSURED, connector.place(BUY));
        exchange.change(1, 4, null);
        exchange.change(1, 6, null);
        afterFill = () -> {
            connector.close();
            throw new ArithmeticException();
        };

        assertThrows(ArithmeticException.class, () -> run(1000));
        assertEquals(Map.of(first, "placed 4@100 6@99 FILLED", second, "placed SESSION_ENDED"), told);
        assertEquals(ExchangeSession.CLOSED, connector.place(BUY));
    }

    @Test
    void shouldFollowAReduceOnlyOrderThatShrinksAndIgnoreOlderQuantities() {
        for (boolean hasVersions : List.of(true, false)) {
            connect(0, ConnectorConfig.defaults());
            exchange.hasVersions = hasVersions;
            long id = connector.place(BUY.reduceOnly());
            run(100);
            PolledOrder before = exchange.truth(1);
            exchange.shrink(1, 6);
            run(5_000);
            exchange.frozenList = List.of(before);
            run(5_000);
            assertEquals("placed now 6 ", told.get(id));

            exchange.frozenList = null;
            exchange.change(1, 10, null);
            run(5_000);
            assertEquals("placed now 6 6@100 FILLED", told.get(id));
        }
    }
}
