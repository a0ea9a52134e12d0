package org.tallystick.engine.index;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.Queue;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.NewOrder;

/** The live reduce-only orders of each position, and the positions that have changed since their orders followed them. */
public final class ReduceOnlyOrders {
    /** The orders of one account in one instrument, oldest first. */
    private static final class Group {
        long key;
        int first = Orders.NONE;
        int last = Orders.NONE;
        int size;
        boolean isChanged;
        // What a forecast has let its account trade.
        long search;
        long traded;
    }

    private final Orders orders;
    /** Looked up, and never walked through. */
    private final Long2ObjectHashMap<Group> groups = new Long2ObjectHashMap<>();

    private final Queue<Group> changed = new PriorityQueue<>(Comparator.comparingLong(group -> group.key));
    private final Deque<Group> unused = new ArrayDeque<>();
    // By handle.
    private int[] older = {};
    private int[] newer = {};

    public ReduceOnlyOrders(Orders orders) {
        this.orders = orders;
    }

    /** Whether an order is of the kind that is kept here. One without extra attributes ends in the command that entered it. */
    public boolean includes(int order) {
        return (orders.flags(order) & NewOrder.REDUCE_ONLY) != 0 && orders.hasTerms(order);
    }

    private static long key(int instrumentId, int accountId) {
        return (long) instrumentId << Integer.SIZE | accountId;
    }

    private Group find(int instrumentId, int accountId) {
        return groups.isEmpty() ? null : groups.get(key(instrumentId, accountId));
    }

    private Group groupOf(int order) {
        return find(orders.instrumentId(order), orders.accountId(order));
    }

    public int count(int instrumentId, int accountId) {
        Group group = find(instrumentId, accountId);
        return group == null ? 0 : group.size;
    }

    /** The order is younger than all others. */
    public void add(int order) {
        Group group = groupOf(order);
        if (group == null) {
            group = unused.isEmpty() ? new Group() : unused.pop();
            group.key = key(orders.instrumentId(order), orders.accountId(order));
            groups.put(group.key, group);
        }
        if (order >= older.length) {
            older = Arrays.copyOf(older, Math.max(Orders.LEAST_ORDERS, 2 * Integer.highestOneBit(order)));
            newer = Arrays.copyOf(newer, older.length);
        }
        join(group, group.last, order);
        join(group, order, Orders.NONE);
        group.size++;
    }

    public void remove(int order) {
        Group group = groupOf(order);
        join(group, older[order], newer[order]);
        group.size--;
        endIfEmpty(group);
    }

    private void join(Group group, int before, int after) {
        if (before == Orders.NONE) {
            group.first = after;
        } else {
            newer[before] = after;
        }
        if (after == Orders.NONE) {
            group.last = before;
        } else {
            older[after] = before;
        }
    }

    private void endIfEmpty(Group group) {
        if (group.size == 0 && !group.isChanged) {
            groups.remove(group.key);
            unused.push(group);
        }
    }

    /** The position of an account may have changed. */
    public void onChange(int instrumentId, int accountId) {
        Group group = find(instrumentId, accountId);
        if (group != null && !group.isChanged) {
            group.isChanged = true;
            changed.add(group);
        }
    }

    /** Fills a list with the orders of the next position that has changed, by instrument and account; false where there is none. */
    public boolean nextChanged(IntArrayList into) {
        Group group = changed.poll();
        if (group == null) {
            return false;
        }
        into.clear();
        for (int order = group.first; order != Orders.NONE; order = newer[order]) {
            into.addInt(order);
        }
        group.isChanged = false;
        endIfEmpty(group);
        return true;
    }

    /**
     * Adds to the quantity that a forecast lets an order's account trade. Returns the sum, saturated, or 0 if the account
     * has no orders here.
     */
    public long foresee(int order, long search, long quantity) {
        Group group = groupOf(order);
        if (group == null) {
            return 0;
        }
        long before = group.search == search ? group.traded : 0;
        // An account's orders in one auction can add up to more than 63 bits.
        group.traded = quantity > 0
                ? Math.min(before, Long.MAX_VALUE - quantity) + quantity
                : Math.max(before, -Long.MAX_VALUE - quantity) + quantity;
        group.search = search;
        return group.traded;
    }
}
