package org.tallystick.terminal.console;

import picocli.CommandLine.Command;

/** A command that only holds others; naming it alone is wrong usage. */
@Command
public abstract class CommandGroup extends TallyCommand {
    @Override
    public final Integer call() {
        check(false, "Missing command");
        return null;
    }
}
