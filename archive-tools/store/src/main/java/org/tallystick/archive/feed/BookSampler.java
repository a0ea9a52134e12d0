package org.tallystick.archive.feed;

import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireSchema;

/** Samples the books that have changed, at multiples of an interval, as the transactions before that time left them. */
final class BookSampler {
    private static final int BUY = 0;
    private static final int SELL = 1;

    private final long intervalNs;
    private final int depth;
    private final RowMaker rows;

    private final Long2LongHashMap sampledChanges = new Long2LongHashMap(0);

    /** The books by id. One that was delisted since its last sample is null, and gets a last, empty sample. */
    private final NavigableMap<Integer, ReplicaBook> books = new TreeMap<>();

    /** The instruments that the present transaction lists or delists. */
    private final IntArrayList redefined = new IntArrayList();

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
        hasSampled =
                frame.engineTime() >= sampleAtNs && frame.firstSeq() > seq() && rows.isWanted(ExportTable.BOOK_LEVELS);
        if (hasSampled) {
            books.forEach(this::sample);
        }
        market.input().onBegin(frame);
    }

    void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        // Most events are transfers, and no book depends on a balance.
        int needed = templateId == TransferBookedDecoder.TEMPLATE_ID ? 0 : length;
        market.input().onEvent(seq, topic, templateId, buffer, offset, needed);
        if (templateId == InstrumentDefinedDecoder.TEMPLATE_ID || templateId == InstrumentDelistedDecoder.TEMPLATE_ID) {

            WireField id = WireSchema.events().message(templateId).field("instrumentId");
            redefined.addInt((int) id.number(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH));
        }
    }

    /** Only here does its state change, so it can be saved while a transaction is unfinished. */
    void onCommit(FrameHeaderDecoder frame) {
        if (hasSampled) {
            books.forEach((id, book) -> {
                if (book == null) {
                    sampledChanges.remove(id.longValue());
                } else if (book.changes() > 0) {
                    sampledChanges.put(book.instrumentId(), book.changes());
                }
            });
            books.values().removeIf(Objects::isNull);
        }
        market.input().onCommit(frame);
        while (!redefined.isEmpty()) {
            track(redefined.popInt());
        }
        sampleAfter(frame.engineTime());
    }

    long seq() {
        return market.seq();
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
        saved.sampledChanges().keySet().forEach(id -> track(id.intValue()));
        market.market().books().forEach(book -> track(book.instrumentId()));
        sampleAfter(saved.at().engineTimeNs());
        return market.names();
    }

    private void track(int id) {
        ReplicaBook book = market.market().isListed(id) ? market.market().book(id) : null;
        if (book != null || sampledChanges.containsKey(id)) {
            books.put(id, book);
        } else {
            books.remove(id);
        }
    }

    private void sample(int id, ReplicaBook book) {
        if (book == null || sampledChanges.get(id) != book.changes()) {
            sample(id, BUY, book == null ? List.of() : book.bidsFromBest());
            sample(id, SELL, book == null ? List.of() : book.asksFromBest());
        }
    }

    private void sample(int id, int side, Iterable<ReplicaLevel> fromBest) {
        int number = 0;
        for (ReplicaLevel level : fromBest) {
            if (++number > depth) {
                return;
            }
            long quantity = level.fitsLong() ? level.quantity() : TableRows.ABSENT;
            add(id, side, number, level.price(), quantity, level.count());
        }
        if (number == 0) {
            add(id, side, 1, TableRows.ABSENT, 0, 0);
        }
    }

    private void add(int id, int side, int level, long price, long quantity, int orders) {
        rows.begin(ExportTable.BOOK_LEVELS)
                .number(sampleAtNs)
                .number(id)
                .number(side)
                .number(level)
                .number(price)
                .number(quantity)
                .number(orders)
                .end();
    }
}
