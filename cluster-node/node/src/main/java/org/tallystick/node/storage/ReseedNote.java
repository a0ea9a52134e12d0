package org.tallystick.node.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.tallystick.base.AtomicFile;

/**
 * Says in an emptied folder how far the node had the log before. Until it has that again it must not be elected: two
 * members that were emptied would be a majority without a log, and the third would cut off its own.
 *
 * @param logPosition how far the node had the log; -1 without a note
 */
public record ReseedNote(Path file, long logPosition) {
    private static final String FILE_NAME = "reseeded.txt";
    private static final long NONE = -1;

    /** Leaves a note in a folder, forced to the disk. */
    public static void write(Path folder, long logPosition) throws IOException {
        AtomicFile.force(Files.writeString(folder.resolve(FILE_NAME), logPosition + "\n"));
        AtomicFile.force(folder);
    }

    public static ReseedNote read(Path folder) {
        Path file = folder.resolve(FILE_NAME);
        try {
            return new ReseedNote(file, Long.parseLong(Files.readString(file).strip()));
        } catch (NoSuchFileException e) {
            // None was left, or the node that runs here has just taken it away.
            return new ReseedNote(file, NONE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
        } catch (NumberFormatException e) {
            throw new StorageException("the note of a reseed " + file + " holds no log position");
        }
    }

    public boolean exists() {
        return logPosition != NONE;
    }

    /** Takes the note away once the node has so much of the log again. */
    public boolean settle(long reached) throws IOException {
        if (reached < logPosition) {
            return false;
        }
        Files.deleteIfExists(file);
        return true;
    }
}
