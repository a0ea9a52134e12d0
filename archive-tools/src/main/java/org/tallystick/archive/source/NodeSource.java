package org.tallystick.archive.source;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.SettingsNote;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;
import org.tallystick.node.storage.StoredSnapshot;

/** What one node recorded, which is never written to. Positions mean the same on every node of a cluster. */
public interface NodeSource extends AutoCloseable {
    /** Its folder, or its address. */
    String name();

    /** Its folder; null where it is read over the network. */
    default Path path() {
        return null;
    }

    /** The option that names it to a command of {@code tally log}, quoted for a shell. */
    default String option() {
        boolean isPlain = name().matches("[\\w./:@%+,=-]+");
        return "--dir " + (isPlain ? name() : "'" + name().replace("'", "'\\''") + "'");
    }

    /** Lists the recordings again, if they can change while it is open. */
    default void refresh() {}

    /** Whether the node is running, so that recordings may grow. */
    boolean isLive();

    /** The recording of the Raft log; null if there is none. */
    Recording log();

    /** The recording of the event stream; null if there is none. */
    Recording events();

    /** All recordings of the archive, by id. */
    List<Recording> recordings();

    /** A recording; null if there is none of that id. */
    default Recording recording(long id) {
        return recordings().stream()
                .filter(recording -> recording.id() == id)
                .findFirst()
                .orElse(null);
    }

    /** The valid snapshots, the newest first. */
    List<LogEntries.Snapshot> snapshots();

    /** The newest undamaged high-water mark; null if there is none. */
    default HighWaterMark mark() {
        return null;
    }

    /** The settings that the node was last started with, without private keys; none if they are not known. */
    default Map<String, String> settings() {
        return path() == null ? Map.of() : SettingsNote.read(path());
    }

    /** Reads a recording from the begin of a frame up to a position, {@link Long#MAX_VALUE} for its end. */
    Frames frames(Recording recording, long from, long limit);

    /** Reads all of a recording. */
    default Frames frames(Recording recording) {
        return frames(recording, recording.startPosition(), Long.MAX_VALUE);
    }

    /** Reads all of a snapshot; a {@link StorageException} says how it is damaged. */
    default StoredSnapshot read(LogEntries.Snapshot snapshot) {
        return StoredSnapshot.read(this::recording, this::frames, snapshot);
    }

    /** As {@link #frames}, for a caller that knows by itself how far the log is committed. */
    default Frames recordedFrames(Recording recording, long from, long limit) {
        return frames(recording, from, limit);
    }

    /**
     * Position up to which this node proves that the log is committed; a later leader may discard what follows. It lies inside
     * a bundle where the recorded events end there.
     */
    default long committed() {
        HighWaterMark mark = mark();
        long known = mark == null ? 0 : mark.logPosition();
        if (!snapshots().isEmpty()) {
            known = Math.max(known, snapshots().get(0).logPosition());
        }
        return events() == null ? known : Math.max(known, EventReader.end(this).logPositionBefore());
    }

    @Override
    default void close() {}
}
