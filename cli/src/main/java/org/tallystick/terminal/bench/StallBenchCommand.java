package org.tallystick.terminal.bench;

import java.util.List;
import org.tallystick.node.Durability;
import org.tallystick.perf.cluster.StallBenchmark;
import org.tallystick.perf.cluster.StallSequence;
import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.terminal.bench.ClusterBenchCommands.ClusterBenchOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally bench stall}: what the heaviest commands of one trader cost another. */
@Command(
        name = "stall",
        description = {
            "Measures how long the heaviest commands of one trader delay another.",
            "A quiet trader sends --rate orders per second. Another one repeats sequences that ask for millions of",
            "trades, at the default capacity limits. Shows the quiet trader's longest wait, and fails on an election."
        },
        footer = "  tally bench stall --nodes 3 --out target/stall")
final class StallBenchCommand extends BenchmarkCommand {
    @Mixin
    private ClusterBenchOptions options = new ClusterBenchOptions(200, 3, Topology.THREE).durability(Durability.DISK);

    @Option(
            names = "--sequences",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Some of pegs, iceberg, brackets, triggers, followers, slices, sweep, cancels and cascade; default: all.")
    private List<StallSequence> sequences = List.of(StallSequence.values());

    @Option(
            names = "--repeats",
            paramLabel = "N",
            description = "Repetitions of a sequence in each round; default: ${DEFAULT-VALUE}.")
    private int repeats = 3;

    @Override
    Benchmark benchmark() {
        checkPositive("--repeats", repeats);
        return new StallBenchmark(options.ofProcesses(), sequences, repeats);
    }
}
