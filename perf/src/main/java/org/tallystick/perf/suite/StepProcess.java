package org.tallystick.perf.suite;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.base.InheritedCollector;

/** Runs each step in a JVM like this one, whose main class takes the arguments; one that hangs takes no other with it. */
public record StepProcess(String mainClass) implements Step.Runner {
    @Override
    public int run(Step step, Path out, Path log, Duration limit) throws IOException {
        Process process = InheritedCollector.removeFrom(new ProcessBuilder(command(step, out)))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        // Asked to end, it stops the clusters that it started.
        Thread end = new Thread(() -> end(process), "end of a step");
        Runtime.getRuntime().addShutdownHook(end);
        try {
            if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException("ended after " + limit.toSeconds() + " s, instead of the planned "
                        + step.plannedSeconds() + " s; see " + log);
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            end(process);
            removeHook(end);
        }
    }

    private List<String> command(Step step, Path out) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(step.flags());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
        command.addAll(step.arguments());
        command.addAll(List.of("--out", out.toString()));
        return command;
    }

    private static void end(Process process) {
        process.destroy();
        try {
            if (!process.waitFor(30, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false where the hook runs already, since this JVM ends. */
    private static boolean removeHook(Thread hook) {
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            return false;
        }
    }
}
