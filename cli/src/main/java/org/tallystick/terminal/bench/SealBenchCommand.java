package org.tallystick.terminal.bench;

import org.tallystick.perf.cluster.SealBenchmark;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.rig.Benchmark;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally bench seal}. */
@Command(
        name = "seal",
        description = {
            "Measures how fast a record is sealed, beside how fast it is replayed.",
            "A node in this process writes the record of a generated flow and stops. Each round then does what",
            "'tally log replay' does, and what 'tally seal run --dir' does. It takes about 350 bytes a command, in",
            "the temporary folder or in --out, and is removed in the end."
        },
        footer = "  tally bench seal --commands 5000000 --out target/seal")
final class SealBenchCommand extends BenchmarkCommand {
    @Option(names = "--commands", paramLabel = "N", description = "Commands of the record; default: ${DEFAULT-VALUE}.")
    private long commands = 1_000_000;

    @Option(
            names = "--mix",
            paramLabel = "NAME",
            defaultValue = "equity",
            description = "What they are, as for 'bench rtt'; default: ${DEFAULT-VALUE}.")
    private MixChoice mix;

    @Option(names = "--rounds", paramLabel = "N", description = "The median is reported; default: ${DEFAULT-VALUE}.")
    private int rounds = 7;

    @Override
    Benchmark benchmark() {
        checkPositive("--commands", commands);
        checkPositive("--rounds", rounds);
        return new SealBenchmark(mix, commands, rounds);
    }
}
