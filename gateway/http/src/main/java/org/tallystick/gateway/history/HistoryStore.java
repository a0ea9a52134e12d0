package org.tallystick.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.store.Retention;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.store.StoreQueries;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.archive.table.RowSink;
import org.tallystick.base.OwnerOnly;
import org.tallystick.base.Pulse;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReaderState;
import org.tallystick.codecs.schema.Names;
import org.tallystick.gateway.common.DiskSpace;
import org.tallystick.gateway.common.Worker;
import org.tallystick.gateway.common.WriteFailures;
import org.tallystick.gateway.http.ApiException;

/**
 * A gateway's own DuckDB file, fed by a reader and a thread of its own. Nothing of it is believed before the stream has
 * shown the same running hash at its end; if its content is wrong, it is rebuilt. A failed write never deletes it.
 */
public final class HistoryStore implements AutoCloseable {
    static final int BOOK_DEPTH = 10;

    private static final ExportOptions OPTIONS =
            new ExportOptions(ExportTable.OF_EVENTS, TimeUnit.MINUTES.toNanos(1), BOOK_DEPTH);

    private static final int MAX_QUERIES = 32;
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(20);
    /** A request with a deadline does not wait for a store that lacks more events than this. */
    private static final long MAX_NEAR_EVENTS = 2L * ExportFeed.LIVE_BATCH_EVENTS;

    private static final long FLUSH_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long FILL_WAIT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long MAX_SURPLUS_NS = TimeUnit.HOURS.toNanos(1);
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long IDLE_PARK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_DELAY_NS = TimeUnit.MINUTES.toNanos(5);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(2);

    private final Supplier<Path> folder;
    private final Origin origin;
    private final Limits limits;
    private final Consumer<String> log;
    private final Worker worker;
    private final Semaphore admitted = new Semaphore(MAX_QUERIES);
    private final AtomicLong wantedSeq = new AtomicLong();
    /** Set during {@link #within}. The market also asks the store, for old busts and instruments, so no parameter reaches all questions. */
    private final ThreadLocal<Patience> patience = new ThreadLocal<>();
    /** One query or write at a time, so that history never takes more than one core. */
    private final ReentrantLock turn = new ReentrantLock(true);

    private final Condition grown = turn.newCondition();
    private final List<FileChannel> overlapping = new ArrayList<>();
    private Path file;
    private FileChannel claim;
    private StoreQueries queries;
    private Restores restores;
    private volatile LongSupplier liveSeq = () -> 0;
    private volatile long storedSeq = -1;
    private volatile ExportException damage;

    /** Why the last attempt to write failed; null after one that succeeded. Anybody may read it, so it has no path. */
    private volatile String writeFailure;

    private volatile boolean lacksEvents;
    private volatile boolean hasDied;
    private volatile HistoryStart start = HistoryStart.WHOLE;
    private volatile HistoryStart booksStart = HistoryStart.WHOLE;

    /** Rows from before this engine time are deleted. */
    private long deletedNs = Long.MIN_VALUE;

    /** Whether a thread may ask the store, and until which {@link System#nanoTime} it may wait. */
    record Patience(boolean mayAsk, long deadlineNs) {}

    /**
     * How much a store keeps.
     *
     * @param keep how long, in engine time; null for ever
     */
    public record Limits(Duration keep, int memoryMb) {
        public static final Limits DEFAULT = new Limits(null, RowStore.CACHE_MB);
    }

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
     */
    public record Origin(
            BiFunction<Checkpoint, EventHandler, EventSource> events,
            boolean canSeek,
            boolean hasBackup,
            Supplier<byte[]> savedFeed,
            Supplier<List<EventRow>> listings,
            CompletableFuture<Void> filled,
            LongSupplier filledSeq) {
        /** For readers that always begin with the first event. */
        public static Origin fromFirstEvent(Function<EventHandler, EventSource> sources) {
            return new Origin(
                    (place, handler) -> sources.apply(handler),
                    false,
                    false,
                    null,
                    List::of,
                    CompletableFuture.completedFuture(null),
                    () -> 0);
        }
    }

    /** The same from any origin, within limits. */
    public HistoryStore(Path folder, Origin origin, Limits limits, Consumer<String> log) {
        this(() -> folder, origin, limits, log);
        begin();
    }

