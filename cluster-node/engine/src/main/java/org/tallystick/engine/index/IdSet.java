package org.tallystick.engine.index;

import java.util.Arrays;

/** A few ids in ascending order. Unlike a bit set, it costs no more as ids grow. */
public final class IdSet {
    private int[] ids = new int[64];
    private int count;

    public boolean isEmpty() {
        return count == 0;
    }

    public void add(int id) {
        if (count == 0 || ids[count - 1] != id) {
            insert(id);
        }
    }

    private void insert(int id) {
        int place = ~Arrays.binarySearch(ids, 0, count, id);
        if (place >= 0) {
            if (count == ids.length) {
                ids = Arrays.copyOf(ids, 2 * count);
            }
            System.arraycopy(ids, place, ids, place + 1, count - place);
            ids[place] = id;
            count++;
        }
    }

    /** The next greater id, or 0. */
    public int next(int id) {
        int found = Arrays.binarySearch(ids, 0, count, id);
        int place = found < 0 ? ~found : found + 1;
        return place < count ? ids[place] : 0;
    }

    public void clear() {
        count = 0;
    }
}
