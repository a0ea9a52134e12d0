package org.tallystick.client.market;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.types.Side;

/** The net effect of a transaction on what the books show. What came and went within it is never told. */
final class BookChanges {
    /** A change of an order; its kind is null where a later change undid it. */
    static final class Entry {
        private BookChange kind;
        private ReplicaOrder order;
        private ReplicaSide side;
        private long orderId;
        private long entryId;
        private long price;
        private long quantityBefore;
    }

    /** Hears the same changes of orders as the public feed tells them. */
    @FunctionalInterface
    interface EntryListener {
        void onEntry(ReplicaBook book, long entryId, Side side, long price, long quantity);
    }

    EntryListener entryListener = (book, entryId, side, price, quantity) -> {};

    private final List<Entry> entries = new ArrayList<>();
    private final List<ReplicaLevel> levels = new ArrayList<>();
    private final List<ReplicaBook> books = new ArrayList<>();
    private int count;

    /** Notes a change that is about to be made. */
    void before(BookChange kind, ReplicaOrder order, ReplicaSide side, ReplicaLevel level) {
        if (level.changedIn == null) {
            level.changedIn = side;
            level.quantityBefore = level.cappedQuantity();
            level.countBefore = level.count;
            levels.add(level);
        }
        if (order.change == null) {
            if (count == entries.size()) {
                entries.add(new Entry());
            }
            Entry entry = entries.get(count++);
            entry.kind = kind;
            entry.order = order;
            entry.side = side;
            entry.orderId = order.orderId;
            entry.entryId = order.entryId;
            entry.price = level.price;
            entry.quantityBefore = kind == BookChange.ADDED ? 0 : order.displayedQty;
            order.change = entry;
        }
        if (kind == BookChange.REMOVED) {
            order.change.kind = order.change.kind == BookChange.ADDED ? null : kind;
            order.change = null;
        }
    }

    /** Tells the changes of orders, then of levels, then the books that had any, and forgets them. */
    void publish(MarketListener listener) {
        for (int i = 0; i < count; i++) {
            publish(entries.get(i), listener);
        }
        for (int i = 0; i < levels.size(); i++) {
            publish(levels.get(i), listener);
        }
        for (int i = 0; i < books.size(); i++) {
            books.get(i).isInJournal = false;
            listener.onBook(books.get(i));
        }
        count = 0;
        levels.clear();
        books.clear();
    }

    /** Tells at once that a delisted book has become empty, so that nothing of it follows the definition of a successor. */
    void publishDelisted(ReplicaBook book, MarketListener listener) {
        boolean hadOrders = false;
        for (Entry entry : entries.subList(0, count)) {
            if (entry.side.book.equals(book) && entry.quantityBefore != 0) {
                hadOrders = true;
                listener.onOrder(book, BookChange.REMOVED, entry.orderId, entry.side.side, entry.price, 0);
            }
        }
        for (ReplicaLevel level : levels) {
            if (level.changedIn.book.equals(book) && level.countBefore != 0) {
                listener.onLevel(book, level.changedIn.side, level.price, 0, 0);
            }
        }
        if (hadOrders) {
            listener.onBook(book);
        }
        listener.onDelisted(book);
    }

    private void publish(Entry entry, MarketListener listener) {
        entry.order.change = null;
        long quantity = entry.kind == BookChange.REMOVED ? 0 : entry.order.displayedQty;
        if (entry.kind != null && quantity != entry.quantityBefore) {
            ReplicaBook book = entry.side.book;
            entryListener.onEntry(book, entry.entryId, entry.side.side, entry.price, quantity);
            if (book.isDelisted) {
                return;
            }
            if (!book.isInJournal) {
                book.isInJournal = true;
                books.add(book);
            }
            listener.onOrder(book, entry.kind, entry.orderId, entry.side.side, entry.price, quantity);
        }
    }

    private static void publish(ReplicaLevel level, MarketListener listener) {
        ReplicaSide side = level.changedIn;
        level.changedIn = null;
        boolean isChanged = level.cappedQuantity() != level.quantityBefore || level.count != level.countBefore;
        if (isChanged && !side.book.isDelisted) {
            listener.onLevel(side.book, side.side, level.price, level.cappedQuantity(), level.count);
        }
        if (level.count == 0) {
            side.release(level);
        }
    }
}
