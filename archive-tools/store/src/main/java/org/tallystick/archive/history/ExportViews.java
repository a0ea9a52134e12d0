package org.tallystick.archive.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.store.DuckDb;
import org.tallystick.archive.store.ViewFile;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.base.AtomicFile;

/** Keeps a DuckDB file of views in step with a history. If the file is an export's store, its rows are converted first. */
public final class ExportViews {
    /** The views see later commits by themselves, but as many small files. */
    private static final long REWRITE_NS = TimeUnit.MINUTES.toNanos(5);

    private final Path file;
    private final int shard;
    private final HistoryFolder folder;
    private final Conversion conversion;
    private final Consumer<String> log;
    private final ViewFile views;
    private final Editions editions;
    private volatile boolean isStale = true;
    private volatile boolean mayNeedOtherDecimals = true;
    private volatile boolean hasGrown;
    private long writtenNs;

    /** The shard is {@link ViewFile#NO_SHARD} in a venue without shards. */
    public ExportViews(Path file, int shard, HistoryFolder folder, Conversion conversion, Consumer<String> log)
            throws IOException {
        // The views name the history by a relative path, which must not pass through a link.
        this.file = Files.exists(file)
                ? file.toRealPath()
                : Files.createDirectories(file.toAbsolutePath().getParent())
                        .toRealPath()
                        .resolve(file.getFileName());
        this.shard = shard;
        this.folder = folder;
        this.conversion = conversion;
        this.log = log;
        views = new ViewFile(this.file, shard);
        editions = new Editions(folder.directory());
        folder.onAppended(this::onAppended);
    }

    private void onAppended(Segment segment, ExportCheckpoint checkpoint) {
        try {
            hasGrown = true;
            if (segment.has(ExportTable.INSTRUMENTS) || segment.has(ExportTable.ASSETS)) {
                mayNeedOtherDecimals = true;
                isStale = true;
            }
            if (editions.append(segment, checkpoint)) {
                isStale = true;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Writes the views if that is due. Only for the history's writer, and from one thread at a time.
     *
     * @param suffix for the name of a store that cannot be converted; null until the history has caught up with the stream
     * @param isLast whether the gateway stops
     */
    public void update(String suffix, boolean isLast) throws IOException {
        boolean isDue =
                isStale || Files.notExists(file) || hasGrown && (isLast || System.nanoTime() - writtenNs > REWRITE_NS);
        if (!isDue || folder.state().manifest().lastSeq() == 0) {
            return;
        }
        // Shards take turns, also those of other gateways.
        synchronized (ExportViews.class) {
            try (FileChannel turn =
                    FileChannel.open(ViewFile.turnOf(file), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                turn.lock();
                mayNeedOtherDecimals |= isLast;
                if (views.isInUse()) {
                    return;
                }
                if (views.isReplaceable()) {
                    write(file);
                } else if (suffix != null) {
                    convert(suffix);
                }
            }
        }
    }

    /** Views of a part of the events would give wrong balances and lack names, so there are none. */
    private List<Integer> write(Path target) throws IOException {
        long lacking = folder.state().manifest().start().afterSeq();
        if (lacking > 0) {
            throw new ExportException("the history begins with event " + (lacking + 1)
                    + ". A start with --backup DIR, a backup of the earlier events, completes it");
        }
        boolean refits = mayNeedOtherDecimals;
        ViewFile.Sources sources;
        synchronized (folder) {
            sources = editions.add(folder.state(), folder.scratch("empty"));
            editions.noteFile(file);
            isStale = false;
            hasGrown = false;
            mayNeedOtherDecimals = false;
        }
        List<Integer> shards = null;
        try {
            shards = views.write(target, sources, refits);
            writtenNs = System.nanoTime();
            return shards;
        } finally {
            synchronized (folder) {
                if (shards == null) {
                    isStale = true;
                    mayNeedOtherDecimals = true;
                    editions.discard(sources);
                } else {
                    editions.expire();
                }
            }
        }
    }

    /** The store answers until the views have all its shards. */
    private void convert(String suffix) throws IOException {
        List<Integer> stored = conversion.absorb(file, shard, suffix, true);
        Path next = Path.of(file + ".next");
        if (write(next).containsAll(stored)) {
            Files.deleteIfExists(DuckDb.logOf(file));
            AtomicFile.renameForced(next, file);
            log.accept(file + " now has views of the history");
        }
    }

    /**
     * For a gateway that keeps no views: returns the file whose views still need all rows of its history, or null. Once there is
     * none, it deletes what the views have held back from merges.
     */
    public static Path leftOver(HistoryFolder folder) throws IOException {
        Editions editions = new Editions(folder.directory());
        Path file = editions.file();
        if (file != null && Files.exists(file) && Files.exists(ViewFile.turnOf(file))) {
            return file;
        }
        editions.deleteAll();
        return null;
    }

    /** Fails the queries of a history that is about to be replaced. */
    public void withdraw() throws IOException {
        synchronized (folder) {
            editions.deleteAll();
            isStale = true;
            mayNeedOtherDecimals = true;
        }
    }

    /** Gives a history that was set aside views of its own, and returns their file. */
    public Path showAside(Path history, Manifest manifest) throws IOException {
        Path aside =
                Conversion.withSuffix(file, history.getFileName().toString().substring(HistoryFolder.NAME.length()));
        HistoryFolder.State state = new HistoryFolder.State(
                manifest,
                manifest.segments().stream()
                        .map(entry -> new Segment(history, entry))
                        .toList());
        ViewFile.Sources sources = new Editions(history).add(state, folder.scratch("aside"));
        synchronized (ExportViews.class) {
            ViewFile own = new ViewFile(aside, shard);
            if (own.isReplaceable()) {
                own.write(aside, sources, true);
            }
        }
        return aside;
    }
}
