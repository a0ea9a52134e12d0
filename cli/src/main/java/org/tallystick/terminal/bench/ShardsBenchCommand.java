package org.tallystick.terminal.bench;

import java.time.Duration;
import java.util.List;
import org.tallystick.node.Durability;
import org.tallystick.perf.cluster.ClusterTerms;
import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.shard.ShardsBenchmark;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally bench shards}. */
@Command(
        name = "shards",
        description = {
            "Measures the CPU time for an order with one shard and with two.",
            "Starts both exchanges, and gives them the same orders in turns, at full load through a Router. It counts",
            "the time of all nodes and of the client. They sleep when they have nothing to do, and what a shard",
            "takes without orders is shown separately."
        },
        footer = "  tally bench shards --out target/shards")
final class ShardsBenchCommand extends BenchmarkCommand {
    /** Their reports fit into the ring of one session. */
    private static final int MOST_IN_FLIGHT = 800;

    private static final int ORDERS_OF_A_CYCLE = 4;

    @Option(names = "--nodes", paramLabel = "N", description = "Of each shard: 1, 3 or 5; default: ${DEFAULT-VALUE}.")
    private Topology nodes = Topology.ONE;

    @Option(names = "--orders", paramLabel = "N", description = "Orders of a round; default: ${DEFAULT-VALUE}.")
    private int orders = 500_000;

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            description = "Orders that are in flight, on all shards together; default: ${DEFAULT-VALUE}.")
    private int inFlight = MOST_IN_FLIGHT;

    @Option(names = "--rounds", paramLabel = "N", description = "The median is reported; default: ${DEFAULT-VALUE}.")
    private int rounds = 10;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Rounds before those, in which the code is compiled; default: ${DEFAULT-VALUE}.")
    private int warmUp = 4;

    @Option(
            names = "--idle-seconds",
            paramLabel = "N",
            description = "How long each exchange is measured without orders; default: ${DEFAULT-VALUE}.")
    private int idleSeconds = 5;

    @Override
    Benchmark benchmark() {
        check(nodes.isProcesses(), "--nodes must be one of " + List.of(1, 3, 5) + " but was " + nodes);
        check(
                orders >= ORDERS_OF_A_CYCLE && orders % ORDERS_OF_A_CYCLE == 0,
                "--orders must be a multiple of " + ORDERS_OF_A_CYCLE + " but was " + orders);
        checkRange("--in-flight", inFlight, ORDERS_OF_A_CYCLE, MOST_IN_FLIGHT);
        checkPositive("--rounds", rounds);
        checkPositive("--idle-seconds", idleSeconds);
        checkNotNegative("--warm-up", warmUp);
        // At full load on few cores, a follower may wait for its turn for longer than the default heartbeat timeout.
        ClusterTerms terms = new ClusterTerms(nodes, Durability.MEMORY, 0, rounds, "3s");
        return new ShardsBenchmark(terms, orders, inFlight, warmUp, Duration.ofSeconds(idleSeconds));
    }
}
