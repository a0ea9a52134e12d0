package org.tallystick.gateway.feed;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.FileLocks;
import org.tallystick.base.OwnerOnly;
import org.tallystick.client.market.ReaderState;

/**
 * The folder of a feed process: its last two snapshots, and the history up to the newer one. A snapshot is written only
 * after the history before it is on the disk. All of it follows from the events, so what is damaged is rebuilt.
 */
final class FeedFolder implements AutoCloseable {
    static final String STATE = "state";

    private final Path folder;
    private final Path newer;
    private final Path older;
    private final Path start;
    private final Consumer<String> log;
    private final FileChannel lock;
    private final ExecutorService saver = Executors.newSingleThreadExecutor(task -> new Thread(task, "feed-saver"));
    private CompletableFuture<Void> saving = CompletableFuture.completedFuture(null);
    private boolean hasBegun;
    private boolean hasDropped;

    /** Where the history begins, and the secret that scatters its index. */
    record HistoryStart(Path folder, long firstSeq, long salt) {}

    FeedFolder(Path folder, Consumer<String> log) throws IOException {
        this.folder = folder;
        this.log = log;
        newer = folder.resolve(STATE);
        older = folder.resolve("state.before");
        start = folder.resolve("history").resolve("start");
        OwnerOnly.claimDirectory(folder);
        lock = FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (!FileLocks.tryLock(lock)) {
            lock.close();
            throw new IOException("another feed process uses it");
        }
    }

    /** The newest intact snapshot, or null if there is none. A file that cannot be read is kept, and that is thrown. */
    ReaderState load() {
        hasBegun = true;
        for (Path file : List.of(newer, older)) {
            try {
                ReaderState state = read(file, ReaderState::restoreFrom);
                readStart();
                return state;
            } catch (NoSuchFileException e) {
                // The folder is new, or a save was cut off.
            } catch (DamageException | IllegalArgumentException e) {
                log.accept(file + " is rejected: " + e.getMessage());
                IoUtil.delete(file.toFile(), true);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read the snapshot in " + folder + ": " + e, e);
            }
        }
        hasBegun = false;
        return null;
    }

