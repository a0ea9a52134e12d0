package org.tallystick.engine.collusion;

import java.util.Arrays;
import org.tallystick.engine.reference.VenueAccess;

/** The part of the {@link Oracle} that works out the refunds of one settlement cycle. */
final class RefundOracle {
    private final Oracle oracle;
    private final long[] fees = new long[Market.ACCOUNTS + 1];
    private final long[] deposits = new long[Market.ACCOUNTS + 1];
    private final long[] refunds = new long[Market.ACCOUNTS + 1];
    private Derivative liquidated;
    private boolean hasLiquidated;

    RefundOracle(Oracle oracle) {
        this.oracle = oracle;
    }

    void onLiquidation(Derivative of, int account, long quantity) {
        liquidated = of;
        hasLiquidated = true;
        fees[account] = of.feePpm < 0
                ? Long.MAX_VALUE
                : Derivative.millionthsUp(of.value(Math.abs(quantity), of.mark) * of.feePpm);
        oracle.count("liquidations on the terms of version 4", oracle.books.isFair && of.feePpm < 0 ? 1 : 0);
    }

    void onCharge(int account, long amount) {
        deposits[account] = Math.max(0, amount - fees[account]);
    }

    void onRefund(int account, long amount) {
        refunds[account] += amount;
        oracle.requireAtMost(deposits[account], refunds[account], "refund against the charge less the fee");
    }

    /** Comes before the next cycle settles the liquidation account's loss. */
    void endCycle() {
        if (!hasLiquidated) {
            return;
        }
        long all = Arrays.stream(deposits).sum();
        long loss = Math.max(0, -liquidated.gainAt(VenueAccess.HOUSE, liquidated.mark));
        for (int account = 1; account <= Market.ACCOUNTS; account++) {
            oracle.requireEqual(all > loss ? deposits[account] * (all - loss) / all : 0, refunds[account], "refund");
            oracle.count("shared closing costs", loss > 0 && refunds[account] > 0 && deposits[account] < all ? 1 : 0);
        }
        Arrays.fill(deposits, 0);
        Arrays.fill(refunds, 0);
        hasLiquidated = false;
    }
}
