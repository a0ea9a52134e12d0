package org.tallystick.terminal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.backup.BackupWriter;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally backup merge}: puts the increments of a backup into few files. */
@Command(
        name = "merge",
        description = {
            "Merges the small increments of a backup into few files. Every event and snapshot stays.",
            "It verifies the new files before it deletes the old, and may be killed at any time. Readers may run meanwhile.",
            "A running 'tally backup create' must be stopped, or be given --merge instead.",
            "Releases without this command cannot read a merged backup."
        },
        exitCodeList = {
            "0:done",
            "1:a file is damaged, or the folder is not a backup, has another writer or cannot be written"
        },
        footer = "  tally backup merge --dir target/backup")
final class BackupMergeCommand extends TallyCommand {
    @Option(
            names = {"--dir", "--from"},
            paramLabel = "FOLDER",
            required = true,
            description = "Folder of the backup.")
    private Path folder;

    @Override
    public Integer call() throws IOException {
        if (!Backup.hasIncrement(folder)) {
            // This says what the folder lacks, where a writer would begin a new backup.
            Backup.open(folder).close();
        }
        try (BackupWriter writer = BackupWriter.open(folder)) {
            long before = countFiles();
            List<String> damage;
            try (Progress progress = progress("merging", "increments")) {
                damage = writer.merge(progress);
            }
            damage.forEach(this::warn);
            say(
                    "%s had %,d files, and has %,d. It holds %s.",
                    folder,
                    before,
                    countFiles(),
                    BackupText.holds(writer.backup().manifest()));
            return damage.isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
        }
    }

    private long countFiles() throws IOException {
        try (Stream<Path> manifests = Files.walk(folder.resolve("manifests"));
                Stream<Path> data = Files.walk(folder.resolve("data"))) {
            return Stream.concat(manifests, data).filter(Files::isRegularFile).count();
        }
    }
}
