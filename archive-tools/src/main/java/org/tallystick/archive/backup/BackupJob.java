package org.tallystick.archive.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.archive.backup.BackupSources.Source;
import org.tallystick.archive.backup.BackupWriter.Outcome;
import org.tallystick.archive.backup.BackupWriter.Result;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.StartNotices;
import org.tallystick.node.storage.StorageException;

/** Brings a backup up to date from whichever node can continue it, once or again and again. */
public final class BackupJob {
    /** An exchange ends a block each second even where nobody trades. Following it, that alone is copied only so often. */
    public static final Duration IDLE_INTERVAL = Duration.ofMinutes(5);

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long MERGE_RETRY_NS = TimeUnit.MINUTES.toNanos(1);

    private final BackupWriter writer;
    private final BackupSources sources;
    private final JobProgress progress;
    private final Listener listener;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicLong mergeFailures = new AtomicLong();
    private boolean merges;
    private long mergeFromNs = System.nanoTime();
    private Set<String> told = Set.of();
    private volatile Status status;
    private volatile String obstacle = "it has not read a node yet";

    /** Is notified of each new increment. */
    @FunctionalInterface
    public interface Listener {
        void onRun(Backup backup, Result result) throws IOException;
    }

    /**
     * What the job has done.
     *
     * @param newest    null before the backup's first run
     * @param checkedAt when the backup last held all that a running node had, but for idle blocks; null if it never did
     * @param failures  times that no node could be read, or the backup could not be written
     */
    public record Status(Manifest newest, Instant checkedAt, long bytesRead, long bytesWritten, long failures) {}

    /** What one look at the nodes gave: the best outcome of any, null where none could be read. */
    private record Round(Outcome outcome, List<String> problems, boolean isHopeless, boolean areAllLost) {
        Round(Outcome outcome, List<String> problems) {
            this(outcome, problems, false, false);
        }
    }

    public BackupJob(BackupWriter writer, BackupSources sources, JobProgress progress, Listener listener) {
        this.writer = writer;
        this.sources = sources;
        this.progress = progress;
        this.listener = listener;
        this.status = new Status(newest(), null, 0, 0, 0);
    }

    /** For any thread. */
    public Status status() {
        return status;
    }

    /** Why a job that follows does not advance, or null; for any thread. */
    public String obstacle() {
        return obstacle;
    }

    /** Lets the job merge increments in the time between them. Call it before the job runs. */
    public void mergeIncrements() {
        merges = true;
    }

    /** How often a merge met a damaged file or could not be written; for any thread. */
    public long mergeFailures() {
        return mergeFailures.get();
    }

    /** Stops the job after the current increment. Any thread may call it. */
    public void stop() {
        stopped.countDown();
    }

    /** Copies what the nodes have by now; a {@link StorageException} says why none of them could be copied. */
    public void once() throws IOException {
        Round round;
        do {
            round = round(false);
            if (round.outcome == null) {
                throw new StorageException(String.join("\n", round.problems));
            }
            tell(round.problems);
        } while (round.outcome == Outcome.MORE && stopped.getCount() > 0);
        merge(System.nanoTime(), Long.MAX_VALUE);
    }

    /** Runs until it is stopped, or every node has a record that can never continue the backup. */
    public void follow(Duration interval) throws InterruptedException {
        writer.syncInSteps();
        StartNotices start = new StartNotices(progress, System.nanoTime());
        long pauseNs = 0;
        while (!stopsWithin(pauseNs)) {
            long beganNs = System.nanoTime();
            Round round;
            try {
                round = round(true);
            } catch (IOException e) {
                round = new Round(null, List.of(e.getMessage()));
            }
            if (round.isHopeless) {
                throw new StorageException(String.join("\n", round.problems));
            }
            List<String> problems = new ArrayList<>(round.problems);
            if (round.outcome == null) {
                status = new Status(
                        newest(), status.checkedAt, status.bytesRead, status.bytesWritten, status.failures + 1);
                problems.add("the backup does not advance; trying again");
            }
            obstacle = round.outcome == null ? String.join("; ", problems) : null;
            if (!round.areAllLost || !start.explain(problems.get(0), System.nanoTime())) {
                start.end();
                tell(problems);
            }
            if (round.outcome == Outcome.ADDED || round.outcome == Outcome.NOTHING_NEW) {
                merge(beganNs, interval.toNanos());
            }
            pauseNs = round.outcome == Outcome.MORE ? 0 : interval.toNanos() - (System.nanoTime() - beganNs);
            if (round.outcome == null) {
                pauseNs = Math.min(pauseNs, RETRY_NS);
            }
        }
    }

