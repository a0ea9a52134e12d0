package org.tallystick.engine.ledger;

import static org.tallystick.engine.ledger.ExactTable.NONE;

import java.util.function.IntConsumer;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.engine.book.Orders;

/** Keeps the holds in step with the orders of spot instruments. Every such order passes here, so the steps are few. */
public final class Holds {
    private final Ledger ledger;
    private final Balances balances;
    private final Orders orders;
    private final FeeRemainders remainders;

    /** By handle; 0 where the order does not count. */
    private long[] held = {};

    /** The first order id after the upgrade to version 7, or 0 without one. Earlier orders keep rounding their hold for each lot. */
    private long firstUpgradedId;

    // What the check has found for the order that it has just passed. The balance is NONE once that order is counted.
    private int checked;
    private long checkedHold;

    public Holds(Ledger ledger, Orders orders) {
        this.ledger = ledger;
        balances = ledger.balances();
        this.orders = orders;
        remainders = new FeeRemainders(orders);
    }

    public FeeRemainders remainders() {
        return remainders;
    }

    public long firstUpgradedId() {
        return firstUpgradedId;
    }

    public void firstUpgradedId(long orderId) {
        firstUpgradedId = orderId;
    }

    /** Whether the fee in the hold of an order is rounded once. {@link Orders#NONE} stands for a new order. */
    boolean roundsOnce(int order) {
        return ledger.roundsPerOrder()
                && (firstUpgradedId == 0 || order == Orders.NONE || orders.orderId(order) >= firstUpgradedId);
    }

    /** What the fees of an order have prepaid; 0 also for {@link Orders#NONE}. */
    int prepaid(int order) {
        return FeeRemainders.prepaid(remainders.before(order, 0));
    }

    /** What an order, which may be {@link Orders#NONE}, would hold; negative if that exceeds 63 bits. A sell needs no limit. */
    private long hold(ClearedInstrument instrument, int order, int side, long limit, long quantity) {
        long lots = instrument.lots(quantity);
        return roundsOnce(order)
                ? instrument.contract().orderHold(lots, side, instrument.ticks(limit), prepaid(order))
                : instrument.contract().hold(lots, side, instrument.ticks(limit));
    }

    /** Turns lots into the same amount under any contract, however large. */
    ExactNumber hold(Contract contract, int order, ExactNumber lots, boolean isBuy, long limitTicks) {
        return roundsOnce(order)
                ? contract.orderHold(lots, isBuy, limitTicks, prepaid(order))
                : contract.hold(lots, isBuy, limitTicks);
    }

    /** 0 also for {@link Orders#NONE}. */
    long of(int order) {
        return order >= 0 && order < held.length ? held[order] : 0;
    }

    /**
     * Passes most plain orders and their moves; only the {@link FundsCheck} rejects. An order that passes is the next
     * to be {@linkplain #recount counted}.
     */
    public boolean certainlyCover(
            ClearedInstrument instrument, int accountId, int order, int side, long price, long quantity) {
        return instrument.holders(1 - side).has(accountId)
                && cover(
                        instrument.holders(side).row(accountId), order, hold(instrument, order, side, price, quantity));
    }

    private boolean cover(int balance, int order, long hold) {
        if (balance == NONE || hold < 0 || hold > balances.free(balance) + of(order) || ledger.locked(balance) > 0) {
            return false;
        }
        checked = balance;
        checkedHold = hold;
        return true;
    }

    /** An order was accepted, has changed or has ended. */
    public void recount(ClearedInstrument instrument, int order) {
        if (checked == NONE) {
            countAnew(instrument, order);
        } else {
            set(instrument, order, checked, checkedHold);
            checked = NONE;
        }
    }

    private void countAnew(ClearedInstrument instrument, int order) {
        long hold = holdOf(instrument, order);
        if (hold != of(order)) {
            set(instrument, order, open(instrument, order), hold);
        }
    }

    /** The same for an order that has ended. */
    public void release(ClearedInstrument instrument, int order) {
        set(instrument, order, instrument.holders(orders.sideIndex(order)).row(orders.accountId(order)), 0);
    }

    /** The same for an order that was filled, and has its hold in this balance. */
    void onFill(ClearedInstrument instrument, int order, int balance) {
        set(instrument, order, balance, orders.leavesQty(order) == 0 ? 0 : holdOf(instrument, order));
    }

