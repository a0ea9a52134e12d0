package org.tallystick.engine.index;

import org.agrona.collections.LongArrayList;
import org.tallystick.engine.book.HandleTable;
import org.tallystick.engine.book.Orders;

/** Finds live orders by account and any client order id that they have or had. */
public final class OrderNames {

    private static final int ACCOUNT_MASK = (1 << 10) - 1;

    private final Orders orders;

    private final HandleTable byClOrdId;
    private final OldNames oldNames;

    /** No name is greater, by the low bits of the account. Most clients count up, so most new names need no search. */
    private final long[] greatest = new long[ACCOUNT_MASK + 1];

    public OrderNames(Orders orders, long seed) {
        this.orders = orders;

        this.byClOrdId = new HandleTable(~seed);
        this.oldNames = new OldNames(orders, ~seed);
    }

    public void add(int order) {
        add(order, orders.accountId(order), orders.clOrdId(order));
    }

    public void add(int order, int accountId, long clOrdId) {
        note(accountId, clOrdId);
        byClOrdId.insert(byClOrdId.hash(clOrdId, accountId), order);
    }

    private void note(int accountId, long clOrdId) {

        greatest[accountId & ACCOUNT_MASK] = Math.max(greatest[accountId & ACCOUNT_MASK], clOrdId);
    }

    public boolean isFree(int accountId, long clOrdId) {
        return clOrdId > greatest[accountId & ACCOUNT_MASK] || find(accountId, clOrdId) == Orders.NONE;
    }

    public void removePresent(int order) {
        byClOrdId.remove(order);
    }

    /**
     * Adds the orders with the handles below a count; answers one that has the name of another, or {@link Orders#NONE}. In
     * loops this short the processor fetches many places of the table at the same time.
     */
    public int addAll(int count) {
        byClOrdId.reserve(count);
        for (int order = 0; order < count; order++) {
            add(order);
        }
        for (int order = 0; order < count; order++) {
            if (hasNamesake(order)) {
                return order;
            }
        }
        return Orders.NONE;
    }

    private boolean hasNamesake(int order) {
        long clOrdId = orders.clOrdId(order);
        int accountId = orders.accountId(order);
        int hash = byClOrdId.hash(clOrdId, accountId);
        int other = byClOrdId.next(order, hash);
        while (other != HandleTable.NONE
                && (orders.clOrdId(other) != clOrdId || orders.accountId(other) != accountId)) {
            other = byClOrdId.next(other, hash);
        }
        return other != HandleTable.NONE;
    }

    public void remove(int order) {
        removePresent(order);
        if (orders.isAliased(order)) {
            oldNames.removeAll(order);
        }
    }

    /** Live order that goes or went by this name in this account, or {@link Orders#NONE}. */
    public int find(int accountId, long clOrdId) {
        int hash = byClOrdId.hash(clOrdId, accountId);
        int order = byClOrdId.first(hash);
        while (order != HandleTable.NONE && !orders.isNamed(order, accountId, clOrdId)) {
            order = byClOrdId.next(order, hash);
        }
        return order != HandleTable.NONE ? order : findOld(accountId, clOrdId);
    }

    private int findOld(int accountId, long clOrdId) {
        int oldName = oldNames.find(accountId, clOrdId);
        return oldName == OldNames.NONE ? Orders.NONE : oldNames.order(oldName);
    }

    /** Gives an order another name, which no other order has; the names it had still find it. */
    public void rename(int order, long clOrdId) {
        int had = oldNames.find(orders.accountId(order), clOrdId);
        if (had != OldNames.NONE) {
            oldNames.remove(had);
        }
        oldNames.add(order, orders.clOrdId(order));
        byClOrdId.remove(order);
        orders.rename(order, clOrdId);
        add(order);
    }

    /** As a snapshot says: adds a name that the order had; the latest given up last. */
    public void restoreAlias(int order, long clOrdId) {
        note(orders.accountId(order), clOrdId);
        oldNames.add(order, clOrdId);
        orders.markAliased(order);
    }

    public int aliasCount() {
        return oldNames.count();
    }

    public void aliases(int order, LongArrayList names) {
        oldNames.fill(order, names);
    }

    public long memoryBytes() {
        return byClOrdId.memoryBytes() + oldNames.memoryBytes();
    }

    public int hash(int accountId, long clOrdId) {
        return byClOrdId.hash(clOrdId, accountId);
    }

    /** The order that most likely has the name with this hash, or handle 0. For a prefetch. */
    public int likelyOrder(int hash) {
        return byClOrdId.likelyHandle(hash);
    }

    /** Reads what removing an order will need. */
    public long prefetch(int order) {
        return byClOrdId.prefetch(order);
    }
}
