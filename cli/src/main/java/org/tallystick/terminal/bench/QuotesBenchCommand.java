package org.tallystick.terminal.bench;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.fix.QuotesBenchmark;
import org.tallystick.perf.rig.Benchmark;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally bench quotes}. */
@Command(
        name = "quotes",
        description = {
            "Measures a market maker's two-sided quote updates, over TLS and directly.",
            "Each mass quote moves every bid and ask, under market maker protection: at full load, then at --rate",
            "messages a second. No side may be rejected."
        },
        footer = "  tally bench quotes --instruments 1")
final class QuotesBenchCommand extends LoadCommand {

    @Option(names = "--instruments", paramLabel = "N", description = "In each mass quote; default: ${DEFAULT-VALUE}.")
    private int instruments = 20;

    QuotesBenchCommand() {
        super(Topology.ONE, 1_000, 7, 1, 10);
    }

    @Override
    Benchmark benchmark() {
        checkRange("--instruments", instruments, 1, MessageLimits.MAX_QUOTES);
        return new QuotesBenchmark(terms(), instruments);
    }
}
