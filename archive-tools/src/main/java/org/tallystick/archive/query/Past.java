package org.tallystick.archive.query;

import java.nio.file.Path;
import java.util.List;
import org.tallystick.archive.index.Checkpoint;
import org.tallystick.archive.index.CheckpointIndex;
import org.tallystick.archive.index.CheckpointIndex.Spacing;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.node.storage.LogEntries;

/** The recorded past of a node up to its committed end. Any place is near with an index, which may be null. */
public record Past(NodeSource node, CheckpointIndex index, long committed) {
    /** Building pays if it costs no more than so many replays from the node's snapshot. */
    private static final long LOOKS_A_BUILD = 8;

    public static Past withoutIndex(NodeSource node) {
        return new Past(node, null, node.committed());
    }

    /** The past with an index; without a named folder it is beside that of the node, and an archive has none. */
    public static Past withIndex(NodeSource node, Path indexFolder) {
        boolean isNamed = indexFolder != null;
        if (!isNamed && node.path() == null) {
            return withoutIndex(node);
        }
        Path folder = isNamed ? indexFolder : CheckpointIndex.beside(node);
        long committed = node.committed();
        return new Past(node, CheckpointIndex.open(node, folder, committed, isNamed, Spacing.DEFAULT), committed);
    }

    public List<String> notes() {
        return index == null ? List.of() : index.notes;
    }

    /** Extends the index up to a place, unless a snapshot of the node is far nearer to that place. */
    public Past prepare(Place place, JobProgress progress) {
        if (endsBefore(place)) {
            long position = Math.min(committed, place.logPosition(node));
            long snapshot = snapshotUpTo(position);
            long begin = Math.max(index.builtTo(), node.log().startPosition());
            if (snapshot - begin <= LOOKS_A_BUILD * (position - snapshot)) {
                index.buildTo(position, progress);
            }
        }
        return this;
    }

    /** The index's last state before a place; null if there is none, or if the index ends before a nearer snapshot of the node. */
    Checkpoint nearestState(Place place) {
        boolean isOvertaken = endsBefore(place) && snapshotUpTo(place.logPosition(node)) > index.builtTo();
        return index == null || isOvertaken ? null : index.last(place::isReachedFrom);
    }

    private boolean endsBefore(Place place) {
        return index != null && index.isBehind() && !isIndexed(place.in(node));
    }

    /** The log position of the node's last snapshot up to a position; 0 if there is none. */
    private long snapshotUpTo(long position) {
        return node.snapshots().stream()
                .mapToLong(LogEntries.Snapshot::logPosition)
                .filter(each -> each <= position)
                .findFirst()
                .orElse(0);
    }

    private boolean isIndexed(Place place) {
        List<Checkpoint> states = index.checkpoints();
        return !states.isEmpty() && !place.isReachedFrom(states.get(states.size() - 1));
    }
}
