package org.tallystick.engine.book;

import java.util.Arrays;

/**
 * Hash table of handles: heads of chains in one array, links in another, by handle, each beside 32 bits of its key's
 * hash, so growing reads no keys. Runs of 256 neighbouring keys stand side by side, for ids given in sequence.
 * Nothing iterates over it: its order never shows.
 */
public final class HandleTable {
    public static final int NONE = -1;
    private static final int RUN_BITS = 8;
    private static final int RUN_MASK = (1 << RUN_BITS) - 1;
    private static final long MIXER = 0xD6E8_FEB8_6659_FD93L;
    private static final int LEAST_CAPACITY = 1 << 10;

    // A link: the hash in the high half, then one bit of a handle that is held, then the next handle + 1, or 0.
    private static final long HELD = 1L << 31;
    private static final int NEXT_MASK = (1 << 31) - 1;

    private final long seed;
    /** Handle + 1 at the head of each chain, or 0. */
    private int[] heads = new int[LEAST_CAPACITY];

    private long[] links = new long[Orders.LEAST_ORDERS];
    private int mask = LEAST_CAPACITY - 1;
    private int size;

    /** The seed may be any: results do not depend on it. */
    public HandleTable(long seed) {
        this.seed = seed;
    }

    public int hash(long key, long discriminator) {
        long run = (key >>> RUN_BITS ^ seed) + discriminator * 0x9E37_79B9_7F4A_7C15L;
        // Both halves of one product of 128 bits: every bit of the run reaches the low bits, and the multiplications
        // overlap.
        long mixed = Math.multiplyHigh(run, MIXER) ^ run * MIXER;
        return (int) (mixed ^ mixed >>> 32) ^ (int) key & RUN_MASK;
    }

    /** First handle to look at for a hash, or {@link #NONE}. */
    public int first(int hash) {
        return firstOf(heads[hash & mask], hash);
    }

    /** Handle to look at after another one of the same hash, or {@link #NONE}. */
    public int next(int handle, int hash) {
        return firstOf((int) links[handle] & NEXT_MASK, hash);
    }

    private int firstOf(int chain, int hash) {
        int at = chain;
        while (at != 0 && (int) (links[at - 1] >>> 32) != hash) {
            at = (int) links[at - 1] & NEXT_MASK;
        }
        return at - 1;
    }

    public void insert(int hash, int handle) {
        if (++size * 2L > heads.length || handle >= links.length) {
            growFor(handle);
        }
        link(hash, handle);
    }

    private void growFor(int handle) {
        if (handle >= links.length) {
            links = Arrays.copyOf(links, Math.max(handle + 1, links.length + links.length / 2));
        }
        if (size * 2L > heads.length) {
            rehash(heads.length * 2);
        }
    }

    private void link(int hash, int handle) {
        int slot = hash & mask;
        links[handle] = (long) hash << 32 | HELD | heads[slot];
        heads[slot] = handle + 1;
    }

    /** Makes room for the handles below a count at once. */
    public void reserve(int count) {
        if (count * 2L > heads.length) {
            rehash(Integer.highestOneBit(count - 1) * 4);
            links = Arrays.copyOf(links, Math.max(links.length, heads.length / 2));
        }
    }

    private void rehash(int capacity) {
        heads = new int[capacity];
        mask = heads.length - 1;
        for (int handle = 0; handle < links.length; handle++) {
            if ((links[handle] & HELD) != 0) {
                link((int) (links[handle] >>> 32), handle);
            }
        }
    }

    public void remove(int handle) {
        long link = links[handle];
        links[handle] = 0;
        size--;
        unlink((int) (link >>> 32) & mask, handle + 1, (int) link & NEXT_MASK);
    }

    private void unlink(int slot, int entry, int after) {
        if (heads[slot] == entry) {
            heads[slot] = after;
        } else {
            unlinkBehind(heads[slot], entry, after);
        }
    }

    private void unlinkBehind(int head, int entry, int after) {
        int at = head;
        int next;
        while ((next = (int) links[at - 1] & NEXT_MASK) != entry) {
            at = next;
        }
        links[at - 1] += after - entry;
    }

    public int size() {
        return size;
    }

    public long memoryBytes() {
        return (long) heads.length * Integer.BYTES + (long) links.length * Long.BYTES;
    }

    /** The first handle of a hash's chain, whatever its key, or 0. For a prefetch. */
    public int likelyHandle(int hash) {
        return Math.max(0, heads[hash & mask] - 1);
    }

    /** Reads the link of any handle. */
    public long prefetch(int handle) {
        return links[Math.min(handle, links.length - 1)];
    }
}
