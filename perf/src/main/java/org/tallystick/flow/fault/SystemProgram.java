package org.tallystick.flow.fault;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs programs that change the machine: {@code ip}, {@code nft}, {@code tc}, {@code mount}. */
final class SystemProgram {
    private SystemProgram() {}

    static void run(String... command) {
        run(List.of(command));
    }

    /** Runs a program to its end; a {@link RefusedException} has the first line of its output if it fails. */
    static void run(List<String> command) {
        Process process;
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new RefusedException(command.get(0) + " cannot be run: is it installed?", e);
        }
        try {
            process.getOutputStream().close();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (!process.waitFor(60, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new RefusedException(
                        "'" + String.join(" ", command) + "' says: "
                                + said.lines().findFirst().orElse(""),
                        null);
            }
        } catch (IOException e) {
            throw new RefusedException(command.get(0) + ": its output cannot be read", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RefusedException("interrupted while " + command.get(0) + " runs", e);
        } finally {
            process.destroyForcibly();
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