    /** A store that needs neither its folder nor a database until it is asked. */
    public HistoryStore(Supplier<Path> folder, Origin origin, Limits limits, Consumer<String> log) {
        this.folder = folder;
        this.origin = origin;
        this.limits = limits;
        this.log = log;
        worker = new Worker("gateway-history", this::run, failure -> {
            hasDied = true;
            log.accept("there is no history: " + failure.getMessage());
        });
    }

    private synchronized void begin() {
        if (claim == null) {
            Path path = folder.get();
            try {
                claim(OwnerOnly.claimDirectory(path).toRealPath());
            } catch (IOException e) {
                throw new UncheckedIOException("cannot keep the history in " + path + ": " + e, e);
            }
            worker.start();
        }
    }

    private void claim(Path folder) throws IOException {
        for (int number = 0; claim == null; number++) {
            file = folder.resolve("history-" + number + ".duckdb");
            FileChannel channel =
                    FileChannel.open(beside(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                claim = channel.tryLock() == null ? null : channel;
            } catch (OverlappingFileLockException e) {
                // Another gateway of this process has it, and closing the channel would free its lock.
                overlapping.add(channel);
                continue;
            }
            if (claim == null) {
                channel.close();
            }
        }
    }

    private Path beside(String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    /** Lets the store yield the CPU to a live market, whose last event the supplier returns. */
    public void yieldTo(LongSupplier marketSeq) {
        liveSeq = marketSeq;
    }

    /** Has the rows up to an event written as soon as they are read. */
    public void want(long seq) {
        begin();
        wantedSeq.accumulateAndGet(seq, Math::max);
        worker.wake();
    }

    /** {@return why a store that has begun cannot grow, or null} */
    public String obstacle() {
        String failed = writeFailure;
        if (failed != null) {
            return failed;
        }
        return lacksEvents
                ? "the history cannot read the event stream, and the gateway's log says why"
                : DiskSpace.of(file.getParent()).obstacle();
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

    /** The restores from a backup, once the store has an event. */
    ObjectNode restores(long seq) {
        return ask(seq, unused -> restores.list());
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
                String failed = hasDied ? stall() : writeFailure;
                if (failed != null) {
                    throw unavailable(failed);
                }
                isInTime = !worker.isClosed() && grown.awaitNanos(deadlineNs - System.nanoTime()) > 0;
            }
            if (!isInTime) {
                throw behind(seq);
            }
            return question.apply(queries);
        } catch (ExportException e) {
            log.accept("a query failed: " + e.getMessage());
            damage = StoreQueries.isDamage(e) ? e : damage;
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

    private ApiException behind(long seq) {
        return unavailable("the history is busy, and has " + storedSeq() + " of " + seq + " events");
    }

    private static ApiException unavailable(String why) {
        return new ApiException(503, History.UNAVAILABLE, why + ". Try again, here or at another gateway");
    }

    private void run() {
        boolean isPurged = false;
        long delayNs = PARK_NS;
        while (!worker.isClosed()) {
            try (RowStore store = RowStore.cache(file, limits.memoryMb)) {
                feed(store, isPurged);
            } catch (CancellationException e) {
                return;
            } catch (RuntimeException e) {
                isPurged = e instanceof EventsPurgedException && origin.savedFeed != null;
                if (e instanceof ExportException failure && !isOfContent(failure)) {
                    awaitDisk(failure);
                    continue;
                }
                boolean isOfStore = isPurged || e instanceof ExportException;
                log.accept("the history in " + file + (isOfStore ? " is rebuilt: " : " is opened again: ")
                        + e.getMessage());
                lacksEvents = !isOfStore;
                if (isOfStore) {
                    IoUtil.delete(beside(".wal").toFile(), true);
                    IoUtil.delete(file.toFile(), true);
                }
            }
            pause(delayNs);
            delayNs = Math.min(MAX_DELAY_NS, 8 * delayNs);
        }
    }

    /** Whether a failure shows that the file's content is wrong. It may be the only copy of purged events, so doubt keeps it. */
    private boolean isOfContent(ExportException failure) {
        if (StoreQueries.isOfEnvironment(failure) || failure.getCause() instanceof IOException) {
            return false;
        }
        if (!WriteFailures.isOfStorage(failure)) {
            return true;
        }
        return WriteFailures.reasonOf(failure, file.getParent()) == null
                && (!failure.equals(damage) || StoreQueries.isDamage(failure));
    }

    private void awaitDisk(ExportException failure) {
        String why = "the history cannot be written to its disk: "
                + Objects.requireNonNullElse(
                        WriteFailures.reasonOf(failure, file.getParent()), "the gateway's log says why");
        if (!why.equals(writeFailure)) {
            log.accept("the history in " + file + " is kept, and continues once it can be written: "
                    + failure.getMessage());
        }
        publish(-1, () -> writeFailure = why);
        do {
            pause(RETRY_NS);
        } while (!worker.isClosed() && DiskSpace.of(file.getParent()).obstacle() != null);
    }

    private void onSound() {
        if (writeFailure != null) {
            log.accept("the history is written again");
        }
        writeFailure = null;
        lacksEvents = false;
    }

    private void pause(long delayNs) {
        for (long untilNs = System.nanoTime() + delayNs; untilNs - System.nanoTime() > 0 && !worker.isClosed(); ) {
            LockSupport.parkNanos(untilNs - System.nanoTime());
        }
    }

    private void feed(RowStore store, boolean isPurged) {
        ExportCheckpoint opened = store.open(OPTIONS);
        Retention retention = new Retention(store);
        if (!isPurged) {
            requireLongest(retention, opened);
        }
        ExportCheckpoint from = isPurged ? beginAtOldest(store, retention) : opened;
        retention.keepListings(origin.listings.get());
        start = retention.start();
        booksStart = retention.booksStart();
        Names names = new Names();
        deletedNs = Long.MIN_VALUE;
        queries = new StoreQueries(store);
        restores = new Restores(store);
        damage = null;
        HistoryPace pace = new HistoryPace(() -> liveSeq.getAsLong(), HistoryPace::machineLoad, System.nanoTime());
        RowSink sink = batch -> publish(batch.checkpoint().lastSeq(), () -> {
            pace.write(() -> store.write(batch));
            batch.release();
            deleteOld(retention, batch.checkpoint().engineTimeNs());
            onSound();
        });
        try (ExportFeed feed = new ExportFeed(OPTIONS, names, from, sink, ExportFeed.LIVE_BATCH_EVENTS)
                        .resume(origin.canSeek ? store.books() : null, log);
                EventSource source = read(feed, names);
                Pulse pulse = Pulse.open()) {
            if (!verify(feed, source, from)) {
                return;
            }
            follow(feed, source, pulse, pace);
            feed.finish();
        } catch (ContradictingNodesException e) {
            throw new ExportException("it is of a diverged history: " + e.getMessage(), e);
        } finally {
            publish(-1, () -> {});
        }
    }

    private void follow(ExportFeed feed, EventSource source, Pulse pulse, HistoryPace pace) {
        long flushedNs = System.nanoTime();
        long parkNs = PARK_NS;
        while (!worker.isClosed()) {
            if (damage != null) {
                throw damage;
            }
            pulse.beat(false);
            int work = source.poll().getAsInt();
            boolean isWanted = wantedSeq.get() > storedSeq;
            long missingEvents = wantedSeq.get() - feed.reached().lastSeq();
            if (isWanted && missingEvents <= 0) {
                // A busy stream has no idle moment.
                feed.flush();
            } else if (!isWanted || missingEvents > ExportFeed.LIVE_BATCH_EVENTS) {
                // Only a query that is nearly served ends the pauses, so no client can prevent them.
                pause(pace.pauseNs(System.nanoTime()));
            }
            if (work == 0) {
                boolean isRecovering = writeFailure != null || lacksEvents;
                if (isRecovering
                        && feed.reached().lastSeq() == storedSeq
                        && source.isIdleAtEnd().getAsBoolean()) {
                    onSound();
                }
                if (isRecovering || System.nanoTime() - flushedNs > FLUSH_INTERVAL_NS) {
                    feed.flush();
                    flushedNs = System.nanoTime();
                }
                LockSupport.parkNanos(wantedSeq.get() > storedSeq ? PARK_NS / 10 : parkNs);
            }
            parkNs = work > 0 ? PARK_NS : Math.min(IDLE_PARK_NS, 2 * parkNs);
        }
    }

    private EventSource read(ExportFeed feed, Names names) {
        new PastSurvey(origin.events, worker::isClosed, names, feed.booksSeq())
                .learnOwners(feed.begin().place());
        return origin.events.apply(feed.begin().place(), feed);
    }

    /** A short store is given up only once all events of a longer one have been read, since the backup may be damaged. */
    private void requireLongest(Retention retention, ExportCheckpoint end) {
        HistoryStart kept = retention.start();
        if (kept.afterSeq() > end.lastSeq()) {
            throw new ExportException("its creation was interrupted");
        }
        boolean isShort = !kept.isWhole()
                && (limits.keep == null || kept.afterNs() >= end.engineTimeNs() - limits.keep.toNanos());
        if (isShort && origin.hasBackup) {
            long presentSeq = ReaderState.seqOf(origin.savedFeed.get());
            ExportCheckpoint first = new PastSurvey(origin.events, worker::isClosed, new Names(), presentSeq)
                    .earliestBefore(kept.afterSeq(), log);
            if (first != null) {
                throw new ExportException("it begins with event " + (kept.afterSeq() + 1)
                        + ", and can begin with event " + first.place().nextSeq());
            }
        }
    }

    private ExportCheckpoint beginAtOldest(RowStore store, Retention retention) {
        byte[] saved = origin.savedFeed.get();
        MarketFeed present = MarketFeed.restore(saved);
        ExportCheckpoint oldest = new PastSurvey(origin.events, worker::isClosed, present.names(), present.seq())
                .earliestBefore(present.seq(), log);
        if (ExportCheckpoint.START.equals(oldest)) {
            return oldest;
        }
        RowBatch first =
                oldest == null ? ExportFeed.firstBatch(OPTIONS, saved) : ExportFeed.firstBatch(OPTIONS, saved, oldest);
        retention.beginAt(new HistoryStart(
                first.checkpoint().lastSeq(), first.checkpoint().engineTimeNs()));
        retention.beginBooksAt(new HistoryStart(present.seq(), present.timeNs()));
        store.write(first);
        log.accept("the history begins with event " + first.nextSeq()
                + "; a start with --backup DIR, a backup of the earlier events, completes it");
        return first.checkpoint();
    }

    /** Rows may stay a tenth of their time longer, so that it need not search after every write. */
    private void deleteOld(Retention retention, long nowNs) {
        if (nowNs < start.afterNs()) {
            // The history began while engine time was ahead.
            retention.beginAt(new HistoryStart(start.afterSeq(), nowNs));
            start = retention.start();
        }
        if (limits.keep == null) {
            return;
        }
        // A leader's wrong clock must not make all rows old.
        long beforeNs =
                Math.min(nowNs, TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())) - limits.keep.toNanos();
        if (beforeNs - Math.min(MAX_SURPLUS_NS, limits.keep.toNanos() / 10) > deletedNs) {
            deletedNs = retention.deleteBefore(beforeNs) ? deletedNs : beforeNs;
            start = retention.start();
        }
    }

    /**
     * Reads up to the end of the store, where the feed compares cluster and running hash. A reader that begins there compares them
     * itself, by its first frame or at the end of the stream. Returns false where the gateway stops first.
     */
    private boolean verify(ExportFeed feed, EventSource source, ExportCheckpoint end) {
        boolean isCheckedByReader = end.lastSeq() > 0 && !feed.isRebuilding();
        while (isCheckedByReader ? feed.reached().lastSeq() == end.lastSeq() : feed.isRebuilding()) {
            if (worker.isClosed()) {
                return false;
            }
            if (source.poll().getAsInt() > 0) {
                end.checkCluster(feed.reached().clusterId());
            } else if (!source.isIdleAtEnd().getAsBoolean()) {
                LockSupport.parkNanos(PARK_NS / 10);
            } else if (isCheckedByReader) {
                break;
            } else {
                throw new ExportException("it has " + end.lastSeq() + " events, more than the stream");
            }
        }
        publish(end.lastSeq(), () -> {});
        return true;
    }

    private void publish(long seq, Runnable writing) {
        turn.lock();
        try {
            writing.run();
            storedSeq = seq < 0 ? seq : Math.max(storedSeq, seq);
            grown.signalAll();
        } catch (ExportException e) {
            damage = e;
            storedSeq = -1;
            throw e;
        } finally {
            turn.unlock();
        }
    }

    @Override
    public void close() {
        worker.close();
        CloseHelper.quietClose(claim);
        CloseHelper.quietCloseAll(overlapping);
    }
}
