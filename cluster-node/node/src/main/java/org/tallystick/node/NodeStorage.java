package org.tallystick.node;

import io.aeron.Aeron;
import io.aeron.cluster.NodeStateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.access.NodeCredentials;
import org.tallystick.node.storage.ArchiveCatalog;
import org.tallystick.node.storage.DataCheck;
import org.tallystick.node.storage.DataFolder;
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

    /** Whether what the archive has recorded was forced to the disk. */
    public final boolean isSynced;
    /** Most memory for the copy of a snapshot, in bytes. */
    public final long snapshotCopyLength;

    /** What was noted before the start, null where nothing was. */
    public final HighWaterMark mark;

    private final HighWaterMarkRecorder recorder;
    /** Recordings of snapshots that are invalid and were still there at the start. */
    public final List<Long> invalidSnapshots;

    private long clusterId;

    /** What the catalog said last of the log's recording; null while there is none. */
    private Recording log;

    private long snapshotOrders;
    private long logEndAtStart;
    private List<LogEntries.Snapshot> unfinished;

    private NodeStorage(
            DataFolder folder,
            NodeConfig node,
            StorageConfig config,
            HighWaterMarkFile file,
            FailStop failStop,
            Consumer<String> say) {
        this.folder = folder;
        this.config = config;
        this.say = say;
        this.credentials = NodeCredentials.of("", node.access().nodeKey());
        this.memberId = node.memberId();
        this.isSynced = node.durability() == Durability.DISK;
        this.snapshotCopyLength = node.snapshots().copyLength();
        this.mark = file.mark();
        this.clusterId = mark == null ? 0 : mark.clusterId();
        ArchiveCatalog catalog = ArchiveCatalog.read(folder.archive());
        this.invalidSnapshots = logEntries().invalidSnapshotRecordings().stream()
                .filter(id -> catalog.find(id) != null)
                .toList();
        this.recorder =
                new HighWaterMarkRecorder(file, ReseedNote.read(folder.path()), folder.cluster(), memberId, failStop);
    }

    /** Checks a folder, repairs what may be repaired, and opens it; throws where the node must not start on it. */
    public static NodeStorage open(
            DataFolder folder, NodeConfig node, StorageConfig config, FailStop failStop, Consumer<String> say) {
        HighWaterMarkFile file = HighWaterMarkFile.read(folder.path(), node.durability() == Durability.DISK);
        DataCheck check = new DataCheck(folder, node.memberId(), config, file);
        check.run().forEach(say);
        NodeStorage storage = new NodeStorage(folder, node, config, file, failStop, say);
        storage.logEndAtStart = check.logEnd();
        storage.snapshotOrders = check.snapshotOrders();
        storage.unfinished = check.unfinishedSnapshots();
        return storage;
    }

    /** Live orders in the snapshot that the node starts from. */
    public long snapshotOrders() {
        return snapshotOrders;
    }

    /** Snapshots over which the last run ended. */
    public List<LogEntries.Snapshot> unfinishedSnapshots() {
        return unfinished;
    }

    long logEndAtStart() {
        return logEndAtStart;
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
        return recorder.isCatchingUp();
    }

    public void say(String text) {
        say.accept(text);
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

    /** Writes high-water marks on a thread of its own: forcing one to the disk takes milliseconds. The newest counts. */
    static final class HighWaterMarkRecorder implements AutoCloseable {
        private final HighWaterMarkFile file;
        private final Path clusterFolder;
        private final ReseedNote reseed;
        private final FailStop failStop;
        private final AtomicReference<HighWaterMark> next = new AtomicReference<>();
        private final Thread thread;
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
            thread = new Thread(this::run, "exchange-mark-" + memberId);
            thread.setDaemon(true);
            thread.start();
        }

        /** Whether the folder was emptied and does not hold again what it had. */
        boolean isCatchingUp() {
            return isCatchingUp;
        }

        /** Hands over a mark to be written; its candidate term is filled in here. */
        void offer(HighWaterMark mark) {
            next.set(mark);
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
                    if (mark != null) {
                        file.write(withVote(mark));
                        if (isCatchingUp && reseed.settle(mark.logPosition())) {
                            isCatchingUp = false;
                        }
                    } else if (isLast) {
                        return;
                    } else {
                        LockSupport.park(this);
                    }
                }
            } catch (Throwable e) {
                failStop.fail("the high-water mark", e);
            } finally {
                if (nodeState != null) {
                    nodeState.close();
                }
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
