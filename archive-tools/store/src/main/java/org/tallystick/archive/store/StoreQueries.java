package org.tallystick.archive.store;

import static org.tallystick.archive.table.ExportTable.BOOK_LEVELS;
import static org.tallystick.archive.table.ExportTable.ORDERS;
import static org.tallystick.archive.table.ExportTable.ORDER_EVENTS;
import static org.tallystick.archive.table.ExportTable.REJECTIONS;
import static org.tallystick.archive.table.ExportTable.TRADES;

import java.math.BigInteger;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.archive.segment.Where;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.internal.QueuePriority;
import org.tallystick.codecs.types.RestateReason;

/** Bounded queries of a history. Rows come in the direction of their range. An id of 0 means any. */
public final class StoreQueries {
    private static final List<String> SIDES = List.of("buy_", "sell_");
    private static final String KEEP_PRIORITY = Stream.of(RestateReason.values())
            .filter(QueuePriority::isKeptBy)
            .map(RestateReason::name)
            .collect(Collectors.joining("', '", "'", "'"));

    private static final List<ExportTable> MARGIN_EVENTS = List.of(
            ExportTable.CLOSE_OUTS,
            ExportTable.DELEVERAGINGS,
            ExportTable.MARGIN_CALLS,
            ExportTable.HAIRCUTS,
            ExportTable.UNPAID_LOSSES);

    /** The tables in which a run may have a row for each position. */
    public static final Set<ExportTable> OF_ACCOUNTS = Stream.concat(
                    MARGIN_EVENTS.stream(),
                    Stream.of(
                            ExportTable.TRANSFERS,
                            ExportTable.POSITION_CHANGES,
                            ExportTable.DEBTS,
                            ExportTable.EXPIRIES))
            .collect(Collectors.toUnmodifiableSet());

    private final SegmentScans scans;

    /** An order's acceptance, its last event that is no trade, its last event, the event that gave it its place, its trades. */
    public record StoredOrder(
            EventRow entry, EventRow change, EventRow last, long placedSeq, BigInteger notional, long trades) {}

    public StoreQueries(SegmentScans scans) {
        this.scans = scans;
    }

    public List<EventRow> trades(int instrumentId, RowRange range) {
        return scans.page(TRADES, instrument(instrumentId), range);
    }

    /** The delistings of a symbol, or with null of all. */
    public List<EventRow> delistings(String symbol, RowRange range) {
        return symbol == null
                ? scans.page(ExportTable.DELISTINGS, Where.ANY, range)
                : scans.page(ExportTable.DELISTINGS, Where.parameter("symbol"), range, symbol);
    }

    /** The definitions, terms of clearing, last amendments and delistings of instruments, the oldest first. */
    public List<EventRow> listingsOf(Collection<Long> instrumentIds, long lastSeq) {
        Where theirs = Where.in("instrument_id", instrumentIds).and(Where.between("seq", 1, lastSeq));
        List<Long> amendments = scans.numbers(
                "SELECT max(seq) FROM " + scans.from(ExportTable.AMENDMENTS, theirs) + " GROUP BY instrument_id");
        return merged(
                RowRange.upTo(lastSeq, true, Integer.MAX_VALUE),
                Stream.of(
                        scans.rows(ExportTable.INSTRUMENTS, theirs),
                        scans.rows(ExportTable.CLEARING_TERMS, theirs),
                        scans.rows(ExportTable.AMENDMENTS, Where.in("seq", amendments)),
                        scans.rows(ExportTable.DELISTINGS, theirs)));
    }

    /** The restores from a backup, as rows of the controls. */
    public List<EventRow> restores(RowRange range) {
        return scans.page(ExportTable.CONTROLS, Where.kind("EXCHANGE_RESTORED"), range);
    }

    /** Trades in which a participant is on one side or both. */
    public List<EventRow> tradesOf(int participantId, int instrumentId, long orderId, RowRange range) {
        return tradesOf(participantId, 0, instrumentId, orderId, range);
    }

    /** The same for one of its accounts. */
    public List<EventRow> tradesOf(int participantId, int accountId, int instrumentId, long orderId, RowRange range) {
        Where own = either(side -> owner(side, participantId, accountId).and(Where.id(side + "order_id", orderId)));
        Map<ExportTable, Where> trades = Map.of(TRADES, own.and(instrument(instrumentId)));
        return orderId == 0 ? scans.page(trades, range) : scans.few(trades, range);
    }

    /** The same for one account or all accounts of a participant, and for one instrument or any. */
    public List<EventRow> transfersOf(
            int participantId, int accountId, int assetId, int instrumentId, boolean withHolds, RowRange range) {
        return scans.page(
                ExportTable.TRANSFERS,
                new StatementQuery(participantId, accountId, assetId, instrumentId, withHolds).condition(),
                range);
    }

