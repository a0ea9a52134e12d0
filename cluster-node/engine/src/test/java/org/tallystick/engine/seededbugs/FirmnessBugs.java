package org.tallystick.engine.seededbugs;

import java.util.List;

/** Mistakes about what version 6 of the rules has added. */
final class FirmnessBugs {
    private FirmnessBugs() {}

    static void addTo(List<SeededBug> bugs) {
        bug(bugs, "both orders of a pair count for the auction price")
                .in("market/TrialAllocation.java", "drop(links.partner(leg), Long.MAX_VALUE);", "");
        bug(bugs, "an uncross does not need the partner of its order")
                .in("market/LinkedOrders.java", "|| uncrosses.canTrade(partner(order), price)", "");
        bug(bugs, "a reduce that waits is forgotten")
                .in("market/Allocation.java", "changes.reduceOrEnd(order, change.reducedQty);", "");
        bug(bugs, "an aggressor refreshes slices without a limit")
                .in("market/Executions.java", "slicesLeft -= afterFill(book, maker);", "afterFill(book, maker);");
        bug(bugs, "a repriced peg starts an auction").in("market/PriceBands.java", "|| isRepegged", "");
        bug(bugs, "a held price adds nothing to the lock of a short")
                .in("ledger/DoubtfulPrices.java", "Math.max(0, derivative.guard().held - mark)", "0");
        bug(bugs, "a reference price keeps its distance when the anchor catches up")
                .in("market/ReferencePrices.java", "Math.abs(distance) / 4", "-1");
        bug(bugs, "the parts of a funding rate are rounded alike")
                .in("market/SettlementCycles.java", "left -= part;", "left = part * (parts - 1);");
    }

    private static SeededBug bug(List<SeededBug> bugs, String name) {
        SeededBug bug = SeededBug.bug(bugs, name);
        bug.needs = SeededBug.Needs.FIRMNESS;
        return bug;
    }
}
