package org.tallystick.terminal.bench;

import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.fix.BinaryBenchmark;
import org.tallystick.perf.rig.Benchmark;
import picocli.CommandLine.Command;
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
final class BinaryBenchCommand extends LoadCommand {

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The first of four on loopback. Default: any free ones.")
    private int port;

    BinaryBenchCommand() {
        super(Topology.ONE, 2_000, 15, 1, 20);
    }

    @Override
    Benchmark benchmark() {
        checkRange("--port", port, 0, 65_532);
        return new BinaryBenchmark(terms(), port);
    }
}
