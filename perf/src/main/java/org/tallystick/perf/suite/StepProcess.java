package org.tallystick.perf.suite;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.perf.rig.ChildProcess;

/** Runs each step in a JVM like this one, whose main class takes the arguments; one that hangs takes no other with it. */
public record StepProcess(String mainClass) implements Step.Runner {
    @Override
    public int run(Step step, Path out, Path log, Duration limit) throws IOException {
        List<String> flags =
                new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        flags.addAll(step.flags());
        List<String> command = ChildProcess.java(flags, mainClass, step.arguments());
        command.addAll(List.of("--out", out.toString()));
        // Asked to end, it stops the clusters that it started.
        try (ChildProcess child = ChildProcess.start(command, log).endWithParent()) {
            if (!child.await(limit)) {
                throw new IOException("ended after " + limit.toSeconds() + " s, instead of the planned "
                        + step.plannedSeconds() + " s; see " + log);
            }
            return child.process().exitValue();
        }
    }
}
