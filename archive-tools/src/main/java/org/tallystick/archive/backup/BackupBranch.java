package org.tallystick.archive.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.OwnerOnly;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.StorageException;

/** Copies and shortens backups by whole increments. Their files never change, so a hard link serves as a copy. */
public final class BackupBranch {
    private BackupBranch() {}

    /** Gives a directory the increments of a backup that it lacks. If it is interrupted, that is a shorter backup. */
    public static void copy(Backup backup, Path target) throws IOException {
        DataFolder lock = BackupFolder.lock(target);
        try (lock) {
            OwnerOnly.tighten(target);
            Files.createDirectories(target.resolve(BackupFolder.DRAFTS));
            BackupFolder to = new BackupFolder(target);
            long lastRun = backup.manifest().run();
            long had = to.newestRun();
            long run = 1;
            while (run <= lastRun) {
                long first = run;
                run = backup.folder.retrying(() -> linkSome(backup.folder, first, lastRun, to));
            }
            if (had <= lastRun && to.newestRun() > lastRun) {
                // The last increment has been merged with later ones since the backup was opened.
                shorten(to, lastRun, new Disk());
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Whether a directory has no increment, or only increments of this backup. */
    public static boolean isBeginningOf(Backup backup, Path other) {
        BackupFolder folder = new BackupFolder(other);
        long run = folder.newestRun();
        return run == 0 || run <= backup.manifest().run() && folder.link(run).equals(backup.folder.link(run));
    }

    /** Ends a directory where this view of it ends, as before a damaged increment. Returns where the rest is kept, if any. */
    public static Optional<Path> dropLater(Backup backup) throws IOException {
        BackupFolder folder = backup.folder;
        if (folder.newestRun() == backup.manifest().run() && folder.ignored().isEmpty()) {
            return Optional.empty();
        }
        DataFolder lock = BackupFolder.lock(folder.path);
        try (lock) {
            return Optional.of(cut(folder, backup.manifest().run(), System.currentTimeMillis(), new Disk()));
        }
    }

    /**
     * Keeps the whole backup in a subdirectory, and only then removes the increments after a given one, newest first.
     */
    static Path cut(BackupFolder folder, long lastRun, long name, Disk disk) throws IOException {
        Path kept = folder.path.resolve(BackupFolder.SUPERSEDED).resolve(Long.toString(name));
        BackupFolder to = new BackupFolder(kept);
        long newest = new BackupFolder(folder.path).newestRun();
        // By the directories, because manifests may be damaged.
        for (long first = 0; first <= newest; first += RunRange.BLOCK) {
            long last = Math.min(newest, first + RunRange.BLOCK - 1);
            List<RunRange> ranges = new ArrayList<>(folder.mergedRanges(first));
            folder.singleManifests(first, last).forEach(file -> ranges.add(RunRange.single(BackupFolder.runOf(file))));
            link(folder, folder.dataFiles(first, last), ranges, to, disk);
        }
        shorten(folder, lastRun, disk);
        return kept;
    }

    /** A merged increment is cut by writing its beginning as a new one, which it hides until it is deleted. */
    private static void shorten(BackupFolder folder, long lastRun, Disk disk) throws IOException {
        RunRange range = folder.range(lastRun);
        BackupSweep sweep = new BackupSweep(folder, disk);
        long end = lastRun;
        if (range.last() > lastRun) {
            try {
                ManifestFile whole = folder.read(lastRun);
                sweep.removeReplaced(range);
                new MergeCopy(folder, disk, List.of(whole), lastRun, BackupMerger.FINAL_BYTES)
                        .write(whole.manifest().totalBytes() - whole.dataBytes());
            } catch (StorageException e) {
                // It is damaged, so all of it must come from the nodes again.
                end = range.first() - 1;
            }
        }
        new BackupSweep(new BackupFolder(folder.path), disk).removeAfter(end);
        sweep.delete(folder.ignored().stream().map(folder::manifestFile).toList());
        folder.forget();
        if (range.last() > lastRun && end == lastRun) {
            sweep.removeReplaced(folder.range(end));
        }
    }

    /** Links about a directory's worth of increments, and returns the number of the next. */
    private static long linkSome(BackupFolder from, long first, long lastRun, BackupFolder to) {
        List<Path> data = new ArrayList<>();
        List<RunRange> ranges = new ArrayList<>();
        long run = first;
        while (run <= lastRun && run < first + BackupFolder.RUNS_PER_FOLDER) {
            ManifestFile holder = from.read(run);
            holder.files().forEach(file -> data.add(from.dataFile(file)));
            ranges.add(holder.range());
            run = holder.range().last() + 1;
        }
        try {
            link(from, data, ranges, to, new Disk());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return run;
    }

    private static void link(BackupFolder from, List<Path> data, List<RunRange> ranges, BackupFolder to, Disk disk)
            throws IOException {
        link(from, data, to, disk);
        if (ranges.stream().anyMatch(RunRange::isMerged)) {
            disk.markMerged(to);
        }
        ranges.sort(Comparator.comparingLong(RunRange::first).thenComparingLong(range -> -range.last()));
        link(from, ranges.stream().map(from::manifestFile).toList(), to, disk);
    }

    private static void link(BackupFolder from, List<Path> files, BackupFolder to, Disk disk) throws IOException {
        Set<Path> targets = new HashSet<>();
        for (Path file : files) {
            Path copy = to.path.resolve(from.path.relativize(file));
            if (targets.add(copy.getParent())) {
                disk.makeFolder(copy.getParent());
            }
            if (Files.notExists(copy)) {
                link(file, copy);
            }
        }
        for (Path target : targets) {
            disk.force(target);
        }
    }

    private static void link(Path file, Path copy) throws IOException {
        try {
            Files.createLink(copy, file);
        } catch (FileSystemException | UnsupportedOperationException e) {
            try (AtomicFile next = AtomicFile.of(copy, AtomicFile.DRAFT).forced()) {
                try (OutputStream out = Files.newOutputStream(next.draft())) {
                    Files.copy(file, out);
                }
                next.commit();
            }
        }
    }
}
