package org.tallystick.perf;

import org.tallystick.codecs.clearing.ClearingTerms;

/**
 * Whose the orders of a benchmark are, and whether their trades move money.
 *
 * @param accounts  1 or an even number; their ids are from 1
 * @param isCleared whether the instruments are spot with fees for both sides. No account runs out of money
 */
record BenchFunding(int accounts, boolean isCleared) {
    static final BenchFunding ONE_ACCOUNT = new BenchFunding(1, false);

    private static final int MAKER_FEE_PPM = 100;
    private static final int TAKER_FEE_PPM = 250;

    /** A single account is the anonymous one, which has no self-trade prevention. */
    boolean isAnonymous() {
        return accounts == 1;
    }

    /** Of each account in each asset, in its smallest unit. */
    long deposit() {
        return Long.MAX_VALUE / accounts;
    }

    /** The base asset and the quote asset have the two ids behind the instruments. */
    static ClearingTerms terms(int instruments) {
        return ClearingTerms.spot(instruments + 1, instruments + 2, MAKER_FEE_PPM, TAKER_FEE_PPM);
    }
}
