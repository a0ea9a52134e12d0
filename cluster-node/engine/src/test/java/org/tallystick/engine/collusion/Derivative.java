package org.tallystick.engine.collusion;

import java.util.Arrays;

/**
 * The oracle's view of one derivative, with a multiplier of 1. Positions are quantities, whatever the lot. Arrays are
 * by account; the liquidation account is 0.
 */
final class Derivative {
    private static final long PPM = 1_000_000;

    final int id;
    final long[] lots = new long[Market.ACCOUNTS + 1];
    final long[] settled = new long[Market.ACCOUNTS + 1];
    long tick = 1;
    long lot = 1;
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
        return mark / tick * lowestRatePpm / PPM * tick;
    }

    long band() {
        return anchor / tick * Math.min(lowestRatePpm, rangePpm) / (3 * PPM) * tick;
    }

    /** The nearest price; one that is not positive stays wrong. */
    long onTick(long price) {
        return price <= 0 ? price : Math.max(1, (price + tick / 2) / tick) * tick;
    }

    long onLot(long quantity) {
        return (quantity + lot - 1) / lot * lot;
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
