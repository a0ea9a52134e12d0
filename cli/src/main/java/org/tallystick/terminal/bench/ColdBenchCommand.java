package org.tallystick.terminal.bench;

import java.time.Duration;
import org.tallystick.node.Durability;
import org.tallystick.perf.cluster.ColdBenchmark;
import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.rig.Benchmark;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally bench cold}. */
@Command(
        name = "cold",
        description = {
            "Measures round trips just after a start and a failover.",
            "A warm client sends orders at a steady rate to new nodes, and compares the first seconds with later",
            "ones. Then it kills the leader, and compares again."
        },
        footer = "  tally bench cold --rounds 5 --out target/cold")
final class ColdBenchCommand extends BenchmarkCommand {
    @Mixin
    private final ClusterBenchCommands.ClusterBenchOptions options =
            new ClusterBenchCommands.ClusterBenchOptions(2_000, 5, Topology.THREE).durability(Durability.DISK);

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "10",
            description = "Length of each measurement; default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--settle",
            paramLabel = "N",
            defaultValue = "15",
            description = "Seconds of load between the first and the later measurement; default: ${DEFAULT-VALUE}.")
    private int settle;

    @Override
    Benchmark benchmark() {
        checkPositive("--seconds", seconds);
        checkNotNegative("--settle", settle);
        return new ColdBenchmark(options.ofProcesses(), Duration.ofSeconds(seconds), Duration.ofSeconds(settle));
    }
}