    /**
     * The liquidations, deleveragings, margin calls, haircuts, unpaid losses and expiries of a participant. An expiry is
     * a row of the position changes, which all versions of the rules have.
     */
    public List<EventRow> marginEvents(int participantId, int accountId, int instrumentId, RowRange range) {
        Where own = owner("", participantId, accountId).and(instrument(instrumentId));
        return merged(
                range,
                Stream.concat(
                        MARGIN_EVENTS.stream().map(table -> scans.page(table, own, range)),
                        Stream.of(scans.page(ExportTable.POSITION_CHANGES, own.and(Where.kind("EXPIRY")), range))));
    }

    /** A participant's liquidations and refunds in the transactions at these log positions, the oldest first. */
    public List<EventRow> liquidationsAndRefunds(int participantId, Collection<Long> logPositions) {
        Where theirs = Where.in("log_position", logPositions);
        return merged(
                RowRange.upTo(Long.MAX_VALUE, true, Integer.MAX_VALUE),
                Stream.of(
                        scans.rows(ExportTable.CLOSE_OUTS, theirs.and(owner("", participantId, 0))),
                        scans.rows(
                                ExportTable.TRANSFERS,
                                theirs.and(owner("to_", participantId, 0)).and(Where.kind("REFUND")))));
    }

    /** The marks of a derivative, or only those with funding. */
    public List<EventRow> marks(int instrumentId, boolean isOfFunding, RowRange range) {
        return scans.page(
                ExportTable.MARKS,
                instrument(instrumentId).and(isOfFunding ? Where.kind("FUNDING") : Where.ANY),
                range);
    }

    /** The events that ended the orders of a participant, or of one of its accounts. */
    public List<EventRow> ends(int participantId, int accountId, int instrumentId, RowRange range) {
        Where own = owner("", participantId, accountId).and(instrument(instrumentId));
        Where filled = either(side -> owner(side, participantId, accountId).and(side + "leaves_qty_units = 0"));
        return scans.page(
                Map.of(
                        TRADES, filled.and(instrument(instrumentId)),
                        ORDER_EVENTS, own.and(Where.kind("CANCELLED", "EXPIRED")),
                        REJECTIONS, own.and(Where.kind("NEW_ORDER"))),
                range);
    }

    /** The triggers of the alerts of a participant, or of one of its accounts. */
    public List<EventRow> triggeredAlerts(int participantId, int accountId, int instrumentId, RowRange range) {
        Where own = owner("", participantId, accountId).and(instrument(instrumentId));
        return scans.page(ExportTable.ALERTS, own.and(Where.kind("TRIGGERED")), range);
    }

    /** The first events of the transaction with an event, without those {@link #OF_ACCOUNTS}. */
    public List<EventRow> transaction(long seq, int limit) {
        Where event = Where.equal("seq", seq);
        Where its = Where.in(
                "log_position",
                ExportTable.OF_EVENTS.stream()
                        .sorted()
                        .filter(table -> scans.mayHave(table, event))
                        .flatMap(
                                table -> scans.numbers("SELECT log_position FROM " + scans.from(table, event)).stream())
                        .limit(1)
                        .toList());
        return scans.few(
                ExportTable.OF_EVENTS.stream()
                        .filter(table -> !OF_ACCOUNTS.contains(table))
                        .collect(Collectors.toMap(table -> table, table -> its)),
                RowRange.upTo(Long.MAX_VALUE, true, limit));
    }

    /** The ids of the busted trades among those from one id to another, inclusive. */
    public List<Long> busted(long firstId, long lastId) {
        Where theirs = Where.between("trade_id", firstId, lastId);
        return scans.mayHave(ExportTable.TRADE_BUSTS, theirs)
                ? scans.numbers("SELECT trade_id FROM " + scans.from(ExportTable.TRADE_BUSTS, theirs))
                : List.of();
    }

    /** The events of an order. */
    public List<EventRow> steps(long orderId, RowRange range) {
        Where its = Where.equal("order_id", orderId);
        return scans.few(
                Map.of(ORDERS, its, ORDER_EVENTS, its, TRADES, either(side -> Where.equal(side + "order_id", orderId))),
                range);
    }

    /**
     * The last event that gave an order a text id, or refused a new order for anything but its id; null if there is none.
     */
    public EventRow naming(int participantId, int accountId, String name, long lastSeq) {
        Where named = owner("", participantId, accountId).and(Where.parameter("cl_ord_text"));
        List<EventRow> found = scans.page(
                Map.of(
                        ORDERS, named,
                        ORDER_EVENTS, named.and(Where.kind("REPLACED")),
                        REJECTIONS, named.and(Where.kind("NEW_ORDER")).and("reason <> 'DUPLICATE_CL_ORD_ID'")),
                RowRange.upTo(lastSeq, false, 1),
                name);
        return found.isEmpty() ? null : found.get(0);
    }

