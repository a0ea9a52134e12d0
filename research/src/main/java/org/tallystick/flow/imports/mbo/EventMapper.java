package org.tallystick.flow.imports.mbo;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.imports.Outcome;

/** Maps one whole event of a venue to rows of the flow. */
final class EventMapper {
    private final VenueBook book;
    private final VenueEvent event;
    /** Orders that would trade on entry. The event may still fill them, or remove what they cross. */
    private final Map<Long, OrderMessage> crossing = new LinkedHashMap<>();

    EventMapper(VenueBook book, VenueEvent event) {
        this.book = book;
        this.event = event;
    }

    void map() {
        for (int i = 0; i < event.size(); i++) {
            OrderMessage message = event.get(i);
            if (!message.isDone) {
                book.market.at(message.timeNs);
                if (message.isTradeOrFill()) {
                    trade(i);
                } else {
                    book.done(message, putOff(message) ? Outcome.MAPPED : book.change(message));
                }
            }
        }
        enterCrossingOrders();
        book.resumeIfDue(event.last().timeNs);
    }

    /** Keeps a crossing order, and its further changes, out of the book until the event ends. */
    private boolean putOff(OrderMessage message) {
        OrderMessage waiting = crossing.isEmpty() ? null : crossing.get(message.id);
        if (waiting != null && message.type == 'C') {
            waiting.size = Math.max(0, waiting.size - message.size);
            waiting.isState = true;
            return true;
        }
        if (waiting != null || book.wouldTrade(message)) {
            crossing.put(message.id, message);
            return true;
        }
        return false;
    }

    private void enterCrossingOrders() {
        crossing.values().forEach(book::change);
        crossing.clear();
    }

    /** Maps a trade with its fills, or fills that have no trade before them. */
    private void trade(int index) {
        OrderMessage first = event.get(index);
        OrderMessage trade = first.type == 'T' ? first : null;
        List<OrderMessage> fills = event.fillsFrom(trade == null ? index : index + 1);
        if (first.side == null) {
            enterCrossingOrders();
        }
        if (!fills.isEmpty() && book.orders.isCrossed()) {
            if (first.side == null || !book.isInferredCall() || areOnBothSides(fills)) {
                AuctionFills auction = new AuctionFills(book, event, book.priceOf(fills.get(0)));
                auction.collect(index, trade != null && trade.side != null);
                auction.uncross();
                book.traded(first.timeNs);
                return;
            }
            cancelStaleOrders();
        }
        book.traded(first.timeNs);
        for (OrderMessage fill : fills) {
            if (isOfAggressor(fill, trade)) {
                book.done(fill, Outcome.AGGRESSOR);
            }
        }
        fills.removeIf(fill -> fill.isDone);
        if (trade != null) {
            book.done(trade, fills.isEmpty() ? Outcome.NO_RESTING_ORDER : Outcome.AGGRESSOR);
        }
        new RestingFills(book, event, fills).execute();
    }

    /** The other side may have its fills in a later trade of the event. */
    private boolean areOnBothSides(List<OrderMessage> fills) {
        return isFilled(book.orders.firstOrder(Side.BUY)) && isFilled(book.orders.firstOrder(Side.SELL))
                || hasSide(fills, Side.BUY) && hasSide(fills, Side.SELL);
    }

    private boolean hasSide(List<OrderMessage> fills, Side side) {
        return fills.stream().anyMatch(fill -> book.orders.side(fill.id) == side);
    }

    /**
     * An order that is repriced through the market gets a fill too, while the book still has its old price. That is the
     * same trade once more, and the order's next change takes the quantity off.
     */
    private boolean isOfAggressor(OrderMessage fill, OrderMessage trade) {
        if (!crossing.isEmpty() && crossing.containsKey(fill.id)) {
            return true;
        }
        if (trade == null) {
            return false;
        }
        Side side = book.orders.side(fill.id);
        if (side == null) {
            return trade.side != null && fill.side == trade.side && fill.id == trade.id;
        }
        boolean isBeyondLimit = !VenueBook.allows(side, book.orders.price(fill.id), book.priceOf(fill));
        return trade.side == null ? isBeyondLimit : trade.side == side && (fill.id == trade.id || isBeyondLimit);
    }

    /**
     * The venue trades continuously, so its own book is not crossed: the recording lacks the end of some orders. Of two
     * that cross, the older must have been gone when the newer came to rest, unless it is the one that trades now.
     */
    private void cancelStaleOrders() {
        while (book.orders.isCrossed()) {
            long bid = book.orders.firstOrder(Side.BUY);
            long ask = book.orders.firstOrder(Side.SELL);
            boolean isBidFilled = isFilled(bid);
            boolean isBidStale = isBidFilled == isFilled(ask)
                    ? book.orders.enteredNs(bid) < book.orders.enteredNs(ask)
                    : !isBidFilled;
            book.market.cancelStale(book.instrument, isBidStale ? bid : ask);
        }
    }

    private boolean isFilled(long id) {
        OrderMessage next = event.next(id);
        return next != null && next.type == 'F';
    }
}
