package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Path;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongHashSet;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.LobsterLevels.ShownSide;
import org.tallystick.flow.imports.internal.SideFile;

/**
 * Keeps the orders of a LOBSTER recording in agreement with the levels that its orderbook file shows. Beyond the recorded
 * levels, orders come, shrink and go without a message. When their price is shown again, the quantity tells how much has
 * changed, and the later messages tell which orders are alive.
 */
final class LobsterBook implements AutoCloseable {
    private static final int INSTRUMENT = LobsterImporter.INSTRUMENT;

    private final ImportedMarket market;
    private final RecordedBook book;
    private final LobsterOutlook outlook;
    private final LobsterLevels levels;
    private final LobsterCheck check;
    /** Orders that later messages name, but none has added: their place in the queue is a guess. */
    private final LongHashSet unseen = new LongHashSet();

    /** Orders of which only the quantity is known have ids below zero, where no recorded one is. */
    private long lastUnknownId;

    /** Whether a row of the orderbook file is still to be shown. */
    private boolean isToShow;

    LobsterBook(ImportedMarket market, Path messages, SideFile orderbook) throws IOException {
        this.market = market;
        this.book = market.book(INSTRUMENT);
        this.outlook = new LobsterOutlook(messages);
        this.levels = new LobsterLevels(orderbook.path);
        this.check = new LobsterCheck(orderbook, levels, messages, outlook.rows);
    }

    /** Makes the book ready for a message. */
    void before(LobsterMessages message) throws IOException {
        isToShow = check.next(message);
        if (message.count() == 1) {
            levels.undo(message);
            show(message);
        } else if (message.type == LobsterMessages.HALT) {
            // Orders that arrive during a halt would end it.
            show(message);
        }
        if (message.isOfOrder() && message.type != LobsterMessages.NEW) {
            findOrder(message);
        }
    }

    /** Makes the book have the levels that were recorded after a message. */
    void after(LobsterMessages message) {
        outlook.pass(message);
        show(message);
    }

    /** Reports the faults of the orderbook file, after the last message. */
    void finish() throws FlowFormatException {
        check.finish();
    }

    private void show(LobsterMessages message) {
        if (isToShow) {
            isToShow = false;
            show(levels.side(Side.SELL), message);
            show(levels.side(Side.BUY), message);
        }
    }

    /** Compares levels only where the row or the message has changed something: most rows are long, and most changes small. */
    private void show(ShownSide shown, LobsterMessages message) {
        int first = shown.firstChange;
        int last = shown.lastChange;
        if (message.isOfOrder() && message.side == shown.side) {
            int changed = shown.find(message.price);
            first = Math.min(first, changed);
            last = Math.max(last, changed);
        }
        if (first > last) {
            return;
        }
        long price = first == 0 ? book.bestPrice(shown.side) : book.nextPrice(shown.side, shown.prices[first - 1]);
        for (int i = first; i < shown.count && i <= last + 1; i++) {
            price = removeUntil(shown, price, shown.prices[i]);
            long qty = 0;
            if (price == shown.prices[i]) {
                qty = book.levelQty(shown.side, price);
                price = book.nextPrice(shown.side, price);
            }
            if (qty != shown.sizes[i] || shown.isNew(i)) {
                fit(shown.side, shown.prices[i], shown.sizes[i]);
            }
        }
        if (last + 1 >= shown.count && shown.isWhole()) {
            removeUntil(shown, price, RecordedBook.NO_LEVEL);
        }
    }

    /** Removes the levels from one price on that are better than another, and returns the price behind them. */
    private long removeUntil(ShownSide shown, long from, long end) {
        long price = from;
        while (price != RecordedBook.NO_LEVEL && (end == RecordedBook.NO_LEVEL || shown.isBetter(price, end))) {
            long next = book.nextPrice(shown.side, price);
            fit(shown.side, price, 0);
            price = next;
        }
        return price;
    }

    /**
     * Gives a level its shown quantity. What later messages take off its orders stays. Of the rest, the first in the queue
     * goes first: if it stayed, no order behind it could be executed.
     */
    private void fit(Side side, long price, long shownQty) {
        long[] ids = book.ordersAt(side, price);
        long excess = -shownQty;
        long room = shownQty;
        for (long id : ids) {
            long qty = book.qty(id);
            excess += qty;
            room -= Math.min(qty, outlook.named(id));
        }
        LongArrayList arrived = new LongArrayList();
        LongArrayList candidates = shownQty == 0 ? arrived : outlook.unseen(side, price);
        for (int i = 0; i < candidates.size() && room > 0; i++) {
            long id = candidates.getLong(i);
            long qty = outlook.named(id);
            if (qty <= room && book.side(id) == null) {
                arrived.addLong(id);
                room -= qty;
                excess += qty;
            }
        }
        excess = takeUnnamed(ids, excess);
        for (int i = ids.length - 1; i >= 0 && excess > 0; i--) {
            excess -= take(ids[i], excess);
        }
        for (int i = 0; i < arrived.size(); i++) {
            addUnseen(arrived.getLong(i), side, price, outlook.named(arrived.getLong(i)));
        }
        if (excess < 0) {
            market.add(INSTRUMENT, --lastUnknownId, side, price, -excess);
        }
    }

    /**
     * Takes off what no later message does, and returns how much of a quantity is left to take. Most orders go as a whole, so
     * one that has just this quantity goes first.
     */
    private long takeUnnamed(long[] ids, long qty) {
        long left = qty;
        for (long id : ids) {
            if (left > 0 && book.qty(id) == left && outlook.named(id) == 0) {
                left -= take(id, left);
            }
        }
        for (int i = 0; i < ids.length && left > 0; i++) {
            long unnamed = book.qty(ids[i]) - outlook.named(ids[i]);
            left -= take(ids[i], Math.min(left, unnamed));
        }
        return left;
    }

    private long take(long id, long most) {
        long qty = Math.min(book.qty(id), most);
        if (qty <= 0) {
            return 0;
        }
        market.reduce(INSTRUMENT, id, qty);
        return qty;
    }

    private void addUnseen(long id, Side side, long price, long qty) {
        market.add(INSTRUMENT, id, side, price, qty);
        unseen.add(id);
    }

    /**
     * Sees to the order that a message takes something off. If it is missing, it is part of what its level has unnamed. If
     * it is executed, it is the first in the queue.
     */
    private void findOrder(LobsterMessages message) {
        long id = message.orderId;
        if (book.side(id) == null) {
            long qty = outlook.named(id);
            qty -= takeUnnamed(book.ordersAt(message.side, message.price), qty);
            if (qty > 0) {
                addUnseen(id, message.side, message.price, qty);
            }
        }
        Side side = book.side(id);
        if (message.type == LobsterMessages.EXECUTION && side != null) {
            giveWay(id, book.ordersAt(side, book.price(id)));
        }
    }

    /**
     * Removes the orders in front of another, except those that are known to be there. If the next row still shows their
     * quantity, it comes back behind.
     */
    private void giveWay(long id, long[] queue) {
        for (int i = 0; queue[i] != id; i++) {
            if (outlook.named(queue[i]) == 0 || unseen.contains(queue[i])) {
                market.cancel(INSTRUMENT, queue[i]);
            }
        }
    }

    @Override
    public void close() throws IOException {
        levels.close();
    }
}
