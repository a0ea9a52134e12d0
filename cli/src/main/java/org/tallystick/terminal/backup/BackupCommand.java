package org.tallystick.terminal.backup;

import org.tallystick.terminal.console.CommandGroup;
import picocli.CommandLine.Command;

/** {@code tally backup}: copies of the record that outlive the cluster's disks. */
@Command(
        name = "backup",
        subcommands = {
            BackupCreateCommand.class,
            BackupListCommand.class,
            BackupVerifyCommand.class,
            BackupMergeCommand.class,
            RestoreCommand.class,
            BackupExtractCommand.class
        },
        description =
                "Copies the record into a folder of plain files, and lists, checks, merges and restores such backups.")
public final class BackupCommand extends CommandGroup {}
