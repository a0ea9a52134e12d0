package org.tallystick.gateway.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs requests one at a time, because two concurrent ones would both find a name or an id free. */
public final class RequestTurns {
    private static final int MAX_WAITING = 1024;

    /** Its client has probably given up by then. */
    private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(30);

    private final Semaphore places = new Semaphore(MAX_WAITING);
    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

    /** {@return the result of an admitted request's job, which starts when all earlier ones have ended} */
    public synchronized <T> CompletableFuture<T> run(Call call, Supplier<CompletableFuture<T>> job) {
        if (!places.tryAcquire()) {
            throw overloaded();
        }
        long queuedNs = System.nanoTime();
        CompletableFuture<T> answer = last.thenComposeAsync(
                before -> {
                    if (System.nanoTime() - queuedNs > MAX_WAIT_NS) {
                        throw overloaded();
                    }
                    if (!call.caller().isValid()) {
                        throw ApiException.accessEnded();
                    }
                    return job.get();
                },
                call.executor());
        last = answer.handle((done, failure) -> null).thenRun(places::release);
        return answer;
    }

    private static ApiException overloaded() {
        return new ApiException(503, "OVERLOADED", "too many definitions are waiting; nothing was done");
    }
}
