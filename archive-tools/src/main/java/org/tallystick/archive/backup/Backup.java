package org.tallystick.archive.backup;

import io.aeron.Aeron;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.tallystick.archive.backup.Manifest.Part;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.storage.EventStreamPoint;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * A backup as of one of its increments (called runs in the API), read like a stopped node. Opening costs the same at
 * any age, because older increments are inspected only when they are read. A file that is then missing or damaged is
 * named by a {@link StorageException}. It stays readable while its increments are merged.
 */
public final class Backup implements NodeSource {
    private static final long LOG_ID = 0;
    private static final long EVENTS_ID = 1;
    private static final long FIRST_SNAPSHOT_ID = 2;

    final BackupFolder folder;
    private final ManifestFile newestFile;
    private final Manifest newest;
    private final Recording log;
    private final Recording events;
    private List<LogEntries.Snapshot> snapshots;
    private List<Recording> recordings;
    private volatile long checkedVersion;

    Backup(BackupFolder folder, long run) {
        this(folder, folder.read(run));
    }

    private Backup(BackupFolder folder, ManifestFile newestFile) {
        this.folder = folder;
        this.newestFile = newestFile;
        this.newest = newestFile.manifest();
        this.checkedVersion = folder.version();
        this.log = recording(LOG_ID, Manifest::log);
        this.events = recording(EVENTS_ID, Manifest::events);
    }

    /** Whether a folder is a backup, or a part of one. */
    public static boolean isOne(Path path) {
        return Files.isDirectory(path.resolve(BackupFolder.MANIFESTS).resolve("000"))
                || Files.isDirectory(
                        path.resolve(BackupFolder.DATA).resolve("000").resolve("000"))
                || Files.isDirectory(path.resolve(BackupFolder.DRAFTS))
                        && Files.exists(path.resolve(BackupFolder.LOCK));
    }

    /** Whether a folder is a backup with at least one complete increment. */
    public static boolean hasIncrement(Path path) {
        return new BackupFolder(path).newestRun() > 0;
    }

    /** Opens a backup up to its newest manifest; a {@link StorageException} names a file that this increment lacks. */
    public static Backup open(Path path) {
        return open(path, false, JobProgress.NONE);
    }

    /**
     * Opens a backup, and reports newer increments that it leaves out.
     *
     * @param takesLastComplete whether an increment with a missing or damaged file ends the backup instead of being
     *                          rejected; all files are read to find it
     */
    public static Backup open(Path path, boolean takesLastComplete, JobProgress progress) {
        if (!isOne(path)) {
            throw new StorageException(path
                    + (Files.isDirectory(path)
                            ? " is not a backup: it has no manifests"
                            : " is not a directory: expected a backup"));
        }
        BackupFolder folder = new BackupFolder(path);
        long run = folder.newestRun();
        if (run == 0) {
            throw new StorageException(folder.manifestFile(1)
                    + " is missing: no increment of the backup has finished, or its manifests were not copied");
        }
        if (takesLastComplete) {
            return new Backup(folder, new BackupCheck(folder, progress).lastComplete(run));
        }
        ManifestFile last = folder.checkComplete(run);
        if (!folder.dataFiles(run + 1, run + 1).isEmpty() && folder.newestRun() == run) {
            progress.onNotice(folder.manifestFile(run + 1)
                    + " is missing, though that increment has data: it has not finished, or its"
                    + " manifest was not copied. The backup ends with increment " + run + ", at event "
                    + folder.manifest(run).eventSeq());
        }
        return new Backup(folder, last);
    }

    /** Opens the folder of a backup or of a node, whichever it is. */
    public static NodeSource orNode(Path path) {
        return isOne(path) ? open(path) : NodeFolder.open(path);
    }

    @Override
    public Path path() {
        return folder.path;
    }

    public long clusterId() {
        return newest.clusterId();
    }

    /** When its last increment was completed. */
    public Instant createdAt() {
        return Instant.parse(newest.createdAt());
    }

    /** The manifest of its last increment, which includes any that are merged with it. */
    public Manifest manifest() {
        return newest;
    }

    /** The manifest of an increment as it was added, from 1 to the last. A merge may have replaced its files. */
    public Manifest manifest(long run) {
        return folder.original(run).manifest();
    }

    /** Settings, seal and file-based tokens, as of its last increment, or of a later one that was merged with it since. */
    public Attachments attachments() {
        return new Attachments(folder, newestFile.attachments());
    }

    /** The manifest of the single or merged increment that holds a log position, or of the last increment. */
    public Manifest manifestAt(long logPosition) {
        return folder.manifest(folder.runAt(Manifest::log, logPosition, newest.run()));
    }

    /** Checks every file against its SHA-256, and all frames, entries, events and snapshots in them. */
    public void verify(JobProgress progress) {
        new BackupCheck(folder, progress).runs(newest);
    }

    /** The same for only those files of one of its recordings that hold a range, which must lie within it. */
    public void verify(Recording recording, long from, long to, JobProgress progress) {
        if (from < recording.startPosition() || to > recording.stopPosition()) {
            throw new StorageException(Text.of(
                    "%s holds %s from position %,d to %,d, not from %,d to %,d",
                    name(), what(recording), recording.startPosition(), recording.stopPosition(), from, to));
        }
        if (from >= to) {
            return;
        }
        BackupCheck check = new BackupCheck(folder, progress);
        if (recording.id() == LOG_ID) {
            check.range(Manifest::log, check::log, from, to, newest.run());
        } else if (recording.id() == EVENTS_ID) {
            check.range(Manifest::events, check::events, from, to, newest.run());
        } else {
            check.snapshot(newest, (int) (recording.id() - FIRST_SNAPSHOT_ID) / 2);
        }
    }