    /** Maps the file, because a snapshot is nearly as large as the state that it restores. */
    private static <T> T read(Path file, Function<ByteBuffer, T> reader) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            MappedByteBuffer bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
            try {
                return reader.apply(bytes);
            } finally {
                IoUtil.unmap(bytes);
            }
        }
    }

    /** The newest saved feed that includes no later event than this; else null. For any thread. */
    @SuppressWarnings("PMD.ReturnEmptyCollectionRatherThanNull") // The bytes are one value.
    byte[] savedFeed(long greatestSeq) {
        for (Path file : List.of(newer, older)) {
            try {
                byte[] feed = read(file, ReaderState::feedIn);
                if (ReaderState.seqOf(feed) <= greatestSeq) {
                    return feed;
                }
            } catch (IOException | IllegalArgumentException e) {
                // The reader gets the other one, or none.
            }
        }
        return null;
    }

    /** The last event of the older saved snapshot; empty where none is saved. For any thread. */
    OptionalLong oldestSeq() {
        for (Path file : List.of(older, newer)) {
            try (InputStream in = Files.newInputStream(file)) {
                return OptionalLong.of(ReaderState.peekSeq(in));
            } catch (IOException e) {
                // The other one counts.
            }
        }
        return OptionalLong.empty();
    }

    void beginHistory(long firstSeq) {
        hasBegun = true;
        try {
            OwnerOnly.createDirectory(start.getParent());
            NumberFile.write(start, firstSeq, new SecureRandom().nextLong());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + start + ": " + e.getMessage(), e);
        }
    }

    private HistoryStart readStart() throws IOException {
        long[] numbers = Files.notExists(start) ? new long[0] : NumberFile.read(start);
        if (numbers.length != 2) {
            throw new DamageException(null, start + " does not hold two numbers");
        }
        return new HistoryStart(start.getParent(), numbers[0], numbers[1]);
    }

    HistoryStart history() {
        try {
            return readStart();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + start + ": " + e.getMessage(), e);
        }
    }

    /** Throws what the last save has failed with. */
    boolean isSaving() {
        if (saving.isDone()) {
            awaitSaved();
        }
        return !saving.isDone();
    }

    /**
     * Writes a draft of the snapshot at once, so that the heap never holds a copy. Another thread then forces and commits
     * the draft, between two other steps.
     */
    void save(Runnable before, Consumer<OutputStream> state, Runnable afterwards) {
        awaitSaved();
        AtomicFile next = draft(state);
        saving = CompletableFuture.runAsync(
                () -> {
                    try (next) {
                        before.run();
                        // The older snapshot gives way only to one that is on the disk.
                        force(next.draft());
                        if (Files.exists(newer)) {
                            AtomicFile.rename(newer, older);
                        }
                        next.commit();
                    } catch (IOException e) {
                        throw notSaved(e);
                    }
                    afterwards.run();
                },
                saver);
    }

    @SuppressWarnings("PMD.PreserveStackTrace") // The cause is the failure, and has its own trace.
    private AtomicFile draft(Consumer<OutputStream> state) {
        AtomicFile next = null;
        try {
            next = AtomicFile.of(newer, AtomicFile.DRAFT);
            try (OutputStream out = Files.newOutputStream(OwnerOnly.claimFile(next.draft()))) {
                state.accept(out);
            }
            return next;
        } catch (IOException e) {
            CloseHelper.quietClose(next);
            throw notSaved(e);
        } catch (UncheckedIOException e) {
            CloseHelper.quietClose(next);
            throw notSaved(e.getCause());
        }
    }

    private UncheckedIOException notSaved(IOException cause) {
        return new UncheckedIOException("cannot save the snapshot in " + folder + ": " + cause.getMessage(), cause);
    }

    /** A snapshot for a reader, in a file without a name, which the caller closes. Null if the disk rejects it. */
    FileChannel spool(ReaderState state) {
        FileChannel file = null;
        try {
            file = FileChannel.open(
                    folder.resolve("state.sending"),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            state.save(Channels.newOutputStream(file));
            return file;
        } catch (IOException | UncheckedIOException e) {
            CloseHelper.quietClose(file);
            log.accept("cannot write a snapshot for a reader: " + e.getMessage());
            return null;
        }
    }

    void awaitSaved() {
        try {
            saving.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    static void force(Path file) throws IOException {
        try {
            AtomicFile.force(file);
        } catch (NoSuchFileException ignored) {
            // It was damaged, and has been removed.
        }
    }

    static void replace(Path file, byte[] bytes) throws IOException {
        AtomicFile.of(file, AtomicFile.DRAFT).forced().write(bytes);
    }

    /** Removes states and history. */
    void clear() {
        awaitSaved();
        hasDropped |= hasBegun;
        hasBegun = false;
        List.of(newer, older, start.getParent()).forEach(path -> IoUtil.delete(path.toFile(), true));
    }

    /** Whether its history lacks reports that it is to keep; null keeps all. */
    boolean isShorterThan(Duration keep) {
        return history().firstSeq() > 1
                && (keep == null || System.currentTimeMillis() - start.toFile().lastModified() < keep.toMillis());
    }

    /** Where a folder with the complete history is built. */
    Path successor() {
        return folder.resolve("complete");
    }

    /** Takes the successor's history and snapshot. The snapshot moves last, so a kill leaves a folder that counts as new. */
    void adoptSuccessor() {
        clear();
        try {
            for (Path part : List.of(start.getParent(), newer)) {
                AtomicFile.rename(successor().resolve(part.getFileName()), part);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot move the history from " + successor() + ": " + e.getMessage(), e);
        }
        IoUtil.delete(successor().toFile(), true);
    }

    /** Whether it has removed what this process had begun with. */
    boolean hasDropped() {
        return hasDropped;
    }

    @Override
    public void close() {
        saving.exceptionally(failure -> null).join();
        saver.shutdown();
        CloseHelper.quietClose(lock);
    }
}
