package org.tallystick.engine.seededbugs;

import java.util.List;

/** Mistakes about what version 5 of the rules has added to clearing. */
final class FairnessBugs {
    private FairnessBugs() {}

    static void addTo(List<SeededBug> bugs) {
        bug(bugs, "a refund ignores the cost of closing")
                .fromSeed(10)
                .in("ledger/Liquidations.java", "allDeposits - instrument.houseLoss()", "allDeposits");
        bug(bugs, "the payers of funding are rounded down")
                .fromSeed(16)
                .in("ledger/Funding.java", "fractions.divideUp(BILLION)", "fractions.divide(BILLION)");

        bug(bugs, "a deposit does not repay a debt").in("ledger/Ledger.java", "ofAccounts.credited(to);", "");
        bug(bugs, "a plain spot order spends locked cash").in("ledger/Holds.java", "|| ledger.locked(balance) > 0", "");
        bug(bugs, "the guard ignores final prices")
                .fromSeed(6)
                .in(
                        "market/SettlementCycles.java",
                        "OutsidePrice.FINAL && !live.ledger().isFair()",
                        "OutsidePrice.FINAL");
        bug(bugs, "trades move anchored bands after a snapshot")
                .in("market/Clearing.java", "cycles.references().restore(instrument);", "");
        bug(bugs, "a sell that waits at a band is never released")
                .fromSeed(12)
                .in("market/PriceBands.java", "firstReleased(instrument, false)", "Orders.NONE");
        bug(bugs, "a market sell needs no funds in an uncross")
                .in("market/Allocation.java", "|| !canPay(instrument, sell, price, quantity)", "");
        bug(bugs, "a new tick makes a stop's limit more aggressive")
                .in("market/TickChange.java", "!orders.isBuy(order)", "orders.isBuy(order)");
    }

    private static SeededBug bug(List<SeededBug> bugs, String name) {
        SeededBug bug = SeededBug.bug(bugs, name);
        bug.needs = SeededBug.Needs.FAIRNESS;
        return bug;
    }
}
