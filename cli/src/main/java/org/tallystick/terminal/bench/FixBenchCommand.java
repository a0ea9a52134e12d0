package org.tallystick.terminal.bench;

import java.time.Duration;
import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.fix.FixBenchmark;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.terminal.bench.ClusterBenchCommands.ClusterBenchOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally bench fix}. */
@Command(
        name = "fix",
        description = {
            "Measures the FIX gateway beside a bare QuickFIX/J acceptor and the binary client.",
            "Starts a cluster, a FIX gateway and an acceptor that only answers. All three get the same orders in",
            "turns: at full load, and at --rate, timed from when they were due. Then many sessions trade at once.",
            "Every order must be answered once, in order, and not be rejected."
        },
        footer = "  tally bench fix --sessions 500 --out target/fix")
final class FixBenchCommand extends BenchmarkCommand {
    @Mixin
    private ClusterBenchOptions options = new ClusterBenchOptions(2_000, 5, Topology.ONE);

    @Option(
            names = "--sessions",
            paramLabel = "N",
            description = "Sessions that trade at once; default: ${DEFAULT-VALUE}.")
    private int sessions = 500;

    @Option(names = "--seconds", paramLabel = "N", description = "Length of a round; default: ${DEFAULT-VALUE}.")
    private int seconds = 3;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Seconds of full load for each acceptor, before the rounds; default: ${DEFAULT-VALUE}.")
    private int warmUp = 40;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Of the gateway, on loopback; the acceptor takes the next. Default: any free ones.")
    private int port;

    @Override
    Benchmark benchmark() {
        check(
                sessions >= 1 && sessions <= FixBenchmark.MOST_SESSIONS,
                "--sessions must be 1 to " + FixBenchmark.MOST_SESSIONS + " but was " + sessions);
        check(port >= 0 && port < 65_535, "--port must be 0 to 65534 but was " + port);
        checkPositive("--seconds", seconds);
        checkPositive("--warm-up", warmUp);
        return new FixBenchmark(
                options.terms(Topology.ONE, Topology.THREE, Topology.FIVE),
                sessions,
                Duration.ofSeconds(warmUp),
                Duration.ofSeconds(seconds),
                port,
                commands().mainClass());
    }
}
