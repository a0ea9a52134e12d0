package org.tallystick.terminal.console;

import org.tallystick.node.driver.SharedMemory;

/** Ends a command whose media driver has lost its shared memory, so that a supervisor starts it again. */
public final class SharedMemoryExit implements Thread.UncaughtExceptionHandler {
    /** Null if the process had no default handler. */
    private final Thread.UncaughtExceptionHandler others = Thread.getDefaultUncaughtExceptionHandler();

    private SharedMemoryExit() {}

    /** Becomes the default handler of the process. All other exceptions are handled as before. */
    public static void install() {
        Thread.setDefaultUncaughtExceptionHandler(new SharedMemoryExit());
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        if (failure instanceof SharedMemory.RemovedException) {
            System.err.println("tally: " + failure.getMessage());
            System.exit(ExitCodes.FAILED);
        } else if (others == null) {
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            failure.printStackTrace();
        } else {
            others.uncaughtException(thread, failure);
        }
    }
}
