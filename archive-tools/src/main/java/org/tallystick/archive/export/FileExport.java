package org.tallystick.archive.export;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.store.FileFormat;
import org.tallystick.archive.store.RowFiles;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.base.FileLocks;
import org.tallystick.base.OwnerOnly;
import org.tallystick.codecs.schema.Names;

/** Writes a node's recording to files, a table each, through a temporary DuckDB file, so that memory is bounded. */
public final class FileExport {
    private static final String DATABASE = ".export.duckdb";
    private static final String LEFTOVERS =
            "{" + DATABASE + "*,*.csv.unfinished,*.jsonl.unfinished,*.parquet.unfinished}";
    private static final String LOCK = ".export.lock";

    /**
     * What is to be written: a default if nothing is named, and no books if their interval is 0. Times are engine
     * times.
     */
    public record Request(
            FileFormat format,
            List<String> tables,
            long bookIntervalNs,
            int bookDepth,
            long intervalSeconds,
            long fromNs,
            long untilNs) {}

    public record Written(Path path, long rows) {}

    private final Path folder;
    private final Request request;
    private final JobProgress progress;
    private final Set<ExportTable> tables = EnumSet.noneOf(ExportTable.class);
    private final Set<FileView> views = EnumSet.noneOf(FileView.class);
    private Integer shard;

    /** An {@link IllegalArgumentException} names tables that do not exist. */
    public FileExport(Path folder, Request request, JobProgress progress) {
        this.folder = folder;
        this.request = request;
        this.progress = progress;
        if (request.tables().isEmpty()) {
            tables.addAll(ExportTable.OF_EVENTS);
            views.addAll(FileView.DEFAULT);
        }
        for (String name : request.tables()) {
            Optional<FileView> view = Arrays.stream(FileView.values())
                    .filter(each -> each.viewName().equals(name))
                    .findFirst();
            view.ifPresentOrElse(views::add, () -> tables.addAll(ExportTable.named(name)));
        }
        if (request.bookIntervalNs() > 0) {
            tables.add(ExportTable.BOOK_LEVELS);
        } else if (tables.contains(ExportTable.BOOK_LEVELS)) {
            throw new IllegalArgumentException("book_levels needs an interval: --books 1s");
        }
    }

    /** Makes it refuse a cluster whose genesis has another shard. */
    public FileExport expect(int number) {
        shard = number;
        return this;
    }

