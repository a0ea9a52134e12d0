package org.tallystick.archive.verify;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.storage.RecordedMessages;
import org.tallystick.node.storage.Recording;

/** The nodes against each other: they are different members of one cluster, and recorded the same. */
final class NodesComparison {
    /** Stands for the node of findings that are about several. */
    static final String ALL_NODES = "all";

    private static final String SNAPSHOTS = "snapshots of all";

    private final CheckRun identity = new CheckRun(ALL_NODES, "identity");
    private final CheckRun snapshots = new CheckRun(ALL_NODES, SNAPSHOTS);
    private final FramesComparison logs = new FramesComparison("logs of all", Problem.LOGS_DIFFER);
    private final FramesComparison events = new FramesComparison("events of all", Problem.EVENTS_DIFFER);

    private record Taken(NodeView node, SnapshotContent content) {
        boolean isRemoved() {
            return node.hasRemoved(content.snapshot.serviceRecordingId());
        }
    }

    /** Compares the nodes that are of the same cluster as most; what takes long is added to the tasks. */
    List<CheckRun> run(List<NodeExamination> nodes, Work work, List<Runnable> tasks) {
        List<NodeExamination> alike = checkIdentity(nodes);
        for (NodeExamination node : alike) {
            NodeView view = node.view;
            if (node.log != null) {
                logs.add(view, node.log.scan, view.committed());
            }
            if (node.events != null) {
                events.add(view, node.events.scan, view.limit(view.events()));
            }
        }
        work.plan(logs.length() + events.length());
        tasks.add(() -> logs.run(work));
        tasks.add(() -> events.run(work));
        compareSnapshots(alike);
        List<CheckRun> runs = new ArrayList<>(List.of(identity, logs.run, events.run, snapshots));
        if (alike.stream().anyMatch(node -> node.view.backup != null)) {
            runs.add(new CoverageCheck(alike).run());
        }
        return runs;
    }

    /** Nodes of one cluster have the same id and the same genesis. */
    private List<NodeExamination> checkIdentity(List<NodeExamination> nodes) {
        NodeExamination model =
                Majority.of(nodes, (one, other) -> !contradict(one, other)).model();
        List<NodeExamination> alike = new ArrayList<>();
        Map<Integer, NodeExamination> members = new HashMap<>();
        for (NodeExamination node : nodes) {
            if (contradict(model, node)) {
                findForeign(node, model);
                continue;
            }
            alike.add(node);
            HighWaterMark mark = node.view.mark();
            NodeExamination other =
                    mark == null || node.view.backup != null ? null : members.putIfAbsent(mark.memberId(), node);
            if (other != null) {
                identity.find(
                        Problem.MEMBER_TWICE,
                        Place.in("", node.view.path),
                        node.view.name() + " and " + other.view.name() + " are both of member " + mark.memberId(),
                        "folders of different members");
            }
        }
        identity.detail("%d nodes of cluster %d, members %s", alike.size(), model.clusterId(), members.keySet());
        return alike;
    }

    private static boolean contradict(NodeExamination one, NodeExamination other) {
        boolean isOtherId = one.clusterId() != 0 && other.clusterId() != 0 && one.clusterId() != other.clusterId();
        boolean isGenesisKnown = one.genesis() != null && other.genesis() != null;
        return isOtherId || isGenesisKnown && !one.genesis().equals(other.genesis());
    }

    private void findForeign(NodeExamination node, NodeExamination model) {
        boolean isOtherRun = node.clusterId() == model.clusterId();
        identity.find(
                Problem.FOLDER_FOREIGN,
                Place.in("", node.view.path),
                node.view.name() + " is of cluster " + node.clusterId()
                        + (isOtherRun ? ", with a different genesis than " + model.view.name() : "")
                        + "; it was not compared",
                "cluster " + model.clusterId() + ", as " + model.view.name());
    }

    /** Snapshots of the same place of the log hold the same state, message by message. */
    private void compareSnapshots(List<NodeExamination> nodes) {
        Map<Long, List<Taken>> places = new TreeMap<>();
        for (NodeExamination node : nodes) {
            for (SnapshotContent content : node.snapshots.contents) {
                places.computeIfAbsent(content.snapshot.logPosition(), position -> new ArrayList<>())
                        .add(new Taken(node.view, content));
            }
        }
        places.values().removeIf(taken -> taken.size() < 2);
        places.values().forEach(this::compare);
        if (places.isEmpty()) {
            snapshots.notChecked("no two nodes have a snapshot of the same place");
        }
        snapshots.detail("%d places of the log, the same state on all that have it", places.size());
    }

    private void compare(List<Taken> taken) {
        Majority<Taken> most = Majority.of(taken, (one, other) -> differing(one, other) == 0);
        for (Taken other : taken) {
            long message = other == most.model() ? 0 : differing(other, most.model());
            if (message > 0 && !other.isRemoved() && !most.model().isRemoved()) {
                Recording recording = other.node.recording(other.content.snapshot.serviceRecordingId());
                long begin = recording.startPosition();
                snapshots.add(new Finding(
                        Problem.SNAPSHOTS_DIFFER,
                        other.node.name(),
                        SNAPSHOTS,
                        Place.of(Parts.of(other.content.snapshot), recording, begin, begin),
                        "message " + message + " is another",
                        "the snapshot of " + most.model().node.name()
                                + (2 * most.votes() > taken.size() ? " and most of the nodes" : ""),
                        List.of()));
            }
        }
    }

    /** Number of the first message that is not in both, 0 where all are. */
    private static long differing(Taken one, Taken other) {
        try (RecordedMessages mine = one.content.messages();
                RecordedMessages its = other.content.messages()) {
            for (long number = 1; ; number++) {
                boolean hasMine = mine.next();
                if (hasMine != its.next() || hasMine && !mine.isSame(its)) {
                    return number;
                }
                if (!hasMine) {
                    return 0;
                }
            }
        }
    }

    /** The one of several with which most of them agree, itself among them; the first where there are two such. */
    record Majority<T>(T model, long votes) {
        static <T> Majority<T> of(List<T> all, BiPredicate<T, T> agree) {
            Majority<T> most = new Majority<>(null, 0);
            for (T candidate : all) {
                long votes = all.stream()
                        .filter(other -> other == candidate || agree.test(candidate, other))
                        .count();
                if (votes > most.votes) {
                    most = new Majority<>(candidate, votes);
                }
            }
            return most;
        }
    }
}
