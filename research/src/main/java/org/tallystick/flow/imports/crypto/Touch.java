package org.tallystick.flow.imports.crypto;

import java.math.BigDecimal;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.imports.ImportedMarket;
import org.tallystick.flow.imports.RecordedBook;
import org.tallystick.flow.imports.internal.PriceCheck.Range;

/** The best bid and ask of an instrument after its last message of levels. Trades do not move them. */
final class Touch {
    /** Of the last message. */
    long timeNs;

    Range range = Range.NONE;

    final int instrument;
    final int priceDecimals;

    private final ImportedMarket market;
    private final double unitsInOne;
    private long bid = RecordedBook.NO_LEVEL;
    private long ask = RecordedBook.NO_LEVEL;

    Touch(ImportedMarket market, int instrument, int priceDecimals) {
        this.market = market;
        this.instrument = instrument;
        this.priceDecimals = priceDecimals;
        unitsInOne = Math.pow(10, priceDecimals);
    }

    /** Reads the book at the end of a message, and returns whether a best price has changed. */
    boolean read(long messageNs) {
        timeNs = Math.max(timeNs, messageNs);
        long newBid = market.book(instrument).bestPrice(Side.BUY);
        long newAsk = market.book(instrument).bestPrice(Side.SELL);
        if (newBid == bid && newAsk == ask) {
            return false;
        }
        bid = newBid;
        ask = newAsk;
        range = new Range(price(bid), price(ask), price(market.tick(instrument)));
        return true;
    }

    /** A price in the smallest units as a number; NaN for an empty side. */
    double price(long units) {
        return units == RecordedBook.NO_LEVEL ? Double.NaN : units / unitsInOne;
    }

    /** Null if the side is empty. */
    BigDecimal best(Side side) {
        long units = side == Side.BUY ? bid : ask;
        return units == RecordedBook.NO_LEVEL ? null : BigDecimal.valueOf(units, priceDecimals);
    }

    /** NaN if a side is empty. */
    double mid() {
        return (range.low() + range.high()) / 2;
    }
}
