package org.tallystick.engine.market;

import java.util.ArrayDeque;
import java.util.Queue;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.book.EntryList;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.TriggerBook;
import org.tallystick.engine.index.DueHeap;

/** What an instrument keeps for its orders with terms, from the first of them on. */
final class SpecialOrders {
    final TriggerBook waiting;
    final Followers pegs;
    final Followers trailingStops;

    /** The orders for one auction. */
    final EntryList auctionOrders;

    final DueHeap expiries;

    // Work that the timer continues: part of the state.
    boolean hasDueOrders;
    boolean hasCascade;

    /** Null unless timer events continue an uncross. */
    Uncrosses.Unfinished uncross;

    final AuctionRanks ranks = new AuctionRanks();

    final Queue<Uncrosses.WaitingChange> waitingChanges = new ArrayDeque<>(0);

    /** Matching was interrupted, and this transaction is not settled yet. */
    boolean isInterrupted;

    // The range of the trades that trailing stops have not seen; empty between transactions.
    long high = Long.MIN_VALUE;
    long low = Long.MAX_VALUE;

    // The range that all trailing stops have seen. It is not part of the state.
    long trailedHigh = Long.MIN_VALUE;
    long trailedLow = Long.MAX_VALUE;

    // The best unpegged prices, when they were last looked up.
    long bid;
    long ask;

    SpecialOrders(TriggerBook waiting, Orders orders, DueHeap expiries) {
        this.waiting = waiting;
        this.expiries = expiries;
        pegs = new Followers(orders, PegPrices.SIGNALS, false);
        trailingStops = new Followers(orders, TrailingStops.SIGNALS, true);
        auctionOrders = new EntryList(orders.terms());
    }

    /** The list that such an order is in for all its life, or null. */
    EntryList listOf(OrdType type, TimeInForce timeInForce, Standing standing) {
        if (standing == Standing.IN_AUCTION || OrderRules.isForOneAuction(timeInForce)) {
            return auctionOrders;
        }
        return type == OrdType.PEGGED ? pegs : type == OrdType.TRAILING_STOP ? trailingStops : null;
    }

    /** A trailing stop has a stop price that no trade has moved yet. */
    void trailAnew() {
        trailedHigh = Long.MIN_VALUE;
        trailedLow = Long.MAX_VALUE;
    }
}
