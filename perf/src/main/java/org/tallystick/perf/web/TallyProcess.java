package org.tallystick.perf.web;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.base.InheritedCollector;
import org.tallystick.base.JvmFlags;

/** Runs {@code tally} in another JVM, from this one's class path. */
public final class TallyProcess {
    private TallyProcess() {}

    /** Both its outputs go to the log. */
    public static ProcessBuilder of(String mainClass, List<String> flags, List<String> arguments, Path log) {
        return of(flags, List.of("-cp", System.getProperty("java.class.path"), mainClass), arguments, log);
    }

    /** The same for the jar of another build. */
    public static ProcessBuilder ofJar(Path jar, List<String> flags, List<String> arguments, Path log) {
        return of(flags, List.of("-jar", jar.toString()), arguments, log);
    }

    private static ProcessBuilder of(List<String> flags, List<String> program, List<String> arguments, Path log) {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(JvmFlags.REQUIRED);
        command.addAll(flags);
        command.addAll(program);
        command.addAll(arguments);
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        // The user's own key and participant belong to another cluster.
        builder.environment().keySet().removeIf(name -> name.startsWith("TALLY_"));
        return InheritedCollector.removeFrom(builder);
    }
}
