package org.tallystick.engine.ledger;

import java.util.Arrays;

/** Rows of an {@link ExactTable} by a positive id, in pages. A lookup needs no hash, and a walk goes by ascending id. */
public class RowIndex {
    private static final int PAGE_BITS = 6;
    private static final int PAGE_SIZE = 1 << PAGE_BITS;

    private int[][] pages = {};

    /** Of each page, a bit for each row that it has. */
    private long[] used = {};

    private int count;

    /** {@link ExactTable#NONE} where the id has none. */
    final int row(int id) {
        int page = id >>> PAGE_BITS;
        return page < pages.length && pages[page] != null ? pages[page][id & PAGE_SIZE - 1] : ExactTable.NONE;
    }

    /** The next greater id that has a row, or 0. */
    final int nextId(int id) {
        long wanted = -1L << id + 1;
        for (int page = id + 1 >>> PAGE_BITS; page < used.length; page++) {
            if ((used[page] & wanted) != 0) {
                return page * PAGE_SIZE + Long.numberOfTrailingZeros(used[page] & wanted);
            }
            wanted = -1L;
        }
        return 0;
    }

    final boolean has(int id) {
        return id >>> PAGE_BITS < used.length && (used[id >>> PAGE_BITS] & 1L << id) != 0;
    }

    public final int count() {
        return count;
    }

    final void add(int id, int row) {
        int page = id >>> PAGE_BITS;
        if (page >= pages.length) {
            pages = Arrays.copyOf(pages, page + 1 + page / 4);
            used = Arrays.copyOf(used, pages.length);
        }
        if (pages[page] == null) {
            pages[page] = new int[PAGE_SIZE];
        }
        pages[page][id & PAGE_SIZE - 1] = row;
        used[page] |= 1L << id;
        count++;
    }

    final void remove(int id) {
        pages[id >>> PAGE_BITS][id & PAGE_SIZE - 1] = ExactTable.NONE;
        used[id >>> PAGE_BITS] &= ~(1L << id);
        count--;
    }

    /** Gives back the page of an id that will not return, if it is empty. */
    final void retire(int id) {
        if (id >>> PAGE_BITS < used.length && used[id >>> PAGE_BITS] == 0) {
            pages[id >>> PAGE_BITS] = null;
        }
    }

    /** Gives back the memory of an index that is empty for good. */
    final void release() {
        pages = new int[0][];
        used = new long[0];
    }
}
