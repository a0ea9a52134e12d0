package org.tallystick.archive.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.segment.SegmentWriter;
import org.tallystick.archive.store.DuckDb;
import org.tallystick.archive.store.DuckDbSource;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.store.ViewFile;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.base.AtomicFile;

/**
 * Takes the rows of DuckDB files into a history. Such a file may be the only copy of purged events. So it is never changed, and
 * is deleted only when the history has committed all its events. A conversion that was interrupted begins again.
 */
public final class Conversion {
    private final HistoryFolder folder;
    private final BooleanSupplier isStopped;
    private final Consumer<String> log;

    public Conversion(HistoryFolder folder, BooleanSupplier isStopped, Consumer<String> log) {
        this.folder = folder;
        this.isStopped = isStopped;
        this.log = log;
    }

    /** {@return the histories of gateways up to 0.5.0, which had a file each} */
    public List<Path> oldHistories() throws IOException {
        try (Stream<Path> files = Files.list(folder.directory().getParent())) {
            return files.filter(file -> file.getFileName().toString().matches("history-\\d+\\.duckdb"))
                    .sorted()
                    .toList();
        }
    }

    /** Fills an empty history from the old one that has most events. */
    public void fillEmptyHistory() throws IOException {
        record Candidate(Path file, long afterSeq, long lastSeq) {}
        Candidate best = null;
        Comparator<Candidate> byEvents = Comparator.comparingLong(each -> each.lastSeq - each.afterSeq);
        for (Path file : oldHistories()) {
            try (DuckDbSource old = new DuckDbSource(file, ViewFile.NO_SHARD)) {
                Candidate next = new Candidate(
                        file, old.start().afterSeq(), old.checkpoint().lastSeq());
                best = next.lastSeq > 0 && (best == null || byEvents.compare(next, best) > 0) ? next : best;
            } catch (ExportException e) {
                // A gateway of that release may still run. Its file is compared with the history later.
                if (DuckDb.isOfEnvironment(e) && !isInUse(e)) {
                    throw e;
                }
            }
        }
        if (best != null) {
            fill(best.file);
        }
    }

    private static boolean isInUse(ExportException failure) {
        return failure.getMessage().contains("in use by another process");
    }

    private void fill(Path file) throws IOException {
        try (DuckDbSource old = new DuckDbSource(file, ViewFile.NO_SHARD);
                SegmentWriter writer = new SegmentWriter(folder.scratch("converted"))) {
            log.accept("converting the " + old.checkpoint().lastSeq() + " events in " + file + " to Parquet");
            folder.commit(
                    Manifest.begin(old.checkpoint(), old.start(), old.booksStart()),
                    old.copy(old.checkpoint().lastSeq(), true, writer, this::checkStop),
                    old.books());
        } catch (ExportException e) {
            if (DuckDb.isOfEnvironment(e)) {
                throw e;
            }
            keep(file, "_damaged", e.getMessage());
            remove(file);
            fillEmptyHistory();
        }
    }

    private void checkStop() {
        if (isStopped.getAsBoolean()) {
            throw new CancellationException("the gateway stops");
        }
    }

    /** Deletes each old history whose events this one has, and renames the others. The history has caught up with the stream. */
    public void retireOldHistories(String suffix) throws IOException {
        for (Path file : oldHistories()) {
            if (!new ViewFile(file, ViewFile.NO_SHARD).isInUse()) {
                absorb(file, ViewFile.NO_SHARD, suffix, false);
                remove(file);
            }
        }
    }

    /**
     * Takes the events that the history lacks at its start. If the file has anything else that the history lacks, it gets a second
     * name, so that it can be replaced in either case. The history has caught up with the stream.
     *
     * @return the shards of the file, as far as it can be read
     */
    List<Integer> absorb(Path file, int shard, String suffix, boolean isExport) throws IOException {
        try (DuckDbSource old = new DuckDbSource(file, shard)) {
            String difference = old.checkpoint().lastSeq() == 0 ? null : absorb(old, file);
            if (difference == null && isExport && old.hasMoreThanEvents()) {
                difference = "it has samples of books, or tables or views of your own";
            }
            if (difference != null) {
                keep(file, suffix, difference);
            }
            return old.shards();
        } catch (ExportException e) {
            if (DuckDb.isOfEnvironment(e)) {
                throw e;
            }
            keep(file, suffix, e.getMessage());
            return List.of();
        }
    }

    /** {@return why the history cannot stand for the file, or null} */
    private String absorb(DuckDbSource old, Path file) throws IOException {
        HistoryFolder.State state = folder.state();
        HistoryStart start = state.manifest().start();
        HistoryStart oldStart = old.start();
        ExportCheckpoint end = old.checkpoint();
        if (end.clusterId() != state.manifest().checkpoint().clusterId()) {
            return "it is of another cluster";
        }
        if (end.lastSeq() < start.afterSeq()) {
            return "it ends with event " + end.lastSeq() + ", and the history begins with event "
                    + (start.afterSeq() + 1);
        }
        if (end.lastSeq() == start.afterSeq() && end.engineTimeNs() != start.afterNs()
                || end.lastSeq() > state.manifest().lastSeq()
                || !old.hasSameEvents(state.segments(), start.orLater(oldStart).afterSeq())) {
            return "it has events that were lost in a restore";
        }
        if (oldStart.afterSeq() < start.afterSeq()) {
            if (!old.hasAllTables()) {
                return "it has some tables of events that the history lacks";
            }
            log.accept("converting the first " + start.afterSeq() + " events in " + file + " to Parquet");
            prepend(old, start, oldStart);
        }
        return null;
    }

    private void prepend(DuckDbSource old, HistoryStart start, HistoryStart oldStart) throws IOException {
        try (SegmentWriter writer = new SegmentWriter(folder.scratch("converted"))) {
            List<Segment> earlier = old.copy(start.afterSeq(), false, writer, this::checkStop);
            synchronized (folder) {
                if (folder.state().manifest().start().afterSeq() != start.afterSeq()) {
                    throw new IOException("the start of the history has moved");
                }
                Retention.rewrite(
                        folder,
                        writer,
                        start.afterSeq(),
                        SegmentWriter.RowFilter.after(start.afterSeq()),
                        earlier,
                        oldStart);
            }
        }
    }

    /** Gives a DuckDB file and its log a second name, unless another shard has done so. */
    private void keep(Path file, String suffix, String why) throws IOException {
        Path aside = withSuffix(file, suffix);
        for (int number = 2; Files.exists(aside) && !Files.isSameFile(aside, file); number++) {
            aside = withSuffix(file, suffix + "_" + number);
        }
        if (Files.notExists(aside)) {
            if (Files.exists(DuckDb.logOf(file)) && Files.notExists(DuckDb.logOf(aside))) {
                Files.createLink(DuckDb.logOf(aside), DuckDb.logOf(file));
            }
            Files.createLink(aside, file);
            AtomicFile.force(aside.toAbsolutePath().getParent());
            log.accept(file + " is kept as " + aside.getFileName() + ": " + why);
        }
    }

    static Path withSuffix(Path file, String suffix) {
        return file.resolveSibling(
                file.getFileName().toString().replaceFirst("\\.\\w+\\z|\\z", Matcher.quoteReplacement(suffix) + "$0"));
    }

    private static void remove(Path file) throws IOException {
        Files.delete(file);
        Files.deleteIfExists(DuckDb.logOf(file));
        Files.deleteIfExists(Path.of(file + ".lock"));
        IoUtil.delete(Path.of(file + ".tmp").toFile(), true);
    }
}
