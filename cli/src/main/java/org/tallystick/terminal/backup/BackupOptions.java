package org.tallystick.terminal.backup;

import java.nio.file.Path;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Option;

/** Which backup a command reads. */
final class BackupOptions extends SharedOptions {
    @Option(
            names = {"--from", "--dir"},
            paramLabel = "FOLDER",
            required = true,
            description = "Folder of the backup.")
    private Path folder;

    @Option(
            names = "--last-complete",
            description = "Use the increments before the first one with a missing or damaged file, instead of"
                    + " rejecting the backup. Reads all files to find it.")
    private boolean takesLastComplete;

    Backup open(JobProgress progress) {
        return Backup.open(folder, takesLastComplete, progress);
    }

    /** Opens it, and checks all of it. */
    Backup verified(JobProgress progress) {
        Backup backup = open(progress);
        if (!takesLastComplete) {
            backup.verify(progress);
        }
        return backup;
    }
}
