package org.tallystick.node.storage;

import io.aeron.archive.client.AeronArchive;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The removal of the log's oldest files, from where the log begins to where it is to begin. A log is the only thing from
 * which everything else can be made again, so nothing is removed that any member might need: a member whose newest snapshot
 * lies before what the others still have could never come back. Nobody does this but an operator, who has kept the files
 * elsewhere.
 */
public record LogPurge(long recordingId, long from, long to) {
    private static final int SNAPSHOTS_NEEDED = 2;

    /**
     * Finds out what could be removed, and changes nothing; a {@link StorageException} says what stands against it. Takes
     * the snapshots of this node, the newest first, and the log position of each member's newest.
     */
    public static LogPurge plan(
            Recording log, List<LogEntries.Snapshot> snapshots, Map<Integer, Long> newest, int members) {
        if (snapshots.size() < SNAPSHOTS_NEEDED) {
            throw new StorageException("the log is not purged: this node has " + snapshots.size() + " snapshots, "
                    + SNAPSHOTS_NEEDED + " are needed, in case one is damaged");
        }
        long limit = snapshots.get(SNAPSHOTS_NEEDED - 1).logPosition();
        for (int member = 0; member < members; member++) {
            Long position = newest.get(member);
            if (position == null || position <= 0) {
                throw new StorageException("the log is not purged: member " + member
                        + " is not known to have a snapshot. Without one it needs the whole log");
            }
            limit = Math.min(limit, position);
        }
        long to = Math.max(log.startPosition(), log.segmentBegin(Math.max(limit, log.startPosition())));
        return new LogPurge(log.id(), log.startPosition(), to);
    }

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

    public boolean isEmpty() {
        return to == from;
    }

    /** Answers how many files were removed. */
    public long run(AeronArchive archive) {
        return isEmpty() ? 0 : archive.purgeSegments(recordingId, to);
    }

    public String describe() {
        return isEmpty()
                ? "nothing to purge: the log begins at " + from + " and all of that file is needed"
                : "the log (recording " + recordingId + ") from " + from + " to " + to + ", " + (to - from) + " bytes";
    }
}
