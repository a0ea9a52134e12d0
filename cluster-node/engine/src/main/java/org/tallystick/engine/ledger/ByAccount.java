package org.tallystick.engine.ledger;

import java.util.Arrays;

/** Values by account id, in pages. A lookup needs no hash, and a walk goes by ascending id. */
public final class ByAccount<T> {
    private static final int PAGE_BITS = 6;
    private static final int PAGE_SIZE = 1 << PAGE_BITS;

    private Object[][] pages = {};

    /** Of each page, a bit for each value that it has. */
    private long[] used = {};

    private int count;

    @SuppressWarnings("unchecked")
    static <T> ByAccount<T>[] pair(ByAccount<T> first, ByAccount<T> second) {
        return (ByAccount<T>[]) new ByAccount<?>[] {first, second};
    }

    /** Null where the account has none. */
    @SuppressWarnings("unchecked")
    public T get(int accountId) {
        int page = accountId >>> PAGE_BITS;
        return page < pages.length && pages[page] != null ? (T) pages[page][accountId & PAGE_SIZE - 1] : null;
    }

    /** The value of the next greater account id that has one, or null. */
    public T after(int accountId) {
        long wanted = -1L << accountId + 1;
        for (int page = accountId + 1 >>> PAGE_BITS; page < used.length; page++) {
            if ((used[page] & wanted) != 0) {
                return get(page * PAGE_SIZE + Long.numberOfTrailingZeros(used[page] & wanted));
            }
            wanted = -1L;
        }
        return null;
    }

    /** As {@link #get}, without a look at the value. */
    boolean has(int accountId) {
        return accountId >>> PAGE_BITS < used.length && (used[accountId >>> PAGE_BITS] & 1L << accountId) != 0;
    }

    public int count() {
        return count;
    }

    void add(int accountId, T value) {
        int page = accountId >>> PAGE_BITS;
        if (page >= pages.length) {
            pages = Arrays.copyOf(pages, page + 1 + page / 4);
            used = Arrays.copyOf(used, pages.length);
        }
        if (pages[page] == null) {
            pages[page] = new Object[PAGE_SIZE];
        }
        pages[page][accountId & PAGE_SIZE - 1] = value;
        used[page] |= 1L << accountId;
        count++;
    }

    void remove(int accountId) {
        pages[accountId >>> PAGE_BITS][accountId & PAGE_SIZE - 1] = null;
        used[accountId >>> PAGE_BITS] &= ~(1L << accountId);
        count--;
    }

    /** Gives back the memory of a table that is empty for good. */
    void release() {
        pages = new Object[0][];
        used = new long[0];
    }
}
