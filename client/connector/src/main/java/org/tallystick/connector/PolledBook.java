package org.tallystick.connector;

import java.util.List;

/**
 * The best levels of a book, each side from its best price on.
 *
 * @param version never falls as the book changes; 0 if the exchange has none
 */
public record PolledBook(String symbol, long version, List<Quote> bids, List<Quote> asks) {
    /** A level, in the smallest units of the instrument's decimals. */
    public record Quote(long price, long quantity, int orders) {}
}
