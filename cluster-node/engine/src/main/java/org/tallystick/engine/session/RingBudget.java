package org.tallystick.engine.session;

import org.agrona.BitUtil;
import org.agrona.collections.Long2LongCounterMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.engine.risk.Quotas;

/**
 * The room that all report rings share: {@value #MIN_CAPACITY} bytes for every session that can exist, and what the
 * total leaves beyond that for the rings that ask first, within their participants' shares. A ring never shrinks.
 */
public final class RingBudget {
    /** Capacity in bytes of a ring that holds its first report; the least bound of one session's ring. */
    public static final int MIN_CAPACITY = 4096;

    public static final int MAX_CAPACITY = (int) MessageLimits.MAX_RING_BYTES_PER_SESSION;

    private final Quotas shares;
    private int capacityPerSession;
    private long growthBound;

    /** What the rings of each participant have beyond their first capacity; looked up, and never walked through. */
    private final Long2LongCounterMap growthByOwner = new Long2LongCounterMap(0);

    private long growth;
    private long bytes;

    /** A budget without a reserve. */
    public RingBudget(long bytesPerSession, long bytesTotal, int maxSessions) {
        this(bytesPerSession, bytesTotal, maxSessions, new Quotas());
    }

    /** Takes the bounds of the genesis, for which {@link #isSufficient} says yes. */
    public RingBudget(long bytesPerSession, long bytesTotal, int maxSessions, Quotas shares) {
        this.shares = shares;
        bound(bytesPerSession, bytesTotal, maxSessions);
    }

    void bound(long bytesPerSession, long bytesTotal, int maxSessions) {
        if (!isSufficient(bytesPerSession, bytesTotal, maxSessions)) {
            throw new IllegalArgumentException("ring bytes " + bytesPerSession + " a session and " + bytesTotal
                    + " in all do not serve " + maxSessions + " sessions");
        }
        this.capacityPerSession = (int) bytesPerSession & -ReportRing.ALIGNMENT;

        this.growthBound = bytesTotal - (long) maxSessions * MIN_CAPACITY;
    }

    /** Whether these bounds can be: {@value #MIN_CAPACITY} bytes or more for each session, in one ring and in all. */
    public static boolean isSufficient(long bytesPerSession, long bytesTotal, int maxSessions) {
        return bytesPerSession >= MIN_CAPACITY
                && bytesPerSession <= MAX_CAPACITY
                && maxSessions >= 0
                && bytesTotal >= (long) maxSessions * MIN_CAPACITY;
    }

    /** Takes room for a ring that is full: answers its new capacity, or the present one where it cannot grow. */
    int grow(int ownerId, int capacity) {
        int next = next(capacity);
        if (!allows(ownerId, growthOf(next) - growthOf(capacity))) {
            return capacity;
        }
        resize(ownerId, capacity, next);
        return next;
    }

    private boolean allows(int ownerId, long more) {
        return more == 0 || shares.allows(growthBound, growth, growthByOwner.get(ownerId), more);
    }

    private static long growthOf(int capacity) {
        return Math.max(0, capacity - MIN_CAPACITY);
    }

    /** Books another capacity of a ring; 0 stands for no ring. */
    void resize(int ownerId, int from, int to) {
        long more = growthOf(to) - growthOf(from);
        if (more != 0) {
            growth += more;
            growthByOwner.addAndGet(ownerId, more);
        }
        bytes += to - from;
    }

    /** The capacity beyond which no ring grows. */
    int greatestCapacity() {
        return capacityPerSession;
    }

    /** The capacity that a ring could grow to now. */
    int reach(int ownerId, int capacity) {
        int present = Math.max(capacity, MIN_CAPACITY);
        int reach = present;
        while (reach < capacityPerSession && allows(ownerId, next(reach) - present)) {
            reach = next(reach);
        }
        return reach;
    }

    private int next(int capacity) {
        return capacity == 0 ? MIN_CAPACITY : (int) Math.min(capacity * 2L, capacityPerSession);
    }

    /** Takes the room that a restored ring had; false where no ring can have it or it is not there. */
    boolean claim(int ownerId, long capacity) {
        if (capacity < MIN_CAPACITY
                || capacity > capacityPerSession
                || capacity % ReportRing.ALIGNMENT != 0
                || growthOf((int) capacity) > growthBound - growth) {
            return false;
        }
        resize(ownerId, 0, (int) capacity);
        return true;
    }

    /** What the rings have taken, and what is kept for so many sessions. */
    public long committed(long maxSessions) {
        return growth + maxSessions * MIN_CAPACITY;
    }

    public long bytes() {
        return bytes;
    }

    /** Bytes that a report takes in a ring. */
    public static int sizeOf(int reportLength) {
        return BitUtil.align(Integer.BYTES + reportLength, ReportRing.ALIGNMENT);
    }
}
