package org.tallystick.archive.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Manifest.DataFile;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.node.storage.StorageException;

/**
 * Deletes files of a backup. Manifests go before their data, and the newest first, so neither a crash nor a copy that is
 * being made sees a manifest without data.
 */
final class BackupSweep {
    private final BackupFolder folder;
    private final Disk disk;

    BackupSweep(BackupFolder folder, Disk disk) {
        this.folder = folder;
        this.disk = disk;
    }

    /** Deletes what a merged increment has replaced, after verifying that increment as it is on the disk now. */
    void removeReplaced(RunRange range) throws IOException {
        ManifestFile merged = ManifestFile.read(folder.manifestFile(range));
        Set<Path> used = merged.files().stream().map(folder::dataFile).collect(Collectors.toSet());
        List<Path> manifests = replacedManifests(range, range.first());
        List<Path> data = folder.dataFiles(range.first(), range.last());
        data.removeIf(used::contains);
        if (!manifests.isEmpty() || !data.isEmpty()) {
            new BackupCheck(folder, JobProgress.NONE).rewritten(range.last(), streamFiles(manifests));
            disk.markMerged(folder);
            // The process that merged may have died before it forced these.
            disk.force(folder.manifestFile(range).getParent());
            disk.force(folder.manifestFile(range).getParent().getParent());
            delete(manifests);
            delete(data);
        }
    }

    /** The files of log and events that these manifests name. A damaged manifest names none. */
    private static Set<DataFile> streamFiles(List<Path> manifests) {
        try {
            return manifests.stream()
                    .map(file -> ManifestFile.read(file).manifest())
                    .flatMap(manifest -> Stream.of(manifest.log(), manifest.events()))
                    .flatMap(part -> part.files().stream())
                    .collect(Collectors.toSet());
        } catch (StorageException e) {
            return Set.of();
        }
    }

    /** Deletes every manifest that ends after an increment, and the data of the later increments. */
    void removeAfter(long lastRun) throws IOException {
        long run = folder.newestRun();
        while (run > lastRun) {
            RunRange range = folder.range(run);
            long from = Math.max(range.first(), lastRun + 1);
            if (range.isMerged()) {
                delete(replacedManifests(range, from));
            }
            delete(List.of(folder.manifestFile(range)));
            delete(folder.dataFiles(from, range.last()));
            run = from - 1;
        }
    }

    private List<Path> replacedManifests(RunRange range, long from) {
        List<RunRange> all = new ArrayList<>(folder.mergedRanges(range.last()));
        folder.singleManifests(from, range.last()).forEach(file -> all.add(RunRange.single(BackupFolder.runOf(file))));
        return all.stream()
                .filter(each -> each.last() >= from && each.last() <= range.last() && !each.equals(range))
                .sorted(Comparator.comparingLong(RunRange::last).reversed())
                .map(folder::manifestFile)
                .toList();
    }

    void delete(List<Path> files) throws IOException {
        for (Path file : files) {
            disk.delete(file);
        }
        for (Path parent : files.stream()
                .map(Path::getParent)
                .distinct()
                .filter(Files::isDirectory)
                .toList()) {
            disk.force(parent);
            if (BackupFolder.list(parent, ".*").isEmpty()) {
                disk.delete(parent);
            }
        }
    }
}
