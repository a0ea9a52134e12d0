package org.tallystick.engine.ledger;

import org.tallystick.engine.book.Rows;
import org.tallystick.engine.book.SideTable;

/**
 * A set of numbers, stored as ranges that neither overlap nor touch. Each range is a row of a table that many sets share.
 * The rows form an AVL tree, because a client chooses the numbers, and a list in the order of their last use.
 */
public final class RangeSet {
    static final int COLUMNS = 5;

    private static final int NONE = SideTable.NONE;
    private static final int FIRST = 0;
    private static final int LAST = 1;
    private static final int LAST_USED = 2;

    // The last two columns hold these signed fields, each named by its bit offset in the row.
    private static final int FIELD_BITS = 24;
    private static final int LEFT = 3 * Long.SIZE;
    private static final int RIGHT = LEFT + FIELD_BITS;
    private static final int HEIGHT = RIGHT + FIELD_BITS;
    private static final int OLDER = 4 * Long.SIZE;
    private static final int NEWER = OLDER + FIELD_BITS;

    private final SideTable rows;
    private int root = NONE;
    private int oldest = NONE;
    private int newest = NONE;
    private int size;

    /** Receives a range, both ends included, and the time at which its newest number was added. */
    @FunctionalInterface
    public interface Visitor {
        void onRange(long first, long last, long lastUsedNs);
    }

    /** Reads the ranges that a set had, the least recently used first. */
    public static final class Cursor {
        private final Rows rows;
        private int row;
        private int remaining;

        private Cursor(Rows rows, RangeSet set) {
            this.rows = rows;
            row = set.oldest;
            remaining = set.size;
        }

        public int remaining() {
            return remaining;
        }

        public void next(Visitor visitor) {
            visit(rows, row, visitor);
            row = field(rows, row, NEWER);
            remaining--;
        }
    }

    /** The table must stay below 2^23 rows. */
    RangeSet(SideTable rows) {
        this.rows = rows;
    }

    /** The number of ranges. */
    int size() {
        return size;
    }

    int height() {
        return heightOf(root);
    }

    boolean contains(long number) {
        return overlapping(number, number) != NONE;
    }

    /** Whether a range overlaps one of the set, or is next to one. */
    boolean touches(long first, long last) {
        return overlapping(before(first), after(last)) != NONE;
    }

    /** Adds a range that overlaps none, and merges it with its neighbours. Times must not fall. */
    void add(long first, long last, long nowNs) {
        long from = absorb(overlapping(before(first), first), FIRST, first);
        long to = absorb(overlapping(last, after(last)), LAST, last);
        int row = rows.allocate();
        rows.set(row, FIRST, from);
        rows.set(row, LAST, to);
        rows.set(row, LAST_USED, nowNs);
        set(row, LEFT, NONE);
        set(row, RIGHT, NONE);
        set(row, HEIGHT, 1);
        root = insert(root, row);
        join(newest, row);
        join(row, NONE);
        size++;
    }

    /** Whether a range was last used at this time or earlier. */
    boolean hasUnusedSince(long timeNs) {
        return size > 0 && rows.get(oldest, LAST_USED) <= timeNs;
    }

    boolean wasUsedAfter(long timeNs) {
        return size > 0 && rows.get(newest, LAST_USED) > timeNs;
    }

    void setTimeBack(long nowNs) {
        for (int row = newest; row != NONE && rows.get(row, LAST_USED) > nowNs; row = get(row, OLDER)) {
            rows.set(row, LAST_USED, nowNs);
        }
    }

    void removeOldest(Visitor visitor) {
        visit(rows, oldest, visitor);
        remove(oldest);
    }

    /** Reads from the table, or from a copy of it that was just made. */
    Cursor cursor(Rows from) {
        return new Cursor(from, this);
    }

    private static long before(long number) {
        return Math.min(number, number - 1);
    }

    private static long after(long number) {
        return Math.max(number, number + 1);
    }

