package org.tallystick.node.local;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;

/**
 * Asks the leader of a cluster for a snapshot, and watches the nodes take it.
 *
 * @param request  asks a node, and answers whether it took the request
 * @param position a node's newest whole snapshot, or {@link NodeStatus#NONE}; no older than the last status
 */
public record SnapshotRequest(Supplier<ClusterStatus> status, IntPredicate request, IntToLongFunction position) {
    /** Throws a {@link LocalClusterException} where there is no leader, or a node that runs does not take it. */
    public SnapshotTaken run(Duration timeout) {
        int leader = status.get()
                .leader()
                .map(NodeStatus::id)
                .orElseThrow(() -> new LocalClusterException("there is no leader to ask for a snapshot"));
        long beganNs = System.nanoTime();
        ClusterStatus before = ask(leader, timeout);
        SortedMap<Integer, Long> taken = new TreeMap<>();
        if (!Waiting.until(timeout, () -> missing(before, taken).isEmpty() && !taken.isEmpty())) {
            List<Integer> missing = missing(before, taken);
            throw new LocalClusterException("node " + leader + " was asked for a snapshot; within "
                    + timeout.toSeconds() + " s it was taken by nodes " + taken.keySet() + ", and not by nodes "
                    + missing + ", which run");
        }
        return new SnapshotTaken(
                taken.get(taken.firstKey()),
                Duration.ofNanos(System.nanoTime() - beganNs),
                List.copyOf(taken.keySet()));
    }

    /** Waits while the leader takes another snapshot. Returns the status just before it accepted the request. */
    private ClusterStatus ask(int leader, Duration timeout) {
        AtomicReference<ClusterStatus> before = new AtomicReference<>();
        if (!Waiting.until(timeout, () -> {
            before.set(status.get());
            return request.test(leader);
        })) {
            throw new LocalClusterException("node " + leader + " leads, and works on an earlier request");
        }
        return before.get();
    }

    /** Notes the positions of those who have it now, and answers who runs without it. */
    private List<Integer> missing(ClusterStatus before, SortedMap<Integer, Long> taken) {
        List<NodeStatus> running = status.get().nodes().stream()
                .filter(node -> node.isRunning() && node.state() != NodeStatus.State.WAITING)
                .toList();
        for (NodeStatus node : running) {
            long earlier = Math.max(0, before.nodes().get(node.id()).snapshots());
            long at = node.snapshots() > earlier ? position.applyAsLong(node.id()) : NodeStatus.NONE;
            if (at != NodeStatus.NONE) {
                taken.putIfAbsent(node.id(), at);
            }
        }
        return running.stream()
                .map(NodeStatus::id)
                .filter(id -> !taken.containsKey(id))
                .toList();
    }
}
