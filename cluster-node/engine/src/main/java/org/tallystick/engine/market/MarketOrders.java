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
 * The market orders of one auction that have a worst price: the collar, or what the account can pay if the order holds no money or
 * margin yet. One search for an auction price fills this list, which is not part of the state.
 */
final class MarketOrders {
    private static final Comparator<Entry> LOWEST_FIRST = Comparator.comparingLong(Entry::worstPrice);
    private static final Comparator<Entry> HIGHEST_FIRST = LOWEST_FIRST.reversed();

    private final Orders orders;
    private final PreTradeChecks checks;

    private final List<Entry> entries = new ArrayList<>();

    /** By side, the entries that can take any price at all: the most aggressive worst price first, then by time. */
    private final List<List<Entry>> ranked = List.of(new ArrayList<>(), new ArrayList<>());

    // Both are looked up, and never walked through.
    private final Int2ObjectHashMap<Entry> byOrder = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<Account> accounts = new Int2ObjectHashMap<>();

    /** An account's orders of one side, which are checked as one. */
    private static final class Account {
        long quantity;
        int flags = NewOrder.REDUCE_ONLY;
        long worstPrice = Instrument.NO_PRICE;
        CancelReason reason;

        void limitTo(long price, CancelReason beyond) {
            worstPrice = price;
            reason = beyond;
        }
    }

    static final class Entry {
        final int order;

        /** The open quantity, cut to the position. */
        final long quantity;

        /** What is left of {@link #quantity} after a trial allocation's dropouts. */
        long counted;

        boolean isLeftOut;

        /** Whether the order holds what its fills need, or needs nothing. Only the collar limits it then. */
        final boolean isFunded;

        private final boolean isBuy;
        private final Account account;

        private Entry(int order, boolean isBuy, long quantity, boolean isFunded, Account account) {
            this.isFunded = isFunded;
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

    MarketOrders(Orders orders, PreTradeChecks checks) {
        this.orders = orders;
        this.checks = checks;
    }

    void clear() {
        if (!entries.isEmpty()) {
            entries.clear();
            byOrder.clear();
            ranked.forEach(List::clear);
        }
    }

    /** Lists the orders of an instrument, after {@link #clear}. */
    void find(Instrument instrument) {
        find(instrument, true);
        find(instrument, false);
    }

    private void find(Instrument instrument, boolean isBuy) {
        int level = instrument.marketOrders(isBuy);
        if (level == Levels.NONE) {
            return;
        }
        long collar = checks.collarsMarketOrders() && instrument.protection() != null
                ? instrument.protection().collar(isBuy)
                : Instrument.NO_PRICE;
        if (collar == Instrument.NO_PRICE && instrument.cleared() == null) {
            return;
        }
        int begin = entries.size();
        for (int order = instrument.book().levels().head(level); order != Orders.NONE; order = orders.next(order)) {
            if (!checks.isFunded(order, instrument)) {
                addUnfunded(instrument, order, isBuy);
            } else if (collar != Instrument.NO_PRICE) {
                Account any = new Account();
                any.limitTo(collar, CancelReason.PRICE_BAND);
                add(new Entry(order, isBuy, orders.leavesQty(order), true, any));
            }
        }
        accounts.clear();
        List<Entry> sorted = ranked(isBuy);
        for (Entry entry : entries.subList(begin, entries.size())) {
            if (entry.quantity > 0 && entry.reason() == null) {
                check(instrument, entry, collar);
            }
            entry.isLeftOut = entry.quantity == 0 || entry.worstPrice() == Instrument.NO_PRICE;
            if (!entry.isLeftOut) {
                sorted.add(entry);
            }
        }
        sorted.sort(isBuy ? HIGHEST_FIRST : LOWEST_FIRST);
    }

    private void addUnfunded(Instrument instrument, int order, boolean isBuy) {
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
        add(new Entry(order, isBuy, quantity, false, account));
    }

    private void add(Entry entry) {
        entries.add(entry);
        byOrder.put(entry.order, entry);
    }

    private void check(Instrument instrument, Entry entry, long collar) {
        Account account = entry.account;
        CancelReason refused = checks.auctionOrders(entry.order, instrument, account.quantity, account.flags);
        account.limitTo(
                refused == null ? checks.worstPrice() : Instrument.NO_PRICE,
                refused == null ? CancelReason.INSUFFICIENT_FUNDS : refused);
        if (entry.canPay(collar)) {
            account.limitTo(collar, CancelReason.PRICE_BAND);
        }
    }

    /** Null for an order without a worst price. */
    Entry of(int order) {
        return entries.isEmpty() ? null : byOrder.get(order);
    }

    /** The buys and then the sells, in order of time. For reading only. */
    List<Entry> all() {
        return entries;
    }

    List<Entry> ranked(boolean isBuy) {
        return ranked.get(isBuy ? 0 : 1);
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