    /** Writes the files and lists them in the order of the tables; none if it was stopped. */
    public List<Written> run(NodeSource node, BooleanSupplier isStopped) {
        try {
            OwnerOnly.createDirectory(folder);
            try (FileChannel channel =
                    FileChannel.open(folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (!FileLocks.tryLock(channel)) {
                    throw new ExportException(folder + " is being written by another export");
                }
                removeLeftovers();
                try (RowStore store = RowStore.at("duckdb:" + folder.resolve(DATABASE))) {
                    checkReplaceable(node);
                    FileOrigin origin = fill(shard == null ? store : store.expect(shard), node, isStopped);
                    List<Written> files = origin == null ? List.of() : writeFiles(store);
                    files.forEach(file -> origin.writeTo(file.path()));
                    return files;
                } finally {
                    removeLeftovers();
                    Files.deleteIfExists(folder.resolve(LOCK));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes the temporary files of this export, or of one that was killed. */
    private void removeLeftovers() throws IOException {
        try (DirectoryStream<Path> left = Files.newDirectoryStream(folder, LEFTOVERS)) {
            left.forEach(path -> IoUtil.delete(path.toFile(), true));
        }
    }

    private void checkReplaceable(NodeSource node) {
        Stream.concat(
                        tables.stream().map(ExportTable::tableName),
                        views.stream().map(view -> view.fileName(request.intervalSeconds())))
                .forEach(name -> FileOrigin.checkReplaceable(
                        folder.resolve(name + request.format().ending()), node));
    }

    /** Returns what the rows are made of; null if it was stopped. */
    private FileOrigin fill(RowStore store, NodeSource node, BooleanSupplier isStopped) {
        Set<ExportTable> needed = EnumSet.copyOf(tables);
        views.forEach(view -> needed.addAll(view.needed()));
        ExportOptions options = new ExportOptions(needed, request.bookIntervalNs(), request.bookDepth());
        progress.onProgress("making the tables", "", 0, 0);
        try (ExportFeed feed = new ExportFeed(options, new Names(), store.open(options), store)
                .from(request.fromNs())
                .until(request.untilNs())) {
            feed.acrossClockResets(timeNs -> EventReader.lastClockReset(node, timeNs));
            String damage = new RecordedEvents(node).read(feed, progress, isStopped);
            if (isStopped.getAsBoolean()) {
                return null;
            }
            FileOrigin origin = FileOrigin.of(node, feed.finish().place());
            if (damage != null) {
                throw new ExportException("the event stream of " + node.name() + " is damaged: " + damage);
            }
            store.finish();
            return origin;
        }
    }

    private List<Written> writeFiles(RowStore store) {
        RowFiles files = new RowFiles(store, request.format());
        List<Written> written = new ArrayList<>();
        for (ExportTable table : tables) {
            Path file = next(table.tableName(), written.size());
            written.add(new Written(file, files.write(table, file)));
        }
        for (FileView view : views) {
            Path file = next(view.fileName(request.intervalSeconds()), written.size());
            written.add(new Written(file, files.write(view.source(request.intervalSeconds()), view.order, file)));
        }
        return written;
    }

    private Path next(String name, int done) {
        Path file = folder.resolve(name + request.format().ending());
        progress.onProgress("writing " + file.getFileName(), "files", done, tables.size() + views.size());
        return file;
    }

    /** Views that can be files, with the columns that order their rows. */
    private enum FileView {
        TRADE_TAPE("seq"),
        ORDER_LIFE("order_id, seq"),
        ORDER_STATUS("order_id"),
        CURRENT_INSTRUMENTS("symbol"),
        CURRENT_PARTICIPANTS("name"),
        CURRENT_ACCOUNTS("account_id"),
        MARKET_STATS("day, symbol"),
        CANDLES("start, symbol"),
        PARTICIPANT_ACTIVITY("start, participant, account, session, symbol"),
        STATEMENTS("account_id, seq"),
        CURRENT_BALANCES("account_id, asset"),
        CURRENT_POSITIONS("symbol, account_id"),
        TRIAL_BALANCE("asset, ledger"),
        CLOSE_OUT_REPORT("seq"),
        DELEVERAGING_REPORT("seq"),
        LIQUIDATION_REPORT("seq"),
        CURRENT_DERIVATIVES("symbol"),
        LOSS_SHARES("seq"),
        FUNDING_REPORT("seq"),
        EXPIRY_REPORT("seq"),
        CURRENT_DEBTS("account_id, asset");

        static final Set<FileView> DEFAULT = Set.of(CANDLES, PARTICIPANT_ACTIVITY);

        private static final long MINUTE = 60;
        private static final long HOUR = 60 * MINUTE;
        private static final long DAY = 24 * HOUR;
        final String order;

        FileView(String order) {
            this.order = order;
        }

        /** The tables that it reads. */
        Set<ExportTable> needed() {
            return compareTo(STATEMENTS) < 0
                    ? EnumSet.range(ExportTable.ORDERS, ExportTable.TRADES)
                    : EnumSet.range(ExportTable.ASSETS, ExportTable.EXPIRIES);
        }

        String viewName() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** The view or function behind FROM. */
        String source(long intervalSeconds) {
            return switch (this) {
                case CANDLES -> "candles(" + intervalSeconds + ")";
                case PARTICIPANT_ACTIVITY -> "activity(" + intervalSeconds + ")";
                default -> viewName();
            };
        }

        /** Name of its file without the ending, but with the interval if it has one. */
        String fileName(long intervalSeconds) {
            return viewName() + (DEFAULT.contains(this) ? "_" + text(intervalSeconds) : "");
        }

        private static String text(long seconds) {
            if (seconds % DAY == 0) {
                return seconds / DAY + "d";
            }
            if (seconds % HOUR == 0) {
                return seconds / HOUR + "h";
            }
            return seconds % MINUTE == 0 ? seconds / MINUTE + "m" : seconds + "s";
        }
    }
}
