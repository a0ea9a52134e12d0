package org.tallystick.engine.collusion;

import java.util.Arrays;

/** The oracle's view of one derivative, with a tick, a lot and a multiplier of 1. Arrays are by account; the house is 0. */
final class Derivative {
    private static final long PPM = 1_000_000;

    final int id;
    final long[] lots = new long[Market.ACCOUNTS + 1];
    final long[] settled = new long[Market.ACCOUNTS + 1];
    long mark;
    long anchor;
    long index;
    long lowestRatePpm;
    long rangePpm;
    long pool;
    long budget;
    long spentToday;

    // Of the present funding period.
    long widestBand;
    boolean hasMoved;

    Derivative(int id) {
        this.id = id;
    }

    long step() {
        return mark * lowestRatePpm / PPM;
    }

    long band() {
        return anchor * Math.min(lowestRatePpm, rangePpm) / (3 * PPM);
    }

    long openInterest() {
        return Arrays.stream(lots).filter(each -> each > 0).sum();
    }

    /** What an account would be due if it were settled at a price. */
    long gainAt(int account, long price) {
        return lots[account] * price - settled[account];
    }

    /** A negative quantity swaps the sides. */
    void trade(int buyer, int seller, long quantity, long price) {
        lots[buyer] += quantity;
        settled[buyer] += quantity * price;
        lots[seller] -= quantity;
        settled[seller] -= quantity * price;
    }
}
