package org.tallystick.gateway.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.history.HistoryFolder;
import org.tallystick.archive.history.Manifest;
import org.tallystick.archive.history.SegmentStore;
import org.tallystick.archive.store.DuckDb;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.base.Pulse;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.codecs.schema.Names;
import org.tallystick.gateway.common.DiskSpace;
import org.tallystick.gateway.common.WriteFailures;

/**
 * Feeds the history from the event stream, and opens it again after every failure. Nothing of it is believed before the stream
 * has shown the same running hash at its end.
 */
final class HistoryFeeder {
    static final ExportOptions OPTIONS =
            new ExportOptions(ExportTable.OF_EVENTS, TimeUnit.MINUTES.toNanos(1), HistoryStore.BOOK_DEPTH);

    /** Each commit costs a sync for every table, and a node on the same disk waits for them. */
    private static final long COMMIT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    /** The sessions of a gateway that stops end a moment after it has closed them. */
    private static final long MIN_DRAIN_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long MAX_DRAIN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long MAX_SURPLUS_NS = TimeUnit.HOURS.toNanos(1);
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long IDLE_PARK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_DELAY_NS = TimeUnit.MINUTES.toNanos(5);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(2);

    private final HistoryStore.Turns turns;
    private final HistoryFolder folder;
    private final HistoryStore.Origin origin;
    private final HistoryStore.Limits limits;
    private final Consumer<String> log;
    private final HistoryUpkeep upkeep;
    private final HistoryRepair repair;

    /** Why the last attempt to write failed; null after one that succeeded. Anybody may read it, so it has no path. */
    private volatile String writeFailure;

    private volatile boolean lacksEvents;

    /** A failure on the thread of a query, after which the store must be opened again. */
    private volatile RuntimeException failure;

    private volatile long committedNs;

    /** Rows from before this engine time are deleted. */
    private long deletedNs;

    /** Retention that has much to do leaves half of the time to new rows. */
    private long retentionRestsUntilNs;

    HistoryFeeder(
            HistoryStore.Turns turns,
            HistoryFolder folder,
            HistoryStore.Origin origin,
            HistoryStore.Limits limits,
            HistoryStore.Export export,
            Consumer<String> log)
            throws IOException {
        this.turns = turns;
        this.folder = folder;
        this.origin = origin;
        this.limits = limits;
        this.log = log;
        upkeep = new HistoryUpkeep(folder, export, origin.generation(), log);
        repair = new HistoryRepair(folder, origin, limits, upkeep, turns::isClosed, log);
    }

    String writeFailure() {
        return writeFailure;
    }

    /** {@return why the history cannot grow, or null} */
    String obstacle() {
        String failed = writeFailure;
        if (failed != null) {
            return failed;
        }
        if (lacksEvents) {
            return "the history cannot read the event stream, and the gateway's log says why";
        }
        return DiskSpace.of(home()).obstacle();
    }

    private Path home() {
        return folder.directory().getParent();
    }

    void fail(RuntimeException cause) {
        failure = cause;
    }

    void run() {
        RuntimeException last = null;
        long delayNs = PARK_NS;
        while (!turns.isClosed()) {
            long beginNs = System.nanoTime();
            try {
                feed(last);
            } catch (CancellationException e) {
                return;
            } catch (SegmentStore.HandoverException e) {
                last = null;
            } catch (IOException e) {
                last = null;
                awaitDisk(e);
            } catch (RuntimeException e) {
                last = e;
                if (isOfDisk(e)) {
                    awaitDisk(e);
                    continue;
                }
                lacksEvents = !HistoryRepair.canMend(e);
                if (lacksEvents) {
                    log.accept("the history in " + folder.directory() + " is opened again: " + e.getMessage());
                }
                delayNs = System.nanoTime() - beginNs > MAX_DELAY_NS ? PARK_NS : delayNs;
                pause(delayNs);
                delayNs = Math.min(folder.isWriter() ? MAX_DELAY_NS : RETRY_NS, 8 * delayNs);
            }
        }
    }

