package org.tallystick.gateway.fix.reader;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.tallystick.base.Daemons;
import org.tallystick.base.Sleeper;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.OrderHistory;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.FillSums;
import org.tallystick.gateway.fix.message.ListAnswers.Holding;
import org.tallystick.gateway.fix.message.ReportLabels;

/**
 * Runs the jobs that read a participant's view at a feed process. They wait for the network, so they have threads of their
 * own. A participant's jobs run one after the other, and so leave threads to the others.
 */
public final class ParticipantViews implements AutoCloseable {
    /** The failure of a job whose feed process did respond. */
    public static final String TOO_SLOW = "the feed process is too slow";

    /** An election and the return of a feed process take less. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long ASK_AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int THREADS = 4;

    private final ExchangeEndpoint exchange;
    private final ExecutorService threads;
    private final Map<Integer, CompletableFuture<Void>> lastJobs = new HashMap<>();
    private final MarketFeed wholeMarket = new MarketFeed();

    public ParticipantViews(ExchangeEndpoint exchange) {
        this(exchange, Executors.newFixedThreadPool(THREADS, Daemons.named("fix-history")));
    }

    /** It shuts the threads down when it is closed. */
    public ParticipantViews(ExchangeEndpoint exchange, ExecutorService threads) {
        this.threads = threads;
        this.exchange = exchange;
    }

    /** For the gateway's thread. A job that is cancelled before its turn does not run. */
    public <T> CompletableFuture<T> submit(int participantId, Supplier<T> job) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable run = () -> {
            if (!result.isDone()) {
                result.completeAsync(job, Runnable::run);
            }
        };
        lastJobs.values().removeIf(CompletableFuture::isDone);
        lastJobs.compute(
                participantId,
                (id, last) ->
                        last == null ? CompletableFuture.runAsync(run, threads) : last.thenRunAsync(run, threads));
        return result;
    }

    /** Why a job has failed. */
    public static String failureOf(CompletableFuture<?> job) {
        return job.handle((result, failure) -> (failure.getCause() == null ? failure : failure.getCause()).getMessage())
                .join();
    }

    /** The last report of an order, named by its id if that is positive; null where there never was one. */
    public ExchangeReport lastReport(int participantId, String clOrdId, long orderId, long includedSeq) {
        List<ExchangeReport> last = new ArrayList<>();
        FillSums sums = new FillSums();
        OrderHistory history = orderId > 0 ? OrderHistory.byId(orderId) : OrderHistory.byText(clOrdId);
        try {
            history.participant(participantId)
                    .including(includedSeq)
                    .takeovers(exchange.takeovers())
                    .read(config(), (id, report) -> {
                        last.clear();
                        last.add(ExchangeReport.ofDropCopy(report, history.eventSeq()));
                        sums.follow(last.get(0));
                    });
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
        return last.isEmpty() ? null : last.get(0);
    }

    /** The labels that the history has for a report of a delisted instrument or a closed account. */
    public ReportLabels labels(int participantId, ExchangeReport report) {
        ExchangeReport.Subject ids = report.subject();
        MarketFeed history = history(participantId, report.hasPosition() ? report.eventSeq() : 1);
        AtomicReference<ReportLabels> found = new AtomicReference<>();
        history.dropCopy().subscribe(participantId, new ReportCollector(history, past -> {
            if (ids.equals(past.subject())) {
                found.compareAndSet(null, past.labels());
            }
        }));
        try (MarketFeed feed = history.connect(config())) {
            await(
                    feed,
                    () -> found.get() != null || feed.isCaughtUp() && feed.seq() >= report.eventSeq(),
                    deadlineNs());
            return found.get();
        }
    }

    /** A feed that is not connected yet. Without a feed process, it reads the event stream from its beginning. */
    MarketFeed history(int participantId, long fromSeq) {
        return config().feeds().isEmpty()
                ? newFeed()
                : newFeed().viewOf(participantId).startAt(fromSeq);
    }

    /** The positions of a participant's accounts, after an event or later. Without a feed process, those of all accounts. */
    public List<Holding> positions(int participantId, long includedSeq) {
        if (config().feeds().isEmpty()) {
            return allPositions(includedSeq);
        }
        try (MarketFeed feed = newFeed().viewOf(participantId).connect(config())) {
            await(feed, () -> feed.isCaughtUp() && feed.seq() >= includedSeq, deadlineNs());
            return holdings(feed);
        }
    }

    /** Reads on from where the last call stopped, so that only the first one costs more on an old exchange. */
    private synchronized List<Holding> allPositions(long includedSeq) {
        try (MarketFeed feed = wholeMarket.takeovers(exchange.takeovers()).connect(config())) {
            await(feed, () -> feed.isCaughtUp() && feed.seq() >= includedSeq, deadlineNs());
            return holdings(feed);
        }
    }

    private static List<Holding> holdings(MarketFeed feed) {
        List<Holding> holdings = new ArrayList<>();
        for (AccountPosition position : feed.positions().all()) {
            ClearedInstrument cleared = feed.ledger().instrument(position.book().instrumentId());
            holdings.add(new Holding(
                    position.copy(),
                    cleared == null
                            ? null
                            : feed.ledger()
                                    .balance(
                                            position.accountId(),
                                            cleared.quote().id())));
        }
        return holdings;
    }

    MarketFeed newFeed() {
        return new MarketFeed().takeovers(exchange.takeovers());
    }

    EventStreamConfig config() {
        return exchange.eventStreamConfig();
    }

    static long deadlineNs() {
        return System.nanoTime() + PATIENCE_NS;
    }

    void await(MarketFeed feed, BooleanSupplier condition, long deadlineNs) {
        long askedNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            long nowNs = System.nanoTime();
            if (nowNs - deadlineNs >= 0 || Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException(Objects.requireNonNullElse(feed.obstacle(), TOO_SLOW));
            }
            if (feed.poll() > 0) {
                askedNs = nowNs;
            } else if (feed.isCaughtUp() && nowNs - askedNs >= ASK_AGAIN_NS) {
                // A view does not receive other participants' events, but a new snapshot has the newest number.
                feed.connect(config());
            } else {
                Sleeper.current().sleep(PAUSE_NS);
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
