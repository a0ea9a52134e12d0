package org.tallystick.engine.market;

import static org.tallystick.engine.book.SpecialTerms.ABSENT;

import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.request.NewOrder;

/** Works out the price of a pegged order from the best unpegged bid and ask. It changes no order. */
final class PegPrices {
    /** For {@link Followers}: three for each of the four reference prices, and {@link #REFILLS}. */
    static final int SIGNALS = 13;

    static final int REFILLS = SIGNALS - 1;

    private static final long NO_PRICE = Instrument.NO_PRICE;

    // The signals of one reference price: its ticks, their negation, and 1 while there is no such price.
    private static final int RISES = 0;
    private static final int FALLS = 1;
    private static final int IS_GONE = 2;
    private static final int OF_A_REFERENCE = 3;

    private final Orders orders;
    private final OrderTerms terms;

    PegPrices(Orders orders) {
        this.orders = orders;
        this.terms = orders.terms();
    }

    /** The price that a peg has in the book as it is, or {@link Instrument#NO_PRICE}. */
    long priceNow(Instrument instrument, int peg) {
        return priceNow(instrument, peg, terms.get(peg, Term.PEG_LIMIT));
    }

    /** The same, if it had this limit. */
    long priceNow(Instrument instrument, int peg, long limit) {
        lookAtBook(instrument);
        return price(
                instrument, orders.isBuy(peg), terms.get(peg, Term.PEG_TYPE), terms.get(peg, Term.PEG_OFFSET), limit);
    }

    /** The same, of a new order. */
    long priceNow(Instrument instrument, NewOrder peg) {
        lookAtBook(instrument);
        return price(
                instrument,
                peg.side == Side.BUY,
                peg.terms.get(Term.PEG_TYPE),
                peg.terms.get(Term.PEG_OFFSET),
                peg.price);
    }

    /** The price of a peg in the book as {@link #lookAtBook} saw it last. */
    long price(Instrument instrument, int peg) {
        return price(
                instrument,
                orders.isBuy(peg),
                terms.get(peg, Term.PEG_TYPE),
                terms.get(peg, Term.PEG_OFFSET),
                terms.get(peg, Term.PEG_LIMIT));
    }

    void lookAtBook(Instrument instrument) {
        SpecialOrders special = instrument.special();
        special.bid = instrument.isCall() ? NO_PRICE : instrument.book().bestUnpeggedPrice(true);
        special.ask = instrument.isCall() ? NO_PRICE : instrument.book().bestUnpeggedPrice(false);
    }

    /** Sets the signals of the book as {@link #lookAtBook} saw it last. */
    static void describe(Instrument instrument, long... signals) {
        describe(instrument, true, PegType.BID.value(), signals);
        describe(instrument, true, PegType.ASK.value(), signals);
        describe(instrument, true, PegType.MID.value(), signals);
        describe(instrument, false, PegType.MID.value(), signals);
    }

    private static void describe(Instrument instrument, boolean buy, long type, long... signals) {
        long ticks = referenceTicks(instrument, buy, type);
        int at = firstSignal(buy, type);
        signals[at + RISES] = ticks;
        signals[at + FALLS] = ticks == NO_PRICE ? NO_PRICE : -ticks;
        signals[at + IS_GONE] = ticks == NO_PRICE ? 1 : 0;
    }

    /** Buys and sells round the midpoint differently. */
    private static int firstSignal(boolean buy, long type) {
        if (type == PegType.MID.value()) {
            return OF_A_REFERENCE * (buy ? 2 : 3);
        }
        return type == PegType.BID.value() ? 0 : OF_A_REFERENCE;
    }

    /** Tells the scan how far the reference price of a peg that has its right price can move without changing it. */
    void revisitOnChange(Instrument instrument, int peg) {
        Followers pegs = instrument.special().pegs;
        boolean buy = orders.isBuy(peg);
        int at = firstSignal(buy, terms.get(peg, Term.PEG_TYPE));
        long offset = terms.has(peg, Term.PEG_OFFSET) ? terms.get(peg, Term.PEG_OFFSET) : 0;
        long price = orders.price(peg);
        if (price != NO_PRICE) {
            boolean isAtLimit = price == terms.get(peg, Term.PEG_LIMIT);
            long highest = isAtLimit && buy ? instrument.furthestPrice(true) : price;
            long lowest = isAtLimit && !buy ? instrument.furthestPrice(false) : price;
            pegs.revisitAbove(at + RISES, Followers.ceiling(instrument.ticks(highest), -offset));
            pegs.revisitAbove(at + FALLS, Followers.ceiling(-instrument.ticks(lowest), offset));
            pegs.revisitAbove(at + IS_GONE, 0);
        } else if (offset < 0) {
            pegs.revisitAbove(at + RISES, instrument.ticks(instrument.furthestPrice(false)) - 1 - offset);
        } else {
            pegs.revisitAbove(at + FALLS, offset - instrument.ticks(instrument.furthestPrice(true)) - 1);
        }
    }

    private static long referenceTicks(Instrument instrument, boolean buy, long type) {
        SpecialOrders special = instrument.special();
        long from = type == PegType.ASK.value() ? special.ask : special.bid;
        long to = type == PegType.BID.value() ? special.bid : special.ask;
        if (from == NO_PRICE || to == NO_PRICE) {
            return NO_PRICE;
        }
        if (from == to) {
            return instrument.ticks(from);
        }
        long half = instrument.ticks(to) - instrument.ticks(from) >>> 1;
        return buy ? instrument.ticks(from) + half : instrument.ticks(to) - half;
    }

    private static long price(Instrument instrument, boolean buy, long type, long offset, long limit) {
        long ticks = referenceTicks(instrument, buy, type);
        if (ticks == NO_PRICE) {
            return NO_PRICE;
        }
        long price = instrument.priceAt(ticks, offset == ABSENT ? 0 : offset);
        if (price == NO_PRICE || limit == ABSENT) {
            return price;
        }
        return buy ? Math.min(price, limit) : Math.max(price, limit);
    }
}