    /** Wakes twice a second, so that a watchdog can tell a long interval from a hang. */
    private boolean stopsWithin(long pauseNs) throws InterruptedException {
        long sliceNs = TimeUnit.MILLISECONDS.toNanos(500);
        long leftNs = pauseNs;
        while (leftNs > 0 && !stopped.await(Math.min(leftNs, sliceNs), TimeUnit.NANOSECONDS)) {
            leftNs -= sliceNs;
        }
        return stopped.getCount() == 0;
    }

    /** Takes at least one step, so that merging keeps up at any interval. A failure never stops the increments. */
    private void merge(long beganNs, long budgetNs) {
        if (!merges || beganNs - mergeFromNs < 0) {
            return;
        }
        try {
            boolean hasMore = true;
            while (hasMore && stopped.getCount() > 0) {
                hasMore = writer.mergeStep() && System.nanoTime() - beganNs < budgetNs;
            }
        } catch (IOException | StorageException e) {
            mergeFailures.incrementAndGet();
            mergeFromNs = System.nanoTime() + MERGE_RETRY_NS;
            progress.onNotice(e.getMessage());
        }
        status = new Status(newest(), status.checkedAt, status.bytesRead, status.bytesWritten, status.failures);
    }

    private Round round(boolean skipsIdle) throws IOException {
        List<String> problems = new ArrayList<>();
        Outcome best = null;
        boolean isHopeless = true;
        int lost = 0;
        for (Source source : sources.inOrder(writer.backup() == null)) {
            NodeSource node = null;
            Result result = null;
            try {
                node = source.look();
                if (skipsIdle && isRecent() && writer.isIdle(node)) {
                    count(Result.of(Outcome.NOTHING_NEW), true);
                    return new Round(Outcome.NOTHING_NEW, problems);
                }
                result = add(node);
            } catch (NodeLostException | UncheckedIOException e) {
                source.disconnect();
                lost += isLost(e) ? 1 : 0;
                problems.add(e.getMessage());
                isHopeless = false;
            } catch (StorageException e) {
                problems.add(e.getMessage());
                // A folder that cannot be opened may be one that is being reseeded.
                isHopeless &= node != null;
            }
            if (result != null) {
                isHopeless = false;
                Outcome outcome = judge(node, result, problems);
                if (outcome == Outcome.ADDED || outcome == Outcome.MORE) {
                    sources.onCopied(source);
                    return new Round(outcome, problems);
                }
                best = best == null ? outcome : best;
            }
            sources.putLast(source);
            if (stopped.getCount() == 0) {
                return new Round(Outcome.NOTHING_NEW, problems);
            }
        }
        return new Round(best, problems, isHopeless, best == null && lost > 0 && lost == problems.size());
    }

    private static boolean isLost(RuntimeException failure) {
        return failure instanceof NodeLostException;
    }

    private Result add(NodeSource node) throws IOException {
        try {
            return writer.add(node, progress);
        } catch (IOException e) {
            throw new IOException(
                    "cannot write the backup: " + e.getMessage()
                            + ". Its finished increments are safe, and the next one continues after them",
                    e);
        }
    }

    /** Counts an attempt and returns its outcome, or null for a failure. */
    private Outcome judge(NodeSource node, Result result, List<String> problems) throws IOException {
        count(result, result.outcome() == Outcome.ADDED && result.shortfall() == null && node.isLive());
        writer.problems().stream().filter(each -> !problems.contains(each)).forEach(problems::add);
        if (result.bytesWritten() > 0) {
            listener.onRun(writer.backup(), result);
        }
        if (result.shortfall() != null) {
            problems.add(result.shortfall());
            return null;
        }
        if (result.outcome() == Outcome.BEHIND) {
            problems.add(Continuity.behind(node, newest()));
            // A live node will catch up, or show that its history has diverged.
            return node.isLive() ? Outcome.BEHIND : null;
        }
        return result.outcome();
    }

    private void count(Result result, boolean isUpToDate) {
        status = new Status(
                newest(),
                isUpToDate ? Instant.now() : status.checkedAt,
                status.bytesRead + result.bytesRead(),
                status.bytesWritten + result.bytesWritten(),
                status.failures + (writer.problems().isEmpty() ? 0 : 1));
    }

    private boolean isRecent() {
        Backup backup = writer.backup();
        return backup != null
                && Duration.between(backup.manifest().recordTime(), Instant.now())
                                .abs()
                                .compareTo(IDLE_INTERVAL)
                        < 0;
    }

    private Manifest newest() {
        return writer.backup() == null ? null : writer.backup().manifest();
    }

    /** Reports each problem once for as long as it lasts. */
    private void tell(List<String> problems) {
        problems.stream().filter(problem -> !told.contains(problem)).forEach(progress::onNotice);
        told = new HashSet<>(problems);
    }
}
