package org.tallystick.perf.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.perf.rig.ChildProcess;

/** Runs commands of one build through its {@code tally} script. Their input and output are files in a folder. */
record Launcher(Path script, Path folder) {
    private static final long TIMEOUT_MINUTES = 10;

    /** What a command has printed, and its exit code. */
    record Outcome(String command, int exitCode, String out, String err) {
        IOException failure() {
            return new IOException("'" + command + "' ended with " + exitCode + ":\n" + (out + err).strip());
        }

        String orThrow() throws IOException {
            if (exitCode != 0) {
                throw failure();
            }
            return out;
        }
    }

    /** Calls {@code pause} until the command has ended. If {@code pause} throws, the command is killed. */
    Outcome run(List<String> arguments, String input, Runnable pause) throws IOException {
        List<String> words = new ArrayList<>(List.of(script.toString()));
        words.addAll(arguments);
        String command = String.join(" ", words);
        Path out = folder.resolve("out.txt");
        Path err = folder.resolve("err.txt");
        ProcessBuilder builder = ChildProcess.command(words)
                .redirectInput(
                        Files.writeString(folder.resolve("in.txt"), input).toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(TIMEOUT_MINUTES);
        ChildProcess child = new ChildProcess(builder);
        try {
            while (child.process().isAlive()) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new IOException("'" + command + "' did not end within " + TIMEOUT_MINUTES + " minutes");
                }
                pause.run();
            }
        } finally {
            child.kill();
        }
        return new Outcome(command, child.process().exitValue(), Files.readString(out), Files.readString(err));
    }
}
