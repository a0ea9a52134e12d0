package org.tallystick.terminal.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.perf.cluster.Baseline;
import org.tallystick.perf.cluster.ClusterTerms;
import org.tallystick.perf.cluster.IdleBenchmark;
import org.tallystick.perf.cluster.KneeBenchmark;
import org.tallystick.perf.cluster.RigTerms;
import org.tallystick.perf.cluster.RttBenchmark;
import org.tallystick.perf.cluster.SessionsBenchmark;
import org.tallystick.perf.cluster.SoakBenchmark;
import org.tallystick.perf.cluster.ThroughputBenchmark;
import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.remote.RemoteBenchmark;
import org.tallystick.perf.remote.RemoteRounds;
import org.tallystick.perf.remote.RemoteTarget;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmarks in which an exchange and an echo take turns. */
final class RigCommands {
    private RigCommands() {}

    @Command(
            name = "rtt",
            description = {
                "Measures round trips at a steady rate.",
                "Each message is due at a time of its own, and its round trip lasts from then until the client has",
                "the answer. An echo service on the same cluster takes turns with the exchange; the ratio of the two",
                "is the cost of the exchange. A round does not count where the rate is missed, or a message is lost",
                "or out of order.",
                RemoteCapableCommand.RUNNING_EXCHANGE
            },
            footer = {
                "  tally bench rtt --nodes 3 --rate 10000 --out target/rtt",
                "  tally bench rtt --nodes embedded --mix equity --rounds 9",
                "  tally bench rtt --members a:9000,b:9000,c:9000 --key bench.key --rate 2000"
            })
    static final class Rtt extends RemoteCapableCommand {
        @Mixin
        private RigOptions options = new RigOptions(10_000, 5, 20, 5);

        @Mixin
        private AgainstOption against = new AgainstOption();

        @Option(
                names = "--no-floor",
                description = "Leave out the floor: bare processes that only replicate, write and sync.")
        private boolean isWithoutFloor;

        @Override
        Benchmark remote(RemoteTarget target) {
            return new RemoteBenchmark(target, options.remoteTerms(), RemoteRounds::rtt);
        }

        @Override
        Benchmark local() {
            return new RttBenchmark(options.terms(options.cluster.terms(Topology.values()), against), !isWithoutFloor);
        }
    }

    @Command(
            name = "throughput",
            description = {
                "Measures the maximum number of messages per second.",
                "Keeps a window of messages in flight, as large as improves the rate, and counts the answers. An echo",
                "service on the same cluster takes turns with the exchange, and so does an echo that takes bundles,",
                "without and with a recorded stream as long as the exchange's events.",
                "With --durability memory,disk a second exchange takes part, which forces everything to the disk.",
                "--rate has no effect.",
                RemoteCapableCommand.RUNNING_EXCHANGE
            },
            footer = {
                "  tally bench throughput --nodes 3 --recorder --out target/throughput",
                "  tally bench throughput --nodes 1 --durability memory,disk --no-echo",
                "  tally bench throughput --against ../tallystick-before",
                "  tally bench throughput --gateway tls://a:9880 --key bench.key --sessions 8"
            })
    static final class Throughput extends RemoteCapableCommand {
        @Mixin
        private RigOptions options = new RigOptions(10_000, 5, 10, 3);

        @Mixin
        private AgainstOption against = new AgainstOption();

        @Override
        Benchmark remote(RemoteTarget target) {
            refuseRate();
            return new RemoteBenchmark(target, options.remoteTerms(), RemoteRounds::throughput);
        }

        @Override
        Benchmark local() {
            List<ClusterTerms> all = options.cluster.all(Topology.values());
            check(all.stream().map(ClusterTerms::topology).distinct().count() == 1, "--nodes must be one");
            List<Durability> levels = all.stream().map(ClusterTerms::durability).toList();
            boolean hasBoth = levels.equals(List.of(Durability.MEMORY, Durability.DISK));
            check(levels.size() == 1 || hasBoth, "--durability must be memory, disk or 'memory,disk'");
            return new ThroughputBenchmark(options.terms(all.get(0), against), hasBoth);
        }
    }

