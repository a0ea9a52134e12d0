package org.tallystick.archive.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.tallystick.archive.backup.Manifest.DataFile;
import org.tallystick.archive.backup.Manifest.LastFrame;
import org.tallystick.archive.backup.Manifest.Part;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.node.storage.EventStreamPoint;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;
import org.tallystick.node.storage.StoredSnapshot;

/** Both parts of a snapshot on their way into a backup. A large part takes several files. */
final class SnapshotCopy {
    final long logPosition;

    private final NodeSource node;
    private final RunCopy run;
    private final long fileLength;
    private final Half consensus;
    private final Half service;
    private StoredSnapshot stored;

    SnapshotCopy(NodeSource node, LogEntries.Snapshot snapshot, RunCopy run, long fileLength) {
        this.node = node;
        this.run = run;
        this.fileLength = fileLength;
        this.logPosition = snapshot.logPosition();
        this.consensus = new Half("consensus", node.recording(snapshot.consensusRecordingId()));
        this.service = new Half("snapshot", node.recording(snapshot.serviceRecordingId()));
    }

    /** Copies it and reads it back; returns why it is incomplete, or null. */
    String copy() throws IOException {
        try {
            List<Recording> parts = List.of(consensus.copy(), service.copy());
            stored = StoredSnapshot.read(id -> parts.get((int) id), new LogEntries.Snapshot(logPosition, 0, 1));
            return null;
        } catch (StorageException | UncheckedIOException | NodeLostException e) {
            // An archive also ends a replay at damage. If the node is lost, asking it again throws.
            return isRemoved() ? "the node has removed it meanwhile" : e.getMessage();
        }
    }

    EventStreamPoint eventStream() {
        return stored.eventStream();
    }

    Manifest.Snapshot keep(long number) throws IOException {
        return new Manifest.Snapshot(
                logPosition, eventStream().eventSeq(), consensus.keep(number), service.keep(number));
    }

    private boolean isRemoved() {
        NodeSource now = node;
        if (node instanceof NodeArchive archive) {
            archive.refresh();
        } else if (node instanceof NodeFolder) {
            now = NodeFolder.open(node.path());
        }
        return now.recording(service.source.id()) == null || now.recording(consensus.source.id()) == null;
    }

    /** One of the two parts. */
    private final class Half {
        private final String kind;
        private final Recording source;
        private final Manifest.Stream stream;
        private final NavigableMap<Long, Draft> drafts = new TreeMap<>();
        private long end;

        private Half(String kind, Recording source) {
            this.kind = kind;
            this.source = source;
            this.stream = Manifest.Stream.of(source);
            this.end = source.startPosition();
        }

        private Recording copy() throws IOException {
            Draft draft = begin();
            try (Frames frames = node.frames(source, end, Long.MAX_VALUE)) {
                while (frames.next()) {
                    if (draft.length() >= fileLength) {
                        draft.written(end);
                        draft = begin();
                    }
                    run.write(frames, draft);
                    end = frames.end();
                }
                if (frames.damage() != null) {
                    throw new StorageException(frames.damage());
                }
            }
            draft.written(end);
            return stream.recording(
                    0,
                    source.startPosition(),
                    end,
                    position -> drafts.floorEntry(position).getValue().span());
        }

        private Draft begin() throws IOException {
            Draft draft = run.draft(kind, stream, end);
            drafts.put(end, draft);
            return draft;
        }

        private Part keep(long number) throws IOException {
            List<DataFile> files = new ArrayList<>();
            for (Draft draft : drafts.values()) {
                files.add(draft.keep(number, draft.span().end()));
            }
            return new Part(stream, source.startPosition(), end, LastFrame.NONE, files);
        }
    }
}
