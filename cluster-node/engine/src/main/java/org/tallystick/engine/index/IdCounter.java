package org.tallystick.engine.index;

/** Gives ids that never repeat across shards: the shard in the high 12 of 63 bits, then a counter from 1. */
public final class IdCounter {
    public static final int COUNTER_BITS = 51;

    private long next = 1;

    /** Begins with the first id of a shard. */
    public void begin(int shard) {
        next = idOf(shard, 1);
    }

    public static long idOf(int shard, long counter) {
        return ((long) shard << COUNTER_BITS) + counter;
    }

    public static boolean isNext(int shard, long id) {
        return id > (long) shard << COUNTER_BITS && id >>> COUNTER_BITS == shard;
    }

    /** An id without its shard. */
    public static long counterOf(long id) {
        return id & (1L << COUNTER_BITS) - 1;
    }

    public void restore(long nextId) {
        next = nextId;
    }

    public long take() {
        return next++;
    }

    public long next() {
        return next;
    }
}
