package org.tallystick.archive.query;

import java.nio.file.Path;
import java.util.List;
import org.tallystick.archive.index.Checkpoint;
import org.tallystick.archive.index.CheckpointIndex;
import org.tallystick.archive.index.CheckpointIndex.Spacing;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;

/** The recorded past of a node up to its committed end. Any place is near with an index, which may be null. */
public record Past(NodeSource node, CheckpointIndex index, long committed) {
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

    /** Extends the index if it ends before a place. */
    public Past prepare(Place place, JobProgress progress) {
        if (index != null && index.isBehind() && !isIndexed(place.in(node))) {
            index.build(progress);
        }
        return this;
    }

    private boolean isIndexed(Place place) {
        List<Checkpoint> states = index.checkpoints();
        return !states.isEmpty() && !place.isReachedFrom(states.get(states.size() - 1));
    }
}
