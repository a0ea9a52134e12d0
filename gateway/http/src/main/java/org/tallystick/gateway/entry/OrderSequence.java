package org.tallystick.gateway.entry;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.tallystick.gateway.http.ApiException;

/** Sends the requests of one batch or socket in their order. None waits for earlier responses, unless it needs them. */
final class OrderSequence {
    private final CommandLink link;
    private final Executor executor;
    private CompletableFuture<?> sent = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> answered = sent;
    private long added;
    private CompletableFuture<Void> barrier;
    /** The requests that had arrived when the barrier began. They share it. */
    private long beforeBarrier;

    OrderSequence(CommandLink link, Executor executor) {
        this.link = link;
        this.executor = executor;
    }

    /** {@return the answer to a request, which is sent once it is admitted and all earlier ones are sent} */
    synchronized CompletableFuture<Object> add(
            CompletableFuture<Void> admitted, Supplier<CompletableFuture<?>> request) {
        long number = ++added;
        CompletableFuture<?> earlier = answered;
        CompletableFuture<CompletableFuture<?>> sending =
                sent.thenCompose(turn -> admitted).thenComposeAsync(turn -> send(number, earlier, request), executor);
        CompletableFuture<Object> answer = sending.thenCompose(pending -> pending.thenApply(value -> value));
        sent = sending.handle((pending, failure) -> null);
        answered = CompletableFuture.allOf(earlier, answer).handle((all, failure) -> null);
        return answer;
    }

    /** What this gateway has not seen may come from an earlier request, or from another gateway. */
    private CompletableFuture<CompletableFuture<?>> send(
            long number, CompletableFuture<?> earlier, Supplier<CompletableFuture<?>> request) {
        try {
            return CompletableFuture.completedFuture(request.get());
        } catch (ApiException e) {
            if (e.status() != 404) {
                throw e;
            }
            return CompletableFuture.allOf(earlier, barrierFor(number)).thenApplyAsync(now -> request.get(), executor);
        }
    }

    private synchronized CompletableFuture<Void> barrierFor(long number) {
        if (number > beforeBarrier) {
            beforeBarrier = added;
            barrier = link.catchUp();
        }
        return barrier;
    }
}
