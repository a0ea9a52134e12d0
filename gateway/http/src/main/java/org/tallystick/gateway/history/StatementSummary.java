package org.tallystick.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.archive.store.RowRange;
import org.tallystick.archive.store.StatementQuery;
import org.tallystick.archive.store.StoreQueries;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.market.Currency;
import org.tallystick.gateway.market.TransferEnd;

/** One page of a statement with its settlements summed, and without what a transaction held and released again. */
final class StatementSummary {
    private final Map<Long, StatementQuery.Sum> sums = new HashMap<>();

    /** By event: the part of a hold that is left out, or, negative, of a release. */
    private final Map<Long, Long> hidden = new HashMap<>();

    /** What the hidden holds keep from the cash after each event. */
    private final Map<Cash, NavigableMap<Long, Long>> kept = new HashMap<>();

    private record Cash(int accountId, int currencyId) {}

    private record Hold(long logPosition, long orderId) {}

    /** {@return the rows of the page} */
    List<EventRow> read(StoreQueries queries, StatementQuery query, RowRange range, long afterSeq, long lastSeq) {
        List<StatementQuery.Sum> found = query.sums(queries, range, afterSeq, lastSeq);
        found.stream().filter(sum -> sum.count() > 1).forEach(sum -> sums.put(sum.seq(), sum));
        List<EventRow> rows = StatementQuery.lastOf(queries, found, range);
        List<EventRow> holds = query.holdsAround(queries, rows);
        matchReleases(holds);
        for (EventRow row : holds) {
            NavigableMap<Long, Long> steps = keptFrom(new TransferEnd(row, true));
            steps.put(row.seq(), steps.lastEntry().getValue() + hidden.getOrDefault(row.seq(), 0L));
        }
        return rows;
    }

    private void matchReleases(List<EventRow> holds) {
        Map<Hold, EventRow> placed = new HashMap<>();
        for (EventRow row : holds) {
            Hold key = new Hold(row.get(Numeric.LOG_POSITION), row.get(Numeric.CAUSE_ID));
            EventRow hold = placed.get(key);
            if (TransferKind.HOLD.name().equals(row.get(Text.KIND))) {
                placed.put(key, row);
            } else if (hold != null) {
                long amount = Math.min(
                        row.get(Numeric.AMOUNT), hold.get(Numeric.AMOUNT) - hidden.getOrDefault(hold.seq(), 0L));
                hidden.merge(hold.seq(), amount, Long::sum);
                hidden.put(row.seq(), -amount);
            }
        }
    }

    private NavigableMap<Long, Long> keptFrom(TransferEnd end) {
        return kept.computeIfAbsent(
                new Cash(end.accountId(), end.row().get(Id.ASSET_ID)), cash -> new TreeMap<>(Map.of(0L, 0L)));
    }

    /** {@return the entry of a transfer as the summary has it, if it does} */
    Stream<ObjectNode> restate(ObjectNode entry, TransferEnd end, Currency currency) {
        long seq = end.row().seq();
        entry.put(
                "cash",
                currency.amount(end.balance() + keptFrom(end).floorEntry(seq).getValue()));
        StatementQuery.Sum sum = sums.get(seq);
        if (sum != null) {
            return Stream.of(entry.put("amount", currency.amount(sum.amount()))
                    .put("count", sum.count())
                    .put("since", ApiText.time(sum.firstNs())));
        }
        long amount = end.change() + hidden.getOrDefault(seq, 0L);
        return amount == 0 ? Stream.empty() : Stream.of(entry.put("amount", currency.amount(amount)));
    }
}
