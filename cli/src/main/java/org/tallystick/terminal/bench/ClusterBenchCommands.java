package org.tallystick.terminal.bench;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.gateway.socket.SocketLimits;
import org.tallystick.node.Durability;
import org.tallystick.perf.cluster.ClusterTerms;
import org.tallystick.perf.cluster.FailoverBenchmark;
import org.tallystick.perf.cluster.FloodBenchmark;
import org.tallystick.perf.cluster.GatewayBenchmark;
import org.tallystick.perf.cluster.RecoveryBenchmark;
import org.tallystick.perf.cluster.SlowClientBenchmark;
import org.tallystick.perf.cluster.SnapshotBenchmark;
import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmarks of single clusters. */
final class ClusterBenchCommands {
    private ClusterBenchCommands() {}

    @Command(
            name = "failover",
            description = {
                "Measures how long orders wait when the leader is killed.",
                "Sends orders at a steady rate to a cluster of its own, kills the leader (kill -9) and"
                        + " measures the time",
                "until orders are acknowledged again. Then it starts the killed node, waits until it takes part, and",
                "kills the next leader. Every order must be acknowledged once and in order, and all nodes must record",
                "the same."
            },
            footer = "  tally bench failover --nodes 3 --runs 10 --out target/failover")
    static final class Failover extends BenchmarkCommand {
        @Mixin
        private ClusterBenchOptions options = new ClusterBenchOptions(1_000, 10, Topology.THREE);

        @Override
        Benchmark benchmark() {
            return new FailoverBenchmark(options.terms(Topology.THREE, Topology.FIVE));
        }
    }

    @Command(
            name = "slow-client",
            description = {
                "Measures what a client that does not read costs another one.",
                "Two clients have a media driver and a connection each, and every order of the first fills an order",
                "of the second. The first is measured while the second reads, and while it does not. After each round",
                "the second must get all its reports in order, or be notified of the lost ones."
            },
            footer = "  tally bench slow-client --nodes 3 --out target/slow-client")
    static final class SlowClient extends BenchmarkCommand {
        @Mixin
        private ClusterBenchOptions options = new ClusterBenchOptions(1_000, 9, Topology.THREE);

        @Option(names = "--seconds", paramLabel = "N", description = "Length of a round; default: ${DEFAULT-VALUE}.")
        private int seconds = 5;

        @Override
        String bench() {
            return "slow-consumer";
        }

        @Override
        Benchmark benchmark() {
            checkPositive("--seconds", seconds);
            return new SlowClientBenchmark(options.ofProcesses(), TimeUnit.SECONDS.toNanos(seconds));
        }
    }

    @Command(
            name = "flood",
            description = {
                "Measures what a participant that floods the exchange costs another one.",
                "A quiet trader sends --rate orders per second. Its round trips are measured in turns: alone, while",
                "another participant floods nodes with default settings, and while that one floods under a limit",
                "MESSAGE_RATE. Also shows how much log the flood adds, and how long the flooder's mass cancel waits."
            },
            footer = "  tally bench flood --nodes 3 --out target/flood")
    static final class Flood extends LoadCommand {

        @Option(
                names = "--flood-rate",
                paramLabel = "N",
                description = "Orders per second that the flooder tries to send; default: ${DEFAULT-VALUE}.")
        private long floodRate = 100_000;

        @Option(
                names = "--limit",
                paramLabel = "N",
                description = "The flooder's MESSAGE_RATE in the turns with a limit; default: ${DEFAULT-VALUE}.")
        private long limit = 100;

        Flood() {
            super(Topology.THREE, 1_000, 9, 4, 20);
        }

        @Override
        Benchmark benchmark() {
            long most = MessageLimits.MAX_MESSAGE_RATE;
            checkRange("--flood-rate", floodRate, 1, most);
            checkRange("--limit", limit, 1, most);
            return new FloodBenchmark(terms(), floodRate, limit);
        }
    }

    @Command(
            name = "gateway",
            description = {
                "Measures a gateway with many WebSocket readers, of which one is stuck.",
                "Starts a cluster and a gateway, and sends the same orders by POST and by the binary client, in turns,",
                "timed from when they were due. All readers but the stuck one must get every update in sequence, and",
                "the gateway must stay within its heap."
            },
            footer = "  tally bench gateway --readers 1000 --rate 2000 --out target/gateway")
    static final class GatewayLoad extends LoadCommand {

        @Option(names = "--readers", paramLabel = "N", description = "Beside the stuck one; default: ${DEFAULT-VALUE}.")
        private int readers = 1_000;

        GatewayLoad() {
            super(Topology.ONE, 2_000, 3, 8, 30);
        }

        @Override
        Benchmark benchmark() {
            checkPositive("--readers", readers);
            int sockets = SocketLimits.DEFAULT.connections();
            check(readers < sockets, "--readers must be below the " + sockets + " sockets of a gateway");
            return new GatewayBenchmark(terms(), readers);
        }
    }

    @Command(
            name = "recovery",
            description = {
                "Measures how long a node takes to start.",
                "Starts a single node repeatedly and measures the time from the launch of its process until it",
                "takes part: with an empty log, with more and more commands in its log, and from snapshots of more",
                "and more resting orders, which must all be there afterwards. --rate has no effect."
            },
            footer = "  tally bench recovery --commands 100000,1000000 --orders 10000 --out target/recovery")
    static final class Recovery extends BenchmarkCommand {
        @Option(
                names = "--commands",
                paramLabel = "N",
                split = ",",
                defaultValue = "100000,1000000,5000000",
                description = "Commands in the log, rising; default: ${DEFAULT-VALUE}.")
        private List<Long> commands = List.of();

