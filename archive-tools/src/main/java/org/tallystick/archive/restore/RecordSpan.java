package org.tallystick.archive.restore;

import io.aeron.logbuffer.FrameDescriptor;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.purge.Bound;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.node.storage.EventStreamPoint;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * A part of a record from which a node can start. Its log ends with a whole entry, and its events are those of that log.
 *
 * @param lastTimeNs log time of its last event
 * @param snapshots  its last two at most, the newest first
 */
public record RecordSpan(
        NodeSource source,
        long clusterId,
        long logFrom,
        long logTo,
        long eventsFrom,
        EventStreamPoint eventsTo,
        long lastTimeNs,
        List<LogEntries.Snapshot> snapshots) {
    private static final int SNAPSHOTS = 2;

    /**
     * Chooses the span that ends at or before a log position. It begins where the bound says, or earlier if its snapshots need
     * that. A damaged snapshot is left out, with a notice.
     *
     * @throws StorageException where no node could start from it
     */
    public static RecordSpan of(NodeSource source, long lastPosition, Bound kept, JobProgress progress) {
        Recording log = source.log();
        Recording events = source.events();
        if (log == null || events == null) {
            throw new StorageException(source.name() + " holds no record");
        }
        long logTo = entryEnd(source, Math.min(lastPosition, completePosition(source)));
        long logFrom = 0;
        long eventsFrom = 0;
        List<LogEntries.Snapshot> snapshots = new ArrayList<>();
        for (LogEntries.Snapshot snapshot : source.snapshots()) {
            long position = snapshot.logPosition();
            if (snapshots.size() < SNAPSHOTS && position <= logTo && position > log.startPosition()) {
                long eventPosition = eventPosition(source, snapshot, progress);
                if (eventPosition > events.startPosition()) {
                    snapshots.add(snapshot);
                    logFrom = fileBegin(log, Math.min(kept.log(), position - 1));
                    eventsFrom = fileBegin(events, Math.min(kept.events(), eventPosition - 1));
                }
            }
        }
        if (logTo == 0 || logFrom < log.startPosition() || eventsFrom < events.startPosition()) {
            throw new StorageException(source.name() + " has nothing to start from at that point: neither the first log"
                    + " entry and event, nor an earlier snapshot. Choose a later point, or an older backup");
        }
        EventReader.Point end = EventReader.atLogPosition(source, logTo + 1);
        EventStreamPoint eventsTo = new EventStreamPoint(end.position(), end.nextSeq() - 1, end.runningHash());
        long clusterId = EventReader.clusterId(source);
        return new RecordSpan(
                source, clusterId, logFrom, logTo, eventsFrom, eventsTo, end.logTimeNs(), List.copyOf(snapshots));
    }

    /** The last log position without a later event than this one. */
    public static long positionOfEvent(NodeSource source, long seq) {
        EventReader.Point next = EventReader.atSeq(source, seq + 1);
        if (next.logPositionBehind() != EventReader.UNKNOWN) {
            return next.logPositionBehind() - 1;
        }
        if (next.nextSeq() <= seq) {
            throw new StorageException(
                    source.name() + " ends with event " + (next.nextSeq() - 1) + ", before event " + seq);
        }
        return Long.MAX_VALUE;
    }

    /** Log time of its last entry, which may have had no event. */
    long lastEntryTimeNs() {
        LogEntry entry = new LogEntry();
        long timeNs = lastTimeNs;
        try (LogReader log =
                new LogReader(source.frames(source.log(), LogReader.beginBefore(source.log(), logTo), logTo))) {
            while (log.next(entry)) {
                timeNs = entry.timeNs();
            }
        }
        return timeNs;
    }

    /** The shard number in the cluster's genesis. */
    public int shard() {
        if (!snapshots.isEmpty()) {
            return source.read(snapshots.get(0)).shard();
        }
        int[] shard = {-1};
        try (EventReader reader = new EventReader(source, (seq, topic, templateId, buffer, offset, length) -> {
            if (templateId == GenesisAppliedDecoder.TEMPLATE_ID) {
                shard[0] = new GenesisAppliedDecoder()
                        .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                        .shard();
            }
        })) {
            reader.readWhile(() -> shard[0] < 0);
        }
        return Math.max(0, shard[0]);
    }

    /** What a copy takes on the disk. */
    public long bytes() {
        return logTo
                - logFrom
                + eventsTo.position()
                - eventsFrom
                + snapshotRecordings().stream()
                        .mapToLong(part -> part.stopPosition() - part.startPosition())
                        .sum();
    }

    /** Of the oldest snapshot first: the exchange's part, then that of the consensus module. */
    List<Recording> snapshotRecordings() {
        List<Recording> parts = new ArrayList<>();
        for (LogEntries.Snapshot snapshot : snapshots) {
            parts.addAll(
                    0,
                    List.of(
                            source.recording(snapshot.serviceRecordingId()),
                            source.recording(snapshot.consensusRecordingId())));
        }
        return parts;
    }

    /** Where a node's file with a position begins. A backup has other files. */
    private static long fileBegin(Recording recording, long position) {
        return Math.max(recording.startPosition(), position & -recording.segmentLength());
    }

    /** A node, also a dead one, may have recorded only some events of its last command. */
    private static long completePosition(NodeSource source) {
        if (source instanceof Backup) {
            return source.committed();
        }
        long snapshot =
                source.snapshots().isEmpty() ? 0 : source.snapshots().get(0).logPosition();
        return Math.max(snapshot, EventReader.end(source).logPositionBefore() - 1);
    }

    /** Where the event stream stood at a snapshot; 0 for a damaged one. */
    private static long eventPosition(NodeSource source, LogEntries.Snapshot snapshot, JobProgress progress) {
        try {
            return source.read(snapshot).eventStream().position();
        } catch (StorageException e) {
            progress.onNotice(
                    "the snapshot at log position " + snapshot.logPosition() + " is left out: " + e.getMessage());
            return 0;
        }
    }

    /**
     * The end of the last whole entry up to a position; 0 if there is none. It is never right before a new leader's first
     * entry, because the events of that entry have the position at which it begins.
     */
    private static long entryEnd(NodeSource source, long limit) {
        Recording log = source.log();
        long found = 0;
        for (long from = limit - 1 & -log.termLength();
                found == 0 && from >= log.startPosition();
                from -= log.termLength()) {
            try (Frames frames = source.frames(log, from, Long.MAX_VALUE)) {
                long last = 0;
                while (frames.next()) {
                    found = last > 0 && !LogTerms.beginsTerm(frames) ? last : found;
                    last = frames.end() <= limit && (frames.flags() & FrameDescriptor.END_FRAG_FLAG) != 0
                            ? frames.end()
                            : 0;
                    if (frames.end() > limit) {
                        break;
                    }
                }
                found = Math.max(found, last);
            }
        }
        return found;
    }
}
