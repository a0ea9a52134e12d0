package org.tallystick.connector;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.tallystick.client.trading.Ending;
import org.tallystick.codecs.types.RejectReason;

/** A simulated exchange that delays, repeats and loses requests and answers, and answers from its past. */
final class UnrulyExchange implements PolledExchange {
    private static final long MS = 1_000_000;

    private record Due(long atNs, Runnable action) {}

    /** Every state that each order has had, by order id. */
    final Map<Long, List<PolledOrder>> histories = new LinkedHashMap<>();

    final Map<String, Long> orderIds = new HashMap<>();
    final List<String> requests = new ArrayList<>();
    final Random random;
    long nowNs;
    double faults;
    boolean hasVersions = true;
    boolean hasFillPrices = true;
    RuntimeException outage;
    List<PolledOrder> frozenList;
    private final PriorityQueue<Due> due = new PriorityQueue<>(Comparator.comparingLong(Due::atNs));

    UnrulyExchange(long seed) {
        random = new Random(seed);
    }

    void advance(long ms) {
        nowNs += ms * MS;
        while (!due.isEmpty() && due.peek().atNs <= nowNs) {
            due.remove().action.run();
        }
    }

    PolledOrder truth(long orderId) {
        List<PolledOrder> history = histories.get(orderId);
        return history.get(history.size() - 1);
    }

    /** Fills an open order by at most this quantity, and ends it if it is told to. */
    void change(long orderId, long most, Ending ending) {
        PolledOrder old = truth(orderId);
        if (old.ending() == null) {
            long filled = Math.min(old.quantity(), old.filled() + most);
            List<PolledOrder.Part> fills = new ArrayList<>(old.fills());
            if (most > 0 && hasFillPrices) {
                fills.add(new PolledOrder.Part(old.price() - fills.size(), filled - old.filled(), filled));
            }
            histories
                    .get(orderId)
                    .add(copy(
                            old,
                            hasVersions ? old.version() + 1 : 0,
                            filled,
                            fills,
                            filled == old.quantity() ? Ending.FILLED : ending));
        }
    }

    void shrink(long orderId, long quantity) {
        PolledOrder old = truth(orderId);
        histories
                .get(orderId)
                .add(new PolledOrder(
                        old.clientId(),
                        orderId,
                        1,
                        hasVersions ? old.version() + 1 : 0,
                        old.price(),
                        quantity,
                        old.filled(),
                        old.fills(),
                        null,
                        null));
    }

    private static PolledOrder copy(
            PolledOrder old, long version, long filled, List<PolledOrder.Part> fills, Ending ending) {
        return new PolledOrder(
                old.clientId(), old.orderId(), 1, version, old.price(), old.quantity(), filled, fills, ending, null);
    }

    private boolean isFaulty() {
        return random.nextDouble() < faults;
    }

    private void later(Runnable action) {
        if (!isFaulty()) {
            due.add(new Due(nowNs + MS * (isFaulty() ? random.nextInt(2000) : 1), action));
        }
    }

    private <T> CompletableFuture<T> serve(String request, Supplier<T> work) {
        requests.add(request);
        if (outage != null || isFaulty()) {
            throw outage != null ? outage : new Throttled(Duration.ofMillis(10));
        }
        CompletableFuture<T> answer = new CompletableFuture<>();
        for (int copies = isFaulty() ? 2 : 1; copies > 0; copies--) {
            later(() -> {
                try {
                    T value = work.get();
                    later(
                            isFaulty()
                                    ? () -> answer.completeExceptionally(new IOException("reset"))
                                    : () -> answer.complete(value));
                } catch (Refusal e) {
                    later(() -> answer.completeExceptionally(e));
                }
            });
        }
        return answer;
    }

    /** The present state, an earlier one, or null for the time before the order. */
    private PolledOrder anyState(List<PolledOrder> history) {
        int known = isFaulty() ? random.nextInt(history.size() + 1) : history.size();
        return known == 0 ? null : history.get(known - 1);
    }

    @Override
    public CompletableFuture<PolledOrder> place(String clientId, OrderTicket ticket) {
        return serve("place", () -> {
            if (ticket.quantity() == 0) {
                throw new Refusal(RejectReason.QUANTITY_NOT_POSITIVE, "0");
            }
            if (orderIds.containsKey(clientId) && isFaulty()) {
                throw new Refusal(RejectReason.DUPLICATE_CL_ORD_ID, clientId);
            }
            long id = orderIds.computeIfAbsent(clientId, any -> orderIds.size() + 1L);
            PolledOrder first =
                    new PolledOrder(clientId, id, 1, 0, ticket.price(), ticket.quantity(), 0, List.of(), null, null);
            histories.putIfAbsent(id, new ArrayList<>(List.of(first)));
            return isFaulty() ? truth(id) : first;
        });
    }

    @Override
    public CompletableFuture<Void> cancel(String symbol, long orderId) {
        return serve("cancel", () -> {
            if (truth(orderId).ending() != null || isFaulty()) {
                throw new Refusal(RejectReason.UNKNOWN_ORDER, "not open");
            }
            change(orderId, 0, Ending.CANCELLED);
            return null;
        });
    }

    @Override
    public CompletableFuture<List<PolledOrder>> openOrders() {
        return serve(
                "list",
                () -> frozenList != null
                        ? frozenList
                        : histories.values().stream()
                                .map(this::anyState)
                                .filter(order -> order != null && order.ending() == null)
                                .map(order -> copy(order, order.version(), order.filled(), List.of(), null))
                                .toList());
    }

    @Override
    public CompletableFuture<PolledOrder> orderInfo(String clientId, long orderId) {
        return serve(
                "info",
                () -> Optional.ofNullable(histories.get(orderIds.get(clientId)))
                        .map(this::anyState)
                        .orElseThrow(() -> new Refusal(RejectReason.UNKNOWN_ORDER, clientId)));
    }

    @Override
    public CompletableFuture<PolledBook> book(String symbol, int depth) {
        return serve("book", () -> {
            long version = isFaulty() ? random.nextInt(histories.size() + 1) : histories.size();
            return new PolledBook(symbol, version, List.of(new PolledBook.Quote(version, 1, 1)), List.of());
        });
    }
}
