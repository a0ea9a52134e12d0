package org.tallystick.engine.market;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.NewOrder;

/**
 * The market orders of one auction that hold no money or margin yet, each with the worst price that its account can pay. One
 * search for an auction price fills this list, which is not part of the state.
 */
final class UnfundedOrders {
    private static final Comparator<Entry> BY_WORST_PRICE = Comparator.comparingLong(Entry::worstPrice);

    private final Orders orders;
    private final PreTradeChecks checks;

    private final List<Entry> entries = new ArrayList<>();

    /** By side, the entries whose accounts can pay any price at all, from the lowest worst price up. */
    private final List<List<Entry>> byWorstPrice = List.of(new ArrayList<>(), new ArrayList<>());

    // Both are looked up, and never walked through.
    private final Int2ObjectHashMap<Entry> byOrder = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<Account> accounts = new Int2ObjectHashMap<>();

    /** An account's orders of one side, which are checked as one. */
    private static final class Account {
        long quantity;
        int flags = NewOrder.REDUCE_ONLY;
        long worstPrice = Instrument.NO_PRICE;
        CancelReason reason;
    }

    static final class Entry {
        final int order;

        /** The open quantity, cut to the position. */
        final long quantity;

        /** What is left of {@link #quantity} after a trial allocation's dropouts. */
        long counted;

        boolean isLeftOut;

        private final boolean isBuy;
        private final Account account;

        private Entry(int order, boolean isBuy, long quantity, Account account) {
            this.order = order;
            this.isBuy = isBuy;
            this.quantity = quantity;
            this.account = account;
        }

        long worstPrice() {
            return account.worstPrice;
        }

        /** False for {@link Instrument#NO_PRICE}. */
        boolean canPay(long price) {
            return price != Instrument.NO_PRICE
                    && worstPrice() != Instrument.NO_PRICE
                    && (isBuy ? price <= worstPrice() : price >= worstPrice());
        }

        /** Why the order ends if it cannot pay the auction price. */
        CancelReason reason() {
            return account.reason;
        }
    }

    UnfundedOrders(Orders orders, PreTradeChecks checks) {
        this.orders = orders;
        this.checks = checks;
    }

    void clear() {
        if (!entries.isEmpty()) {
            entries.clear();
            byOrder.clear();
            byWorstPrice.forEach(List::clear);
        }
    }

    /** Lists the unfunded orders of an instrument, after {@link #clear}. */
    void find(Instrument instrument) {
        if (instrument.cleared() != null) {
            find(instrument, true);
            find(instrument, false);
        }
    }

    private void find(Instrument instrument, boolean isBuy) {
        int level = instrument.marketOrders(isBuy);
        if (level == Levels.NONE) {
            return;
        }
        int begin = entries.size();
        for (int order = instrument.book().levels().head(level); order != Orders.NONE; order = orders.next(order)) {
            if (!checks.isFunded(order, instrument)) {
                add(instrument, order, isBuy);
            }
        }
        accounts.clear();
        List<Entry> sorted = byWorstPrice(isBuy);
        for (Entry entry : entries.subList(begin, entries.size())) {
            if (entry.quantity > 0 && entry.reason() == null) {
                check(instrument, entry);
            }
            entry.isLeftOut = entry.quantity == 0 || entry.worstPrice() == Instrument.NO_PRICE;
            if (!entry.isLeftOut) {
                sorted.add(entry);
            }
        }
        sorted.sort(BY_WORST_PRICE);
    }

    private void add(Instrument instrument, int order, boolean isBuy) {
        Account account = accounts.computeIfAbsent(orders.accountId(order), id -> new Account());
        long quantity = orders.leavesQty(order);
        if ((orders.flags(order) & NewOrder.REDUCE_ONLY) != 0) {
            long most = instrument.cleared().reducible(orders.accountId(order), isBuy, account.quantity);
            quantity = Math.min(quantity, most);
        }
        quantity = Math.min(quantity, Long.MAX_VALUE - account.quantity);
        quantity -= quantity % instrument.definition().lotSize();
        account.quantity += quantity;
        account.flags &= orders.flags(order);
        Entry entry = new Entry(order, isBuy, quantity, account);
        entries.add(entry);
        byOrder.put(order, entry);
    }

    private void check(Instrument instrument, Entry entry) {
        Account account = entry.account;
        CancelReason refused = checks.auctionOrders(entry.order, instrument, account.quantity, account.flags);
        account.worstPrice = refused == null ? checks.worstPrice() : Instrument.NO_PRICE;
        account.reason = refused == null ? CancelReason.INSUFFICIENT_FUNDS : refused;
    }

    /** Null for an order that is funded. */
    Entry of(int order) {
        return entries.isEmpty() ? null : byOrder.get(order);
    }

    /** The buys and then the sells, in order of time. For reading only. */
    List<Entry> all() {
        return entries;
    }

    List<Entry> byWorstPrice(boolean isBuy) {
        return byWorstPrice.get(isBuy ? 0 : 1);
    }

    /** Leaves out the orders that cannot pay a price, which may be {@link Instrument#NO_PRICE}. Returns whether there were any more. */
    boolean leaveOut(long price) {
        if (entries.isEmpty()) {
            return false;
        }
        boolean hasChanged = false;
        for (Entry entry : entries) {
            hasChanged |= !entry.isLeftOut && !entry.canPay(price);
            entry.isLeftOut |= !entry.canPay(price);
        }
        return hasChanged;
    }
}
