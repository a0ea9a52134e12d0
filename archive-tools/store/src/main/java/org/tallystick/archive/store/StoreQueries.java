package org.tallystick.archive.store;

import static org.tallystick.archive.table.ExportTable.BOOK_LEVELS;
import static org.tallystick.archive.table.ExportTable.ORDERS;
import static org.tallystick.archive.table.ExportTable.ORDER_EVENTS;
import static org.tallystick.archive.table.ExportTable.REJECTIONS;
import static org.tallystick.archive.table.ExportTable.TRADES;
import static org.tallystick.archive.table.TableRows.ABSENT;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.archive.table.TableRows;
import org.tallystick.codecs.internal.QueuePriority;
import org.tallystick.codecs.types.RestateReason;

/**
 * Bounded questions to an open DuckDB store, between its writes. Rows come in the direction of their range. An id of 0
 * means any.
 */
public final class StoreQueries {
    private static final Pattern OF_ENVIRONMENT = Pattern.compile("(?i)(could not|cannot|failed to) "
            + "(write|open file|fsync|truncate|create directory|remove|rename|move|allocate|pin|offload)"
            + "|fsync failed|out ?of ?memory|in use by another process");

    private static final int TIMEOUT_S = 10;
    private static final long FIRST_STEP_EVENTS = 1 << 18;
    private static final int STEP_GROWTH = 8;
    private static final String TIME = "engine_time_ns";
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

    private final RowStore store;

    /** An order's acceptance, its last event that is no trade, its last event, the event that gave it its place, its trades. */
    public record StoredOrder(
            EventRow entry, EventRow change, EventRow last, long placedSeq, BigInteger notional, long trades) {}

    @FunctionalInterface
    interface Reading<T> {
        T of(ResultSet row) throws SQLException;
    }

    public StoreQueries(RowStore store) {
        this.store = store;
    }

    /** Whether DuckDB lacked disk space, memory or access. That says nothing about the file's content. */
    public static boolean isOfEnvironment(Exception failure) {
        return OF_ENVIRONMENT.matcher(String.valueOf(failure.getMessage())).find();
    }

    /** Whether a query failed because of the file, and not because it took too much time, memory or disk space. */
    public static boolean isDamage(ExportException failure) {
        return !isOfEnvironment(failure)
                && Stream.of("IO", "Data Corruption", "FATAL", "INTERNAL", "Serialization", "Catalog")
                        .anyMatch(kind -> failure.getMessage().contains(kind + " Error"));
    }

    public List<EventRow> trades(int instrumentId, RowRange range) {
        return rows(TRADES, is("instrument_id", instrumentId), range);
    }

    /** The delistings of a symbol, or with null of all. */
    public List<EventRow> delistings(String symbol, RowRange range) {
        return symbol == null
                ? rows(ExportTable.DELISTINGS, "true", range)
                : rows(ExportTable.DELISTINGS, "symbol = ?", range, symbol);
    }

    /** The definitions, terms of clearing, last amendments and delistings of instruments, the oldest first. */
    public List<EventRow> listingsOf(Collection<Long> instrumentIds, long lastSeq) {
        String theirs = in("instrument_id", instrumentIds) + " AND seq <= " + lastSeq;
        return merged(
                RowRange.upTo(lastSeq, true, Integer.MAX_VALUE),
                Stream.of(
                        rows(ExportTable.INSTRUMENTS, theirs),
                        rows(ExportTable.CLEARING_TERMS, theirs),
                        rows(
                                ExportTable.AMENDMENTS,
                                "seq IN (SELECT max(seq) FROM amendments WHERE " + theirs + " GROUP BY instrument_id)"),
                        rows(ExportTable.DELISTINGS, theirs)));
    }

    /** Trades in which a participant is on one side or both. */
    public List<EventRow> tradesOf(int participantId, int instrumentId, long orderId, RowRange range) {
        return tradesOf(participantId, 0, instrumentId, orderId, range);
    }

    /** The same for one of its accounts. */
    public List<EventRow> tradesOf(int participantId, int accountId, int instrumentId, long orderId, RowRange range) {
        String own = either(side -> owner(side, participantId, accountId) + " AND " + is(side + "order_id", orderId));
        return rows(TRADES, own + " AND " + is("instrument_id", instrumentId), range);
    }

