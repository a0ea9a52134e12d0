package org.tallystick.engine.market;

import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayQueue;
import org.agrona.collections.Long2LongCounterMap;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Sum128;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.index.ReduceOnlyOrders;

/**
 * Pairs the orders of an auction as {@link Allocation} would, and changes nothing, to find the quantity that would drop out.
 * The sequence of pairs is the same at every auction price, which only decides where the sequence ends. So one trial serves all
 * candidate prices, and stacked orders cannot force repeats.
 */
final class TrialAllocation {
    private final Orders orders;
    private final OrderTerms terms;
    private final LinkedOrders links;
    private final ReduceOnlyOrders reduceOnly;
    private final MarketOrders marketOrders;
    private final Uncrosses uncrosses;
    private final Queue buys = new Queue(true);
    private final Queue sells = new Queue(false);

    // The dropouts by level, and by handle those of linked orders outside the auction. Neither map is walked through.
    private final Int2ObjectHashMap<Sum128> dropped = new Int2ObjectHashMap<>();
    private final Long2LongCounterMap droppedOutside = new Long2LongCounterMap(0);

    private Instrument instrument;
    private long refreshes;

    /** Counts down from far below 0, because other classes leave their own numbers in the same cells. */
    private long search = Long.MIN_VALUE / 2;

    TrialAllocation(LiveOrders live, LinkedOrders links, MarketOrders marketOrders) {
        this.links = links;
        this.marketOrders = marketOrders;
        uncrosses = live.uncrosses();
        orders = live.orders();
        terms = orders.terms();
        reduceOnly = live.reduceOnly();
    }

    /** Forgets the last trial, so that every order counts in full. */
    void clear() {
        refreshes = 0;
        if (!dropped.isEmpty()) {
            dropped.clear();
        }
        if (!droppedOutside.isEmpty()) {
            droppedOutside.clear();
        }
    }

    /** Runs a trial in which icebergs trade whole after {@code slices} refreshes. */
    void run(Instrument auctioned, long slices) {
        instrument = auctioned;
        search--;
        for (int i = 0; i < marketOrders.all().size(); i++) {
            separate(marketOrders.all().get(i));
        }
        buys.begin();
        sells.begin();
        while (buys.advance() && sells.advance() && buys.price >= sells.price) {
            if (links.areLinked(sells.first, buys.first)) {
                drop(sells.first, Long.MAX_VALUE);
            } else if (followsPosition(buys.first) && followsPosition(sells.first)) {
                boolean isWhole = refreshes >= slices;
                long quantity = Math.min(buys.offered(isWhole), sells.offered(isWhole));
                buys.fill(quantity);
                sells.fill(quantity);
            }
        }
    }

    /** The slices that the last trial has refreshed. */
    long refreshes() {
        return refreshes;
    }

    /** Sets a sum to the quantity that counts at a level, and returns that sum. Market orders with a worst price are counted apart. */
    Sum128 counted(Levels levels, int level, Sum128 into) {
        into.clear();
        if (level != Levels.NONE) {
            into.add(levels.quantityHigh(level), levels.quantityLow(level));
            Sum128 less = dropped.isEmpty() ? null : dropped.get(level);
            if (less != null) {
                into.subtract(less);
            }
        }
        return into;
    }

    private void separate(MarketOrders.Entry entry) {
        entry.counted = entry.isLeftOut ? 0 : entry.quantity;
        terms.taken(entry.order, search, orders.leavesQty(entry.order) - entry.counted);
        dropAtLevel(entry.order, orders.leavesQty(entry.order));
    }

    /** What would be open of an order with terms by now. */
    private long left(int order) {
        return orders.leavesQty(order) - (takesPart(order) ? terms.taken(order, search) : droppedOutside.get(order));
    }

    private boolean takesPart(int order) {
        return terms.standing(order) == Standing.ACTIVE || terms.standing(order) == Standing.IN_AUCTION;
    }

    /** Takes at most this quantity off an order with terms, which may be {@link Orders#NONE}. */
    private void drop(int order, long most) {
        long quantity = order == Orders.NONE ? 0 : Math.min(most, left(order));
        if (quantity > 0 && !takesPart(order)) {
            droppedOutside.addAndGet(order, quantity);
        } else if (quantity > 0) {
            terms.taken(order, search, terms.taken(order, search) + quantity);
            MarketOrders.Entry entry = marketOrders.of(order);
            if (entry != null) {
                entry.counted -= quantity;
            } else {
                dropAtLevel(order, quantity);
            }
        }
    }

