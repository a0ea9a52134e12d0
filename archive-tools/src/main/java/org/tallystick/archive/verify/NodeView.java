package org.tallystick.archive.verify;

import io.aeron.Aeron;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.RunningFile;
import org.tallystick.node.storage.ArchiveCatalog;
import org.tallystick.node.storage.EventRecording;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.HighWaterMarkFile;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingEnd;
import org.tallystick.node.storage.RecordingFrames;
import org.tallystick.node.storage.StorageException;

/**
 * A node's folder with whatever can be read of it; the rest is null or empty. A running node is seen up to what was
 * committed and recorded when it was opened. A backup is seen as a stopped node without the small files.
 */
final class NodeView implements NodeSource {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    final Path path;
    /** Null for a node. */
    final Backup backup;

    /** The file {@code recording.log}. */
    final LogEntries list;
    /** Whether the node ended without closing anything. */
    final boolean wasKilled;
    /** Why there is no event stream; null where there is one, or none was found. */
    String noEvents;

    final Checked<List<LogEntries.Entry>> logEntries;

    private final boolean isLive;
    private final Checked<HighWaterMarkFile> markFile;
    private final Checked<ArchiveCatalog> catalog;
    private final List<LogEntries.Snapshot> snapshots;
    private final Recording log;
    private Recording events;
    private long eventLimit;

    /** The first hole in the events after those that were forced to the disk; null if there is none. */
    private RecordingEnd unforcedEnd;

    private volatile long committed;

    /** Something that was read, and what is wrong with it. */
    record Checked<T>(T value, List<String> damages) {}

    private NodeView(Path path) {
        this.path = path;
        this.backup = null;
        this.list = new LogEntries(NodeFolder.cluster(path));
        this.isLive = RunningFile.read(path).map(RunningFile::isAlive).orElse(false);
        this.wasKilled = !isLive && RunningFile.read(path).isPresent();
        // Before all else: what a running node records meanwhile lies behind it.
        this.markFile = read(damages -> {
            HighWaterMarkFile file = HighWaterMarkFile.read(path, false);
            if (file.damagedSlots() > 0) {
                damages.accept(file.damagedSlots() + " slots have wrong checksums");
            }
            return file;
        });
        this.logEntries = read(list::entries);
        this.catalog = read(damages -> ArchiveCatalog.read(NodeFolder.archive(path), damages));
        this.snapshots = LogEntries.snapshots(logEntries.value);
        this.log = findLog();
        try {
            this.events = EventRecording.find(recordings());
        } catch (StorageException e) {
            this.noEvents = e.getMessage();
        }
        findLimits();
    }

    NodeView(Backup backup) {
        this.path = backup.path();
        this.backup = backup;
        this.list = null;
        this.isLive = false;
        this.wasKilled = false;
        this.markFile = null;
        this.catalog = null;
        this.logEntries = new Checked<>(List.of(), List.of());
        this.snapshots = backup.snapshots();
        this.log = backup.log();
        this.events = backup.events();
        this.committed = backup.committed();
    }

    /** @throws StorageException where it is not a node's folder */
    static NodeView open(Path path) {
        if (!Files.isDirectory(path)) {
            throw new StorageException(path + " is not a directory: expected a node's data");
        }
        if (!Files.isDirectory(NodeFolder.archive(path)) && !Files.isDirectory(NodeFolder.cluster(path))) {
            throw new StorageException(path + " is not the folder of a node's data: it has no archive folder. Name a"
                    + " node's own folder, not that of the cluster");
        }
        return new NodeView(path);
    }

