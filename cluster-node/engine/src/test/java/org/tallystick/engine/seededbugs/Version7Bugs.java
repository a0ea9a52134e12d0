package org.tallystick.engine.seededbugs;

import java.util.List;

/** Mistakes about what version 7 of the rules has changed. */
final class Version7Bugs {
    private Version7Bugs() {}

    static void addTo(List<SeededBug> bugs) {
        bug(bugs, "a trade beyond a band moves the prices all the way")
                .in("market/PriceBands.java", "instrument.clampTrades(buy, edge);", "");
        bug(bugs, "the collar does not limit a market order in an auction")
                .in("market/MarketOrders.java", "if (entry.canPay(collar)) {", "if (false) {");
        bug(bugs, "a market order ranks before every limit order")
                .in("market/AuctionRanks.java", "return isOutbid ?", "return false ?");
        bug(bugs, "a worst price sets an auction price like a limit")
                .in("market/EquilibriumPrice.java", "boolean isLastResort = !isStated", "boolean isLastResort = false");
        bug(bugs, "each reduce-only quote counts up to the whole position")
                .in("ledger/QuoteLoss.java", "long before = reduced.get(quoter);", "long before = 0;");
        bug(bugs, "a hold ignores what the order has prepaid")
                .in("ledger/Holds.java", "instrument.ticks(limit), prepaid(order))", "instrument.ticks(limit), 0)");
        bug(bugs, "a rebate is rounded down for each fill")
                .in("ledger/OrderFees.java", "(int) (parts % FEE_PARTS)", "0");
    }

    private static SeededBug bug(List<SeededBug> bugs, String name) {
        SeededBug bug = SeededBug.bug(bugs, name);
        bug.needs = SeededBug.Needs.VERSION_7;
        return bug;
    }
}