        @Option(
                names = "--orders",
                paramLabel = "N",
                split = ",",
                defaultValue = "10000,100000,1000000",
                description = "Resting orders in a snapshot; default: ${DEFAULT-VALUE}.")
        private List<Long> orders = List.of();

        @Mixin
        private ClusterBenchOptions options = new ClusterBenchOptions(1, 3, Topology.ONE);

        @Override
        Benchmark benchmark() {
            checkRising("--commands", commands);
            check(orders.stream().allMatch(count -> count > 0), "--orders must be 1 or more");
            check(orders.stream().distinct().count() == orders.size(), "--orders must differ");
            return new RecoveryBenchmark(options.terms(Topology.ONE), commands, orders);
        }
    }

    /** Measures each number of nodes at each durability level; several have a run of their own in the folder. */
    @Command(
            name = "snapshot",
            description = {
                "Measures how long snapshots hold up orders.",
                "Fills the books of a cluster of its own with resting orders, takes snapshots under a steady load,",
                "and starts the cluster from the last one, for each number of nodes and each durability level. No",
                "snapshot may cause an election, and after a start all orders must be there."
            },
            footer = "  tally bench snapshot --nodes 1 --durability memory --out target/snapshot")
    static final class Snapshot extends BenchmarkCommand {
        @Option(names = "--orders", paramLabel = "N", description = "Orders that rest; default: ${DEFAULT-VALUE}.")
        private long orders = 1_000_000;

        @Mixin
        private ClusterBenchOptions options = new ClusterBenchOptions(2_000, 3, Topology.ONE, Topology.THREE)
                .durability(Durability.MEMORY, Durability.DISK);

        @Override
        Benchmark benchmark() {
            return new SnapshotBenchmark(options.ofProcesses(), orders);
        }

        @Override
        public Integer call() throws IOException {
            checkPositive("--orders", orders);
            List<ClusterTerms> all = options.all(Topology.ONE, Topology.THREE, Topology.FIVE);
            ObjectNode figures = JsonNodeFactory.instance.objectNode().put("orders", orders);
            figures.put("rate", all.get(0).ratePerSecond())
                    .put(
                            "machine",
                            Runtime.getRuntime().availableProcessors() + " processors, Java " + Runtime.version());
            boolean isGood = true;
            for (ClusterTerms terms : all) {
                String name = terms.topology() + "-" + terms.durability().name().toLowerCase(Locale.ROOT);
                Path folder = folder() == null || all.size() == 1 ? folder() : folder().resolve(name);
                BenchNotes notes = BenchNotes.begin(bench(), folder);
                isGood &= run(new SnapshotBenchmark(terms, orders), notes, folder);
                figures.withObjectProperty("clusters").set(name, notes.details());
            }
            write(figures);
            return isGood ? ExitCodes.DONE : ExitCodes.FAILED;
        }
    }

    /** Options of all benchmarks that start nodes; their defaults are the command's. */
    static final class ClusterBenchOptions extends SharedOptions {
        @Option(
                names = "--nodes",
                paramLabel = "N",
                split = ",",
                description = "Nodes: 1, 3 or 5, each a process, or 'embedded' for one in this process, where the"
                        + " command supports it; default: ${DEFAULT-VALUE}.")
        private List<Topology> nodes;

        @Option(
                names = "--durability",
                paramLabel = "LEVEL",
                split = ",",
                description = "What an acknowledged command survives, disk or memory; default: ${DEFAULT-VALUE}.")
        private List<Durability> durability = List.of(Durability.MEMORY);

        @Option(names = "--rate", paramLabel = "N", description = "Messages per second; default: ${DEFAULT-VALUE}.")
        private long rate;

        @Option(
                names = {"--rounds", "--runs"},
                paramLabel = "N",
                description = "Rounds of each; the median is reported; default: ${DEFAULT-VALUE}.")
        private int rounds;

        @Option(
                names = "--heartbeat",
                paramLabel = "TIME",
                description = "Heartbeat timeout of nodes that are processes; longer for a busy machine;"
                        + " default: the nodes' own.")
        private String heartbeat = "";

        /** Options with their defaults. */
        ClusterBenchOptions(long rate, int rounds, Topology... nodes) {
            this.rate = rate;
            this.rounds = rounds;
            this.nodes = List.of(nodes);
        }

        /** The same with other defaults for the durability. */
        ClusterBenchOptions durability(Durability... levels) {
            durability = List.of(levels);
            return this;
        }

        /** The terms, checked: one durability level, and one of the topologies that the command takes. */
        ClusterTerms terms(Topology... allowed) {
            check(nodes.size() == 1, "--nodes takes one value, but got " + nodes.size() + " of them");
            check(durability.size() == 1, "--durability takes one value, but got " + durability.size() + " of them");
            return all(allowed).get(0);
        }

        /** The same for any number of nodes that are processes. */
        ClusterTerms ofProcesses() {
            return terms(Topology.ONE, Topology.THREE, Topology.FIVE);
        }

        /** Terms for each number of nodes at each durability level, checked. */
        List<ClusterTerms> all(Topology... allowed) {
            check(rate > 0, "--rate must be 1 or more but was " + rate);
            check(rounds > 0, "--rounds must be 1 or more but was " + rounds);
            List<ClusterTerms> all = new ArrayList<>();
            for (Topology each : nodes) {
                check(
                        List.of(allowed).contains(each),
                        "--nodes must be one of " + List.of(allowed) + " but was " + each);
                durability.forEach(level -> all.add(new ClusterTerms(each, level, rate, rounds, heartbeat)));
            }
            return all;
        }
    }
}
