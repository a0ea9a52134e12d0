package org.tallystick.terminal.backup;

import java.io.IOException;
import org.tallystick.archive.backup.Backup;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tally backup verify}: reads every file of a backup. */
@Command(
        name = "verify",
        description = {
            "Checks every file of a backup against its SHA-256, and all frames, log entries, events and snapshots.",
            "Names the first file that is missing, truncated, changed or of another backup.",
            "'tally log verify --dir FOLDER' also replays the log."
        },
        exitCodeList = {"0:the backup is intact", "1:a file is wrong, or the folder is not a backup"},
        footer = "  tally backup verify --from target/backup")
final class BackupVerifyCommand extends TallyCommand {
    @Mixin
    private BackupOptions options;

    @Override
    public Integer call() throws IOException {
        Backup backup;
        try (Progress progress = progress("verifying", "bytes")) {
            backup = options.verified(progress);
        }
        say("%s is intact. It holds %s.", backup.name(), BackupText.holds(backup.manifest()));
        sayAll(BackupText.attachments(backup));
        return ExitCodes.DONE;
    }
}
