package org.tallystick.node.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.base.AtomicFile;

/** Writes small files so that a reader, and a process that was killed, finds the old text or the new one whole. */
public final class WholeFile {
    private WholeFile() {}

    /**
     * Replaces a file by a text in UTF-8 and makes its folder where that is missing. What is there and is no ordinary
     * file, such as a pipe or {@code /dev/stdout}, is written to and stays.
     */
    public static void write(Path file, CharSequence text) throws IOException {
        write(file, text, false);
    }

    /** Writes a file that a start needs. A power cut leaves the old text or the new one, and never an empty file. */
    public static void writeForced(Path file, CharSequence text) throws IOException {
        write(file, text, true);
    }

    private static void write(Path file, CharSequence text, boolean isForced) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            Files.writeString(file, text);
            return;
        }
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Files.createDirectories(target.getParent());
        AtomicFile next = AtomicFile.of(target, AtomicFile.DRAFT);
        (isForced ? next.forced() : next).write(text);
    }
}
