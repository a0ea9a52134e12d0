package org.tallystick.node.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.base.AtomicFile;

/** Says in a node's folder that a restore or a reseed is filling it. Its data is then only a part of a copy. */
public final class CopyNote {
    private static final String FILE_NAME = "unfinished-copy.txt";

    private CopyNote() {}

    /** Leaves the note, forced to the disk, in a folder that holds no data. */
    public static void write(Path folder) throws IOException {
        Files.writeString(folder.resolve(FILE_NAME), "A restore or a reseed has not finished here. Repeat it.\n");
        AtomicFile.force(folder);
    }

    public static boolean exists(Path folder) {
        return Files.exists(folder.resolve(FILE_NAME));
    }

    /** Deletes the note, once the whole copy is on the disk. */
    public static void remove(Path folder) throws IOException {
        Files.deleteIfExists(folder.resolve(FILE_NAME));
        AtomicFile.force(folder);
    }

    static void refuseUnfinished(Path folder) {
        if (exists(folder)) {
            throw new StorageException("a restore or a reseed of " + folder + " was interrupted. Repeat that command");
        }
    }
}
