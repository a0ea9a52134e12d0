package org.tallystick.terminal.bench;

import java.time.Duration;
import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.fix.BinaryBenchmark;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.terminal.bench.ClusterBenchCommands.ClusterBenchOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally bench binary}. */
@Command(
        name = "binary",
        description = {
            "Measures the binary gateway beside the direct client, FIX and a bare TLS relay.",
            "Starts a cluster, both gateways, and a TCP echo behind a relay that only passes bytes on. They take",
            "turns: at full load, and at --rate. It compares what gateway and relay add to the median round trip.",
            "Every order must be answered once, in order, and not be rejected."
        },
        footer = "  tally bench binary --out target/binary")
final class BinaryBenchCommand extends BenchmarkCommand {
    @Mixin
    private ClusterBenchOptions options = new ClusterBenchOptions(2_000, 15, Topology.ONE);

    @Option(names = "--seconds", paramLabel = "N", description = "Length of a round; default: ${DEFAULT-VALUE}.")
    private int seconds = 1;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Seconds of full load for each gateway, before the rounds; default: ${DEFAULT-VALUE}.")
    private int warmUp = 20;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The first of four on loopback. Default: any free ones.")
    private int port;

    @Override
    Benchmark benchmark() {
        check(port >= 0 && port <= 65_532, "--port must be 0 to 65532 but was " + port);
        checkPositive("--seconds", seconds);
        checkPositive("--warm-up", warmUp);
        return new BinaryBenchmark(
                options.terms(Topology.ONE, Topology.THREE, Topology.FIVE),
                Duration.ofSeconds(warmUp),
                Duration.ofSeconds(seconds),
                port,
                commands().mainClass());
    }
}
