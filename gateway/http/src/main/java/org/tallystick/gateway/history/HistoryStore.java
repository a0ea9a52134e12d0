package org.tallystick.gateway.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.tallystick.archive.history.HistoryFolder;
import org.tallystick.archive.history.SegmentStore;
import org.tallystick.archive.segment.DamagedSegmentException;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.store.SegmentScans;
import org.tallystick.archive.store.StoreQueries;
import org.tallystick.archive.store.ViewFile;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportException;
import org.tallystick.base.OwnerOnly;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.gateway.common.Worker;
import org.tallystick.gateway.http.ApiException;

/** A gateway's access to its host's history: it admits queries, and lets them wait until a {@link HistoryFeeder} has their events. */
public final class HistoryStore implements AutoCloseable {
    static final int BOOK_DEPTH = 10;

    private static final int MAX_QUERIES = 32;
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(20);
    /** A request with a deadline does not wait for a store that lacks more events than this. */
    private static final long MAX_NEAR_EVENTS = 200_000;

    private static final long FILL_WAIT_NS = TimeUnit.SECONDS.toNanos(2);

    private final Supplier<Path> folder;
    private final Origin origin;
    private final Limits limits;
    private final Export export;
    private final Consumer<String> log;
    private final Worker worker;
    private final Semaphore admitted = new Semaphore(MAX_QUERIES);
    private final AtomicLong wantedSeq = new AtomicLong();
    /** Set during {@link #within}. The market also asks the store, for old busts and instruments, so no parameter reaches all questions. */
    private final ThreadLocal<Patience> patience = new ThreadLocal<>();
    /** One query or write at a time, so that history never takes more than one core. */
    private final ReentrantLock turn = new ReentrantLock(true);

    private final Condition grown = turn.newCondition();
    private HistoryFolder history;
    private SegmentStore segments;
    private String lastDamage;
    private volatile HistoryFeeder feeder;
    private volatile long storedSeq = -1;
    private volatile boolean hasDied;
    private volatile HistoryStart start = HistoryStart.WHOLE;
    private volatile HistoryStart booksStart = HistoryStart.WHOLE;

    /** Whether a thread may ask the store, and until which {@link System#nanoTime} it may wait. */
    record Patience(boolean mayAsk, long deadlineNs) {}

    /**
     * How much a store keeps.
     *
     * @param keep how long, in engine time; null for ever
     */
    public record Limits(Duration keep, int memoryMb) {
        public static final Limits DEFAULT = new Limits(null, SegmentStore.MEMORY_MB);
    }

    /** The DuckDB file that gets views of the history, and the shard whose schema they are in, or {@link ViewFile#NO_SHARD}. */
    public record Export(Path file, int shard) {}

    /**
     * What a store is fed from.
     *
     * @param events    makes a reader that begins at a place
     * @param canSeek   whether that place may be any other than the first
     * @param hasBackup whether the readers may have events that they lacked when the store began
     * @param savedFeed gives the present books, with which a store begins where the events that it needs were purged
     * @param listings  gives the rows that define the listed instruments, which such a store lacks
     * @param filled    completes when the market has its past, which the answers also depend on
     * @param filledSeq how far that past is read
     * @param generation of the exchange, which names what a restore has made obsolete
     */
    public record Origin(
            BiFunction<Checkpoint, EventHandler, EventSource> events,
            boolean canSeek,
            boolean hasBackup,
            Supplier<byte[]> savedFeed,
            Supplier<List<EventRow>> listings,
            CompletableFuture<Void> filled,
            LongSupplier filledSeq,
            LongSupplier generation) {
        /** For readers that always begin with the first event. */
        public static Origin fromFirstEvent(Function<EventHandler, EventSource> sources) {
            return new Origin(
                    (place, handler) -> sources.apply(handler),
                    false,
                    false,
                    null,
                    List::of,
                    CompletableFuture.completedFuture(null),
                    () -> 0,
                    () -> 0);
        }
    }

    /** A store that needs neither its folder nor a database until it is asked. The export may be null. */
    public HistoryStore(Supplier<Path> folder, Origin origin, Limits limits, Export export, Consumer<String> log) {
        this.folder = folder;
        this.origin = origin;
        this.limits = limits;
        this.export = export;
        this.log = log;
        worker = new Worker("gateway-history", () -> feeder.run(), failure -> {
            hasDied = true;
            log.accept("there is no history: " + failure.getMessage());
        });
    }

    private synchronized void begin() {
        if (history == null) {
            Path path = folder.get();
            try {
                history = new HistoryFolder(OwnerOnly.claimDirectory(path).toRealPath());
                feeder = new HistoryFeeder(new Turns(), history, origin, limits, export, log);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot keep the history in " + path + ": " + e, e);
            }
            worker.start();
        }
    }

    /** Has the rows up to an event written as soon as they are read. */
    public void want(long seq) {
        begin();
        wantedSeq.accumulateAndGet(seq, Math::max);
        worker.wake();
    }

