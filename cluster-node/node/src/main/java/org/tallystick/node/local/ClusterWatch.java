package org.tallystick.node.local;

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
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.RunningFile;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.node.status.StatusReader;
import org.tallystick.node.storage.ClockNotes;
import org.tallystick.node.storage.Reseed;
import org.tallystick.node.storage.ScrubNote;

/**
 * Sees what the nodes of a cluster do, waits for them, and says what is wrong with those that do not come.
 *
 * @param ownNode null unless the other nodes run on other machines, and are asked through {@code remote}
 */
record ClusterWatch(
        List<LocalNode> nodes, List<NodeProcess> processes, Integer ownNode, Supplier<RemoteCluster> remote) {
    private static final int MAX_BYTES = 1 << 20;

    ClusterStatus status() {
        return collect(id -> statusOf(id, DiskUse.of(nodes.get(id).folder()), shortage(nodes.get(id))));
    }

    /** The status without what takes long to find. */
    ClusterStatus glance() {
        return collect(this::glanceAt);
    }

    NodeStatus glanceAt(int id) {
        return statusOf(id, NodeStatus.NONE, null);
    }

    private ClusterStatus collect(IntFunction<NodeStatus> local) {
        List<NodeStatus> asked =
                ownNode == null ? List.of() : remote.get().look().nodes();
        return new ClusterStatus(nodes.stream()
                .map(LocalNode::id)
                .map(id -> id >= asked.size() || id.equals(ownNode) ? local.apply(id) : asked.get(id))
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

    /** The leader, once it has applied its term and the marks of takeovers. */
    Optional<StatusReader> settledLeader() {
        Supplier<Optional<StatusReader>> leader = () -> leaderOrOwn()
                .flatMap(node -> processes
                        .get(node.id())
                        .runningFile()
                        .map(file -> StatusReader.of(node.id(), file.aeronFolder())));
        Waiting.until(
                Duration.ofSeconds(10),
                () -> leader.get()
                        .map(node -> node.hasAppliedTerm() && !node.isFenced())
                        .orElse(true));
        return leader.get();
    }

    /** A follower applies the same log, so a machine's own node stands in for a leader elsewhere. */
    private Optional<NodeStatus> leaderOrOwn() {
        return ownNode == null
                ? glance().leader()
                : Optional.of(ownNode)
                        .filter(id -> id >= 0)
                        .map(this::glanceAt)
                        .filter(node -> node.state() == NodeStatus.State.UP);
    }

    /** Waits until the processes of nodes are gone. */
    void awaitEnd(List<Integer> ids, Duration timeout) {
        if (!Waiting.until(timeout, () -> running(ids).isEmpty())) {
            List<Integer> running = running(ids);
            throw new LocalClusterException(
                    name(running) + (running.size() == 1 ? " is still running " : " are still running ")
                            + timeout.toSeconds() + " s after the request to stop");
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
            checkConsent(seen[0]);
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
        Path aeronFolder = handle.flatMap(alive -> process.runningFile())
                .map(RunningFile::aeronFolder)
                .orElse(null);
        StatusReader reader = StatusReader.of(id, aeronFolder);
        Optional<ClockNotes.Warning> clock = handle.flatMap(alive -> clockWarning(id, alive.pid()));
        boolean isEmpty = Reseed.hasStartedEmpty(nodes.get(id).folder());
        NodeStatus.State state = handle.isEmpty()
                ? stateOfDead(process)
                : process.isPaused()
                        ? NodeStatus.State.PAUSED
                        : reader.state(isEmpty
                                || clock.filter(ClockNotes.Warning::needsConsent)
                                        .isPresent());
        return reader.status(
                nodes.get(id).folder(),
                handle.orElse(null),
                state,
                diskBytes,
                state == NodeStatus.State.WAITING && isEmpty ? "started empty; its log says what it waits for" : null,
                StatusReader.warmingUp(aeronFolder),
                ScrubNote.read(nodes.get(id).folder()).warning(),
                diskShortage,
                clock.map(ClockNotes.Warning::text).orElse(null));
    }

    private Optional<ClockNotes.Warning> clockWarning(int id, long pid) {
        return new ClockNotes(nodes.get(id).folder()).warningOf(pid);
    }

    /** Throws if no running node may lead before the operator consents. Waiting would not help. */
    private void checkConsent(ClusterStatus status) {
        String reason = null;
        for (NodeStatus node :
                status.nodes().stream().filter(NodeStatus::isRunning).toList()) {
            ClockNotes.Warning warning = clockWarning(node.id(), node.pid()).orElse(null);
            if (warning == null || node.state() == NodeStatus.State.UP) {
                return;
            }
            if (reason == null && warning.needsConsent()) {
                reason = "node " + node.id() + " waits: " + warning.text();
            }
        }
        if (reason != null) {
            throw new LocalClusterException(reason);
        }
    }

    SnapshotTaken snapshot(Duration timeout) {
        return new SnapshotRequest(
                        this::glance,
                        this::requestSnapshot,
                        id -> StatusReader.snapshotPosition(nodes.get(id).folder()))
                .run(timeout);
    }

    private boolean requestSnapshot(int leader) {
        return StatusReader.requestSnapshot(RunningFile.read(nodes.get(leader).folder())
                .map(RunningFile::aeronFolder)
                .orElseThrow(() -> new LocalClusterException("node " + leader + " led, and has stopped")));
    }

    private static NodeStatus.State stateOfDead(NodeProcess process) {
        if (process.runningFile().isPresent()) {
            return NodeStatus.State.KILLED;
        }
        return process.wasStarted() ? NodeStatus.State.ENDED : NodeStatus.State.STOPPED;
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