    private void dropAtLevel(int order, long quantity) {
        dropped.computeIfAbsent(orders.level(order), level -> new Sum128()).add(0, quantity);
    }

    /** Shrinks a reduce-only order to what would be left of its position; false if that ends the order. */
    private boolean followsPosition(int order) {
        if (!reduceOnly.includes(order)) {
            return true;
        }
        long bought = reduceOnly.foresee(order, search, 0);
        long most = links.reducible(order, orders.isBuy(order) ? bought : -bought);
        drop(order, left(order) - most);
        if (most == 0) {
            dropLinked(order);
        }
        return most > 0;
    }

    private void dropLinked(int leg) {
        drop(links.partner(leg), Long.MAX_VALUE);
        drop(links.entryOf(leg), Long.MAX_VALUE);
    }

    /** Mirrors {@link LinkedOrders#traded}. A take-profit that grows leaves the book. */
    private void followFill(int order, long quantity) {
        int partner = links.partner(order);
        if (!links.isLeg(order)) {
            drop(links.legOf(order), Long.MAX_VALUE);
        } else if (!links.reduces(order) || partner != Orders.NONE && left(partner) <= quantity) {
            dropLinked(order);
        } else {
            drop(partner, quantity);
            drop(links.entryOf(order), left(order) == 0 ? Long.MAX_VALUE : 0);
        }
    }

    /**
     * The orders of one side by priority: market orders without a rank, then each price level with the slices that go to its back.
     * A ranked market order comes before the level of its worst price.
     */
    private final class Queue {
        private final boolean isBuy;
        private final IntArrayQueue refreshed = new IntArrayQueue();

        private int nextLevel;
        private int next;
        private int nextRank;
        private int first;
        private long price;

        /** What the first order shows. For an order without terms, that is all that is left. */
        private long slice;

        Queue(boolean isBuy) {
            this.isBuy = isBuy;
        }

        void begin() {
            int market = instrument.marketOrders(isBuy);
            refreshed.clear();
            first = Orders.NONE;
            next = market == Levels.NONE
                    ? Orders.NONE
                    : instrument.book().levels().head(market);
            boolean isRanked = uncrosses.haveOnePrice() && next != Orders.NONE && marketOrders.of(next) != null;
            next = isRanked ? Orders.NONE : next;
            nextRank = isRanked ? 0 : Integer.MAX_VALUE;
            price = isBuy ? Long.MAX_VALUE : Long.MIN_VALUE;
            nextLevel = instrument.book().side(isBuy).best();
        }

        /** Finds the first order that has quantity left; false if there is none. */
        boolean advance() {
            BookSide side = instrument.book().side(isBuy);
            while (first == Orders.NONE || offered(true) == 0) {
                if (next != Orders.NONE) {
                    first = next;
                    slice = terms.displayedQty(first);
                    next = orders.next(first);
                } else if (!refreshed.isEmpty()) {
                    first = refreshed.pollInt();
                    slice = terms.get(first, Term.DISPLAY_QTY);
                } else if (isRankedNext(side)) {
                    MarketOrders.Entry entry = marketOrders.ranked(isBuy).get(nextRank++);
                    first = entry.order;
                    slice = terms.displayedQty(first);
                    price = entry.worstPrice();
                } else if (nextLevel != Levels.NONE) {
                    next = instrument.book().levels().head(nextLevel);
                    price = side.price(nextLevel);
                    nextLevel = side.worse(nextLevel);
                } else {
                    return false;
                }
            }
            return true;
        }

        private boolean isRankedNext(BookSide side) {
            List<MarketOrders.Entry> ranked = marketOrders.ranked(isBuy);
            return nextRank < ranked.size()
                    && (nextLevel == Levels.NONE || ranked.get(nextRank).canPay(side.price(nextLevel)));
        }

        long offered(boolean isWhole) {
            return orders.hasTerms(first) ? Math.min(left(first), isWhole ? Long.MAX_VALUE : slice) : slice;
        }

        void fill(long quantity) {
            reduceOnly.foresee(first, search, isBuy ? quantity : -quantity);
            slice -= quantity;
            if (orders.hasTerms(first)) {
                terms.taken(first, search, terms.taken(first, search) + quantity);
                followFill(first, quantity);
                if (slice <= 0 && left(first) > 0) {
                    refreshed.addInt(first);
                    refreshes++;
                    first = Orders.NONE;
                }
            }
        }
    }
}
