package org.tallystick.node.storage;

import io.aeron.cluster.NodeStateFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.IoUtil;
import org.tallystick.base.AtomicFile;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.codecs.HighWaterMarkFormat;

/**
 * Empties a node's folder so that its next start fills it again from the other members. The node's vote stays: a member
 * that forgot it could vote twice in a term. What goes is moved aside, into a dated folder in the same one. Until the node
 * has again what it had, it stands for no election.
 */
public final class Reseed {
    /** Says that the node has started empty in a cluster with a log, and does not have that log yet. */
    private static final String EMPTY_START = "started-empty.txt";

    private Reseed() {}

    /**
     * Moves the data of a stopped node aside, and answers the folder that has it now. The other members of the cluster must
     * have the data: without any, a {@link StorageException} refuses.
     */
    public static Path moveAside(Path folder, int otherMembers) {
        if (otherMembers < 1) {
            throw new StorageException("the folder " + folder + " is not emptied: the node is alone, there is no"
                    + " source for its data");
        }
        try (DataFolder taken = DataFolder.take(folder)) {
            HighWaterMark noted = HighWaterMarkFile.read(folder, true).mark();
            long before = Math.max(
                    noted == null ? 1 : noted.logPosition(),
                    ReseedNote.read(folder).logPosition());
            ReseedNote.write(folder, before);
            Path aside = taken.asideFolder("reseeded");
            Files.createDirectories(aside.resolve(taken.cluster().getFileName()));
            // The mark last: as long as it stands, a start would notice that what it says is gone.
            moveInto(aside, taken.archive());
            moveCluster(taken.cluster(), aside.resolve(taken.cluster().getFileName()));
            moveInto(aside, folder.resolve(HighWaterMarkFormat.FILE_NAME));
            moveInto(aside, folder.resolve(LostLog.FILE_NAME));
            CopyNote.remove(folder);
            RestorePoint.remove(folder);
            endEmptyStart(folder);
            return aside;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot move the data of " + folder + " aside: " + e.getMessage(), e);
        }
    }

    /** Whether a folder has data with which another node could be filled: it was not emptied, or is full again. */
    public static boolean mayBeSource(Path folder) {
        return Files.isDirectory(folder.resolve("archive"))
                && !ReseedNote.read(folder).exists()
                && !hasStartedEmpty(folder);
    }

    /** Whether a folder has no log, and no operator has emptied it. */
    public static boolean isEmpty(Path folder) {
        return !hasLog(folder) && !ReseedNote.read(folder).exists();
    }

    public static boolean hasLog(Path folder) {
        return !new LogEntries(folder.resolve("cluster")).terms().isEmpty();
    }

    /** Leaves a note, forced to the disk. Without it, a part of the log would pass for all that the node ever had. */
    public static void noteEmptyStart(Path folder) {
        try {
            Files.writeString(folder.resolve(EMPTY_START), "This node started empty, and has not caught up yet.\n");
            AtomicFile.force(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to " + folder + ": " + e.getMessage(), e);
        }
    }

    public static boolean hasStartedEmpty(Path folder) {
        return Files.exists(folder.resolve(EMPTY_START));
    }

    /** Takes the note away; answers whether there was one. */
    public static boolean endEmptyStart(Path folder) {
        try {
            return Files.deleteIfExists(folder.resolve(EMPTY_START));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to " + folder + ": " + e.getMessage(), e);
        }
    }

    /** Deletes the data of a stopped node, as {@link #moveAside} moves it. */
    public static void delete(Path folder, int otherMembers) {
        IoUtil.delete(moveAside(folder, otherMembers).toFile(), false);
    }

    private static void moveInto(Path aside, Path file) throws IOException {
        if (Files.exists(file)) {
            Files.move(file, aside.resolve(file.getFileName()));
        }
    }

    private static void moveCluster(Path cluster, Path aside) throws IOException {
        if (!Files.exists(cluster)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(cluster)) {
            for (Path file : files) {
                if (!file.getFileName().toString().equals(NodeStateFile.FILENAME)) {
                    Files.move(file, aside.resolve(file.getFileName()));
                }
            }
        }
    }
}
