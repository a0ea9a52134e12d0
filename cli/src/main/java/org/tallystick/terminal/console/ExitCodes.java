package org.tallystick.terminal.console;

import picocli.CommandLine;

/** The exit codes that all commands share. */
public final class ExitCodes {
    /** The job was done. */
    public static final int DONE = CommandLine.ExitCode.OK;

    /** The job failed, or found something wrong. */
    public static final int FAILED = CommandLine.ExitCode.SOFTWARE;

    /** The command line was wrong; nothing was done. */
    public static final int WRONG_USAGE = CommandLine.ExitCode.USAGE;

    private ExitCodes() {}
}
