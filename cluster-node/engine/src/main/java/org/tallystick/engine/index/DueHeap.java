package org.tallystick.engine.index;

import java.util.Arrays;

/** Handles by time, then by order id, the earliest first: a binary heap from which any handle can be taken. */
public final class DueHeap {
    /** A heap with room for more than so many times its entries shrinks, unless all heaps together are small. */
    public static final int MOST_ROOM_FOR_AN_ENTRY = 3;

    /** Where each handle stands in its heap; heaps whose handles differ share one. */
    public static final class Places {
        /** Heaps that share their places keep room for so many entries in all without shrinking. */
        public static final int KEPT_ENTRIES = 1 << 17;

        private int[] byHandle = {};
        /** Entries by which these heaps have grown. */
        private long room;

        private void set(int handle, int place) {
            if (handle >= byHandle.length) {
                byHandle = Arrays.copyOf(byHandle, Math.max(handle + 1, byHandle.length * 2));
            }
            byHandle[handle] = place;
        }
    }

    private static final int TIME = 0;
    private static final int ORDER_ID = 1;
    private static final int HANDLE = 2;
    private static final int ENTRY_LONGS = 3;

    private final Places places;
    private long[] entries = new long[ENTRY_LONGS];
    private int size;

    public DueHeap(Places places) {
        this.places = places;
    }

    public boolean isDue(long nowNs) {
        return size > 0 && entries[TIME] <= nowNs;
    }

    /** The greatest time where it is empty. */
    public long firstTimeNs() {
        return size > 0 ? entries[TIME] : Long.MAX_VALUE;
    }

    /** Only where there is one. */
    public int first() {
        return (int) entries[HANDLE];
    }

    /** Lets a handle stand for the first entry of another heap, if that has one. */
    public void addFor(int handle, DueHeap other) {
        if (other.size > 0) {
            add(handle, other.entries[TIME], other.entries[ORDER_ID]);
        }
    }

    public void add(int handle, long timeNs, long orderId) {
        if (size * ENTRY_LONGS == entries.length) {
            resize(size * 2);
        }
        sift(size++, handle, timeNs, orderId);
    }

    /** Takes a handle out, if it is here. */
    public void remove(int handle) {
        int place = handle < places.byHandle.length ? places.byHandle[handle] : size;
        if (place < size && get(place, HANDLE) == handle && place != --size) {
            sift(place, (int) get(size, HANDLE), get(size, TIME), get(size, ORDER_ID));
        }
        if (places.room > Places.KEPT_ENTRIES && capacity() > size * MOST_ROOM_FOR_AN_ENTRY + 1) {
            resize(size + size / 2 + 1);
        }
    }

    /** Returns the room of an empty heap . */
    public void release() {
        resize(1);
    }

    int capacity() {
        return entries.length / ENTRY_LONGS;
    }

    private void resize(int capacity) {
        places.room += capacity - capacity();
        entries = Arrays.copyOf(entries, capacity * ENTRY_LONGS);
    }

    /** Puts an entry where it belongs, above or below a place that is free. */
    private void sift(int free, int handle, long timeNs, long orderId) {
        int place = free;
        while (place > 0 && !isBefore((place - 1) / 2, timeNs, orderId)) {
            place = move((place - 1) / 2, place);
        }
        for (int child = 2 * place + 1; child < size; child = 2 * place + 1) {
            boolean isRight = child + 1 < size && isBefore(child + 1, get(child, TIME), get(child, ORDER_ID));
            int earlier = isRight ? child + 1 : child;
            if (!isBefore(earlier, timeNs, orderId)) {
                break;
            }
            place = move(earlier, place);
        }
        put(place, handle, timeNs, orderId);
    }

    private boolean isBefore(int place, long timeNs, long orderId) {
        long time = get(place, TIME);
        return time < timeNs || time == timeNs && get(place, ORDER_ID) < orderId;
    }

    /** Answers the place that is free then. */
    private int move(int from, int to) {
        put(to, (int) get(from, HANDLE), get(from, TIME), get(from, ORDER_ID));
        return from;
    }

    private void put(int place, int handle, long timeNs, long orderId) {
        entries[place * ENTRY_LONGS + TIME] = timeNs;
        entries[place * ENTRY_LONGS + ORDER_ID] = orderId;
        entries[place * ENTRY_LONGS + HANDLE] = handle;
        places.set(handle, place);
    }

    private long get(int place, int field) {
        return entries[place * ENTRY_LONGS + field];
    }
}
