package org.tallystick.connector;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.agrona.concurrent.NanoClock;

/** Asks an exchange what is due: a bounded number of requests at a time, each again until it has an answer. */
final class Questions {
    private static final long FIRST_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LONGEST_RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /** So many failures in a row are an outage, in which all questions of the lane wait. */
    private static final int OUTAGE_FAILURES = 8;

    private final ConnectorConfig config;
    private final NanoClock clock;
    private final long startNs;
    private final Consumer<String> log;

    // Each has its own bound, so a backlog of orders delays neither cancels nor books.
    final Lane cancels = new Lane();
    final Lane orders = new Lane();
    final Lane books = new Lane();

    private final List<Lane> lanes = List.of(cancels, orders, books);
    private long lastNumber;

    /** Null until the exchange has said so. */
    PolledExchange.OtherHistory otherHistory;

    Questions(ConnectorConfig config, NanoClock clock, Consumer<String> log) {
        this.config = config;
        this.clock = clock;
        this.log = log;
        startNs = clock.nanoTime();
    }

    long nowNs() {
        return clock.nanoTime() - startNs;
    }

    /** Returns how many requests ended or began. */
    int poll() {
        return orders.collect() + cancels.collect() + books.collect() + cancels.send() + orders.send() + books.send();
    }

    /** How many questions wait or are under way. */
    int size() {
        return lanes.stream()
                .mapToInt(lane -> lane.waiting.size() + lane.running.size())
                .sum();
    }

    void close() {
        for (Lane lane : lanes) {
            lane.running.forEach(question -> question.answer.cancel(true));
            lane.running.clear();
            lane.waiting.clear();
        }
    }

    private static long retryNs(long failures) {
        return Math.min(LONGEST_RETRY_NS, FIRST_RETRY_NS << Math.min(failures, 10));
    }

    final class Lane {
        private final TreeSet<Question<?>> waiting = new TreeSet<>(
                Comparator.<Question<?>>comparingLong(each -> each.dueNs).thenComparingLong(each -> each.number));
        private final List<Question<?>> running = new ArrayList<>();
        private long pausedUntilNs;
        private long failuresInARow;

        int collect() {
            int before = running.size();
            long nowNs = nowNs();
            for (int i = 0; i < running.size(); ) {
                Question<?> question = running.get(i);
                if (question.answer.isDone() || nowNs >= question.dueNs) {
                    running.remove(i).finish();
                } else {
                    i++;
                }
            }
            return before - running.size();
        }

        int send() {
            int before = running.size();
            long nowNs = nowNs();
            while (nowNs >= pausedUntilNs
                    && running.size() < config.maxRequests()
                    && !waiting.isEmpty()
                    && waiting.first().dueNs <= nowNs) {
                waiting.pollFirst().start();
            }
            return running.size() - before;
        }

        void onFailure(Throwable cause) {
            long pauseNs = 0;
            if (cause instanceof PolledExchange.Throttled throttled) {
                pauseNs = throttled.pause().toNanos();
                orders.pause(pauseNs);
                books.pause(pauseNs);
            } else if (++failuresInARow >= OUTAGE_FAILURES) {
                pauseNs = retryNs((failuresInARow - OUTAGE_FAILURES) / config.maxRequests());
                if (failuresInARow == OUTAGE_FAILURES) {
                    log.accept("requests keep failing, and are repeated; the last one: " + cause);
                }
            }
            pause(pauseNs);
        }

        private void pause(long pauseNs) {
            pausedUntilNs = Math.max(pausedUntilNs, nowNs() + pauseNs);
        }

        void onAnswer() {
            if (failuresInARow >= OUTAGE_FAILURES) {
                log.accept("the exchange answers again, after " + failuresInARow + " failed requests");
            }
            failuresInARow = 0;
        }
    }

    /** Something that is asked again and again, with at most one request under way. */
    abstract class Question<T> {
        private final long number = ++lastNumber;
        private final Lane lane;
        private CompletableFuture<T> answer;

        /** When it is asked; while it is under way, when its time is up. */
        private long dueNs;

        private long retries;
        private boolean isDropped;

        Question(Lane lane) {
            this.lane = lane;
        }

        abstract CompletableFuture<T> ask();

        abstract void onAnswer(T value);

        abstract void onRefusal(PolledExchange.Refusal refusal);

        /** Asks after this time at the latest. Does nothing while a request is under way. */
        final void askIn(long delayNs) {
            if (answer == null && !isDropped) {
                long atNs = nowNs() + delayNs;
                dueNs = lane.waiting.remove(this) ? Math.min(dueNs, atNs) : atNs;
                lane.waiting.add(this);
            }
        }

        /** Asks again after a time that grows until {@link #rest}. */
        final void retry() {
            askIn(retryNs(retries++));
        }

        /** The answer was of use; asks again after this time. */
        final void rest(Duration time) {
            retries = 0;
            askIn(time.toNanos());
        }

        /** Never asks again, and ignores an answer that is under way. */
        final void drop() {
            isDropped = true;
            lane.waiting.remove(this);
        }

        private void start() {
            try {
                answer = ask();
            } catch (RuntimeException e) {
                answer = CompletableFuture.failedFuture(e);
            }
            dueNs = nowNs() + config.timeout().toNanos();
            lane.running.add(this);
        }

        private void finish() {
            T value = null;
            Throwable failure = null;
            if (!answer.isDone() || answer.isCancelled()) {
                answer.cancel(true);
                failure = new TimeoutException(
                        "no answer within " + config.timeout().toMillis() + " ms");
            } else {
                try {
                    value = answer.join();
                } catch (CompletionException e) {
                    failure = e.getCause();
                }
            }
            answer = null;
            if (failure instanceof PolledExchange.OtherHistory other) {
                otherHistory = other;
                return;
            }
            if (isDropped) {
                return;
            }
            if (failure == null) {
                lane.onAnswer();
                onAnswer(value);
            } else if (failure instanceof PolledExchange.Refusal refusal) {
                lane.onAnswer();
                onRefusal(refusal);
            } else {
                lane.onFailure(failure);
                retry();
            }
        }
    }
}
