package org.tallystick.archive.seal;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.codecs.internal.AtomicFile;
import org.tallystick.node.storage.DataFolder;

/** The folder of a seal for its one writer: the lock, files that survive a loss of power, and the earlier generations. */
final class SealFiles implements AutoCloseable {
    static final String SIGNING_KEY = "signing.key";

    private static final String LOCK = "lock";
    private static final String GENERATION = "generation-";
    private static final String UNFINISHED = ".part";
    private static final List<String> OF_A_GENERATION = List.of(
            SealFolder.STATE,
            SealFolder.CHECKPOINT,
            SealFolder.PUBLIC_KEY,
            SealFolder.SALT,
            SealFolder.HASHES,
            SealFolder.PATHS);

    final Path folder;

    private final FileChannel lock;

    SealFiles(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        List<String> names = names();
        if (!names.contains(LOCK)
                && !names.contains(SealFolder.SALT)
                && !names.stream().allMatch(name -> name.matches(".*\\.(key|pem)|lost\\+found"))) {
            throw new IllegalStateException(
                    folder + " holds other files, and no seal: name an empty folder with --seal");
        }
        lock = FileChannel.open(folder.resolve(LOCK), CREATE, WRITE);
        if (!tryLock()) {
            lock.close();
            throw new IllegalStateException("another 'tally seal run' is writing to " + folder);
        }
    }

    private boolean tryLock() throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    boolean has(String name) {
        return Files.exists(folder.resolve(name));
    }

    /** The folder of the newest earlier generation, or null. */
    Path lastGeneration() throws IOException {
        return names().stream()
                .filter(name -> name.matches(GENERATION + "[0-9]{1,9}"))
                .max(Comparator.comparingInt(name -> Integer.parseInt(name.substring(GENERATION.length()))))
                .map(folder::resolve)
                .orElse(null);
    }

    /** Moves all files of the present generation into a folder of their own. */
    void retire(int generation) throws IOException {
        Path target = folder.resolve(GENERATION + generation);
        if (Files.exists(target)) {
            throw new IllegalStateException(target + " is in the way of the current generation: move it elsewhere");
        }
        Files.createDirectories(folder.resolve(GENERATION + generation + UNFINISHED));
        DataFolder.force(folder);
        finishRetiring();
    }

    /** Completes a move that a crash has interrupted. */
    void finishRetiring() throws IOException {
        for (String name : names()) {
            if (name.startsWith(GENERATION) && name.endsWith(UNFINISHED)) {
                Path part = folder.resolve(name);
                for (String file : OF_A_GENERATION) {
                    if (has(file)) {
                        Files.move(folder.resolve(file), part.resolve(file));
                    }
                }
                DataFolder.force(part);
                Files.move(part, folder.resolve(name.substring(0, name.length() - UNFINISHED.length())));
                DataFolder.force(folder);
            }
        }
    }

    /** Opens a file for appending, and drops what a crash left beyond the length that counts. */
    FileChannel appendTo(String name, long length) throws IOException {
        FileChannel file = FileChannel.open(folder.resolve(name), CREATE, WRITE);
        if (file.size() < length) {
            file.close();
            throw new IllegalStateException(
                    folder.resolve(name) + " is truncated. Put back a copy of the whole folder");
        }
        return file.truncate(length).position(length);
    }

    /** Replaces a file at once and for good. The mode is as {@code ls} shows it. */
    void replace(String name, byte[] bytes, String mode) throws IOException {
        AtomicFile next = AtomicFile.of(folder.resolve(name), AtomicFile.DRAFT).forced();
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(next.draft(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode)));
        }
        next.write(bytes);
        DataFolder.force(folder);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
