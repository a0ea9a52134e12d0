package org.tallystick.terminal.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.perf.cluster.StartBenchmark;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
    @Mixin
    private LauncherOption launcher;

    @Option(names = "--rounds", paramLabel = "N", description = "The median is reported; default: ${DEFAULT-VALUE}.")
    private int rounds = 9;

    @Override
    Benchmark benchmark() {
        checkPositive("--rounds", rounds);
        return new StartBenchmark(launcher.script(), rounds);
    }

    /** The option that names the script of the measured build. */
    static final class LauncherOption extends SharedOptions {
        @Option(
                names = "--launcher",
                paramLabel = "FILE",
                defaultValue = "${sys:tallystick.launcher}",
                description = "The tally script to measure; default: the one that runs this command.")
        private Path launcher;

        Path script() {
            check(
                    launcher != null && Files.isRegularFile(launcher),
                    "--launcher: name scripts/tally of a checkout, or bin/tally of an archive");
            return launcher.toAbsolutePath();
        }
    }
}
