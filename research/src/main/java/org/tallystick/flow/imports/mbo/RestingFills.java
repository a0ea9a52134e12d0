package org.tallystick.flow.imports.mbo;

import java.util.Arrays;
import java.util.List;
import org.agrona.collections.LongHashSet;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.imports.RecordedBook;

/**
 * The fills of the resting orders of one trade in continuous trading. The flow must execute them in the sequence of the
 * book, which is not always that of the records.
 */
final class RestingFills {
    private final VenueBook book;
    private final VenueEvent event;
    private final List<OrderMessage> fills;
    private final LongHashSet filled = new LongHashSet();
    /** The last level that was checked for orders that stay, and whether it has none. */
    private long checkedPrice = RecordedBook.NO_LEVEL;

    private boolean isLevelEmptied;

    RestingFills(VenueBook book, VenueEvent event, List<OrderMessage> fills) {
        this.book = book;
        this.event = event;
        this.fills = fills;
    }

    void execute() {
        for (OrderMessage fill : fills) {
            while (!fill.isDone) {
                step(fill);
            }
        }
    }

    /** Executes a fill, or deals with the order that stands before it. */
    private void step(OrderMessage fill) {
        Side side = book.orders.side(fill.id);
        if (side == null) {
            executeRefilled(fill);
            return;
        }
        long first = book.orders.firstOrder(side);
        OrderMessage ofFirst = first == fill.id ? fill : fillOf(first);
        if (ofFirst == null) {
            if (!book.changeEarly(event, first)) {
                execute(fill);
            }
        } else if (ofFirst.size > book.orders.qty(first)
                && book.isTrading()
                && isEmptied(side, book.orders.price(first))) {
            // A reserve order trades more than it shows only after all that is displayed at its price.
            book.market.showReserve(book.instrument, first, side, book.orders.price(first), ofFirst.size);
        } else {
            execute(ofFirst);
        }
    }

    /** The open fill of an order in this trade, null if it has none. */
    private OrderMessage fillOf(long id) {
        if (filled.isEmpty()) {
            fills.forEach(fill -> filled.add(fill.id));
        }
        OrderMessage next = filled.contains(id) ? event.next(id) : null;
        return next != null && next.type == 'F' ? next : null;
    }

    /** Whether the event fills or changes all orders of a level. */
    private boolean isEmptied(Side side, long price) {
        if (price != checkedPrice) {
            checkedPrice = price;
            isLevelEmptied = Arrays.stream(book.orders.ordersAt(side, price)).allMatch(id -> event.next(id) != null);
        }
        return isLevelEmptied;
    }

    /** A reserve order may trade again before the event shows its next slice. */
    private void executeRefilled(OrderMessage fill) {
        if (book.isTrading()
                && book.orders.isJustFilled(fill.id)
                && fill.size > 0
                && fill.side != null
                && DecimalText.isNumber(fill.price)
                && !book.orders.crosses(fill.side, fill.price)) {
            book.market.showReserve(book.instrument, fill.id, fill.side, fill.price, fill.size);
        } else {
            execute(fill);
        }
    }

    private void execute(OrderMessage fill) {
        book.done(fill, book.market.fill(book.instrument, fill.id, book.priceOf(fill), fill.size));
    }
}
