package org.tallystick.terminal.bench;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.node.Durability;
import org.tallystick.perf.cluster.ClusterTerms;
import org.tallystick.perf.cluster.RunsBenchmark;
import org.tallystick.perf.cluster.Topology;
import org.tallystick.perf.rig.Benchmark;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally bench runs}: times the settlement cycles of a derivative with many positions. */
@Command(
        name = "runs",
        description = {
            "Measures the settlement cycles of a derivative with many positions.",
            "Times a mark, a mark that liquidates half of the positions, and a final price with haircuts. With --nodes",
            "it uses a cluster of its own, and also takes a snapshot. There, an election is a failure."
        },
        footer = {"  tally bench runs --positions 10000,100000", "  tally bench runs --nodes 3"})
final class RunsCommand extends BenchmarkCommand {
    /** Each round takes an instrument. */
    private static final int MOST_ROUNDS = 500;

    @Option(
            names = "--positions",
            paramLabel = "N",
            split = ",",
            defaultValue = "10000,100000",
            description = "Open positions, even and rising; default: ${DEFAULT-VALUE}.")
    private List<Long> positions;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Nodes: 1, 3 or 5, each a process; default: the engine alone.")
    private Topology nodes;

    @Option(
            names = "--durability",
            paramLabel = "LEVEL",
            description = "With --nodes: disk or memory; default: memory.")
    private Durability durability;

    @Option(
            names = "--heartbeat",
            paramLabel = "TIME",
            description = "With --nodes: heartbeat timeout; default: the nodes' own.")
    private String heartbeat = "";

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Rounds; the median is reported; default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(
            names = "--jvm",
            paramLabel = "FLAG",
            description = "With --nodes: one more flag for their JVMs, for example --jvm=-XX:+UseG1GC.")
    private List<String> jvmFlags = new ArrayList<>();

    @Override
    Benchmark benchmark() {
        checkRising("--positions", positions);
        int most = MessageLimits.MAX_POSITIONS;
        positions.forEach(each -> check(
                each % 2 == 0 && each <= most, "--positions must be even and at most " + most + " but was " + each));
        checkRange("--rounds", rounds, 1, MOST_ROUNDS);
        if (nodes == null) {
            check(durability == null && heartbeat.isEmpty(), "--durability and --heartbeat need --nodes");
            check(jvmFlags.isEmpty(), "--jvm needs --nodes");
            return new RunsBenchmark(null, positions, rounds, jvmFlags);
        }
        check(nodes.isProcesses(), "--nodes must be 1, 3 or 5 but was " + nodes);
        Durability level = durability == null ? Durability.MEMORY : durability;
        return new RunsBenchmark(new ClusterTerms(nodes, level, 0, rounds, heartbeat), positions, rounds, jvmFlags);
    }
}
