package org.tallystick.terminal.seal;

import org.tallystick.terminal.console.CommandGroup;
import picocli.CommandLine.Command;

/** {@code tally seal}: signed checkpoints of the record, and proofs against them. */
@Command(
        name = "seal",
        subcommands = {SealRunCommand.class, SealProveCommand.class, SealVerifyCommand.class},
        description = "Signs checkpoints of the record, and creates and checks proofs against them.")
public final class SealCommand extends CommandGroup {}
