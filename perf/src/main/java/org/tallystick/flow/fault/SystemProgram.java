package org.tallystick.flow.fault;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.tallystick.perf.rig.ChildProcess;

/** Runs programs that change the machine: {@code ip}, {@code nft}, {@code tc}, {@code mount}. */
final class SystemProgram {
    private SystemProgram() {}

    static void run(String... command) {
        run(List.of(command));
    }

    /** Runs a program to its end; a {@link RefusedException} has the first line of its output if it fails. */
    static void run(List<String> command) {
        ChildProcess child;
        try {
            child = new ChildProcess(new ProcessBuilder(command).redirectErrorStream(true));
        } catch (IOException e) {
            throw new RefusedException(command.get(0) + " cannot be run: is it installed?", e);
        }
        try {
            child.process().getOutputStream().close();
            child.finish("'" + String.join(" ", command) + "'", Duration.ofSeconds(60));
        } catch (IOException e) {
            throw new RefusedException(e.getMessage().lines().findFirst().orElse(""), e);
        }
    }

    /** The machine does not do what is wanted: a right or a program is missing, or the kernel cannot do it. */
    static final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        RefusedException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
