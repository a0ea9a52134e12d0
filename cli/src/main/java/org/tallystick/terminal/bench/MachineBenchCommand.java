package org.tallystick.terminal.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.tallystick.perf.machine.MachineBenchmark;
import org.tallystick.perf.rig.Benchmark;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally bench machine}. */
@Command(
        name = "machine",
        description = {
            "Measures sync times, scheduling pauses and stolen CPU time, and advises a threading.",
            "Run it where a node will run, under the same CPU limits. It loads the disk and the cores, so it slows",
            "down a node that is trading there. It starts no exchange, and leaves no file in --dir."
        },
        footer = {
            "  tally bench machine --dir /var/lib/tallystick",
            "  tally bench machine --nodes 3 --out target/machine"
        })
final class MachineBenchCommand extends BenchmarkCommand {
    private static final int MAX_NODES = 64;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "A folder on the disk to measure; default: --out, or else the temporary folder.")
    private Path dir;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Nodes that will share this machine; default: ${DEFAULT-VALUE}.")
    private int nodes = 1;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Length of the whole measurement; default: ${DEFAULT-VALUE}.")
    private int seconds = 15;

    @Override
    Benchmark benchmark() {
        checkRange("--nodes", nodes, 1, MAX_NODES);
        checkPositive("--seconds", seconds);
        check(
                dir == null || Files.isDirectory(dir) && Files.isWritable(dir),
                "--dir must be a writable folder but was " + dir);
        return new MachineBenchmark(dir, nodes, Duration.ofSeconds(seconds));
    }
}
