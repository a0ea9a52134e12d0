package org.tallystick.terminal.log;

import org.tallystick.terminal.console.CommandGroup;
import picocli.CommandLine.Command;

/** {@code tally log}: what reads archived logs and event streams. */
@Command(
        name = "log",
        subcommands = {
            LogQueryCommands.Book.class,
            LogDiffCommand.class,
            LogRowCommands.Dump.class,
            LogQueryCommands.Explain.class,
            LogExportCommand.class,
            LogIndexCommand.class,
            LogLsCommand.class,
            LogQueryCommands.Order.class,
            LogReplayCommand.class,
            LogQueryCommands.Session.class,
            LogRowCommands.Tail.class,
            LogVerifyCommand.class
        },
        description = "Reads, replays, checks and exports what nodes recorded. Never writes to a node's folder.")
public final class LogCommand extends CommandGroup {}
