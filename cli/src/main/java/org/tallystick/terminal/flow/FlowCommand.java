package org.tallystick.terminal.flow;

import org.tallystick.terminal.console.CommandGroup;
import picocli.CommandLine.Command;

/** {@code tally flow}: what can be done with flow files. */
@Command(
        name = "flow",
        subcommands = {FlowCheckCommand.class, FlowGenerateCommand.class, FlowImportCommand.class, FlowRunCommand.class
        },
        description = "Makes, imports and runs order flow: a day of order entry as text.")
public final class FlowCommand extends CommandGroup {}
