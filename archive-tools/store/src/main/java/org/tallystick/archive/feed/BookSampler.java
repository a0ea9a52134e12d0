package org.tallystick.archive.feed;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.Names;

/** Samples the books that have changed, at multiples of an interval, as the transactions before that time left them. */
final class BookSampler {
    private static final int BUY = 0;
    private static final int SELL = 1;

    private final long intervalNs;
    private final int depth;
    private final RowMaker rows;

    private final Long2LongHashMap sampledChanges = new Long2LongHashMap(0);
    private List<ReplicaBook> byNumber = List.of();
    private long sampleAtNs = Long.MAX_VALUE;
    private MarketFeed market = new MarketFeed();
    private boolean hasSampled;

    BookSampler(ExportOptions options, RowMaker rows) {
        this.intervalNs = options.bookIntervalNs();
        this.depth = options.bookDepth();
        this.rows = rows;
    }

    /** A transaction begins; rows still belong to the one before. */
    void onBegin(FrameHeaderDecoder frame) {
        hasSampled = frame.engineTime() >= sampleAtNs && rows.isWanted(ExportTable.BOOK_LEVELS);
        if (hasSampled) {
            byInstrument().forEach(this::sample);
        }
        market.input().onBegin(frame);
    }

    void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        market.input().onEvent(seq, topic, templateId, buffer, offset, length);
    }

    /** Only here does its state change, so it can be saved while a transaction is unfinished. */
    void onCommit(FrameHeaderDecoder frame) {
        if (hasSampled) {
            for (ReplicaBook book : byInstrument()) {
                if (book.changes() > 0) {
                    sampledChanges.put(book.instrumentId(), book.changes());
                }
            }
        }
        market.input().onCommit(frame);
        sampleAfter(frame.engineTime());
    }

    private void sampleAfter(long engineTimeNs) {
        sampleAtNs = (Math.floorDiv(engineTimeNs, intervalNs) + 1) * intervalNs;
    }

    SavedBooks save(ExportCheckpoint at, long causeSessionId, long causeClientSeq) {
        return new SavedBooks(at, causeSessionId, causeClientSeq, new TreeMap<>(sampledChanges), market.save());
    }

    /** Goes on from a state, and returns its names. */
    Names restore(SavedBooks saved) {
        market = MarketFeed.restore(saved.feed());
        sampledChanges.putAll(saved.sampledChanges());
        sampleAfter(saved.at().engineTimeNs());
        return market.names();
    }

    private List<ReplicaBook> byInstrument() {
        if (byNumber.size() != market.market().books().size()) {
            byNumber = new ArrayList<>(market.market().books());
            byNumber.sort(Comparator.comparingInt(ReplicaBook::instrumentId));
        }
        return byNumber;
    }

    private void sample(ReplicaBook book) {
        if (sampledChanges.get(book.instrumentId()) != book.changes()) {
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
