package org.tallystick.engine.ledger;

import static org.tallystick.codecs.clearing.Contract.FEE_PARTS;

import org.tallystick.codecs.clearing.ExactNumber;

/**
 * The fees and rebates of one trade, rounded so that each order's total is rounded once. Rates are in
 * {@link org.tallystick.codecs.clearing.Contract#FEE_PARTS}.
 */
final class OrderFees {
    /** Below it, a value times a rate fits 63 bits. */
    private static final long SMALL_VALUE = 1L << 40;

    private final FeeRemainders remainders;
    private final ExactNumber amount = new ExactNumber();

    // The trade's value is wholes * FEE_PARTS + rest, so only the rest needs rounding. A small value is all rest.
    private final ExactNumber wholes = new ExactNumber();
    private boolean isSmall;
    private long rest;
    private long quantity;
    private boolean isCut;

    OrderFees(FeeRemainders remainders) {
        this.remainders = remainders;
    }

    /** Begins a trade whose orders have been filled. */
    void begin(ExactNumber value, long tradedQuantity) {
        quantity = tradedQuantity;
        rest = value.orElse(SMALL_VALUE);
        isSmall = rest < SMALL_VALUE;
        if (!isSmall) {
            wholes.set(value).divide(FEE_PARTS);
            rest = amount.set(wholes).multiply(-FEE_PARTS).add(value).saturated();
        }
    }

    /** Returns the fee of an order at a rate of 0 or more, but at most {@code most}. A fee that is cut prepays nothing. */
    long charge(int order, long rate, long most) {
        long entry = remainders.before(order, quantity);
        long parts = rest * rate - FeeRemainders.prepaid(entry);
        long units = (parts + FEE_PARTS - 1) / FEE_PARTS;
        isCut = isSmall ? units > most : withWholes(units, rate).isAbove(most);
        int prepaid = isCut ? 0 : (int) (units * FEE_PARTS - parts);
        remainders.set(order, FeeRemainders.pack(prepaid, FeeRemainders.accrued(entry)));
        return isCut ? most : isSmall ? units : amount.saturated();
    }

    private ExactNumber withWholes(long units, long rate) {
        return amount.set(wholes).multiply(rate).add(units);
    }

    /**
     * Returns the maker's rebate, after the taker was {@linkplain #charge charged}. If the taker's fee was cut, the rebate is at most
     * {@code takerFee} and accrues nothing, or the fee account would pay for the fractions.
     */
    long rebate(int order, long rate, long takerFee) {
        long entry = remainders.before(order, quantity);
        long parts = rest * rate + (isCut ? 0 : FeeRemainders.accrued(entry));
        remainders.set(
                order, isCut ? entry : FeeRemainders.pack(FeeRemainders.prepaid(entry), (int) (parts % FEE_PARTS)));
        long rebate = isSmall
                ? parts / FEE_PARTS
                : withWholes(parts / FEE_PARTS, rate).saturated();
        return isCut ? Math.min(rebate, takerFee) : rebate;
    }
}
