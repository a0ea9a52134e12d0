package org.tallystick.archive.backup;

import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingFrames;
import org.tallystick.node.storage.StorageException;

/** Frames of a backup. All before its end were whole once, so an early end is a {@link StorageException} that names the file. */
final class BackupFrames extends RecordingFrames {
    private final Recording recording;
    private final long limit;

    BackupFrames(Recording recording, long from, long limit) {
        super(recording, from, limit);
        this.recording = recording;
        this.limit = limit;
    }

    @Override
    public boolean next() {
        if (super.next()) {
            return true;
        }
        Recording.Span span = end < limit ? recording.layout().at(end) : null;
        if (span == null || span.file() == null) {
            return false;
        }
        long needed = span.offset() + span.end() - span.begin();
        if (span.file().toFile().length() < needed) {
            BackupFolder.checkLength(span.file(), needed);
        }
        // A reader may have been given a position at which no frame begins; that does not mean that the file is
        // damaged.
        try (RecordingFrames whole = new RecordingFrames(recording, span.begin(), span.end())) {
            boolean hasFrame;
            do {
                hasFrame = whole.next();
            } while (hasFrame);
            if (whole.end() < span.end()) {
                throw BackupFolder.damaged(
                        span.file(),
                        "is damaged at byte " + (span.offset() + whole.end() - span.begin()) + ": "
                                + (whole.damage() == null ? "it has zeros in place of a frame" : whole.damage()));
            }
        }
        return false;
    }
}
