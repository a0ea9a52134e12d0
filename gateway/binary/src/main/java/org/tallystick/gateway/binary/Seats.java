package org.tallystick.gateway.binary;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.gateway.common.Turns;

/** A limited number of connections, counted by who holds them. */
final class Seats<T> {
    private static final int RESERVED_PART = 10;
    private static final int GUARANTEED = 4;

    private final int most;
    private final Map<T, List<?>> groups = new HashMap<>();
    private final Map<List<?>, Integer> held = new HashMap<>();
    private final Turns<T> all = new Turns<>();

    Seats(int most) {
        this.most = most;
    }

    /** For a holder who has proved a key, and so never loses a seat. The last tenth is for holders of few. */
    boolean tryTake(List<?> holder, T member) {
        boolean fits = count() < (held.getOrDefault(holder, 0) < GUARANTEED ? most : most - most / RESERVED_PART);
        if (fits) {
            take(holder, member);
        }
        return fits;
    }

    /** For anybody. Returns who loses a seat for it, the oldest of the largest group; else null. */
    T take(List<?> holder, T member) {
        free(member);
        groups.put(member, holder);
        held.merge(holder, 1, Integer::sum);
        all.add(holder, member);
        T evicted = count() > most ? all.oldestOfLargestGroup() : null;
        free(evicted);
        return evicted;
    }

    /** Returns whether it had a seat. */
    boolean free(T member) {
        List<?> holder = groups.remove(member);
        if (holder != null) {
            all.remove(holder, member);
            held.compute(holder, (same, count) -> count == 1 ? null : count - 1);
        }
        return holder != null;
    }

    int count() {
        return all.count();
    }
}
