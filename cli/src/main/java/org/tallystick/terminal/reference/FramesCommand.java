package org.tallystick.terminal.reference;

import org.tallystick.terminal.console.CommandGroup;
import picocli.CommandLine.Command;

/** {@code tally frames}. The data dictionary supplies the subcommands. */
@Command(name = "frames", description = "Sets whether bundled commands share a frame of the event stream.")
public final class FramesCommand extends CommandGroup {}