    @Command(
            name = "knee",
            description = {
                "Finds the highest rate that the exchange keeps up with.",
                "Raises the rate from round to round until it is missed, for the exchange and the echo in turn. So",
                "the last rate of each climb fails by design. --rate has no effect.",
                RemoteCapableCommand.RUNNING_EXCHANGE
            },
            exitCodeList = {"0:done, and the lowest rate was kept", "1:it was not, or the benchmark failed"},
            footer = {
                "  tally bench knee --nodes 3 --out target/knee",
                "  tally bench knee --nodes embedded --rates 10000,100000,300000,500000 --rounds 3",
                "  tally bench knee --cluster target/c3 --as BENCH"
            })
    static final class Knee extends RemoteCapableCommand {
        @Mixin
        private RigOptions options = new RigOptions(10_000, 3, 10, 2);

        @Option(
                names = "--rates",
                paramLabel = "N",
                split = ",",
                defaultValue = "1000,2000,5000,10000,20000,30000,40000,50000,60000,80000,100000,120000,150000,200000,"
                        + "300000,400000,500000,700000,1000000",
                description = "Messages a second, rising; default: ${DEFAULT-VALUE}.")
        private List<Long> rates = new ArrayList<>();

        @Override
        Benchmark remote(RemoteTarget target) {
            refuseRate();
            checkRising("--rates", rates);
            return new RemoteBenchmark(target, options.remoteTerms(), rounds -> rounds.knee(rates));
        }

        @Override
        Benchmark local() {
            checkRising("--rates", rates);
            return new KneeBenchmark(options.terms(Topology.values()), rates);
        }

        @Override
        boolean isGood(BenchRun run) {
            return run.series().stream()
                    .filter(each -> each.ratePerSecond() == rates.get(0))
                    .allMatch(BenchRun.Series::isGood);
        }
    }

    @Command(
            name = "sessions",
            description = {
                "Measures round trips over many sessions.",
                "Sends messages at a steady rate over the sessions of one connection in turn, and compares many",
                "sessions with few. There is no echo, which has no sessions."
            },
            footer = "  tally bench sessions --nodes 3 --counts 1,1000 --out target/sessions")
    static final class Sessions extends BenchmarkCommand {
        @Mixin
        private RigOptions options = new RigOptions(10_000, 5, 10, 3);

        @Option(
                names = "--counts",
                paramLabel = "N",
                split = ",",
                defaultValue = "1,10,100,1000",
                description = "Numbers of sessions; the others are compared with the first; default: ${DEFAULT-VALUE}.")
        private List<Integer> counts = new ArrayList<>();

        @Override
        Benchmark benchmark() {
            check(
                    counts.stream().allMatch(count -> count >= 1 && count <= RigOptions.MAX_SESSIONS),
                    "--counts must be 1 to " + RigOptions.MAX_SESSIONS);
            return new SessionsBenchmark(options.terms(Topology.values()), counts);
        }
    }

    @Command(
            name = "soak",
            description = {
                "Measures round trips and memory for hours.",
                "Sends messages at a steady rate, in rounds that follow one another, and compares the last round",
                "with the first. Results are written to --out after every round. The log grows by about 200 bytes a",
                "message on each node, the event stream by more."
            },
            footer = "  tally bench soak --nodes 3 --hours 8 --rate 5000 --out target/soak")
    static final class Soak extends BenchmarkCommand {
        @Mixin
        private RigOptions options = new RigOptions(1_000, 1, 60, 10);

        @Option(
                names = "--hours",
                paramLabel = "H",
                description = "How long, for example 0.5; default: as many rounds as --rounds says.")
        private Double hours;

        @Override
        Benchmark benchmark() {
            check(hours == null || hours > 0, "--hours must be more than 0 but was " + hours);
            ClusterTerms terms = options.cluster.terms(Topology.values());
            if (hours != null) {
                int rounds = (int) Math.max(1, Math.round(hours * 3600 / Math.max(1, options.seconds)));
                terms = terms.rounds(rounds);
            }
            return new SoakBenchmark(options.terms(terms, null));
        }
    }

    @Command(
            name = "idle",
            description = {
                "Measures the CPU time of idle nodes.",
                "Starts a cluster, with the profile 'auto' unless another is given, connects a client that sends",
                "nothing, and reads how much of a core each node takes. An echo service beside it is measured",
                "likewise. --rate and --mix have no effect."
            },
            footer = "  tally bench idle --nodes 3 --out target/idle")
    static final class Idle extends BenchmarkCommand {
        @Mixin
        private RigOptions options = new RigOptions(10_000, 3, 10, 0);

        @Mixin
        private AgainstOption against = new AgainstOption();

        @Override
        Benchmark benchmark() {
            return new IdleBenchmark(options.terms(options.cluster.ofProcesses(), against));
        }
    }