    /** Reads something. What looks damaged on a running node may be half written, and is read again for a second. */
    <T> Checked<T> read(Function<Consumer<String>, T> reader) {
        long deadlineNs = System.nanoTime() + PATIENCE_NS;
        while (true) {
            List<String> damages = new ArrayList<>();
            T value = reader.apply(damages::add);
            if (damages.isEmpty() || !isLive || System.nanoTime() - deadlineNs >= 0) {
                return new Checked<>(value, damages);
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    @Override
    public String name() {
        return path.toString();
    }

    @Override
    public boolean isLive() {
        return isLive;
    }

    @Override
    public Recording log() {
        return log;
    }

    @Override
    public Recording events() {
        return events;
    }

    @Override
    public List<Recording> recordings() {
        return backup == null ? catalog.value.recordings() : backup.recordings();
    }

    @Override
    public Recording recording(long id) {
        return backup == null ? catalog.value.find(id) : backup.recording(id);
    }

    @Override
    public List<LogEntries.Snapshot> snapshots() {
        return snapshots;
    }

    @Override
    public HighWaterMark mark() {
        return backup == null ? markFile.value.mark() : backup.mark();
    }

    /** The file that states the mark. */
    Path markPath() {
        return backup == null ? markFile.value.path() : path;
    }

    /** The file that lists terms and snapshots. */
    Path listPath() {
        return backup == null ? list.file() : path;
    }

    HighWaterMarkFile markFile() {
        return markFile.value;
    }

    List<String> catalogDamages() {
        return catalog.damages;
    }

    /** Whether a recording ends at what a power loss may leave. The node's next start regenerates the rest. */
    boolean hasUnforcedHole(Recording recording) {
        return unforcedEnd != null && recording.equals(events);
    }

    /** Position up to which a recording is to be read. */
    long limit(Recording recording) {
        if (hasUnforcedHole(recording)) {
            return unforcedEnd.position();
        }
        long stop = recording.isStopped() ? recording.stopPosition() : Long.MAX_VALUE;
        if (isLive && recording.equals(events)) {
            return Math.min(stop, eventLimit);
        }
        return isLive && recording.equals(log) ? Math.min(stop, committed) : stop;
    }

    /** Position up to which a recording is known to have been whole here, as the node noted it elsewhere. */
    long noted(Recording recording) {
        if (recording.equals(events)) {
            return mark() == null ? 0 : mark().eventPosition();
        }
        return recording.equals(log) ? committed : 0;
    }

    @Override
    public long committed() {
        return committed;
    }

    /** The event stream shows that the log was committed up to a position. */
    void hasApplied(long logPosition) {
        if (!isLive) {
            committed = Math.max(committed, logPosition);
        }
    }

    @Override
    public Frames frames(Recording recording, long from, long limit) {
        return new RecordingFrames(recording, from, Math.min(limit, limit(recording)));
    }

    /** Whether a running node has removed a recording since: it does that with snapshots that newer ones replace. */
    boolean hasRemoved(long recordingId) {
        return isLive
                && ArchiveCatalog.read(NodeFolder.archive(path), damage -> {}).find(recordingId) == null;
    }

    private Recording findLog() {
        long id = LogEntries.logRecordingId(logEntries.value);
        if (id != Aeron.NULL_VALUE) {
            return recording(id);
        }
        List<Recording> logs = recordings().stream()
                .filter(recording -> recording.streamId() == Parts.LOG_STREAM
                        && recording.channel().contains("alias=log"))
                .toList();
        return logs.size() == 1 ? logs.get(0) : null;
    }

    private void findLimits() {
        long noted = mark() == null ? 0 : mark().eventPosition();
        committed = mark() == null ? 0 : mark().logPosition();
        if (!snapshots.isEmpty()) {
            committed = Math.max(committed, snapshots.get(0).logPosition());
        }
        if (events == null) {
            return;
        }
        if (!isLive && mark() != null && mark().isSynced() && limit(events) > noted) {
            RecordingEnd end = RecordingEnd.find(events, noted, frames -> {});
            unforcedEnd = end.isTorn() && end.position() >= noted ? end : null;
        }
        eventLimit = Long.MAX_VALUE;
        try (EventReader reader = new EventReader(this)) {
            committed = Math.max(committed, NodeSource.super.committed());
            reader.seekEnd();
            eventLimit = Math.max(noted, reader.position());
        } catch (StorageException e) {
            // The stream is damaged at its end. Its check tells where, up to what was noted.
            eventLimit = noted;
        }
    }
}
