package org.tallystick.archive.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.base.Sha256;
import org.tallystick.codecs.Xxh64;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;

/** What a backup holds, in forms that tests compare. */
final class BackupContents {
    private BackupContents() {}

    /** Hashes every recording, and verifies the backup. */
    static List<String> record(Backup backup) {
        List<String> lines = new ArrayList<>(List.of(backup.manifest().run() + " " + backup.snapshots()));
        for (Recording recording : backup.recordings()) {
            long hash = 0;
            try (Frames frames = backup.frames(recording, recording.startPosition(), Long.MAX_VALUE)) {
                while (frames.next()) {
                    hash = Xxh64.hash(frames.buffer(), frames.dataOffset(), frames.dataLength(), hash);
                }
                lines.add(frames.end() + " " + hash);
            }
        }
        backup.verify(JobProgress.NONE);
        return lines;
    }

    /** The same, with the attachments as a restore writes them. */
    static List<String> all(Backup backup) throws IOException {
        Path seal = backup.path().resolveSibling("extracted");
        IoUtil.delete(seal.toFile(), false);
        backup.attachments().restoreSeal(seal);
        List<String> lines = record(backup);
        for (Path file : files(seal)) {
            lines.add(file + " " + Sha256.of(seal.resolve(file), bytes -> {}));
        }
        lines.addAll(backup.attachments().files(Attachment.REVOCATIONS).keySet());
        backup.attachments().settings().forEach((name, bytes) -> lines.add(name + " " + Sha256.of(bytes, 0)));
        return lines;
    }

    /** Relative to the folder. */
    static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> Files.isRegularFile(file) && !file.endsWith(BackupFolder.LOCK))
                    .map(folder::relativize)
                    .sorted()
                    .toList();
        }
    }
}