    /** Checks manifests and checksums, and continues after a corrupt data file. */
    public void checkFiles(FileListener listener) {
        new BackupCheck(folder, JobProgress.NONE).files(this, listener);
    }

    /** Is notified of each data file that was checked. */
    @FunctionalInterface
    public interface FileListener {
        /** What is wrong with it is null where nothing is. */
        void onFile(Recording recording, Recording.Span file, String wrong);
    }

    @Override
    public String name() {
        return folder.path.toString();
    }

    @Override
    public boolean isLive() {
        return false;
    }

    @Override
    public Recording log() {
        return log;
    }

    @Override
    public Recording events() {
        return events;
    }

    /** The ids are the backup's own: 0 is the log, 1 the events, and the parts of the snapshots follow. */
    @Override
    public synchronized List<Recording> recordings() {
        findSnapshots();
        return recordings;
    }

    @Override
    public Recording recording(long id) {
        List<Recording> all = recordings();
        return id >= 0 && id < all.size() ? all.get((int) id) : null;
    }

    @Override
    public synchronized List<LogEntries.Snapshot> snapshots() {
        findSnapshots();
        return snapshots;
    }

    /** The end of the backup. It is of no member, and names no term. */
    @Override
    public HighWaterMark mark() {
        EventStreamPoint end = newest.eventsEnd();
        long createdAtNs = ChronoUnit.NANOS.between(Instant.EPOCH, createdAt());
        return new HighWaterMark(
                clusterId(),
                Aeron.NULL_VALUE,
                true,
                committed(),
                Aeron.NULL_VALUE,
                Aeron.NULL_VALUE,
                end.position(),
                end.eventSeq(),
                end.runningHash(),
                createdAtNs);
    }

    @Override
    public long committed() {
        return log.stopPosition();
    }

    @Override
    public Frames frames(Recording recording, long from, long limit) {
        return new BackupFrames(recording, from, Math.min(limit, recording.stopPosition()));
    }

    /** Id of the consensus module's part of a snapshot, by its index from the oldest; the exchange's is the next. */
    static long snapshotId(int index) {
        return FIRST_SNAPSHOT_ID + 2L * index;
    }

    private static String what(Recording recording) {
        return recording.id() == LOG_ID ? "the log" : recording.id() == EVENTS_ID ? "the events" : "a snapshot";
    }

    private Recording recording(long id, Function<Manifest, Part> of) {
        Part whole = of.apply(newest);
        return whole.stream()
                .recording(
                        id,
                        whole.start(),
                        whole.end(),
                        position -> position < whole.start() || position >= whole.end()
                                ? new Recording.Span(null, position, Long.MAX_VALUE)
                                : span(
                                        folder.runAt(of, position, newest.run()),
                                        holder -> of.apply(holder.manifest()),
                                        position));
    }

    private Recording snapshotPart(long id, ManifestFile holder, Function<ManifestFile, Part> of) {
        Part part = of.apply(holder);
        long run = holder.range().last();
        return part.stream().recording(id, part.from(), part.end(), position -> span(run, of, position));
    }

    /** The file that holds a position now. */
    private Recording.Span span(long run, Function<ManifestFile, Part> of, long position) {
        while (true) {
            long seen = folder.version();
            ManifestFile holder = folder.read(run);
            checkSameHistory();
            Recording.Span span = folder.span(holder, of.apply(holder), position);
            if (span.file() == null || Files.exists(span.file()) || !folder.hasChangedSince(seen)) {
                return span;
            }
        }
    }

    /** Files also disappear when a backup is superseded. Those that replace them then hold another history. */
    private void checkSameHistory() {
        long version = folder.version();
        if (version != checkedVersion && !folder.link(newest.run()).equals(newestFile.link())) {
            throw new StorageException(name() + " has followed a restore while it was being read. Read it again");
        }
        checkedVersion = version;
    }

    private void findSnapshots() {
        if (snapshots != null) {
            return;
        }
        List<LogEntries.Snapshot> found = new ArrayList<>();
        Deque<Recording> all = new ArrayDeque<>();
        long run = newest.allSnapshots().run();
        int left = newest.allSnapshots().count();
        while (run > 0) {
            ManifestFile holder = folder.read(run);
            Manifest.SnapshotIndex before = holder.manifest().snapshotsBefore();
            left = Math.min(left, holder.manifest().allSnapshots().count());
            while (left > before.count()) {
                int index = --left;
                long id = snapshotId(index);
                found.add(new LogEntries.Snapshot(holder.snapshot(index).logPosition(), id, id + 1));
                all.addFirst(
                        snapshotPart(id + 1, holder, now -> now.snapshot(index).service()));
                all.addFirst(snapshotPart(id, holder, now -> now.snapshot(index).consensus()));
            }
            run = Math.min(run - 1, before.run());
        }
        all.addFirst(events);
        all.addFirst(log);
        recordings = List.copyOf(all);
        snapshots = List.copyOf(found);
    }
}
