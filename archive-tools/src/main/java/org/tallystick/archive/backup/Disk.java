package org.tallystick.archive.backup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.tallystick.node.storage.DataFolder;

/**
 * Every step by which an incremental backup changes the disk. Any of them can fail, and the process can end between any
 * two.
 */
class Disk {
    /** Opens a new file for writing. */
    WritableByteChannel create(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** Cuts a file to a length, and forces it to the disk. */
    void finish(Path file, long length) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(length).force(true);
        }
    }

    void rename(Path draft, Path file) throws IOException {
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Forces the names in a folder to the disk. */
    void force(Path folder) throws IOException {
        DataFolder.force(folder);
    }

    void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
    }

    /** Makes a folder and those above it, so that they survive a loss of power. */
    void makeFolder(Path folder) throws IOException {
        Path absolute = folder.toAbsolutePath();
        if (!Files.isDirectory(absolute)) {
            makeFolder(absolute.getParent());
            Files.createDirectory(absolute);
            force(absolute.getParent());
        }
    }
}
