package org.tallystick.engine.market;

import static org.tallystick.engine.book.SpecialTerms.ABSENT;

import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.OrderBook;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.request.NewOrder;

/** Works out the price of a pegged order from the best unpegged bid and ask. It changes no order. */
final class PegPrices {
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
        return price(
                instrument,
                orders.isBuy(peg),
                terms.get(peg, Term.PEG_TYPE),
                terms.get(peg, Term.PEG_OFFSET),
                terms.get(peg, Term.PEG_LIMIT));
    }

    void lookAtBook(Instrument instrument) {
        SpecialOrders special = instrument.special();
        long bid = instrument.isCall() ? NO_PRICE : bestUnpegged(instrument.book(), true);
        long ask = instrument.isCall() ? NO_PRICE : bestUnpegged(instrument.book(), false);
        special.havePegsFollowed &= bid == special.bid && ask == special.ask;
        special.bid = bid;
        special.ask = ask;
    }

    private long bestUnpegged(OrderBook book, boolean buy) {
        BookSide side = book.side(buy);
        for (int level = side.best(); level != Levels.NONE; level = side.worse(level)) {
            for (int order = book.levels().head(level); order != Orders.NONE; order = orders.next(order)) {
                if (orders.ordType(order) != OrdType.PEGGED) {
                    return side.price(level);
                }
            }
        }
        return NO_PRICE;
    }

    private static long price(Instrument instrument, boolean buy, long type, long offset, long limit) {
        SpecialOrders special = instrument.special();
        long from = type == PegType.ASK.value() ? special.ask : special.bid;
        long to = type == PegType.BID.value() ? special.bid : special.ask;
        if (from == NO_PRICE || to == NO_PRICE) {
            return NO_PRICE;
        }
        long half = instrument.ticks(to) - instrument.ticks(from) >>> 1;
        long ticks = buy ? instrument.ticks(from) + half : instrument.ticks(to) - half;
        long price = instrument.priceAt(ticks, offset == ABSENT ? 0 : offset);
        if (price == NO_PRICE || limit == ABSENT) {
            return price;
        }
        return buy ? Math.min(price, limit) : Math.max(price, limit);
    }
}
