package org.tallystick.perf;

import org.tallystick.codecs.clearing.ClearingTerms;

/** Whose the orders of a benchmark are, and whether their trades move money. */
enum BenchFunding {
    ONE_ACCOUNT(1),
    MANY_ACCOUNTS(1_024),

    /** Spot with fees for both sides. No account runs out of money. */
    CLEARED(1_024);

    /** Of each account in each asset, in its smallest unit. */
    static final long DEPOSIT = 1L << 52;

    private static final int MAKER_FEE_PPM = 100;
    private static final int TAKER_FEE_PPM = 250;

    /** Their ids are from 1. */
    final int accounts;

    BenchFunding(int accounts) {
        this.accounts = accounts;
    }

    /** The account of the order with this id. */
    int accountOf(long id) {
        return 1 + ((int) id & accounts - 1);
    }

    /** The base asset and the quote asset have the two ids behind the instruments. */
    static ClearingTerms terms(int instruments) {
        return ClearingTerms.spot(instruments + 1, instruments + 2, MAKER_FEE_PPM, TAKER_FEE_PPM);
    }
}
