package org.tallystick.archive.seal;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealGenerations;
import org.tallystick.archive.proof.SealState;
import org.tallystick.archive.proof.SealedRestore;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.Text;
import org.tallystick.base.Pulse;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.FrameReader;
import org.tallystick.codecs.events.BlockEndedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.schema.Names;

/**
 * Seals the events that a majority of its sources has. It signs at the end of a block, and when it ends. Every
 * checkpoint costs disk space forever, so blocks in which nothing else happened share one checkpoint a minute. It
 * follows a restored exchange into a new generation.
 *
 * <p>The record alone decides which blocks are due for a checkpoint. So each of several sealers can extend the others'
 * checkpoints at those blocks without reading events, also those of a time in which it was down. A checkpoint elsewhere, such as
 * that of a sealer's stop, needs the events of one tile.
 */
public final class Sealer {
    private static final long LEAST_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long IDLE_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    /** When no block ends for so long, the exchange has stopped, and its last events are signed as they are. */
    private static final long NO_BLOCK_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long PROGRESS_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long SHORTEST_PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final SealWriter writer;
    private final Duration patience;
    private final JobProgress progress;
    private Runnable onFirstCheckpoint = () -> {};
    private final FrameReader frames = new FrameReader(new Events());
    private List<SealSource> backups = List.of();

    /** Where it last went back to, until it signs again. */
    private Fork fork;

    private long position;
    private long logTimeNs;
    private long clusterId;
    private boolean hasBlockEnded;

    /** Whether the sources were seen to be of the seal's exchange. */
    private boolean isConfirmed;

    private boolean isCheckpointDue = true;

    /** Whether the open block has another event than its end. */
    private boolean isBlockActive;

    private long blockTimeNs;
    private long signedNs = System.nanoTime() - IDLE_INTERVAL_NS;
    private long blockNs = System.nanoTime();
    private volatile long shownNs = blockNs;
    private volatile boolean isStopped;
    private volatile String obstacle = "it has not read a node yet";
    private volatile Status status;

    /**
     * How far a sealer is. Times are log times, and 0 before the first event.
     *
     * @param eventSeq the last event in the tree
     * @param eventTimeNs its time
     * @param signedSeq the last event that a checkpoint covers
     * @param signedTimeNs its time
     */
    public record Status(long eventSeq, long eventTimeNs, long signedSeq, long signedTimeNs) {}

    /** Without a majority for so long, a single run fails, and one that follows says so. */
    public Sealer(SealWriter writer, Duration patience, JobProgress progress) {
        this.writer = writer;
        this.patience = patience;
        this.progress = progress;
        SealState state = writer.state();
        if (state != null) {
            continueAt(state.place(), state.logTimeNs());
        }
        publishStatus();
    }

    private void continueAt(Checkpoint place, long timeNs) {
        position = place.position();
        logTimeNs = timeNs;
        blockTimeNs = timeNs;
        // The place may be inside a block, whose end another sealer signs.
        isBlockActive = true;
        frames.continueAt(place.nextSeq(), place.runningHash());
    }

    /** {@return its progress, which it updates five times a second} For any thread. */
    public Status status() {
        return status;
    }

    private void publishStatus() {
        SealState signed = writer.state();
        status = signed == null
                ? new Status(frames.nextSeq() - 1, logTimeNs, 0, 0)
                : new Status(frames.nextSeq() - 1, logTimeNs, signed.size(), signed.logTimeNs());
    }

    /** Stops the sealer from another thread. */
    public void stop() {
        isStopped = true;
    }

    /** Why it cannot seal now, or null; for any thread. */
    public String obstacle() {
        String why = obstacle;
        return why == null && System.nanoTime() - shownNs > 2 * NO_BLOCK_NS ? "the sealer's thread has stalled" : why;
    }

    /** Seals from running nodes. If they have purged the next event, it first seals what the backups have. */
    public void run(List<SealSource> nodes, List<SealSource> backups, boolean isFollowing) {
        this.backups = backups;
        try {
            try {
                seal(nodes, isFollowing);
            } catch (EventsPurgedException e) {
                if (backups.isEmpty()) {
                    throw e;
                }
                progress.onNotice(
                        "the nodes have purged event " + frames.nextSeq() + "; reading " + backups.get(0).name);
                seal(backups, false);
                seal(nodes, isFollowing);
            }
            if (writer.refusal() != null && !isStopped) {
                throw new IllegalStateException(writer.refusal());
            }
        } catch (EventsPurgedException e) {
            throw new IllegalStateException(
                    "the seal needs the events from " + frames.nextSeq() + " on, and those before " + e.oldestSeq()
                            + " were purged. Name a backup that has them with --dir",
                    e);
        } catch (ContradictingNodesException e) {
            throw new IllegalStateException(
                    e.getMessage() + ". The seal stops at event " + (frames.nextSeq() - 1)
                            + ", and its checkpoints remain valid. No restore in this record explains the difference;"
                            + " if it was purged since one, name a backup with --dir. Otherwise, if the record is the right one,"
                            + " notify the participants, and begin a new tree: run this command with --generation "
                            + (writer.number() + 1),
                    e);
        }
    }

