package org.tallystick.archive.history;

import static org.tallystick.archive.table.ExportTable.DELISTINGS;
import static org.tallystick.archive.table.ExportTable.ORDERS;
import static org.tallystick.archive.table.ExportTable.ORDER_EVENTS;
import static org.tallystick.archive.table.ExportTable.TRADES;
import static org.tallystick.archive.table.ExportTable.TRADE_BUSTS;

import java.io.IOException;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.agrona.collections.LongHashSet;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.segment.SegmentWriter;
import org.tallystick.archive.segment.Where;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.store.ResetTimes;
import org.tallystick.archive.store.SegmentScans;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;

/** Deletes the old rows of a history by writing its oldest segments again. An order keeps all its rows until its end is old, too. */
public final class Retention {
    /** Queries wait while rows are deleted. */
    private static final int EVENTS_A_STEP = 1 << 21;

    /** Their rows stay until the instrument's delisting is old. */
    private static final List<ExportTable> OF_LISTINGS =
            List.of(ExportTable.INSTRUMENTS, ExportTable.CLEARING_TERMS, ExportTable.AMENDMENTS);

    /** The old events of orders that were live after them, and of instruments that were listed. */
    private static final String STILL_NEEDED = """
            WITH live AS (
              SELECT order_id, seq FROM %1$s AND order_id NOT IN (
                SELECT order_id FROM %2$s AND leaves_qty_units = 0
                UNION ALL SELECT buy_order_id FROM %3$s AND buy_leaves_qty_units = 0
                UNION ALL SELECT sell_order_id FROM %3$s AND sell_leaves_qty_units = 0)),
            fills AS (
              SELECT trade_id, seq FROM %3$s
                AND (buy_order_id IN (SELECT order_id FROM live) OR sell_order_id IN (SELECT order_id FROM live)))
            SELECT seq FROM live
            UNION ALL SELECT seq FROM %2$s AND order_id IN (SELECT order_id FROM live)
            UNION ALL SELECT seq FROM fills
            UNION ALL SELECT seq FROM %4$s AND trade_id IN (SELECT trade_id FROM fills)
            UNION ALL SELECT seq FROM (%5$s) WHERE instrument_id NOT IN (SELECT instrument_id FROM %6$s)""";

    private final HistoryFolder folder;
    private final SegmentWriter writer;
    private final Supplier<Connection> database;

    /** What is done while nothing else changes the history. */
    @FunctionalInterface
    public interface Work {
        void with(Retention retention) throws IOException;
    }

    Retention(HistoryFolder folder, SegmentWriter writer, Supplier<Connection> database) {
        this.folder = folder;
        this.writer = writer;
        this.database = database;
    }

    private SegmentScans scans() {
        return new SegmentScans(database, folder.state().segments());
    }

    private Manifest manifest() {
        return folder.state().manifest();
    }

    /** Deletes rows from before an engine time. Returns whether more may be left for another call. */
    public boolean deleteBefore(long timeNs) throws IOException {
        SegmentScans scans = scans();
        long afterSeq = manifest().start().afterSeq();
        String time = ResetTimes.of(scans, Long.MAX_VALUE).sql();
        Where isOld = Where.between("seq", afterSeq + 1, afterSeq + EVENTS_A_STEP)
                .and(Where.between(time, Long.MIN_VALUE + 1, timeNs - 1));
        String old = ExportTable.OF_EVENTS.stream()
                .filter(table -> scans.mayHave(table, isOld))
                .map(table -> "SELECT seq, " + time + " AS time_ns FROM " + scans.from(table, isOld))
                .collect(Collectors.joining(" UNION ALL "));
        List<HistoryStart> next = old.isEmpty()
                ? List.of()
                : scans.select(
                        "SELECT max(seq), max(time_ns) FROM (" + old + ") HAVING count(*) > 0",
                        row -> new HistoryStart(row.getLong(1), row.getLong(2)));
        if (next.isEmpty()) {
            return false;
        }
        beginAt(next.get(0), scans);
        return next.get(0).afterSeq() == afterSeq + EVENTS_A_STEP;
    }

    private void beginAt(HistoryStart next, SegmentScans scans) throws IOException {
        Where isOld = Where.between("seq", 1, next.afterSeq());
        LongHashSet needed = new LongHashSet();
        needed.addAll(scans.numbers(STILL_NEEDED.formatted(
                scans.from(ORDERS, isOld),
                scans.from(ORDER_EVENTS, isOld),
                scans.from(TRADES, isOld),
                scans.from(TRADE_BUSTS, isOld),
                OF_LISTINGS.stream()
                        .map(table -> "SELECT seq, instrument_id FROM " + scans.from(table, isOld))
                        .collect(Collectors.joining(" UNION ALL ")),
                scans.from(DELISTINGS, isOld))));
        rewrite(
                folder,
                writer,
                next.afterSeq(),
                (table, seq) -> seq > next.afterSeq()
                        || table == ExportTable.CONTROLS
                        || table.isOfEvents() && needed.contains(seq),
                List.of(),
                next);
    }

    /** Makes one segment of those with events up to one, puts others before it, and commits that with a new start. */
    static void rewrite(
            HistoryFolder folder,
            SegmentWriter writer,
            long seq,
            SegmentWriter.RowFilter filter,
            List<Segment> earlier,
            HistoryStart start)
            throws IOException {
        HistoryFolder.State state = folder.state();
        List<Segment> old = state.segments().stream()
                .filter(segment -> segment.entry().firstSeq() <= seq)
                .toList();
        List<Segment> all = new ArrayList<>(earlier);
        if (!old.isEmpty()) {
            long lastSeq = old.stream()
                    .mapToLong(segment -> segment.entry().lastSeq())
                    .max()
                    .orElseThrow();
            all.add(writer.merge(old, filter, 1, lastSeq));
        }
        all.addAll(state.segments().subList(old.size(), state.segments().size()));
        folder.commit(
                state.manifest()
                        .with(
                                start,
                                state.manifest()
                                        .start()
                                        .orLater(state.manifest().booksStart())),
                all,
                null);
    }

    /** Moves the time at which the history begins, which a reset of the clock has put into the future. */
    public void beginNoLaterThan(long timeNs) throws IOException {
        HistoryStart start = manifest().start();
        if (timeNs < start.afterNs()) {
            folder.commit(
                    manifest()
                            .with(
                                    new HistoryStart(start.afterSeq(), timeNs),
                                    manifest().booksStart()),
                    folder.state().segments(),
                    null);
        }
    }

    /** Adds the rows of instruments that were listed before the history begins, unless it has them. */
    public void keepListings(List<EventRow> listings) throws IOException {
        long afterSeq = manifest().start().afterSeq();
        List<EventRow> old =
                listings.stream().filter(row -> row.seq() <= afterSeq).toList();
        SegmentScans scans = scans();
        Set<Long> stored = new HashSet<>();
        for (ExportTable table : old.isEmpty() ? List.<ExportTable>of() : OF_LISTINGS) {
            scans.rows(table, Where.between("seq", 1, afterSeq)).forEach(row -> stored.add(row.seq()));
        }
        List<EventRow> missing =
                old.stream().filter(row -> !stored.contains(row.seq())).toList();
        if (missing.isEmpty()) {
            return;
        }
        for (EventRow row : missing) {
            TableRows one = new TableRows(row.table());
            row.addTo(one);
            writer.add(one, SegmentWriter.RowFilter.ALL);
        }
        List<Segment> all = new ArrayList<>(folder.state().segments());
        all.add(0, writer.finish(1, afterSeq));
        folder.commit(manifest(), all, null);
    }
}