    /** The same for one account or all accounts of a participant, and for one instrument or any. */
    public List<EventRow> transfersOf(
            int participantId, int accountId, int assetId, int instrumentId, boolean withHolds, RowRange range) {
        return inSteps(
                ExportTable.TRANSFERS,
                new StatementQuery(participantId, accountId, assetId, instrumentId, withHolds).condition(),
                range);
    }

    /**
     * The liquidations, deleveragings, margin calls, haircuts, unpaid losses and expiries of a participant. An expiry is
     * a row of the position changes, which all versions of the rules have.
     */
    public List<EventRow> marginEvents(int participantId, int accountId, int instrumentId, RowRange range) {
        String own = owner("", participantId, accountId) + " AND " + is("instrument_id", instrumentId);
        return merged(
                range,
                Stream.concat(
                        MARGIN_EVENTS.stream().map(table -> inSteps(table, own, range)),
                        Stream.of(inSteps(ExportTable.POSITION_CHANGES, own + " AND kind = 'EXPIRY'", range))));
    }

    /** A participant's liquidations and refunds in the transactions at these log positions, the oldest first. */
    public List<EventRow> liquidationsAndRefunds(int participantId, Collection<Long> logPositions) {
        String theirs = in("log_position", logPositions) + " AND ";
        return merged(
                RowRange.upTo(Long.MAX_VALUE, true, Integer.MAX_VALUE),
                Stream.of(
                        rows(ExportTable.CLOSE_OUTS, theirs + owner("", participantId, 0)),
                        rows(ExportTable.TRANSFERS, theirs + owner("to_", participantId, 0) + " AND kind = 'REFUND'")));
    }

    /** The marks of a derivative, or only those with funding. */
    public List<EventRow> marks(int instrumentId, boolean isOfFunding, RowRange range) {
        return inSteps(
                ExportTable.MARKS,
                is("instrument_id", instrumentId) + (isOfFunding ? " AND kind = 'FUNDING'" : ""),
                range);
    }

    /** Searches from the range's near end, in growing steps, so that a page of many rows costs the same however long the history is. */
    private List<EventRow> inSteps(ExportTable table, String condition, RowRange range) {
        long stored = select("SELECT next_seq - 1 FROM " + StoreTables.CHECKPOINT, row -> row.getLong(1))
                .get(0);
        long after = range.afterSeq();
        long last = Math.min(range.lastSeq(), stored);
        List<EventRow> found = new ArrayList<>();
        for (long step = FIRST_STEP_EVENTS; after < last && found.size() < range.limit(); step *= STEP_GROWTH) {
            long edge = range.isForward() ? Math.min(last, after + step) : Math.max(after, last - step);
            RowRange part = new RowRange(
                    range.isForward() ? after : edge,
                    range.isForward() ? edge : last,
                    range.fromNs(),
                    range.untilNs(),
                    range.isForward(),
                    range.limit() - found.size());
            found.addAll(rows(table, condition, part));
            if (range.isForward()) {
                after = edge;
            } else {
                last = edge;
            }
        }
        return found;
    }

    /** The same for one of its accounts. */
    public List<EventRow> ends(int participantId, int accountId, int instrumentId, RowRange range) {
        String instrument = " AND " + is("instrument_id", instrumentId);
        String own = owner("", participantId, accountId);
        return merged(
                range,
                Stream.of(
                        rows(
                                TRADES,
                                either(side -> owner(side, participantId, accountId) + " AND " + side
                                                + "leaves_qty_units = 0")
                                        + instrument,
                                range),
                        rows(ORDER_EVENTS, own + " AND kind IN ('CANCELLED', 'EXPIRED')" + instrument, range),
                        rows(REJECTIONS, own + " AND kind = 'NEW_ORDER'" + instrument, range)));
    }

    /** The triggers of the alerts of a participant, or of one of its accounts. */
    public List<EventRow> triggeredAlerts(int participantId, int accountId, int instrumentId, RowRange range) {
        String own = owner("", participantId, accountId) + " AND " + is("instrument_id", instrumentId);
        return rows(ExportTable.ALERTS, own + " AND kind = 'TRIGGERED'", range);
    }

