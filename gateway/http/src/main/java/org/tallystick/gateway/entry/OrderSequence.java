package org.tallystick.gateway.entry;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.tallystick.gateway.history.History;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;

/**
 * Sends the requests of one batch or socket in their order. None waits for earlier responses, unless it needs them. The
 * change of an order that only the history may know is answered out of turn, since such an order has ended.
 */
final class OrderSequence {
    private final OrderRequests requests;
    private final Executor executor;
    private CompletableFuture<?> sent = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> settled = sent;
    private CompletableFuture<?> lookedUp = sent;
    private long added;
    private CompletableFuture<Void> barrier;
    /** The requests that had arrived when the barrier began. They share it. */
    private long beforeBarrier;

    /** A call with its two actions. Each has sent its message when it returns. */
    record Request(
            Call call, Function<Call, CompletableFuture<?>> inTurn, Function<Call, CompletableFuture<?>> outOfTurn) {}

    OrderSequence(OrderRequests requests, Executor executor) {
        this.requests = requests;
        this.executor = executor;
    }

    /** {@return the answer to a request, which is sent once it is admitted and all earlier ones are sent} */
    synchronized CompletableFuture<Object> add(CompletableFuture<Void> admitted, Request request) {
        long number = ++added;
        CompletableFuture<?> earlier = settled;
        CompletableFuture<CompletableFuture<?>> sending =
                sent.thenCompose(turn -> admitted).thenComposeAsync(turn -> send(number, earlier, request), executor);
        CompletableFuture<Object> answer = sending.thenCompose(pending -> pending.thenApply(value -> value));
        sent = sending.handle((pending, failure) -> null);
        settled = CompletableFuture.allOf(earlier, CompletableFuture.anyOf(answer, request.call.settled()))
                .handle((all, failure) -> null);
        return answer;
    }

    /** What this gateway has not seen may come from an earlier request, or from another gateway. */
    private CompletableFuture<CompletableFuture<?>> send(long number, CompletableFuture<?> earlier, Request request) {
        try {
            return CompletableFuture.completedFuture(sendFromMemory(request));
        } catch (ApiException e) {
            if (!OrderRequests.isUnseen(e)) {
                throw e;
            }
            return CompletableFuture.allOf(earlier, barrierFor(number))
                    .thenApplyAsync(now -> sendOrSetAside(request), executor);
        }
    }

    private CompletableFuture<?> sendFromMemory(Request request) {
        return requests.history().fromMemory(() -> request.inTurn.apply(request.call));
    }

    private CompletableFuture<?> sendOrSetAside(Request request) {
        try {
            return sendFromMemory(request);
        } catch (ApiException e) {
            if (!History.isBehind(e)) {
                throw e;
            }
            request.call.settled().complete(null);
            return setAside(request);
        }
    }

    /** Lookups run one at a time, so that one batch does not take all places in the store's queue. */
    private synchronized CompletableFuture<?> setAside(Request request) {
        long sinceNs = System.nanoTime();
        CompletableFuture<CompletableFuture<?>> sending = lookedUp.thenApplyAsync(
                turn -> requests.history().briefly(sinceNs, () -> request.outOfTurn.apply(request.call)), executor);
        lookedUp = sending.handle((pending, failure) -> null);
        return sending.thenCompose(pending -> pending.thenApply(value -> value));
    }

    private synchronized CompletableFuture<Void> barrierFor(long number) {
        if (number > beforeBarrier) {
            beforeBarrier = added;
            barrier = requests.link().catchUp();
        }
        return barrier;
    }
}
