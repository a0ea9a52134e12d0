package org.tallystick.terminal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.tallystick.archive.backup.AttachmentSources;
import org.tallystick.archive.backup.Attachments;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.node.storage.StorageException;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.LocalPath;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.venue.SettingFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally backup extract}: the files that a backup holds beside the record. */
@Command(
        name = "extract",
        description = {
            "Writes a backup's settings, seal and file-based API tokens into a directory.",
            "For a cluster on several machines; other restores do this themselves. It replaces no file, and no seal."
        },
        exitCodeList = {
            "0:written",
            "1:the backup is damaged or has none of them, or the directory has another exchange's seal"
        },
        footer = "  tally backup extract --from /mnt/backup --to /var/lib/tallystick")
final class BackupExtractCommand extends TallyCommand {
    @Mixin
    private BackupOptions from;

    @Option(
            names = "--to",
            converter = LocalPath.Target.class,
            paramLabel = "DIR",
            required = true,
            description = "Gets the subdirectories settings, seal and gateway.")
    private Path to;

    @Override
    public Integer call() throws IOException {
        Backup backup;
        try (Progress progress = progress("verifying", "bytes")) {
            backup = from.open(progress);
        }
        Attachments attachments = backup.attachments();
        Map<String, byte[]> settings = attachments.settings();
        if (settings.isEmpty() && attachments.seals().isEmpty()) {
            throw new StorageException(backup.name() + " holds only the record: no settings, and no seal");
        }
        Path seal = to.resolve(SealFolder.NAME);
        AttachmentSources.checkSeal(seal, backup.clusterId());
        Path folder = to.resolve("settings");
        settings.keySet().stream()
                .map(folder::resolve)
                .forEach(file -> say("%s %s", Files.exists(file) ? "kept" : "wrote", file));
        Attachments.addMissing(folder, settings);
        attachments.restoreTokens(to.resolve(SettingFiles.GATEWAY));
        if (!attachments.seals().isEmpty()) {
            say("%s %s", attachments.restoreSeal(seal) ? "wrote" : "kept", seal);
        }
        return ExitCodes.DONE;
    }
}
