package org.tallystick.engine.risk;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.types.Scope;
import org.tallystick.engine.request.Owner;

/**
 * The {@link LimitSet}s for one instrument, or for all instruments, by owner. The sets are the entries of this hash
 * table, so a lookup reads one bucket and then the set that the caller needs anyway.
 */
final class LimitIndex {
    /** Two to the 64 over the golden ratio. Consecutive ids hardly ever share a bucket with this multiplier. */
    private static final long SPREAD = 0x9E37_79B9_7F4A_7C15L;

    private static final int LEAST_BUCKETS = 4;

    // A table is resized when it has fewer or more buckets than these for each set.
    private static final int LEAST_ROOM = 2;
    private static final int MOST_ROOM = 8;

    private LimitSet[] buckets = new LimitSet[LEAST_BUCKETS];
    private int shift = shiftFor(LEAST_BUCKETS);
    private int participants;
    private int accounts;
    private int sessions;

    boolean isEmpty() {
        return count() == 0;
    }

    private int count() {
        return participants + accounts + sessions;
    }

    /** Null if the owner has no set here. */
    LimitSet get(Scope scope, int id) {
        return get(Owner.key(scope, id));
    }

    private LimitSet get(long ownerKey) {
        LimitSet set = buckets[bucketOf(ownerKey)];
        while (set != null && set.ownerKey != ownerKey) {
            set = set.nextInBucket;
        }
        return set;
    }

    /** Adds the sets of an order's three owners to its limits. */
    void collect(int participantId, int accountId, int sessionId, OrderLimits limits) {
        if (accounts > 0) {
            limits.add(get(Scope.ACCOUNT, accountId));
        }
        if (participants > 0) {
            limits.add(get(Scope.PARTICIPANT, participantId));
        }
        if (sessions > 0) {
            limits.add(get(Scope.SESSION, sessionId));
        }
    }

    /** Reads the first set in an account's bucket. Comparing its key would wait for the memory. */
    long prefetch(int accountId) {
        LimitSet set = buckets[bucketOf(Owner.key(Scope.ACCOUNT, accountId))];
        return set == null ? 0 : set.prefetch();
    }

    void add(LimitSet set) {
        link(set);
        recount(set, 1);
    }

    void remove(LimitSet set) {
        int bucket = bucketOf(set.ownerKey);
        LimitSet other = buckets[bucket];
        buckets[bucket] = null;
        while (other != null) {
            LimitSet next = other.nextInBucket;
            if (other.ownerKey != set.ownerKey) {
                link(other);
            }
            other = next;
        }
        recount(set, -1);
    }

    /** A copy, in an order that must reach neither an event nor a snapshot. */
    List<LimitSet> all() {
        List<LimitSet> all = new ArrayList<>(count());
        for (LimitSet first : buckets) {
            for (LimitSet set = first; set != null; set = set.nextInBucket) {
                all.add(set);
            }
        }
        return all;
    }

    private void recount(LimitSet set, int change) {
        Scope scope = set.owner().scope();
        if (scope == Scope.ACCOUNT) {
            accounts += change;
        } else if (scope == Scope.SESSION) {
            sessions += change;
        } else {
            participants += change;
        }
        if (buckets.length < LEAST_ROOM * count()) {
            resize(buckets.length * 2);
        } else if (buckets.length > Math.max(LEAST_BUCKETS, MOST_ROOM * count())) {
            resize(buckets.length / 2);
        }
    }

    private void resize(int length) {
        List<LimitSet> all = all();
        buckets = new LimitSet[length];
        shift = shiftFor(length);
        all.forEach(this::link);
    }

    private void link(LimitSet set) {
        int bucket = bucketOf(set.ownerKey);
        set.nextInBucket = buckets[bucket];
        buckets[bucket] = set;
    }

    private int bucketOf(long ownerKey) {
        return (int) (ownerKey * SPREAD >>> shift);
    }

    private static int shiftFor(int length) {
        return Long.SIZE - Integer.numberOfTrailingZeros(length);
    }
}