    private void seal(List<SealSource> sources, boolean isFollowing) {
        boolean isDone = false;
        while (!isDone) {
            try {
                isDone = sealUntilFork(sources, isFollowing);
            } catch (EventsPurgedException e) {
                if (!rewindToFork(sources)) {
                    throw e;
                }
            } catch (ContradictingNodesException e) {
                if (!rewindToFork(sources) && !rewindToFork(backups)) {
                    throw e;
                }
            }
        }
    }

    /** Returns whether a restore has lost sealed events, so that the seal continues before them. */
    private boolean rewindToFork(List<SealSource> sources) {
        Fork found = writer.state() == null ? null : Fork.find(writer.signed(), sources, backups);
        if (found == null || found.equals(fork)) {
            return false;
        }
        fork = found;
        progress.onNotice("a restore has lost the sealed events "
                + found.place().nextSeq() + " to " + writer.state().size());
        writer.rewind(found);
        continueAt(found.place(), found.logTimeNs());
        return true;
    }

    /** Returns false if the sources must be read again, from a fork. */
    private boolean sealUntilFork(List<SealSource> sources, boolean isFollowing) {
        IdleStrategy idle = new BackoffIdleStrategy(0, 0, SHORTEST_PAUSE_NS, LONGEST_PAUSE_NS);
        try (Majority majority = new Majority(sources, progress);
                Pulse pulse = Pulse.open()) {
            long heardNs = System.nanoTime();
            long searchNs = heardNs;
            long busyNs = heardNs;
            boolean isWaitTold = false;
            RuntimeException failure = null;
            while (!isStopped && failure == null) {
                pulse.beat(majority.isCaughtUp());
                long nowNs = System.nanoTime();
                int work = majority.poll(place(), logTimeNs, nowNs);
                if (addAgreed(majority)) {
                    heardNs = System.nanoTime();
                    isWaitTold = false;
                    obstacle = writer.refusal();
                }
                signIfDue(nowNs, nowNs - blockNs >= NO_BLOCK_NS);
                show(majority, nowNs, heardNs);
                failure = failureOf(majority, isFollowing);
                if (failure == null && nowNs - searchNs >= 0 && majority.isShort()) {
                    pulse.beat(false);
                    if (rewindToFork(sources)) {
                        return false;
                    }
                    searchNs = System.nanoTime() + NO_BLOCK_NS;
                }
                // A restored node can be read shortly before it has recorded the restore.
                busyNs = writer.refusal() != null && majority.isCaughtUp() ? busyNs : nowNs;
                if (isFollowing ? nowNs - busyNs > patience.toNanos() : majority.isAtEnd(frames.nextSeq())) {
                    break;
                }
                if (!isWaitTold && work == 0 && nowNs - heardNs >= patience.toNanos()) {
                    isWaitTold = true;
                    String wait = "no majority has given event " + frames.nextSeq() + " for " + patience.toSeconds()
                            + " s (" + majority.describe() + ")";
                    if (isFollowing) {
                        progress.onNotice(wait + "; waiting");
                    } else {
                        failure = new IllegalStateException(wait + ". Stopped nodes are sealed with --dir");
                    }
                }
                idle.idle(work);
            }
            isConfirmed |= failure == null && majority.isCaughtUp();
            sign();
            if (failure != null) {
                throw failure;
            }
            if (majority.lastSeq() > 0 && majority.lastSeq() < frames.nextSeq() - 1 && !isFollowing) {
                progress.onNotice("this record ends at event " + majority.lastSeq() + ", before the end of the seal");
            }
            return true;
        }
    }

    /** One that follows waits for nodes that are only unreadable. */
    private static RuntimeException failureOf(Majority majority, boolean isFollowing) {
        RuntimeException failure = majority.failureOfMost(ContradictingNodesException.class);
        failure = failure == null ? majority.failureOfMost(EventsPurgedException.class) : failure;
        if (failure == null && !isFollowing && majority.failureOfMost(RuntimeException.class) != null) {
            return new IllegalStateException("too few nodes can be read (" + majority.describe() + ")");
        }
        return failure;
    }

