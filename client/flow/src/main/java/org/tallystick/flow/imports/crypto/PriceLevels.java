package org.tallystick.flow.imports.crypto;

import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongHashSet;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.imports.ImportedMarket;
import org.tallystick.flow.imports.Outcome;
import org.tallystick.flow.imports.crypto.VenueRecord.Kind;

/** Makes one order of each price level. That gives the recorded depth, but neither the queues nor the trades. */
final class PriceLevels implements CryptoImporter.Mapper {
    static final String APPROXIMATION =
            "an approximation: the file has price levels, and the flow has one order for each;"
                    + " places in the queue are not real, and the flow makes no trades";

    private static final long NO_ORDER = 0;

    private final ImportedMarket market;
    private final List<Book> books = new ArrayList<>();

    /** The orders that the current snapshot has named. */
    private final LongHashSet named = new LongHashSet();

    /** The book whose snapshot is being read, or null. */
    private Book inSnapshot;

    private long snapshot;
    private long lastOrder;

    private static final class Book {
        final int instrument;
        /** By price, which is negative for asks. */
        final Long2LongHashMap orders = new Long2LongHashMap(NO_ORDER);

        long lastId = VenueRecord.NO_NUMBER;

        Book(int instrument) {
            this.instrument = instrument;
        }
    }

    PriceLevels(ImportedMarket market) {
        this.market = market;
        market.counts.remarks.add(APPROXIMATION);
    }

    @Override
    public void take(VenueRecord record, int instrument, long price, long qty) {
        if (instrument == books.size()) {
            books.add(new Book(instrument));
        }
        Book book = books.get(instrument);
        boolean isSnapshot = record.kind == Kind.SNAPSHOT;
        if (!isSnapshot || !book.equals(inSnapshot) || record.message != snapshot) {
            endSnapshot();
        }
        if (!isSnapshot && record.id >= 0 && record.id < book.lastId) {
            market.counts.message(record.kind.letter(), Outcome.OLD);
            return;
        }
        if (isSnapshot) {
            inSnapshot = book;
            snapshot = record.message;
        } else if (book.lastId >= 0 && record.previousId > book.lastId) {
            market.counts.sequenceGaps++;
        }
        book.lastId = record.id;
        market.at(record.timeNs);
        market.counts.message(record.kind.letter(), set(book, record.side, price, qty));
    }

    private Outcome set(Book book, Side side, long price, long qty) {
        long level = side == Side.BUY ? price : -price;
        if (qty == 0) {
            long order = book.orders.remove(level);
            return market.cancel(book.instrument, order) == Outcome.MAPPED ? Outcome.MAPPED : Outcome.NO_EFFECT;
        }
        if (price == 0) {
            return Outcome.NO_PRICE;
        }
        // A message may name a new level ahead of the removal of those that it crosses.
        while (StaleOrders.isCrossing(market, book.instrument, side, price)) {
            Side other = side == Side.BUY ? Side.SELL : Side.BUY;
            set(book, other, market.bestPrice(book.instrument, other), 0);
        }
        long order = book.orders.get(level);
        if (order == NO_ORDER) {
            order = ++lastOrder;
            book.orders.put(level, order);
        }
        if (inSnapshot != null) {
            named.add(order);
        }
        return market.modify(book.instrument, order, side, price, qty);
    }

    /** Ends a snapshot: the levels that it did not name are gone. */
    private void endSnapshot() {
        Book book = inSnapshot;
        if (book == null) {
            return;
        }
        inSnapshot = null;
        book.orders.keySet().stream()
                .filter(level -> !named.contains(book.orders.get((long) level)))
                .sorted()
                .toList()
                .forEach(level -> set(book, level > 0 ? Side.BUY : Side.SELL, Math.abs(level), 0));
        named.clear();
    }

    @Override
    public void finish() {
        endSnapshot();
        market.counts.remark(
                "gaps in the numbers of the updates, so that levels may be wrong", market.counts.sequenceGaps);
    }
}
