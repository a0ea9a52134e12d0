package org.tallystick.archive.history;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.FileLocks;

/**
 * The committed segments in the directory {@code history}. Of the gateways that share it, the one with the lock writes, and the
 * others read. Hold its monitor to read a state and commit a change of it.
 */
public final class HistoryFolder implements AutoCloseable {
    static final String NAME = "history";

    /** A reader that has listed a segment has this long, after a merge or retention has replaced it. */
    private static final long GRACE_NS = TimeUnit.MINUTES.toNanos(1);

    private final Path directory;
    private final Path scratch;
    private final FileChannel lock;

    /** Closing a channel would free the lock that another gateway of this process has on its file. */
    private final List<FileChannel> channels = new ArrayList<>();

    private final Map<String, Long> replacedNs = new LinkedHashMap<>();
    private BiConsumer<Segment, ExportCheckpoint> onAppended = (segment, checkpoint) -> {};
    private volatile boolean isWriter;
    private volatile State state = new State(Manifest.empty(), List.of());
    private List<?> readAttributes;

    /** A manifest with its segments. */
    public record State(Manifest manifest, List<Segment> segments) {}

    /** The manifest is damaged, or is missing beside segments. */
    public static final class LostManifestException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        LostManifestException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** Claims a scratch directory in the gateways' directory. */
    public HistoryFolder(Path parent) throws IOException {
        directory = parent.resolve(NAME);
        Path unfinished = Files.createDirectories(parent.resolve(NAME + "-unfinished"));
        int number = 0;
        while (!FileLocks.tryLock(open(unfinished.resolve(number + ".lock")))) {
            number++;
        }
        scratch = unfinished.resolve(Integer.toString(number));
        IoUtil.delete(scratch.toFile(), true);
        lock = open(parent.resolve(NAME + ".lock"));
    }

