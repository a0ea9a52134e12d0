package org.tallystick.engine.book;

import java.util.Arrays;
import org.tallystick.codecs.types.OrdType;

/** The book of one instrument: continuous matching by price, then time. Whoever uses it validates before. */
public final class OrderBook {

    private static final int LEAST_RECENT = 1 << 7;

    private final Orders orders;
    private final Levels levels;
    private final TrieNodes nodes;
    private Divisor tick;
    private final BookSide bids;
    private final BookSide asks;
    /** By {@link Orders#sideIndex}: chosen without a branch, which orders of both sides in turn would mislead. */
    private final BookSide[] sides;
    /** Any level with these low bits of the rank, the side as the lowest, or none: most are found without the trie. */
    private int[] recent;

    private int orderCount;
    /** Of both sides, those without orders included. */
    private int levelCount;

    /** A book that has never had a peg spends no time on counting them. */
    private boolean countsPegs;

    public OrderBook(long tickSize, Orders orders, Levels levels, TrieNodes nodes) {
        this.orders = orders;
        this.levels = levels;
        this.nodes = nodes;
        this.tick = new Divisor(tickSize);
        this.bids = new BookSide(true, tickSize, orders, levels, nodes);
        this.asks = new BookSide(false, tickSize, orders, levels, nodes);
        this.sides = new BookSide[] {bids, asks};
        forgetLevels(LEAST_RECENT);
    }

    private void forgetLevels(int capacity) {
        recent = new int[capacity];
        Arrays.fill(recent, Levels.NONE);
    }

    /** Gives an empty book another tick size, and returns the room that its levels had claimed. */
    public void reset(long tickSize) {
        if (levelCount != 0) {
            throw new IllegalStateException("a book with levels cannot change its tick size");
        }
        tick = new Divisor(tickSize);
        bids.tickSize(tickSize);
        asks.tickSize(tickSize);
        levels.releaseRecent(recent.length - LEAST_RECENT);
        forgetLevels(LEAST_RECENT);
    }

    public BookSide bids() {
        return bids;
    }

    public BookSide asks() {
        return asks;
    }

    public BookSide side(boolean buy) {
        return buy ? bids : asks;
    }

    public Orders orders() {
        return orders;
    }

    public Levels levels() {
        return levels;
    }

    public int orderCount() {
        return orderCount;
    }

    public boolean isCrossedOrLocked() {
        return !bids.isEmpty() && !asks.isEmpty() && bids.bestPrice() >= asks.bestPrice();
    }

    /** Must be called before the first peg rests. */
    public void countPegs() {
        countsPegs = true;
    }

    /** The best price of a side's unpegged orders, or {@link Orders#NO_PRICE}. Its cost does not grow with the pegs ahead. */
    public long bestUnpeggedPrice(boolean buy) {
        return side(buy).bestUnpeggedPrice();
    }

    public void rest(int order) {
        rest(order, orders.sideIndex(order), orders.price(order));
    }

    /** Side 0 has the highest price first, as bids do; side 1 the lowest. */
    public void rest(int order, int side, long price) {
        long rank = tick.quotient(price) ^ BookSide.flip(side);
        int level = level(rank, side);
        orderCount++;
        if (levels.append(level, order, orders)) {
            open(level, rank, side);
        }
        if (countsPegs) {
            count(order, 1);
        }
    }

    private void count(int order, int change) {
        if (orders.ordType(order) == OrdType.PEGGED) {
            levels.countPeg(orders.level(order), change);
        } else if (change > 0) {
            sides[orders.sideIndex(order)].onUnpegged(levels.rank(orders.level(order)));
        }
    }

    /** The level at which an order would most likely rest, or level 0. For a prefetch. */
    public int likelyLevel(int side, long price) {
        return Math.max(0, recent[slot(tick.quotient(price) ^ BookSide.flip(side), side)]);
    }

    /** Reads what both sides know of their best levels. */
    public int prefetch() {
        return sides[0].best() + sides[1].best();
    }

    private int level(long rank, int side) {
        int level = recent[slot(rank, side)];
        return level != Levels.NONE && levels.rank(level) == rank ? level : findOrOpen(rank, side);
    }

    private void open(int level, long rank, int side) {
        nodes.use(levels.leaf(level), rank);
        sides[side].opened(level, rank);
    }

    private int slot(long rank, int side) {
        return ((int) rank << 1 | side) & recent.length - 1;
    }

    private int findOrOpen(long rank, int side) {
        int level = sides[side].find(rank);
        if (level == Levels.NONE) {
            level = sides[side].open(rank);
            if (++levelCount > recent.length / 2 && levels.claimRecent(recent.length)) {
                forgetLevels(recent.length * 2);
            }
        }
        recent[slot(rank, side)] = level;
        return level;
    }

    public void remove(int order) {
        remove(order, orders.sideIndex(order));
    }

    void remove(int order, int side) {
        if (countsPegs) {
            count(order, -1);
        }
        int level = orders.level(order);
        orders.level(order, Levels.NONE);
        orderCount--;
        if (levels.remove(level, order, orders)) {
            close(level, side);
        }
    }

    private void close(int level, int side) {
        long rank = levels.rank(level);
        if (nodes.idle(levels.leaf(level), rank) == 0) {
            forgetIdleNear(rank, side);
        } else {
            closeAmongOthers(level, side);
        }
    }

    private void closeAmongOthers(int level, int side) {
        sides[side].closed(level);
        if (!levels.mayKeepIdle()) {
            sides[side].removeIdle(level);
            forget(level, side);
        }
    }

    /** No level near this rank has orders: all of them are given up. */
    private void forgetIdleNear(long rank, int side) {
        int level;
        while ((level = sides[side].takeIdle(rank)) != Levels.NONE) {
            forget(level, side);
        }
    }

    private void forget(int level, int side) {
        int slot = slot(levels.rank(level), side);
        if (recent[slot] == level) {
            recent[slot] = Levels.NONE;
        }
        levels.free(level);
        levelCount--;
    }

    public void reduce(int order, long quantity) {
        orders.lowerLeaves(order, quantity);
        levels.subtract(orders.level(order), quantity);
    }

    /** Whether a taker with this limit would trade at once. Most would not. */
    public boolean isMarketable(boolean buy, long limit) {
        return isMarketable(buy ? 0 : 1, limit);
    }

    public boolean isMarketable(int side, long limit) {
        return sides[side ^ 1].isReachedBy(limit);
    }
}
