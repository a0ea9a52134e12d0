package org.tallystick.engine.book;

import java.util.Arrays;

/** Storage of all price levels, by handle. A level's quantity has 96 bits: the sum of its orders' does not fit 64. */
public final class Levels {
    public static final int NONE = -1;

    /** A level without orders is kept for its next use only while there are at most so many levels. */
    public static final int MOST_WITH_IDLE = 1 << 19;

    /** Most entries in one book's table of recent levels. */
    public static final int MOST_RECENT = 1 << 15;

    /** Most entries that the tables of all books grow by. Beyond that, books find more of their levels in the trie. */
    public static final int MOST_RECENT_IN_ALL = 1 << 23;

    private static final int RECORD_LONGS = 4;
    /** What orders the levels of a side, see {@link BookSide}. */
    private static final int RANK = 0;
    /** First order in the low half, last in the high half. */
    private static final int QUEUE = 1;
    /** Low 64 bits of the quantity. */
    private static final int QUANTITY = 2;
    /** Number of orders in the low half, high 32 bits of the quantity in the high half. */
    private static final int COUNT = 3;

    private static final long QUANTITY_HIGH_ONE = 1L << 32;

    private static final int LEAST_LEVELS = 1 << 11;

    private long[] levels = new long[LEAST_LEVELS * RECORD_LONGS];
    /** Leaf of the trie that holds each level. */
    private int[] leaves = new int[LEAST_LEVELS];

    /** Pegged orders of each level. It grows only as far as there have been any. */
    private int[] pegs = {};

    private int firstUnused;
    private int freeHead = NONE;
    private int allocated;
    private int recentEntries;

    public int allocate(long rank) {
        allocated++;
        int level = freeHead;
        if (level != NONE) {
            freeHead = (int) levels[at(level) + RANK];
        } else {
            level = firstUnused++;
            if (at(level) == levels.length) {
                levels = Arrays.copyOf(levels, levels.length * 2);
                leaves = Arrays.copyOf(leaves, leaves.length * 2);
            }
        }
        int at = at(level);
        levels[at + RANK] = rank;
        levels[at + QUEUE] = Orders.pack(Orders.NONE, Orders.NONE);
        levels[at + QUANTITY] = 0;
        levels[at + COUNT] = 0;
        return level;
    }

    public void free(int level) {
        levels[at(level) + RANK] = freeHead;
        freeHead = level;
        allocated--;
    }

    boolean mayKeepIdle() {
        return allocated <= MOST_WITH_IDLE;
    }

    /** Takes room to double a table of recent levels of this length; false if there is none. */
    boolean claimRecent(int length) {
        boolean hasRoom = length < MOST_RECENT && recentEntries + length <= MOST_RECENT_IN_ALL;
        recentEntries += hasRoom ? length : 0;
        return hasRoom;
    }

    void releaseRecent(int entries) {
        recentEntries -= entries;
    }

    private static int at(int level) {
        return level * RECORD_LONGS;
    }

    long rank(int level) {
        return levels[at(level) + RANK];
    }

    int leaf(int level) {
        return leaves[level];
    }

    void leaf(int level, int leaf) {
        leaves[level] = leaf;
    }

    public int head(int level) {
        return (int) levels[at(level) + QUEUE];
    }

    public int tail(int level) {
        return (int) (levels[at(level) + QUEUE] >>> 32);
    }

    public int count(int level) {
        return (int) levels[at(level) + COUNT];
    }

    void countPeg(int level, int change) {
        if (level >= pegs.length) {
            pegs = Arrays.copyOf(pegs, leaves.length);
        }
        pegs[level] += change;
    }

    boolean hasUnpegged(int level) {
        return count(level) > (level < pegs.length ? pegs[level] : 0);
    }

    /** Low 64 bits of the level's quantity. */
    public long quantityLow(int level) {
        return levels[at(level) + QUANTITY];
    }

    /** Bits of the level's quantity above the low 64. */
    public int quantityHigh(int level) {
        return (int) (levels[at(level) + COUNT] >>> 32);
    }

    /** The level's quantity, or 2^63 - 1 where it is more. */
    public long quantity(int level) {
        long low = quantityLow(level);
        return quantityHigh(level) != 0 || low < 0 ? Long.MAX_VALUE : low;
    }

    /** Puts an order, whose record is filled, at the back of a level; answers whether it is the only one there. */
    public boolean append(int level, int order, Orders orders) {
        long[] levels = this.levels;
        int at = at(level);
        orders.level(order, level);
        add(levels, at, orders.leavesQty(order));
        levels[at + COUNT]++;
        return link(levels, at + QUEUE, order, orders.links());
    }

    private static boolean link(long[] levels, int queueAt, int order, int[] links) {
        long queue = levels[queueAt];
        int tail = (int) (queue >>> 32);
        links[Orders.previousAt(order)] = tail;
        links[Orders.nextAt(order)] = Orders.NONE;
        if (tail == Orders.NONE) {
            levels[queueAt] = Orders.pack(order, order);
            return true;
        }
        links[Orders.nextAt(tail)] = order;
        levels[queueAt] = withHigh(queue, order);
        return false;
    }

    public boolean remove(int level, int order, Orders orders) {
        long[] levels = this.levels;
        int at = at(level);
        int[] links = orders.links();
        int previous = links[Orders.previousAt(order)];
        int next = links[Orders.nextAt(order)];
        subtract(levels, at, orders.leavesQty(order));
        levels[at + COUNT]--;
        return unlink(levels, at + QUEUE, previous, next, links);
    }

    private static boolean unlink(long[] levels, int queueAt, int previous, int next, int[] links) {
        if (previous == Orders.NONE) {
            if (next == Orders.NONE) {
                levels[queueAt] = Orders.pack(Orders.NONE, Orders.NONE);
                return true;
            }
            levels[queueAt] = withLow(levels[queueAt], next);
        } else {
            links[Orders.nextAt(previous)] = next;
        }
        if (next == Orders.NONE) {
            levels[queueAt] = withHigh(levels[queueAt], previous);
        } else {
            links[Orders.previousAt(next)] = previous;
        }
        return false;
    }

    static long withLow(long pair, int low) {
        return pair & ~0xFFFF_FFFFL | low & 0xFFFF_FFFFL;
    }

    private static long withHigh(long pair, int high) {
        return pair & 0xFFFF_FFFFL | (long) high << 32;
    }

    /** Lowers the level's quantity by a part of one of its orders. */
    public void subtract(int level, long quantity) {
        subtract(levels, at(level), quantity);
    }

    private static void add(long[] levels, int at, long quantity) {
        long sum = levels[at + QUANTITY] + quantity;
        if (isBelow(sum, quantity)) {
            levels[at + COUNT] += QUANTITY_HIGH_ONE;
        }
        levels[at + QUANTITY] = sum;
    }

    private static void subtract(long[] levels, int at, long quantity) {
        long before = levels[at + QUANTITY];
        if (isBelow(before, quantity)) {
            levels[at + COUNT] -= QUANTITY_HIGH_ONE;
            if (levels[at + COUNT] < 0) {
                throw new IllegalStateException(quantity + " is taken off a level that holds " + before);
            }
        }
        levels[at + QUANTITY] = before - quantity;
    }

    /** Without sign. The JDK's comparison has three results, and so a branch more. */
    static boolean isBelow(long number, long other) {
        return number + Long.MIN_VALUE < other + Long.MIN_VALUE;
    }

    public long memoryBytes() {
        return (long) levels.length * Long.BYTES + ((long) leaves.length + pegs.length + recentEntries) * Integer.BYTES;
    }
}
