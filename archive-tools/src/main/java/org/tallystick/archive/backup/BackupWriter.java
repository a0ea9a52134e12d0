package org.tallystick.archive.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.base.OwnerOnly;
import org.tallystick.codecs.events.BlockEndedDecoder;
import org.tallystick.node.access.TakeoverMark;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.StorageException;

/**
 * Adds increments to a backup and merges them, as its only writer. An increment counts once its manifest has its name. An interruption
 * before that leaves only drafts and data files that no manifest names, which the next increment removes.
 */
public final class BackupWriter implements AutoCloseable {
    /** A long record takes many increments, so that files stay small and a failure loses little work. */
    private static final long RUN_LENGTH = 128L << 20;
    /** A file is mapped whole, and that of the log may have twice this length. */
    private static final long MAX_RUN_LENGTH = 512L << 20;

    private static final String OWN_NAMES = String.join(
            "|",
            BackupFolder.MANIFESTS,
            BackupFolder.DATA,
            BackupFolder.DRAFTS,
            BackupFolder.LOCK,
            BackupFolder.SUPERSEDED,
            TakeoverMark.FOLDER,
            "lost\\+found");

    private final BackupFolder folder;
    private final Disk disk;
    private final long runLength;
    private final long finalBytes;
    private final Set<String> refusedSnapshots = new HashSet<>();
    private final DataFolder lock;
    private Backup backup;
    private BackupMerger merger;
    private AttachmentSources attached = AttachmentSources.NONE;
    private List<String> problems = List.of();
    private boolean followsRestores;
    private boolean needsWholeRecord;
    private boolean isSealChecked;

    /** The outcome of an incremental backup. */
    public enum Outcome {
        /** An increment was added, and the node had no more. */
        ADDED,
        /** An increment was added, and the node has more. */
        MORE,
        NOTHING_NEW,
        /** The node has the same history as the backup, but less of it. */
        BEHIND
    }

    /**
     * An attempt to add an increment.
     *
     * @param shortfall why the node gave less than it should have; null where it did not
     */
    public record Result(Outcome outcome, long bytesRead, long bytesWritten, String shortfall) {
        static Result of(Outcome outcome) {
            return new Result(outcome, 0, 0, null);
        }
    }

    BackupWriter(Path path, Disk disk, long runLength) throws IOException {
        this(path, disk, runLength, BackupMerger.FINAL_BYTES);
    }

    BackupWriter(Path path, Disk disk, long runLength, long finalBytes) throws IOException {
        this.finalBytes = finalBytes;
        this.folder = new BackupFolder(path);
        this.disk = disk;
        this.runLength = runLength;
        if (folder.newestRun() == 0) {
            prepare();
        } else {
            folder.checkComplete(folder.newestRun());
        }
        this.lock = BackupFolder.lock(path);
        try {
            folder.forget();
            findNewest();
        } catch (StorageException | IOException e) {
            lock.close();
            throw e;
        }
    }

    /** Takes a backup, or a folder that is empty or missing; a {@link StorageException} says why it cannot be written. */
    public static BackupWriter open(Path path) throws IOException {
        try {
            return new BackupWriter(path, new Disk(), RUN_LENGTH);
        } catch (StorageException e) {
            throw new StorageException(
                    e.getMessage()
                            .replace(
                                    BackupFolder.ADVICE,
                                    ". Fetch the file again from another copy of the backup, or begin a new backup in another folder"),
                    e);
        }
    }

    /** From now on, each increment also copies what has changed in these. */
    public void attach(AttachmentSources sources) {
        attached = sources;
    }

    /**
     * Lets the backup continue with a cluster that was restored to a point before the backup's end. All that it holds by then is
     * kept as a backup of its own, under {@code superseded}.
     */
    public void followRestores() {
        followsRestores = true;
    }

    /** Refuses to begin a backup from a node that has purged, because the earlier record should be in a backup. */
    public void requireWholeRecord() {
        needsWholeRecord = !Files.exists(folder.path.resolve(BackupFolder.SUPERSEDED));
    }

