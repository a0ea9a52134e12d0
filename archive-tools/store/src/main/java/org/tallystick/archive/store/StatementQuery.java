package org.tallystick.archive.store;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.segment.Where;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportTable;

/** The transfers of one account, or of all accounts of a participant. An id of 0 means any. */
public record StatementQuery(int participantId, int accountId, int assetId, int instrumentId, boolean withHolds) {
    /** No sum crosses a multiple of this many events. That bounds a query, and makes the sums the same on any page. */
    private static final long BLOCK_EVENTS = 1 << 22;

    private static final String SUMS = """
            SELECT * FROM (
              SELECT max(seq) AS seq, max(engine_time_ns) AS last_ns, min(engine_time_ns), count(*), sum(gain)
              FROM (SELECT seq, engine_time_ns, instrument_id, kind = 'SETTLEMENT' AS settles,
                      coalesce(to_account_id, from_account_id) AS account_id,
                      CASE WHEN to_ledger = 'CASH' THEN amount_units ELSE -amount_units END AS gain,
                      sum(CAST(kind <> 'SETTLEMENT' AS INTEGER)) OVER (ORDER BY seq ROWS UNBOUNDED PRECEDING) AS others
                    FROM %s)
              GROUP BY others, settles, account_id, instrument_id, engine_time_ns // 86400000000000)
            WHERE %s""";

    /** So many transfers, of which {@code seq} is the last, and what they added to the cash. */
    public record Sum(long seq, long firstNs, long count, BigInteger amount) {}

    Where condition() {
        String owner = accountId == 0 ? "participant_id" : "account_id";
        int id = accountId == 0 ? participantId : accountId;
        return Where.equal("from_" + owner, id)
                .or(Where.equal("to_" + owner, id))
                .and(Where.id("asset_id", assetId))
                .and(Where.id("instrument_id", instrumentId))
                .and(withHolds ? "true" : "kind NOT IN ('HOLD', 'RELEASE')");
    }

    /**
     * The sums that end in a range. One has the settlements of a position on a UTC day between two other transfers, which each
     * stand alone. Only the events after {@code afterSeq} and up to {@code lastSeq} count.
     */
    public List<Sum> sums(StoreQueries queries, RowRange range, long afterSeq, long lastSeq) {
        long first = range.afterSeq() / BLOCK_EVENTS;
        long last = (Math.min(lastSeq, range.lastSeq()) - 1) / BLOCK_EVENTS;
        List<Sum> found = new ArrayList<>();
        for (long i = 0; i <= last - first && found.size() < range.limit(); i++) {
            long start = (range.isForward() ? first + i : last - i) * BLOCK_EVENTS;
            Where block = condition()
                    .and(Where.between("seq", Math.max(afterSeq, start) + 1, Math.min(lastSeq, start + BLOCK_EVENTS)));
            if (queries.scans().mayHave(ExportTable.TRANSFERS, block)) {
                found.addAll(queries.scans()
                        .select(
                                SUMS.formatted(
                                        queries.scans().from(ExportTable.TRANSFERS, block),
                                        range.seqs().and(range.times("last_ns")).sql() + range.orderedBy("seq")),
                                row -> new Sum(row.getLong(1), row.getLong(3), row.getLong(4), (BigInteger)
                                        row.getObject(5))));
            }
        }
        return found.subList(0, Math.min(found.size(), range.limit()));
    }

    /** The last transfer of each sum, in the direction of the range. */
    public static List<EventRow> lastOf(StoreQueries queries, List<Sum> sums, RowRange range) {
        return queries
                .scans()
                .rows(
                        ExportTable.TRANSFERS,
                        Where.in("seq", sums.stream().map(Sum::seq).toList()))
                .stream()
                .sorted(range.order())
                .toList();
    }

    /** The owner's holds and releases in the transactions of some transfers, the oldest first. */
    public List<EventRow> holdsAround(StoreQueries queries, List<EventRow> transfers) {
        List<Long> positions = transfers.stream()
                .map(row -> row.get(Numeric.LOG_POSITION))
                .distinct()
                .toList();
        return queries.scans()
                .rows(
                        ExportTable.TRANSFERS,
                        new StatementQuery(participantId, accountId, assetId, 0, true)
                                .condition()
                                .and(Where.kind("HOLD", "RELEASE"))
                                .and(Where.in("log_position", positions)));
    }
}
