package org.tallystick.terminal.bench;

import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.fix.FixBenchmark;
import org.tallystick.perf.rig.Benchmark;
import picocli.CommandLine.Command;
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
final class FixBenchCommand extends LoadCommand {

    @Option(
            names = "--sessions",
            paramLabel = "N",
            description = "Sessions that trade at once; default: ${DEFAULT-VALUE}.")
    private int sessions = 500;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Of the gateway, on loopback; the acceptor takes the next. Default: any free ones.")
    private int port;

    FixBenchCommand() {
        super(Topology.ONE, 2_000, 5, 3, 40);
    }

    @Override
    Benchmark benchmark() {
        checkRange("--sessions", sessions, 1, FixBenchmark.MOST_SESSIONS);
        checkRange("--port", port, 0, 65_534);
        return new FixBenchmark(terms(), sessions, port);
    }
}