    private static boolean isOfDisk(RuntimeException failure) {
        return failure instanceof UncheckedIOException && WriteFailures.isOfStorage(failure)
                || failure instanceof ExportException && DuckDb.isOfEnvironment(failure);
    }

    private void awaitDisk(Exception cause) {
        String why = "the history cannot be written to its disk: "
                + Objects.requireNonNullElse(WriteFailures.reasonOf(cause, home()), "the gateway's log says why");
        if (!why.equals(writeFailure)) {
            log.accept("the history in " + folder.directory() + " is kept, and continues once it can be written: "
                    + cause.getMessage());
        }
        writeFailure = why;
        // Queries that wait learn of it at once.
        turns.publish(null, 0, () -> {});
        do {
            pause(RETRY_NS);
        } while (!turns.isClosed() && DiskSpace.of(home()).obstacle() != null);
    }

    private void onSound() {
        if (writeFailure != null) {
            log.accept("the history is written again");
        }
        writeFailure = null;
        lacksEvents = false;
    }

    private void pause(long delayNs) {
        for (long untilNs = System.nanoTime() + delayNs; untilNs - System.nanoTime() > 0 && !turns.isClosed(); ) {
            LockSupport.parkNanos(untilNs - System.nanoTime());
        }
    }

    /** The failure is the one that ended the last attempt, or null. */
    private void feed(RuntimeException last) throws IOException {
        failure = null;
        deletedNs = Long.MIN_VALUE;
        committedNs = System.nanoTime() - COMMIT_INTERVAL_NS;
        retentionRestsUntilNs = System.nanoTime();
        try (SegmentStore store = repair.open(last)) {
            Manifest opened = store.manifest();
            Names names = new Names();
            try (ExportFeed feed = ExportFeed.direct(OPTIONS, names, opened.checkpoint(), batch -> write(store, batch))
                            .resume(origin.canSeek() ? folder.books(opened).orElse(null) : null, log);
                    EventSource source = read(feed, names);
                    Pulse pulse = Pulse.open()) {
                if (verify(feed, source, opened.checkpoint())) {
                    turns.publish(store, opened.lastSeq(), () -> {});
                    try (HistoryUpkeep.Running running = upkeep.start()) {
                        follow(store, feed, source, pulse, running);
                        drain(source, pulse);
                        feed.finish();
                        commit(store);
                        running.finish();
                    }
                }
            } catch (ContradictingNodesException e) {
                throw ExportException.ofDivergedHistory("it is of a diverged history: " + e.getMessage(), e);
            } finally {
                turns.publish(null, 0, () -> {});
            }
        }
    }

    private void write(SegmentStore store, RowBatch batch) {
        inTurn(store, batch.checkpoint().lastSeq(), () -> {
            store.write(batch);
            batch.release();
            deleteOld(store, batch.checkpoint().engineTimeNs());
            // A busy stream has no idle moment. One that is read from its past gives finished segments.
            if (isCommitDue() && store.hasFinishedSegment()) {
                commitNow(store);
            }
        });
    }

    /** A store that has failed may have written a part of its rows, so nothing may use it again. */
    private void inTurn(SegmentStore store, long seq, Runnable work) {
        // A query, and the disk, may take any time.
        Pulse.excuseWait();
        turns.publish(store, seq, () -> {
            if (failure != null) {
                throw failure;
            }
            work.run();
        });
    }

    private boolean isCommitDue() {
        return System.nanoTime() - committedNs >= COMMIT_INTERVAL_NS;
    }

    private void commit(SegmentStore store) {
        inTurn(store, 0, () -> commitNow(store));
    }

    private void commitNow(SegmentStore store) {
        boolean hasRows = store.hasUncommitted();
        store.commit();
        if (hasRows) {
            committedNs = System.nanoTime();
            onSound();
            upkeep.wake();
        }
    }

