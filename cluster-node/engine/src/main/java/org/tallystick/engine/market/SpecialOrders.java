package org.tallystick.engine.market;

import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.book.EntryList;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.TriggerBook;
import org.tallystick.engine.index.DueHeap;

/** What an instrument keeps for its orders with terms, from the first of them on. */
final class SpecialOrders {
    final TriggerBook waiting;
    final EntryList pegs;
    final EntryList trailingStops;

    /** The orders for one auction. */
    final EntryList auctionOrders;

    final DueHeap expiries;

    // Work that the timer continues: part of the state.
    boolean hasDueOrders;
    boolean hasCascade;

    /** Null unless timer events continue an uncross. */
    Uncrosses.Unfinished uncross;

    /** Whether a trailing stop may have yet to follow a trade. */
    boolean hasDeferredTrails;

    /** Matching was interrupted, and this transaction is not settled yet. */
    boolean isInterrupted;

    // The range of the trades that trailing stops have not seen; empty between transactions.
    long high = Long.MIN_VALUE;
    long low = Long.MAX_VALUE;

    // These only save searches that would find nothing: what all trailing stops have seen, what all pegs have followed.
    long trailedHigh = Long.MIN_VALUE;
    long trailedLow = Long.MAX_VALUE;
    boolean isBookChanged = true;
    boolean havePegsFollowed;
    long bid;
    long ask;

    SpecialOrders(TriggerBook waiting, OrderTerms terms, DueHeap expiries) {
        this.waiting = waiting;
        this.expiries = expiries;
        pegs = new EntryList(terms);
        trailingStops = new EntryList(terms);
        auctionOrders = new EntryList(terms);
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