    /** The first events of the transaction with an event, without those {@link #OF_ACCOUNTS}. */
    public List<EventRow> transaction(long seq, int limit) {
        String position = ExportTable.OF_EVENTS.stream()
                .map(table -> "SELECT log_position FROM " + table.tableName() + " WHERE seq = " + seq)
                .collect(Collectors.joining(" UNION ALL "));
        String its = in("log_position", select(position, row -> row.getLong(1)));
        RowRange all = RowRange.upTo(Long.MAX_VALUE, true, limit);
        return merged(
                all,
                ExportTable.OF_EVENTS.stream()
                        .filter(table -> !OF_ACCOUNTS.contains(table))
                        .map(table -> rows(table, its, all)));
    }

    /** The ids of the busted trades among those from one id to another, inclusive. */
    public List<Long> busted(long firstId, long lastId) {
        return select(
                "SELECT trade_id FROM trade_busts WHERE trade_id BETWEEN " + firstId + " AND " + lastId,
                row -> row.getLong(1));
    }

    /** The events of an order. */
    public List<EventRow> steps(long orderId, RowRange range) {
        String its = "order_id = " + orderId;
        return merged(
                range,
                Stream.of(
                        rows(ORDERS, its, range),
                        rows(ORDER_EVENTS, its, range),
                        rows(TRADES, either(side -> side + its), range)));
    }

    /**
     * The last event that gave an order a text id, or refused a new order for anything but its id; null if there is none.
     */
    public EventRow naming(int participantId, int accountId, String name, long lastSeq) {
        RowRange last = RowRange.upTo(lastSeq, false, 1);
        String named = owner("", participantId, accountId) + " AND cl_ord_text = ?";
        List<EventRow> found = merged(
                last,
                Stream.of(
                        rows(ORDERS, named, last, name),
                        rows(ORDER_EVENTS, named + " AND kind = 'REPLACED'", last, name),
                        rows(
                                REJECTIONS,
                                named + " AND kind = 'NEW_ORDER' AND reason <> 'DUPLICATE_CL_ORD_ID'",
                                last,
                                name)));
        return found.isEmpty() ? null : found.get(0);
    }