    private void follow(
            SegmentStore store, ExportFeed feed, EventSource source, Pulse pulse, HistoryUpkeep.Running running) {
        long parkNs = PARK_NS;
        long sweptNs = System.nanoTime();
        while (!turns.isClosed()) {
            if (failure != null) {
                throw failure;
            }
            pulse.beat(false);
            int work = source.poll().getAsInt();
            long reachedSeq = feed.reached().lastSeq();
            if (turns.wantedSeq() > turns.storedSeq() && turns.wantedSeq() <= reachedSeq) {
                feed.flush();
            }
            if (work > 0) {
                parkNs = PARK_NS;
                continue;
            }
            boolean isCaughtUp = source.isIdleAtEnd().getAsBoolean();
            boolean isNew = reachedSeq > folder.state().manifest().lastSeq();
            if (isNew ? isCommitDue() : System.nanoTime() - sweptNs > COMMIT_INTERVAL_NS) {
                feed.flush();
                commit(store);
                sweptNs = System.nanoTime();
            }
            if (isCaughtUp && reachedSeq == folder.state().manifest().lastSeq()) {
                onSound();
            }
            if (isCaughtUp) {
                running.onCaughtUp(reachedSeq);
            }
            LockSupport.parkNanos(turns.wantedSeq() > turns.storedSeq() ? PARK_NS / 10 : parkNs);
            parkNs = Math.min(IDLE_PARK_NS, 2 * parkNs);
        }
    }

    /** Reads on to the stream's end, so that the export of a stopped venue is complete. */
    private void drain(EventSource source, Pulse pulse) {
        long beginNs = System.nanoTime();
        while (upkeep.hasExport() && System.nanoTime() - beginNs < MAX_DRAIN_NS) {
            pulse.beat(false);
            if (source.poll().getAsInt() == 0) {
                if (System.nanoTime() - beginNs > MIN_DRAIN_NS
                        && source.isIdleAtEnd().getAsBoolean()) {
                    return;
                }
                LockSupport.parkNanos(PARK_NS);
            }
        }
    }

    private EventSource read(ExportFeed feed, Names names) {
        new PastSurvey(origin.events(), turns::isClosed, names, feed.booksSeq())
                .learnOwners(feed.begin().place());
        return origin.events().apply(feed.begin().place(), feed);
    }

    /** Rows may stay a tenth of their time longer, so that it need not search after every write. */
    private void deleteOld(SegmentStore store, long nowNs) {
        if (nowNs < store.manifest().start().afterNs() && folder.isWriter()) {
            store.retain(retention -> retention.beginNoLaterThan(nowNs));
        }
        if (limits.keep() == null || !folder.isWriter() || System.nanoTime() - retentionRestsUntilNs < 0) {
            return;
        }
        // A leader's wrong clock must not make all rows old.
        long keepNs = limits.keep().toNanos();
        long beforeNs = Math.min(nowNs, TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())) - keepNs;
        if (beforeNs - Math.min(MAX_SURPLUS_NS, keepNs / 10) > deletedNs) {
            long beginNs = System.nanoTime();
            long previousNs = deletedNs;
            deletedNs = beforeNs;
            store.retain(retention -> {
                if (upkeep.mayDelete() && retention.deleteBefore(beforeNs)) {
                    deletedNs = previousNs;
                    retentionRestsUntilNs = 2 * System.nanoTime() - beginNs;
                }
            });
        }
    }

    /**
     * Reads up to the end of the store, where the feed compares cluster and running hash. A reader that begins there compares them
     * itself, by its first frame or at the end of the stream. Returns false where the gateway stops first.
     */
    private boolean verify(ExportFeed feed, EventSource source, ExportCheckpoint end) {
        boolean isCheckedByReader = end.lastSeq() > 0 && !feed.isRebuilding();
        while (isCheckedByReader ? feed.reached().lastSeq() == end.lastSeq() : feed.isRebuilding()) {
            if (turns.isClosed()) {
                return false;
            }
            if (source.poll().getAsInt() > 0) {
                end.checkCluster(feed.reached().clusterId());
            } else if (!source.isIdleAtEnd().getAsBoolean()) {
                LockSupport.parkNanos(PARK_NS / 10);
            } else if (isCheckedByReader) {
                break;
            } else {
                throw ExportException.ofDivergedHistory(
                        "it has " + end.lastSeq() + " events, more than the stream", null);
            }
        }
        return true;
    }
}
