package org.tallystick.node.storage;

import java.nio.file.Path;
import java.util.List;

/** Decides how much of a node's log or event stream an operator may purge. */
public final class LogPurge {
    /** Two, in case one is damaged. */
    private static final int SNAPSHOTS_NEEDED = 2;

    private LogPurge() {}

    /**
     * Whether a node could still start from each of its last two snapshots if its log or its event stream began at a position.
     * False for any other recording.
     */
    public static boolean isAllowed(Path folder, long recordingId, long position) {
        LogEntries entries = new LogEntries(folder.resolve("cluster"));
        List<LogEntries.Snapshot> snapshots = entries.snapshots();
        if (snapshots.size() < SNAPSHOTS_NEEDED) {
            return false;
        }
        long limit = snapshots.get(SNAPSHOTS_NEEDED - 1).logPosition();
        if (recordingId == entries.logRecordingId()) {
            return position <= limit;
        }
        Recording events = EventRecording.find(ArchiveCatalog.read(folder.resolve("archive")));
        if (events == null || events.id() != recordingId || position < events.startPosition()) {
            return false;
        }
        // A start checks the snapshot against the last frame before it.
        try (RecordingFrames first = new RecordingFrames(events, position, Long.MAX_VALUE)) {
            return first.next() && EventChain.logPosition(first) < limit;
        }
    }
}