    private boolean addAgreed(Majority majority) {
        long before = frames.nextSeq();
        for (Transactions next = majority.next(before); next != null; next = majority.next(frames.nextSeq())) {
            try {
                position = next.readFirst(frames);
            } catch (EventStreamException e) {
                throw (ContradictingNodesException) new ContradictingNodesException(e.getMessage()).initCause(e);
            }
            isConfirmed = true;
            if (hasBlockEnded) {
                hasBlockEnded = false;
                onBlockEnd();
            }
        }
        return frames.nextSeq() > before;
    }

    private void onBlockEnd() {
        boolean isNewMinute = logTimeNs / IDLE_INTERVAL_NS != blockTimeNs / IDLE_INTERVAL_NS;
        if (isNewMinute || isBlockActive) {
            writer.noteSize();
            isCheckpointDue = true;
        }
        isBlockActive = false;
        blockTimeNs = logTimeNs;
        blockNs = System.nanoTime();
        signIfDue(blockNs, true);
    }

    private void signIfDue(long nowNs, boolean isGoodPlace) {
        if (isGoodPlace && nowNs - signedNs >= (isCheckpointDue ? LEAST_INTERVAL_NS : IDLE_INTERVAL_NS + NO_BLOCK_NS)) {
            sign();
        }
    }

    /** Sets what runs after the first checkpoint of a new tree. Call it before the sealer runs. */
    public void onFirstCheckpoint(Runnable listener) {
        onFirstCheckpoint = listener;
    }

    /** The origin names the cluster, so nothing is signed before its genesis. */
    private void sign() {
        SealState state = writer.state();
        if (isConfirmed && writer.refusal() == null && writer.hasUnsigned() && (state != null || clusterId != 0)) {
            writer.sign(clusterId, place(), logTimeNs);
            if (state == null) {
                onFirstCheckpoint.run();
            } else if (!state.checkpoint()
                    .origin()
                    .equals(writer.state().checkpoint().origin())) {
                announce(state, writer.signed());
            }
            fork = null;
            isCheckpointDue = false;
            signedNs = System.nanoTime();
        }
    }

    private void announce(SealState before, SealFolder now) {
        List<SealedRestore> restores = now.state().restores();
        SealFolder kept = new SealGenerations(now).find(before.checkpoint().origin());
        progress.onNotice((restores.equals(before.restores())
                        ? ""
                        : restores.get(restores.size() - 1).text() + "; ")
                + "the seal now signs as " + now.checkpoint().origin()
                + (kept.key().key().equals(now.key().key()) ? "" : ", WITH ANOTHER SIGNING KEY")
                + ". Give the participants its " + SealFolder.PUBLIC_KEY + ". The earlier generation stays in "
                + kept.path());
    }

    private Checkpoint place() {
        return new Checkpoint(position, frames.nextSeq(), frames.runningHash());
    }

    private void show(Majority majority, long nowNs, long heardNs) {
        if (nowNs - shownNs >= PROGRESS_NS) {
            shownNs = nowNs;
            publishStatus();
            if (majority.isCaughtUp()) {
                obstacle = writer.refusal();
            } else if (nowNs - heardNs >= NO_BLOCK_NS) {
                obstacle = "no majority gives event " + frames.nextSeq() + " (" + majority.describe() + ")";
            }
            long done = frames.nextSeq() - 1;
            if (majority.lastSeq() > done) {
                progress.onProgress("sealing", "events", done, majority.lastSeq());
            } else {
                progress.onProgress("sealing, at event " + Text.count(done), "", done, 0);
            }
        }
    }

    private final class Events implements EventHandler {
        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer frame, int offset, int length) {
            writer.add(seq, topic, templateId, frame, offset, length);
            hasBlockEnded |= templateId == BlockEndedDecoder.TEMPLATE_ID;
            isBlockActive |= templateId != BlockEndedDecoder.TEMPLATE_ID;
            isCheckpointDue |= isBlockActive;
            if (templateId == GenesisAppliedDecoder.TEMPLATE_ID) {
                Names names = new Names();
                names.learn(templateId, frame, offset);
                clusterId = names.clusterId();
                writer.requireCluster(clusterId);
            }
        }

        @Override
        public void onCommit(FrameHeaderDecoder header) {
            logTimeNs = header.logTime();
        }
    }
}
