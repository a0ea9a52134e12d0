package org.tallystick.archive.reconcile;

import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.tallystick.archive.export.RecordedEvents;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.reconcile.Recount.Part;
import org.tallystick.archive.reconcile.Recount.Sums;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.codecs.schema.Names;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.StorageException;

/**
 * Compares a store with the recording that it was fed from, up to its checkpoint: every column of every row, counts and sums
 * that are made anew, the ledger of orders and trades, and the open orders against an engine that runs the log. Changes
 * nothing.
 */
public final class StoreCheck {
    private static final int PROGRESS_FRAMES = 1024;

    private final NodeSource node;
    private final RowStore store;
    private final boolean isReplaying;
    private final JobProgress listener;
    private final Differences differences = new Differences();
    private Recount recount;

    /**
     * Prepares to check a store, which the check opens and closes, against what a node recorded; replaying runs the log
     * through an engine, too.
     */
    public StoreCheck(NodeSource node, RowStore store, boolean isReplaying, JobProgress listener) {
        this.node = node;
        this.store = store;
        this.isReplaying = isReplaying;
        this.listener = listener;
    }

    /** Checks. An {@link ExportException} says what cannot be read, or that store and recording are not of one history. */
    public CheckReport run() {
        long beginNs = System.nanoTime();
        try (store) {
            ExportCheckpoint checkpoint = store.openForReading();
            new RecordedEvents(node).check(checkpoint);
            if (checkpoint.lastSeq() == 0) {
                throw new ExportException(store.name() + " holds no events, so nothing can be compared");
            }
            CompletableFuture<Long> engine =
                    isReplaying ? CompletableFuture.supplyAsync(() -> marketHash(checkpoint.logPosition())) : null;
            compareRows(checkpoint);
            List<CheckReport.Table> tables = compareSums(checkpoint.place().nextSeq());
            CheckReport.Ledger totals = null;
            long open = -1;
            if (store.options().hasLedger()) {
                listener.onProgress("balancing orders", "", 0, 0);
                OrderLedger ledger = new OrderLedger(store.connection(), differences);
                ledger.checkTradeIds(recount);
                totals = ledger.checkBalances();
                open = ledger.checkOpenOrders(recount.market);
            }
            String replayed = engine == null ? "not asked for" : compareEngine(engine);
            return new CheckReport(
                    checkpoint, tables, totals, open, replayed, differences.all(), System.nanoTime() - beginNs);
        } catch (SQLException e) {
            throw new ExportException(store.name() + ": " + e.getMessage(), e);
        }
    }

    private void compareRows(ExportCheckpoint checkpoint) {
        RowComparison comparison = new RowComparison(store, differences);
        try (ExportFeed feed = new ExportFeed(store.options(), new Names(), ExportCheckpoint.START, comparison)) {
            recount = new Recount(feed);
            readRows(checkpoint, feed);
        }
    }

    private void readRows(ExportCheckpoint checkpoint, ExportFeed feed) {
        try (EventReader reader = new EventReader(node, recount)) {
            long frames = 0;
            while (reader.nextSeq() <= checkpoint.lastSeq()) {
                if (!reader.next()) {
                    throw new ExportException("the event stream of " + node.name() + " can be read up to event "
                            + (reader.nextSeq() - 1) + " only, the store was fed up to event " + checkpoint.lastSeq()
                            + (reader.damage() == null ? "" : ": " + reader.damage()));
                }
                feed.onCheckpoint(reader.place());
                if (++frames % PROGRESS_FRAMES == 0) {
                    listener.onProgress("comparing rows", "events", reader.nextSeq() - 1, checkpoint.lastSeq());
                }
            }
            feed.finish();
        }
    }

    private List<CheckReport.Table> compareSums(long nextSeq) throws SQLException {
        checkNothingBehind(nextSeq);
        List<CheckReport.Table> tables = new ArrayList<>();
        for (CountedTable table : CountedTable.ALL) {
            if (store.options().has(table.inStore())) {
                listener.onProgress("adding up", "tables", table.inStore().ordinal(), CountedTable.ALL.size());
                tables.add(compareSums(table, nextSeq));
            }
        }
        return tables;
    }

