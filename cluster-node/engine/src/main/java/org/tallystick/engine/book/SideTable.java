package org.tallystick.engine.book;

import java.util.Arrays;

/** Rows of longs for what is seldom needed. It grows by chunks, so that growth copies no row; freed rows are used again. */
public final class SideTable {
    public static final int NONE = -1;
    private static final int CHUNK_BITS = 10;
    private static final int CHUNK_ROWS = 1 << CHUNK_BITS;

    private final int columns;
    private long[][] chunks = new long[1][];
    private int firstUnused;
    private int freeHead = NONE;

    public SideTable(int columns) {
        this.columns = columns;
    }

    /** A row with any content. */
    public int allocate() {
        int row = freeHead;
        if (row != NONE) {
            freeHead = (int) get(row, 0);
            return row;
        }
        int chunk = firstUnused >>> CHUNK_BITS;
        if (chunk == chunks.length) {
            chunks = Arrays.copyOf(chunks, chunk * 2);
        }
        if (chunks[chunk] == null) {
            chunks[chunk] = new long[CHUNK_ROWS * columns];
        }
        return firstUnused++;
    }

    public void free(int row) {
        set(row, 0, freeHead);
        freeHead = row;
    }

    public long get(int row, int column) {
        return chunks[row >>> CHUNK_BITS][(row & CHUNK_ROWS - 1) * columns + column];
    }

    public void set(int row, int column, long value) {
        chunks[row >>> CHUNK_BITS][(row & CHUNK_ROWS - 1) * columns + column] = value;
    }

    long memoryBytes() {
        return (long) firstUnused * columns * Long.BYTES;
    }
}