    /** Orders as they stood after an event, by their ids. */
    public Map<Long, StoredOrder> orders(Collection<Long> ids, long lastSeq) {
        Map<Long, StoredOrder> orders = new HashMap<>();
        List<EventRow> entries = rows(ORDERS, in("order_id", ids), RowRange.upTo(lastSeq, true, ids.size()));
        if (entries.isEmpty()) {
            return orders;
        }
        String since = " AND seq BETWEEN " + entries.get(0).seq() + " AND " + lastSeq;
        String trades = SIDES.stream()
                .map(side ->
                        " UNION ALL SELECT " + side + "order_id, seq, false, CAST(price_units AS HUGEINT) * qty_units"
                                + " FROM trades WHERE " + in(side + "order_id", ids) + since)
                .collect(Collectors.joining());
        record Sums(long orderId, long change, long last, long placed, BigInteger notional, long trades) {}
        List<Sums> all = select(
                "SELECT order_id, max(seq) FILTER (amount IS NULL), max(seq), max(seq) FILTER (placed),"
                        + " coalesce(sum(amount), 0), count(amount) FROM (SELECT order_id, seq,"
                        + " NOT priority_kept OR restate_reason NOT IN (" + KEEP_PRIORITY + ") AS placed,"
                        + " CAST(NULL AS HUGEINT) AS amount"
                        + " FROM order_events WHERE " + in("order_id", ids) + since + trades + ") GROUP BY order_id",
                row -> new Sums(
                        row.getLong(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getLong(4),
                        (BigInteger) row.getObject(5),
                        row.getLong(6)));
        List<Long> wanted = all.stream()
                .flatMap(sums -> Stream.of(sums.change, sums.last))
                .filter(seq -> seq > 0)
                .toList();
        Map<Long, EventRow> bySeq = new HashMap<>();
        for (ExportTable table : List.of(ORDER_EVENTS, TRADES)) {
            rows(table, in("seq", wanted), RowRange.upTo(lastSeq, true, wanted.size()))
                    .forEach(row -> bySeq.put(row.seq(), row));
        }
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
        String start = scale.startOf(ResetTimes.of(store, range.lastSeq()).sql());
        return select(
                "SELECT " + start + ", arg_min(price_units, seq), max(price_units), min(price_units),"
                        + " arg_max(price_units, seq), sum(qty_units), count(*), max(seq) FROM trades WHERE instrument_id = "
                        + instrumentId + " AND " + TIME + " >= " + range.fromNs() + " AND " + range.condition(start)
                        + " AND trade_id NOT IN (SELECT trade_id FROM trade_busts WHERE seq <= " + range.lastSeq()
                        + ") GROUP BY 1" + range.orderedBy("1"),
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
        String its = "instrument_id = " + instrumentId;
        List<Long> samples = select(
                "SELECT max(seq) FROM book_levels WHERE " + its + " AND level = 1 AND " + range.condition(start)
                        + " GROUP BY " + start + range.orderedBy("1"),
                row -> row.getLong(1));
        return rows(BOOK_LEVELS, its + " AND level <= " + depth + " AND " + in("seq", samples) + " ORDER BY level");
    }

    private static String owner(String side, int participantId, int accountId) {
        return side + "participant_id = " + participantId + " AND " + is(side + "account_id", accountId);
    }

    static String is(String column, long id) {
        return id == 0 ? "true" : column + " = " + id;
    }

    /** The bounds let DuckDB pass over whole blocks. */
    static String in(String column, Collection<Long> values) {
        return values.isEmpty()
                ? "false"
                : column + " BETWEEN " + Collections.min(values) + " AND " + Collections.max(values) + " AND " + column
                        + values.stream().map(String::valueOf).collect(Collectors.joining(",", " IN (", ")"));
    }

    private static String either(UnaryOperator<String> ofSide) {
        return SIDES.stream().map(ofSide).collect(Collectors.joining(" OR ", "(", ")"));
    }

    private static List<EventRow> merged(RowRange range, Stream<List<EventRow>> parts) {
        Comparator<EventRow> bySeq = Comparator.comparingLong(EventRow::seq);
        return parts.flatMap(List::stream)
                .sorted(range.isForward() ? bySeq : bySeq.reversed())
                .limit(range.limit())
                .toList();
    }

    /** Finds the rows by few columns first: sorting whole rows of a large table takes many times as long. */
    private List<EventRow> rows(ExportTable table, String condition, RowRange range, Object... values) {
        List<Long> found = select(
                "SELECT seq FROM " + table.tableName() + " WHERE " + condition + " AND " + range.condition(TIME)
                        + range.orderedBy("seq"),
                row -> row.getLong(1),
                values);
        return found.isEmpty() ? List.of() : merged(range, Stream.of(rows(table, in("seq", found))));
    }

    List<EventRow> rows(ExportTable table, String condition) {
        TableRows one = new RowBatch(Set.of(table)).rows(table);
        String columns = table.columns().stream().map(Column::storeName).collect(Collectors.joining(", "));
        return select("SELECT " + columns + " FROM " + table.tableName() + " WHERE " + condition, row -> {
            one.begin();
            int at = 0;
            for (Column column : table.columns()) {
                Object value = row.getObject(++at);
                if (column.kind().isText()) {
                    one.text((String) value);
                } else if (value instanceof Boolean flag) {
                    one.number(flag ? 1 : 0);
                } else if (value instanceof BigDecimal decimal) {
                    one.number(TableRows.units(decimal));
                } else if (value instanceof Number number) {
                    one.number(number.longValue());
                } else {
                    one.number(value == null ? ABSENT : column.words().indexOf(value));
                }
            }
            one.end();
            return new EventRow(one);
        });
    }

    <T> List<T> select(String sql, Reading<T> reading, Object... values) {
        try (PreparedStatement statement = store.connection().prepareStatement(sql)) {
            statement.setQueryTimeout(TIMEOUT_S);
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            List<T> found = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    found.add(reading.of(rows));
                }
            }
            return found;
        } catch (SQLException e) {
            throw new ExportException(store.name() + ": " + e.getMessage(), e);
        }
    }
}
