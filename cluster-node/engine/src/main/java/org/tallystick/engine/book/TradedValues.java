package org.tallystick.engine.book;

import java.util.Arrays;
import java.util.function.IntToLongFunction;

/**
 * Price times quantity, summed over an order's fills, in 128 bits. Only the orders of gateways' sessions have it. A row stands at its
 * order's handle and names the order, so the end of an order costs nothing.
 */
public final class TradedValues {
    // The columns of a row.
    public static final int ORDER_ID = 0;
    public static final int LOW = 1;
    public static final int HIGH = 2;
    public static final int COLUMNS = 3;

    private static final int PAGE_ROWS = 1 << 10;

    private final IntToLongFunction orderIds;
    private long[][] pages = {};

    /** The function gives the id of the order that has a handle, and 0 for a free one. */
    TradedValues(IntToLongFunction orderIds) {
        this.orderIds = orderIds;
    }

    /** Whether all fills of a live order are counted, and it has any. */
    public boolean has(int order) {
        int page = order / PAGE_ROWS;
        return page < pages.length
                && pages[page] != null
                && get(order, ORDER_ID) != 0
                && get(order, ORDER_ID) == orderIds.applyAsLong(order);
    }

    /** Of an order that it {@link #has}. */
    public long get(int order, int column) {
        return pages[order / PAGE_ROWS][order % PAGE_ROWS * COLUMNS + column];
    }

    /** Counts a fill, unless earlier ones of its order were not counted. */
    public void add(int order, long price, long quantity, boolean isFirst) {
        long low = price * quantity;
        long high = Math.multiplyHigh(price, quantity);
        if (isFirst) {
            set(order, low, high);
        } else if (has(order)) {
            long sum = get(order, LOW) + low;
            set(order, sum, get(order, HIGH) + high + (Long.compareUnsigned(sum, low) < 0 ? 1 : 0));
        }
    }

    public void set(int order, long low, long high) {
        int page = order / PAGE_ROWS;
        if (page >= pages.length) {
            pages = Arrays.copyOf(pages, 2 * page + 1);
        }
        if (pages[page] == null) {
            pages[page] = new long[PAGE_ROWS * COLUMNS];
        }
        int at = order % PAGE_ROWS * COLUMNS;
        pages[page][at + ORDER_ID] = orderIds.applyAsLong(order);
        pages[page][at + LOW] = low;
        pages[page][at + HIGH] = high;
    }

    /** Copies the rows of the live orders into a table, and returns how many they are. */
    public int copyTo(SideTable table) {
        int count = 0;
        for (int page = 0; page < pages.length; page++) {
            for (int i = 0; pages[page] != null && i < PAGE_ROWS; i++) {
                if (has(page * PAGE_ROWS + i)) {
                    int row = table.allocate();
                    System.arraycopy(pages[page], i * COLUMNS, table.chunkOf(row), table.offsetOf(row), COLUMNS);
                    count++;
                }
            }
        }
        return count;
    }
}
