package org.tallystick.engine.market;

import java.util.BitSet;
import java.util.Comparator;
import java.util.function.IntPredicate;
import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.FundsCheck;

/** What a run does to the orders of a derivative: it counts their losses anew, and cancels those of distressed accounts. */
final class DistressedOrders {
    /** The accounts that a run has closed out. */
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

    DistressedOrders(LiveOrders live, Cancellations cancellations, FundsCheck funds, MarketEvents events) {
        this.live = live;
        this.orders = live.orders();
        this.cancellations = cancellations;
        this.funds = funds;
        this.events = events;
    }

    /** Visits only the orders that can be through the mark. A peg counts at its limit, wherever it stands. */
    void countLosses(Instrument instrument) {
        ClearedInstrument cleared = instrument.cleared();
        long mark = cleared.price(cleared.prices().mark);
        countLosses(instrument, instrument.book().bids(), mark);
        countLosses(instrument, instrument.book().asks(), mark);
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

    private void countLosses(Instrument instrument, BookSide side, long mark) {
        for (int level = side.best();
                level != Levels.NONE && side.isWithin(mark, side.price(level));
                level = side.worse(level)) {
            for (int order = instrument.book().levels().head(level); order != Orders.NONE; order = orders.next(order)) {
                if (orders.ordType(order) != OrdType.PEGGED) {
                    live.counted().countLoss(instrument.cleared(), order);
                }
            }
        }
    }

    /** Cancels the orders of the accounts that were closed out, and then calls for margin. */
    void cancel(Instrument instrument) {
        if (!closed.isEmpty()) {
            find(instrument, order -> closed.get(orders.accountId(order)));
            withdraw(found, CancelReason.CLOSE_OUT);
        }
        if (!called.isEmpty()) {
            find(
                    instrument,
                    order -> called.get(orders.accountId(order))
                            && live.counted().of(order) > 0
                            && !funds.reduces(instrument.cleared(), order));
            callForMargin(instrument.cleared());
        }
        closed.clear();
        called.clear();
    }

    private void callForMargin(ClearedInstrument cleared) {
        int next = 0;
        while (next < found.size()) {
            int accountId = orders.accountId(found.getInt(next));
            doomed.clear();
            for (; next < found.size() && orders.accountId(found.getInt(next)) == accountId; next++) {
                doomed.addInt(found.getInt(next));
            }
            events.marginCalled(
                    cleared,
                    accountId,
                    cleared.quote().balances().get(accountId).available(available),
                    doomed.size());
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
        for (BookSide side : instrument.sides()) {
            side.forEachOrder(order -> {
                if (isWanted.test(order)) {
                    found.addInt(order);
                }
            });
        }
        found.sort(Comparator.comparingInt(orders::accountId).thenComparingLong(orders::orderId));
    }

    /** The end of one order may end another. */
    private void withdraw(IntArrayList handles, CancelReason reason) {
        for (int i = 0; i < handles.size(); i++) {
            if (orders.isLive(handles.getInt(i))) {
                cancellations.withdraw(handles.getInt(i), reason);
            }
        }
    }
}