    /** See {@link Disk#syncInSteps}. */
    void syncInSteps() {
        disk.syncInSteps();
    }

    /** Why the last attempt could not copy some of what is {@linkplain #attach attached}. */
    public List<String> problems() {
        return problems;
    }

    /** The backup after its last increment; null before the first. */
    public Backup backup() {
        return backup;
    }

    /**
     * Adds an increment with what a node has beyond the backup. A {@link StorageException} or {@link NodeLostException}
     * is about the node, an {@link IOException} about the backup's disk.
     */
    public Result add(NodeSource node, JobProgress progress) throws IOException {
        findNewest();
        if (node.log() == null || node.events() == null) {
            return nothingRecorded(node);
        }
        if (needsWholeRecord
                && backup == null
                && node.log().startPosition() + node.events().startPosition() > 0) {
            throw new StorageException(folder.path + " holds no backup, and " + node.name() + " has purged its oldest"
                    + " record. Mount the disk of the backup that has it, or put a copy of that backup there. To begin"
                    + " a backup without that record, run 'tally backup create' once with --new");
        }
        needsWholeRecord &= backup == null;
        if (followsRestores && backup != null) {
            followRestore(node, progress);
        }
        if (backup == null) {
            long clusterId = EventReader.clusterId(node);
            return clusterId == 0 ? nothingRecorded(node) : add(node, Manifest.before(node, clusterId), progress);
        }
        return new Continuity(node, backup).holds()
                ? add(node, backup.manifest(), progress)
                : Result.of(Outcome.BEHIND);
    }

    /**
     * Takes one bounded step of merging, if one is due, and returns whether it did. The files that a merge replaces stay until
     * the next one. A {@link StorageException} names a damaged file, which later steps skip.
     */
    public boolean mergeStep() throws IOException {
        if (merger == null) {
            merger = new BackupMerger(folder, disk, finalBytes, false);
        }
        try {
            return step(merger);
        } catch (IOException e) {
            merger = null;
            throw e;
        }
    }

    /**
     * Merges all that can be merged, and deletes every file that a merge has replaced.
     *
     * @return what is wrong with each damaged file that it met; the increments around such a file stay as they are
     */
    public List<String> merge(JobProgress progress) throws IOException {
        merger = null;
        disk.removeDrafts(folder);
        BackupMerger thorough = new BackupMerger(folder, disk, finalBytes, true);
        List<String> damage = new ArrayList<>();
        boolean hasMore = backup != null;
        while (hasMore) {
            try {
                hasMore = step(thorough);
            } catch (StorageException e) {
                damage.add(e.getMessage());
            }
            progress.onProgress(
                    "merging " + folder.path,
                    "increments",
                    thorough.position(),
                    backup.manifest().run());
        }
        return damage;
    }

    private boolean step(BackupMerger of) throws IOException {
        if (backup == null) {
            return false;
        }
        try {
            boolean hasWorked = of.step(backup.manifest().run());
            if (hasWorked) {
                backup = new Backup(folder, backup.manifest().run());
            }
            return hasWorked;
        } catch (IOException | UncheckedIOException e) {
            throw new IOException(
                    "cannot merge " + folder.path + ": " + e.getMessage() + ". All its increments are safe", e);
        } catch (StorageException e) {
            throw new StorageException(
                    BackupFolder.cause(e)
                            + ". The increments around it are not merged. Fetch the file again from another copy of the backup, and run 'tally backup merge'",
                    e);
        }
    }