    private FileChannel open(Path file) throws IOException {
        channels.add(FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        return channels.get(channels.size() - 1);
    }

    public Path directory() {
        return directory;
    }

    /** {@return an empty directory of this gateway, whose content no restart needs} */
    Path scratch(String name) throws IOException {
        IoUtil.delete(scratch.resolve(name).toFile(), true);
        return Files.createDirectories(scratch.resolve(name));
    }

    public boolean isWriter() {
        return isWriter;
    }

    public State state() {
        return state;
    }

    /** The listener gets each segment of new events once it is committed, with the monitor held. */
    synchronized void onAppended(BiConsumer<Segment, ExportCheckpoint> listener) {
        onAppended = listener;
    }

    /** Becomes the writer if there is none, and reads the manifest. A writer deletes what an interrupted one has left. */
    public synchronized State load() throws IOException {
        takeOver();
        readAttributes = null;
        Path file = directory.resolve(Manifest.FILE);
        if (isWriter && Files.notExists(file)) {
            Files.createDirectories(directory);
            if (names().stream().anyMatch(name -> !name.startsWith(Manifest.FILE))) {
                throw new LostManifestException(file + " is missing", null);
            }
            Manifest.empty().write(file);
            AtomicFile.force(directory.getParent());
        }
        read();
        if (isWriter) {
            Set<String> unlisted = new HashSet<>(names());
            unlisted.removeAll(listed(state.manifest));
            unlisted.removeAll(replacedNs.keySet());
            unlisted.forEach(this::delete);
        }
        return state;
    }

    /** {@return whether this gateway has become the writer just now} It must then load the folder again. */
    synchronized boolean takeOver() throws IOException {
        boolean wasWriter = isWriter;
        isWriter = wasWriter || FileLocks.tryLock(lock);
        return isWriter != wasWriter;
    }

    /** {@return the present state} A gateway that is not the writer looks for a new manifest. */
    synchronized State refresh() throws IOException {
        if (!isWriter) {
            read();
        }
        return state;
    }

    private void read() throws IOException {
        Path file = directory.resolve(Manifest.FILE);
        try {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            List<?> attributes = List.of(now.size(), now.lastModifiedTime(), String.valueOf(now.fileKey()));
            if (!attributes.equals(readAttributes)) {
                Manifest manifest = Manifest.read(file);
                if (manifest == null) {
                    throw new LostManifestException(file + " is damaged", null);
                }
                Map<Segment.Entry, Segment> known = new HashMap<>();
                state.segments.forEach(segment -> known.put(segment.entry(), segment));
                state = new State(
                        manifest,
                        manifest.segments().stream()
                                .map(entry -> known.computeIfAbsent(entry, key -> new Segment(directory, entry)))
                                .toList());
                readAttributes = attributes;
            }
        } catch (NoSuchFileException e) {
            throw new LostManifestException(file + " is missing", e);
        }
    }

    private List<String> names() throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).toList();
        }
    }

    private static Set<String> listed(Manifest manifest) {
        Set<String> names = new HashSet<>(List.of(Manifest.FILE, String.valueOf(manifest.books())));
        manifest.segments().forEach(entry -> names.add(entry.name()));
        return names;
    }

    /** {@return the saved books, unless there are none or their file is gone} */
    public Optional<byte[]> books(Manifest manifest) throws IOException {
        return manifest.books() == null || Files.notExists(directory.resolve(manifest.books()))
                ? Optional.empty()
                : Optional.of(Files.readAllBytes(directory.resolve(manifest.books())));
    }

    /** Commits the rows of the next events. The books may be null. */
    synchronized void append(Segment segment, ExportCheckpoint checkpoint, byte[] books) throws IOException {
        List<Segment> segments = new ArrayList<>(state.segments);
        segments.add(segment);
        commit(state.manifest.with(checkpoint), segments, books);
        onAppended.accept(state.segments.get(segments.size() - 1), checkpoint);
    }

    /**
     * Replaces the manifest. After a failure, the folder must be loaded again.
     *
     * @param segments all that it will have. Those in the scratch directory are moved here
     * @param books    null to keep those of the manifest
     */
    synchronized void commit(Manifest next, List<Segment> segments, byte[] books) throws IOException {
        List<Segment> placed = new ArrayList<>();
        for (Segment segment : segments) {
            Segment.Entry entry = segment.entry();
            placed.add(
                    segment.directory().startsWith(directory)
                            ? segment
                            : segment.moveForced(unused("%012d-%012d".formatted(entry.firstSeq(), entry.lastSeq()))));
        }
        String booksName = next.books();
        if (books != null) {
            Path file = Files.write(unused("books-" + next.lastSeq()), books);
            AtomicFile.force(file);
            booksName = file.getFileName().toString();
        }
        Manifest manifest =
                next.with(booksName, placed.stream().map(Segment::entry).toList());
        manifest.write(directory.resolve(Manifest.FILE));
        Set<String> replaced = listed(state.manifest);
        replaced.removeAll(listed(manifest));
        replaced.forEach(name -> replacedNs.put(name, System.nanoTime()));
        state = new State(manifest, List.copyOf(placed));
    }

    /** DuckDB remembers a file by its path, so a name is not used again while its first owner may be read. */
    private Path unused(String name) {
        Path path = directory.resolve(name);
        return Files.exists(path) ? directory.resolve(name + "." + System.currentTimeMillis()) : path;
    }

    /** Deletes what was replaced long enough ago. */
    synchronized void sweep() {
        sweep(GRACE_NS);
    }

    private void sweep(long graceNs) {
        replacedNs.entrySet().removeIf(replaced -> {
            boolean isDue = System.nanoTime() - replaced.getValue() >= graceNs;
            if (isDue) {
                delete(replaced.getKey());
            }
            return isDue;
        });
    }

    private void delete(String name) {
        IoUtil.delete(directory.resolve(name).toFile(), true);
    }

    /** Renames the history so that a new one can begin, and returns its new directory. */
    public synchronized Path setAside(String suffix) throws IOException {
        sweep(0);
        Path aside = directory.resolveSibling(NAME + suffix);
        for (int number = 2; Files.exists(aside); number++) {
            aside = directory.resolveSibling(NAME + suffix + "_" + number);
        }
        AtomicFile.renameForced(directory, aside);
        state = new State(Manifest.empty(), List.of());
        return aside;
    }

    /** Deletes all rows. */
    public synchronized void clear() throws IOException {
        commit(Manifest.empty(), List.of(), null);
        sweep(0);
    }

    @Override
    public synchronized void close() {
        sweep(0);
        IoUtil.delete(scratch.toFile(), true);
        CloseHelper.quietCloseAll(channels);
    }
}
