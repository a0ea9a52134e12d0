package org.tallystick.engine.book;

import java.util.function.IntConsumer;

/**
 * One side of one instrument's book: its price levels in order, each a queue in time priority, the best one at hand.
 *
 * <p>Levels are held by rank, an unsigned number: the price in ticks, counted up from the least number for buys and down
 * from the greatest for sells, so that on both sides a greater rank is a better price and no step asks which side it is.
 */
public final class BookSide {
    /** Turns a price in ticks into a rank and back, see {@link #flip(int)}. */
    private final long flip;
    /** Turned on and off by exclusive or: the order of prices is that of their negations for sells. */
    private final long negation;

    private long tickSize;
    private final Levels levels;
    private final Orders orders;
    private final PriceTrie trie;

    private int best = Levels.NONE;
    /** Rank and negated price of the best level; without meaning where there is none. */
    private long bestRank;

    private long bestNegated;

    BookSide(boolean buy, long tickSize, Orders orders, Levels levels, TrieNodes nodes) {
        this.flip = flip(buy ? 0 : 1);
        this.negation = buy ? 0 : -1;
        this.tickSize = tickSize;
        this.orders = orders;
        this.levels = levels;
        this.trie = new PriceTrie(nodes);
    }

    /** Best level, or {@link Levels#NONE}. */
    public int best() {
        return best;
    }

    public boolean isEmpty() {
        return best == Levels.NONE;
    }

    /** Price of the best level; only where there is one. */
    public long bestPrice() {
        return bestNegated ^ negation;
    }

    public long price(int level) {
        return (levels.rank(level) ^ flip) * tickSize;
    }

    /** The open quantity of a level, or 2^63 - 1 where it is more. */
    public long quantity(int level) {
        return levels.quantity(level);
    }

    long bestUnpeggedPrice() {
        if (best != Levels.NONE && levels.hasUnpegged(best)) {
            return bestPrice();
        }
        int level = trie.lastUnpegged(levels);
        return level == Levels.NONE ? Orders.NO_PRICE : price(level);
    }

    void onUnpegged(long rank) {
        trie.onUnpegged(rank);
    }

    /** Next level away from the best, or {@link Levels#NONE}. */
    public int worse(int level) {
        return trie.lower(levels.rank(level));
    }

    /** Next level towards the best, or {@link Levels#NONE}. */
    public int better(int level) {
        return trie.higher(levels.rank(level));
    }

    /** Whether a taker of the other side with this limit would trade with the best level. */
    public boolean isReachedBy(long limit) {
        return best != Levels.NONE && bestNegated >= (limit ^ negation);
    }

    public boolean isWithin(long limit, long price) {
        return (price ^ negation) >= (limit ^ negation);
    }

    /** What turns a price in ticks into a rank, by exclusive or: the sign for side 0, buys, all other bits for side 1, sells. */
    public static long flip(int sideIndex) {
        return Long.MIN_VALUE ^ -sideIndex;
    }

    /** Level at a rank, also one without orders, or {@link Levels#NONE}. */
    public int find(long rank) {
        return trie.find(rank);
    }

    public int open(long rank) {
        int level = levels.allocate(rank);
        levels.leaf(level, trie.insert(rank, level));
        return level;
    }

    void opened(int level, long rank) {
        if (best == Levels.NONE || Levels.isBelow(bestRank, rank)) {
            best(level);
        }
    }

    private void best(int level) {
        best = level;
        if (level != Levels.NONE) {
            bestRank = levels.rank(level);
            bestNegated = price(level) ^ negation;
        }
    }

    /** A level has no orders any more, but levels near it have. */
    public void closed(int level) {
        if (level == best) {
            best(trie.last());
        }
    }

    /** Takes out a level that was {@link #closed}. */
    void removeIdle(int level) {
        trie.remove(levels.rank(level));
    }

    /** Takes out any of the levels near a rank, of which none has orders; {@link Levels#NONE} where there are no more. */
    int takeIdle(long rank) {
        int level = trie.takeIdle(rank);
        if (level == Levels.NONE) {
            trie.remove(rank);
            if (best != Levels.NONE && bestRank >>> TrieNodes.FANOUT_BITS == rank >>> TrieNodes.FANOUT_BITS) {
                best(trie.last());
            }
        }
        return level;
    }

    /** The order with the highest priority, of a side that is not empty. */
    public int firstOrder() {
        return levels.head(best);
    }

    /** Visits all orders from the best level on, each level by priority. */
    public void forEachOrder(IntConsumer visitor) {
        for (int level = best; level != Levels.NONE; level = worse(level)) {
            for (int order = levels.head(level); order != Orders.NONE; order = orders.next(order)) {
                visitor.accept(order);
            }
        }
    }

    /** Only while it has no level. */
    void tickSize(long size) {
        tickSize = size;
    }
}
