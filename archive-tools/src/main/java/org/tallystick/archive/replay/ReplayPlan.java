package org.tallystick.archive.replay;

import java.nio.file.Path;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.node.storage.StorageException;

/** The part of a log to be replayed, up to a position and an engine time, and where files are written, or null. */
public record ReplayPlan(
        Start start,
        long fromPosition,
        long toPosition,
        long toTimeNs,
        boolean isUncommitted,
        boolean isCompared,
        Path out,
        boolean hasEvents) {
    public static final long TO_THE_END = Long.MAX_VALUE;

    public enum Start {
        /** The beginning of the log, or the oldest snapshot if that was purged. */
        OLDEST,
        LATEST_SNAPSHOT,
        SNAPSHOT_AT
    }

    public static ReplayPlan all() {
        return new ReplayPlan(Start.OLDEST, 0, TO_THE_END, TO_THE_END, false, true, null, false);
    }

    public ReplayPlan writing(Path folder, boolean events) {
        return new ReplayPlan(start, fromPosition, toPosition, toTimeNs, isUncommitted, isCompared, folder, events);
    }

    /** The log position at which the replay of a node ends at the latest, which knows so much of its log as committed. */
    public long end(NodeSource node, long committed) {
        long end = Math.min(toPosition, isUncommitted ? Long.MAX_VALUE : committed);
        return toTimeNs == TO_THE_END ? end : Math.min(end, positionAt(node, toTimeNs));
    }

    /** Last log position without transactions after an engine time; {@link #TO_THE_END} if no event is later. */
    public static long positionAt(NodeSource node, long engineTimeNs) {
        if (node.events() == null) {
            throw new StorageException(
                    node.name() + " has no event stream to look a time up in: name a position of the log");
        }
        long next = EventReader.atEngineTime(node, engineTimeNs + 1).logPositionBehind();
        return next == EventReader.UNKNOWN ? TO_THE_END : next - 1;
    }
}
