package org.tallystick.engine.book;

import java.util.List;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;

/**
 * The live orders of one instrument that are outside its order book. Sleeping stops stand on levels by stop price, the
 * next to be elected first. All others stand in a queue for their standing, which is a level too.
 */
public final class TriggerBook {
    /** The bit of an order's flags that lets the mark elect it. */
    public static final int ON_MARK = 1 << 4;

    private static final int HIGHEST_FIRST = 0;
    private static final int LOWEST_FIRST = 1;

    private final Orders orders;
    private final OrderTerms terms;
    private final Levels levels;
    private final OrderBook stops;
    private final OrderBook markStops;
    private final OrderBook queues;

    public TriggerBook(long tickSize, Orders orders, Levels levels, TrieNodes nodes) {
        this.orders = orders;
        this.terms = orders.terms();
        this.levels = levels;
        stops = new OrderBook(tickSize, orders, levels, nodes);
        markStops = new OrderBook(tickSize, orders, levels, nodes);
        queues = new OrderBook(1, orders, levels, nodes);
    }

    /** As {@link OrderBook#reset}. */
    public void reset(long tickSize) {
        stops.reset(tickSize);
        markStops.reset(tickSize);
    }

    /** Puts an order at the back of the place that its standing says. */
    public void add(int order) {
        Standing standing = terms.standing(order);
        if (standing == Standing.SLEEPING) {
            stopsOf(order).rest(order, stopSide(order), terms.get(order, Term.STOP_PRICE));
        } else {
            queues.rest(order, LOWEST_FIRST, key(standing, orders.isBuy(order)));
        }
    }

    public void remove(int order) {
        if (terms.standing(order) == Standing.SLEEPING) {
            stopsOf(order).remove(order, stopSide(order));
        } else {
            queues.remove(order, LOWEST_FIRST);
        }
    }

    private OrderBook stopsOf(int order) {
        return (orders.flags(order) & ON_MARK) == 0 ? stops : markStops;
    }

    /** Whether a rising price triggers a stop. */
    public boolean awaitsRise(int order) {
        OrdType type = orders.ordType(order);
        return type == OrdType.DARK_ABOVE || type != OrdType.DARK_BELOW && orders.isBuy(order);
    }

    private int stopSide(int order) {
        return awaitsRise(order) ? LOWEST_FIRST : HIGHEST_FIRST;
    }

    /** Only the market orders of an auction and the stops at a band queue by side. */
    private static long key(Standing standing, boolean buy) {
        return standing.value() * 2L
                + ((standing == Standing.IN_AUCTION || standing == Standing.AT_BAND) && !buy ? 1 : 0);
    }

    /** Level of a queue, or {@link Levels#NONE} where it is empty. */
    public int queue(Standing standing, boolean buy) {
        int level = queues.asks().find(key(standing, buy) ^ BookSide.flip(LOWEST_FIRST));
        return level == Levels.NONE || levels.count(level) == 0 ? Levels.NONE : level;
    }

    public int orderCount() {
        return stops.orderCount() + markStops.orderCount() + queues.orderCount();
    }

    /** The elected order that runs next, or {@link Orders#NONE}. */
    public int firstElected() {
        int level = queue(Standing.ELECTED, true);
        return level == Levels.NONE ? Orders.NONE : levels.head(level);
    }

    /** The stop of a side that has waited longest at a price band, or {@link Orders#NONE}. */
    public int firstAtBand(boolean buy) {
        int level = queues.orderCount() == 0 ? Levels.NONE : queue(Standing.AT_BAND, buy);
        return level == Levels.NONE ? Orders.NONE : levels.head(level);
    }

    /** The first stop that the last trade price elects, or else the mark; or {@link Orders#NONE}. Either price may be absent. */
    public int firstReachedBy(long lastPrice, long mark) {
        int order = firstReached(stops, lastPrice);
        return order == Orders.NONE ? firstReached(markStops, mark) : order;
    }

    private int firstReached(OrderBook among, long price) {
        if (price == Orders.NO_PRICE) {
            return Orders.NONE;
        }
        BookSide side = among.asks().isReachedBy(price) ? among.asks() : among.bids();
        return side.isReachedBy(price) ? levels.head(side.best()) : Orders.NONE;
    }

    /** Stops that await a rise, those that await a fall, queues, and the same two kinds of stops on the mark. */
    public List<BookSide> sides() {
        return List.of(stops.asks(), stops.bids(), queues.asks(), markStops.asks(), markStops.bids());
    }

    public BookSide sideOf(int order) {
        return terms.standing(order) == Standing.SLEEPING
                ? stopsOf(order).side(stopSide(order) == HIGHEST_FIRST)
                : queues.asks();
    }
}
