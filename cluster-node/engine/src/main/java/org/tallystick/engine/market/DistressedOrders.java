package org.tallystick.engine.market;

import java.util.BitSet;
import java.util.function.IntPredicate;
import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.DueHeap;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.FundsCheck;

/** Recounts the losses of a derivative's orders in a settlement cycle, and cancels the orders of distressed accounts. */
final class DistressedOrders {
    /** The accounts that the settlement cycle has just liquidated or deleveraged. */
    final BitSet closed = new BitSet();

    /** The other accounts with counted orders whose available is negative. */
    final BitSet called = new BitSet();

    private final LiveOrders live;
    private final Orders orders;
    private final Cancellations cancellations;
    private final FundsCheck funds;
    private final MarketEvents events;
    private final IntArrayList found = new IntArrayList();
    private final IntArrayList doomed = new IntArrayList();
    private final ExactNumber available = new ExactNumber();
    private final DueHeap byAccountAndId = new DueHeap(new DueHeap.Places());
    private final IntPredicate ofClosed = this::isOfClosed;
    private final IntPredicate lackingMargin = this::lacksMargin;
    private final IntPredicate ofCalled = this::isOfCalled;

    /** Whether the reduce-only orders of closed accounts stay even if they count. */
    private boolean keepsCounted;

    DistressedOrders(LiveOrders live, Cancellations cancellations, FundsCheck funds, MarketEvents events) {
        this.live = live;
        this.orders = live.orders();
        this.cancellations = cancellations;
        this.funds = funds;
        this.events = events;
    }

    /** Visits only the orders that can lose within a step of the mark price. A peg counts at its limit, wherever it stands. */
    void countLosses(Instrument instrument) {
        ClearedInstrument cleared = instrument.cleared();
        long reach = cleared.keepsCover() ? cleared.step() : 0;
        countLosses(
                instrument,
                instrument.book().bids(),
                cleared.price(cleared.worsen(cleared.prices().mark, false, reach)));
        countLosses(
                instrument,
                instrument.book().asks(),
                cleared.price(cleared.worsen(cleared.prices().mark, true, reach)));
        SpecialOrders special = instrument.special();
        if (special == null) {
            return;
        }
        for (int order = special.pegs.first(); order != Orders.NONE; order = special.pegs.next(order)) {
            live.counted().countLoss(cleared, order);
        }
        for (int order = special.auctionOrders.first();
                order != Orders.NONE;
                order = special.auctionOrders.next(order)) {
            if (orders.terms().standing(order) != Standing.ACTIVE) {
                live.counted().countLoss(cleared, order);
            }
        }
    }

    private void countLosses(Instrument instrument, BookSide side, long worst) {
        for (int level = side.best();
                level != Levels.NONE && side.isWithin(worst, side.price(level));
                level = side.worse(level)) {
            for (int order = instrument.book().levels().head(level); order != Orders.NONE; order = orders.next(order)) {
                if (orders.ordType(order) != OrdType.PEGGED) {
                    live.counted().countLoss(instrument.cleared(), order);
                }
            }
        }
    }

    /** Cancels the orders of the {@link #closed} accounts, except those that protect what is left. Returns the number of accounts. */
    int cancelClosed(Instrument instrument, CancelReason reason) {
        int accounts = closed.cardinality();
        if (accounts > 0) {
            keepsCounted = reason == CancelReason.DELEVERAGED;
            find(instrument, ofClosed);
            withdraw(found, reason);
            if (live.ledger().keepsStops()) {
                fitExits(instrument, reason);
            }
            closed.clear();
        }
        return accounts;
    }

