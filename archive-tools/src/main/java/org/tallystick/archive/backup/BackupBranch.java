package org.tallystick.archive.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.tallystick.codecs.internal.AtomicFile;
import org.tallystick.node.storage.DataFolder;

/** Copies and shortens backups by whole increments. Their files never change, so a hard link serves as a copy. */
public final class BackupBranch {
    private BackupBranch() {}

    /** Gives a directory the increments of a backup that it lacks. If it is interrupted, that is a shorter backup. */
    public static void copy(Backup backup, Path target) throws IOException {
        DataFolder lock = BackupFolder.lock(target);
        try (lock) {
            Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwx------"));
            Files.createDirectories(target.resolve(BackupFolder.DRAFTS));
            link(new BackupFolder(backup.path()), backup.manifest().run(), new BackupFolder(target), new Disk());
        }
    }

    /** Whether a directory has no increment, or only increments of this backup. */
    public static boolean isBeginningOf(Backup backup, Path other) {
        BackupFolder folder = new BackupFolder(other);
        long run = folder.newestRun();
        return run == 0
                || run <= backup.manifest().run() && folder.manifest(run).equals(backup.manifest(run));
    }

    /** Ends a directory where this view of it ends, as before a damaged increment. Returns where the rest is kept, if any. */
    public static Optional<Path> dropLater(Backup backup) throws IOException {
        BackupFolder folder = new BackupFolder(backup.path());
        if (folder.newestRun() == backup.manifest().run()) {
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
        long newest = folder.newestRun();
        link(folder, newest, new BackupFolder(kept), disk);
        for (long run = newest; run > lastRun; run--) {
            List<Path> files = new ArrayList<>(folder.dataFiles(run));
            files.add(0, folder.manifestFile(run));
            for (Path file : files) {
                if (Files.exists(file)) {
                    disk.delete(file);
                    disk.force(file.getParent());
                }
            }
        }
        return kept;
    }

    private static void link(BackupFolder from, long lastRun, BackupFolder to, Disk disk) throws IOException {
        for (long first = 0; first <= lastRun; first += BackupFolder.RUNS_PER_FOLDER) {
            for (String kind : List.of(BackupFolder.DATA, BackupFolder.MANIFESTS)) {
                Path target = to.folder(kind, first);
                disk.makeFolder(target);
                for (Path file :
                        new TreeSet<>(BackupFolder.list(from.folder(kind, first), "[0-9]{9}.*\\.(json|frames|zip)"))) {
                    Path copy = target.resolve(file.getFileName());
                    if (BackupFolder.runOf(file) <= lastRun && Files.notExists(copy)) {
                        link(file, copy);
                    }
                }
                disk.force(target);
            }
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