    /** Whether a node continues the backup with nothing but the ends of blocks, as an exchange does where nobody trades. */
    public boolean isIdle(NodeSource node) {
        if (backup == null
                || node.log() == null
                || node.events() == null
                || !new Continuity(node, backup).hasEndOf(backup.manifest())
                || !RunCopy.newSnapshots(node, backup.manifest(), refusedSnapshots)
                        .isEmpty()) {
            return false;
        }
        EventFrame frame = new EventFrame();
        boolean hasNew = false;
        try (Frames frames = node.frames(node.events(), backup.events().stopPosition(), Long.MAX_VALUE)) {
            while (frames.next()) {
                hasNew = true;
                frame.wrap(frames.buffer(), frames.dataOffset(), frames.dataLength());
                while (frame.next()) {
                    if (frame.templateId() != BlockEndedDecoder.TEMPLATE_ID) {
                        return false;
                    }
                }
            }
            return hasNew && frames.damage() == null && !hasNewAttachments();
        }
    }

    @Override
    public void close() {
        lock.close();
    }

    /** An idle exchange's seal grows too, but only a new generation cannot wait. */
    private boolean hasNewAttachments() {
        AttachmentCopy copy = new AttachmentCopy(folder, disk, backup.manifest().run());
        copy.copySettings(attached);
        return copy.hasChanged() || attached.seal() != null && copy.lacksGeneration(attached.seal());
    }

    private void followRestore(NodeSource node, JobProgress progress) throws IOException {
        Continuity.Fork fork = new Continuity(node, backup).restoredFork();
        if (fork != null) {
            backup = null;
            merger = null;
            try {
                Path kept = BackupBranch.cut(folder, fork.lastCommonRun(), fork.generation(), disk);
                progress.onNotice(Text.of(
                        "the cluster was restored to an earlier point, so the backup continues after increment %d. %s keeps all that it held. Begin a new off-site copy",
                        folder.newestRun(), kept));
            } finally {
                folder.forget();
            }
            findNewest();
        }
    }

    /** Before the record, so that the seal covers no event that the backup lacks. */
    private AttachmentCopy copyAttached(Manifest last) {
        if (attached.seal() != null && !isSealChecked) {
            SealCopy.checkCluster(attached.seal(), last.clusterId());
            isSealChecked = true;
        }
        AttachmentCopy copy = new AttachmentCopy(folder, disk, last.run());
        copy.copySettings(attached);
        if (attached.seal() != null) {
            copy.copySeal(attached.seal(), last.clusterId());
        }
        problems = copy.problems;
        return copy;
    }

    private Result nothingRecorded(NodeSource node) {
        if (backup != null) {
            return Result.of(Outcome.BEHIND);
        }
        throw new NodeLostException(
                node.name() + " has recorded no exchange yet, so there is nothing to back up", null);
    }

    private Result add(NodeSource node, Manifest last, JobProgress progress) throws IOException {
        Path drafts = folder.drafts();
        disk.makeFolder(drafts);
        String previous = last.run() == 0 ? "" : folder.read(last.run()).link();
        // The events of one log entry stay in one increment, however many there are.
        for (long length = runLength; ; length *= 2) {
            disk.removeDrafts(folder);
            AttachmentCopy attachments = copyAttached(last);
            try (RunCopy copy =
                    new RunCopy(node, last, new RunCopy.Target(drafts, disk, length, refusedSnapshots), progress)) {
                Manifest manifest = copy.copy(previous);
                if (manifest != null) {
                    // A node's settings change only with a restart, which the log shows.
                    attachments.copyNode(node);
                } else if (last.run() > 0 && !copy.hasMore && attachments.hasChanged()) {
                    manifest = last.next(previous);
                }
                if (manifest != null) {
                    long written = publish(manifest.plusBytes(attachments.bytes()), copy.drafts, attachments)
                            + manifest.bytes()
                            + attachments.bytes();
                    boolean hasMore = copy.hasMore && copy.shortfall == null;
                    return new Result(hasMore ? Outcome.MORE : Outcome.ADDED, copy.bytesRead, written, copy.shortfall);
                }
                if (!copy.hasMore || copy.shortfall != null) {
                    return new Result(Outcome.NOTHING_NEW, copy.bytesRead, 0, copy.shortfall);
                }
                if (length >= MAX_RUN_LENGTH) {
                    throw new StorageException(Text.of(
                            "the log of %s has no whole entry after position %,d, though %,d bytes of events follow",
                            node.name(), last.log().end(), length));
                }
            } finally {
                disk.removeDrafts(folder);
            }
        }
    }

