package org.tallystick.node.local;

import io.aeron.AeronCounters;
import io.aeron.cluster.ElectionState;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.RunningFile;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.CountersFile;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.memory.MemoryAdvice;

/** Sees what the nodes of a cluster do, waits for them, and says what is wrong with those that do not come. */
record ClusterWatch(List<LocalNode> nodes, List<NodeProcess> processes) {
    private static final int MAX_BYTES = 1 << 20;

    /** Aeron's stream of the Raft log. */
    private static final int LOG_STREAM_ID = 100;

    ClusterStatus status() {
        return new ClusterStatus(nodes.stream()
                .map(node -> statusOf(node.id(), DiskUse.of(node.folder()), shortage(node)))
                .toList());
    }

    /** The status without what takes long to find. */
    ClusterStatus glance() {
        return new ClusterStatus(nodes.stream()
                .map(node -> statusOf(node.id(), NodeStatus.NONE, null))
                .toList());
    }

    /** Of room on the disk of a node, as its settings have it. */
    private static String shortage(LocalNode node) {
        try {
            return NodeSettings.read(node.settings(), Map.of(), new Properties())
                    .diskRoom()
                    .shortage();
        } catch (IllegalArgumentException e) {
            // Settings that a node would refuse are told by its start.
            return null;
        }
    }

    int awaitLeader(Duration timeout) {
        ClusterStatus status = await(timeout, seen -> seen.leader().isPresent());
        return status.leader()
                .map(NodeStatus::id)
                .orElseThrow(() ->
                        new LocalClusterException("no leader within " + timeout.toSeconds() + " s" + describe(status)));
    }

    /** Waits until nodes take part; no longer, where one of them has ended. */
    void awaitReady(Duration timeout, Collection<Integer> ids) {
        ClusterStatus status = await(
                timeout,
                seen -> ids.stream().anyMatch(id -> !seen.nodes().get(id).isRunning())
                        || ids.stream().allMatch(seen::takesPart));
        List<Integer> missing = ids.stream().filter(id -> !status.takesPart(id)).toList();
        if (!missing.isEmpty()) {
            boolean allRun = ids.stream().allMatch(id -> status.nodes().get(id).isRunning());
            throw new LocalClusterException((allRun ? "after " + timeout.toSeconds() + " s " : "") + name(missing)
                    + (missing.size() == 1 ? " does" : " do") + " not take part" + describe(status));
        }
    }

    /** Waits until the processes of nodes are gone. */
    void awaitEnd(List<Integer> ids, Duration timeout) {
        if (!Waiting.until(timeout, () -> running(ids).isEmpty())) {
            List<Integer> running = running(ids);
            throw new LocalClusterException(name(running) + (running.size() == 1 ? " still runs " : " still run ")
                    + timeout.toSeconds() + " s after being told to stop");
        }
    }

    private List<Integer> running(List<Integer> ids) {
        return ids.stream().filter(id -> processes.get(id).isRunning()).toList();
    }

    /** @return what was seen last, whether the condition holds or the time is over */
    private ClusterStatus await(Duration timeout, Predicate<ClusterStatus> condition) {
        ClusterStatus[] seen = {glance()};
        Waiting.until(timeout, () -> {
            seen[0] = glance();
            return condition.test(seen[0]);
        });
        return seen[0];
    }

    private static String name(List<Integer> ids) {
        return (ids.size() == 1 ? "node " : "nodes ")
                + String.join(", ", ids.stream().map(String::valueOf).toList());
    }

    private String describe(ClusterStatus status) {
        StringBuilder text = new StringBuilder();
        for (LocalNode node : nodes) {
            if (!status.takesPart(node.id())) {
                NodeStatus.State state = status.nodes().get(node.id()).state();
                text.append(String.format(
                        "%nnode %d: %s; %s ends with", node.id(), state.name().toLowerCase(Locale.ROOT), node.log()));
                for (String line : lastLines(node.log(), 5)) {
                    text.append(System.lineSeparator()).append("  ").append(line);
                }
            }
        }
        return text.toString();
    }

    private NodeStatus statusOf(int id, long diskBytes, String diskShortage) {
        NodeProcess process = processes.get(id);
        Optional<ProcessHandle> handle = process.find();
        CounterValues counters = handle.flatMap(alive -> process.runningFile())
                .flatMap(ClusterWatch::read)
                .orElse(CounterValues.NONE);
        long role = counters.ofAeron(AeronCounters.CLUSTER_NODE_ROLE_TYPE_ID);
        NodeStatus.State state = handle.isEmpty()
                ? stateOfDead(process)
                : process.isPaused() ? NodeStatus.State.PAUSED : stateOf(counters);
        return new NodeStatus(
                id,
                handle.map(ProcessHandle::pid).orElse(NodeStatus.NONE),
                state,
                NodeStatus.Role.values()[(int) role + 1],
                counters.ofAeron(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID),
                counters.ofAeron(AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID),
                recorded(counters, LOG_STREAM_ID),
                recorded(counters, EventStreamFormat.STREAM_ID),
                counters.get(NodeCounter.CONNECTIONS),
                counters.ofAeron(AeronCounters.CLUSTER_SNAPSHOT_COUNTER_TYPE_ID),
                new NodeStatus.Market(
                        counters.get(NodeCounter.SESSIONS_ATTACHED),
                        counters.get(NodeCounter.BOOKS),
                        counters.get(NodeCounter.LIVE_ORDERS),
                        counters.get(NodeCounter.EVENT_SEQUENCE),
                        counters.get(NodeCounter.RULES_VERSION),
                        counters.get(NodeCounter.RULES_VERSION_KNOWN)),
                diskBytes,
                process.uptime(),
                join(diskShortage, MemoryAdvice.shortage(counters)));
    }

    private static String join(String one, String other) {
        return one == null ? other : other == null ? one : one + "; " + other;
    }

    private static Optional<CounterValues> read(RunningFile node) {
        return CountersFile.read(node.aeronFolder(), counters -> CounterValues.read(counters, node.memberId()));
    }

    private static long recorded(CounterValues counters, int streamId) {
        return counters.recordings().stream()
                .filter(recording -> recording.streamId() == streamId)
                .mapToLong(CounterValues.Recording::position)
                .max()
                .orElse(NodeStatus.NONE);
    }

    private static NodeStatus.State stateOfDead(NodeProcess process) {
        if (process.runningFile().isPresent()) {
            return NodeStatus.State.KILLED;
        }
        return process.wasStarted() ? NodeStatus.State.ENDED : NodeStatus.State.STOPPED;
    }

    private static NodeStatus.State stateOf(CounterValues counters) {
        long election = counters.ofAeron(AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID);
        if (election == NodeCounter.UNKNOWN) {
            return NodeStatus.State.STARTING;
        }
        return election == ElectionState.CLOSED.code() ? NodeStatus.State.UP : NodeStatus.State.ELECTION;
    }

    /** At most so many lines of a log, fewer where they are longer than a mebibyte */
    static List<String> lastLines(Path log, int lines) {
        if (!Files.exists(log)) {
            return List.of();
        }
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long from = Math.max(0, file.length() - MAX_BYTES);
            byte[] end = new byte[(int) (file.length() - from)];
            file.seek(from);
            file.readFully(end);
            List<String> all = new String(end, StandardCharsets.UTF_8).lines().toList();
            return all.subList(Math.max(0, all.size() - lines), all.size());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
