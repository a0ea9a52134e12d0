package org.tallystick.engine.collusion;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;

/**
 * The oracle's view of one derivative. Positions are quantities, whatever the lot. Arrays are
 * by account; the liquidation account is 0.
 */
final class Derivative {
    private static final long PPM = 1_000_000;

    final int id;
    final long[] lots = new long[Market.ACCOUNTS + 1];
    final long[] settled = new long[Market.ACCOUNTS + 1];
    long tick = 1;
    long lot = 1;
    long multiplier = 1;
    List<Tier> tiers = List.of();
    TradingPhase phase = TradingPhase.CLOSED;
    long mark;
    long anchor;
    long index;
    long lowestRatePpm;
    long rangePpm;
    long pool;
    long budget;
    long spentToday;
    long anchorNs;

    /** The price that the guard holds, or 0. */
    long held;

    /** The operator's reference price while the bands are centred on it, or 0. In the spot market, any reference price. */
    long reference;

    long basisPpm;
    boolean hasAuctions;

    // Each is negative while it is absent.
    long feePpm = -1;
    long maxAgeNs = -1;
    long maxJumpPpm = -1;
    long collarPpm = -1;
    long minTicks = -1;

    /** The narrower of the two price bands, which have one centre once there is an index; negative without a band. */
    long priceBandPpm = -1;

    // Of the present funding period.
    long widestBand;
    boolean hasMoved;

    record Tier(long fromValue, long initialPpm, long maintenancePpm) {}

    Derivative(int id) {
        this.id = id;
    }

    static long millionthsUp(long amount) {
        return (amount + PPM - 1) / PPM;
    }

    long value(long quantity, long price) {
        return quantity * price * multiplier;
    }

    /** Rounded toward zero, to whole ticks. */
    long share(long price, long ppm) {
        return price / tick * ppm / PPM * tick;
    }

    long margin(long quantity, ToLongFunction<Tier> ratePpm) {
        long left = value(quantity, mark);
        long sum = 0;
        for (int i = tiers.size() - 1; i >= 0; i--) {
            long inside = Math.max(0, left - tiers.get(i).fromValue);
            sum += inside * ratePpm.applyAsLong(tiers.get(i));
            left -= inside;
        }
        return millionthsUp(sum);
    }

    long maintenance(int account) {
        return margin(Math.abs(lots[account]), Tier::maintenancePpm);
    }

    boolean isStaleAt(long nowNs) {
        return held > 0 || maxAgeNs >= 0 && nowNs - anchorNs > maxAgeNs;
    }

    boolean isContinuous() {
        return phase == TradingPhase.CONTINUOUS;
    }

    boolean isCall() {
        return !isContinuous() && phase != TradingPhase.HALTED && phase != TradingPhase.CLOSED;
    }

    /** Whether the phase is continuous trading, or leads to it without an operator. */
    boolean isLeftToItself() {
        return isContinuous() || phase == TradingPhase.VOLATILITY_AUCTION || phase == TradingPhase.REOPENING_AUCTION;
    }

    long step() {
        return share(mark, lowestRatePpm);
    }

    long band() {
        return anchor / tick * Math.min(lowestRatePpm, rangePpm) / (3 * PPM) * tick;
    }

    /** Of the price bands, once there is an index. */
    long bandCentre() {
        return reference > 0 ? reference : anchor;
    }

    boolean isWithinBands(long price) {
        return !isBeyondBands(Side.BUY, price) && !isBeyondBands(Side.SELL, price);
    }

    /** On the side where such an order loses. */
    boolean isBeyondBands(Side side, long price) {
        return Books.isWorse(side, price, edge(side, priceBandPpm));
    }

    boolean isBeyondCollar(Side side, long price) {
        return Books.isWorse(side, price, collar(side));
    }

    /** The worst price that the collar allows. A derivative's collar is unknown until it has an index. */
    long collar(Side side) {
        return edge(side, id == Market.SPOT || index > 0 ? collarPpm : -1);
    }

    private long edge(Side side, long ppm) {
        long centre = bandCentre();
        if (ppm <= 0 || centre == 0) {
            return side == Side.BUY ? Long.MAX_VALUE : 0;
        }
        long width = Math.max(Math.max(1, minTicks) * tick, share(centre, ppm));
        return side == Side.BUY ? centre + width : centre - width;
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
        return value(lots[account], price) - settled[account];
    }

    /** A negative quantity swaps the sides. */
    void trade(int buyer, int seller, long quantity, long price) {
        lots[buyer] += quantity;
        settled[buyer] += value(quantity, price);
        lots[seller] -= quantity;
        settled[seller] -= value(quantity, price);
    }
}
