package org.tallystick.perf.rig;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tallystick.base.InheritedCollector;
import org.tallystick.base.JvmFlags;

/** A process that a benchmark or a trial starts, awaits and stops. */
public final class ChildProcess implements AutoCloseable {
    /** The program of this JVM's JDK. */
    public static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static final long STOP_SECONDS = 60;

    private final ProcessBuilder builder;
    private final Process process;
    private Thread hook;

    /** Starts the process. */
    public ChildProcess(ProcessBuilder builder) throws IOException {
        this.builder = builder;
        process = builder.start();
    }

    /** Prepares a command that inherits neither the user's {@code TALLY_} variables nor a choice of the garbage collector. */
    public static ProcessBuilder command(List<String> words) {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(words));
        // The user's own key and participant belong to another cluster.
        builder.environment().keySet().removeIf(name -> name.startsWith("TALLY_"));
        return InheritedCollector.removeFrom(builder);
    }

    /** The words that run a main class with this JVM's JDK and class path. */
    public static List<String> java(List<String> flags, String mainClass, List<String> arguments) {
        List<String> words = new ArrayList<>(List.of(JAVA));
        words.addAll(flags);
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
        words.addAll(arguments);
        return words;
    }

    /** Starts a main class with the flags that Aeron needs, and these. Both its outputs go to the log. */
    public static ChildProcess start(String mainClass, List<String> flags, List<String> arguments, Path log)
            throws IOException {
        return start(
                java(Stream.concat(JvmFlags.REQUIRED.stream(), flags.stream()).toList(), mainClass, arguments), log);
    }

    /** Starts a command, whose outputs both go to the log. */
    public static ChildProcess start(List<String> words, Path log) throws IOException {
        return new ChildProcess(command(words).redirectErrorStream(true).redirectOutput(log.toFile()));
    }

    /** Also stops the process if this JVM is asked to end first. */
    public ChildProcess endWithParent() {
        hook = new Thread(this::stop, "end of process " + process.pid());
        Runtime.getRuntime().addShutdownHook(hook);
        return this;
    }

    public Process process() {
        return process;
    }

    /** Returns false if the process still runs after the limit. */
    public boolean await(Duration limit) throws IOException {
        try {
            return process.waitFor(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** What the process has written to its log so far; without a log, all that it writes until it ends. */
    public String output() throws IOException {
        File log = builder.redirectOutput().file();
        return new String(
                log == null ? process.getInputStream().readAllBytes() : Files.readAllBytes(log.toPath()),
                StandardCharsets.UTF_8);
    }

    /** Returns the output once the process has ended with 0. Otherwise stops it, and throws the output under this name. */
    public String finish(String name, Duration limit) throws IOException {
        try {
            // A pipe that nobody reads would block the process.
            String piped = builder.redirectOutput().file() == null ? output() : null;
            if (!await(limit)) {
                throw new IOException(name + " did not end within " + limit.toSeconds() + " s");
            }
            String output = piped == null ? output() : piped;
            if (process.exitValue() != 0) {
                throw new IOException(name + " failed: " + output.strip());
            }
            return output;
        } finally {
            close();
        }
    }

    /** Ends the process at once, and waits until it is gone. */
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    private void stop() {
        process.destroy();
        process.onExit()
                .completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS)
                .join();
        kill();
    }

    /** Asks the process to end, and kills it after a minute. */
    @Override
    public void close() {
        stop();
        try {
            if (hook != null) {
                Runtime.getRuntime().removeShutdownHook(hook);
            }
        } catch (IllegalStateException e) {
            // This JVM is ending, so the hook runs already.
        }
    }
}
