package org.tallystick.engine.session;

import org.agrona.BitUtil;

/**
 * The room that all report rings share: {@value #MIN_CAPACITY} bytes for every session that can exist, and what the
 * total leaves beyond that for the rings that ask first. A ring never shrinks.
 */
public final class RingBudget {
    /** Capacity in bytes of a ring that holds its first report; the least bound of one session's ring. */
    public static final int MIN_CAPACITY = 4096;

    public static final int MAX_CAPACITY = 1 << 30;

    private final int capacityPerSession;

    private long growthLeft;
    private long bytes;

    /** Takes the bounds of the genesis, for which {@link #isSufficient} says yes. */
    public RingBudget(long bytesPerSession, long bytesTotal, int maxSessions) {
        if (!isSufficient(bytesPerSession, bytesTotal, maxSessions)) {
            throw new IllegalArgumentException("ring bytes " + bytesPerSession + " a session and " + bytesTotal
                    + " in all do not serve " + maxSessions + " sessions");
        }
        this.capacityPerSession = (int) bytesPerSession & -ReportRing.ALIGNMENT;
        this.growthLeft = bytesTotal - (long) maxSessions * MIN_CAPACITY;
    }

    /** Whether these bounds can be: {@value #MIN_CAPACITY} bytes or more for each session, in one ring and in all. */
    public static boolean isSufficient(long bytesPerSession, long bytesTotal, int maxSessions) {
        return bytesPerSession >= MIN_CAPACITY
                && bytesPerSession <= MAX_CAPACITY
                && maxSessions >= 0
                && bytesTotal >= (long) maxSessions * MIN_CAPACITY;
    }

    /** Takes room for a ring that is full: answers its new capacity, or the present one where it cannot grow. */
    int grow(int capacity) {
        int next = next(capacity);
        long cost = next - Math.max(capacity, MIN_CAPACITY);
        if (cost > growthLeft) {
            return capacity;
        }
        growthLeft -= cost;
        bytes += next - capacity;
        return next;
    }

    /** The capacity that a ring could grow to now. */
    int reach(int capacity) {
        int present = Math.max(capacity, MIN_CAPACITY);
        int reach = present;
        while (reach < capacityPerSession && next(reach) - present <= growthLeft) {
            reach = next(reach);
        }
        return reach;
    }

    private int next(int capacity) {
        return capacity == 0 ? MIN_CAPACITY : (int) Math.min(capacity * 2L, capacityPerSession);
    }

    /** Takes the room that a restored ring had; false where no ring can have it or it is not there. */
    boolean claim(long capacity) {
        int reachable = MIN_CAPACITY;
        while (reachable < capacity && reachable < capacityPerSession) {
            reachable = next(reachable);
        }
        long cost = capacity - MIN_CAPACITY;
        if (reachable != capacity || cost > growthLeft) {
            return false;
        }
        growthLeft -= cost;
        bytes += capacity;
        return true;
    }

    public long bytes() {
        return bytes;
    }

    /** Bytes that a report takes in a ring. */
    public static int sizeOf(int reportLength) {
        return BitUtil.align(Integer.BYTES + reportLength, ReportRing.ALIGNMENT);
    }
}
