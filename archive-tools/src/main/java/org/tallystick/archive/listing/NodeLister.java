package org.tallystick.archive.listing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.listing.NodeListing.RecordingLine;
import org.tallystick.archive.listing.NodeListing.SnapshotLine;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.local.DiskUse;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;
import org.tallystick.node.storage.StoredSnapshot;

/**
 * Looks at what a node has recorded. Where not everything is to be read, it looks at the ends of the log and of the event
 * stream, at the terms' begins, and at snapshots that are not large.
 */
public final class NodeLister {
    /** Greatest snapshot that is read where not everything is. */
    private static final long SNAPSHOT_BYTES = 64L << 20;

    private static final int STEP = 8192;

    private final NodeSource node;
    private final boolean isEverything;
    private final JobProgress progress;
    private final List<String> problems = new ArrayList<>();
    private long done;
    private long total;

    private NodeLister(NodeSource node, boolean isEverything, JobProgress progress) {
        this.node = node;
        this.isEverything = isEverything;
        this.progress = progress;
    }

    /** Looks at a node; reads everything where it is told to. */
    public static NodeListing list(NodeSource node, boolean isEverything, JobProgress progress) {
        return new NodeLister(node, isEverything, progress).list();
    }

    private NodeListing list() {
        HighWaterMark mark = node.mark();
        for (Recording recording : node.recordings()) {
            total += Math.max(0, end(recording) - recording.startPosition());
        }
        LogSurvey log = new LogSurvey(node, isEverything, this::onBytes, problems);
        EventSurvey events = new EventSurvey(node, isEverything, this::onBytes, problems);
        List<SnapshotLine> snapshots = new ArrayList<>();
        node.snapshots().forEach(snapshot -> snapshots.add(snapshot(snapshot)));
        List<RecordingLine> lines = new ArrayList<>();
        for (Recording recording : node.recordings()) {
            lines.add(recording(recording, log, events));
        }
        checkMark(mark, log, events);
        return new NodeListing(
                node.name(),
                node.isLive(),
                mark != null && mark.clusterId() != 0 ? mark.clusterId() : clusterId(),
                mark == null ? NodeListing.UNKNOWN : mark.memberId(),
                diskBytes(),
                isEverything,
                lines,
                log.line,
                events.line,
                log.terms,
                snapshots,
                mark,
                List.copyOf(problems));
    }

    private long diskBytes() {
        if (node instanceof Backup backup) {
            return backup.manifest().totalBytes();
        }
        return node.path() == null ? NodeListing.UNKNOWN : DiskUse.of(node.path());
    }

    private long clusterId() {
        return node.events() == null ? 0 : EventReader.clusterId(node);
    }

    private void onBytes(long bytes) {
        done += bytes;
        progress.onProgress("reading " + node.name(), "bytes", done, total);
    }

    /** Where a recording ends as far as that is known without reading it. */
    private long end(Recording recording) {
        if (recording.isStopped()) {
            return recording.stopPosition();
        }
        return node instanceof NodeArchive archive ? archive.recorded(recording) : recording.startPosition();
    }

    private RecordingLine recording(Recording recording, LogSurvey log, EventSurvey events) {
        boolean isLog = recording.equals(node.log());
        boolean isEvents = recording.equals(node.events());
        long end = isLog ? log.end : isEvents ? events.end : endOfOther(recording);
        long expectedEnd = recording.isStopped() ? recording.stopPosition() : end;
        int files = NodeListing.UNKNOWN;
        long bytes = NodeListing.UNKNOWN;
        if (recording.folder() != null) {
            NavigableMap<Long, Path> found = recording.files();
            files = found.size();
            bytes = found.values().stream()
                    .mapToLong(file -> file.toFile().length())
                    .sum();
            for (long at = recording.segmentBegin(recording.startPosition());
                    at < expectedEnd;
                    at += recording.segmentLength()) {
                if (!found.containsKey(at)) {
                    problems.add("recording " + recording.id() + " lacks its file "
                            + recording.segment(at).getFileName());
                }
            }
        }
        if (recording.isStopped() && end < recording.stopPosition()) {
            problems.add("recording " + recording.id() + " (" + what(recording) + ") can be read up to " + end
                    + ", the archive's catalog says that it goes to " + recording.stopPosition());
        }
        return new RecordingLine(
                recording.id(), what(recording), recording.startPosition(), end, recording.isStopped(), files, bytes);
    }

    private String what(Recording recording) {
        if (recording.equals(node.log())) {
            return "Raft log";
        }
        if (recording.streamId() == EventStreamFormat.STREAM_ID) {
            return "event stream";
        }
        for (LogEntries.Snapshot snapshot : node.snapshots()) {
            if (snapshot.consensusRecordingId() == recording.id()) {
                return "snapshot at " + snapshot.logPosition() + ", consensus module";
            }
            if (snapshot.serviceRecordingId() == recording.id()) {
                return "snapshot at " + snapshot.logPosition() + ", exchange";
            }
        }
        return "stream " + recording.streamId() + ", in use no more";
    }

    /** A snapshot's recordings are read with the snapshot; of any other its frames. */
    private long endOfOther(Recording recording) {
        if (!isEverything && recording.isStopped()) {
            return recording.stopPosition();
        }
        long from = recording.startPosition();
        try (Frames frames = node.frames(recording, from, Long.MAX_VALUE)) {
            int count = 0;
            long seen = from;
            while (frames.next()) {
                if (++count % STEP == 0) {
                    onBytes(frames.end() - seen);
                    seen = frames.end();
                }
            }
            onBytes(frames.end() - seen);
            if (frames.damage() != null) {
                problems.add("recording " + recording.id() + " is damaged: " + frames.damage());
            }
            return frames.end();
        }
    }

    private SnapshotLine snapshot(LogEntries.Snapshot snapshot) {
        long bytes = length(node.recording(snapshot.consensusRecordingId()))
                + length(node.recording(snapshot.serviceRecordingId()));
        // A backup keeps every snapshot that there ever was.
        boolean isOld =
                node instanceof Backup && !snapshot.equals(node.snapshots().get(0));
        if (!isEverything && (bytes > SNAPSHOT_BYTES || isOld)) {
            return new SnapshotLine(snapshot.logPosition(), NodeListing.UNKNOWN, bytes, "not read, --check does");
        }
        try {
            StoredSnapshot stored = node.read(snapshot);
            return new SnapshotLine(snapshot.logPosition(), stored.eventStream().eventSeq(), bytes, "reads well");
        } catch (StorageException e) {
            problems.add("the snapshot at log position " + snapshot.logPosition() + " is damaged: " + e.getMessage());
            return new SnapshotLine(snapshot.logPosition(), NodeListing.UNKNOWN, bytes, "damaged: " + e.getMessage());
        }
    }

    private long length(Recording recording) {
        return recording == null ? 0 : Math.max(0, end(recording) - recording.startPosition());
    }

    private void checkMark(HighWaterMark mark, LogSurvey log, EventSurvey events) {
        if (mark == null || node.isLive()) {
            return;
        }
        if (mark.logPosition() > log.end) {
            problems.add("the log ends at " + log.end
                    + ", but the high-water mark says that it was committed here up to " + mark.logPosition());
        }
        if (mark.eventPosition() > events.end) {
            problems.add("the event stream ends at " + events.end + ", the high-water mark says " + mark.eventPosition()
                    + ": the node regenerates the rest when it starts");
        }
    }
}
