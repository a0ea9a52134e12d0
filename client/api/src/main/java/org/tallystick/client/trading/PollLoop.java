package org.tallystick.client.trading;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Polls the venues of a {@link Trader}, and does all its waiting. */
final class PollLoop {
    private static final long CLOSE_STEP_NS = TimeUnit.SECONDS.toNanos(2);

    boolean isClosed;

    /** How many requests were ever taken. */
    long requests;

    private final Trader trader;
    private final Callbacks callbacks;
    private boolean isCatchingUp;
    private Duration timeout = Duration.ZERO;
    private volatile Thread thread;
    private boolean isPolling;
    private boolean isCloseDue;

    PollLoop(Trader trader) {
        this.trader = trader;
        callbacks = trader.callbacks;
    }

    void waitAtLeast(Duration limit) {
        timeout = timeout.compareTo(limit) > 0 ? timeout : limit;
    }

    int poll() {
        checkNotPolling();
        if (!isOwnThread()) {
            thread = Thread.currentThread();
        }
        int work = 0;
        isPolling = true;
        for (VenueSession venue : trader.venues) {
            try {
                work += venue.poll() + (isCatchingUp ? 0 : venue.books.poll());
            } catch (Throwable e) {
                callbacks.keep(e);
            }
        }
        if (trader.shards != null) {
            trader.shards.poll();
        }
        isPolling = false;
        if (isCloseDue) {
            close();
        }
        callbacks.rethrow();
        return work;
    }

    void idle(int work) {
        for (int i = 0; i < trader.venues.length; i++) {
            // One pause is enough for all shards. The others are called because they may drive an exchange.
            trader.venues[i].idle(i > 0 && trader.shards != null ? Math.max(1, work) : work);
        }
    }

    /** Whether the call comes from a listener or a stage of a future, which must not wait. */
    boolean isInCallback() {
        return isPolling;
    }

    void await(BooleanSupplier condition) {
        long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            checkRestarts();
            if (trader.venues.length > 0 && isStopped()) {
                throw trader.venues[0].failure();
            }
            if (isReadingHistory()) {
                startNs = System.nanoTime();
            }
            boolean isInterrupted = Thread.currentThread().isInterrupted();
            boolean isLate = System.nanoTime() - startNs > timeout.toNanos();
            if (trader.isConnecting && trader.venues.length == 1) {
                trader.venues[0].checkSite(isLate);
            }
            if (isInterrupted || isLate) {
                throw new TradingException(
                        (isInterrupted ? "interrupted: " : "waited " + timeout.toMillis() + " ms and timed out: ")
                                + Stream.of(trader.venues)
                                        .map(VenueSession::onWaitFailed)
                                        .collect(Collectors.joining("; ")));
            }
            idle(poll());
        }
    }

    /** Throws if an exchange has rejected a restart point. */
    private void checkRestarts() {
        for (VenueSession venue : trader.venues) {
            if (venue.restartRejection() != null) {
                throw venue.restartRejection();
            }
        }
    }

    private boolean isReadingHistory() {
        for (VenueSession venue : trader.venues) {
            if (venue.isReadingHistory()) {
                return true;
            }
        }
        return false;
    }

    void close() {
        isCloseDue = isPolling;
        if (isPolling || isClosed) {
            return;
        }
        isClosed = true;
        try {
            pollUntil(() -> trader.pendingRequests() == 0, CLOSE_STEP_NS);
            Stream.of(trader.venues).forEach(VenueSession::leave);
            pollUntil(this::isStopped, CLOSE_STEP_NS);
        } finally {
            Stream.of(trader.venues).forEach(VenueSession::close);
        }
        callbacks.rethrow();
    }

    /** Returns false after the time, or an interrupt. */
    boolean pollUntil(BooleanSupplier condition, long timeoutNs) {
        long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            idle(poll());
            if (System.nanoTime() - startNs >= timeoutNs
                    || Thread.currentThread().isInterrupted()) {
                return condition.getAsBoolean();
            }
        }
        return true;
    }

    /** That is the one that last polled or asked for a future. */
    boolean isOwnThread() {
        return thread == Thread.currentThread();
    }

    <T> CompletableFuture<T> newFuture() {
        thread = Thread.currentThread();
        return new PolledFuture<>(this);
    }

    private boolean isStopped() {
        for (VenueSession venue : trader.venues) {
            if (venue.failure() == null) {
                return false;
            }
        }
        return true;
    }

    private void checkNotPolling() {
        if (isPolling) {
            throw new IllegalStateException("a listener or a stage of a future must not poll or wait: use thenCompose");
        }
    }

    boolean catchUp() {
        checkNotPolling();
        long first = requests - trader.pendingRequests();
        isCatchingUp = true;
        try {
            long before;
            do {
                before = requests;
                for (VenueSession venue : trader.venues) {
                    if (trader.venues.length == 1 || venue.isReady()) {
                        catchUp(venue);
                    }
                }
            } while (requests != before);
        } finally {
            isCatchingUp = false;
        }
        return requests != first;
    }

    private void catchUp(VenueSession venue) {
        RequestQueue queue = venue.queue;
        long before;
        do {
            await(() -> venue.maySend() && queue.size() + venue.money.openRequests() == 0 && queue.sendBarrier());
            before = requests;
            await(() -> venue.maySend() && queue.barrierEventSeq() >= 0);
        } while (requests != before);
        isPolling = true;
        try {
            venue.books.readTo(queue.barrierEventSeq(), timeout);
        } finally {
            isPolling = false;
        }
        if (isCloseDue) {
            close();
        } else {
            await(() -> !venue.search.isRunning() || !venue.isReady());
        }
    }
}