    /** {@return why a store that has begun cannot grow, or null} */
    public String obstacle() {
        return feeder.obstacle();
    }

    /** {@return why it will never grow again, or null} */
    public String stall() {
        return hasDied ? "the history's thread has ended, and the gateway's log says why" : null;
    }

    /** {@return the last event that it has} */
    public long storedSeq() {
        return Math.max(0, storedSeq);
    }

    /** {@return where its rows begin; within a question this does not change} */
    public HistoryStart start() {
        return start;
    }

    /** Where its samples of books begin. */
    HistoryStart booksStart() {
        return start.orLater(booksStart);
    }

    /** Waits until the market, which has so many events, has its past, too. */
    void awaitFilled(long seq) {
        if (origin.filled.isDone()) {
            return;
        }
        if (admitted.tryAcquire()) {
            origin.filled
                    .copy()
                    .completeOnTimeout(null, FILL_WAIT_NS, TimeUnit.NANOSECONDS)
                    .join();
            admitted.release();
        }
        if (!origin.filled.isDone()) {
            throw unavailable("the history is being filled, and has "
                    + Math.min(storedSeq(), origin.filledSeq.getAsLong()) + " of " + seq + " events");
        }
    }

    /** Limits the wait of all questions that the work asks on this thread. An enclosing limit stays. */
    <T> T within(Patience limit, Supplier<T> work) {
        if (patience.get() != null) {
            return work.get();
        }
        patience.set(limit);
        try {
            return work.get();
        } finally {
            patience.remove();
        }
    }

    /** Asks the store once it has an event; an {@link ApiException} where it cannot answer in time. */
    <T> T ask(long seq, Function<StoreQueries, T> question) {
        Patience limit = patience.get();
        if (limit != null && (!limit.mayAsk || seq - storedSeq > MAX_NEAR_EVENTS)) {
            throw behind(seq);
        }
        if (!admitted.tryAcquire()) {
            throw unavailable(MAX_QUERIES + " queries are waiting for the history");
        }
        try {
            want(seq);
            long deadlineNs = limit == null ? System.nanoTime() + WAIT_NS : limit.deadlineNs;
            boolean isInTime = turn.tryLock(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
            while (isInTime && storedSeq < seq) {
                String failed = hasDied ? stall() : feeder.writeFailure();
                if (failed != null) {
                    throw unavailable(failed);
                }
                isInTime = !worker.isClosed() && grown.awaitNanos(deadlineNs - System.nanoTime()) > 0;
            }
            if (!isInTime) {
                throw behind(seq);
            }
            return question.apply(new StoreQueries(scans(seq)));
        } catch (DamagedSegmentException e) {
            if (!e.getMessage().equals(lastDamage)) {
                lastDamage = e.getMessage();
                log.accept("queries fail because " + e.getMessage() + ". Copy the file back. Or, if the nodes and the"
                        + " backup have all events, stop the gateway and delete " + history.directory());
            }
            throw new ApiException(
                    503, History.UNAVAILABLE, "the history's file " + e.withoutPath() + ". Try another gateway");
        } catch (ExportException e) {
            log.accept("a query failed: " + e.getMessage());
            throw unavailable("the history could not answer; a shorter span of time may help");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable("the gateway stops");
        } finally {
            if (turn.isHeldByCurrentThread()) {
                turn.unlock();
            }
            admitted.release();
        }
    }

    /** Cuts the rows that are still in memory into a file, if the query needs them. */
    private SegmentScans scans(long seq) {
        try {
            SegmentScans scans = segments.scans(seq);
            noteStart();
            return scans;
        } catch (RuntimeException e) {
            storedSeq = -1;
            feeder.fail(e);
            worker.wake();
            throw unavailable("the history is opened again, and the gateway's log says why");
        }
    }

    private void noteStart() {
        start = segments.manifest().start();
        booksStart = segments.manifest().booksStart();
    }

    private ApiException behind(long seq) {
        return unavailable("the history is busy, and has " + storedSeq() + " of " + seq + " events");
    }

    private static ApiException unavailable(String why) {
        return new ApiException(503, History.UNAVAILABLE, why + ". Try again, here or at another gateway");
    }

    /** The feeder's side of the store. */
    final class Turns {
        boolean isClosed() {
            return worker.isClosed();
        }

        long storedSeq() {
            return storedSeq;
        }

        long wantedSeq() {
            return wantedSeq.get();
        }

        /** Does work between two queries. Afterwards they may ask a store up to an event; nothing if the store is null. */
        void publish(SegmentStore store, long seq, Runnable work) {
            turn.lock();
            boolean isDone = false;
            try {
                work.run();
                segments = store;
                if (store != null) {
                    noteStart();
                    storedSeq = Math.max(storedSeq, seq);
                    isDone = true;
                }
            } finally {
                storedSeq = isDone ? storedSeq : -1;
                grown.signalAll();
                turn.unlock();
            }
        }
    }

    @Override
    public void close() {
        worker.close();
        CloseHelper.quietClose(history);
    }
}
