package org.tallystick.archive.verify;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;

/** All recordings beside log and event stream: their frames, and the snapshots that they hold. */
final class SnapshotsCheck {
    private static final String NAME = "snapshots";

    final CheckRun run;
    /** The snapshots from which an engine can be made, the oldest first. */
    final List<SnapshotContent> contents = new ArrayList<>();

    private final NodeView node;
    private final Map<Long, FrameScan> scans = new TreeMap<>();
    private final List<Long> whole = new ArrayList<>();

    SnapshotsCheck(NodeView node, FilesCheck files) {
        this.node = node;
        this.run = new CheckRun(node.name(), NAME);
        for (Recording recording : node.recordings()) {
            boolean isBeingTaken = node.isLive() && !recording.isStopped();
            if (!recording.equals(node.log()) && !recording.equals(node.events()) && !isBeingTaken) {
                scans.put(recording.id(), new FrameScan(node, recording, files.broken(recording)));
            }
        }
    }

    /** Bytes that are to be read. */
    long length() {
        return scans.values().stream().mapToLong(FrameScan::length).sum();
    }

    void run(Work work) {
        scans.forEach((id, scan) -> unlessRemoved(id, found -> {
            scan.read(found, work, frame -> {});
            if (!found.hasFound() && scan.damaged.isEmpty()) {
                whole.add(id);
            }
        }));
        node.snapshots()
                .forEach(snapshot -> unlessRemoved(snapshot.serviceRecordingId(), found -> {
                    if (hasBothParts(snapshot, found)
                            && whole.contains(snapshot.serviceRecordingId())
                            && whole.contains(snapshot.consensusRecordingId())) {
                        SnapshotContent content = new SnapshotContent(node, snapshot, found);
                        if (content.isUsable) {
                            contents.add(0, content);
                        }
                    }
                }));
        if (!node.isLive()) {
            scans.values().forEach(scan -> findUnlisted(scan.recording));
        }
        run.detail("%,d snapshots", contents.size());
    }

    /** A running node removes old snapshots: findings about one that is gone meanwhile mean nothing. */
    private void unlessRemoved(long recordingId, Consumer<CheckRun> check) {
        CheckRun found = new CheckRun(node.name(), NAME);
        try {
            check.accept(found);
        } catch (UncheckedIOException e) {
            if (!node.hasRemoved(recordingId)) {
                throw e;
            }
        }
        if (!found.hasFound() || !node.hasRemoved(recordingId)) {
            found.findings().forEach(run::add);
        }
    }

    private boolean hasBothParts(LogEntries.Snapshot snapshot, CheckRun found) {
        boolean hasBoth = node.recording(snapshot.serviceRecordingId()) != null
                && node.recording(snapshot.consensusRecordingId()) != null;
        if (!hasBoth) {
            found.find(
                    Problem.SNAPSHOT_MISSING,
                    Place.in(Parts.of(snapshot), node.listPath()),
                    "the archive does not have both of its recordings",
                    "recordings " + snapshot.serviceRecordingId() + " and " + snapshot.consensusRecordingId());
        }
        return hasBoth;
    }

    private void findUnlisted(Recording recording) {
        List<LogEntries.Entry> entries = node.logEntries.value();
        boolean isListed = entries.stream().anyMatch(entry -> entry.recordingId() == recording.id());
        if (recording.streamId() == Parts.SNAPSHOT_STREAM
                && !isListed
                && !LogEntries.terms(entries).isEmpty()) {
            long begin = recording.startPosition();
            run.find(
                    Problem.SNAPSHOT_UNLISTED,
                    Place.of(Parts.of(node, recording), recording, begin, begin),
                    "a snapshot of the exchange",
                    "an entry for it in recording.log");
        }
    }
}
