package org.tallystick.archive.feed;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;

/** Samples the books that have changed, at multiples of an interval, as the transactions before that time left them. */
final class BookSampler {
    private static final int BUY = 0;
    private static final int SELL = 1;

    private final long intervalNs;
    private final int depth;
    private final RowMaker rows;
    private final MarketReplica market = new MarketReplica(true);
    private final Int2ObjectHashMap<Long> sampledChanges = new Int2ObjectHashMap<>();
    private List<ReplicaBook> byNumber = List.of();
    private long sampleAtNs = Long.MAX_VALUE;

    BookSampler(ExportOptions options, RowMaker rows) {
        this.intervalNs = options.bookIntervalNs();
        this.depth = options.bookDepth();
        this.rows = rows;
    }

    /** A transaction begins; rows still belong to the one before. */
    void onBegin(long engineTimeNs) {
        if (engineTimeNs >= sampleAtNs && rows.isWanted(ExportTable.BOOK_LEVELS)) {
            byInstrument().forEach(this::sample);
        }
        sampleAtNs = (Math.floorDiv(engineTimeNs, intervalNs) + 1) * intervalNs;
    }

    void onEvent(int templateId, DirectBuffer buffer, int offset) {
        market.onEvent(templateId, buffer, offset);
    }

    void onCommit() {
        market.onCommit();
    }

    private List<ReplicaBook> byInstrument() {
        if (byNumber.size() != market.books().size()) {
            byNumber = new ArrayList<>(market.books());
            byNumber.sort(Comparator.comparingInt(ReplicaBook::instrumentId));
        }
        return byNumber;
    }

    private void sample(ReplicaBook book) {
        Long last = sampledChanges.put(book.instrumentId(), (Long) book.changes());
        if ((last == null ? 0 : last) != book.changes()) {
            sample(book, BUY, book.bidsFromBest());
            sample(book, SELL, book.asksFromBest());
        }
    }

    private void sample(ReplicaBook book, int side, Iterable<ReplicaLevel> fromBest) {
        int number = 0;
        for (ReplicaLevel level : fromBest) {
            if (++number > depth) {
                return;
            }
            long quantity = level.fitsLong() ? level.quantity() : TableRows.ABSENT;
            add(book, side, number, level.price(), quantity, level.count());
        }
        if (number == 0) {
            add(book, side, 1, TableRows.ABSENT, 0, 0);
        }
    }

    private void add(ReplicaBook book, int side, int level, long price, long quantity, int orders) {
        rows.begin(ExportTable.BOOK_LEVELS)
                .number(sampleAtNs)
                .number(book.instrumentId())
                .number(side)
                .number(level)
                .number(price)
                .number(quantity)
                .number(orders)
                .end();
    }
}