    /**
     * Cancels orders whose hold rises under a new contract, the newest first, until each account can fund the rest. The orders
     * come oldest first; those that are live fit the contract's units.
     */
    public void cancelUnfunded(ClearedInstrument instrument, Contract next, int[] byAge, IntConsumer cancel) {
        // By account; looked up, and never walked through.
        Int2ObjectHashMap<ExactNumber> needs = new Int2ObjectHashMap<>();
        ExactNumber rise = new ExactNumber();
        for (int order : byAge) {
            if (findRise(next, order, rise)) {
                needs.computeIfAbsent(orders.accountId(order), id -> new ExactNumber())
                        .add(rise);
            }
        }
        for (int i = byAge.length - 1; i >= 0; i--) {
            int accountId = orders.accountId(byAge[i]);
            if (findRise(next, byAge[i], rise)
                    && needs.get(accountId)
                            .isAbove(balances.free(instrument.holders(0).row(accountId)))) {
                needs.get(accountId).subtract(risesAround(next, byAge, i));
                cancel.accept(byAge[i]);
                needs.get(accountId).add(risesAround(next, byAge, i));
            }
        }
    }

    /** An order's linked orders may end with it. They are at most two, and next to it in age. */
    private ExactNumber risesAround(Contract next, int[] byAge, int place) {
        ExactNumber sum = new ExactNumber();
        ExactNumber rise = new ExactNumber();
        for (int i = Math.max(0, place - 2); i <= place + 2 && i < byAge.length; i++) {
            if (findRise(next, byAge[i], rise)) {
                sum.add(rise);
            }
        }
        return sum;
    }

    private boolean findRise(Contract next, int order, ExactNumber into) {
        return of(order) > 0
                && orders.isBuy(order)
                && hold(
                                        next,
                                        order,
                                        into.set(orders.leavesQty(order)
                                                / next.units().lotSize()),
                                        true,
                                        CountedOrders.limitOf(orders, order)
                                                / next.units().tickSize())
                                .add(-of(order))
                                .signum()
                        > 0;
    }

    /** Counts an order of a snapshot, without an event. */
    public void restore(ClearedInstrument instrument, int order) {
        long hold = holdOf(instrument, order);
        if (hold != 0) {
            balances.moveToHold(open(instrument, order), note(order, hold));
        }
    }

    /** Throws unless a handle holds what its order needs now. The instrument is null unless that is a live spot order. */
    public void verify(ClearedInstrument instrument, int order) {
        long needed = instrument == null ? 0 : holdOf(instrument, order);
        if (of(order) != needed) {
            throw new IllegalStateException("the ledger does not balance: order " + orders.orderId(order) + " holds "
                    + of(order) + ", but needs " + needed);
        }
    }

    /** An account gets both balances with its order, so that no trade meets the capacity limit on balances. */
    private int open(ClearedInstrument instrument, int order) {
        ledger.open(instrument.heldBy(1 - orders.sideIndex(order)), orders.accountId(order));
        return ledger.open(instrument.heldBy(orders.sideIndex(order)), orders.accountId(order));
    }

    private void set(ClearedInstrument instrument, int order, int balance, long hold) {
        long change = note(order, hold);
        if (change != 0) {
            ledger.hold(balance, change, instrument.id(), orders.orderId(order));
        }
    }

    /** Returns by how much the hold changes. */
    private long note(int order, long hold) {
        if (order >= held.length) {
            held = CountedOrders.grown(held, order);
        }
        long change = hold - held[order];
        held[order] = hold;
        return change;
    }

    private long holdOf(ClearedInstrument instrument, int order) {
        long price = orders.price(order);
        return orders.hasTerms(order) || price == Orders.NO_PRICE
                ? holdOfSpecial(instrument, order)
                : hold(instrument, order, orders.sideIndex(order), price, orders.leavesQty(order));
    }

    private long holdOfSpecial(ClearedInstrument instrument, int order) {
        long limit = CountedOrders.limitOf(orders, order);
        boolean holds = CountedOrders.counts(orders.terms().standing(order))
                && (limit != Orders.NO_PRICE || !orders.isBuy(order));
        return holds ? hold(instrument, order, orders.sideIndex(order), limit, orders.leavesQty(order)) : 0;
    }
}
