package org.tallystick.node;

import io.aeron.Aeron;
import io.aeron.cluster.NodeStateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.access.NodeCredentials;
import org.tallystick.node.storage.ArchiveCatalog;
import org.tallystick.node.storage.DataCheck;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.EventForcer;
import org.tallystick.node.storage.HighWaterMarkFile;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.ReseedNote;
import org.tallystick.node.storage.StorageConfig;
import org.tallystick.node.storage.StorageException;
import org.tallystick.node.storage.TermBases;

/** A node's data on the disk, checked before anything of Aeron started on it, and its high-water mark. */
public final class NodeStorage implements AutoCloseable {
    private final DataFolder folder;
    public final StorageConfig config;
    private final Consumer<String> say;
    public final int memberId;

    /** What the node shows to the archives of its peers. */
    public final NodeCredentials credentials;

    /** Whether the log is forced to the disk as it is recorded, and the events before anything relies on them. */
    public final boolean isSynced;
    /** Most memory for the copy of a snapshot, in bytes. */
    public final long snapshotCopyLength;

    /** Most memory for reports that their rings have evicted, in bytes. */
    public final long reportBacklog;

    /** What was noted before the start, null where nothing was. */
    public final HighWaterMark mark;

    private final HighWaterMarkRecorder recorder;
    /** Recordings of snapshots that are invalid and were still there at the start. */
    public final List<Long> invalidSnapshots;

    private long clusterId;

    /** What the catalog said last of the log's recording; null while there is none. */
    private Recording log;

    /** What the check before the start has found. */
    public final DataCheck atStart;

    /** How far the snapshot or the high-water mark relied on the event recording at the start. */
    final long reliedEventPosition;

    /** Checks a folder, repairs what may be repaired, and opens it; throws where the node must not start on it. */
    public NodeStorage(
            DataFolder folder, NodeConfig node, StorageConfig config, FailStop failStop, Consumer<String> say) {
        HighWaterMarkFile file = HighWaterMarkFile.read(folder.path(), node.durability() == Durability.DISK);
        this.atStart = new DataCheck(folder, node.memberId(), config, file);
        atStart.run().forEach(say);
        this.reliedEventPosition = atStart.reliedEventPosition();
        this.folder = folder;
        this.config = config;
        this.say = say;
        this.credentials = NodeCredentials.of("", node.access().nodeKey());
        this.memberId = node.memberId();
        this.isSynced = node.durability() == Durability.DISK;
        this.snapshotCopyLength = node.snapshots().copyLength();
        this.reportBacklog = node.buffers().reportBacklog();
        this.mark = file.mark();
        this.clusterId = mark == null ? 0 : mark.clusterId();
        ArchiveCatalog catalog = ArchiveCatalog.read(folder.archive());
        this.invalidSnapshots = logEntries().invalidSnapshotRecordings().stream()
                .filter(id -> catalog.find(id) != null)
                .toList();
        this.recorder =
                new HighWaterMarkRecorder(file, ReseedNote.read(folder.path()), folder.cluster(), memberId, failStop);
    }

    public Path archiveFolder() {
        return folder.archive();
    }

    public LogEntries logEntries() {
        return new LogEntries(folder.cluster());
    }

    /** Where the log's recording ends, as the archive noted it when it stopped it; while it records, the end of all. */
    public long logEnd() {
        Recording now = log();
        return now == null || !now.isStopped() ? Long.MAX_VALUE : now.stopPosition();
    }

    /** Lets the last terms begin where the log has them; answers whether their list has changed. */
    boolean correctTerms() {
        return TermBases.correct(logEntries(), log());
    }

    private Recording log() {
        log = log == null ? null : ArchiveCatalog.readAgain(log);
        if (log == null) {
            log = ArchiveCatalog.read(folder.archive()).find(logEntries().logRecordingId());
        }
        return log;
    }

    /** Whether the folder was emptied and does not hold again what it had: the node must not be elected. */
    boolean isCatchingUp() {
        return recorder.isCatchingUp;
    }

    public void say(String text) {
        say.accept(text);
    }

    /** The archive has begun to record the event stream. What a killed node left in the page cache is forced too. */
    public void onEventRecording(Recording events) {
        if (isSynced) {
            recorder.events = new EventForcer(events, reliedEventPosition);
        }
    }

    /** Has another thread force the events up to a position that is recorded. Closing waits for that. */
    public void forceEvents(long position) {
        if (isSynced) {
            recorder.force(position);
        }
    }

    /** Forces events that nobody waits for. Members take turns, so that they do not hold up their logs at the same moment. */
    public void forceEventsInTurn(long position) {
        if (isSynced) {
            recorder.forceInTurn(position);
        }
    }

