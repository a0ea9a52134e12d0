package org.tallystick.perf.cluster;

import io.aeron.AeronCounters;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.node.RunningFile;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.CountersFile;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.NodeStatus;

/** Reads what nodes say about themselves in their counters. */
final class NodeReadings {
    private NodeReadings() {}

    /** Messages that the leader's engine has timed so far, one in eight, and the sum of their times. */
    record Applied(long timed, long sumNs) {
        /** NaN where nothing was timed since. */
        double meanSince(Applied earlier) {
            return timed == earlier.timed ? Double.NaN : (double) (sumNs - earlier.sumNs) / (timed - earlier.timed);
        }
    }

    static Applied applied(Deployment deployment) throws IOException {
        CounterValues leader = deployment.counters().get(deployment.leader());
        return new Applied(Arrays.stream(leader.applyTimes()).sum(), leader.get(NodeCounter.APPLY_TIME_SUM));
    }

    /** A counter of each node, in the order of their ids. */
    static long[] of(LocalCluster cluster, NodeCounter counter) throws IOException {
        long[] values = new long[cluster.nodes().size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = of(cluster.nodes().get(i)).get(counter);
        }
        return values;
    }

    /** The greatest value of a counter among the nodes. */
    static long greatest(LocalCluster cluster, NodeCounter counter) throws IOException {
        return Arrays.stream(of(cluster, counter)).max().orElseThrow();
    }

    /** The counters of a node; waits for one that is just starting. */
    static CounterValues of(LocalNode node) throws IOException {
        long beganNs = System.nanoTime();
        Optional<CounterValues> values;
        do {
            values = RunningFile.read(node.folder())
                    .flatMap(run ->
                            CountersFile.read(run.aeronFolder(), counters -> CounterValues.read(counters, node.id())));
        } while (values.isEmpty() && System.nanoTime() - beganNs < TimeUnit.SECONDS.toNanos(10));
        return values.orElseThrow(() -> new IOException("node " + node.id() + " does not run"));
    }

    /** The least number of orders that a node has; waits until all nodes have counted theirs. */
    static long leastOrders(LocalCluster cluster, Duration timeout) throws IOException {
        long beganNs = System.nanoTime();
        long least;
        do {
            least = Arrays.stream(of(cluster, NodeCounter.LIVE_ORDERS)).min().orElseThrow();
            Thread.onSpinWait();
        } while (least == NodeCounter.UNKNOWN && System.nanoTime() - beganNs < timeout.toNanos());
        return least;
    }

    /** The latest leadership term that a node knows. */
    static long term(List<CounterValues> nodes) {
        return nodes.stream()
                .mapToLong(node -> node.ofAeron(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID))
                .max()
                .orElse(NodeCounter.UNKNOWN);
    }

    /** The latest term; every election begins one, also one that is broken off. */
    static long term(LocalCluster cluster) {
        return greatest(cluster, NodeStatus::term);
    }

    /** The greatest value that a node states. */
    static long greatest(LocalCluster cluster, ToLongFunction<NodeStatus> value) {
        return cluster.glance().nodes().stream().mapToLong(value).max().orElseThrow();
    }

    /** Bytes that the leader's archive has written of the log and the event stream. */
    static long recordedBytes(Deployment deployment) throws IOException {
        return deployment.counters().get(deployment.leader()).recordings().stream()
                .mapToLong(CounterValues.Recording::position)
                .sum();
    }

    /** The newest rules that both the nodes and this client know. */
    static int sharedRules(Deployment deployment) throws IOException {
        long known = deployment.counters().get(0).get(NodeCounter.RULES_VERSION_KNOWN);
        return (int) (known < 1 ? MessageLimits.MAX_RULES_VERSION : Math.min(known, MessageLimits.MAX_RULES_VERSION));
    }
}
