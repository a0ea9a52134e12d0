package org.tallystick.base;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Replaces a file through a draft beside it, so that a reader finds the old content or the new one, also after the
 * writer was killed. Closing it deletes a draft that was not committed.
 */
public final class AtomicFile implements Closeable {
    /** The usual suffix of a draft's name. */
    public static final String DRAFT = ".draft";

    private final Path file;
    private final Path draft;
    private boolean isForced;

    private AtomicFile(Path file, Path draft) {
        this.file = file;
        this.draft = draft;
    }

    /**
     * {@return a replacement for a file that has one writer at a time} Its draft is not created yet.
     *
     * @param file to replace
     * @param suffix that the draft adds to the file's name
     * @throws IOException if the draft of a killed writer cannot be deleted
     */
    public static AtomicFile of(Path file, String suffix) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + suffix);
        Files.deleteIfExists(draft);
        return new AtomicFile(file, draft);
    }

    /**
     * {@return a replacement that only its owner can read} Its draft has a unique name, so writers may overlap.
     *
     * @param file to replace
     * @throws IOException if the draft cannot be created
     */
    public static AtomicFile ownerOnly(Path file) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        return new AtomicFile(file, Files.createTempFile(folder, file.getFileName() + "-", DRAFT));
    }

    /** {@return this, whose commit now survives a power cut} */
    public AtomicFile forced() {
        isForced = true;
        return this;
    }

    /** {@return where to write the new content} */
    public Path draft() {
        return draft;
    }

    /**
     * Writes the draft, commits and closes.
     *
     * @param content all of the new file
     * @throws IOException if the file was not replaced
     */
    public void write(byte[] content) throws IOException {
        try (this) {
            Files.write(draft, content);
            commit();
        }
    }

    /**
     * Writes the draft, commits and closes.
     *
     * @param text all of the new file, which is stored as UTF-8
     * @throws IOException if the file was not replaced
     */
    public void write(CharSequence text) throws IOException {
        write(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Gives the draft the file's name.
     *
     * @throws IOException if the file was not replaced
     */
    public void commit() throws IOException {
        if (isForced) {
            renameForced(draft, file);
        } else {
            rename(draft, file);
        }
    }

    /**
     * Renames a file, a link or a directory in one step, and replaces a file of that name.
     *
     * @param from the present name
     * @param to the new name, on the same file system
     * @throws IOException if nothing was renamed
     */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Renames so that both the content and the new name survive a power cut.
     *
     * @param from the present name
     * @param to the new name, on the same file system
     * @throws IOException if it was not renamed, or cannot be forced
     */
    public static void renameForced(Path from, Path to) throws IOException {
        force(from);
        rename(from, to);
        force(to.toAbsolutePath().getParent());
    }

    /**
     * Forces a file's content, or a directory's entries, to the disk. A new name is durable only once its directory
     * is forced.
     *
     * @param path of the file or directory
     * @throws IOException if it cannot be forced
     */
    public static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(draft);
    }
}