    /** Whether the events up to a position are as durable as the log. Throws if the node has failed before that. */
    public boolean areEventsForced(long position) {
        if (!isSynced || recorder.events.forcedPosition() >= position) {
            return true;
        }
        recorder.failStop.check();
        return false;
    }

    public void note(HighWaterMark newer) {
        recorder.offer(newer);
    }

    /** Throws where the cluster id of the log, 0 before the genesis, is not the one that was noted. */
    public void checkCluster(long found) {
        if (found != 0 && clusterId == 0) {
            clusterId = found;
        } else if (found != clusterId) {
            throw new StorageException("the log is that of cluster " + Long.toHexString(found)
                    + ", this folder's high-water mark that of cluster " + Long.toHexString(clusterId)
                    + ": the folder holds another cluster's data. Put back its own, or reseed the node:"
                    + " tally cluster reseed");
        }
    }

    @Override
    public void close() {
        recorder.close();
    }

    /** Forces events and then writes their high-water mark, on a thread of its own. The newest mark counts. */
    static final class HighWaterMarkRecorder implements AutoCloseable {
        /** Five turns fit between two timer events. */
        private static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(16);

        private final HighWaterMarkFile file;
        private final Path clusterFolder;
        private final ReseedNote reseed;
        private final FailStop failStop;
        private final AtomicReference<HighWaterMark> next = new AtomicReference<>();
        private final AtomicLong eventsToForce = new AtomicLong();
        private final Thread thread;
        private final long turnDelayNs;

        /** Null with durability memory, and until the events are recorded. */
        private volatile EventForcer events;

        private volatile long eventsInTurn;
        private volatile boolean isClosing;
        private volatile boolean isCatchingUp;
        private NodeStateFile nodeState;

        /** The consensus module notes its votes in {@code clusterFolder}; a reseed's note goes once the marks reach it. */
        HighWaterMarkRecorder(
                HighWaterMarkFile file, ReseedNote reseed, Path clusterFolder, int memberId, FailStop failStop) {
            this.file = file;
            this.reseed = reseed;
            this.isCatchingUp = reseed.exists();
            this.clusterFolder = clusterFolder;
            this.failStop = failStop;
            turnDelayNs = (memberId + 1) * TURN_NS;
            thread = new Thread(this::run, "exchange-mark-" + memberId);
            thread.setDaemon(true);
            thread.start();
        }

        /** Hands over a mark to be written; its candidate term is filled in here. */
        void offer(HighWaterMark mark) {
            next.set(mark);
            LockSupport.unpark(thread);
        }

        void forceInTurn(long eventPosition) {
            eventsInTurn = eventPosition;
            LockSupport.unpark(thread);
        }

        void force(long eventPosition) {
            eventsToForce.set(eventPosition);
            LockSupport.unpark(thread);
        }

        @Override
        public void close() {
            isClosing = true;
            LockSupport.unpark(thread);
            boolean isInterrupted = false;
            while (thread.isAlive()) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    isInterrupted = true;
                }
            }
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }

        private void run() {
            try {
                while (true) {
                    boolean isLast = isClosing;
                    HighWaterMark mark = next.getAndSet(null);
                    if (events != null) {
                        events.force(Math.max(eventsToForce.get(), mark == null ? 0 : mark.eventPosition()));
                    }
                    if (mark != null) {
                        file.write(withVote(mark));
                        if (isCatchingUp && reseed.settle(mark.logPosition())) {
                            isCatchingUp = false;
                        }
                    } else if (isLast) {
                        return;
                    } else if (events != null && eventsInTurn > events.forcedPosition()) {
                        // Any other request ends this wait.
                        LockSupport.parkNanos(this, turnDelayNs);
                        events.force(eventsInTurn);
                    } else {
                        LockSupport.park(this);
                    }
                }
            } catch (Throwable e) {
                failStop.fail("the high-water mark", e);
            } finally {
                CloseHelper.closeAll(nodeState, events);
            }
        }

        /** The consensus module writes its votes first: what is read here it will never vote below again. */
        private HighWaterMark withVote(HighWaterMark mark) throws IOException {
            if (nodeState == null && Files.exists(clusterFolder.resolve(NodeStateFile.FILENAME))) {
                nodeState = new NodeStateFile(clusterFolder.toFile(), false, 0);
            }
            long candidateTermId = nodeState == null
                    ? Aeron.NULL_VALUE
                    : nodeState.candidateTerm().candidateTermId();
            return new HighWaterMark(
                    mark.clusterId(),
                    mark.memberId(),
                    mark.isSynced(),
                    mark.logPosition(),
                    mark.leadershipTermId(),
                    candidateTermId,
                    mark.eventPosition(),
                    mark.eventSeq(),
                    mark.runningHash(),
                    mark.notedAtNs());
        }
    }
}