    /** The option that lets another build take turns. */
    static final class AgainstOption extends SharedOptions {
        @Option(
                names = "--against",
                paramLabel = "CHECKOUT",
                description = "Another built checkout, whose nodes take turns too, named 'baseline'; default: none.")
        private Path checkout;

        /** Null without the option. */
        Baseline baseline() {
            return checkout == null ? null : checked("--against: ", () -> Baseline.in(checkout));
        }

        /** Null without the option. */
        Path checkout() {
            return baseline() == null ? null : checkout.toAbsolutePath().normalize();
        }
    }

    /** Options of the benchmarks in which exchange and echo take turns; their defaults are the command's. */
    static final class RigOptions extends SharedOptions {
        static final int MAX_SESSIONS = 10_000;

        @Mixin
        private ClusterBenchCommands.ClusterBenchOptions cluster;

        @Option(
                names = "--profile",
                paramLabel = "NAME",
                description = "How nodes use the cores: auto, local, quiet or dedicated; default: ${DEFAULT-VALUE}.")
        private Threading profile = Threading.AUTO;

        @Option(
                names = "--mix",
                paramLabel = "NAME",
                description =
                        "What is sent: orders (they rest and are cancelled), trades (new orders only), a generated flow"
                                + " (equity, reprice, deep, crash, random-ids), or a flow's file; default: ${DEFAULT-VALUE}.")
        private MixChoice mix = MixChoice.of("orders");

        @Option(
                names = "--sessions",
                paramLabel = "N",
                description = "Sessions of the one connection, 1 to 10000; default: ${DEFAULT-VALUE}.")
        private int sessions = 1;

        @Option(
                names = "--seconds",
                paramLabel = "N",
                description = "Length of a round without its warm-up; default: ${DEFAULT-VALUE}.")
        private int seconds;

        @Option(
                names = "--warm-up",
                paramLabel = "N",
                description =
                        "Seconds of each round that are not measured, at its beginning; default: ${DEFAULT-VALUE}.")
        private int warmUp;

        @Option(names = "--no-echo", description = "Leave out the echo, and with it the ratios.")
        private boolean isAlone;

        @Option(
                names = "--recorder",
                description = "Add a second echo, which also records a stream as long as the exchange's events.")
        private boolean hasRecorder;

        @Option(
                names = "--no-bundles",
                description = "Send each message alone; default: those that are due together share a bundle.")
        private boolean isSingle;

        /** Options with their defaults; lengths in seconds. */
        RigOptions(long rate, int rounds, int seconds, int warmUp) {
            cluster = new ClusterBenchCommands.ClusterBenchOptions(rate, rounds, Topology.THREE);
            this.seconds = seconds;
            this.warmUp = warmUp;
        }

        /** The terms for a running exchange, checked. */
        RigTerms remoteTerms() {
            check("orders".equals(mix.name()), "--mix: a running exchange gets only 'orders', which makes no trades");
            check(
                    sessions >= 1 && sessions <= RemoteTarget.MAX_SESSIONS,
                    "--sessions must be 1 to " + RemoteTarget.MAX_SESSIONS + " with a running exchange");
            return terms(Topology.values());
        }

        /** The terms, checked. */
        RigTerms terms(Topology... allowed) {
            return terms(cluster.terms(allowed), null);
        }

        /** The terms with those of the cluster, checked; {@code against} is null for a command without that option. */
        RigTerms terms(ClusterTerms of, AgainstOption against) {
            check(
                    against == null || against.checkout == null || of.topology().isProcesses(),
                    "--against needs --nodes 1, 3 or 5");
            check(seconds > 0, "--seconds must be 1 or more but was " + seconds);
            check(warmUp >= 0, "--warm-up must be 0 or more but was " + warmUp);
            check(
                    sessions >= 1 && sessions <= MAX_SESSIONS,
                    "--sessions must be 1 to " + MAX_SESSIONS + " but was " + sessions);
            check(
                    of.topology().isProcesses() || profile == Threading.AUTO || profile == Threading.LOCAL,
                    "--profile is for nodes that are processes: an embedded one is driven by the client's thread");
            return new RigTerms(
                    of.topology(),
                    of.durability(),
                    profile,
                    of.heartbeatTimeout(),
                    mix,
                    sessions,
                    of.ratePerSecond(),
                    of.rounds(),
                    Duration.ofSeconds(warmUp),
                    Duration.ofSeconds(seconds),
                    !isAlone,
                    hasRecorder,
                    !isSingle,
                    against == null ? null : against.baseline());
        }
    }
}
