package org.tallystick.archive.source;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.RunningFile;
import org.tallystick.node.storage.ArchiveCatalog;
import org.tallystick.node.storage.EventRecording;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.HighWaterMarkFile;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingFrames;
import org.tallystick.node.storage.StorageException;

/** The folder of a stopped, running or dead node, or a copy of one. Its terms of leadership begin with the oldest. */
public record NodeFolder(
        Path path,
        List<Recording> recordings,
        Recording log,
        Recording events,
        List<LogEntries.Snapshot> snapshots,
        List<LogEntries.Entry> terms,
        HighWaterMark mark)
        implements NodeSource {
    /** Opens a folder; a {@link StorageException} says why it is not that of a node. */
    public static NodeFolder open(Path path) {
        if (!Files.isDirectory(path)) {
            throw new StorageException(path + " is not a directory: expected a node's data");
        }
        if (!Files.isDirectory(archive(path)) || !Files.isDirectory(cluster(path))) {
            throw new StorageException(path + " is not the folder of a node's data: it has no "
                    + (Files.isDirectory(archive(path)) ? "cluster" : "archive")
                    + " folder. Name a node's own folder, not that of the cluster");
        }
        LogEntries entries = new LogEntries(cluster(path));
        // Before the catalog, which then has the end of each.
        List<LogEntries.Snapshot> snapshots = entries.snapshots();
        ArchiveCatalog catalog = ArchiveCatalog.read(archive(path));
        return new NodeFolder(
                path,
                catalog.recordings(),
                catalog.find(entries.logRecordingId()),
                EventRecording.find(catalog),
                snapshots,
                entries.terms(),
                HighWaterMarkFile.read(path, false).mark());
    }

    public static Path archive(Path folder) {
        return folder.resolve("archive");
    }

    public static Path cluster(Path folder) {
        return folder.resolve("cluster");
    }

    @Override
    public String name() {
        return path.toString();
    }

    @Override
    public boolean isLive() {
        return RunningFile.read(path).map(RunningFile::isAlive).orElse(false);
    }

    @Override
    public Frames frames(Recording recording, long from, long limit) {
        if (recording.isStopped()) {
            return new RecordingFrames(recording, from, Math.min(limit, recording.stopPosition()));
        }
        return isLive() ? new LiveFrames(recording, from, limit) : new RecordingFrames(recording, from, limit);
    }
}
