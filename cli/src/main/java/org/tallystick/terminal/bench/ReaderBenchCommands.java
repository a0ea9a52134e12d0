package org.tallystick.terminal.bench;

import java.nio.file.Path;
import java.util.List;
import org.tallystick.perf.cluster.AgeBenchmark;
import org.tallystick.perf.cluster.Baseline;
import org.tallystick.perf.cluster.FeedBenchmark;
import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.terminal.bench.ClusterBenchCommands.ClusterBenchOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmarks of readers. */
@SuppressWarnings("PMD.MissingStaticMethodInNonInstantiatableClass") // It holds nested commands only.
final class ReaderBenchCommands {
    private ReaderBenchCommands() {}

    @Command(
            name = "age",
            description = {
                "Measures whether readers cost more when the exchange is older.",
                "At two ages of one node with a feed process, it measures the CPU time of book --once, account",
                "positions, order status, account statement --last 5 and log order, and of a gateway until it serves,",
                "with its memory. --rate has no effect."
            },
            footer = "  tally bench age --commands 600000,6000000 --out target/age")
    static final class Age extends BenchmarkCommand {
        /** The order that is looked up must exist. */
        private static final long LEAST_COMMANDS = 5_000;

        @Option(
                names = "--commands",
                paramLabel = "N",
                split = ",",
                defaultValue = "600000,6000000",
                description = "The two ages; default: ${DEFAULT-VALUE}.")
        private List<Long> commands = List.of();

        @Mixin
        private ClusterBenchOptions options = new ClusterBenchOptions(1, 3, Topology.ONE);

        @Override
        Benchmark benchmark() {
            checkRising("--commands", commands);
            check(
                    commands.size() == 2 && commands.get(0) >= LEAST_COMMANDS,
                    "--commands takes two numbers, from " + LEAST_COMMANDS + " on");
            return new AgeBenchmark(
                    options.terms(Topology.ONE),
                    commands.get(0),
                    commands.get(1),
                    commands().mainClass());
        }
    }

    @Command(
            name = "feed",
            description = {
                "Measures how long a trade takes to reach a reader of the public feed.",
                "Starts a cluster, a feed process and a gateway. The order's own report and a WebSocket are timed in",
                "the same rounds."
            },
            footer = "  tally bench feed --rate 2000 --out target/feed")
    static final class Feed extends LoadCommand {

        @Option(
                names = "--against",
                paramLabel = "CHECKOUT",
                description = "Another built checkout, which first runs this benchmark itself; default: none.")
        private Path checkout;

        Feed() {
            super(Topology.ONE, 2_000, 5, 5, 30);
        }

        @Override
        Benchmark benchmark() {
            return new FeedBenchmark(
                    terms(), checkout == null ? null : checked("--against: ", () -> Baseline.in(checkout)));
        }
    }
}