    /** The orders that stayed shrink to their positions. Those that count end if their account still lacks cover. */
    private void fitExits(Instrument instrument, CancelReason reason) {
        for (int id = closed.nextSetBit(0); id >= 0; id = closed.nextSetBit(id + 1)) {
            cancellations.links().positionChanged(instrument.cleared(), id);
        }
        cancellations.links().followPositions();
        for (int id = closed.nextSetBit(0); id >= 0; id = closed.nextSetBit(id + 1)) {
            closed.set(id, instrument.cleared().isUncovered(id));
        }
        if (keepsCounted && !closed.isEmpty()) {
            keepsCounted = false;
            find(instrument, ofClosed);
            withdraw(found, reason);
        }
    }

    /** Cancels the orders of the {@link #called} accounts that do not reduce, and then all that count where cover is lacking. */
    void callForMargin(Instrument instrument) {
        call(instrument, lackingMargin);
        for (int id = called.nextSetBit(0); id >= 0; id = called.nextSetBit(id + 1)) {
            called.set(id, instrument.cleared().isUncovered(id));
        }
        call(instrument, ofCalled);
        called.clear();
    }

    private boolean isOfClosed(int order) {
        return closed.get(orders.accountId(order))
                && !(protectsPosition(order) && (keepsCounted || live.counted().of(order) == 0));
    }

    private boolean protectsPosition(int order) {
        return order != Orders.NONE
                && live.isExit(order)
                && live.instruments().of(order).cleared().direction(orders.accountId(order))
                        == (orders.isBuy(order) ? -1 : 1);
    }

    private boolean isOfCalled(int order) {
        return called.get(orders.accountId(order)) && live.counted().of(order) > 0;
    }

    private boolean lacksMargin(int order) {
        return isOfCalled(order)
                && !funds.reduces(live.instruments().of(order).cleared(), order)
                && !cancellations.links().isInUncross(order);
    }

    private void call(Instrument instrument, IntPredicate isWanted) {
        if (called.isEmpty()) {
            return;
        }
        find(instrument, isWanted);
        ClearedInstrument cleared = instrument.cleared();
        int next = 0;
        while (next < found.size()) {
            int accountId = orders.accountId(found.getInt(next));
            doomed.clear();
            for (; next < found.size() && orders.accountId(found.getInt(next)) == accountId; next++) {
                doomed.addInt(found.getInt(next));
            }
            events.marginCalled(cleared, accountId, cleared.available(accountId, available), doomed.size());
            withdraw(doomed, CancelReason.INSUFFICIENT_FUNDS);
        }
    }

    void cancelAll(Instrument instrument) {
        find(instrument, order -> true);
        withdraw(found, CancelReason.FINAL_PRICE);
    }

    /** By account and order id. It walks the instrument's orders, which are bounded, and not the account's, which are not. */
    private void find(Instrument instrument, IntPredicate isWanted) {
        found.clear();
        for (int i = instrument.sides().size() - 1; i >= 0; i--) {
            BookSide side = instrument.sides().get(i);
            for (int level = side.best(); level != Levels.NONE; level = side.worse(level)) {
                for (int order = instrument.book().levels().head(level);
                        order != Orders.NONE;
                        order = orders.next(order)) {
                    if (isWanted.test(order)) {
                        byAccountAndId.add(order, orders.accountId(order), orders.orderId(order));
                    }
                }
            }
        }
        while (byAccountAndId.isDue(Integer.MAX_VALUE)) {
            found.addInt(byAccountAndId.first());
            byAccountAndId.remove(byAccountAndId.first());
        }
    }

    /** The end of one order may end another. */
    private void withdraw(IntArrayList handles, CancelReason reason) {
        for (int i = 0; i < handles.size(); i++) {
            if (orders.isLive(handles.getInt(i))) {
                withdraw(handles.getInt(i), reason);
            }
        }
    }

    private void withdraw(int order, CancelReason reason) {
        LinkedOrders links = cancellations.links();
        if (reason != CancelReason.FINAL_PRICE && protectsPosition(links.partner(order))) {
            links.withdrawKeepingStop(order, reason);
        } else {
            cancellations.withdraw(order, reason);
        }
    }
}
