package org.tallystick.gateway.market;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** Those who wait for a market to reach an event or a log position. Only under the market's lock. */
final class Waiters {
    private static final int BEFORE_SWEEP = 1024;

    private final Queue<Waiter> waiters = new PriorityQueue<>(Comparator.comparingLong(Waiter::place));

    private record Waiter(long place, CompletableFuture<Void> future) {}

    CompletableFuture<Void> await(long wanted, long present) {
        if (wanted <= present) {
            return CompletableFuture.completedFuture(null);
        }
        Waiter waiter = new Waiter(wanted, new CompletableFuture<>());
        waiters.add(waiter);
        if (waiters.size() % BEFORE_SWEEP == 0) {
            waiters.removeIf(each -> each.future.isDone());
        }
        return waiter.future;
    }

    void takeDue(long place, List<CompletableFuture<Void>> due) {
        while (!waiters.isEmpty() && waiters.peek().place <= place) {
            due.add(waiters.remove().future);
        }
    }
}