    private void checkNothingBehind(long nextSeq) throws SQLException {
        // A sample of books comes with the transaction after it.
        String query = store.options().tables().stream()
                .map(table -> "SELECT '%1$s' AS name FROM %1$s WHERE seq >= %2$s OR seq < 1"
                        .formatted(table.tableName(), nextSeq - (table.isOfEvents() ? 0 : 1)))
                .collect(
                        Collectors.joining(" UNION ALL ", "SELECT name, count(*) FROM (", ") o GROUP BY 1 ORDER BY 1"));
        try (Statement statement = store.connection().createStatement();
                ResultSet row = statement.executeQuery(query)) {
            while (row.next()) {
                differences.add(
                        "rows outside",
                        row.getString(1),
                        row.getLong(2) + " rows of events before the first or after the checkpoint");
            }
        }
    }

    private CheckReport.Table compareSums(CountedTable table, long nextSeq) throws SQLException {
        Map<Part, Sums> inStream = new TreeMap<>(recount.sums);
        inStream.keySet().removeIf(part -> part.table() != table.inStore());
        Map<Part, Sums> inStore = sumsInStore(table, nextSeq);
        TreeSet<Part> all = new TreeSet<>(inStream.keySet());
        all.addAll(inStore.keySet());
        int differing = 0;
        for (Part part : all) {
            Sums expected = inStream.getOrDefault(part, Sums.NONE);
            Sums found = inStore.getOrDefault(part, Sums.NONE);
            if (!expected.equals(found)) {
                differing++;
                String instrument = part.instrumentId() == 0 ? "" : " of instrument " + part.instrumentId();
                differences.add(
                        table.tableName() + " sums",
                        table.tableName() + instrument + " on " + LocalDate.ofEpochDay(part.day()),
                        "the store has " + found + ", the stream " + expected);
            }
        }
        return new CheckReport.Table(table.tableName(), rows(inStream), rows(inStore), all.size(), differing);
    }

    private static long rows(Map<Part, Sums> sums) {
        return sums.values().stream().mapToLong(Sums::rows).sum();
    }

    private Map<Part, Sums> sumsInStore(CountedTable table, long nextSeq) throws SQLException {
        Map<Part, Sums> sums = new TreeMap<>();
        try (Statement statement = store.connection().createStatement();
                ResultSet row = statement.executeQuery(table.query(store.dialect(), nextSeq))) {
            while (row.next()) {
                sums.put(
                        new Part(table.inStore(), row.getInt(1), row.getLong(2)),
                        new Sums(row.getLong(3), new BigInteger(row.getString(4)), new BigInteger(row.getString(5))));
            }
        }
        return sums;
    }

    /** Hash of the market of an engine that has run the log up to a position. */
    private long marketHash(long logPosition) {
        LogEntries.Snapshot start = node.snapshots().stream()
                .filter(snapshot -> snapshot.logPosition() <= logPosition)
                .findFirst()
                .orElse(null);
        try (LogReplay replay = start == null
                ? LogReplay.fromBeginning(node, logPosition, FrameHandler.NONE)
                : LogReplay.fromSnapshot(node, start, logPosition, FrameHandler.NONE)) {
            while (replay.next()) {
                // To the position.
            }
            if (replay.logPosition() < logPosition) {
                throw new StorageException("the log of " + node.name() + " could be replayed to " + replay.logPosition()
                        + " only, not to " + logPosition
                        + (replay.damage() == null ? "" : ": " + replay.damage()));
            }
            return replay.engine().marketHash();
        }
    }

    private String compareEngine(CompletableFuture<Long> engine) {
        listener.onProgress("waiting for the replay of the log", "", 0, 0);
        long rebuilt = recount.market.marketHash();
        try {
            long replayed = engine.join();
            if (replayed != rebuilt) {
                differences.add(
                        "engine",
                        "the market at the checkpoint",
                        "an engine that ran the log has market hash " + ExportCheckpoint.hex(replayed)
                                + ", the events give " + ExportCheckpoint.hex(rebuilt));
            }
            return "market hash " + ExportCheckpoint.hex(replayed);
        } catch (CompletionException e) {
            if (e.getCause() instanceof StorageException missing) {
                return "not possible: " + missing.getMessage();
            }
            throw e;
        }
    }
}