    private int overlapping(long first, long last) {
        int row = root;
        while (row != NONE && (last < rows.get(row, FIRST) || first > rows.get(row, LAST))) {
            row = get(row, last < rows.get(row, FIRST) ? LEFT : RIGHT);
        }
        return row;
    }

    /** Removes a neighbour, if there is one, and returns the end of the merged range. */
    private long absorb(int neighbour, int end, long ownEnd) {
        if (neighbour == NONE) {
            return ownEnd;
        }
        long merged = rows.get(neighbour, end);
        remove(neighbour);
        return merged;
    }

    private void remove(int row) {
        root = delete(root, row);
        join(get(row, OLDER), get(row, NEWER));
        rows.free(row);
        size--;
    }

    private void join(int older, int newer) {
        if (older == NONE) {
            oldest = newer;
        } else {
            set(older, NEWER, newer);
        }
        if (newer == NONE) {
            newest = older;
        } else {
            set(newer, OLDER, older);
        }
    }

    /** Returns the new root of the subtree, as do the next three. */
    private int insert(int tree, int row) {
        if (tree == NONE) {
            return row;
        }
        int side = sideOf(row, tree);
        int child = insert(get(tree, side), row);
        set(tree, side, child);
        return heightOf(child) < heightOf(tree) ? tree : balance(tree);
    }

    private int delete(int tree, int row) {
        if (tree != row) {
            int side = sideOf(row, tree);
            set(tree, side, delete(get(tree, side), row));
            return balance(tree);
        }
        int successor = get(row, RIGHT);
        if (successor == NONE || get(row, LEFT) == NONE) {
            return successor == NONE ? get(row, LEFT) : successor;
        }
        while (get(successor, LEFT) != NONE) {
            successor = get(successor, LEFT);
        }
        set(successor, RIGHT, delete(get(row, RIGHT), successor));
        set(successor, LEFT, get(row, LEFT));
        return balance(successor);
    }

    private int balance(int tree) {
        int tall = lean(tree, LEFT) > 0 ? LEFT : RIGHT;
        if (lean(tree, tall) <= 1) {
            return measure(tree);
        }
        if (lean(get(tree, tall), tall) < 0) {
            set(tree, tall, raise(get(tree, tall), opposite(tall)));
        }
        return raise(tree, tall);
    }

    /** Rotates the child on one side to the top. */
    private int raise(int tree, int side) {
        int child = get(tree, side);
        set(tree, side, get(child, opposite(side)));
        set(child, opposite(side), measure(tree));
        return measure(child);
    }

    private int measure(int tree) {
        set(tree, HEIGHT, 1 + Math.max(heightOf(get(tree, LEFT)), heightOf(get(tree, RIGHT))));
        return tree;
    }

    private int lean(int tree, int side) {
        return heightOf(get(tree, side)) - heightOf(get(tree, opposite(side)));
    }

    private int heightOf(int tree) {
        return tree == NONE ? 0 : get(tree, HEIGHT);
    }

    private int sideOf(int row, int tree) {
        return rows.get(row, FIRST) < rows.get(tree, FIRST) ? LEFT : RIGHT;
    }

    private static int opposite(int side) {
        return LEFT + RIGHT - side;
    }

    private int get(int row, int field) {
        return field(rows, row, field);
    }

    private void set(int row, int field, long value) {
        int column = field / Long.SIZE;
        int shift = field % Long.SIZE;
        long mask = (1L << FIELD_BITS) - 1 << shift;
        rows.set(row, column, rows.get(row, column) & ~mask | value << shift & mask);
    }

    private static int field(Rows rows, int row, int field) {
        int bits = (int) (rows.get(row, field / Long.SIZE) >> field % Long.SIZE);
        return bits << Integer.SIZE - FIELD_BITS >> Integer.SIZE - FIELD_BITS;
    }

    private static void visit(Rows rows, int row, Visitor visitor) {
        visitor.onRange(rows.get(row, FIRST), rows.get(row, LAST), rows.get(row, LAST_USED));
    }
}
