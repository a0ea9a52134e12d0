package org.tallystick.engine.index;

import java.util.function.IntToLongFunction;

/**
 * Gives the rows of a table by group, then by account id, in short steps. So a snapshot's pause need not copy any index.
 * Both ids are below 2^20, and there are fewer than 2^23 rows.
 */
public final class SortedRows {
    public static final int NONE = -1;

    private static final int ROW_BITS = 23;
    private static final int ID_BITS = 20;
    private static final int ROWS_PER_STEP = 256;

    private final int count;
    private final IntToLongFunction keys;
    private final LongHeap heap;
    private int scanned;

    /** {@code keys} gives the {@link #key} of each row. A row with a negative id is left out. */
    public SortedRows(int count, IntToLongFunction keys) {
        this.count = count;
        this.keys = keys;
        heap = new LongHeap(count, Long::compare);
    }

    public static long key(int groupId, int accountId) {
        return (long) groupId << Integer.SIZE | Integer.toUnsignedLong(accountId);
    }

    /** Reads some more keys; false once it has all, and {@link #next} may be called. */
    public boolean scan() {
        for (int end = Math.min(count, scanned + ROWS_PER_STEP); scanned < end; scanned++) {
            long key = keys.applyAsLong(scanned);
            if (key >= 0 && (int) key >= 0) {
                heap.add((key >>> Integer.SIZE << ID_BITS | (int) key) << ROW_BITS | scanned);
            }
        }
        return scanned < count;
    }

    /** The next row of a group, or {@link #NONE}. All lower groups must have been read to their end. */
    public int next(int groupId) {
        return heap.isEmpty() || heap.first() >>> ID_BITS + ROW_BITS != groupId
                ? NONE
                : (int) heap.remove() & (1 << ROW_BITS) - 1;
    }
}