    /** Gives the data files their names, and the manifest last; returns the manifest's length. */
    private long publish(Manifest manifest, List<Draft> drafts, AttachmentCopy attachments) throws IOException {
        Set<Path> named = new HashSet<>();
        Path data = folder.folder(BackupFolder.DATA, manifest.run());
        disk.makeFolder(data);
        Map<Path, Manifest.DataFile> finished = new LinkedHashMap<>(attachments.drafts);
        drafts.stream().filter(draft -> draft.file() != null).forEach(draft -> finished.put(draft.path, draft.file()));
        for (Map.Entry<Path, Manifest.DataFile> draft : finished.entrySet()) {
            Path file = folder.dataFile(draft.getValue());
            disk.rename(draft.getKey(), file);
            named.add(file);
        }
        for (Path file : folder.dataFiles(manifest.run(), manifest.run())) {
            if (!named.contains(file)) {
                disk.delete(file);
            }
        }
        disk.force(data);
        byte[] bytes = ManifestFile.bytes(manifest, attachments.all());
        disk.publish(folder, folder.manifestFile(manifest.run()), bytes);
        backup = new Backup(folder, manifest.run());
        return bytes.length;
    }

    /**
     * An increment may have failed after its manifest got its name, and the folder may have been unmounted or emptied
     * since.
     */
    private void findNewest() throws IOException {
        long known = backup == null ? 0 : backup.manifest().run();
        if (known > 0 && !Files.exists(folder.manifestFile(known))) {
            throw new IOException(folder.manifestFile(known) + " is gone");
        }
        if (known == 0 || Files.exists(folder.manifestFile(known + 1))) {
            long run = folder.newestRun();
            if (run > 0) {
                disk.force(folder.manifestFile(run).getParent());
                backup = new Backup(folder, run);
            }
        }
    }

    private boolean hasDataWithoutManifests() {
        return BackupFolder.list(folder.path.resolve(BackupFolder.DATA), ".*").stream()
                .flatMap(millions -> BackupFolder.list(millions, ".*").stream())
                .flatMap(thousands -> BackupFolder.list(thousands, "[0-9]{9}-.*").stream())
                .anyMatch(this::lacksManifest);
    }

    /** Whether a data file shows that an increment had finished, and is not left from superseding the backup. */
    private boolean lacksManifest(Path file) {
        return (BackupFolder.runOf(file) > 1 || file.toString().endsWith(BackupFolder.GZIP))
                && BackupFolder.list(folder.path.resolve(BackupFolder.SUPERSEDED), ".*").stream()
                        .noneMatch(kept -> Files.exists(kept.resolve(folder.path.relativize(file))));
    }

    /** Makes a new backup's folder, or takes one in which no run has finished. */
    private void prepare() throws IOException {
        Path path = folder.path;
        if (Files.exists(path) && !Files.isDirectory(path)) {
            throw new StorageException(path + " is not a directory");
        }
        List<Path> foreign = BackupFolder.list(
                path,
                Backup.isOne(path)
                        ? "(?!(" + OWN_NAMES + ")$).*"
                        : "(?!(lost\\+found|drafts|" + TakeoverMark.FOLDER + ")$).*");
        if (!foreign.isEmpty()) {
            throw new StorageException(path + " is not a backup and is not empty: it holds "
                    + foreign.get(0).getFileName() + ". Name an empty or a new folder");
        }
        if (hasDataWithoutManifests()) {
            throw BackupFolder.damaged(
                    folder.manifestFile(1), "is missing, though the folder has the data of later increments");
        }
        disk.makeFolder(path);
        OwnerOnly.tighten(path);
        disk.makeFolder(path.resolve(BackupFolder.DRAFTS));
    }
}
