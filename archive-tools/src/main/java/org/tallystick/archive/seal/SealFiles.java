package org.tallystick.archive.seal;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealGenerations;
import org.tallystick.archive.proof.SealOrigin;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.FileLocks;
import org.tallystick.client.seal.SealText;
import org.tallystick.client.seal.SignedCheckpoint;

/**
 * The folder of a seal for its one writer: the lock, files that survive a loss of power, and the change of generations.
 * A new generation is written into a draft folder, and replaces the current one once it has a state file.
 */
final class SealFiles implements AutoCloseable {
    static final String SIGNING_KEY = "signing.key";

    private static final String LOCK = "lock";
    private static final String UNFINISHED = ".part";
    private static final String DRAFT = "next" + UNFINISHED;

    /** The draft, once the previous generation has been moved aside. */
    private static final String ARRIVING = "current" + UNFINISHED;

    /** Holds the seal from a backup until the record has confirmed it. */
    private static final String COPY = "copy" + UNFINISHED;

    private static final List<String> OF_A_GENERATION = List.of(
            SealFolder.STATE,
            SealFolder.CHECKPOINT,
            SealFolder.PUBLIC_KEY,
            SealFolder.SALT,
            SealFolder.HASHES,
            SealFolder.PATHS);

    final Path folder;

    private final FileChannel lock;
    private boolean isDrafting;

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
        if (!FileLocks.tryLock(lock)) {
            lock.close();
            throw new IllegalStateException("another 'tally seal run' is writing to " + folder);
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

    /** Completes or drops the change of generations that a crash has interrupted. */
    void recover() throws IOException {
        finishRetiring();
        if (SealFolder.exists(folder.resolve(DRAFT))) {
            retire();
            Files.move(folder.resolve(DRAFT), folder.resolve(ARRIVING));
            AtomicFile.force(folder);
        }
        Path arriving = folder.resolve(ARRIVING);
        if (Files.exists(arriving)) {
            List<Path> files = new ArrayList<>(OF_A_GENERATION.stream()
                    .map(arriving::resolve)
                    .filter(Files::exists)
                    .toList());
            files.addAll(SealGenerations.foldersIn(arriving));
            // Readers take the state for a sign that all else is there.
            Collections.reverse(files);
            for (Path file : files) {
                AtomicFile.rename(file, folder.resolve(file.getFileName()));
            }
            AtomicFile.force(folder);
            IoUtil.delete(arriving.toFile(), false);
        }
        IoUtil.delete(folder.resolve(DRAFT).toFile(), false);
        IoUtil.delete(folder.resolve(COPY).toFile(), false);
        isDrafting = false;
    }

    Path copyFolder() {
        return folder.resolve(COPY).resolve(SealFolder.NAME);
    }

    boolean isDrafting() {
        return isDrafting;
    }

    /** Where the files of the generation that is being written are. */
    Path target() {
        return isDrafting ? folder.resolve(DRAFT) : folder;
    }

    void beginDraft() throws IOException {
        Files.createDirectories(folder.resolve(DRAFT));
        AtomicFile.force(folder);
        isDrafting = true;
    }

    /** Gives the draft the first bytes of a file. */
    void carryOver(Path file, long length) throws IOException {
        try (FileChannel from = FileChannel.open(file);
                FileChannel to = appendTo(file.getFileName().toString(), 0)) {
            requireLength(file, length);
            for (long done = 0; done < length; ) {
                long count = from.transferTo(done, length - done, to);
                if (count == 0) {
                    requireLength(file, length);
                }
                done += count;
            }
        }
    }

    /** Gives the draft a generation from another folder, as an earlier one. */
    void keep(SealFolder generation) throws IOException {
        Path copy = Files.createDirectory(freeFolder(target(), generation.checkpoint()));
        for (String name : OF_A_GENERATION) {
            if (Files.exists(generation.path().resolve(name))) {
                AtomicFile.force(Files.copy(generation.path().resolve(name), copy.resolve(name)));
            }
        }
        AtomicFile.force(copy);
    }

    /** The newest checkpoint that a folder has published; null if there is none. */
    static SignedCheckpoint lastIn(Path folder) {
        Path file = folder.resolve(SealFolder.CHECKPOINT);
        if (Files.exists(file)) {
            return SealText.read(file, SignedCheckpoint::parse);
        }
        return SealFolder.exists(folder) ? SealFolder.open(folder).checkpoint() : null;
    }

    /** Origins of the same generation can differ in key or salt. */
    private static Path freeFolder(Path parent, SignedCheckpoint last) {
        String name = SealGenerations.PREFIX + SealOrigin.parse(last.origin()).generation();
        Path free = parent.resolve(name);
        for (int count = 2; Files.exists(free); count++) {
            free = parent.resolve(name + '-' + count);
        }
        return free;
    }

    /** Moves all files of the current generation into a folder of their own. */
    private void retire() throws IOException {
        SignedCheckpoint last = lastIn(folder);
        if (last != null) {
            Files.createDirectories(Path.of(freeFolder(folder, last) + UNFINISHED));
            AtomicFile.force(folder);
            finishRetiring();
        }
    }

    private void finishRetiring() throws IOException {
        for (String name : names()) {
            if (name.startsWith(SealGenerations.PREFIX) && name.endsWith(UNFINISHED)) {
                Path part = folder.resolve(name);
                for (String file : OF_A_GENERATION) {
                    if (has(file)) {
                        Files.move(folder.resolve(file), part.resolve(file));
                    }
                }
                AtomicFile.force(part);
                Files.move(part, folder.resolve(name.substring(0, name.length() - UNFINISHED.length())));
                AtomicFile.force(folder);
            }
        }
    }

    /** Opens a file for appending, and drops what a crash left beyond the length that counts. */
    FileChannel appendTo(String name, long length) throws IOException {
        Path file = target().resolve(name);
        requireLength(file, length);
        return FileChannel.open(file, CREATE, WRITE).truncate(length).position(length);
    }

    private static void requireLength(Path file, long length) {
        if (file.toFile().length() < length) {
            throw new IllegalStateException(file + " is truncated. Put back a copy of the whole folder");
        }
    }

    /** Replaces a file at once and for good. The mode is as {@code ls} shows it. */
    void replace(String name, byte[] bytes, String mode) throws IOException {
        Path parent = SIGNING_KEY.equals(name) ? folder : target();
        AtomicFile next = AtomicFile.of(parent.resolve(name), AtomicFile.DRAFT).forced();
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(next.draft(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode)));
        }
        next.write(bytes);
    }

    @Override
    public void close() throws IOException {
        if (isDrafting && !SealFolder.exists(target())) {
            IoUtil.delete(target().toFile(), true);
        }
        IoUtil.delete(folder.resolve(COPY).toFile(), true);
        lock.close();
    }
}
