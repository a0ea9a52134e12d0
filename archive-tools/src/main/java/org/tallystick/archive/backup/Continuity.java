package org.tallystick.archive.backup;

import org.tallystick.archive.backup.Manifest.LastFrame;
import org.tallystick.archive.backup.Manifest.Part;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/** Finds out whether a node's record continues a backup. Where it does, two frames of the node are read. */
final class Continuity {
    private static final String NEW_FOLDER =
            "Keep this backup as it is, and begin a new one in another folder. After a restore, --follow-restores continues it instead";

    private final NodeSource node;
    private final Backup backup;
    private final Manifest last;

    Continuity(NodeSource node, Backup backup) {
        this.node = node;
        this.backup = backup;
        this.last = backup.manifest();
    }

    /** False where the node has the same history but less of it; a {@link StorageException} where it never will continue. */
    boolean holds() {
        if (hasEndOf(last)) {
            return true;
        }
        long clusterId = EventReader.clusterId(node);
        if (clusterId != 0 && clusterId != last.clusterId()) {
            throw new StorageException(Text.of(
                    "%s is a backup of cluster %d, and %s is of cluster %d. Name another folder",
                    backup.name(), last.clusterId(), node.name(), clusterId));
        }
        checkNotPurged("log", node.log(), last.log());
        checkNotPurged("events", node.events(), last.events());
        long committed = node.committed();
        long eventsEnd = EventReader.end(node).position();
        compare(node.events(), backup.events(), eventsEnd);
        compare(node.log(), backup.log(), committed);
        return clusterId != 0
                && eventsEnd >= last.events().end()
                && committed >= last.log().end();
    }

    /**
     * The last increment that a restored cluster shares with the backup, which may be 0, and the generation of that
     * restore.
     */
    record Fork(long lastCommonRun, long generation) {}

    boolean hasEndOf(Manifest run) {
        return hasLastFrame(node.events(), run.events()) && hasLastFrame(node.log(), run.log());
    }

    /** Null unless the node's history leaves that of the backup, by a restore that is later than any in the backup. */
    Fork restoredFork() {
        if (hasEndOf(last) || isPurged(last) || EventReader.clusterId(node) != last.clusterId()) {
            return null;
        }
        long low = 0;
        long high = last.run() - 1;
        while (low < high) {
            Manifest middle = backup.manifest(low + high + 1 >>> 1);
            if (isPurged(middle) || hasEndOf(middle)) {
                low = middle.run();
            } else {
                high = middle.run() - 1;
            }
        }
        long from = low == 0 ? 1 : backup.manifest(low).eventSeq() + 1;
        long generation = EventReader.lastGeneration(node, from);
        if (generation == 0 || generation <= EventReader.lastGeneration(backup, from) || hasEndOf(last)) {
            return null;
        }
        return new Fork(low > 0 && isPurged(backup.manifest(low)) ? 0 : low, generation);
    }

    private boolean isPurged(Manifest run) {
        return run.events().lastFrame().position() < node.events().startPosition()
                || run.log().lastFrame().position() < node.log().startPosition();
    }

    private boolean hasLastFrame(Recording recording, Part part) {
        LastFrame frame = part.lastFrame();
        if (frame.position() < recording.startPosition()) {
            return false;
        }
        try (Frames frames = node.recordedFrames(recording, frame.position(), part.end())) {
            return frames.next() && LastFrame.of(frames).equals(frame);
        } catch (NodeLostException e) {
            // An archive refuses to replay from where it has no frame. If the archive is lost, the next request will
            // show that.
            return false;
        }
    }

    private void checkNotPurged(String what, Recording recording, Part part) {
        if (recording.startPosition() > part.end()) {
            throw new StorageException(Text.of(
                    "%s has purged what %s still lacks: the backup holds the %s up to position %,d,"
                            + " the node from %,d. Name a node that still has it, or begin a new backup in another folder",
                    node.name(), backup.name(), what, part.end(), recording.startPosition()));
        }
    }

    /** Compares the last term that both have a part of. A term begins with a frame in every history. */
    private void compare(Recording theirs, Recording ours, long theirEnd) {
        long end = Math.min(theirEnd, ours.stopPosition());
        long from = Math.max(LogReader.beginBefore(theirs, end), LogReader.beginBefore(ours, end));
        try (Frames found = node.frames(theirs, from, end);
                Frames expected = backup.frames(ours, from, end)) {
            while (expected.next() && found.next()) {
                if (found.position() != expected.position() || !found.hasSameData(expected)) {
                    throw new StorageException(Text.of(
                            "%s has a history of cluster %d that diverged from %s, which ends with event %,d:"
                                    + " the cluster was restored to an earlier point, or recreated. %s",
                            node.name(), last.clusterId(), backup.name(), last.eventSeq(), NEW_FOLDER));
                }
            }
            if (found.damage() != null) {
                throw RunCopy.damaged(node, found.damage());
            }
        }
    }

    /** The message for a node that has less than the backup. */
    static String behind(NodeSource node, Manifest last) {
        return Text.of(
                "%s has less than the backup, which ends with event %,d. If it is a follower that lags, name another node or try"
                        + " again later. If the cluster was restored to an earlier point: %s",
                node.name(), last.eventSeq(), NEW_FOLDER.replace("Keep", "keep"));
    }
}
