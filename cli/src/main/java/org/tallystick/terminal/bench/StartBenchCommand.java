package org.tallystick.terminal.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.perf.cluster.StartBenchmark;
import org.tallystick.perf.rig.Benchmark;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally bench start}. */
@Command(
        name = "start",
        description = {
            "Measures the CPU time of short commands, beside the start of a bare JVM.",
            "Each round runs --version, --help and an order through the launcher, in turns with 'java -version'.",
            "The order goes to a cluster of one node. Then it times the start of an embedded exchange."
        },
        footer = "  tally bench start --rounds 15")
final class StartBenchCommand extends BenchmarkCommand {
    @Option(
            names = "--launcher",
            paramLabel = "FILE",
            defaultValue = "${sys:tallystick.launcher}",
            description = "The tally script to measure; default: the one that runs this command.")
    private Path launcher;

    @Option(names = "--rounds", paramLabel = "N", description = "The median is reported; default: ${DEFAULT-VALUE}.")
    private int rounds = 9;

    @Override
    Benchmark benchmark() {
        checkPositive("--rounds", rounds);
        check(
                launcher != null && Files.isRegularFile(launcher),
                "--launcher: name scripts/tally of a checkout, or bin/tally of an archive");
        return new StartBenchmark(launcher.toAbsolutePath(), rounds);
    }
}
