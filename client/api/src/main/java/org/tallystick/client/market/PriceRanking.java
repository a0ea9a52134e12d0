package org.tallystick.client.market;

/** The prices of the trades with the lowest ranks. It keeps more than the best, so that the next stands in after a bust. */
final class PriceRanking {
    private static final int MOST = 32;
    private static final int PRICE = 1;
    private static final int TRADES = 2;
    private static final int ROW = 3;

    /** Rank, price and number of trades, the lowest rank first. */
    private final long[] rows = new long[(MOST + 1) * ROW];

    private int end;
    /** Trades above this rank have been dropped. */
    private long lastKnown = Long.MAX_VALUE;

    /** Takes the arguments of {@link #add} that make a copy. */
    @FunctionalInterface
    interface Visitor {
        void visit(long rank, long price, long trades);
    }

    void clear() {
        end = 0;
        lastKnown = Long.MAX_VALUE;
    }

    /** A negative count takes trades back, and 0 says that nothing is known from this rank on. */
    void add(long rank, long price, long trades) {
        if (trades == 0) {
            lastKnown = rank - 1;
        }
        if (rank > lastKnown) {
            return;
        }
        int at = 0;
        while (at < end && rows[at] < rank) {
            at += ROW;
        }
        if (at == end || rows[at] != rank) {
            System.arraycopy(rows, at, rows, at + ROW, end - at);
            end += ROW;
            rows[at] = rank;
            rows[at + PRICE] = price;
            rows[at + TRADES] = 0;
        }
        rows[at + TRADES] += trades;
        if (rows[at + TRADES] <= 0) {
            end -= ROW;
            System.arraycopy(rows, at + ROW, rows, at, end - at);
        } else if (end == rows.length) {
            end -= ROW;
            lastKnown = rows[end] - 1;
        }
    }

    long best() {
        return end == 0 ? Long.MIN_VALUE : rows[PRICE];
    }

    void forEach(Visitor visitor) {
        for (int at = 0; at < end; at += ROW) {
            visitor.visit(rows[at], rows[at + PRICE], rows[at + TRADES]);
        }
        if (lastKnown != Long.MAX_VALUE) {
            visitor.visit(lastKnown + 1, 0, 0);
        }
    }
}
