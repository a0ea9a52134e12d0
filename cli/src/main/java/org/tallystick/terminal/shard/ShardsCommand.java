package org.tallystick.terminal.shard;

import org.tallystick.terminal.console.CommandGroup;
import picocli.CommandLine.Command;

/** {@code tally shards}: an exchange of several clusters. */
@Command(
        name = "shards",
        subcommands = {
            ShardsListCommand.class,
            ShardsCheckCommand.class,
            RelayCommand.class,
            TransfersCommand.class,
            ReconcileCommand.class
        },
        description = "Works on an exchange of several clusters.")
public final class ShardsCommand extends CommandGroup {}