    /** Orders as they stood after an event, by their ids. */
    public Map<Long, StoredOrder> orders(Collection<Long> ids, long lastSeq) {
        Map<Long, StoredOrder> orders = new HashMap<>();
        List<EventRow> entries = scans.rows(ORDERS, Where.in("order_id", ids).and(Where.between("seq", 1, lastSeq)));
        if (entries.isEmpty()) {
            return orders;
        }
        Where since = Where.between("seq", entries.get(0).seq(), lastSeq);
        String trades = SIDES.stream()
                .map(side -> " UNION ALL SELECT " + side
                        + "order_id, seq, false, CAST(price_units AS HUGEINT) * qty_units FROM "
                        + scans.from(TRADES, Where.in(side + "order_id", ids).and(since)))
                .collect(Collectors.joining());
        record Sums(long orderId, long change, long last, long placed, BigInteger notional, long trades) {}
        List<Sums> all = scans.select(
                "SELECT order_id, max(seq) FILTER (amount IS NULL), max(seq), max(seq) FILTER (placed),"
                        + " coalesce(sum(amount), 0), count(amount) FROM (SELECT order_id, seq,"
                        + " NOT priority_kept OR restate_reason NOT IN (" + KEEP_PRIORITY + ") AS placed,"
                        + " CAST(NULL AS HUGEINT) AS amount FROM "
                        + scans.from(ORDER_EVENTS, Where.in("order_id", ids).and(since)) + trades
                        + ") GROUP BY order_id",
                row -> new Sums(
                        row.getLong(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getLong(4),
                        (BigInteger) row.getObject(5),
                        row.getLong(6)));
        Map<Long, EventRow> bySeq = new HashMap<>();
        scans.rows(
                        ORDER_EVENTS,
                        Where.in(
                                "seq",
                                all.stream()
                                        .map(Sums::change)
                                        .filter(seq -> seq > 0)
                                        .toList()))
                .forEach(row -> bySeq.put(row.seq(), row));
        scans.rows(
                        TRADES,
                        Where.in(
                                "seq",
                                all.stream()
                                        .map(Sums::last)
                                        .filter(seq -> !bySeq.containsKey(seq))
                                        .toList()))
                .forEach(row -> bySeq.put(row.seq(), row));
        for (EventRow entry : entries) {
            orders.put(
                    entry.get(Numeric.ORDER_ID), new StoredOrder(entry, entry, entry, entry.seq(), BigInteger.ZERO, 0));
        }
        for (Sums sums : all) {
            if (!orders.containsKey(sums.orderId)) {
                // The store began after this order was entered.
                continue;
            }
            EventRow entry = orders.get(sums.orderId).entry();
            orders.put(
                    sums.orderId,
                    new StoredOrder(
                            entry,
                            bySeq.getOrDefault(sums.change, entry),
                            bySeq.get(sums.last),
                            Math.max(entry.seq(), sums.placed),
                            sums.notional,
                            sums.trades));
        }
        return orders;
    }

    /** Candles that start within the times of the range, without busted trades. */
    public List<Candle> candles(int instrumentId, Timescale scale, RowRange range) {
        String start = scale.startOf(ResetTimes.of(scans, range.lastSeq()).sql());
        Where standing = Where.equal("instrument_id", instrumentId)
                .and(range.seqs())
                .and(Where.between("engine_time_ns", range.fromNs(), Long.MAX_VALUE))
                .and(range.times(start))
                .and("trade_id NOT IN (SELECT trade_id FROM "
                        + scans.from(ExportTable.TRADE_BUSTS, Where.between("seq", 1, range.lastSeq())) + ")");
        return scans.select(
                "SELECT " + start + ", arg_min(price_units, seq), max(price_units), min(price_units),"
                        + " arg_max(price_units, seq), sum(qty_units), count(*), max(seq) FROM "
                        + scans.from(TRADES, standing) + " GROUP BY 1" + range.orderedBy("1"),
                row -> new Candle(
                        row.getLong(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getLong(4),
                        row.getLong(5),
                        (BigInteger) row.getObject(6),
                        row.getLong(7),
                        row.getLong(8)));
    }

    /** Levels of the last sample of each interval that starts within the times of the range, the best ones first. */
    public List<EventRow> bookLevels(int instrumentId, Timescale scale, int depth, RowRange range) {
        String start = scale.startOf("(sample_time_ns - 1)");
        Where its = Where.equal("instrument_id", instrumentId);
        List<Long> samples = scans.numbers("SELECT max(seq) FROM "
                + scans.from(BOOK_LEVELS, its.and("level = 1").and(range.seqs()).and(range.times(start)))
                + " GROUP BY " + start + range.orderedBy("1"));
        return scans.rows(BOOK_LEVELS, its.and("level <= " + depth).and(Where.in("seq", samples))).stream()
                .sorted(Comparator.comparingLong(row -> row.number("level")))
                .toList();
    }

    SegmentScans scans() {
        return scans;
    }

    private static Where instrument(int instrumentId) {
        return Where.id("instrument_id", instrumentId);
    }

    private static Where owner(String side, int participantId, int accountId) {
        return Where.equal(side + "participant_id", participantId).and(Where.id(side + "account_id", accountId));
    }

    private static Where either(Function<String, Where> ofSide) {
        return ofSide.apply(SIDES.get(0)).or(ofSide.apply(SIDES.get(1)));
    }

    private static List<EventRow> merged(RowRange range, Stream<List<EventRow>> parts) {
        return parts.flatMap(List::stream)
                .sorted(range.order())
                .limit(range.limit())
                .toList();
    }
}
