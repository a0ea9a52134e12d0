package org.tallystick.terminal.bench;

import java.time.Duration;
import org.tallystick.perf.cluster.LoadTerms;
import org.tallystick.perf.cluster.Topology;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A benchmark that warms a cluster of its own up once, and then measures rounds of one length. */
abstract class LoadCommand extends BenchmarkCommand {
    @Mixin
    private ClusterBenchCommands.ClusterBenchOptions options;

    @Option(names = "--seconds", paramLabel = "N", description = "Length of a round; default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Seconds of load before the rounds, for each contender; default: ${DEFAULT-VALUE}.")
    private int warmUp;

    /** Takes the defaults of the options. */
    LoadCommand(Topology nodes, long rate, int rounds, int seconds, int warmUp) {
        options = new ClusterBenchCommands.ClusterBenchOptions(rate, rounds, nodes);
        this.seconds = seconds;
        this.warmUp = warmUp;
    }

    /** The terms, checked. */
    final LoadTerms terms() {
        checkPositive("--seconds", seconds);
        checkPositive("--warm-up", warmUp);
        return new LoadTerms(
                options.ofProcesses(),
                Duration.ofSeconds(warmUp),
                Duration.ofSeconds(seconds),
                commands().mainClass());
    }
}
