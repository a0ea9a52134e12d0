package org.tallystick.node.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import org.tallystick.base.AtomicFile;

/**
 * What a member was restored to, apart from the other members. A note in the node's directory keeps it, so that the members
 * can compare their logs before their first election: Raft takes entries of the same term and position to be equal.
 *
 * @param logEnd the end of the restored log, after the restore's own entry
 */
public record RestorePoint(
        long clusterId, long eventSeq, long runningHash, long logEnd, long takeoverId, boolean isShard) {
    /** The point with more of the record is the greater. */
    public static final Comparator<RestorePoint> ORDER = Comparator.comparingLong(RestorePoint::eventSeq)
            .thenComparingLong(RestorePoint::logEnd)
            .thenComparingLong(RestorePoint::takeoverId);

    private static final String NOTE = "restore-point.txt";

    /** How far a restored node has come. */
    public enum Stage {
        /** The node starts only once every other member has reported its point. */
        AWAITS_ALL,
        /** The node waits a limited time for members that do not answer. */
        UNCHECKED,
        /** The node has joined its cluster, and only reports its point to members that start later. */
        JOINED
    }

    /** The content of a node's note. */
    public record Note(RestorePoint point, Stage stage) {
        /** Empty if the node was not restored separately, or by an earlier release. */
        public static Optional<Note> read(Path folder) {
            try {
                String[] lines = Files.readString(folder.resolve(NOTE)).strip().split("\\R");
                return Optional.of(new Note(parse(lines[0]), Stage.valueOf(lines[lines.length - 1])));
            } catch (NoSuchFileException e) {
                return Optional.empty();
            } catch (IOException | IllegalArgumentException e) {
                throw new StorageException(
                        folder.resolve(NOTE) + " cannot be read. If the restored node has run before, delete that file."
                                + " Otherwise move the directory away, and restore again",
                        e);
            }
        }
    }

    /** Reads {@link #line}, and throws an {@link IllegalArgumentException} for any other text. */
    public static RestorePoint parse(String line) {
        if (!line.matches("(-?\\d{1,19} ){5}(true|false)")) {
            throw new IllegalArgumentException("not a restore point");
        }
        String[] words = line.split(" ");
        return new RestorePoint(
                Long.parseLong(words[0]),
                Long.parseLong(words[1]),
                Long.parseLong(words[2]),
                Long.parseLong(words[3]),
                Long.parseLong(words[4]),
                Boolean.parseBoolean(words[5]));
    }

    /** The point of a node that has not joined a cluster since its restore. */
    public static Optional<RestorePoint> unusedIn(Path folder) {
        return Note.read(folder).filter(note -> note.stage != Stage.JOINED).map(Note::point);
    }

    /** Changes the stage of a node that has not joined a cluster since its restore, and of no other. */
    public static void advance(Path folder, Stage stage) {
        unusedIn(folder).ifPresent(point -> point.write(folder, stage));
    }

    public static void remove(Path folder) throws IOException {
        Files.deleteIfExists(folder.resolve(NOTE));
    }

    public void write(Path folder, Stage stage) {
        try {
            AtomicFile.of(folder.resolve(NOTE), AtomicFile.DRAFT).forced().write(line() + "\n" + stage + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to " + folder + ": " + e.getMessage(), e);
        }
    }

    /** The form in a note and in a member's status. */
    public String line() {
        return clusterId + " " + eventSeq + " " + runningHash + " " + logEnd + " " + takeoverId + " " + isShard;
    }

    @Override
    public String toString() {
        return "event %d (cluster %d, hash %016x, log position %d%s%s)"
                .formatted(
                        eventSeq,
                        clusterId,
                        runningHash,
                        logEnd,
                        takeoverId > 0 ? ", takeover " + takeoverId : "",
                        isShard ? ", as a shard" : "");
    }
}
