package org.tallystick.engine.market;

import static org.tallystick.engine.book.SpecialTerms.ABSENT;

import org.agrona.collections.LongLongConsumer;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.ledger.QuoteLoss;
import org.tallystick.engine.request.NewOrder;

/** Works out the price of a pegged order from the best unpegged bid and ask. It changes no order. */
final class PegPrices {
    /** For {@link Followers}: the four reference prices in ticks, for pegs in the book, and again for parked ones. */
    static final int SIGNALS = 8;

    static final int OF_RESTING = 0x0F;
    static final int OF_PARKED = 0xF0;

    private static final int REFERENCES = SIGNALS / 2;
    private static final long NO_PRICE = Instrument.NO_PRICE;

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
        return price(instrument, orders, peg);
    }

    private static long price(Instrument instrument, Orders orders, int peg) {
        OrderTerms terms = orders.terms();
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

    /** See {@link QuoteLoss.ParkedPegs}. It examines the oldest pegs only, and leaves what {@link #lookAtBook} saw. */
    static void forEachParked(Instrument instrument, boolean isBuy, LongLongConsumer visitor) {
        SpecialOrders special = instrument.special();
        if (special == null || special.waiting.queue(Standing.PARKED, isBuy) == Levels.NONE) {
            return;
        }
        Orders orders = instrument.book().orders();
        long bid = special.bid;
        long ask = special.ask;
        special.bid = instrument.book().bestUnpeggedPrice(true);
        special.ask = instrument.book().bestUnpeggedPrice(false);
        int peg = special.pegs.first();
        for (int left = QuoteLoss.MOST_ORDERS; left > 0 && peg != Orders.NONE; left--) {
            long price = orders.isBuy(peg) == isBuy && orders.price(peg) == NO_PRICE
                    ? price(instrument, orders, peg)
                    : NO_PRICE;
            if (price != NO_PRICE) {
                visitor.accept(peg, price);
            }
            peg = special.pegs.next(peg);
        }
        special.bid = bid;
        special.ask = ask;
    }

    /** Sets the signals of the book as {@link #lookAtBook} saw it last. Returns those that can move a peg. */
    static int signal(Instrument instrument) {
        return OF_RESTING
                | signal(instrument, true, PegType.BID.value())
                | signal(instrument, true, PegType.ASK.value())
                | signal(instrument, true, PegType.MID.value())
                | signal(instrument, false, PegType.MID.value());
    }

    /** A missing reference price is below every range, but leaves parked pegs where they are. */
    private static int signal(Instrument instrument, boolean buy, long type) {
        long ticks = referenceTicks(instrument, buy, type);
        int signal = signalOf(buy, type);
        instrument.special().pegs.signal(signal, ticks);
        instrument.special().pegs.signal(REFERENCES + signal, ticks);
        return ticks == NO_PRICE ? 0 : 1 << REFERENCES + signal;
    }

    /** Buys and sells round the midpoint differently. */
    private static int signalOf(boolean buy, long type) {
        if (type == PegType.MID.value()) {
            return buy ? 2 : 3;
        }
        return type == PegType.BID.value() ? 0 : 1;
    }

    /** Gives the scan the reference prices at which the peg that it visits stays as it is. */
    void watch(Instrument instrument, int peg, int participantId) {
        Followers pegs = instrument.special().pegs;
        boolean buy = orders.isBuy(peg);
        int signal = signalOf(buy, terms.get(peg, Term.PEG_TYPE));
        long offset = terms.has(peg, Term.PEG_OFFSET) ? terms.get(peg, Term.PEG_OFFSET) : 0;
        long price = orders.price(peg);
        if (price != NO_PRICE) {
            boolean isAtLimit = price == terms.get(peg, Term.PEG_LIMIT);
            long highest = isAtLimit && buy ? instrument.furthestPrice(true) : price;
            long lowest = isAtLimit && !buy ? instrument.furthestPrice(false) : price;
            pegs.watch(
                    participantId,
                    signal,
                    -Followers.ceiling(-instrument.ticks(lowest), offset),
                    Followers.ceiling(instrument.ticks(highest), -offset));
        } else if (offset <= 0) {
            long tooLow = instrument.ticks(instrument.furthestPrice(false)) - 1 - offset;
            pegs.watch(participantId, REFERENCES + signal, Long.MIN_VALUE, tooLow);
        } else {
            long tooHigh = instrument.ticks(instrument.furthestPrice(true)) - offset + 1;
            pegs.watch(participantId, REFERENCES + signal, tooHigh, Long.MAX_VALUE);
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
        // Outside continuous trading, the book may be crossed.
        long low = instrument.ticks(Math.min(from, to));
        long high = instrument.ticks(Math.max(from, to));
        long half = high - low >>> 1;
        return buy ? low + half : high - half;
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
