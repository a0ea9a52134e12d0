package org.tallystick.perf;

import java.util.List;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;

/**
 * Whose the orders of a benchmark are, and whether their trades move money.
 *
 * @param accounts  1 or an even number; their ids are from 1
 * @param kind      of the instruments, which have fees for both sides; null without clearing. No account runs out of money
 * @param rulesVersion of the exchange
 * @param indexPrice of a perpetual, which is also its first mark
 */
record BenchFunding(int accounts, ClearingKind kind, int rulesVersion, long indexPrice) {
    static final BenchFunding ONE_ACCOUNT = new BenchFunding(1, false);

    private static final int MAKER_FEE_PPM = 100;
    private static final int TAKER_FEE_PPM = 250;
    private static final ClearingTerms.Tier MARGINS = new ClearingTerms.Tier(0, 100_000, 50_000);
    /** One settlement cycle for every 10,000 commands. */
    private static final int MARK_INTERVAL_MS = 10;

    /** Cleared spot or no clearing, under the newest rules. */
    BenchFunding(int accounts, boolean isCleared) {
        this(accounts, isCleared ? ClearingKind.SPOT : null, MessageLimits.MAX_RULES_VERSION, 0);
    }

    boolean isCleared() {
        return kind != null;
    }

    boolean isPerpetual() {
        return kind == ClearingKind.PERPETUAL;
    }

    /** A single account is the anonymous one, which has no self-trade prevention. */
    boolean isAnonymous() {
        return accounts == 1;
    }

    /** Of each account in each asset, in its smallest unit. */
    long deposit() {
        return Long.MAX_VALUE / accounts;
    }

    /** The base asset and the quote asset have the two ids behind the instruments. */
    ClearingTerms terms(int instruments) {
        return isPerpetual()
                ? ClearingTerms.derivative(kind, instruments + 2, MAKER_FEE_PPM, TAKER_FEE_PPM, List.of(MARGINS))
                        .withMarkInterval(MARK_INTERVAL_MS)
                : ClearingTerms.spot(instruments + 1, instruments + 2, MAKER_FEE_PPM, TAKER_FEE_PPM);
    }
}
