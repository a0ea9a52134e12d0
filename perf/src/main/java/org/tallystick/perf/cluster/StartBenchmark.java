package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.ChildProcess;

/**
 * The CPU time of short commands, with their launcher, in turns with a JVM that only prints its version. Then the
 * elapsed time until an embedded exchange is ready.
 */
public record StartBenchmark(Path launcher, int rounds) implements Benchmark {
    private static final List<String> COMMANDS = List.of("order buy 1 ABC at 10", "--version", "--help");
    private static final Path JDK = Path.of(System.getProperty("java.home"));

    /** The launcher archives a command's classes in its third run. */
    private static final int FIRST_RUNS = 3;

    /** Bash reports milliseconds, where {@code /proc} has hundredths of a second. */
    private static final String TIMED = "TIMEFORMAT='%3U %3S'; { time \"$@\" >\"$0\" 2>&1; } 2>&1";

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        notes.remark("user and system time of %s and all its processes; the bare JVM is 'java -version'", launcher);
        try (LocalCluster cluster = LocalCluster.start(LocalClusterConfig.builder(folder.resolve("cluster"))
                .nodes(1)
                .durability(Durability.MEMORY)
                .build())) {
            cpuMs(cluster, launcher, "instrument add ABC");
            for (int round = -FIRST_RUNS; round < rounds; round++) {
                listener.onProgress("measuring", "rounds", FIRST_RUNS + round, FIRST_RUNS + rounds);
                for (String command : COMMANDS) {
                    double bareMs = cpuMs(cluster, JDK.resolve("bin/java"), "-version");
                    double ownMs = cpuMs(cluster, launcher, command);
                    String name = command.split(" ")[0];
                    if (round < 0) {
                        notes.figure("first three runs of " + name, "ms").add(ownMs);
                    } else {
                        notes.figure("a bare JVM", "ms").add(bareMs);
                        notes.figure(name, "ms").add(ownMs);
                        notes.cost(name + " to a bare JVM", "ratio").add(ownMs / bareMs);
                    }
                }
            }
        }
        for (int round = 0; round < rounds; round++) {
            for (Durability durability : Durability.values()) {
                try (EmbeddedExchange exchange =
                        EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(durability))) {
                    notes.figure("embedded start, elapsed, " + durability.name().toLowerCase(Locale.ROOT), "ms")
                            .add(exchange.startTime().toMillis());
                }
            }
        }
    }

    private static double cpuMs(LocalCluster cluster, Path program, String words) throws IOException {
        Path log = cluster.folder().resolveSibling("command.log");
        ProcessBuilder builder = ChildProcess.command(List.of("bash", "-c", TIMED, log.toString(), program.toString()));
        builder.command().addAll(List.of(words.split(" ")));
        builder.environment().put("TALLY_CLUSTER", cluster.folder().toString());
        builder.environment().put("JAVA_HOME", JDK.toString());
        ChildProcess child = new ChildProcess(builder);
        String seconds = child.output();
        if (child.process().onExit().join().exitValue() != 0) {
            throw new IOException(program + " " + words + " failed: " + Files.readString(log));
        }
        // The decimal separator is that of the locale.
        return Stream.of(seconds.split(" "))
                .mapToLong(time -> Long.parseLong(time.replaceAll("\\D", "")))
                .sum();
    }
}
