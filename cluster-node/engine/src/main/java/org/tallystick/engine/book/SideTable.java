package org.tallystick.engine.book;

import java.util.Arrays;
import java.util.function.ObjIntConsumer;

/** Rows of longs for what is seldom needed. It grows by chunks, so that growth copies no row; freed rows are used again. */
public final class SideTable implements Rows {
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
        reserve(firstUnused + 1);
        return firstUnused++;
    }

    /** Takes the memory for so many rows in all. */
    public void reserve(int rows) {
        for (int chunk = firstUnused >>> CHUNK_BITS; chunk <= rows - 1 >>> CHUNK_BITS; chunk++) {
            if (chunk == chunks.length) {
                chunks = Arrays.copyOf(chunks, chunk * 2);
            }
            if (chunks[chunk] == null) {
                chunks[chunk] = new long[CHUNK_ROWS * columns];
            }
        }
    }

    public void free(int row) {
        set(row, 0, freeHead);
        freeHead = row;
    }

    @Override
    public long get(int row, int column) {
        return chunks[row >>> CHUNK_BITS][(row & CHUNK_ROWS - 1) * columns + column];
    }

    public void set(int row, int column, long value) {
        chunks[row >>> CHUNK_BITS][(row & CHUNK_ROWS - 1) * columns + column] = value;
    }

    /** The array that holds a row, for those who write several of its columns. */
    public long[] chunkOf(int row) {
        return chunks[row >>> CHUNK_BITS];
    }

    /** Where a row begins in that array. */
    public int offsetOf(int row) {
        return (row & CHUNK_ROWS - 1) * columns;
    }

    public int columns() {
        return columns;
    }

    /** Visits the arrays that hold the rows, one behind the other, each with the number of longs that were ever used. */
    public void forEachChunk(ObjIntConsumer<long[]> visitor) {
        for (int first = 0; first < firstUnused; first += CHUNK_ROWS) {
            visitor.accept(chunks[first >>> CHUNK_BITS], Math.min(CHUNK_ROWS, firstUnused - first) * columns);
        }
    }

    public long memoryBytes() {
        return (long) firstUnused * columns * Long.BYTES;
    }
}
