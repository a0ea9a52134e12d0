package org.tallystick.archive.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.segment.SegmentWriter;
import org.tallystick.archive.store.ViewFile;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.base.AtomicFile;

/**
 * What the views of a history read. A view cannot read the manifest, and a pattern over the history would race with merges. So
 * each version of the views names its files, and has an <i>edition</i>: a directory with hard links to the segments that may still
 * be merged, and to every later commit. Nothing leaves an edition until it is deleted as a whole, which fails its queries.
 */
final class Editions {
    /** How long a connection can use its views after newer ones were written. */
    private static final Duration LIFE = Duration.ofHours(1);

    private static final String CHECKPOINT = "checkpoint.csv";
    private static final String LATER = "later";
    private static final String FILE = "file.txt";

    private final Path directory;

    Editions(Path history) {
        directory = history.resolveSibling(history.getFileName() + "-views");
    }

    /** The oldest first. Each is named by its time in milliseconds. */
    private List<Path> all() throws IOException {
        if (Files.notExists(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> entry.getFileName().toString().matches("\\d+"))
                    .sorted()
                    .toList();
        }
    }

    private static long timeOf(Path edition) {
        return Long.parseLong(edition.getFileName().toString());
    }

    /** Makes an edition. No segment may be committed meanwhile. */
    ViewFile.Sources add(HistoryFolder.State state, Path scratch) throws IOException {
        List<Path> earlier = all();
        long timeMs = Math.max(
                System.currentTimeMillis(), earlier.isEmpty() ? 0 : timeOf(earlier.get(earlier.size() - 1)) + 1);
        Path edition = directory.resolve(Long.toString(timeMs));
        link(empty(scratch), Files.createDirectories(edition.resolve(LATER)).resolve("0"));
        Map<ExportTable, List<Path>> listed = new EnumMap<>(ExportTable.class);
        for (Segment segment : state.segments()) {
            Path home = Merges.isFinished(segment)
                    ? segment.directory()
                    : link(segment.directory(), edition.resolve(segment.entry().name()));
            for (ExportTable table : segment.tables()) {
                listed.computeIfAbsent(table, key -> new ArrayList<>()).add(home.resolve(Segment.fileName(table)));
            }
        }
        note(edition, state.manifest().checkpoint());
        AtomicFile.force(edition.resolve(CHECKPOINT));
        return new ViewFile.Sources(listed, edition.resolve(LATER), edition.resolve(CHECKPOINT));
    }

    void noteFile(Path views) throws IOException {
        if (!views.equals(file())) {
            AtomicFile.of(directory.resolve(FILE), AtomicFile.DRAFT)
                    .forced()
                    .write(directory.relativize(views).toString());
        }
    }

    /** {@return the file that has or had the views; null if there never was one} */
    Path file() throws IOException {
        Path note = directory.resolve(FILE);
        return Files.exists(note) ? directory.resolve(Files.readString(note)).normalize() : null;
    }

    /** DuckDB refuses a pattern that matches no file. */
    private Path empty(Path scratch) throws IOException {
        Path empty = Files.createDirectories(directory).resolve("empty-" + ExportTable.VERSION);
        if (Files.notExists(empty)) {
            try (SegmentWriter writer = new SegmentWriter(scratch)) {
                writer.empty().moveForced(empty);
            }
        }
        return empty;
    }

    /** Links the files that a directory has. They appear at once. A segment that is gone leaves its queries to fail. */
    private Path link(Path from, Path to) throws IOException {
        Path draft = directory.resolve("draft");
        IoUtil.delete(draft.toFile(), true);
        Files.createDirectory(draft);
        try (Stream<Path> files = Files.exists(from) ? Files.list(from) : Stream.empty()) {
            for (Path file : files.toList()) {
                Files.createLink(draft.resolve(file.getFileName()), file);
            }
        }
        AtomicFile.rename(draft, to);
        return to;
    }

    private static void note(Path edition, ExportCheckpoint checkpoint) throws IOException {
        AtomicFile.of(edition.resolve(CHECKPOINT), AtomicFile.DRAFT).write(ViewFile.line(checkpoint));
    }

    /** Adds a commit to the editions that end before it, and deletes the others. Returns whether it deleted any. */
    boolean append(Segment segment, ExportCheckpoint checkpoint) throws IOException {
        boolean hasDeleted = false;
        for (Path edition : all()) {
            try {
                String[] reached = Files.readString(edition.resolve(CHECKPOINT)).split(",");
                if (reached.length > 1
                        && reached[1].equals(Long.toString(segment.entry().firstSeq()))) {
                    link(
                            segment.directory(),
                            edition.resolve(LATER).resolve(segment.entry().name()));
                    note(edition, checkpoint);
                    continue;
                }
            } catch (IOException ignored) {
                // An edition that lacks a commit must not answer.
            }
            delete(edition);
            hasDeleted = true;
        }
        return hasDeleted;
    }

    /** Deletes the editions whose successors are old. */
    void expire() throws IOException {
        List<Path> all = all();
        for (int i = 1;
                i < all.size()
                        && Instant.ofEpochMilli(timeOf(all.get(i))).plus(LIFE).isBefore(Instant.now());
                i++) {
            delete(all.get(i - 1));
        }
    }

    void deleteAll() throws IOException {
        for (Path edition : all()) {
            delete(edition);
        }
    }

    /** Deletes one that no views use. */
    void discard(ViewFile.Sources unused) throws IOException {
        if (Files.exists(unused.later())) {
            delete(unused.later().getParent());
        }
    }

    private void delete(Path edition) throws IOException {
        Path gone = directory.resolve("deleted");
        IoUtil.delete(gone.toFile(), true);
        AtomicFile.rename(edition, gone);
        IoUtil.delete(gone.toFile(), true);
    }
}
