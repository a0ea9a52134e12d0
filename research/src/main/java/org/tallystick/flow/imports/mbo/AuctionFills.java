package org.tallystick.flow.imports.mbo;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.imports.Outcome;
import org.tallystick.flow.imports.RecordedBook;

/**
 * The fills of a crossed book at one price, which become an {@code UNCROSS}. The engine allocates by price and time. What
 * the venue allocated otherwise, or traded without a fill, is only taken off, so no trade is invented.
 */
final class AuctionFills {
    private final VenueBook book;
    private final VenueEvent event;
    private final long price;
    /** The filled quantity of each order. */
    private final Map<Long, Long> filled = new LinkedHashMap<>();

    private final UnseenOrders unseen = new UnseenOrders();
    /** The sum of the auction's trades. */
    private long recordedVolume;

    /** The fills of one side that follow the sequence of the book. */
    private static final class InTurn {
        final List<Long> orders = new ArrayList<>();
        long qty;
        /** Whether an order that could trade at the price keeps a quantity. */
        boolean hasSurplus;
    }

    AuctionFills(VenueBook book, VenueEvent event, long price) {
        this.book = book;
        this.event = event;
        this.price = price;
    }

    /**
     * Takes the auction's fills from an index of the event on. A venue may publish them as one trade or as many. They end
     * with another price, a new order, or the first aggressor after trades without one.
     */
    void collect(int from, boolean hasAggressor) {
        for (int i = from; i < event.size(); i++) {
            OrderMessage message = event.get(i);
            if (message.isDone) {
                continue;
            }
            boolean isAggressor = message.type == 'T' && message.side != null;
            if (message.type == 'A' || isAggressor && !hasAggressor || isAtOtherPrice(i)) {
                return;
            }
            if (message.type == 'T') {
                recordedVolume += message.size;
                book.done(message, Outcome.CROSS);
            } else if (message.type == 'F') {
                take(message);
            }
        }
    }

    /** A trade has the price of its first fill. */
    private boolean isAtOtherPrice(int index) {
        boolean isTrade = event.get(index).type == 'T' && index + 1 < event.size();
        OrderMessage fill = event.get(isTrade ? index + 1 : index);
        return fill.type == 'F' && fill.price != FlowRow.ABSENT && fill.price != price;
    }

    private void take(OrderMessage fill) {
        if (fill.size == 0) {
            book.done(fill, Outcome.NO_QUANTITY);
            return;
        }
        unseen.note(fill, book.orders.side(fill.id));
        if (book.orders.side(fill.id) != null) {
            if (filled.containsKey(fill.id) && event.next(fill.id).type == 'M') {
                // The size between two fills is out of date once the auction is over.
                book.done(event.next(fill.id), Outcome.MAPPED);
            }
            filled.merge(fill.id, fill.size, Long::sum);
            book.done(fill, Outcome.MAPPED);
        }
    }

    /** An unseen order needs a limit that puts it before the orders that stay at the auction's price. */
    private long limit(Side side) {
        long step = book.market.priceStep(book.instrument, price);
        if (side == Side.BUY) {
            return price > Long.MAX_VALUE - step ? price : price + step;
        }
        if (step != price) {
            return price < Long.MIN_VALUE + step ? price : price - step;
        }
        // A limit of 0 would make the instrument a spread, and a guess at the tick may make that too fine.
        long tick = book.market.tick(book.instrument);
        boolean isBehind = Arrays.stream(book.orders.ordersAt(side, price))
                .anyMatch(id -> filled.getOrDefault(id, 0L) < book.orders.qty(id));
        return isBehind && tick < price ? price - tick : price;
    }

    private void enter(OrderMessage fill, Side side) {
        if (side != null && fill.price == price) {
            book.market.add(book.instrument, fill.id, side, limit(side), fill.size);
        }
        if (book.orders.side(fill.id) == null) {
            book.done(fill, book.market.executeUnknown());
        } else {
            filled.merge(fill.id, fill.size, Long::sum);
            book.market.counts.ordersOnlyInAuctions++;
            book.done(fill, Outcome.MAPPED);
        }
    }

    void uncross() {
        unseen.forEach(recordedVolume, this::enter);
        filled.forEach((id, qty) -> {
            if (qty > book.orders.qty(id)) {
                book.market.showReserve(book.instrument, id, book.orders.side(id), book.orders.price(id), qty);
            }
        });
        InTurn buys = inTurn(Side.BUY);
        InTurn sells = inTurn(Side.SELL);
        // With a surplus on both sides, the engine would trade more than the venue did.
        long volume = buys.hasSurplus && sells.hasSurplus ? 0 : Math.min(buys.qty, sells.qty);
        allocate(buys, volume);
        allocate(sells, volume);
        filled.forEach((id, qty) -> book.market.fillInAuction(book.instrument, id, price, qty, 0));
        if (volume > 0) {
            book.market.uncross(book.instrument, price);
        }
    }

    private InTurn inTurn(Side side) {
        for (long id : ordersWithinPrice(side)) {
            boolean isChanging = !filled.containsKey(id);
            while (isChanging) {
                isChanging = book.changeEarly(event, id);
            }
        }
        InTurn inTurn = new InTurn();
        for (long id : ordersWithinPrice(side)) {
            long qty = filled.getOrDefault(id, 0L);
            if (qty > 0) {
                inTurn.orders.add(id);
                inTurn.qty += qty;
            }
            if (qty < book.orders.qty(id)) {
                inTurn.hasSurplus = true;
                break;
            }
        }
        return inTurn;
    }

    /** The orders of a side whose limits allow the price, in the sequence of the book. */
    private List<Long> ordersWithinPrice(Side side) {
        List<Long> orders = new ArrayList<>();
        long level = book.orders.bestPrice(side);
        while (level != RecordedBook.NO_LEVEL && VenueBook.allows(side, level, price)) {
            Arrays.stream(book.orders.ordersAt(side, level)).forEach(orders::add);
            level = book.orders.nextPrice(side, level);
        }
        return orders;
    }

    private void allocate(InTurn side, long volume) {
        long left = volume;
        for (long id : side.orders) {
            long qty = filled.remove(id);
            long traded = Math.min(qty, left);
            left -= traded;
            book.market.fillInAuction(book.instrument, id, price, qty, traded);
        }
    }
}
