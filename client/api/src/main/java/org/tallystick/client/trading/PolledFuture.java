package org.tallystick.client.trading;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.client.ExchangeSession;

/** A future that polls its trader where the trader's own thread waits for it. So do the stages that are made from it. */
final class PolledFuture<T> extends CompletableFuture<T> {
    private final PollLoop loop;

    PolledFuture(PollLoop loop) {
        this.loop = loop;
    }

    /** Has failed, for a result of a builder that names no dialog. */
    static <T> CompletableFuture<T> ofResult(Trader trader, long result) {
        boolean isShardAway = trader.shards != null
                && trader.lastAway != null
                && (result == ExchangeSession.NOT_CONNECTED || result == ExchangeSession.CLOSED);
        return failed(
                trader,
                isShardAway ? ShardRoutes.away("not sent: ", trader.lastAway) : TradingException.ofResult(result));
    }

    static <T> CompletableFuture<T> failed(Trader trader, TradingException cause) {
        CompletableFuture<T> future = trader.newFuture();
        future.completeExceptionally(cause);
        return future;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new PolledFuture<>(loop);
    }

    /** Unlike that of other futures, it ends like {@link Trader#await}: a stage may wait for something that nobody polls. */
    @Override
    public T join() {
        if (mustPoll()) {
            loop.await(this::isDone);
        }
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        if (mustPoll()) {
            loop.pollUntil(this::isDone, Long.MAX_VALUE);
        }
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        if (!mustPoll()) {
            return super.get(timeout, unit);
        }
        if (!loop.pollUntil(this::isDone, unit.toNanos(timeout)) && Thread.interrupted()) {
            throw new InterruptedException();
        }
        return super.get(0, unit);
    }

    private boolean mustPoll() {
        return !isDone() && loop.isOwnThread();
    }
}
